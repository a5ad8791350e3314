"""`telha jobs export`: write jobs with their payloads as JSON Lines."""

from __future__ import annotations

import json
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from itertools import islice
from typing import IO, TYPE_CHECKING, Any
from uuid import UUID

import click

from telha_queue.cli import arguments, exits, filters, listing
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import covers_all_scopes, limit_option, queue_options
from telha_queue.cli.progress import ProgressBar
from telha_queue.config import SCHEDULE_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import (
    CorruptRecord,
    InvalidArgument,
    JobError,
    JobNotFound,
    PermissionDenied,
)
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec, JobState
from telha_queue.membership import IMPORTED_HEADER, Membership, is_deferred, is_guard
from telha_queue.model.postponed_rows import JOBS_FAMILY
from telha_queue.render.limits import covers
from telha_queue.render.text import plural, size
from telha_queue.search import JobFilter

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope

_LOOKUP_PARAMS = ("id_prefix", "idempotency_key")
_DEPENDENCY_PURGED = (
    "warning: an import will reject job {job_id} and its dependents, because its dependency {purged_id} was purged; "
    'to run it regardless, remove that id from its "depends_on"'
)
_COPY_REMEDY = "let it finish here, or move the queue with a snapshot or telha copy"
_OMITS_POSTPONED = (
    "warning: the export omits the jobs that wait for room in a backlog; to include them, select jobs only by --scope "
    "and --state"
)


@click.command()
@queue_options
@covers_all_scopes
@filters.filter_options
@filters.ready_option
@filters.archived_option
@click.option("--newest", is_flag=True, help="Write the newest jobs first, instead of in queue order.")
@limit_option(help="Export at most N jobs.")
@click.option(
    "--output",
    metavar="FILE",
    type=click.Path(dir_okay=False, allow_dash=True),
    default="-",
    help="Write to FILE instead of stdout; a new file gets mode 0600.",
)
@click.option("--dry-run", is_flag=True, help="Count the matching jobs without writing them.")
def export(
    path: str | None, as_json: bool, ready: bool, limit: int | None, output: str, dry_run: bool, **options: Any
) -> None:
    """Write jobs with their payloads as JSON Lines, for telha jobs enqueue --jsonl.

    Without filters, all live jobs are written. The finished jobs that they depend on are added. An import stores
    finished jobs as finished, except that it retries the dead jobs that --state dead has selected.
    """
    is_search = listing.uses_search(options, ready, _LOOKUP_PARAMS)
    # The queue is shared, because the reader may be slow, or may be an import into the same queue.
    with open_queue(path, is_brief=False) as queue, ExitStack() as stack:
        now_us = queue.now_us()
        which = filters.job_filter(options, now_us)
        is_whole = not ready and limit is None and which == JobFilter(which.scope)
        has_pending = which.state in (None, JobState.PENDING) and not ready and not which.archived
        has_all_pending = has_pending and limit is None and which == JobFilter(which.scope, which.state)
        has_total = not ready and which == JobFilter(which.scope, which.state, which.kinds)
        which = which._replace(before=max(now_us, queue.last_seen_us()) + 1)  # new jobs must not prolong the export
        jobs = _newest_first(queue, which) if is_search else listing.in_queue_order(queue, which, ready)
        if not is_whole:  # an import would reject a guard without its job, and a worker enqueues a new one
            jobs = (job for job in jobs if not is_guard(job))
        jobs = islice(filter(_is_current, jobs), limit)
        first = list(islice(jobs, 1))  # an invalid or forbidden filter must not truncate the output file
        stream = None if dry_run else stack.enter_context(arguments.open_output(output))
        exporter = _Exporter(queue, stream, now_us, is_search)
        stack.callback(exporter.close)
        retries = which.state is JobState.DEAD
        is_on_terminal = stream is not None and stream.isatty()
        with ProgressBar(
            lambda: _count(queue, which, limit) if has_total else None, data_is_on_terminal=is_on_terminal
        ) as bar:
            try:
                exporter.write(listing.drain(first), bar, retries)
                exporter.write(jobs, bar, retries)
                if has_pending and _has_postponed(queue, which.scope):
                    if has_all_pending:
                        exporter.write_postponed(which.scope, bar)
                    else:
                        bar.print_errors([_OMITS_POSTPONED])
                exporter.write(exporter.finished_dependencies(), bar, retries=False)
            except (KeyboardInterrupt, JobError, OSError) as error:
                if not isinstance(error, BrokenPipeError):
                    bar.print_errors(["the export is incomplete"])
                raise
        omitted = _omitted_rules(queue) if exporter.has_unfinished else []
    click.echo(json.dumps(exporter.report()) if as_json else exporter.summary(), err=stream is sys.stdout.buffer)
    if exporter.missing:
        click.echo(
            f"warning: the exported jobs depend on {plural(exporter.missing, 'other job')}, unfinished or purged; an "
            "import rejects a job whose dependency is neither in the file nor in the target queue",
            err=True,
        )
    if exporter.unordered:
        click.echo(
            f"warning: an import may change the order of {plural(exporter.unordered, 'job')} under an ordered limit: "
            "it enqueues in the order of the file, and a job that had started no longer holds back its successors; "
            "telha copy keeps the order",
            err=True,
        )
    if omitted:
        names = " and ".join(filter(None, (", ".join(omitted[:-1]), omitted[-1])))
        click.echo(f"warning: the export omits the queue's {names}; set them in the target", err=True)
    if exporter.failed:
        raise click.exceptions.Exit(exits.STORAGE)


