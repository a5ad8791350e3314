"""Holds tasks back from a prefork pool until one of its processes is ready for them.

A start must be stored before its task is sent, or a kill could run the task twice. It must not be stored while the task
still waits, or a kill would make dead a task that never ran. Celery's semaphore cannot tell the two apart: it is
optional, it ignores a process that is starting, and each replaced process or reconnection adds permits.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sized
from math import inf
from typing import Any

from celery.exceptions import TaskRevokedError

from telha_queue.contrib.celery.recycling import MemoryRecycling


class Dispatcher:
    """The tasks that Celery has passed on and the pool has yet to receive. Used by the event loop's thread."""

    def __init__(self, pool: Any, semaphore: Any, in_pool: Sized) -> None:
        self._pool = pool
        self._semaphore = semaphore
        self._in_pool = in_pool
        self._waiting: deque[Callable[[], object]] = deque()
        self._tasks_per_process: float = pool.options.get("maxtasksperchild") or inf
        self._tasks_left: dict[int, float] = {}
        """By process id: how many more tasks must end there before the process exits."""
        self._recycling = MemoryRecycling(pool.options.get("max_memory_per_child"))

    def add(self, execute: Callable[[], object]) -> None:
        """Queue a call that passes one task to the pool."""
        self._waiting.append(execute)

    def clear(self) -> None:
        """Forget the waiting tasks, whose messages were released with their connection."""
        self._waiting.clear()

    def on_ended(self, pid: int, *, kills_process: bool) -> None:
        """Note that a process has ended a task."""
        self._tasks_left[pid] = 0 if kills_process else self._tasks_left.get(pid, self._tasks_per_process) - 1
        self._recycling.on_ended(pid)

    def dispatch(self) -> None:
        """Pass on a task for each free process. The caller must store their starts before the event loop polls."""
        if not self._waiting:
            return
        processes, in_pool_before = self._ready_processes(), len(self._in_pool)
        while self._waiting and len(self._in_pool) < processes:
            try:
                self._waiting.popleft()()
            except TaskRevokedError:
                self._semaphore.release()  # as Celery does when it gets this exception
        if len(self._in_pool) > in_pool_before:
            self._pool._pool.on_poll_start()  # the pool may already have looked for tasks to send in this turn

    def _ready_processes(self) -> int:
        """Count the processes, busy or not, that have finished starting and are not about to exit."""
        pids = [process.pid for process in self._pool._pool._fileno_to_inq.values()]
        self._tasks_left = {pid: self._tasks_left.get(pid, self._tasks_per_process) for pid in pids}
        exiting = self._recycling.exiting(pids)
        return sum(left > 0 and pid not in exiting for pid, left in self._tasks_left.items())
