"""`telha jobs`: enqueue, show, reschedule, reap."""

from __future__ import annotations

import io
import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO, Any
from uuid import UUID

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.app_setting import declared_options, task_options, warn_of_unknown_kind
from telha_queue.cli.by_id import change_each, find_job_or_task
from telha_queue.cli.connection import open_queue
from telha_queue.cli.filters import flag_of
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import create_option, integer_option, print_default_scope, queue_options
from telha_queue.cli.tables import now_us
from telha_queue.cli.workflows import WorkflowParts
from telha_queue.config import HARD_PAYLOAD_BYTES, MAX_ATTEMPTS
from telha_queue.errors import JobNotFound
from telha_queue.facade import framework_tasks
from telha_queue.job import CONFLICTS, POLICIES
from telha_queue.limits import MAX_COST
from telha_queue.render import describe, scopes, waiting, workflows
from telha_queue.render.parse import unique_of
from telha_queue.scope import Scope

_IMPORT_PARAMS = ("jsonl", "dry_run", "from_line", "id_map")
_IMPORT_DEFAULTS = ("kind", "scope", "priority", "group", "cost", "max_attempts")

_delay_option = click.option(
    "--delay-secs",
    "--delay",
    type=arguments.secs,
    metavar="SECS",
    help="Delay the job by SECS from now; 0 makes it due now.",
)
_not_before_option = click.option(
    "--not-before",
    metavar="TIME",
    type=arguments.timestamp,
    help="Delay the job until TIME (ISO 8601, UTC by default).",
)


