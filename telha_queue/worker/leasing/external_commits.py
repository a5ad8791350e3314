"""Ends a job whose completion depends on the application's own PostgreSQL transaction.

The worker does not ask whether that transaction has committed, because the answer could change before it acts. It
writes the attempt's outcome, which after `Job.completing` is a failure. That write is rejected if the completion has
committed, succeeds after a rollback, and meets a locked row while the transaction is open.

A transaction that has committed inside the block lacks the completion, which the worker then writes as the outcome.

`pg_xact_status` tells such a commit from a rollback. Buffered progress and output join the completion, because a pooler
may have no second connection until the transaction ends.
"""

from __future__ import annotations

import time

from telha_queue._internal._worker import Ending
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue._internal.warn_once import WarnOnce
from telha_queue.engines.optional import has_database
from telha_queue.errors import (
    BacklogFull,
    InvalidArgument,
    JobError,
    JobLocked,
    JobNotFound,
    LeaseConflict,
    StorageError,
    TooBusy,
)
from telha_queue.facade.buffered_reports import commit_with_reports
from telha_queue.job import JobRecord, JobState
from telha_queue.worker.completing import Completion
from telha_queue.worker.execution.invoker import log_ignored_error
from telha_queue.worker.execution.outcome import Done, Failed, Outcome, summarize
from telha_queue.worker.job import Job

_NOT_COMMITTED = Failed(
    "the transaction of completing(using=...) did not commit; commit it before the handler or its middleware ends"
)
_NOT_ATOMIC = (
    "job %s (%s): the transaction was committed inside the block of completing(using=...), so the completion is not "
    "atomic with its rows, and a crash could repeat them; commit after the block"
)
MAX_ROOM_SECS = 300.0
"""How long a deferred block waits for room. Its own lease may hold the slot without which the backlog cannot drain."""
_NO_ROOM = "job %s (%s) stays leased until there is room for the jobs that its block of completing() enqueues: %s"


def unless_committed(outcome: Outcome) -> Outcome:
    """Return the outcome to write for a job whose completion is in the application's transaction."""
    return _NOT_COMMITTED if isinstance(outcome, Done) else outcome


def complete_deferred(job: Job, warnings: WarnOnce, *, is_last_try: bool) -> JobRecord:
    """Write the block of a job whose ending is `DEFERRED`.

    Raises InvalidArgument if one of its operations is rejected. That fails the job for good, as a rejected result does,
    so its rows are not repeated. BacklogFull is passed on, except in the last try or after `MAX_ROOM_SECS`.
    """
    completion = job._completion
    assert completion is not None
    assert completion.work is not None
    warnings.warn(("commit", job.kind), _NOT_ATOMIC, job.job_id, job.kind)
    try:
        [record, *_], _ = commit_with_reports(job.queue, completion.work, completion.reports)
    except (JobLocked, LeaseConflict, StorageError, TooBusy):
        raise
    except JobError as error:
        if isinstance(error, BacklogFull) and not is_last_try and _may_wait_for_room(job, completion):
            warnings.warn(("backlog", job.kind), _NO_ROOM, job.job_id, job.kind, str(error))
            raise
        raise InvalidArgument(
            f"the rows were committed inside completing(using=...), so a retry would repeat them: {summarize(error)}"
        ) from None
    job._advance_ending(Ending.COMPLETED, record)
    return record


def _may_wait_for_room(job: Job, completion: Completion) -> bool:
    now = time.monotonic()
    refused_at = now if completion.refused_at is None else completion.refused_at
    job._completion = completion._replace(refused_at=refused_at)
    return now - refused_at < MAX_ROOM_SECS


def has_unstored_writes(job: Job) -> bool:
    """Whether the job's block was deferred, or needs `store_reports`."""
    return (completion := job._completion) is not None and (completion.reports or completion.work) is not None


def store_reports(job: Job) -> None:
    """Before a failure, write the progress and output that were lost with the job's completion, if any."""
    if job._completion is not None and job._completion.reports is not None:
        job.queue._commit(job._completion.reports, False)


def adopt_completion(job: Job, outcome: Outcome, rejection: object) -> bool:
    """Return whether an outcome was rejected because this process has completed the job, and do what follows a commit.

    The application's transaction releases no dependents and wakes no waiters. Raises if the job cannot be read.
    """
    engine = job.queue._engine
    if not _shows_completion(job, rejection) or not has_database(engine):
        return False
    if job._ending_record is None and job.job_id.bytes not in engine.updated_by_application.copy():
        return False  # another caller has used this lease, so the handler has lost it, as on the other engines
    record = job._ending_record or job.queue.get(job.scope, job.job_id)
    job._advance_ending(Ending.COMPLETED, record)
    if record.has_dependents:
        skipping_locked(engine.release_dependents, [record.job_id.bytes])
    engine.notify_finished()
    if isinstance(outcome, Failed) and outcome.error != _NOT_COMMITTED.error:
        log_ignored_error(job, outcome)
    return True


def _shows_completion(job: Job, rejection: object) -> bool:
    if isinstance(rejection, JobNotFound):  # retention may purge a completed job before its handler ends
        return job._ending_record is not None and job.lost.reason != "cancelled"
    if not isinstance(rejection, LeaseConflict):
        return False
    return rejection.state == JobState.COMPLETED and rejection.held == rejection.presented
