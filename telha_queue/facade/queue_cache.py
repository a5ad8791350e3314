"""Opens a queue once per process, for frameworks that create an object per thread or request."""

from __future__ import annotations

import os
from collections.abc import Callable, Hashable
from contextlib import ExitStack

from telha_queue.queue import Queue


class QueueCache:
    """Open queues by name. Thread-safe without a lock, which could be held during a fork.

    A forked child opens its own queues, because a connection to a server does not survive a fork. It keeps the
    inherited ones, whose finalizers could disturb the parent's connections.
    """

    def __init__(self) -> None:
        self._entries: dict[tuple[int, Hashable], tuple[object, Queue]] = {}

    def get(self, name: Hashable, open_queue: Callable[[], Queue], settings: object = None) -> Queue:
        """Return this process's queue, opening it on first use. One that has other `settings` is closed first."""
        key = os.getpid(), name
        entry = self._entries.get(key)
        if entry is not None and entry[0] != settings:
            self._close(key)
            entry = None
        if entry is None:
            queue = open_queue()
            entry = self._entries.setdefault(key, (settings, queue))
            if entry[1] is not queue:  # another thread was faster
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
