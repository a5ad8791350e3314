"""Recent hints and requests for them, in the memory of a directory's owner or of each process. See hints.py."""

from __future__ import annotations

import time
from collections import OrderedDict, deque
from collections.abc import Sequence
from itertools import islice, takewhile

from telha_queue._internal.locks import Condition

KEY_BYTES = 8
"""A hint names its job by this much of the random end of its id."""
REQUEST_SECS = 6.0
"""How long a request lasts unless it is renewed."""
MAX_HINTS = 1024
"""A receiver that falls further behind misses the oldest hints."""
MAX_REQUESTS = 65_536


class HintBoard:
    """Implements `HintChannel` within one process. Thread-safe."""

    def __init__(self) -> None:
        self._changed = Condition()
        self._hints: deque[bytes] = deque(maxlen=MAX_HINTS)
        """Newest first."""
        self._count = 0
        self._requests: OrderedDict[bytes, int] = OrderedDict()
        """When each key was last requested, earliest first."""

    def request(self, keys: Sequence[bytes]) -> None:
        """See `HintChannel`."""
        with self._changed:
            now_us, requests = _monotonic_us(), self._requests
            for key in keys:
                requests[key] = now_us
                requests.move_to_end(key)
            while requests and (len(requests) > MAX_REQUESTS or _has_expired(next(iter(requests.values())))):
                requests.popitem(last=False)

    def is_requested(self, key: bytes) -> bool:
        """See `HintChannel`."""
        with self._changed:
            return key in self._requests and not _has_expired(self._requests[key])

    def requests_since(self, since_us: int) -> tuple[int, list[bytes]]:
        """Return the board's time, and the keys that were requested or renewed since an earlier such time, or 0."""
        with self._changed:
            now_us, requests = _monotonic_us(), self._requests
            if since_us > now_us:  # an earlier owner may have had another clock
                since_us = 0
            since_us = max(since_us, now_us - round(REQUEST_SECS * 1_000_000))
            return now_us, [*takewhile(lambda key: requests[key] >= since_us, reversed(requests))]

    def send(self, key: bytes) -> None:
        """See `HintChannel`."""
        with self._changed:
            self._hints.appendleft(key)
            self._count += 1
            self._changed.notify_all()

    def wait(self, ticket: int, timeout_us: int) -> tuple[int, list[bytes]]:
        """See `HintChannel`. The ticket is the number of hints so far."""
        with self._changed:
            if ticket == self._count:
                self._changed.wait(timeout_us / 1_000_000)
            missed = self._count - ticket if ticket <= self._count else MAX_HINTS
            return self._count, [*islice(self._hints, missed)]

    def end_waits(self) -> None:
        """Make the current calls of `wait` return."""
        with self._changed:
            self._changed.notify_all()


def _monotonic_us() -> int:
    return time.monotonic_ns() // 1000


def _has_expired(requested_us: int) -> bool:
    return _monotonic_us() - requested_us >= REQUEST_SECS * 1_000_000
