"""Both ends of `load_payloads`, which saves a round trip to the owner for each large payload of a lease."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from telha_queue._internal._channel import set_payload, unloaded_payloads
from telha_queue.engines.interface import JobRecords
from telha_queue.errors import JobError

REPLY_BYTES = 1 << 20
"""A reply ends with the payload that reaches this size, so that the owner's loop soon serves other clients."""
PRELOAD_BYTES = 8 << 20
"""The most that one `finish_many` loads, which is enough for a worker's prefetched jobs."""


def preload(call: Callable[[str, tuple[Any, ...]], Any], jobs: JobRecords, max_bytes: int) -> None:
    """Load the payloads that fit in `max_bytes`, in order. After an error, the rest are loaded on first access."""
    unloaded, job_ids = unloaded_payloads(jobs, max_bytes)
    while unloaded:
        try:
            payloads = call("load_payloads", (job_ids,))
        except JobError:  # the caller must still receive its leases
            return
        if not isinstance(payloads, list) or not payloads:  # the call was not sent, or the first payload is unreadable
            return
        for job, payload in zip(unloaded, payloads, strict=False):
            set_payload(job, payload)
        del unloaded[: len(payloads)], job_ids[: len(payloads)]


def read_payloads(load_payload: Callable[[bytes], bytes], job_ids: Sequence[bytes]) -> list[bytes]:
    """Return the payloads of the first jobs, up to `REPLY_BYTES` or the first that cannot be read."""
    payloads, total_bytes = [], 0
    with suppress(JobError):  # `load_payload` reports it to that job's handler alone
        for job_id in job_ids:
            payloads.append(load_payload(job_id))
            total_bytes += len(payloads[-1])
            if total_bytes >= REPLY_BYTES:
                break
    return payloads
