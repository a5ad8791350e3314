"""Leases jobs for a worker, and turns each new lease into a `RunningJob` that is renewed, monitored and counted."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from telha_queue._internal._worker import has_crashes
from telha_queue.job import Exact, JobRecord
from telha_queue.keeper import LeaseKeeper
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.lanes import Share
from telha_queue.worker.leasing.lease_monitor import UNBOUNDED_SECS, LeaseMonitor
from telha_queue.worker.leasing.releasing import give_back
from telha_queue.worker.leasing.suspects import Suspects
from telha_queue.worker.slots import Slots


class Leaser:
    """Every lease of a poll, a refill or a batch reaches either `track` or `give_back`. Thread-safe."""

    def __init__(
        self,
        queue: Queue,
        keeper: LeaseKeeper,
        monitor: LeaseMonitor,
        slots: Slots,
        tasks: dict[str, AnyTask],
        *,
        scope: Scope | None,
        worker_id: str,
        lease_ttl_secs: Callable[[], float | None],
        on_leased: Callable[[Sequence[RunningJob]], None],
        suspects: Suspects,
        deadline: StopDeadline,
    ) -> None:
        self._queue = queue
        self._keeper = keeper
        self._monitor = monitor
        self._slots = slots
        self._tasks = tasks
        self._scope = scope
        self._worker_id = worker_id
        self._lease_ttl_secs = lease_ttl_secs
        self._on_leased = on_leased
        self._suspects = suspects
        self._deadline = deadline
        self._is_abandoned = False

    def abandon(self) -> None:
        """Make a blocked `lease` release its jobs, because the worker has stopped and nothing would run them."""
        self._is_abandoned = True

    def lease(self, share: Share, limit: int, kinds: Sequence[Exact]) -> list[RunningJob]:
        """Lease and track up to `limit` jobs, in one call to the queue."""
        records = self._queue.lease_many(self._scope, limit, kinds, **self._lease_options())
        if records:
            self._deadline.note_answer()
        if self._is_abandoned:
            self.give_back(records)
            return []
        return self.track(share, records)

    def refill_arguments(self, n: int, kinds: Sequence[Exact]) -> dict[str, Any]:
        """Return the arguments with which `Queue.finish_many` leases up to `n` jobs."""
        return {**self._lease_options(), "scope": self._scope, "n": n, "kinds": kinds}

    def track(self, share: Share, records: Sequence[JobRecord]) -> list[RunningJob]:
        """Start renewing and monitoring new leases, except those of suspects that must wait, which are released."""
        if has_crashes(records):
            return self._suspects.admit(records, partial(self._track_all, share))
        return self._track_all(share, records)

    def _track_all(self, share: Share, records: Sequence[JobRecord]) -> list[RunningJob]:
        if not records:
            return []
        holds = self._keeper.hold(records, timeout_secs=UNBOUNDED_SECS)
        jobs = RunningJob.of_leases(self._queue, records, holds, self._tasks, share, self._queue.now_us())
        self._monitor.register(holds, jobs)
        self._on_leased(jobs)
        self._slots.count_leases(jobs)
        return jobs

    def give_back(self, records: Sequence[JobRecord]) -> None:
        """Release leases that are not tracked."""
        if not records:
            return
        give_back(self._queue, records)
        self._deadline.note_answer()

    def _lease_options(self) -> dict[str, Any]:
        """Computed for each lease, because a stored setting can change the TTL."""
        return {"worker_id": self._worker_id, "lease_ttl_secs": self._lease_ttl_secs()}
