"""Decides whether the poller or the writer leases the jobs for a free slot.

A *refill* is a lease within a write of outcomes, for the slots of the jobs that have finished. A share is refilled from
the time that the poller gets all the jobs that it asks for, until a refill, or a poll for all its kinds, gets fewer.
While a batch is open, only the poller leases, so that no write delays the batch.

There is no refill with a numeric `prefetch`, or while a batch is being collected. Slots are then freed before the
write, and only the poller leases. The poller also takes over if a write lasts over 0.25 s, or 5 s on a direct
connection to PostgreSQL, so that one slow call does not stop other jobs. Any jobs that the slow write returns are
released.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from telha_queue.errors import JobError
from telha_queue.job import Exact, JobRecord
from telha_queue.worker.execution.batch_collector import BatchCollector
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.lanes import Share
from telha_queue.worker.leasing.auto_prefetch import AutoPrefetch
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery
from telha_queue.worker.leasing.leaser import Leaser
from telha_queue.worker.slots import Slots

_REFILL_WAIT_SECS = 0.05
"""The longest that outcomes wait for the poller's own lease, before they are written without a refill."""


class Refill(NamedTuple):
    """A lease that accompanies a write of outcomes."""

    share: Share
    arguments: dict[str, Any]
    """Keyword arguments of `Queue.finish_many`."""
    needs_poll: bool
    """Whether other capacity was freed as well."""
    started_at: float


