"""`telha jobs list`: jobs in queue order, or a newest-first search."""

from __future__ import annotations

import json
from collections.abc import Iterator
from itertools import groupby
from typing import TYPE_CHECKING, Any
from uuid import UUID

import click

from telha_queue.cli import arguments, exits, filters, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import limit_option, print_default_scope, queue_options
from telha_queue.cli.tables import now_us
from telha_queue.facade import framework_tasks
from telha_queue.gathers import GatherReader
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.render import describe, scopes, waiting, workflows
from telha_queue.render.control_jobs import CONTROL_PREFIX, INTERNAL_KINDS, is_completed_control, is_default_list
from telha_queue.render.internal import without_internal
from telha_queue.render.paging import IsOmitted, JobPage, queue_page, search_without
from telha_queue.render.text import age
from telha_queue.search import JobFilter, Selection

if TYPE_CHECKING:
    from telha_queue.queue import Queue

PAGE_JOBS = 1000


@click.command("list")
@queue_options
@filters.filter_options
@filters.ready_option
@filters.archived_option
@click.option("--newest", is_flag=True, help="List the jobs that ended or were enqueued last, first.")
@limit_option(default=50, help="Maximum number of jobs.")
@click.option("--after", metavar="ID|CURSOR", help="Start after this job, or at the cursor that a search printed.")
def list_jobs(path: str | None, as_json: bool, limit: int, after: str | None, ready: bool, **options: Any) -> None:
    """List jobs, ordered by scope, state, priority and age, or search for them.

    --newest, --since, --until, --id, --text, --cause, --worker, --header, --idempotency-key, --retrying and --signal
    start a search, which lists the newest jobs first. So does --parent, which lists a workflow's children in order. A
    search stops after examining 10,000 jobs and prints the command that continues it.

    The table omits completed control jobs, unless a filter other than --scope, --state, --since and --until is set.
    Pass --kind telha. to list them.

    --json prints one object per line, and omits no job.
    """
    is_search = uses_search(options, ready, (*filters.SEARCH_PARAMS, "retrying"))
    after_id = None if after is None or is_search else arguments.job_id(after)
    with open_queue(path) as queue:
        which = filters.job_filter(options, queue.now_us())
        view = without_internal(queue)
        is_omitted = None if as_json or ready else _omitted_jobs(view, which)
        if is_search:
            page = search_page(view, which, is_omitted, limit, after)
        else:
            after_key = None if after_id is None else view.find(after_id).key
            page = queue_page(in_queue_order(view, which, ready, after_key), is_omitted, limit)
        tasks = {job.job_id: framework_tasks.listed_task(job) for job in page.jobs}
        statuses = {} if as_json else status_notes(queue, page.jobs)
        waits = {} if as_json else waiting.notes(queue, page.jobs)
        names = scopes.ScopeNames.of(queue)
    if as_json:
        for job in page.jobs:
            click.echo(
                json.dumps(describe.as_json(job, names[job.scope]) | framework_tasks.task_json(tasks[job.job_id]))
            )
    elif page.jobs:
        tables.show(_table(page.jobs, names, statuses, waits, tasks, is_search))
    if page.after is not None and len(page.jobs) < limit:
        advice = "continue, or narrow the search with --scope, --state, --since or --until"
        rest = "older" if is_search else "further"
        click.echo(f"stopped after examining {page.scanned:,} jobs; {rest} jobs may match, so {advice}", err=True)
    elif not page.jobs and which.scope is not None and which.scope not in names:
        exits.warn_empty_scope(which.scope)
    elif not page.jobs:
        click.echo("no jobs match", err=True)
    if not page.jobs:
        print_default_scope()
    if is_omitted is not None:
        click.echo(f"completed control jobs are omitted; pass --kind {CONTROL_PREFIX} to list them", err=True)
    if page.after is not None:
        filters.print_next_page(which, page.after)


def uses_search(options: filters.Options, ready: bool, search_params: tuple[str, ...]) -> bool:
    """Return whether --newest or one of `search_params` is set. Raises CommandError if --ready is set too."""
    used = [name for name in ("newest", *search_params) if options[name] is not None and options[name] is not False]
    if used and ready:
        raise exits.CommandError(f"pass --ready or {filters.flag_of(used[0])}, not both")
    return bool(used)


