"""Closes open queues at interpreter exit and disables them after fork."""

from __future__ import annotations

import atexit
import os
from contextlib import ExitStack
from typing import Protocol
from weakref import WeakSet


class OpenQueue(Protocol):
    """The methods of `Queue` that the exit and fork handlers call."""

    def close(self) -> None: ...

    def _abandon(self) -> None: ...


_open_queues: WeakSet[OpenQueue] = WeakSet()


def watch(queue: OpenQueue) -> None:
    """Arrange to close the queue at exit and disable it in forked children."""
    _open_queues.add(queue)


def unwatch(queue: OpenQueue) -> None:
    """Stop tracking the queue."""
    _open_queues.discard(queue)


@atexit.register
def _close_all() -> None:
    """Close the remaining queues while their threads and the interpreter can still shut down cleanly."""
    with ExitStack() as queues:  # one failure must not leave the others open
        for queue in list(_open_queues):
            queues.callback(queue.close)


def _abandon_all() -> None:
    for queue in list(_open_queues):
        queue._abandon()


os.register_at_fork(after_in_child=_abandon_all)
