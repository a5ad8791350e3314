"""Counts the gRPC calls that are being served, so that a shutdown waits only for those."""

from __future__ import annotations

import threading
import time
from typing import Any

from telha_queue.server.grpc.caller import ServerStopping

_SLOW_LINK_BYTES_PER_SEC = 32_000
_MAX_TRANSIT_SECS = 600
"""Keeps the estimate from growing forever on a busy server. The 19 MB that it allows exceed the socket buffers."""


class ActiveCalls:
    """The calls whose request has reached its handler, and whose status has not been sent yet. Thread-safe.

    grpcio ends a call once the kernel has its reply, and does not report delivery. Closing the connection before then
    loses the reply, so the time of delivery is estimated as if all replies shared one slow link.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._count = 0
        self._last_ended_at = float("-inf")
        self._delivered_at = float("-inf")
        self._is_closed = False

    def add(self, context: Any) -> None:
        """Count a call until it ends. Raises ServerStopping once closed, because its reply could not be sent."""
        with self._lock:
            if self._is_closed:
                raise ServerStopping("the server is stopping")
            self._count += 1
        if not context.add_callback(self._remove):  # the client has cancelled it
            self._remove()

    def add_reply(self, size_bytes: int) -> None:
        """Allow time for the delivery of a reply that is about to be sent."""
        with self._lock:
            now = time.monotonic()
            delivered_at = max(self._delivered_at, now) + size_bytes / _SLOW_LINK_BYTES_PER_SEC
            self._delivered_at = min(delivered_at, now + _MAX_TRANSIT_SECS)

    def close_if_idle(self, idle_secs: float) -> bool:
        """Refuse further calls after `idle_secs` with no active call or reply in transit. Returns whether it has."""
        with self._lock:
            if not self._count and time.monotonic() - max(self._last_ended_at, self._delivered_at) >= idle_secs:
                self._is_closed = True
            return self._is_closed

    def _remove(self) -> None:
        with self._lock:
            self._count -= 1
            self._last_ended_at = time.monotonic()
