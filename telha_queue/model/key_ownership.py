"""How long a job holds its idempotency key and its unique key."""

from __future__ import annotations

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.config import QueueConfig
from telha_queue.job import UNTIL_DONE, UNTIL_LEASED, JobRecord, JobState
from telha_queue.model.record import RecordFields


def owns_idempotency_key(job: RecordFields | JobRecord, config: QueueConfig, now_us: int) -> bool:
    """Whether the last job to acquire an idempotency key still holds it."""
    lifetime_us = round(config.idempotency_secs * 1_000_000)
    return not lifetime_us or min(job.created_at + lifetime_us, MAX_TIME_US) > now_us


def owns_unique_key(job: RecordFields | JobRecord, now_us: int) -> bool:
    """Whether a unique key's last owner still holds it. Must match `owns_unique_key` in ext/ops/unique.pxd."""
    if job.unique_until == UNTIL_LEASED:
        return job.state == JobState.PENDING
    if job.unique_until == UNTIL_DONE:
        return job.state in (JobState.PENDING, JobState.LEASED)
    return job.unique_until is not None and job.unique_until > now_us


def payload_may_have_changed(fields: RecordFields | JobRecord) -> bool:
    """Whether coalescing may have replaced the payload that the job was enqueued with."""
    return fields.events_dropped > 0 or any(event.transition == "coalesced" for event in fields.events)