@click.command()
@queue_options
@click.argument("kind", required=False)
@click.option("--jsonl", type=arguments.INPUT, metavar="FILE", help="Enqueue a job for each line of FILE; - is stdin.")
@click.option("--dry-run", is_flag=True, help="With --jsonl: check the lines without enqueueing them.")
@integer_option("--from-line", low=1, default=1, help="With --jsonl: start at line N.")
@click.option(
    "--id-map",
    metavar="FILE",
    type=click.Path(exists=True, dir_okay=False),
    help="With --jsonl: read the job ids that an interrupted import saved in FILE.",
)
@click.option("--payload", metavar="TEXT", help="The payload, as UTF-8.")
@click.option("--payload-file", type=arguments.INPUT, help="Read the payload from a file; - is stdin.")
@click.option(
    "--scope",
    metavar="SCOPE",
    type=arguments.scope,
    default="system",
    show_default=True,
    help="The job's scope. An app replaces the default.",
)
@integer_option("--priority", low=0, high=255, default=128, show_default=True, help="0 to 255; lower is leased sooner.")
@_delay_option
@_not_before_option
@click.option("--group", metavar="GROUP", help="The job's group, which limits can count by.")
@integer_option(
    "--cost",
    low=0,
    high=MAX_COST,
    default=1,
    show_default=True,
    help="What a lease of the job takes from the budgets of its limits.",
)
@click.option("--idempotency-key", metavar="KEY", help="Return the existing job if one in the scope has this key.")
@click.option("--unique", "unique_key", metavar="KEY", help="Allow only one job at a time to hold this key.")
@click.option(
    "--unique-until",
    metavar="LIFETIME",
    type=arguments.unique_until,
    help="How long the unique key lasts: done (default), leased (default for debounce), or a number of seconds.",
)
@click.option(
    "--on-conflict",
    type=click.Choice(list(CONFLICTS)),
    default="return",
    help="Action if the unique key is taken (default return).",
)
@click.option(
    "--max-wait-secs",
    type=arguments.secs,
    metavar="SECS",
    help="Required by debounce: each new delay postpones the job, to at most SECS after its first enqueue.",
)
@integer_option("--max-attempts", low=1, high=MAX_ATTEMPTS, help="Attempt limit for this job.")
@click.option(
    "--expires-secs",
    type=arguments.secs,
    metavar="SECS",
    help="Stop leasing the job SECS from now; the reaper then marks it dead.",
)
@click.option(
    "--depends-on", multiple=True, metavar="ID", type=arguments.job_id, help="Wait for job ID to complete; repeatable."
)
@click.option(
    "--dependency-policy",
    type=click.Choice(list(POLICIES)),
    default="hold",
    help="Action if a dependency dies (default hold, until it is retried).",
)
@create_option
@click.pass_context
def enqueue(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    kind: str | None,
    jsonl: io.BufferedIOBase | None,
    dry_run: bool,
    from_line: int,
    id_map: str | None,
    payload: str | None,
    payload_file: IO[bytes] | None,
    scope: Scope,
    priority: int,
    delay_secs: float | None,
    not_before: int | None,
    group: str | None,
    cost: int,
    idempotency_key: str | None,
    unique_key: str | None,
    unique_until: str | float | None,
    on_conflict: str,
    max_wait_secs: float | None,
    max_attempts: int | None,
    expires_secs: float | None,
    depends_on: tuple[UUID, ...],
    dependency_policy: str,
    create: bool,
) -> None:
    """Enqueue a job of KIND and print its ID, or import jobs with --jsonl.

    With an app, the task's own priority, cost and attempt limit replace the defaults of those options.

    Each line of the --jsonl file is an object such as {"kind": "mail", "payload": {"to": "ada"}}, or a line from telha
    jobs export. KIND, --scope, --priority, --group, --cost and --max-attempts apply to lines that omit these fields. A
    bad line is reported on stderr and sets exit code 1; the remaining lines are still processed.
    """
    explicit = [name for name in ctx.params if ctx.get_parameter_source(name) is click.core.ParameterSource.COMMANDLINE]
    if jsonl is not None:
        from telha_queue.cli.importing import import_jobs

        for name in explicit:
            if name not in (*_IMPORT_PARAMS, *_IMPORT_DEFAULTS, "path", "app", "as_json", "create"):
                raise exits.CommandError(f"{flag_of(name)} cannot be used with --jsonl; set the field in each line")
        defaults = {name: ctx.params[name] for name in _IMPORT_DEFAULTS if name in explicit} | {"scope": scope}
        if declared_options() is not None:
            print_default_scope()
        import_jobs(
            path, jsonl, defaults, from_line=from_line, id_map=id_map, create=create, dry_run=dry_run, as_json=as_json
        )
        return
    if kind is None:
        raise click.UsageError("Missing argument 'KIND'. To import a file, pass --jsonl FILE.")
    for name in explicit:
        if name in _IMPORT_PARAMS:
            raise exits.CommandError(f"{flag_of(name)} requires --jsonl")
    if payload is not None and payload_file is not None:
        raise exits.CommandError("pass --payload or --payload-file, not both")
    _check_single_due_time(delay_secs, not_before)
    if (on_conflict == "debounce" or max_wait_secs is not None) and (
        on_conflict != "debounce" or max_wait_secs is None or unique_key is None
    ):
        raise exits.CommandError("to debounce, pass --unique KEY, --on-conflict debounce and --max-wait-secs SECS")
    # Read the payload first, so that a slow pipe does not keep the directory locked.
    body = (payload or "").encode(errors="surrogateescape")
    if payload_file is not None:
        body = payload_file.read(HARD_PAYLOAD_BYTES + 1)
    options: dict[str, Any] = {"priority": priority, "max_attempts": max_attempts, "cost": cost}
    options |= {name: value for name, value in task_options(kind).items() if name in options and name not in explicit}
    with open_queue(path, create=create) as queue, _explain_missing_dependency(scope, "scope" in explicit):
        job = queue.enqueue(
            scope,
            kind,
            body,
            not_before=not_before,
            delay_secs=delay_secs,
            idempotency_key=idempotency_key,
            expires_secs=expires_secs,
            unique=None if unique_key is None else unique_of(unique_key, unique_until, on_conflict, max_wait_secs),
            depends_on=depends_on,
            dependency_policy=dependency_policy,
            group=group,
            **options,
        )
        fields = {**describe.as_json(job, scopes.ScopeNames.of(queue)[job.scope]), "is_new": job.is_new}
    print_default_scope()
    warn_of_unknown_kind(kind)
    if unique_key is not None or idempotency_key is not None:
        click.echo("created" if job.is_new else "exists", err=True)
    click.echo(json.dumps(fields) if as_json else str(job.job_id))


def _check_single_due_time(delay_secs: float | None, not_before: int | None) -> None:
    if delay_secs is not None and not_before is not None:
        raise exits.CommandError("pass --delay-secs or --not-before, not both")