def _omitted_rules(queue: Queue) -> list[str]:
    """Name what governs the jobs in this queue, but will not govern their copies."""
    omitted = []
    with suppress(JobError):  # the export is complete, even if the token may not read these
        for name, read in (("pauses", queue.paused), ("limits", queue.limits), ("weights", queue.weights)):
            if read():
                omitted.append(name)
        if any(setting.source in ("stored", "adjusted") for setting in queue.settings().values()):
            omitted.append("stored settings")
    return omitted


def _has_postponed(queue: Queue, scope: Scope | None) -> bool:
    with suppress(PermissionDenied):
        return bool(queue.data(JOBS_FAMILY).scan(b"" if scope is None else scope.key, limit=1))
    return False


def _is_current(job: JobRecord) -> bool:
    """False for a wake job, which names an old id, and a schedule's finished job, which would restore that schedule."""
    return job.kind != WAKE_KIND and (job.kind != SCHEDULE_KIND or job.state not in FINISHED_STATES)


def _may_have_steps(job: JobRecord) -> bool:
    """Whether this may be a workflow to resume. Waits release a job and steps extend it, so others need no read."""
    if job.state is JobState.COMPLETED:
        return False
    if IMPORTED_HEADER in job.headers or job.events_dropped:
        return True
    return job.lease_generation > 0 and any(event.transition in ("released", "extended") for event in job.events)


def _waits_for(queue: Queue, job: JobRecord) -> list[UUID]:
    """Return the dependencies that block a job, or that would block it after a retry."""
    if job.state != JobState.DEAD:
        return list(job.waits_for)
    return _blockers(queue, job.scope, job.waits_for, job.dependency_policy)  # a dead job's list is not kept up to date


def _dependencies_of(queue: Queue, job: JobRecord) -> list[UUID]:
    """Return those that a copy must have. With the policy `proceed`, a job runs whatever has become of one."""
    if job.dependency_policy != "proceed":
        return list(job.depends_on)
    return [each for each in job.depends_on if not _is_purged(queue, job.scope, each)]


def _is_purged(queue: Queue, scope: Scope, job_id: UUID) -> bool:
    try:
        queue.get(scope, job_id)
    except JobNotFound:
        return True
    return False


def _blockers(queue: Queue, scope: Scope, dependencies: Iterable[UUID], policy: str | None) -> list[UUID]:
    released = FINISHED_STATES if policy == "proceed" else (JobState.COMPLETED,)
    blockers = []
    for job_id in dependencies:
        with suppress(JobNotFound):
            if queue.get(scope, job_id).state not in released:
                blockers.append(job_id)
    return blockers


