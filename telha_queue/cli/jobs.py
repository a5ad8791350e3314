"""`telha jobs`: enqueue, list, show, reschedule, reap."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import groupby, islice
from typing import IO, TYPE_CHECKING, Any
from uuid import UUID

import click

from telha_queue._arguments import MAX_ATTEMPTS
from telha_queue.cli import arguments, exits, render
from telha_queue.cli.app import now_us, open_queue, queue_options
from telha_queue.cli.graph import dead_ones
from telha_queue.cli.named import change_each
from telha_queue.cli.onward import next_page, on_this_queue
from telha_queue.config import HARD_PAYLOAD_BYTES
from telha_queue.errors import JobNotFound
from telha_queue.job import CONFLICTS, POLICIES, JobRecord, JobState
from telha_queue.reasons import error_part, has_error
from telha_queue.render import describe, scopes, typed
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_PAGE_JOBS = 1000
_STATE_HELP = "pending, leased, completed or dead; runnable, running, done and failed mean the same."
_LIST_HEADER = ("ID", "STATE", "PRI", "FAILS", "AGE", "KIND")

_delay_option = click.option(
    "--delay-secs", "--delay", type=float, metavar="SECS", help="Not before so many seconds from now; 0 is due now."
)


@click.command()
@queue_options
@click.argument("kind")
@click.option("--payload", metavar="TEXT", help="The payload, as UTF-8.")
@click.option("--payload-file", type=click.File("rb"), help="Read the payload from a file; - is stdin.")
@click.option(
    "--scope", metavar="SCOPE", type=arguments.scope, default="system", show_default=True, help="Whose job it is."
)
@click.option(
    "--priority",
    metavar="N",
    type=arguments.whole("--priority", 0, 255),
    default=128,
    show_default=True,
    help="0 to 255; lower is leased sooner.",
)
@_delay_option
@click.option(
    "--not-before", metavar="TIME", type=arguments.instant, help="Not before this time, ISO 8601; UTC without a zone."
)
@click.option("--idempotency-key", metavar="KEY", help="If a job of the scope has this key, that job is the answer.")
@click.option("--unique", "unique_key", metavar="KEY", help="No other job is stored while one holds this key.")
@click.option("--unique-until", metavar="LIFE", type=arguments.until, default="done", help="done, leased, or seconds.")
@click.option("--on-conflict", type=click.Choice(list(CONFLICTS)), default="return", help="If another job holds it.")
@click.option(
    "--max-attempts",
    metavar="N",
    type=arguments.whole("--max-attempts", 1, MAX_ATTEMPTS),
    help="The job's own limit of attempts.",
)
@click.option("--expires-secs", type=float, metavar="SECS", help="Not leased any more so many seconds from now.")
@click.option(
    "--depends-on", multiple=True, metavar="ID", type=arguments.job_id, help="Hold it until that is completed."
)
@click.option("--dependency-policy", type=click.Choice(list(POLICIES)), default="hold", help="If one of those dies.")
@click.option("--create", is_flag=True, help="Create the queue if there is none at the path.")
@click.pass_context
def enqueue(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    kind: str,
    payload: str | None,
    payload_file: IO[bytes] | None,
    scope: Scope,
    priority: int,
    delay_secs: float | None,
    not_before: int | None,
    idempotency_key: str | None,
    unique_key: str | None,
    unique_until: str | float,
    on_conflict: str,
    max_attempts: int | None,
    expires_secs: float | None,
    depends_on: tuple[UUID, ...],
    dependency_policy: str,
    create: bool,
) -> None:
    """Enqueue a job of KIND and print its id."""
    if payload is not None and payload_file is not None:
        raise exits.OneLine("give --payload or --payload-file, not both")
    _one_time(delay_secs, not_before)
    # Read before the queue is opened: a slow pipe must not keep everybody else out of the directory.
    body = (payload or "").encode(errors="surrogateescape")
    if payload_file is not None:
        body = payload_file.read(HARD_PAYLOAD_BYTES + 1)
    is_scope_given = ctx.get_parameter_source("scope") is click.core.ParameterSource.COMMANDLINE
    with open_queue(path, create=create) as queue, _telling_where(scope, is_scope_given):
        job = queue.enqueue(
            scope,
            kind,
            body,
            priority=priority,
            not_before=not_before,
            delay_secs=delay_secs,
            idempotency_key=idempotency_key,
            max_attempts=max_attempts,
            expires_secs=expires_secs,
            unique=arguments.unique(unique_key, unique_until, on_conflict),
            depends_on=depends_on,
            dependency_policy=dependency_policy,
        )
        facts = {**describe.as_json(job, scopes.Known.of(queue)[job.scope]), "is_new": job.is_new}
    if not is_scope_given:
        click.echo("in scope system; --scope says another", err=True)
    if unique_key is not None or idempotency_key is not None:
        click.echo("created" if job.is_new else "exists", err=True)
    click.echo(json.dumps(facts) if as_json else str(job.job_id))


def _one_time(delay_secs: float | None, not_before: int | None) -> None:
    if delay_secs is not None and not_before is not None:
        raise exits.OneLine("give --delay-secs or --not-before, not both")


@contextmanager
def _telling_where(scope: Scope, is_given: bool) -> Iterator[None]:
    """Say of a job that this one is to depend on, and is not there, where it was looked for."""
    try:
        yield
    except JobNotFound as error:
        way_out = "" if is_given else "; give --scope"
        where = f"no job {error.job_id} in scope {scopes.label(scope)}{way_out}"
        raise exits.OneLine(where, exits.REFUSED) from None


@click.command("list")
@queue_options
@click.option(
    "--scope",
    metavar="SCOPE",
    type=arguments.scope,
    help="system, a tenant's UUID, UUID/UUID, or a name. Else all scopes.",
)
@click.option("--state", metavar="STATE", type=click.Choice(list(typed.STATES), case_sensitive=False), help=_STATE_HELP)
@click.option("--kind", "kinds", multiple=True, metavar="PREFIX", help="Kinds that start so; may be repeated.")
@click.option(
    "--limit",
    metavar="N",
    type=arguments.whole("--limit", 1),
    default=50,
    show_default=True,
    help="How many at most.",
)
@click.option(
    "--after", metavar="ID", type=arguments.job_id, help="Go on behind this job: the last one of the page before."
)
@click.option("--error", metavar="TEXT", help="With this text in their last error, or as their dead reason.")
@click.option("--archived", is_flag=True, help="Those in the archive, and no others.")
def list_jobs(
    path: str | None,
    as_json: bool,
    scope: Scope | None,
    state: str | None,
    kinds: tuple[str, ...],
    limit: int,
    after: UUID | None,
    error: str | None,
    archived: bool,
) -> None:
    """List jobs by scope, state, priority and age.

    With --json, one object per line.
    """
    with open_queue(path) as queue:
        last = None if after is None else queue.find(after)
        wanted = None if state is None else typed.STATES[state]
        found = _pages(queue, scope, wanted, kinds or None, last, archived)
        if error is not None:
            part = error_part(error)
            found = (job for job in found if has_error(job, part))
        listed = list(islice(found, limit))
        has_more = next(found, None) is not None
        dead = {} if as_json else dead_ones(queue, listed)
        known = scopes.Known.of(queue)
    if as_json:
        for job in listed:
            click.echo(_line(job, known))
    elif listed:
        render.show(_table(listed, known, dead, now_us()))
    if scope is not None and scope not in known:
        exits.tell_unknown(scope)
    elif not listed:
        click.echo("no jobs match", err=True)
    if has_more:
        click.echo(f"more: {next_page(listed[-1].job_id)}", err=True)


def _pages(
    queue: Queue,
    scope: Scope | None,
    state: JobState | None,
    kinds: Sequence[str] | None,
    after: JobRecord | None,
    archived: bool,
) -> Iterator[JobRecord]:
    while True:
        page = queue.list(scope, state=state, kinds=kinds, limit=_PAGE_JOBS, after=after, archived=archived)
        yield from page
        if len(page) < _PAGE_JOBS:
            return
        after = page[-1]


def _table(listed: list[JobRecord], known: scopes.Known, dead: dict[UUID, int], now: int) -> render.Table:
    """On a terminal a heading per scope and notes beneath; in a pipe, where lines get filtered, all in one line."""
    rows = []
    headings = render.on_terminal()
    for scope, group in groupby(listed, key=lambda job: job.scope):
        label = scopes.label(known[scope])
        if headings:
            rows.append(render.Row((), f"scope {label}"))
        for job in group:
            said = describe.outlook(job, now, dead.get(job.job_id, 0)), describe.error_line(job)
            note = "; ".join(filter(None, said))
            numbers = str(job.priority), str(job.attempts), describe.age_of(job, now)
            cells = str(job.job_id), describe.state_of(job), *numbers, job.kind
            rows.append(render.Row(cells, note) if headings else render.Row((*cells, label, note)))
    header = _LIST_HEADER if headings else (*_LIST_HEADER, "SCOPE", "NOTE")
    return render.Table(header, rows, right=(2, 3, 4), state=1)


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option("--payload", "payload_only", is_flag=True, help="Write the payload's bytes to stdout and nothing else.")
def show(path: str | None, as_json: bool, job_id: UUID, payload_only: bool) -> None:
    """Show the job of that ID, of whatever scope, with its whole trail."""
    if as_json and payload_only:
        raise exits.OneLine("give --json or --payload, not both")
    with open_queue(path) as queue:
        job = queue.find(job_id)
        known = scopes.Known.of(queue)
        dead = dead_ones(queue, [job]).get(job_id, 0)
        payload = job.payload  # may stand in a row of its own, so it is read while the queue is open
    if payload_only:
        sys.stdout.buffer.write(payload)
    elif as_json:
        click.echo(_line(job, known, payload))
    else:
        facts = describe.facts(job, known[job.scope], payload, now_us(), dead)
        head = render.Table(("", ""), [render.Row(fact) for fact in facts], least=render.ID_CHARS)
        trail = [render.Row(step) for step in describe.steps(job)]
        render.show(head, render.Table(("TIME", "SINCE", "STEP", "DETAIL"), trail, right=(1,), state=2))
        if job.is_held:
            click.echo(f"what holds it: {on_this_queue('jobs', 'graph', job_id)}", err=True)


@click.command()
@queue_options
@click.argument("job_ids", metavar="ID...", type=arguments.job_id, nargs=-1, required=True)
@click.option(
    "--priority", metavar="N", type=arguments.whole("--priority", 0, 255), help="0 to 255; lower is leased sooner."
)
@_delay_option
@click.option(
    "--not-before", metavar="TIME", type=arguments.instant, help="Not before this time, ISO 8601; UTC without a zone."
)
@click.pass_context
def reschedule(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    job_ids: tuple[UUID, ...],
    priority: int | None,
    delay_secs: float | None,
    not_before: int | None,
) -> None:
    """Give pending jobs another priority, or another time from which on they are due.

    A job that is not pending is named on stderr and makes the exit code 1; the others are changed all the same.
    """
    _one_time(delay_secs, not_before)
    if priority is None and delay_secs is None and not_before is None:
        raise exits.OneLine("give --priority, --delay-secs or --not-before: nothing would change")
    how: dict[str, Any] = {"priority": priority, "delay_secs": delay_secs, "not_before": not_before}
    change_each(ctx, path, as_json, job_ids, lambda queue, scope, job_id: queue.reschedule(scope, job_id, **how))


@click.command()
@queue_options
def reap(path: str | None, as_json: bool) -> None:
    """Take back leases that have expired, bury jobs that have, archive and purge old ones; once, in all scopes.

    The store keeps no settings: this goes by the TELHA_JOBS_* variables of its own environment, and by defaults. For
    it to judge as your workers do, give it theirs: TELHA_JOBS_LEASE_GRACE_SECS, TELHA_JOBS_MAX_ATTEMPTS and
    TELHA_JOBS_BACKOFF_*. A job's own --max-attempts goes before.
    """
    with open_queue(path) as queue:
        report = queue.reap_expired()
        known = scopes.Known.of(queue)
    if as_json:
        dead = [
            {**job._asdict(), **scopes.as_json(known[job.scope]), "job_id": str(job.job_id)} for job in report.dead_jobs
        ]
        click.echo(json.dumps(report._asdict() | {"dead_jobs": dead}))
        return
    more = [f", {count} {what}" for what in ("expired", "archived", "purged") if (count := getattr(report, what))]
    click.echo(f"{report.reclaimed} reclaimed, {report.dead} dead{''.join(more)}")
    rows = [
        render.Row((str(job.job_id), job.kind), describe.death_of(job, known[job.scope])) for job in report.dead_jobs
    ]
    if rows:
        render.show(render.Table(("ID", "KIND"), rows))
    if report.corrupt:
        exits.complain(f"{report.corrupt} leased rows do not decode; they were left as they are")


def _line(job: JobRecord, known: scopes.Known, payload: bytes | None = None) -> str:
    return json.dumps(describe.as_json(job, known[job.scope], payload))
