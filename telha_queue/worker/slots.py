"""Tracks prefetched, running and finished jobs, and computes how many more the worker may lease.

A running job occupies a slot, which is backed by a permit from one share (see `lanes.py`). With `prefetch`, leased
jobs that have no slot yet wait in their share's backlog. Slots are assigned and freed for many jobs at once.
The jobs of `prefetch="auto"` are *held* instead, because they have a deadline; see `leasing/auto_prefetch.py`.
"""

from __future__ import annotations

import sys
import threading
import time
from collections import Counter, deque
from collections.abc import Callable, Iterable, Sequence
from itertools import chain
from typing import NamedTuple

from telha_queue._internal._worker import Phase, result_bytes
from telha_queue.config import MAX_BATCH_JOBS, SCHEDULE_KIND
from telha_queue.errors import ConfigError
from telha_queue.job import Exact
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.kind_limits import KindLimits
from telha_queue.worker.lanes import Lane, Permits, Share

MAX_WAITING_OUTCOMES = 1000
"""Backpressure: leasing pauses while this many outcomes are waiting behind the write in progress."""
MAX_HELD_BYTES = 4 << 20
"""Bounds the payloads of the held jobs, and also the results that accumulate while they run."""

_UNLIMITED = sys.maxsize


class Load(NamedTuple):
    """The utilization of one lane."""

    permits: int
    used: int
    waiting: int
    """Prefetched jobs that have not started."""


