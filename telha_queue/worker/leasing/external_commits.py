"""Recognizes a completion that the application has committed in its own PostgreSQL transaction.

The worker does not ask whether that transaction has committed, because the answer could change before it acts. It
writes the attempt's outcome, which after `Job.completing` is a failure. That write is rejected if the completion has
committed, succeeds after a rollback, and meets a locked row while the transaction is open.
"""

from __future__ import annotations

from telha_queue._internal._worker import Ending
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.engines.optional import has_database
from telha_queue.errors import JobNotFound, LeaseConflict
from telha_queue.job import JobState
from telha_queue.worker.execution.invoker import log_ignored_error
from telha_queue.worker.execution.outcome import Done, Failed, Outcome
from telha_queue.worker.job import Job

_NOT_COMMITTED = Failed(
    "the transaction of completing(using=...) did not commit; commit it before the handler or its middleware ends"
)


def unless_committed(outcome: Outcome) -> Outcome:
    """Return the outcome to write for a job whose completion is in the application's transaction."""
    return _NOT_COMMITTED if isinstance(outcome, Done) else outcome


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
