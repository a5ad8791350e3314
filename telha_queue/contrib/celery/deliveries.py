"""The leases of a channel's unacknowledged messages."""

from __future__ import annotations

import logging
import os
import socket
from collections import deque
from contextlib import suppress
from itertools import count

from telha_queue import JobRecord, JobState, Queue, Scope
from telha_queue.config import MAX_BATCH_JOBS, MAX_SECS
from telha_queue.errors import JobNotFound, LeaseConflict
from telha_queue.keeper import Held

log = logging.getLogger("telha_queue.contrib.celery")


def worker_id() -> str:
    """Name this process in leases and in the list of workers."""
    return f"celery@{socket.gethostname()[:48]}:{os.getpid()}"


def log_if_dead(job: JobRecord) -> None:
    """Report a message that will not be delivered again. Celery has no way to notice this itself."""
    if job.state == JobState.DEAD:
        log.error(
            "job %s (%s) is dead: %s; to deliver it again, run telha jobs retry", job.job_id, job.kind, job.last_error
        )


class Deliveries:
    """Leases jobs, and renews each lease until its message is settled. Any thread may settle a message.

    A delivery tag names one lease. Settling an unknown tag or a lost lease changes nothing.
    """

    def __init__(self, queue: Queue, lease_ttl_secs: float) -> None:
        self._queue = queue
        self._lease_ttl_secs = lease_ttl_secs
        self._worker_id = worker_id()
        self._keeper = queue.keeper()
        self._tags = count(1)
        self._leases: dict[int, tuple[JobRecord, Held]] = {}
        self._acknowledged: deque[tuple[JobRecord, Held]] = deque()

    def __len__(self) -> int:
        return len(self._leases)

    def lease(self, scope: Scope, kinds: list[str], n: int) -> list[int]:
        """Lease up to `n` jobs and return their delivery tags."""
        jobs = self._queue.lease_many(scope, n, kinds, worker_id=self._worker_id, lease_ttl_secs=self._lease_ttl_secs)
        if not jobs:
            return []
        tags = [next(self._tags) for _ in jobs]
        holds = self._keeper.hold(jobs, timeout_secs=MAX_SECS)
        self._leases.update(zip(tags, zip(jobs, holds, strict=True), strict=True))
        return tags

    def job(self, tag: int) -> JobRecord | None:
        """Return a tag's job. If its lease is known to be lost, forget the tag and return None."""
        job, hold = self._leases.get(tag, (None, None))
        if hold is not None and hold.over:
            self._end(tag)
            return None
        return job

    def tags(self) -> list[int]:
        return list(self._leases)

    def acknowledge(self, tag: int) -> None:
        """Mark a job for the next `flush` to complete."""
        if lease := self._leases.pop(tag, None):
            self._acknowledged.append(lease)

    def flush(self) -> None:
        """Complete the acknowledged jobs in batches. If a write fails, its leases expire."""
        while self._acknowledged:
            batch: list[tuple[JobRecord, Held]] = []
            with suppress(IndexError):
                while len(batch) < MAX_BATCH_JOBS:
                    batch.append(self._acknowledged.popleft())
            try:
                outcomes = self._queue.complete_many([job for job, _ in batch], late="accept_if_unclaimed")
            finally:
                self._keeper.end([hold for _, hold in batch])
            for outcome in outcomes:
                if not isinstance(outcome, JobRecord):
                    log.warning("ignored an acknowledgement: %s", outcome)

    def reject(self, tag: int, reason: str, *, requeue: bool) -> None:
        """Fail a job. A requeue uses an attempt, so that a task that always kills its process ends up dead."""
        if job := self._end(tag):
            try:
                log_if_dead(self._queue.fail(job, reason, retryable=requeue, delay_secs=0))
            except (LeaseConflict, JobNotFound) as error:
                log.warning("ignored a rejection: %s", error)

    def release(self, tags: list[int]) -> None:
        """Return jobs to the queue without using an attempt. If a write fails, the remaining leases expire."""
        for job in [job for tag in tags if (job := self._end(tag))]:
            with suppress(LeaseConflict, JobNotFound):
                self._queue.release(job)

    def close(self) -> None:
        """Complete the acknowledged jobs and release the others."""
        try:
            self.flush()
            self.release(self.tags())
        finally:
            self._leases.clear()
            self._keeper.close()

    def _end(self, tag: int) -> JobRecord | None:
        job, hold = self._leases.pop(tag, (None, None))
        if hold is not None:
            self._keeper.end([hold])
        return job