class Slots:
    """Capacity accounting for one worker. Thread-safe.

    Only its methods change its fields. The constructor names the threads that do so, by their roles:

    - *poller*: the poller's thread.
    - *writer*: the one thread that is writing outcomes. That is the writer's own thread, or an idle handler thread.
    - *leaser*: the thread that is leasing: the poller, or the writer during a refill.
    - *handler*: a pool thread or the event loop, after a handler has returned. For an async job that skips its
      handler, it is the thread that starts the job.
    - *monitor*: the lease monitor's thread.
    - *timer*: the thread of `AutoPrefetch`.
    - *stopper*: the thread that runs the worker, or another that stops it.

    Every change requires the lock, except where the constructor says otherwise. Properties read without it.
    """

    def __init__(
        self, tasks: Sequence[AnyTask], lanes: Iterable[Lane], concurrency: int, prefetch: int, processes: int
    ) -> None:
        if type(prefetch) is not int or not 0 <= prefetch <= MAX_BATCH_JOBS:
            raise ConfigError(f"prefetch must be 'auto' or an integer from 0 to {MAX_BATCH_JOBS}, not {prefetch!r}")
        lingers = any(task.limits.linger_secs for task in tasks)
        permits = Permits(concurrency, lanes, [task.kind for task in tasks], lingers)

        # Constant.
        self.shares: Sequence[Share] = permits.shares
        self.spare = permits.spare
        self._prefetch = prefetch
        self.batch_sizes = {task.kind: task.limits.batch for task in tasks if task.limits.batch is not None}
        self._lock = threading.Lock()
        self._changed = threading.Condition(self._lock)
        self._drained = threading.Condition(self._lock)

        # Changed together. The leaser fills slots. The writer or a handler frees them, and passes them to waiting jobs.
        # So do the monitor (hung threads, overdue writes), the poller (held jobs, open batches) and the stopper (stop).
        self._permits = permits
        self._limits = KindLimits.of(tasks, processes)
        self._running: set[RunningJob] = set()
        self._backlogs: dict[Share, deque[RunningJob]] = {
            share: deque() for share in [*self.shares, self.spare] if share is not None
        }

        self._finished: deque[RunningJob] = deque()
        """Jobs that have ended but still have slots. Handlers append without the lock; freeing a slot removes."""
        self._outcomes: deque[RunningJob] = deque()
        """Jobs with unwritten outcomes. Without the lock, any thread appends, and the writer removes."""
        # These two calls are made for every job, so they avoid the cost of a Python function.
        self.add_finished = self._finished.append
        self.add_outcome = self._outcomes.append

        self._held: deque[RunningJob] = deque()
        """Jobs for the next free slots. The writer adds, handlers and the leaser start, the timer and stopper clear."""
        self._held_until = 0.0
        """No held job starts after this time. The writer sets it."""
        self._unwritten_bytes = 0
        """The size of the results that wait for held jobs. Handlers and the leaser add; the writer resets."""
        self._throttled: set[RunningJob] = set()
        """Jobs whose cooldowns are not yet stored, which pauses leasing. Handlers add; the writer removes."""
        self._refills = not prefetch
        """The monitor and the stopper clear it; the writer sets it again."""
        self._shares_without_prefetch: set[str] = set()
        """The poller replaces it."""
        self._leases = 0
        """Leased jobs whose outcomes have not been written or dropped. The leaser adds; the writer subtracts."""
        self._jobs_leased = 0
        """The leaser adds."""
        self._jobs_left = _UNLIMITED
        """The stopper sets it; the leaser subtracts."""
        self._is_backlogged = False
        """Whether leasing waits for a write. The leaser sets it; the writer clears it."""
        self._is_stopping = False
        """The stopper sets it."""
        self._version = 0
        """Any thread increases it."""
        self.suspend_prefetch(set())

    @property
    def prefetches(self) -> bool:
        """Whether the worker has a numeric `prefetch`."""
        return self._prefetch > 0

    @property
    def jobs_leased(self) -> int:
        """The number of leases since the worker started."""
        return self._jobs_leased

    @property
    def jobs_left(self) -> int:
        """How many more jobs the worker may lease before it exits. Ticks of stored schedules do not count."""
        return self._jobs_left

    @property
    def refills(self) -> bool:
        """Whether slots are freed, and filled again, by the write of their jobs' outcomes."""
        return self._refills

    @property
    def is_stopping(self) -> bool:
        """Whether `stop` has been called."""
        return self._is_stopping

    @property
    def has_finished_jobs(self) -> bool:
        """Whether any job has ended without yet freeing its slot."""
        return bool(self._finished)

    @property
    def has_held_jobs(self) -> bool:
        """Whether any held job is waiting for a slot."""
        return bool(self._held)

    @property
    def has_outcomes(self) -> bool:
        """Whether any outcome is waiting for the writer."""
        return bool(self._outcomes)

    @property
    def needs_refill(self) -> bool:
        """Whether finished jobs wait for a write to free their slots, because no held job will take them over."""
        return bool(self._finished) and self._refills and not self._held

    @property
    def needs_write(self) -> bool:
        """Whether there are outcomes that do not wait for those of held jobs."""
        return bool(self._outcomes) and not self._held

    @property
    def delays_cooldown(self) -> bool:
        """Whether a cooldown would wait for the held jobs, unless the writer is woken."""
        return bool(self._throttled and self._held)

    def add_outcomes(self, jobs: Sequence[RunningJob]) -> None:
        """Like `add_outcome`, for several jobs at once."""
        self._outcomes.extend(jobs)

    def take_outcomes(self) -> list[RunningJob]:
        """Remove and return the jobs of the next write. Only the writer may call it."""
        take = self._outcomes.popleft
        return [take() for _ in range(min(len(self._outcomes), MAX_BATCH_JOBS))]

    def batch_capacity(self, room: int) -> int:
        """Return how many jobs may be leased now for a batch that has a slot, and room for that many."""
        return 0 if self._is_stopping or self._throttled else min(room, self._jobs_left)

    def lease_capacity(self, share: Share) -> tuple[int, tuple[Exact, ...]]:
        """Return how many more jobs the share may lease now, and of which kinds."""
        with self._lock:
            if self._is_stopping or self._throttled or len(self._outcomes) >= MAX_WAITING_OUTCOMES:
                self._is_backlogged = True
                return 0, ()
            if self._held and share is not self.spare:
                return 0, ()
            count, waiting = self._permits.available(share), len(self._backlogs[share])
            # Refill in batches, once the backlog is half empty.
            if waiting <= self._prefetch // 2 and share.name not in self._shares_without_prefetch:
                count += self._prefetch - waiting
            count = min(count, MAX_BATCH_JOBS, self._jobs_left)
            kinds = share.kinds
            if self._limits:
                count, kinds = self._limits.restrict(share, count)
            return (count, kinds) if count > 0 and kinds else (0, ())

    def suspend_prefetch(self, kinds: set[str]) -> None:
        """Stop prefetching in the shares that serve any of `kinds` or a batch task, and resume it in the others.

        Prefetching only a share's other kinds would starve these, because the backlog takes every freed slot.
        """
        kinds = kinds | set(self.batch_sizes)
        with self._lock:
            self._shares_without_prefetch = {share.name for share in self.shares if kinds.intersection(share.kinds)}

    def begin_throttle(self, job: RunningJob) -> list[RunningJob]:
        """Pause leasing until the job's cooldown is stored. Returns the leased jobs that have not started."""
        with self._lock:
            self._throttled.add(job)
            holders = chain(self._running, self._held, *self._backlogs.values())
            return [each for holder in holders for each in holder.jobs if each.is_waiting]

    def end_throttles(self, written: Iterable[RunningJob]) -> bool:
        """Record that these jobs' cooldowns, if any, are stored. Returns True if that lets leasing resume."""
        if not self._throttled:
            return False
        with self._lock:
            self._throttled.difference_update(written)
            return not self._throttled

    def count_leases(self, jobs: Sequence[RunningJob]) -> None:
        """Record new leases. Each must later reach `finish_outcomes`."""
        with self._lock:
            self._leases += len(jobs)
            self._jobs_leased += len(jobs)
            if self._jobs_left != _UNLIMITED:
                self._jobs_left = max(self._jobs_left - sum(job.task.kind != SCHEDULE_KIND for job in jobs), 0)

    def limit_leases(self, count: int) -> None:
        """Allow only `count` further leases, although a call in progress may add more. Leased jobs run as usual."""
        with self._lock:
            self._jobs_left = count

    def add(self, share: Share, jobs: Sequence[RunningJob]) -> list[RunningJob]:
        """Append leased jobs to the share's backlog. Returns the jobs that got a slot, in FIFO order."""
        with self._lock:
            if self._limits:
                self._limits.adjust(jobs, -1)
            self._backlogs[share].extend(jobs)
            started = self._assign_locked(share, self._permits.available(share))
            if (spare := self.spare) is not None and share is not spare and self._backlogs[share]:
                for job in [job for job in self._backlogs[share] if job.task.kind in spare.kinds]:
                    self._backlogs[share].remove(job)
                    self._backlogs[spare].append(job)
                    job.share = spare
                started += self._assign_locked(spare, spare.free)
            return started

    @property
    def may_hold(self) -> bool:
        """False if held jobs could overtake others, or count toward `jobs_left` without running."""
        is_limited = self._permits.lanes or (self._limits and self._limits.reached) or self._jobs_left != _UNLIMITED
        return self._permits.general.total > 1 and not is_limited

    def hold(self, jobs: Sequence[RunningJob], until: float) -> None:
        """Hold leased jobs, while no others are held. None of them gets a slot after the monotonic time `until`."""
        with self._lock:
            self._held_until, self._unwritten_bytes = until, 0
            self._held.extend(jobs)

    def hand_over(self, *, is_writing: bool = False) -> list[RunningJob]:
        """Give the free slots, and those of finished jobs, to held jobs, and return these.

        It pauses while the unwritten results are too large, until the writer calls it with `is_writing`.
        """
        if not self._held:
            return []
        with self._lock:
            held, general = self._held, self._permits.general
            self._unwritten_bytes = 0 if is_writing else self._unwritten_bytes + result_bytes(self._finished.copy())
            is_paused = self._is_stopping or self._unwritten_bytes > MAX_HELD_BYTES
            if is_paused or not held or time.monotonic() >= self._held_until:
                return []
            is_spare_in_use = self.spare is not None and not self.spare.free
            self._free_locked(self._take_finished_locked(len(held)))
            started = [held.popleft() for _ in range(min(len(held), general.free))]
            self._permits.acquire(general, len(started))
            self._running.update(started)
            if general.free or is_spare_in_use:
                self._notify_locked()
            return started

    def pause_hand_over(self) -> None:
        """Start no held job before the next write, because an outcome of unknown size is about to wait for it."""
        with self._lock:
            self._unwritten_bytes = _UNLIMITED

    def take_overdue(self) -> list[RunningJob]:
        """Remove the held jobs if their time has passed. The caller must release those that are returned."""
        with self._lock:
            if not self._held or time.monotonic() < self._held_until:
                return []
            overdue = [job for job in self._held if job.claim_outcome()]
            self._held.clear()
            self._notify_locked()
            return overdue

    def release_finished(self) -> list[RunningJob]:
        """Free the slots of the finished jobs. Returns the prefetched jobs that take them over."""
        with self._lock:
            return self._release_locked(self._take_finished_locked())

    def suspend_refills(self) -> None:
        """Free the slots of finished jobs at once, until `resume_refills`."""
        with self._lock:
            self._suspend_refills_locked()

    def resume_refills(self) -> None:
        """Leave the slots of finished jobs to the writer again, if the worker's settings allow it."""
        if not self._refills:
            with self._lock:
                self._refills = not (self._prefetch or self._is_stopping)

    def release_for_refill(self) -> tuple[Share | None, bool]:
        """Free the slots of the finished jobs, without waking the poller.

        Returns the first share that has received a permit, if any, and whether other capacity may have been freed.
        """
        with self._lock:
            free = [share.free for share in self._backlogs]
            self._free_locked(self._take_finished_locked())
            freed = [share for share, count in zip(self._backlogs, free, strict=True) if share.free > count]
            return freed[0] if freed else None, len(freed) > 1 or bool(self._limits and self._permits.lanes)

    def release(self, job: RunningJob) -> list[RunningJob] | None:
        """Free the slot of a job that is hung or never started. Returns the prefetched jobs that take it over.

        Returns None, and does nothing, if the job has no slot or its handler has returned.
        """
        with self._lock:
            return self._release_locked({job}) if job in self._running and job.phase is not Phase.FINISHING else None

    def finish_outcomes(self, count: int) -> None:
        """Record that `count` outcomes were written or dropped."""
        with self._lock:
            self._leases -= count
            if self._is_backlogged:
                self._is_backlogged = False
                self._notify_locked()
            elif not self._leases:
                self._drained.notify_all()

    def stop(self) -> list[RunningJob]:
        """Stop assigning slots. Returns the prefetched jobs, which the caller must release to the queue."""
        with self._lock:
            self._is_stopping = True
            self._suspend_refills_locked()
            backlogs = [self._held, *self._backlogs.values()]
            waiting = [job for holder in chain(*backlogs) for job in holder.jobs if job.claim_outcome()]
            for backlog in backlogs:
                backlog.clear()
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

    def wait_drained(self, timeout_secs: float, should_abort: Callable[[], bool] = lambda: False) -> bool:
        """Block until no job is running and no outcome is pending.

        Returns False on timeout, or if `should_abort` returns True first.
        """
        deadline = time.monotonic() + timeout_secs
        with self._lock:
            while self._running or self._leases:
                remaining_secs = deadline - time.monotonic()
                if remaining_secs <= 0 or should_abort():
                    return False
                self._drained.wait(min(remaining_secs, 0.1))
            return True

    def wait_for_finishing(self, timeout_secs: float) -> bool:
        """Block until every job whose handler has returned has freed its slot. Returns False on timeout."""
        with self._lock:
            return self._changed.wait_for(
                lambda: not any(job.phase is Phase.FINISHING for job in self._running), timeout_secs
            )

    def load(self) -> dict[str, Load]:
        """Return the utilization of each share, by name."""
        with self._lock:
            return {
                share.name: Load(share.total, share.total - share.free, len(self._backlogs[share]) + len(self._held))
                for share in self.shares
            }

    def full_limits(self) -> dict[str, int]:
        """Return the size of each limit that keeps some kind from the free slots, by a label such as "processes"."""
        with self._lock:
            if not any(share.free for share in self.shares):
                return {}
            full = {limit.label: limit.total for limit in self._limits.reached} if self._limits else {}
            general = self._permits.general
            if not self._permits.available(general):  # otherwise the kinds of a full lane can use these permits
                full |= {f"in lane {lane.name}": lane.total for lane in self._permits.lanes if not lane.free}
                if general.total:
                    full["outside lanes"] = general.total
            return full

    def _suspend_refills_locked(self) -> None:
        if self._refills:
            self._refills = False
            self._release_locked(self._take_finished_locked())

    def _take_finished_locked(self, limit: int = _UNLIMITED) -> set[RunningJob]:
        """Omits the jobs that have already lost their slots because they were hung."""
        take = self._finished.popleft
        return self._running.intersection([take() for _ in range(min(len(self._finished), limit))])

    def _assign_locked(self, share: Share, permits: int) -> list[RunningJob]:
        backlog = self._backlogs[share]
        count = 0 if self._is_stopping else min(len(backlog), permits)
        self._permits.acquire(share, count)
        started = [backlog.popleft() for _ in range(count)]
        self._running.update(started)
        return started

    def _free_locked(self, jobs: set[RunningJob]) -> None:
        self._running -= jobs
        if self._limits:
            self._limits.adjust(jobs, 1)
        is_divided = self._permits.lanes or (self.spare is not None and not self.spare.free)
        counts = Counter(job.share for job in jobs) if is_divided else {self._permits.general: len(jobs)}
        for share, count in counts.items():
            self._permits.release(share, count)

    def _release_locked(self, jobs: set[RunningJob]) -> list[RunningJob]:
        self._free_locked(jobs)
        started = [job for share in self._backlogs for job in self._assign_locked(share, share.free)]
        has_room = any(len(self._backlogs[share]) <= self._prefetch // 2 for share in self.shares)
        if self._limits or has_room or any(job.share is self.spare for job in jobs):
            self._notify_locked()
        return started

    def _notify_locked(self) -> None:
        self._version += 1
        self._changed.notify_all()
        if not self._leases:
            self._drained.notify_all()
