"""Both ends of `load_payloads` and `map_payloads`, which save a round trip for each large payload of a lease."""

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


class Preloader:
    """Loads the payloads of leases, through shared memory unless that failed with the current owner. Thread-safe."""

    def __init__(self, call: Callable[[str, tuple[Any, ...]], Any]) -> None:
        self._call = call
        self._socket_only_owner: bytes | None = None

    def load(self, jobs: JobRecords, max_bytes: int, owner_instance: bytes) -> None:
        """Load the payloads that fit in `max_bytes`, in order. After an error, the rest are loaded on first access."""
        unloaded, job_ids = unloaded_payloads(jobs, max_bytes)
        while unloaded:
            try:
                payloads = self._fetch(job_ids, owner_instance)
            except JobError:  # the caller must still receive its leases
                return
            if not isinstance(payloads, list) or not payloads:  # the call was not sent, or the first is unreadable
                return
            for job, payload in zip(unloaded, payloads, strict=False):
                set_payload(job, payload)
            del unloaded[: len(payloads)], job_ids[: len(payloads)]

    def _fetch(self, job_ids: list[bytes], owner_instance: bytes) -> Any:
        if owner_instance != self._socket_only_owner:
            payloads = self._call("map_payloads", (job_ids,))
            if not isinstance(payloads, list) or None not in payloads:  # None: the area could not be mapped
                return payloads
            self._socket_only_owner = owner_instance
        return self._call("load_payloads", (job_ids,))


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
