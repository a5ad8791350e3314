"""Logs authentication and authorization failures, rate-limited so that clients cannot fill the disk."""

from __future__ import annotations

import logging
import threading
import time

from telha_queue.errors import JobError, PermissionDenied, Unauthenticated

INTERVAL_SECS = 10
_log = logging.getLogger("telha_queue.server.refusals")


class DenialLog:
    """Counts denied requests and logs at most one line per interval. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._count = 0
        self._next_at = 0.0

    def record(self, error: JobError) -> None:
        """Count an error returned to a client, if it is an authentication or authorization failure."""
        if not isinstance(error, (Unauthenticated, PermissionDenied)):
            return
        with self._lock:
            self._count += 1
            now = time.monotonic()
            if now < self._next_at:
                return
            self._next_at = now + INTERVAL_SECS
            count, self._count = self._count, 0
        _log.warning("denied %d requests; latest reason: %s", count, error)


DENIAL_LOG = DenialLog()
"""Shared by all listeners in the process."""
