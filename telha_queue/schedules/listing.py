"""Finds stored schedules and describes their state."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from operator import attrgetter, itemgetter
from typing import NamedTuple
from uuid import UUID

from telha_queue._internal.text import clipped
from telha_queue.config import MAX_BATCH_JOBS, SCHEDULE_KIND
from telha_queue.errors import CorruptRecord, InvalidArgument, JobNotFound, ScheduleNotFound
from telha_queue.facade import arguments as check
from telha_queue.job import Exact, JobRecord, JobState, has_recovered, shown_error
from telha_queue.render import scopes
from telha_queue.render.schedules import LastRun, run_of
from telha_queue.render.source import Source
from telha_queue.schedules.record import Definition, ScheduleRecord, key_of, name_of, read_record
from telha_queue.scope import Scope

SUPERSEDED = "the schedule was changed or removed"
"""The reason with which a change cancels a schedule's job. A job that died otherwise is listed as stopped."""
_KIND = Exact(SCHEDULE_KIND)
_SCANNED_JOBS_PER_CALL = 200
"""Roughly how many jobs a listing passes over in the time that one more call takes."""
_MAX_READS = 5
_MAX_KEPT_BYTES = 1024
_PROBLEM_CHARS = 1000
_MAX_DEFINITION_BYTES = 32 * 1024
"""`set_schedule` writes less than half as much JSON. A megabyte of small values would take up to half a second."""
_MAX_STRINGS, _MAX_UNQUOTED_BYTES = 200, 2048
"""`set_schedule` writes less than half of each. Parsing takes time for each value, however short."""
_STRING = re.compile(rb'"(?:[^"\\]++|\\.)*+"?')

Entry = tuple[tuple[Scope, str], JobRecord | UUID]
"""A schedule's scope and name, and its job. Only the id of a large job is kept."""


class StoredSchedule(NamedTuple):
    """A stored schedule and its state. Timestamps are microseconds since the Unix epoch."""

    scope: Scope
    name: str
    state: str
    """One of "active", "paused", "stopped" (its job was cancelled) and "invalid"."""
    job: JobRecord
    """The `telha.schedule` job that stores it. Every tick and every change replaces this job."""
    definition: Definition | None = None
    """None if the schedule is invalid."""
    next_at: int | None = None
    """The next tick of an active schedule. A time in the past means that it is overdue."""
    last: LastRun | None = None
    """The latest run, or None if there was none or its job has been purged."""
    skipped_at: int | None = None
    """When a tick was last skipped, if that was after that run."""
    skip_reason: str | None = None
    problem: str | None = None
    """Why the schedule is stopped or invalid, or why its due tick could not be enqueued yet."""


def list_schedules(queue: Source, scope: Scope | None = None) -> list[StoredSchedule]:
    """Return the stored schedules of a scope, or of all scopes, sorted by scope and name.

    The cost grows with the number of schedules and scopes, and with the older jobs of priority 0, but not with other
    jobs. The result holds every payload; `read_schedules` holds one at a time.
    """
    return [*read_schedules(queue, find_schedules(queue, scope))]


def find_schedules(queue: Source, scope: Scope | None = None) -> list[Entry]:
    """Return the schedules for `read_schedules`, sorted by scope and name. Loads no separately stored payload."""
    stopped = sorted(((job.created_at, _entry(job)) for job in _stopped_jobs(queue, scope)), key=itemgetter(0))
    found = dict(entry for _, entry in stopped) | _live_jobs(queue, scope)
    return sorted(found.items(), key=lambda entry: (scopes.label(entry[0][0]), entry[0][1]))


def read_schedules(queue: Source, entries: Iterable[Entry]) -> Iterator[StoredSchedule]:
    """Describe schedules one at a time, omitting those that have been removed since they were found."""
    relisted: dict[tuple[Scope, str], JobRecord | UUID] = {}  # shared, or each replaced job would cost a listing
    for key, found in entries:
        job: JobRecord | UUID | None = relisted.get(key, found)
        for _ in range(_MAX_READS):
            if job is None:
                break
            if schedule := _read(queue, key[0], job):
                yield schedule
                break
            current = dict(find_schedules(queue, key[0]))
            relisted |= current
            job = current.get(key)


def get_schedule(queue: Source, scope: Scope, name: str) -> StoredSchedule:
    """Return one stored schedule. Raises ScheduleNotFound."""
    check.scope_key(scope)
    key_of(name)
    job = _live_jobs(queue, scope).get((scope, name)) or stopped_job(queue, scope, name)
    if job is None or (schedule := next(read_schedules(queue, [((scope, name), job)]), None)) is None:
        raise not_found(scope, name)
    return schedule


