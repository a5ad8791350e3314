"""How an import stores a job that must not run, or not yet.

A job has no id before it is enqueued, so its copy is *parked* in the far future, where no worker can lease it. A second
write then gives it its outcome, or its workflow's rows. If the import is interrupted between the two, a repeated import
finds the parked copy by its idempotency key.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple
from uuid import UUID

from telha_queue.errors import InvalidTransition, JobNotFound
from telha_queue.facade.batching import batches
from telha_queue.job import JobRecord, JobSpec, JobState, Unique
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_PARKED_US = 5 * 365 * 86_400 * 1_000_000


class Outcome(NamedTuple):
    """How an exported job ended. The fields are arguments of `Transaction.record_outcome`."""

    result: bytes | None = None
    dead_reason: str | None = None
    detail: str | None = None
    not_before: int | None = None
    unique: Unique | None = None


def death_of(spec: JobSpec, dead_reason: str, error: str | None) -> Outcome:
    """Return the outcome of a dead job, with the due time and the unique key that its parked copy lacks."""
    return Outcome(None, dead_reason, error, spec.not_before, spec.unique if _has_untimed_key(spec) else None)


def _has_untimed_key(spec: JobSpec) -> bool:
    return spec.unique is not None and isinstance(spec.unique.until, str)


def parked(spec: JobSpec, outcome: Outcome | None, now_us: int) -> JobSpec:
    """Return the spec of a parked copy.

    A finished job holds only a timed unique key. If its copy held any other, even briefly, it would absorb a new job.
    """
    if outcome is not None and _has_untimed_key(spec):
        spec = spec._replace(unique=None)
    return spec._replace(not_before=_before_expiry(spec, now_us + _PARKED_US), delay_secs=None)


def is_parked(job: JobRecord) -> bool:
    """Whether this is a copy that still awaits its second write."""
    if job.state is not JobState.PENDING or job.lease_generation:
        return False
    return (job.not_before or 0) >= _before_expiry(job, job.created_at + _PARKED_US // 2)


def _before_expiry(job: JobSpec | JobRecord, time_us: int) -> int:
    return time_us if job.expires_at is None else min(time_us, job.expires_at - 1)


def check_support(queue: Queue, scope: Scope) -> None:
    """Raise the error with which `record` would leave a copy parked. No job has the nil id, so nothing changes."""
    with suppress(JobNotFound), queue.transaction() as tx:
        tx.record_outcome(scope, UUID(int=0))


def record(queue: Queue, scope: Scope, outcomes: Sequence[tuple[UUID, Outcome]]) -> None:
    """Give parked copies their outcomes. Skips any that have finished meanwhile, as through a concurrent import."""
    for batch in batches(outcomes, lambda pair: len(pair[1].result or b"")):
        try:
            with queue.transaction() as tx:
                for job_id, outcome in batch:
                    tx.record_outcome(scope, job_id, **outcome._asdict())
        except (InvalidTransition, JobNotFound) as error:
            record(queue, scope, [(job_id, outcome) for job_id, outcome in batch if job_id != error.job_id])
