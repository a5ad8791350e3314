"""Gives the set that `asyncio.wait` returns the same order in every run, if all its tasks are done.

That order depends on the hashes of the tasks, and so on their addresses. The hashes are therefore stored with the
workflow's next step, and a replay gives each task the one that it had.

A wait that leaves tasks pending is not stored. To repeat it, a replay would have to delay the ends of those tasks,
which a workflow can observe. Nor is a later wait for any of its tasks. A replay returns them in other sets, so their
hashes could force the same wrong order on every retry.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Coroutine
from typing import Any

from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.tasks import ObservedTask, TaskFactory


class WaitSets:
    """The tasks that the workflow's own task creates and waits for in one run."""

    def __init__(self, replay: OverlappingReplay) -> None:
        self._replay = replay
        self._counts_by_name = Counter[str]()
        self._current_wait: list[ObservedTask] = []

    def create_task(self, coroutine: Coroutine[Any, Any, Any], factory: TaskFactory) -> asyncio.Task[Any]:
        """Create a task with its stored hash, if any.

        Tasks are counted by name, because a library may create more or fewer of its own in a replay.
        """
        name = getattr(coroutine, "__name__", type(coroutine).__name__)
        key = f"{name} {self._counts_by_name[name]}"
        self._counts_by_name[name] += 1
        task = factory(coroutine, self._replay.history.task_hashes.get(key))
        if isinstance(task, ObservedTask):
            task.key = key
        return task

    def on_wait(self, task: ObservedTask) -> None:
        """Record one of the tasks of a wait that is beginning."""
        self._current_wait.append(task)

    def on_wait_ended(self) -> None:
        """Pass the hashes to the next step. Further calls for the same wait have no effect."""
        tasks, self._current_wait = self._current_wait, []
        if not all(task.done() for task in tasks):
            for task in tasks:
                task.key = ""
        # The steps ahead may have run in another order. If this run's were stored, every retry would repeat a mismatch.
        if self._replay.is_replaying:
            return
        if len(tasks) > 1 and all(task.key for task in tasks):
            stored = self._replay.history.task_hashes
            new = {task.key: hash(task) for task in tasks if task.key not in stored}
            stored.update(new)
            self._replay.new_hashes += new.items()
