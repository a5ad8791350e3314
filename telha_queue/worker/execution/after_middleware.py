"""Finishes what a block of `Job.completing(using=...)` could not do while the application's transaction was open.

These calls use the queue's own connection, which a pooler may withhold until middleware has ended that transaction.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence

from telha_queue._internal._worker import Ending
from telha_queue._internal.warn_once import WarnOnce
from telha_queue.errors import JobError
from telha_queue.tasks.completing import Undecided
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import Done, Failed, Outcome, failure_of

log = logging.getLogger("telha_queue.worker")

_NOT_ATOMIC = (
    "job %s (%s): the transaction was committed inside the block of completing(using=...), so the completion is not "
    "atomic with its rows, and a crash could repeat them; commit after the block"
)
_UNENTERED = "the handler called {0}() without entering it, so that did nothing; write `with job.{0}(...):`"


def has_unfinished_block(job: Job) -> bool:
    """Whether `finish_blocks` may have anything to do for a job."""
    if (completion := job._completion) is None:
        return False
    return completion.undecided is not None or not completion.is_atomic or not job._has_written_outcome


def finish_blocks(jobs: Sequence[Job], outcomes: Sequence[Outcome], warnings: WarnOnce) -> list[Outcome]:
    """Store the jobs' buffered reports, and defer each block that turns out to have committed. Returns the outcomes."""
    return [_finish_block(job, outcome, warnings) for job, outcome in zip(jobs, outcomes, strict=True)]


def _finish_block(job: Job, outcome: Outcome, warnings: WarnOnce) -> Outcome:
    if (completion := job._completion) is None:
        return outcome
    try:
        if completion.output is not None:
            completion.output.close()
    except JobError as error:
        if isinstance(outcome, Done):  # otherwise the handler's own error matters more
            outcome = failure_of(error)
    if completion.unentered and isinstance(outcome, Done) and not job._has_written_outcome:
        outcome = Failed(_UNENTERED.format(completion.unentered), retryable=False)
    job._completion = completion._replace(undecided=None, output=None)  # the writer refers to the job
    job._flush_progress()
    if completion.undecided is not None and _has_committed(job, completion.undecided):
        work = completion.undecided.work
        job._note_completion(completion.has_value, Ending.DEFERRED, None, completion.reports, work, is_atomic=False)
    if not job._completion.is_atomic:
        warnings.warn(("commit", job.kind), _NOT_ATOMIC, job.job_id, job.kind)
    return outcome


def _has_committed(job: Job, block: Undecided) -> bool:
    try:
        return block.read_status() == "committed"
    except JobError as error:
        log.error("job %s (%s): a retry may repeat rows committed inside completing(): %s", job.job_id, job.kind, error)
        return False
