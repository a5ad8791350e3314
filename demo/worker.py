"""A minimal worker loop: lease, run the handler, then complete or fail. Applications use `telha_queue.worker`."""

from __future__ import annotations

import threading
from collections.abc import Callable

from telha_queue import JobRecord, Queue
from telha_queue.errors import LeaseConflict, StorageError, StoreClosed

WAIT_SECS = 60


class WorkerLoop(threading.Thread):
    """A thread that processes jobs until the queue is closed, then sets `exit_event`."""

    def __init__(
        self,
        name: str,
        queue: Queue,
        kinds: str,
        handler: Callable[[JobRecord], None],
        exit_event: threading.Event,
    ) -> None:
        super().__init__(name=name)
        self._queue = queue
        self._kinds = kinds
        self._handler = handler
        self._exit_event = exit_event

    def run(self) -> None:
        try:
            while True:
                lease = self._queue.lease_next_any(self._kinds, worker_id=self.name, wait_secs=WAIT_SECS)
                if lease is not None:
                    self._process(lease)
        except StoreClosed:
            pass  # normal shutdown; the next reaper reclaims any remaining lease after it expires
        finally:
            self._exit_event.set()

    def _process(self, lease: JobRecord) -> None:
        try:
            try:
                self._handler(lease)
            except (LeaseConflict, StorageError):
                raise  # queue errors are not job failures
            except Exception as error:  # noqa: BLE001  any other exception is a failed attempt
                self._queue.fail(lease, f"{type(error).__name__}: {error}")
            else:
                self._queue.complete(lease)
        except LeaseConflict:
            pass  # the lease expired and was reclaimed, so discard the result
