"""Adds, changes and removes stored schedules.

A change reads the schedule's job, and then cancels that job and enqueues its replacement in one transaction. The
transaction fails if a tick or another change has replaced the job meanwhile, and the change then starts again.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any, Literal, TypeVar, cast
from uuid import UUID

from telha_queue._internal.times import to_secs
from telha_queue.config import SCHEDULE_KIND
from telha_queue.errors import (
    BacklogFull,
    ConfigError,
    CorruptRecord,
    InvalidArgument,
    InvalidTransition,
    JobError,
    JobNotFound,
    PermissionDenied,
    ScheduleExists,
    TooBusy,
    UniqueConflict,
)
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobSpec, JobState, Unique, listed_at
from telha_queue.queue import Queue
from telha_queue.render import scopes
from telha_queue.render.source import Source
from telha_queue.schedules.listing import SUPERSEDED, StoredSchedule, describe, not_found, stopped_job
from telha_queue.schedules.record import Definition, ScheduleRecord, key_of, read_record, validated
from telha_queue.schedules.stored_schedules import purge_previous
from telha_queue.scope import Scope
from telha_queue.tasks.cron import check_steps

T = TypeVar("T")
Merged = Literal["missing", "unchanged", "updated", "not_applied"]

_MAX_TRIES = 50
_NO_JOB = UUID(int=1)


def set_schedule(
    queue: Source,
    scope: Scope,
    name: str,
    job: JobSpec,
    *,
    cron: str | None = None,
    every_secs: float | timedelta | None = None,
    zone: str = "UTC",
    misfire: str = "one",
    skips_overlap: bool = False,
) -> StoredSchedule:
    """Create a schedule that enqueues `job` at each tick, or replace the definition of the one with this name.

    `cron`, `every_secs`, `zone` and `misfire` are as for `periodic`. With `skips_overlap`, a tick is skipped while the
    job of an earlier one is unfinished; jobs from before the option was set do not count. If `job` has a `unique` key,
    a tick is skipped while any job holds that key, and cannot replace, coalesce or debounce the holder. In both cases,
    `misfire="all"` acts like "one".

    `job` cannot have `not_before`, `expires_at`, `idempotency_key`, `depends_on` or another scope. Each run gets the
    headers `telha-schedule-name` and `telha-scheduled-at` (in microseconds). For `misfire`, a tick has started once its
    job is enqueued, so give the job `expires_secs` to limit how long it may then wait.

    It is safe to call at every program start: an unchanged definition writes nothing, a paused schedule stays paused,
    and a due tick is kept unless the timing changes. Raises InvalidArgument, and BacklogFull under a `waiting` limit.
    """
    definition = Definition(job, cron, to_secs(every_secs), zone, misfire, skips_overlap)
    return _change(queue, scope, name, lambda current: current.define(definition))


def add_schedule(
    queue: Source,
    scope: Scope,
    name: str,
    job: JobSpec,
    *,
    cron: str | None = None,
    every_secs: float | timedelta | None = None,
    zone: str = "UTC",
    misfire: str = "one",
    skips_overlap: bool = False,
    paused: bool = False,
) -> StoredSchedule:
    """Like `set_schedule`, but raise ScheduleExists if the name is taken. `paused` creates it paused."""

    def add(current: _Current) -> StoredSchedule:
        if current.job is not None:
            raise ScheduleExists(f"scope {scopes.label(scope)} already has a schedule named {name!r}; edit it instead")
        return current.define(Definition(job, cron, to_secs(every_secs), zone, misfire, skips_overlap), paused)

    return _change(queue, scope, name, add)


def edit_schedule(
    queue: Source,
    scope: Scope,
    name: str,
    job: JobSpec | Callable[[JobSpec], JobSpec] | None = None,
    *,
    expected: Definition | None = None,
    **changes: Any,
) -> StoredSchedule:
    """Change the given arguments of `set_schedule` and keep the others. Raises ScheduleNotFound.

    `job` may be a function that derives the new job from the current one. `cron` replaces an interval, and `every_secs`
    replaces a cron expression and its zone. With `expected`, raises InvalidArgument and changes nothing unless that is
    still the schedule's definition.
    """
    if unknown := sorted(changes.keys() - Definition._fields):
        raise TypeError(
            f"edit_schedule() got an unexpected keyword argument {unknown[0]!r}; use {', '.join(Definition._fields)}"
        )
    if changes.get("every_secs") is not None:
        changes = {"cron": None, "zone": "UTC", **changes, "every_secs": to_secs(changes["every_secs"])}
    elif changes.get("cron") is not None:
        changes = {"every_secs": None, **changes}

    def edit(current: _Current) -> StoredSchedule:
        old = current.record().definition
        if expected is not None and old != expected:
            raise InvalidArgument(f"the schedule {name!r} has changed since it was read; read it again")
        new_job = job(old.job) if callable(job) else old.job if job is None else job
        return current.define(Definition(**{**old._asdict(), **changes, "job": new_job}))

    return _change(queue, scope, name, edit)


def pause_schedule(queue: Source, scope: Scope, name: str) -> StoredSchedule:
    """Stop creating jobs until `resume_schedule`. Jobs that exist are unaffected. Raises ScheduleNotFound."""
    return _change(queue, scope, name, _Current.pause)


def resume_schedule(queue: Source, scope: Scope, name: str) -> StoredSchedule:
    """Continue a paused or stopped schedule with its next tick from now. Raises ScheduleNotFound."""
    return _change(queue, scope, name, lambda current: current.define(current.record().definition, is_paused=False))


def run_schedule(queue: Source, scope: Scope, name: str, *, request_id: UUID | None = None) -> JobRecord:
    """Enqueue a schedule's job now, even if it is paused, and return that job. The next tick is unaffected.

    Calls with the same `request_id` return the same job. Raises ScheduleNotFound, and UniqueConflict if the schedule
    would skip a tick now because of an unfinished job.
    """
    return _change(queue, scope, name, lambda current: current.run(request_id))


def remove_schedule(queue: Source, scope: Scope, name: str) -> None:
    """Delete a schedule. The jobs that it has created are unaffected. Raises ScheduleNotFound."""
    _change(queue, scope, name, _Current.remove)


def merge_schedule(queue: Source, scope: Scope, exported: ScheduleRecord, created_at: int | None) -> Merged:
    """Bring an existing schedule up to date with an exported one, whose job was enqueued at `created_at`.

    The later change wins, and no tick that either has run is repeated. Returns "not_applied" if they differ and the
    export is not known to be newer. Raises InvalidArgument if the stored schedule is unreadable.
    """
    return _change(queue, scope, exported.name, lambda current: current.merge(exported, created_at))


class _Outdated(Exception):
    """The schedule's job was replaced after it was read."""


