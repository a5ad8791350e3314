"""Passes the hints of facade/hints.py through the `HintBoard` of a directory's owner."""

from __future__ import annotations

import threading
import time
from collections.abc import Sequence

from telha_queue.errors import ServerUnreachable
from telha_queue.facade.hint_board import MAX_REQUESTS, HintBoard
from telha_queue.shared.pool import ConnectionPool

_COPY_SECS = 0.05
"""The greatest age of a process's copy of the requests. A call for each job would add a tenth to a short job's cost."""


class OwnerHints:
    """Implements `HintChannel`."""

    def __init__(self, pool: ConnectionPool) -> None:
        self._pool = pool
        self._copy = HintBoard()
        self._copy_lock = threading.Lock()
        self._copy_again_at = 0.0
        self._copied_us = 0
        """The time of the latest copy, by the owner's board."""

    def request(self, keys: Sequence[bytes]) -> None:
        """See `HintChannel`."""
        self._pool.call("request_hints", (keys[:MAX_REQUESTS],))

    def is_requested(self, key: bytes) -> bool:
        """See `HintChannel`."""
        with self._copy_lock:  # other writers wait, because the previous copy may be very old
            if (now := time.monotonic()) >= self._copy_again_at:
                self._copy_again_at = now + _COPY_SECS
                self._copied_us, keys = self._pool.call("hint_requests", (self._copied_us,))
                self._copy.request(keys)
        return self._copy.is_requested(key)

    def send(self, key: bytes) -> None:
        """See `HintChannel`."""
        self._pool.call("send_hint", (key,))

    def wait(self, ticket: int, timeout_us: int) -> tuple[int, list[bytes]]:
        """See `HintChannel`."""
        if (reply := self._pool.wait("wait_hints", (), ticket, timeout_us)) is None:
            raise ServerUnreachable("the wait for hints has lost its connection to the queue's owner")
        counter, keys = reply
        return self._pool.ticket_base + counter, keys