def _read(queue: Source, scope: Scope, job: JobRecord | UUID) -> StoredSchedule | None:
    """Return None if a tick or a change has replaced the job."""
    with suppress(JobNotFound):
        job = queue.get(scope, job) if isinstance(job, UUID) else job
        if job.state is not JobState.COMPLETED and not is_superseded(job):
            return describe(queue, job)
    return None


def not_found(scope: Scope, name: str) -> ScheduleNotFound:
    """Return the error for a missing schedule."""
    return ScheduleNotFound(f"scope {scopes.label(scope)} has no stored schedule named {name!r}")


def describe(queue: Source, job: JobRecord, record: ScheduleRecord | None = None) -> StoredSchedule:
    """Describe the schedule that a job stores. Passing its record saves reading the payload."""
    name, is_dead = name_of(job) or "", job.state is JobState.DEAD
    try:
        record = record or read_bounded_record(job)
    except (InvalidArgument, CorruptRecord) as error:
        return StoredSchedule(job.scope, name, "invalid", job, problem=clipped(str(error), _PROBLEM_CHARS))
    run = None if record.run_key is None else queue.get_by_idempotency_key(job.scope, record.run_key)
    failure = None if has_recovered(job) else shown_error(job)
    problem = (failure or "").partition("\n")[0].rpartition("Retry: ")[2] or None
    if is_dead:
        problem = f"its job is dead, {job.dead_reason}" + (f": {problem}" if problem else "")
    return StoredSchedule(
        job.scope,
        name,
        "stopped" if is_dead else "paused" if record.next_at is None else "active",
        job,
        record.definition,
        None if is_dead else record.next_at,
        run and run_of(run),
        record.skipped_at,
        record.skip_reason,
        problem if is_dead or record.next_at is not None else None,
    )


def read_bounded_record(job: JobRecord) -> ScheduleRecord:
    """Like `read_record`, but also raise InvalidArgument for a definition that would take long to parse."""
    line = job.payload[:_MAX_DEFINITION_BYTES].partition(b"\n")[0]
    if len(line) == _MAX_DEFINITION_BYTES or len(_STRING.sub(b"", line, _MAX_STRINGS)) > _MAX_UNQUOTED_BYTES:
        raise InvalidArgument("invalid schedule: its definition is larger than any that set_schedule writes")
    return read_record(job)


def stopped_job(queue: Source, scope: Scope, name: str) -> JobRecord | None:
    """Return the newest job of a schedule that died other than by a change to the schedule."""
    jobs = (job for job in _stopped_jobs(queue, scope) if name_of(job) == name)
    return max(jobs, key=attrgetter("created_at"), default=None)


def _stopped_jobs(queue: Source, scope: Scope | None) -> Iterator[JobRecord]:
    return (job for job in schedule_jobs(queue, scope, JobState.DEAD) if name_of(job) and not is_superseded(job))


def is_superseded(job: JobRecord) -> bool:
    """Whether a change to its schedule has cancelled a job."""
    return job.state is JobState.DEAD and (shown_error(job) or "").endswith(SUPERSEDED)


def _entry(job: JobRecord) -> Entry:
    is_small = max(job.payload_bytes, len(job.value)) <= _MAX_KEPT_BYTES
    return (job.scope, name_of(job) or ""), job if is_small else job.job_id


def _live_jobs(queue: Source, scope: Scope | None) -> dict[tuple[Scope, str], JobRecord | UUID]:
    """A tick can move a schedule between the reads of the two states, so read until the count is reached."""
    found: dict[tuple[Scope, str], JobRecord | UUID] = {}
    nameless = set()
    for _ in range(_MAX_READS):
        for state in (JobState.PENDING, JobState.LEASED):
            for job in schedule_jobs(queue, scope, state):
                if name_of(job):
                    found.update([_entry(job)])
                else:
                    nameless.add(job.job_id)
        counts = queue.counts(scope, _KIND)
        if len(found) + len(nameless) >= counts[JobState.PENDING] + counts[JobState.LEASED]:
            break
    return found


def schedule_jobs(queue: Source, scope: Scope | None, state: JobState) -> Iterator[JobRecord]:
    """Yield the schedule jobs in a state. They come first in their scope, so an exact limit ends the scan early."""
    left = queue.counts(scope, _KIND)[state]
    if left and scope is None:
        every_scope = queue.scopes()
        if queue.counts(None)[state] > _SCANNED_JOBS_PER_CALL * len(every_scope):
            for each in every_scope:
                yield from schedule_jobs(queue, each, state)
            return
    after = None
    while left > 0:
        limit = min(left, MAX_BATCH_JOBS)
        page = queue.list(scope, state=state, kinds=_KIND, limit=limit, after=after)
        if not page:
            return
        left = left - limit if len(page) == limit else 0
        after = page[-1].key
        page.reverse()
        while page:
            yield page.pop()  # a job keeps its payload once that is loaded
