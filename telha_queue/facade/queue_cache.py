"""Opens a queue once per process, for frameworks that create an object per thread or request."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable, Hashable
from contextlib import ExitStack
from functools import partial
from typing import cast

from telha_queue._internal.locks import call_locked
from telha_queue._internal.retry_period import DEFAULT_PERIOD_SECS, QueuedCalls, remaining_secs
from telha_queue.queue import Queue

_MAX_WAIT_SECS = 1.1 * DEFAULT_PERIOD_SECS
"""Longer than a retry period. The opening thread may need a lock that a waiting one holds, such as a log handler's."""


class QueueCache:
    """Open queues by name. Thread-safe: one caller opens a queue, and the others wait for it.

    A forked child opens its own queues, because a connection to a server does not survive a fork. It keeps the
    inherited ones, whose finalizers could disturb the parent's connections.
    """

    def __init__(self) -> None:
        self._entries: dict[tuple[int, Hashable], tuple[object, Queue]] = {}
        self._openers: dict[tuple[int, Hashable], tuple[threading.RLock, QueuedCalls]] = {}
        """Per process, because a lock may be held during a fork. It is reentrant for signal handlers."""

    def get(self, name: Hashable, open_queue: Callable[[], Queue], settings: object = None) -> Queue:
        """Return this process's queue, opening it on first use. One that has other `settings` is closed first."""
        key = os.getpid(), name
        entry = self._entries.get(key)
        if entry is not None and entry[0] == settings:
            return entry[1]
        called_at = time.monotonic()
        lock, calls = self._openers.setdefault(key, (threading.RLock(), QueuedCalls()))
        attempt = partial(calls.run, called_at, partial(self._open, key, open_queue, settings))
        opened: list[Queue] = []
        call_locked(cast("threading.Lock", lock), remaining_secs(_MAX_WAIT_SECS), lambda: opened.append(attempt()))
        return opened[0] if opened else attempt()

    def _open(self, key: tuple[int, Hashable], open_queue: Callable[[], Queue], settings: object) -> Queue:
        entry = self._entries.get(key)
        if entry is not None and entry[0] != settings:
            self._close(key)
            entry = None
        if entry is None:
            queue = open_queue()
            entry = self._entries.setdefault(key, (settings, queue))
            if entry[1] is not queue:  # a signal handler or a caller without the lock was faster
                queue.close()
        return entry[1]

    def close(self) -> None:
        """Close this process's queues, even if closing one fails."""
        with ExitStack() as queues:
            for key in self._entries.copy():
                if key[0] == os.getpid():
                    queues.callback(self._close, key)

    def _close(self, key: tuple[int, Hashable]) -> None:
        if entry := self._entries.pop(key, None):
            entry[1].close()