def in_queue_order(queue: Queue, which: JobFilter, ready: bool, after: bytes | None = None) -> Iterator[JobRecord]:
    """Return the matching jobs by scope, state, priority and age. The filter must not have an ID or idempotency key."""
    selection, reader = Selection(which, queue.now_us()), GatherReader.of_queue(queue)
    indexed: dict[str, Any] = {name: getattr(which, name) for name in ("state", "kinds", "archived", "group")}

    def read(after: bytes | None) -> Iterator[JobRecord]:
        while True:
            page = queue.list(which.scope, limit=PAGE_JOBS, after=after, ready=ready, **indexed)
            after = page[-1].key if len(page) == PAGE_JOBS else None
            yield from drain(page)
            if after is None:
                return

    return filter(lambda job: selection.matches(job, reader), read(after))


def drain(page: list[JobRecord]) -> Iterator[JobRecord]:
    """Yield the jobs and remove them from the list, because a record keeps its payload once that has been read."""
    page.reverse()
    while page:
        yield page.pop()


def _omitted_jobs(queue: Queue, which: JobFilter) -> IsOmitted | None:
    """Return the test for the jobs that the table omits, or None if there are none."""
    if is_default_list(which) and queue.counts(which.scope, [*map(Exact, INTERNAL_KINDS)])[JobState.COMPLETED]:
        return is_completed_control
    return None


def search_page(queue: Queue, which: JobFilter, is_omitted: IsOmitted | None, limit: int, after: str | None) -> JobPage:
    """Collect up to `limit` matches, stopping at the first call that reaches the bound on examined jobs."""
    jobs: list[JobRecord] = []
    scanned = 0
    while True:
        page = search_without(queue, which, is_omitted, min(limit - len(jobs), PAGE_JOBS), after)
        jobs += page.jobs
        after, scanned = page.after, scanned + page.scanned
        if after is None or len(jobs) == limit or len(page.jobs) < PAGE_JOBS:
            return JobPage(jobs, after, scanned)


def status_notes(queue: Queue, jobs: list[JobRecord]) -> dict[UUID, str]:
    """Return each job's `status_note`, including dead dependencies and what a workflow waits for."""
    dead, now = waiting.count_dead_dependencies(queue, jobs), now_us()
    return {
        job.job_id: describe.status_note(job, now, dead.get(job.job_id, 0), workflows.listed_wait(queue, job, now))
        for job in jobs
    }


def _table(
    jobs: list[JobRecord],
    names: scopes.ScopeNames,
    statuses: dict[UUID, str],
    waits: dict[UUID, str],
    tasks: dict[UUID, framework_tasks.FrameworkTask | None],
    is_search: bool,
) -> tables.Table:
    """Build the job table: scope headings and note lines on a terminal, one greppable line per job in a pipe."""
    rows = []
    headings, now = tables.on_terminal(), now_us()
    for scope, scope_jobs in groupby(jobs, key=lambda job: job.scope):
        label = scopes.label(names[scope])
        if headings:
            rows.append(tables.Row((), f"scope {label}"))
        for job in scope_jobs:
            task = tasks[job.job_id]
            status = describe.task_note(job, task, statuses[job.job_id])
            parts = job.group and f"group {job.group}", status, waits.get(job.job_id), describe.error_line(job)
            note = "; ".join(filter(None, (task and task.summary, *parts)))
            common = str(job.attempts), describe.age_of(job, now)
            ended = "-" if job.ended_at is None else age(now - job.ended_at)
            numbers = (*common, ended) if is_search else (str(job.priority), *common)
            cells = str(job.job_id), describe.state_label(job), *numbers, job.kind
            rows.append(tables.Row(cells, note) if headings else tables.Row((*cells, label, note)))
    header = ("ID", "STATE", *(("FAILS", "AGE", "ENDED") if is_search else ("PRI", "FAILS", "AGE")), "KIND")
    return tables.Table(header if headings else (*header, "SCOPE", "NOTE"), rows, right=(2, 3, 4), state=1)
