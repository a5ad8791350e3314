"""The task that runs the ticks of stored schedules.

One transaction completes a schedule's job and enqueues both the tick's job and the schedule's successor. A change to
the schedule cancels its job, and thereby fences that transaction.
"""

from __future__ import annotations

from contextlib import suppress

from telha_queue.config import MAX_BATCH_BYTES, SCHEDULE_KIND
from telha_queue.errors import (
    BacklogFull,
    InvalidArgument,
    JobError,
    JobNotFound,
    LeaseConflict,
    PermissionDenied,
    UniqueConflict,
)
from telha_queue.facade.operations import Operations
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.schedules.record import (
    MAX_DELAY_US,
    NewerFormat,
    ScheduleRecord,
    name_of,
    read_record,
)
from telha_queue.scope import Scope
from telha_queue.tasks.cron import lateness, missed_ticks
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import summarize
from telha_queue.tasks.retry_classification import Permanent, Released, Retry
from telha_queue.tasks.task import AnyTask, task

RETRY_SECS = 5
"""The delay after a transient error, such as a full backlog. The usual backoff would grow to an hour."""
_MAX_RUNS = 100
"""Missed ticks that one transaction enqueues. The successor is due at once if more remain."""


def schedule_task() -> AnyTask:
    """Return the task for one worker. A worker's policy must not be applied to it, since a timeout could end it."""
    return task(SCHEDULE_KIND)(_Ticker().run)


class _Ticker:
    def __init__(self) -> None:
        self._may_purge = True

    def run(self, job: Job) -> None:
        """Run a due schedule. Only a malformed one fails permanently, whatever the worker's `ErrorRules` say."""
        try:
            record = _read(job)
            self._purge_previous(job, record)  # first, so that a crash leaves nothing behind
            _tick(job, record)
        except (Permanent, Released):
            raise
        except (LeaseConflict, JobNotFound):
            raise Released("the schedule was changed") from None
        except Exception as error:  # noqa: BLE001  # another worker may have the time zone or parser that this one lacks
            is_transient = isinstance(error, JobError) and not isinstance(error, ValueError)
            raise Retry(summarize(error), delay_secs=RETRY_SECS if is_transient else None) from None

    def _purge_previous(self, job: Job, record: ScheduleRecord) -> None:
        try:
            if self._may_purge:
                purge_previous(job.queue, job.scope, record)
        except PermissionDenied:
            self._may_purge = False
        except JobError:  # this must not hold up the tick; the job is left to the queue's retention
            pass


def purge_previous(queue: Queue | Operations, scope: Scope, record: ScheduleRecord) -> None:
    """Purge the job that enqueued a record. A forged record could name any job, so this checks whose it is."""
    if record.previous is not None:
        with suppress(JobNotFound):
            job = queue.get(scope, record.previous)
            if job.state is JobState.COMPLETED and name_of(job) == record.name:
                queue.purge(scope, [job.job_id])


def _read(job: Job) -> ScheduleRecord:
    try:
        return read_record(job.record)
    except NewerFormat:
        raise
    except InvalidArgument as error:
        raise Permanent(str(error)) from None


def _tick(job: Job, record: ScheduleRecord) -> None:
    definition, tick_us, now_us = record.definition, record.next_at, job.queue.now_us()
    if tick_us is None or tick_us > now_us:  # paused, rescheduled by an operator, or this clock trails the server's
        raise Released(delay_secs=(MAX_DELAY_US if tick_us is None else min(tick_us - now_us, MAX_DELAY_US)) / 1e6)
    schedule = definition.ticks()
    upcoming_us = next(schedule.after(now_us))

    def commit(successor: ScheduleRecord, ticks_us: list[int], next_us: int) -> None:
        runs = [record.run(at_us) for at_us in ticks_us]
        successor = successor.after_run(runs[-1]) if runs else successor
        with job.completing() as tx:
            tx.enqueue_many(job.scope, [*runs, successor._replace(next_at=next_us, previous=job.job_id).spec(now_us)])

    def skip(reason: str) -> None:
        commit(record._replace(skipped_at=now_us, skip_reason=reason), [], upcoming_us)

    if definition.misfire == "none" and (reason := lateness(schedule, tick_us, now_us)):
        skip(reason)
        return
    due_us = [tick_us]
    if definition.misfire == "all" and not definition.skips_overlap and definition.job.unique is None:
        due_us += missed_ticks(schedule, tick_us, now_us)
    due_us.append(upcoming_us)
    count = max(min(len(due_us) - 1, _MAX_RUNS, MAX_BATCH_BYTES // len(job.payload) - 1), 1)
    try:
        commit(record, due_us[:count], due_us[count])
    except BacklogFull:
        if count == 1:
            raise
        commit(record, due_us[:1], due_us[1])
    except UniqueConflict as conflict:
        is_run = definition.skips_overlap
        skip(f"job {conflict.job_id} " + ("of an earlier run is unfinished" if is_run else "holds the unique key"))
