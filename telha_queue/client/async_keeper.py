"""Lease renewal for the asyncio client: `ThreadKeeper` with a task in place of its thread."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

from telha_queue.client.greenlets import Condition, run, wait
from telha_queue.keeper import ThreadKeeper


class TaskKeeper(ThreadKeeper):
    """A task that calls `extend_many`. Create it on the event loop and call its methods under `greenlets.run`."""

    def __init__(self, extend_many: Callable[..., Any], now_us: Callable[[], int], default_ttl_us: int) -> None:
        super().__init__(extend_many, now_us, now_us, default_ttl_us)
        self._lock: Any = Condition()
        self._work_ready: Any = Condition()
        self._hold_stopped: Any = Condition()
        self._thread: Any = _Task(self._run)


class _Task:
    """Runs a function in its own task, with the `join` of a `threading.Thread`."""

    def __init__(self, function: Callable[[], None]) -> None:
        self._task = asyncio.ensure_future(run(function))

    def join(self, timeout: float | None = None) -> None:
        """Wait for the task to finish, unless called from that task."""
        if asyncio.current_task() is not self._task:
            wait(asyncio.wait([self._task], timeout=timeout))
