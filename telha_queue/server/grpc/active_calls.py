"""Counts the gRPC calls that are being served, so that a shutdown waits only for those."""

from __future__ import annotations

import threading
import time
from typing import Any

from telha_queue.server.grpc.caller import ServerStopping


class ActiveCalls:
    """The calls whose request has reached its handler, and whose status has not been sent yet. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._count = 0
        self._last_ended_at = float("-inf")
        self._is_closed = False

    def add(self, context: Any) -> None:
        """Count a call until it ends. Raises ServerStopping once closed, because its reply could not be sent."""
        with self._lock:
            if self._is_closed:
                raise ServerStopping("the server is stopping")
            self._count += 1
        if not context.add_callback(self._remove):  # the client has cancelled it
            self._remove()

    def close_if_idle(self, idle_secs: float) -> bool:
        """Refuse further calls if none has been active for `idle_secs`. Returns whether calls are refused."""
        with self._lock:
            if not self._count and time.monotonic() - self._last_ended_at >= idle_secs:
                self._is_closed = True
            return self._is_closed

    def _remove(self) -> None:
        with self._lock:
            self._count -= 1
            self._last_ended_at = time.monotonic()
