"""Periodic background work."""

from __future__ import annotations

import threading
from collections.abc import Callable
from contextlib import suppress

from telha_queue.contrib.celery.leases import log
from telha_queue.errors import JobError, StoreClosed


class Periodic:
    """Calls `step` in a thread, at once and then every `interval_secs`, or sooner if it returns a shorter pause."""

    def __init__(self, purpose: str, step: Callable[[], float | None], interval_secs: float) -> None:
        self._purpose = purpose
        self._step = step
        self._interval_secs = interval_secs
        self._is_stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-celery-upkeep", daemon=True)
        self._thread.start()

    def stop(self) -> None:
        """Stop the thread, and wait for a running step."""
        self._is_stopped.set()
        self._thread.join()

    def _run(self) -> None:
        pause_secs = 0.0
        with suppress(StoreClosed):
            while not self._is_stopped.wait(pause_secs):
                pause_secs = self._interval_secs
                try:
                    pause_secs = min(pause_secs, self._step() or pause_secs)
                except StoreClosed:
                    raise
                except JobError as error:
                    log.warning("cannot %s: %s", self._purpose, error)
