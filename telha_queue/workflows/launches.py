"""Recognizes the asyncio tasks that were created together and have yet to wait for anything.

Up to their first wait, such tasks run in the order of their creation, so a replay repeats that order. Release 0.7.0
derived the ids of agents' runs from it, and the workflows in which it has stored a run keep that derivation.
"""

from __future__ import annotations

import asyncio
from contextvars import ContextVar
from typing import Any
from weakref import ref


class Launch:
    """The tasks that one task creates without waiting in between, as one `asyncio.gather` does."""

    def __init__(self, creator: asyncio.Task[Any], parent: Launch | None) -> None:
        self.creator = ref(creator)
        self._root = parent.root if parent else None  # a reference to itself would form a cycle
        self.is_open = True
        """Whether the creator has not waited since."""
        self.is_starting = True
        """Whether none of the tasks can have resumed from a wait."""
        creator.get_loop().call_soon(self._close)  # this runs just before the tasks start

    @property
    def root(self) -> Launch:
        """The first launch of the chain that has led to this one without a wait."""
        return self._root or self

    def _close(self) -> None:
        self.is_open = False
        asyncio.get_running_loop().call_soon(self._expire)  # and this, before any of them can resume

    def _expire(self) -> None:
        self.is_starting = False


_launch: ContextVar[Launch | None] = ContextVar("telha_launch", default=None)
"""The last launch of the current task, or else the one that has created it."""


def before_new_task(creator: asyncio.Task[Any]) -> None:
    """Let the task that is about to be created inherit its launch."""
    launch = _launch.get()
    if launch is None or launch.creator() is not creator:
        _launch.set(Launch(creator, launch if launch is not None and launch.is_starting else None))
    elif not launch.is_open:
        _launch.set(Launch(creator, None))


def starting_launch() -> Launch | None:
    """Return the root launch of the current task, or None if the task has waited or created another."""
    launch = _launch.get()
    if launch is None or not launch.is_starting or launch.creator() is asyncio.current_task():
        return None
    return launch.root
