"""Finds the tasks that await another, directly or through `asyncio.gather`, and so receive its error.

With `return_exceptions=True`, only this distinguishes the task that reacts to an error from a sibling that has waited
for a semaphore. asyncio has no public interface for this on every supported version, so this module reads two private
attributes. Without them, it finds no task.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from typing import Any, NamedTuple


class Awaiter(NamedTuple):
    """A task, and the future that it was waiting for, if any."""

    task: asyncio.Task[Any]
    future: object

    @classmethod
    def of(cls, task: asyncio.Task[Any]) -> Awaiter:
        return cls(task, getattr(task, "_fut_waiter", None))

    @property
    def has_resumed(self) -> bool:
        return self.future is None or Awaiter.of(self.task).future is not self.future


class Awaiters:
    """Visits every task of the loop, at most once per iteration, because thousands of steps can fail together."""

    def __init__(self) -> None:
        self._by_future: dict[object, Awaiter] = {}

    def chain(self, task: asyncio.Task[Any] | None) -> list[Awaiter]:
        """Return the awaiter of a task, then the awaiter of that one, and so on."""
        if not self._by_future:
            for awaiter in map(Awaiter.of, asyncio.all_tasks()):
                self._by_future.update(dict.fromkeys(_members(awaiter.future), awaiter))
            asyncio.get_running_loop().call_soon(self._by_future.clear)
        chain: list[Awaiter] = []
        while (found := self._by_future.get(task)) is not None and found not in chain:
            chain.append(found)
            task = found.task
        return chain


def _members(future: object) -> Iterator[object]:
    """Yield a future and, for that of a gather, those that it waits for."""
    if future is not None:
        yield future
    for child in getattr(future, "_children", ()):
        yield from _members(child)
