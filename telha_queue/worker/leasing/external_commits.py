"""Ends a job whose completion depends on the application's own PostgreSQL transaction.

The worker does not ask whether that transaction has committed, because the answer could change before it acts. It
writes the attempt's outcome, which after `Job.completing` is a failure. That write is rejected if the completion has
committed, succeeds after a rollback, and meets a locked row while the transaction is open.

A transaction that has committed inside the block lacks the completion, which the worker then writes as the outcome,
unless a later transaction of the block has taken it.

`pg_xact_status` tells such a commit from a rollback. Buffered progress and output join the completion, because a pooler
may have no second connection until the transaction ends.
"""

from __future__ import annotations

from functools import partial
from typing import Any

from telha_queue._internal._worker import Ending
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.errors import (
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
from telha_queue.tasks.completing import commit_or_postpone
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Done, Failed, Outcome, summarize
from telha_queue.worker.execution.invoker import log_ignored_error

_NOT_COMMITTED = Failed(
    "the transaction of completing(using=...) did not commit; commit it before the handler or its middleware ends"
)


def unless_committed(outcome: Outcome) -> Outcome:
    """Return the outcome to write for a job whose completion is in the application's transaction."""
    return _NOT_COMMITTED if isinstance(outcome, Done) else outcome


def complete_deferred(job: Job) -> JobRecord:
    """Write the block of a job whose ending is `DEFERRED`.

    Raises InvalidArgument if one of its operations is rejected. That fails the job permanently, as a rejected result
    does, so its rows are not repeated. A full backlog only postpones the block's new jobs.
    """
    completion = job._completion
    assert completion is not None
    assert completion.work is not None
    commit = partial(commit_with_reports, job.queue, reports=completion.reports)
    try:
        (record, *_), _ = commit_or_postpone(commit, completion.work, job.queue, job.record)
    except (JobLocked, LeaseConflict, StorageError, TooBusy):
        raise
    except JobError as error:
        raise InvalidArgument(
            f"the rows were committed inside completing(using=...), so a retry would repeat them: {summarize(error)}"
        ) from None
    job._advance_ending(Ending.COMPLETED, record)
    return record


def has_unstored_writes(job: Job) -> bool:
    """Whether the job's block was deferred, or needs `store_reports`."""
    return (completion := job._completion) is not None and (completion.reports or completion.work) is not None


def store_reports(job: Job) -> bool:
    """Before a failure, write the progress and output that were lost with the job's completion. False if none."""
    if job._completion is None or job._completion.reports is None:
        return False
    job.queue._commit(job._completion.reports, False)
    return True


def adopt_completion(job: Job, outcome: Outcome, rejection: object) -> bool:
    """Return whether an outcome was rejected because this process has completed the job, and do what follows a commit.

    The application's transaction releases no dependents and wakes no waiters. Raises if the job cannot be read.
    """
    engine: Any = job.queue._engine
    if not _shows_completion(job, rejection) or not engine.capabilities.has_database:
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