@contextmanager
def _explain_missing_dependency(scope: Scope, is_explicit: bool) -> Iterator[None]:
    """Turn JobNotFound for a dependency into an error that names the scope searched."""
    try:
        yield
    except JobNotFound as error:
        hint = "" if is_explicit else "; pass --scope"
        message = f"no job {error.job_id} in scope {scopes.label(scope)}{hint}"
        raise exits.CommandError(message, exits.REJECTED) from None


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option("--payload", "payload_only", is_flag=True, help="Write only the raw payload to stdout.")
@integer_option("--step", low=1, help="List a workflow's steps from N, and that step's children.")
@integer_option("--child", low=0, help="With --step: list the children from position N; the first is 0.")
@click.option("--all-frames", is_flag=True, help="Show the frames of libraries in tracebacks.")
def show(
    path: str | None,
    as_json: bool,
    id_text: str,
    payload_only: bool,
    step: int | None,
    child: int | None,
    all_frames: bool,
) -> None:
    """Show a job from any scope, with its event trail and why it is waiting.

    For a workflow, also show its last steps, the children that it waits for and its unconsumed signals. ID may be
    the first 8 or more digits of a job's ID, or the id of a Celery task, which selects its latest job.
    """
    if child is not None and step is None:
        raise exits.CommandError("--child requires --step")
    if as_json and payload_only:
        raise exits.CommandError("pass --json or --payload, not both")
    with open_queue(path) as queue:
        job = find_job_or_task(queue, id_text)
        job_id = job.job_id
        names = scopes.ScopeNames.of(queue)
        dead = waiting.count_dead_dependencies(queue, [job]).get(job_id, 0)
        parts = None if payload_only else WorkflowParts.read(queue, job, step, child or 0)
        wait = "" if parts is None else workflows.wait_of(parts.status)
        why = waiting.as_json(queue, job, wait) if as_json else {}
        waits = [] if as_json or payload_only else waiting.waits_of(queue, job, wait)
        payload = job.payload  # may be loaded lazily, which needs the open queue
        task = framework_tasks.task_of(job)
    if parts is None:
        sys.stdout.buffer.write(payload)
    elif as_json:
        scope = names[job.scope]
        click.echo(
            json.dumps(
                describe.as_json(job, scope, payload)
                | framework_tasks.task_json(task)
                | why
                | ({} if why["wait_reasons"] else {"waiting": None})
                | parts.as_json(scope)
            )
        )
    else:
        fields = describe.fields(job, names[job.scope], payload, now_us(), dead, wait) + parts.fields()
        fields += [("waiting", each.text) for each in waits if each.reason != "workflow"]  # the state has that one
        head = tables.Table(("", ""), [tables.Row(field) for field in fields], min_last_width=tables.ID_CHARS)
        trail = describe.trail_rows(job, task, all_frames=all_frames)
        events = tables.Table(("TIME", "SINCE", "EVENT", "DETAIL"), [*map(tables.Row, trail)], right=(1,), state=2)
        tables.show(head, *parts.tables(now_us()), events)
        if trail != describe.trail_rows(job, task):
            click.echo(f"to see all frames: {command_hint('jobs', 'show', job_id, '--all-frames')}", err=True)
        parts.print_hints(job_id)
        if job.is_held:
            click.echo(f"to see its dependencies: {command_hint('jobs', 'graph', job_id)}", err=True)


@click.command()
@queue_options
@click.argument("job_ids", metavar="ID...", type=arguments.job_id, nargs=-1, required=True)
@integer_option("--priority", low=0, high=255, help="0 to 255; lower is leased sooner.")
@_delay_option
@_not_before_option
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
    """Change the priority or due time of pending jobs.

    A job that is not pending is reported on stderr and sets exit code 1; the remaining IDs are still processed.
    """
    _check_single_due_time(delay_secs, not_before)
    if priority is None and delay_secs is None and not_before is None:
        raise exits.CommandError("nothing to change; pass --priority, --delay-secs or --not-before")
    changes: dict[str, Any] = {"priority": priority, "delay_secs": delay_secs, "not_before": not_before}
    change_each(ctx, path, as_json, job_ids, lambda queue, scope, job_id: queue.reschedule(scope, job_id, **changes))


@click.command()
@queue_options
def reap(path: str | None, as_json: bool) -> None:
    """Run one reaper pass over all scopes.

    Reclaims expired leases, marks expired jobs dead, and archives and purges old jobs.

    The pass uses the stored settings (see telha config), then those of a running server or owner. Without one, set
    TELHA_JOBS_LEASE_GRACE_SECS, TELHA_JOBS_MAX_ATTEMPTS and TELHA_JOBS_BACKOFF_* to the values that your workers use,
    unless they are stored. A job's own --max-attempts takes precedence.
    """
    with open_queue(path) as queue:
        report = queue.reap_expired()
        names = scopes.ScopeNames.of(queue)
    if as_json:
        dead = [
            {**job._asdict(), **scopes.as_json(names[job.scope]), "job_id": str(job.job_id)} for job in report.dead_jobs
        ]
        click.echo(json.dumps(report._asdict() | {"dead_jobs": dead}))
        return
    extras = [f", {count} {name}" for name in ("expired", "archived", "purged") if (count := getattr(report, name))]
    click.echo(f"{report.reclaimed} reclaimed, {report.dead} dead{''.join(extras)}")
    rows = [
        tables.Row((str(job.job_id), job.kind), describe.dead_job_note(job, names[job.scope]))
        for job in report.dead_jobs
    ]
    if rows:
        tables.show(tables.Table(("ID", "KIND"), rows))
    if report.corrupt:
        exits.print_error(f"{report.corrupt} leased rows could not be decoded and were left unchanged")