def _change(queue: Source, scope: Scope, name: str, apply: Callable[[_Current], T]) -> T:
    check.scope_key(scope)
    for _ in range(_MAX_TRIES):
        with suppress(_Outdated, JobNotFound, InvalidTransition), _as_invalid_argument():
            return apply(_Current(cast("Queue", queue), scope, name))  # a session has the same methods
    raise TooBusy(f"the schedule {name!r} keeps being changed by others; try again")


@contextmanager
def _as_invalid_argument() -> Iterator[None]:
    """The timing is a setting of a periodic task, but an argument here."""
    try:
        yield
    except ConfigError as error:
        raise InvalidArgument(str(error)) from None


def _holder(queue: Queue, scope: Scope, name: str) -> JobRecord | None:
    """Return the job that holds a schedule's key, in one atomic lookup.

    Only an enqueue looks up a unique key. This one depends on a job that does not exist, so it never stores anything.
    """
    try:
        return queue.enqueue(scope, SCHEDULE_KIND, unique=Unique(key_of(name)), depends_on=[_NO_JOB])
    except JobNotFound:
        return None


def _settings(record: ScheduleRecord) -> tuple[Definition, bool]:
    """Return what only a change can alter: the definition, and whether the schedule is paused."""
    return record.definition, record.next_at is None


def _with_later_tick(exported: ScheduleRecord, stored: ScheduleRecord) -> ScheduleRecord:
    """Return the exported schedule, with the stored one's progress if that has come as far along the same ticks."""
    has_same_ticks = exported.definition.timing == stored.definition.timing
    if has_same_ticks and exported.next_at and stored.next_at and stored.next_at >= exported.next_at:
        return stored._replace(definition=exported.definition)
    return exported