class Refills:
    """Lets one thread at a time lease for free slots, so that a worker never runs more jobs than it has slots.

    The poller calls `fill`, `reset` and `close`; the writer `begin` and `end`; and the lease monitor `take_over`.
    `on_capacity` tells the poller of free slots, `on_shortfall` that a refill got too few jobs, and `on_open_batch`
    that it has begun a batch.
    """

    def __init__(
        self,
        slots: Slots,
        leaser: Leaser,
        prefetch: AutoPrefetch | None,
        recovery: LeaseRecovery | None,
        batches: BatchCollector | None,
        *,
        stopping: threading.Event,
        start: Callable[[Sequence[RunningJob]], None],
        on_capacity: Callable[[], None],
        on_shortfall: Callable[[], None],
        on_open_batch: Callable[[], None],
    ) -> None:
        self._slots = slots
        self._leaser = leaser
        self._prefetch = prefetch
        self._recovery = recovery
        self._batches = batches
        self._stopping = stopping
        self._on_capacity = on_capacity
        self._on_shortfall = on_shortfall
        self._on_open_batch = on_open_batch
        self._start_jobs = start
        self._leasing = threading.Lock()
        """Held from reading a share's capacity until the leased jobs have their slots."""
        self._open_refills: list[Refill] = []
        """At most one. The thread that removes it releases `_leasing`."""
        self._refillable: set[Share] = set()
        """The shares that are likely to have a backlog. Only these are refilled."""
        self._awaited_kinds: dict[Share, Sequence[Exact]] = {}
        """The kinds that had room but no job at each share's last poll. The poller waits for those."""

    def fill(
        self, share: Share, admit: Callable[[Share, Sequence[RunningJob]], None]
    ) -> tuple[int, Sequence[Exact], int]:
        """Make one lease for a share. Returns how many jobs it asked for, of which kinds, and how many it got."""
        with self._leasing:
            if self._slots.prefetches:
                admit(share, [])  # start prefetched jobs first
            elif started := self._slots.hand_over():
                self._start_jobs(started)
            limit, kinds = self._slots.lease_capacity(share)
            self._awaited_kinds[share] = ()
            if not limit or self._stopping.is_set():
                return 0, (), 0
            jobs = self._leaser.lease(share, limit, kinds)
            if len(jobs) == limit:
                self._refillable.add(share)
            else:
                self._awaited_kinds[share] = kinds
                if len(kinds) == len(share.kinds):  # otherwise a kind that is at its limit may have a backlog
                    self._refillable.discard(share)
            admit(share, jobs)
            return limit, kinds, len(jobs)

    def reset(self) -> None:
        """Refill no share until `fill` has filled it again."""
        self._refillable.clear()

    def close(self) -> None:
        """Wait for a refill in progress, and allow no other."""
        with self._leasing:
            self.reset()

    def begin(self) -> Refill | None:
        """Free the slots of finished jobs, and return the lease that fills them. It must be passed to `end`.

        Returns None, and leaves the slots to the poller, unless the queue is likely to have jobs for them.
        """
        self._slots.resume_refills()
        if started := self._slots.hand_over(is_writing=True):
            self._start_jobs(started)
        if not self._slots.needs_refill:
            return None
        is_due = self._recovery is not None and self._recovery.is_due()
        if self._refillable and not is_due and self._leasing.acquire(timeout=_REFILL_WAIT_SECS):
            share, needs_poll = self._slots.release_for_refill()
            if (
                share is not None
                and share in self._refillable
                and not (self._stopping.is_set() or self._has_open_batch)
            ):
                limit, kinds = self._slots.lease_capacity(share)
                if limit:
                    n = min(limit, share.free)  # only the poller borrows, after offering each lane its permits
                    arguments = self._leaser.refill_arguments(n, kinds)
                    if self._prefetch is not None and share is not self._slots.spare:
                        arguments |= self._prefetch.arguments(n)
                    self._open_refills.append(refill := Refill(share, arguments, needs_poll, time.monotonic()))
                    return refill
            self._leasing.release()
        self._slots.release_finished()
        self._on_capacity()
        return None

    def end(self, refill: Refill, records: Sequence[JobRecord]) -> None:
        """Start the jobs that a refill has leased, and wake the poller if it does not wait for the remaining room."""
        if not self._close_refill():
            self._leaser.give_back(records)
            return
        share, is_full = refill.share, False
        if self._prefetch is not None:
            self._prefetch.note_stall((time.monotonic() - refill.started_at) * share.free / max(share.total, 1))
        try:
            if self._stopping.is_set():
                self._leaser.give_back(records)
            else:
                self._admit_refill(refill, self._leaser.track(share, records))
                is_full = len(records) >= refill.arguments["n"]
        except JobError:  # the next poll hits the same error and reports it
            self._leaser.give_back(records)
        finally:
            if not is_full:
                self._refillable.discard(share)
                self._on_shortfall()
            self._leasing.release()
        if self._has_open_batch:
            self._on_open_batch()
        elif refill.needs_poll or (share.free and not (is_full and self._is_awaited(share))):
            self._slots.notify()
            self._on_capacity()

    def take_over(self) -> None:
        """Lease without the writer until its next write, because this one is overdue."""
        if self._close_refill():
            self._leasing.release()
        if self._slots.refills:
            self._slots.suspend_refills()
            self._on_capacity()

    @property
    def _has_open_batch(self) -> bool:
        return self._batches is not None and self._batches.is_collecting

    def _is_awaited(self, share: Share) -> bool:
        """Whether the poller waits for exactly the kinds that have room, as after a refill of a limited kind."""
        _, kinds = self._slots.lease_capacity(share)
        return kinds == self._awaited_kinds.get(share)

    def _close_refill(self) -> bool:
        try:
            self._open_refills.pop()
        except IndexError:
            return False
        return True

    def _admit_refill(self, refill: Refill, jobs: Sequence[RunningJob]) -> None:
        """Start the first `n` jobs. The others are held before that, so that no finished job misses them."""
        n = refill.arguments["n"]
        admit = self._slots.add if self._batches is None else self._batches.collect
        started = admit(refill.share, jobs[:n])
        if self._prefetch is not None and "prefetch" in refill.arguments and len(jobs) == n:
            self._prefetch.note_refusal()
        if self._prefetch is not None and len(jobs) > n:
            self._prefetch.hold(jobs[n:], refill.started_at)
            started += self._slots.hand_over()
        self._start_jobs(started)
