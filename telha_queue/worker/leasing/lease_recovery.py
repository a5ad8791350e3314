"""Reclaims expired leases and makes their jobs due at once, as the fail-fast preset requires.

A reaper always applies the backoff, and may belong to another process. The worker therefore watches the leases of its
kinds, and cancels the backoff of those that were reclaimed, whichever reaper came first.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from contextlib import suppress

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.errors import InvalidTransition, JobLocked, JobNotFound, PermissionDenied
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.queue import MAX_LIST, Queue
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask

log = logging.getLogger("telha_queue.worker")

_MIN_INTERVAL_US = 1_000_000
_INTERVAL_PER_LEASE_US = 10_000
"""With many leases, checks are less frequent, so that a worker reads about 100 leases per second at most."""
_MAX_GAP_SECS = 60
"""The preset's grace period, which every lease of a fail-fast worker outlasts."""
_NEVER_US = 2**63

Reclaim = Callable[[Callable[[], bool]], object]
"""Starts a reaper pass. Its argument returns whether the expired leases have been reclaimed."""


class LeaseRecovery:
    """Watches the leases of a worker's kinds. Not thread-safe."""

    def __init__(self, queue: Queue, scope: Scope | None, tasks: Iterable[AnyTask]) -> None:
        self._queue = queue
        self._scope = scope
        self._kinds = tuple(Exact(task.kind) for task in tasks)
        self._leased: list[JobRecord] = []
        self._first_expiry_us = _NEVER_US
        self._next_check_us = 0
        self._rescan_us = 0
        """Without a check before this time, a lease may begin and be reclaimed unseen."""

    def is_due(self) -> bool:
        """Return True if the check interval has passed or a known lease has expired. Thread-safe."""
        return self._queue.now_us() >= min(self._next_check_us, self._first_expiry_us)

    def recover(self, reclaim: Reclaim | None = None) -> None:
        """Recover the expired leases, if a check is due.

        `reclaim` runs the reaper pass elsewhere. A check then stays due until it has seen the leases reclaimed.
        """
        if not self.is_due():
            return
        try:
            self._check(reclaim or (lambda _: self._queue.reap_expired()))
        except PermissionDenied as error:
            log.warning("leaving expired leases to the server's reaper and its backoff: %s", error)
            self._first_expiry_us = self._next_check_us = _NEVER_US

    def limit_wait(self, wait_secs: float) -> float:
        """Shorten a wait so that it ends when the first known lease can be reclaimed."""
        return min(wait_secs, max(self._first_expiry_us - self._queue.now_us(), _MIN_INTERVAL_US) / 1_000_000)

    def note_reclaimed(self, job: JobRecord) -> None:
        """Cancel the backoff of a job that this worker has reclaimed before its deadline. Thread-safe."""
        if job.kind in self._kinds and self._scope in (None, job.scope):
            with suppress(PermissionDenied):
                self._cancel_backoff(job, self._queue.now_us())

    def _check(self, reclaim: Reclaim) -> None:
        leased = page = self._list(JobState.LEASED)
        while len(page) == MAX_LIST:
            page = self._list(JobState.LEASED, page[-1])
            leased = leased + page
        now_us = self._queue.now_us()  # after the listing, which omits the leases that were reclaimed meanwhile
        if now_us >= self._rescan_us:  # jobs reclaimed while this worker was absent or busy are among the oldest
            for job in self._list(JobState.PENDING):
                self._cancel_backoff(job, now_us)
        if expired := [job for job in leased if self._expiry_us(job) <= now_us]:
            reclaim(lambda: not any(self._is_expired(job, now_us) for job in expired))
        watched = {job.job_id: job for job in leased}
        for known in {job.job_id: job for job in self._leased + leased}.values():
            if (known.lease_deadline or 0) <= now_us:  # another reaper may grant a shorter grace period
                watched.pop(known.job_id, None)
                with suppress(JobNotFound):
                    job = self._queue.get(known.scope, known.job_id)
                    self._cancel_backoff(job, now_us)
                    if job.state == JobState.LEASED:  # the pass is still to come, or has skipped a locked row
                        watched[job.job_id] = job
        self._leased = list(watched.values())
        self._first_expiry_us = min(map(self._expiry_us, self._leased), default=_NEVER_US)
        self._next_check_us = now_us + max(_MIN_INTERVAL_US, len(leased) * _INTERVAL_PER_LEASE_US)
        self._rescan_us = now_us + round(min(self._queue.config.lease_ttl_secs, _MAX_GAP_SECS) * 1_000_000)

    def _is_expired(self, known: JobRecord, now_us: int) -> bool:
        try:
            job = self._queue.get(known.scope, known.job_id)
        except JobNotFound:
            return False
        return job.state == JobState.LEASED and self._expiry_us(job) <= now_us

    def _list(self, state: JobState, after: JobRecord | None = None) -> list[JobRecord]:
        return self._queue.list(self._scope, state=state, kinds=self._kinds, limit=MAX_LIST, after=after)

    def _cancel_backoff(self, job: JobRecord, now_us: int) -> None:
        if (job.not_before or 0) > now_us and job.events[-1].transition == "reaped":
            with suppress(InvalidTransition, JobNotFound, JobLocked):  # another worker was faster
                skipping_locked(self._queue.reschedule, job.scope, job.job_id, delay_secs=0)

    def _expiry_us(self, job: JobRecord) -> int:
        return (job.lease_deadline or 0) + round(self._queue.config.lease_grace_secs * 1_000_000)
