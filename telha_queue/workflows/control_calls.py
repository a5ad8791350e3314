"""The calls that a control job makes on other jobs of its scope, which may change or be purged at any time."""

from __future__ import annotations

from contextlib import suppress
from uuid import UUID

from telha_queue.errors import InvalidTransition, JobNotFound
from telha_queue.job import JobRecord
from telha_queue.tasks.job import Job


def find_job(caller: Job, job_id: UUID) -> JobRecord | None:
    """Return a job, or None if it does not exist."""
    try:
        return caller.queue.get(caller.scope, job_id)
    except JobNotFound:
        return None


def make_due(caller: Job, job_id: UUID) -> None:
    """Make a job due, if it is pending. It counts as waiting since the caller's lease, not since its own enqueue."""
    leased_at = caller.record.events[-1].at  # unlike this process's clock, it cannot be ahead of the server's
    with suppress(InvalidTransition, JobNotFound):
        caller.queue.reschedule(caller.scope, job_id, not_before=leased_at)
