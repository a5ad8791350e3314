"""Redelivers the messages of dead workers, and fails their tasks that must not start twice.

The reaper would do so too, but only after its interval and the queue's backoff, which grows to an hour by default.
"""

from __future__ import annotations

import random
from collections.abc import Container, Iterator
from contextlib import suppress

from telha_queue import JobRecord, JobState, Queue, Scope
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.contrib.celery.leases import log_if_dead
from telha_queue.contrib.celery.messages import prefix_of
from telha_queue.contrib.celery.outcomes import WORKER_LOST, Outcome
from telha_queue.errors import JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.facade.framework_tasks import STARTED


class Recovery:
    """Ends the expired leases of a scope's messages as soon as they expire."""

    def __init__(self, queue: Queue, scope: Scope, lease_ttl_secs: float) -> None:
        self._queue = queue
        self._scope = scope
        self._lease_ttl_secs = lease_ttl_secs
        self._last_pass_us = self._resumes_at_us = 0

    def run(self, prefixes: Container[str], kind_filter: list[str] | None) -> float:
        """Run a pass over the queues with these kind prefixes, and return the seconds until the next one is due."""
        jobs = [job for job in self._leased(kind_filter) if prefix_of(job) in prefixes]
        now_us, pause_secs = self._queue.now_us(), self._lease_ttl_secs / 5
        pause_us = round(pause_secs * 1_000_000)
        if now_us - self._last_pass_us > 3 * pause_us:  # the queue may have been down, so let live workers renew first
            self._resumes_at_us = now_us + pause_us
        self._last_pass_us = now_us
        grace_us = round(self._queue.config.lease_grace_secs * 1_000_000)
        for job in jobs:
            left_secs = (max(_deadline_us(job) + grace_us, self._resumes_at_us) - now_us) / 1_000_000
            if left_secs > 0:
                pause_secs = min(pause_secs, left_secs)
            else:
                self._end_lease(job)
        return pause_secs

    def _end_lease(self, job: JobRecord) -> None:
        # Random delays separate a task that kills its worker from those that were prefetched along with it.
        delay_secs = random.uniform(0, self._lease_ttl_secs) if job.crashes else 0
        expired = Outcome(error=f"lease of {job.worker_id} expired", requeued=True)
        outcome = WORKER_LOST if job.continuation == STARTED else expired
        with suppress(LeaseConflict, JobNotFound, PermissionDenied):  # another token's lease is left to the reaper
            log_if_dead(
                self._queue.fail(
                    job, outcome.error or "", retryable=outcome.requeued, delay_secs=delay_secs, cause="crash"
                )
            )

    def _leased(self, kinds: list[str] | None) -> Iterator[JobRecord]:
        after = None
        while page := self._queue.list(
            self._scope, state=JobState.LEASED, kinds=kinds, limit=MAX_BATCH_JOBS, after=after
        ):
            yield from page
            after = page[-1]


def _deadline_us(job: JobRecord) -> int:
    """A started task's stored deadline is distant, so its lease ends one TTL after its last heartbeat."""
    if job.continuation != STARTED:
        return job.lease_deadline or 0
    heartbeat = job.events[-1]
    return (heartbeat.last_at or heartbeat.at) + (job.lease_ttl_us or 0)
