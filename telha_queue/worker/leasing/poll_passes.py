"""The reaper passes that polls ask for. They have their own thread, because a pass also archives and purges.

Polls ask for them with `lease_grace_secs` or the fail-fast preset. Only `wait_idle` waits for the whole pass. A
fail-fast poll waits up to about 250 ms, until the expired leases are reclaimed, so that their jobs keep their place.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress

from telha_queue.config import MAX_SECS
from telha_queue.errors import JobError, PermissionDenied
from telha_queue.job import ReapReport
from telha_queue.queue import Queue
from telha_queue.reaper import Reaper

MAX_WAIT_SECS = 0.25
"""Bounds the wait for a lease that the pass cannot reclaim yet, for example because its job is locked."""
_CHECK_SECS = 0.01


class PollPasses:
    """Runs passes on request. A reclaimed job wakes the poller like any other that becomes pending."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._reaper: Reaper | None = None
        self._denial: PermissionDenied | None = None
        self._beyond = 0
        self.requests = 0

    def request(self) -> None:
        """Ask for a pass, without waiting. Raises PermissionDenied if an earlier one did. For the poller's thread."""
        if self._denial is not None:
            raise self._denial
        if self._reaper is None:
            reaper = Reaper(self, MAX_SECS)
            try:
                reaper.start()
            except RuntimeError:  # out of threads; the queue's reaper still reclaims the leases
                return
            self._reaper = reaper
        else:
            self._beyond = self._reaper.run_now()
        self.requests += 1

    def request_and_wait(self, is_reclaimed: Callable[[], bool]) -> None:
        """Like `request`, but wait briefly for `is_reclaimed`, so that those jobs keep their place in the order.

        A pass reclaims leases first. If an earlier one is still running, it may be purging, so this does not wait.
        """
        is_busy = not self.wait(0)
        self.request()
        deadline = time.monotonic() + MAX_WAIT_SECS
        while not is_busy and time.monotonic() < deadline:
            if self.wait(_CHECK_SECS) or is_reclaimed():
                return

    def wait(self, timeout_secs: float) -> bool:
        """Wait for the pass of the latest request. Returns False on timeout or after `stop`."""
        return self._reaper is None or self._reaper.wait_pass(self._beyond, timeout_secs)

    def stop(self, timeout_secs: float | None = None) -> None:
        """End the thread, and wait for its current pass, by default without a time limit."""
        if self._reaper is not None:
            self._reaper.stop(timeout_secs)

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        """Run a pass for the thread. The report is empty, which leaves a backlog to the queue's reaper."""
        with suppress(JobError, MemoryError):  # that reaper also logs failures
            try:
                self._queue.reap_expired()
            except PermissionDenied as error:
                self._denial = error
        return ReapReport(0, 0)
