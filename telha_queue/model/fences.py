"""Fences: extensions whose purpose is that a transaction commits only while a lease is held.

A transition rewrites the job's whole row, with its payload, checkpoint and trail. An engine therefore only checks a
fence, with the job locked, unless the extension is needed. ext/record/fences.pxd must match this module.
"""

from __future__ import annotations

from telha_queue.job import JobState
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation

_RENEWALS_PER_TTL = 10


def fence(worker_id: str, lease_generation: int) -> Command:
    """Return the fence of a lease. Release 0.7.0 ignores the flag, and so applies an ordinary extension."""
    return Command(Operation.EXTEND, worker_id, lease_generation, accept_late=True)


def is_fence(command: Command) -> bool:
    """Whether `fence` has made this command."""
    return command.operation == Operation.EXTEND and command.accept_late


def is_only_checked(job: RecordFields, command: Command, now_us: int) -> bool:
    """Whether a command is a fence that succeeds without a write. Any other fence is applied as an extension.

    A fence renews a lease that has used a tenth of its TTL, because `run_due` sends no heartbeats. It also adds an
    "extended" event to a trail that has none, because an export looks for steps only in a job with that event.
    """
    if not is_fence(command) or job.lease_deadline is None or job.lease_ttl_us is None:
        return False
    return (
        (job.state, job.worker_id, job.lease_generation)
        == (JobState.LEASED, command.worker_id, command.lease_generation)
        and job.lease_deadline - now_us > job.lease_ttl_us - job.lease_ttl_us // _RENEWALS_PER_TTL
        and (job.events_dropped > 0 or any(event.transition == "extended" for event in job.events))
    )


def abridged(job: RecordFields) -> RecordFields:
    """Return the result of a fence that was only checked, which identifies the job and its lease."""
    return RecordFields(
        job.job_id,
        job.kind,
        b"",
        job.priority,
        job.created_at,
        job.state,
        lease_generation=job.lease_generation,
        worker_id=job.worker_id,
        lease_deadline=job.lease_deadline,
    )
