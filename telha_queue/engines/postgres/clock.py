"""The database's time, estimated without reading this machine's wall clock."""

from __future__ import annotations

from collections.abc import Callable

from telha_queue._internal.clock import GuardedClock
from telha_queue._internal.platform import uptime_ns

TIME_QUERY = "SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint"
_SYNC_INTERVAL_US = 10_000_000
_MAX_STEP_BACK_US = 2_000_000


class DatabaseClock:
    """The last reading of the database's clock plus the time since, including any time spent suspended.

    Most calls of a queue begin by reading the time, so each reading first calls `notice_fork`.
    """

    def __init__(self, notice_fork: Callable[[], None]) -> None:
        self._notice_fork = notice_fork
        self._offset_us = 0
        self._next_sync_us = 0
        self.guarded = GuardedClock(self)
        """This clock for `Queue`. It waits out a small step backwards and follows a large one, because the database
        rejects calls from the future."""

    def __call__(self) -> int:
        self._notice_fork()
        return _uptime_us() + self._offset_us

    def is_stale(self) -> bool:
        """Return whether `sync` is due."""
        return _uptime_us() >= self._next_sync_us

    def invalidate(self) -> None:
        """Make `sync` due."""
        self._next_sync_us = 0

    def sync(self, read_us: Callable[[], int]) -> None:
        """Correct the estimate by no more than the reading proves, so that a slow reply does not degrade it."""
        sent_us, database_us, received_us = _uptime_us(), read_us(), _uptime_us()
        self._offset_us = min(max(self._offset_us, database_us - received_us), database_us - sent_us)
        self._next_sync_us = received_us + _SYNC_INTERVAL_US
        if self.guarded() > self() + _MAX_STEP_BACK_US:
            GuardedClock.__init__(self.guarded, self)  # in place, because workers and keepers refer to it


def _uptime_us() -> int:
    return uptime_ns() // 1000