class _Current:
    """A schedule's job as it was read, and the changes that apply only if it is still the current one."""

    def __init__(self, queue: Queue, scope: Scope, name: str) -> None:
        self._queue, self._scope, self._name = queue, scope, name
        self.job: JobRecord | None = None
        self._missing: JobError = not_found(scope, name)
        if holder := _holder(queue, scope, name):
            self.job = queue.get(scope, holder.job_id)  # raises for a caller to whom `holder` is redacted
            if self.job.kind != SCHEDULE_KIND:
                raise UniqueConflict(holder.job_id, state=holder.state)
            if self.job.state not in (JobState.PENDING, JobState.LEASED):
                raise _Outdated
        else:
            try:
                self.job = stopped_job(queue, scope, name)
            except PermissionDenied as denial:  # creating a schedule requires only the permission to enqueue
                self._missing = denial
            if self.job is None and _holder(queue, scope, name):  # a stopped schedule was resumed between the reads
                raise _Outdated
        self._is_stopped = self.job is not None and self.job.state is JobState.DEAD
        self._now_us = queue.now_us()

    def record(self) -> ScheduleRecord:
        """Raises ScheduleNotFound, or InvalidArgument for a malformed schedule."""
        if self.job is None:
            raise self._missing
        return read_record(self.job)

    def define(self, definition: Definition, is_paused: bool | None = None) -> StoredSchedule:
        """Store a definition. With `is_paused` None, a paused schedule stays paused."""
        check.specs_in_scope(self._scope, [definition.job])
        definition, old = validated(self._name, definition), self._valid_record()
        next_at: int | None = next(definition.ticks().after(self._now_us))
        if definition.cron is not None and (old is None or old.definition.cron != definition.cron):
            check_steps(definition.cron)
        if is_paused or (is_paused is None and old is not None and old.next_at is None):
            next_at = None
        elif old and old.next_at is not None and old.definition.timing == definition.timing and not self._is_stopped:
            next_at = old.next_at
        new = (old or ScheduleRecord(self._name, definition, None))._replace(definition=definition, next_at=next_at)
        if self.job is not None and new == old and not self._is_stopped:
            return describe(self._queue, self.job)
        new.require_room(self._queue.config.max_payload_bytes)
        return self._store(new.after_change(self._now_us))

    def pause(self) -> StoredSchedule:
        record = self.record()
        assert self.job is not None
        if record.next_at is None and not self._is_stopped:
            return describe(self._queue, self.job)
        return self._store_paused(self.job, record._replace(next_at=None).after_change(self._now_us))

    def merge(self, exported: ScheduleRecord, created_at: int | None) -> Merged:
        if self.job is None:
            return "missing"
        stored = self.record()
        # Without `changed_at`, the job's age is that of the change, unless a tick has enqueued the job.
        exported_at = exported.changed_at or (created_at if exported.previous is None else None) or 0
        stored_at = listed_at(self.job) if self._is_stopped else stored.changed_at or self.job.created_at
        new = _with_later_tick(exported, stored)
        if exported_at > stored_at:
            new = new._replace(changed_at=exported_at)
        elif self._is_stopped or _settings(exported) != _settings(stored):
            return "not_applied"
        elif new.next_at == stored.next_at:
            return "unchanged"
        else:  # the export differs only in having run further ticks
            new = new._replace(changed_at=stored.changed_at)
        new.require_room(self._queue.config.max_payload_bytes)
        if new.next_at is None:
            self._store_paused(self.job, new._replace(previous=None))
        else:
            self._store(new)
        return "updated"

    def _store_paused(self, job: JobRecord, record: ScheduleRecord) -> StoredSchedule:
        try:
            return self._store(record)
        except BacklogFull:
            return self._pause_in_place(job, record)

    def _pause_in_place(self, job: JobRecord, record: ScheduleRecord) -> StoredSchedule:
        """A full backlog admits no new job, but is a reason to pause. Cancelling and retrying ends any lease."""
        paused = record.spec(self._now_us)
        with self._queue.transaction() as tx:
            if not self._is_stopped:
                tx.cancel(self._scope, job.job_id, SUPERSEDED)
            tx.retry(self._scope, job.job_id)
            tx.enqueue_many(self._scope, [paused._replace(unique=Unique(key_of(self._name), on_conflict="coalesce"))])
        with suppress(InvalidTransition, JobNotFound):  # a worker that has leased it delays it instead
            self._queue.reschedule(self._scope, job.job_id, not_before=paused.not_before)
        return describe(self._queue, tx.jobs[-1], record)

    def run(self, request_id: UUID | None) -> JobRecord:
        record = self.record()
        run = record.run(self._now_us)
        if request_id is not None:
            key = f"telha.run:{self._name}:{request_id.hex}"
            if earlier := self._queue.get_by_idempotency_key(self._scope, key):
                return earlier
            run = run._replace(idempotency_key=key)
        if self._is_stopped:
            return self._queue.enqueue(self._scope, **run._asdict())
        try:
            return self._replace([run, record.after_run(run)._replace(previous=None).spec(self._now_us)])[0]
        except UniqueConflict as conflict:  # the cancellation has freed the schedule's own key
            conflict.args = (f"the schedule {self._name!r} skips a run while job {conflict.job_id} holds its key",)
            raise

    def remove(self) -> None:
        if self.job is None:
            raise self._missing
        try:
            self._replace([])
        except UniqueConflict:
            raise _Outdated from None
        while older := stopped_job(self._queue, self._scope, self._name):  # it would be listed in this one's place
            if isinstance(self._queue.purge(self._scope, [older.job_id])[0], JobError):
                break

    def _valid_record(self) -> ScheduleRecord | None:
        try:
            return None if self.job is None else read_record(self.job)
        except (InvalidArgument, CorruptRecord):
            return None

    def _store(self, record: ScheduleRecord) -> StoredSchedule:
        try:
            [job] = self._replace([record._replace(previous=None).spec(self._now_us)])
        except UniqueConflict:
            raise _Outdated from None
        return describe(self._queue, job, record)

    def _replace(self, specs: list[JobSpec]) -> list[JobRecord]:
        """Atomically replace the schedule's job with `specs`, then purge what is obsolete. Returns the new jobs."""
        queue, scope, old = self._queue, self._scope, self._valid_record()
        with queue.transaction() as tx:
            if self.job is not None:
                if self._is_stopped:  # fails if the schedule was resumed or removed meanwhile
                    tx.retry(scope, self.job.job_id)
                tx.cancel(scope, self.job.job_id, SUPERSEDED)
            if specs:
                tx.enqueue_many(scope, specs)
        with suppress(JobError):  # the change has succeeded; what remains is left to the queue's retention
            if self.job is not None:
                queue.purge(scope, [self.job.job_id])
            if old is not None:
                purge_previous(queue, scope, old)
        return tx.jobs[len(tx.jobs) - len(specs) :]
