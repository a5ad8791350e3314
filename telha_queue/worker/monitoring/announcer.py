"""Announces a worker to its queue, so that monitors can list it even while it is idle."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import suppress

from telha_queue.config import MAX_FILTER_KINDS
from telha_queue.errors import JobError, StorageError
from telha_queue.facade.batch_sizes import batch_sizes_as_kinds
from telha_queue.facade.full_limits import limits_as_kinds
from telha_queue.job import Exact
from telha_queue.queue import Queue
from telha_queue.reports import DRAINING_KIND, WORKER_HEARTBEAT_SECS
from telha_queue.schedules.periodic import PeriodicScheduler
from telha_queue.scope import Scope
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.slots import Slots

log = logging.getLogger("telha_queue.worker")

_WITHDRAW_TIMEOUT_SECS = 1.0


class Announcer:
    """A thread that sends the worker's heartbeats and finally withdraws it. No job waits for it or fails with it.

    A draining worker stays listed without its kinds, because a deploy script may wait for it to leave the list.
    """

    def __init__(
        self,
        queue: Queue,
        slots: Slots,
        scheduler: PeriodicScheduler,
        *,
        scope: Scope | None,
        kinds: list[str],
        worker_id: str,
        concurrency: int,
        is_healthy: Callable[[], bool],
        is_draining: Callable[[], bool],
        on_heartbeat: Callable[[], None],
    ) -> None:
        self._queue = queue
        self._slots = slots
        self._scheduler = scheduler
        self._scope = scope
        self._kinds = tuple(map(Exact, kinds))
        self._worker_id = worker_id
        self._concurrency = concurrency
        self._is_healthy = is_healthy
        self._is_draining = is_draining
        self._on_heartbeat = on_heartbeat
        self._started_at = 0
        self._wakeup = threading.Event()
        self._is_stopping = False
        self._has_warned = False
        self._thread = threading.Thread(target=self._run, name="telha-announcer", daemon=True)

    def start(self) -> None:
        self._started_at = self._queue.now_us()
        with suppress(RuntimeError):  # out of threads; the worker runs unlisted
            self._thread.start()

    def refresh(self) -> None:
        """Send the next heartbeat now, without waiting for it."""
        self._wakeup.set()

    def stop(self) -> None:
        """Withdraw the worker, without waiting."""
        self._is_stopping = True
        self._wakeup.set()

    def join(self, deadline: StopDeadline) -> None:
        """Wait for the withdrawal. If the queue does not respond in time, the announcement expires instead."""
        deadline.join(self._thread, _WITHDRAW_TIMEOUT_SECS)

    def _run(self) -> None:
        while not self._is_stopping:
            if self._is_healthy():
                self._announce()
                self._on_heartbeat()
            self._wakeup.wait(WORKER_HEARTBEAT_SECS)
            self._wakeup.clear()
        with suppress(JobError, MemoryError):
            self._queue.withdraw_worker(self._worker_id, self._started_at)

    def _kinds_and_details(self) -> tuple[Exact, ...]:
        limits = limits_as_kinds(self._slots.full_limits().items())
        return (*self._kinds, *limits, *batch_sizes_as_kinds(self._slots.batch_sizes.items()))[:MAX_FILTER_KINDS]

    def _announce(self) -> None:
        try:
            self._queue.announce_worker(
                self._scope,
                Exact(DRAINING_KIND) if self._is_draining() else self._kinds_and_details(),
                worker_id=self._worker_id,
                started_at=self._started_at,
                concurrency=self._concurrency,
                running=len(self._slots.running()),
                schedules=self._scheduler.schedules(),
            )
        except (StorageError, MemoryError):
            pass  # the poller reports outages
        except JobError as error:
            if not self._has_warned:
                self._has_warned = True
                log.warning("worker %s runs jobs, but monitors may not list it: %s", self._worker_id, error)
