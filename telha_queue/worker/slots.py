"""Tracks running and prefetched jobs, and computes how many more the worker may lease.

A running job occupies a slot, which is backed by a permit from one share (see `lanes.py`). With `prefetch`, leased
jobs that have no slot yet wait in their share's backlog. A thread that finishes a job takes the next one from the
backlog with the same permit, so a busy worker needs no handoff between threads.
"""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import ConfigError
from telha_queue.job import Exact
from telha_queue.worker.lanes import Lane, Permits, Share
from telha_queue.worker.running_job import RunningJob
from telha_queue.worker.task import AnyTask

MAX_PENDING_OUTCOMES = 2000
"""Backpressure: leasing pauses while this many outcomes are waiting to be written."""


class Load(NamedTuple):
    """The utilization of one lane."""

    permits: int
    used: int
    waiting: int
    """Prefetched jobs that have not started."""


class Slots:
    """Capacity accounting for one worker. Thread-safe: one lock guards all state."""

    def __init__(
        self, tasks: Sequence[AnyTask], lanes: Iterable[Lane], concurrency: int, prefetch: int, processes: int
    ) -> None:
        if type(prefetch) is not int or not 0 <= prefetch <= MAX_BATCH_JOBS:
            raise ConfigError(f"prefetch must be an integer from 0 to {MAX_BATCH_JOBS}, not {prefetch!r}")
        self._lock = threading.Lock()
        self._permits = Permits(concurrency, lanes, [task.kind for task in tasks])
        self._prefetch = prefetch
        self.prefetches = prefetch > 0
        self._batch_kinds = {task.kind for task in tasks if task.limits.batch is not None}
        self._needs_poller = self.prefetches or bool(self._batch_kinds)
        self._shares_without_prefetch: set[str] = set()
        self._backlogs: dict[str, deque[RunningJob]] = {share.name: deque() for share in self._permits.shares}
        self._limits = _limits_by_kind(tasks, processes)
        self._running: set[RunningJob] = set()
        self._pending_outcomes = 0
        self._is_stopping = False
        self._changed = threading.Condition(self._lock)
        self._drained = threading.Condition(self._lock)
        self._version = 0
        self.jobs_added = 0
        self.shares: Sequence[Share] = self._permits.shares
        self.suspend_prefetch(set())

    def lease_capacity(self, share: Share) -> tuple[int, tuple[Exact, ...]]:
        """Return how many more jobs the share may lease now, and of which kinds."""
        with self._lock:
            if self._is_stopping or self._pending_outcomes >= MAX_PENDING_OUTCOMES:
                return 0, ()
            count, waiting = self._permits.available(share), len(self._backlogs[share.name])
            # Refill in batches, once the backlog is half empty.
            if waiting <= self._prefetch // 2 and share.name not in self._shares_without_prefetch:
                count += self._prefetch - waiting
            count = min(count, MAX_BATCH_JOBS)
            kinds = share.kinds
            if self._limits:
                kinds = tuple(kind for kind in kinds if all(limit.free for limit in self._limits.get(kind, ())))
                count = min([count, *(limit.free for kind in kinds for limit in self._limits.get(kind, ()))])
            return (count, kinds) if count > 0 and kinds else (0, ())

    def suspend_prefetch(self, kinds: set[str]) -> None:
        """Stop prefetching in the shares that serve any of `kinds` or a batch task, and resume it in the others.

        Prefetching only a share's other kinds would starve these, because the backlog takes every freed slot.
        """
        kinds = kinds | self._batch_kinds
        with self._lock:
            self._shares_without_prefetch = {share.name for share in self.shares if kinds.intersection(share.kinds)}

    def add(self, share: Share, jobs: Sequence[RunningJob]) -> list[RunningJob]:
        """Append leased jobs to the share's backlog. Returns the jobs that got a slot, in FIFO order."""
        with self._lock:
            self.jobs_added += len(jobs)
            if self._limits:
                for job in jobs:
                    for limit in self._limits.get(job.task.kind, ()):
                        limit.free -= 1
            backlog = self._backlogs[share.name]
            backlog.extend(jobs)
            started: list[RunningJob] = []
            if backlog and not self._is_stopping:
                for _ in range(min(len(backlog), self._permits.available(share))):
                    self._permits.acquire(share)
                    started.append(backlog.popleft())
            self._running.update(started)
            return started

    def claim_outcome(self, job: RunningJob) -> bool:
        """Claim the exclusive right to submit the job's outcome. Returns False if another caller already has."""
        with self._lock:
            if job.has_outcome:
                return False
            job.has_outcome = True
            self._pending_outcomes += 1
            return True

    def release(self, job: RunningJob) -> RunningJob | None:
        """Free a job's slot and return the prefetched job that takes it over, if any.

        Does nothing if the job was evicted.
        """
        with self._lock:
            return self._release_locked(job) if job in self._running else None

    def direct_lease_kinds(self, job: RunningJob) -> tuple[Exact, ...]:
        """Return the kinds from which the thread finishing `job` may lease its next job, keeping the same slot.

        Empty if the poller has to decide: during shutdown or backpressure, with `prefetch` (which leases in batches),
        when the permit is owed to a lane, or when any kind has a concurrency limit or runs in batches.
        """
        share = job.share
        with self._lock:
            is_busy = self._is_stopping or self._pending_outcomes >= MAX_PENDING_OUTCOMES or self._needs_poller
            is_owed = share is self._permits.general and any(lane.lent for lane in self._permits.lanes)
            if is_busy or is_owed or self._limits or job not in self._running:
                return ()
            return share.kinds

    def replace(self, job: RunningJob, next_job: RunningJob) -> bool:
        """Pass a finished job's slot to `next_job`. Returns False if the job was evicted or the worker is stopping."""
        with self._lock:
            if self._is_stopping or job not in self._running:
                return False
            self.jobs_added += 1
            self._running.discard(job)
            self._running.add(next_job)
            return True

    def evict(self, job: RunningJob) -> tuple[bool, RunningJob | None]:
        """Free a hung job's slot. Returns whether it still had one, and the prefetched job that takes it over."""
        with self._lock:
            return (True, self._release_locked(job)) if job in self._running else (False, None)

    def finish_outcomes(self, count: int) -> None:
        """Record that `count` outcomes were written or dropped."""
        with self._lock:
            if self._pending_outcomes >= MAX_PENDING_OUTCOMES:
                self._notify_locked()
            self._pending_outcomes -= count
            if not self._running and not self._pending_outcomes:
                self._drained.notify_all()

    def stop(self) -> list[RunningJob]:
        """Stop assigning slots. Returns the prefetched jobs, which the caller must release to the queue."""
        with self._lock:
            self._is_stopping = True
            waiting = [job for backlog in self._backlogs.values() for job in backlog]
            for backlog in self._backlogs.values():
                backlog.clear()
            self._pending_outcomes += len(waiting)
            for job in waiting:
                job.has_outcome = True
            self._notify_locked()
            return waiting

    def running(self) -> list[RunningJob]:
        """Return the jobs that occupy a slot."""
        with self._lock:
            return list(self._running)

    @property
    def version(self) -> int:
        """A counter that increases whenever capacity may have been freed."""
        return self._version

    def notify(self) -> None:
        """Increase `version` and wake the waiters for capacity."""
        with self._lock:
            self._notify_locked()

    def wait_for_capacity(self, version: int, timeout_secs: float) -> None:
        """Block until `version` is out of date, the worker stops or the timeout expires."""
        with self._lock:
            self._changed.wait_for(lambda: self._version != version or self._is_stopping, timeout_secs)

    def wait_drained(self, deadline: float, *, should_abort: Callable[[], bool]) -> bool:
        """Block until no job is running and no outcome is pending.

        Returns False if the monotonic `deadline` passes or `should_abort` returns True first.
        """
        with self._lock:
            while self._running or self._pending_outcomes:
                remaining_secs = deadline - time.monotonic()
                if remaining_secs <= 0 or should_abort():
                    return False
                self._drained.wait(min(remaining_secs, 0.1))
            return True

    def wait_for_finishing(self, timeout_secs: float) -> bool:
        """Block until every job whose handler has returned has freed its slot. Returns False on timeout."""
        with self._lock:
            return self._changed.wait_for(lambda: not any(job.is_finishing for job in self._running), timeout_secs)

    def load(self) -> dict[str, Load]:
        """Return the utilization of each share, by name."""
        with self._lock:
            return {
                share.name: Load(share.total, share.total - share.free, len(self._backlogs[share.name]))
                for share in self.shares
            }

    def _release_locked(self, job: RunningJob) -> RunningJob | None:
        self._running.discard(job)
        if self._limits:
            for limit in self._limits.get(job.task.kind, ()):
                limit.free += 1
        share = self._permits.release(job.share)
        backlog = self._backlogs[share.name]
        if backlog and not self._is_stopping:
            self._permits.acquire(share)
            next_job = backlog.popleft()
            self._running.add(next_job)
            if len(backlog) == self._prefetch // 2 or self._limits:
                self._notify_locked()
            return next_job
        self._notify_locked()
        return None

    def _notify_locked(self) -> None:
        self._version += 1
        self._changed.notify_all()
        if not self._running and not self._pending_outcomes:
            self._drained.notify_all()


class _KindLimit:
    """The remaining number of jobs, running or prefetched, allowed under one concurrency limit."""

    __slots__ = ("free",)

    def __init__(self, free: int) -> None:
        self.free = free


def _limits_by_kind(tasks: Sequence[AnyTask], processes: int) -> dict[str, list[_KindLimit]]:
    """Map each limited kind to its limits: the task's own `concurrency`, and one shared by all process tasks."""
    shared = _KindLimit(processes)
    limits: dict[str, list[_KindLimit]] = {}
    for task in tasks:
        if task.limits.concurrency is not None:
            limits.setdefault(task.kind, []).append(_KindLimit(task.limits.concurrency))
        if task.limits.is_process:
            limits.setdefault(task.kind, []).append(shared)
    return limits