def _is_superseded(membership: Membership, job: JobRecord) -> bool:
    """Whether another job has taken the place of one that could otherwise run again."""
    if job.state is JobState.DEAD:
        return bool(membership.refuse_retry(job))
    return job.state is JobState.LEASED and job.replaced_by is not None


def _is_exportable(queue: Queue, job: JobRecord, dependency: UUID) -> bool:
    try:
        return _is_current(queue.get(job.scope, dependency))
    except JobNotFound:
        return False


def _newest_first(queue: Queue, which: JobFilter) -> Iterator[JobRecord]:
    after = None
    while True:
        jobs, after, _ = queue.search(which, limit=listing.PAGE_JOBS, after=after)
        yield from listing.drain(jobs)
        if after is None:
            return


def _count(queue: Queue, which: JobFilter, limit: int | None) -> int:
    counts = queue.counts(which.scope, which.kinds)
    total = sum(counts.values()) if which.state is None else counts[which.state]
    return min(total, limit or total)


class _Exporter:
    """Writes and counts jobs. `stream` is None in a dry run, which loads only postponed payloads."""

    def __init__(self, queue: Queue, stream: IO[bytes] | None, now_us: int, is_newest_first: bool) -> None:
        from telha_queue.cli.export_dependencies import Dependencies  # slow to import

        self.missing = self.failed = self.unordered = 0
        self._dependencies = Dependencies()
        self.has_unfinished = False
        self._is_newest_first = is_newest_first
        self._ordered_limits = [limit for limit in queue.limits() if limit.ordered]
        self._jobs = self._payload_bytes = 0
        self._states: Counter[JobState] = Counter()
        self._queue = queue
        self._membership = Membership(queue.find, queue.data(STEPS_FAMILY))
        self._stream = stream
        self._now_us = now_us

    def close(self) -> None:
        """Delete the temporary file."""
        self._dependencies.close()

    def write(self, jobs: Iterator[JobRecord], bar: ProgressBar, retries: bool) -> None:
        """Write the jobs, skipping and reporting any that cannot be read. `retries` marks dead jobs for a retry."""
        for job in jobs:
            try:
                if self._stream is not None:
                    self._stream.write(self._line(job, retries))
            except JobNotFound:  # purged since it was listed
                continue
            except (CorruptRecord, InvalidArgument) as error:
                self.failed += 1
                bar.print_errors([f"job {job.job_id} was not exported: {error}"])
                continue
            self._dependencies.add(job.scope, job.job_id, self._needed_by(job))
            self.unordered += self._loses_order(job)
            self._count(job.state, job.payload_bytes, bar)
        if self._stream is not None:
            self._stream.flush()

    def _needed_by(self, job: JobRecord) -> Iterable[UUID]:
        if job.state is JobState.COMPLETED:
            return ()
        if is_deferred(job):  # which also depends on a wake job
            return [each for each in job.depends_on if _is_exportable(self._queue, job, each)]
        return _dependencies_of(self._queue, job)

    def finished_dependencies(self) -> Iterator[JobRecord]:
        """Yield the finished jobs that the written ones depend on, and that the filter has left out."""
        while (missing := self._dependencies.pop_missing()) is not None:
            job = None
            with suppress(JobNotFound):
                job = self._queue.get(*missing)
            if job is not None and job.state in FINISHED_STATES:
                yield job
            else:
                self.missing += 1

    def write_postponed(self, scope: Scope | None, bar: ProgressBar) -> None:
        """Write the jobs that wait for room in a backlog, as pending ones."""
        from telha_queue.cli.export_postponed import jobs_by_id, postponed_rows  # slow to import

        for key, row in postponed_rows(self._queue, scope):
            try:
                jobs = jobs_by_id(self._queue, key, row)
            except (CorruptRecord, InvalidArgument, JobNotFound) as error:
                self.failed += 1
                bar.print_errors([f"the postponed jobs that follow job {key.job_id} were not exported: {error}"])
            else:
                self._write_specs(self._queue.known_scope(key.scope), jobs, key.job_id, bar)
        if self._stream is not None:
            self._stream.flush()

    def _write_specs(self, scope: Scope, jobs: dict[UUID, JobSpec], completed_id: UUID, bar: ProgressBar) -> None:
        from telha_queue.cli.job_lines import format_spec_line  # slow to import

        for job_id, spec in jobs.items():
            dependencies = [each for each in spec.depends_on or () if isinstance(each, UUID)]
            waits_for = [each for each in dependencies if each in jobs]
            waits_for += _blockers(self._queue, scope, dependencies, spec.dependency_policy)
            # As in worker/postponed.py, a job runs without a purged dependency only if that cannot have mattered.
            purged = [each for each in dependencies if each not in jobs and _is_purged(self._queue, scope, each)]
            if needed := [each for each in purged if each != completed_id and spec.dependency_policy != "proceed"]:
                waits_for += needed
                bar.print_errors([_DEPENDENCY_PURGED.format(job_id=job_id, purged_id=needed[0])])
            depends_on = [each for each in dependencies if each not in purged or each in needed]
            if self._stream is not None:
                self._stream.write(format_spec_line(scope, spec._replace(depends_on=depends_on), job_id, waits_for))
            self._dependencies.add(scope, job_id, [each for each in dependencies if each not in purged])
            self._count(JobState.PENDING, len(spec.payload), bar)

    def _count(self, state: JobState, payload_bytes: int, bar: ProgressBar) -> None:
        self._jobs += 1
        self._states[state] += 1
        self._payload_bytes += payload_bytes
        self.has_unfinished |= state not in FINISHED_STATES
        bar.update(self._jobs, f"{self._jobs:,} jobs")

    def _line(self, job: JobRecord, retries: bool) -> bytes:
        """Raises InvalidArgument for a workflow whose copy would repeat its steps."""
        from telha_queue.cli.job_lines import format_line, max_line_chars  # slow to import, and not needed for --help

        waits_for = _waits_for(self._queue, job)
        if waits_for and is_deferred(job):  # an import would reject it for want of its wake job
            waits_for = [each for each in waits_for if _is_exportable(self._queue, job, each)]
        is_superseded = _is_superseded(self._membership, job)
        progress, keeps_delay = self._progress(job) if _may_have_steps(job) and not is_superseded else (None, True)
        line = format_line(
            job,
            self._now_us,
            _dependencies_of(self._queue, job),
            waits_for,
            keeps_delay=keeps_delay,
            is_superseded=is_superseded,
            progress=progress,
            retries=retries,
        )
        if progress is not None and len(line) > max_line_chars(self._queue.config.max_payload_bytes):
            raise InvalidArgument(f"its steps are too large for a line; {_COPY_REMEDY}")
        return line

    def _progress(self, job: JobRecord) -> tuple[object, bool]:
        """Return a workflow's progress, and whether its copy keeps its delay."""
        from telha_queue.cli import workflow_progress  # slow to import
        from telha_queue.workflows.status import read_status

        status = read_status(self._queue, job, limit=1)
        keeps_delay = status is None or not status.is_suspended  # the copy must run to enqueue its wake jobs
        try:
            return workflow_progress.read(self._queue, job), keeps_delay
        except (InvalidArgument, JobNotFound, PermissionDenied) as error:
            raise InvalidArgument(f"its copy would repeat its steps: {error}; {_COPY_REMEDY}") from None

    def _loses_order(self, job: JobRecord) -> bool:
        """Whether an ordered limit covers the job, and its copy may not take the same place."""
        if job.state in FINISHED_STATES:
            return False
        may_move = job.lease_generation > 0 or self._is_newest_first
        return may_move and any(covers(limit, job) for limit in self._ordered_limits)

    def report(self) -> dict[str, Any]:
        """Return the counts."""
        states = {str(state): count for state, count in sorted(self._states.items())}
        return {"jobs": self._jobs, "states": states, "payload_bytes": self._payload_bytes, "failed": self.failed}

    def summary(self) -> str:
        """Describe the counts."""
        text = f"{plural(self._jobs, 'job')} {'would be exported' if self._stream is None else 'exported'}"
        states = ", ".join(f"{count} {state}" for state, count in self.report()["states"].items())
        return f"{text} ({states}), with {size(self._payload_bytes)} of payload" if states else text
