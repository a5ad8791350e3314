"""A channel's unacknowledged messages."""

from __future__ import annotations

import os
import socket
from collections.abc import Iterable

from telha_queue import JobRecord, Queue, Scope
from telha_queue.contrib.celery.leases import Leases
from telha_queue.contrib.celery.outcomes import ACKNOWLEDGED, RELEASED, Outcome


class Deliveries:
    """The delivery tags that count against a channel's prefetch limit. Any thread may settle a message.

    Settling a message ends its lease, unless its task is in a worker's pool.
    """

    def __init__(self, queue: Queue, lease_ttl_secs: float) -> None:
        self.leases = Leases(queue, lease_ttl_secs, f"celery@{socket.gethostname()[:48]}:{os.getpid()}")
        self.is_closed = False
        self._own_leases = self.leases
        self._tags: set[int] = set()

    def __len__(self) -> int:
        return len(self._tags)

    def use(self, leases: Leases) -> None:
        """Switch to a worker's leases, which outlive the channel. Call it before the first delivery."""
        self.leases = leases

    def lease(self, scope: Scope, kinds: list[str], n: int) -> list[int]:
        """Lease up to `n` jobs and return their delivery tags."""
        tags = self.leases.lease(scope, kinds, n)
        self._tags.update(tags)
        return tags

    def job(self, tag: int) -> JobRecord | None:
        """Return an undelivered tag's job. If its lease is known to be lost, forget the tag and return None."""
        job = self.leases.job(tag) if tag in self._tags else None
        if job is None:
            self.settle(tag, RELEASED)
        return job

    def tags(self) -> list[int]:
        return sorted(self._tags.copy())

    def settle(self, tag: int, outcome: Outcome = ACKNOWLEDGED) -> None:
        """Free a message's place under the prefetch limit, and leave its outcome to the next `flush`."""
        if tag in self._tags:
            self._tags.discard(tag)
            if tag not in self.leases.in_pool:
                self.leases.end(tag, outcome)

    def flush(self) -> None:
        self.leases.flush()

    def reject(self, tag: int, reason: str, *, requeue: bool) -> None:
        """Fail a job. A requeue uses an attempt, so that a task that always kills its process ends up dead."""
        self.settle(tag, Outcome(error=reason, requeued=requeue))
        self.flush()

    def release(self, tags: Iterable[int]) -> None:
        """Return jobs to the queue without using an attempt."""
        for tag in tags:
            self.settle(tag, RELEASED)
        self.flush()

    def close(self) -> None:
        """Write the outcomes so far, and release the messages that are neither settled nor in a pool."""
        self.is_closed = True
        try:
            self.release(self.tags())
        finally:
            self._own_leases.close()
