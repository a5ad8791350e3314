"""Orders the ends of tasks. I/O outside steps is no event, so it can make a task end earlier or later in a replay.

The end of a task that has had a step is stored as an event, unless it directly follows that step or the run has
ended. A first run delays nothing. A replay delays the end only if it is out of order, which asyncio alone never causes.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.calls import MAIN_ID, Event
from telha_queue.workflows.overlap.hooks import BranchTask
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.waiting import Waiting


class TaskEnds:
    """The key of an end is the id of its branch."""

    def __init__(self, replay: OverlappingReplay, waiting: Waiting) -> None:
        self._replay, self._waiting = replay, waiting
        self._arrived: dict[int, BranchTask] = {}
        """By `last_step`, the tasks that wait for their place among the arrivals of release 0.7.0."""

    def postpones(self, task: BranchTask) -> bool:
        """Record that a task has ended, and return whether the others must not see that yet."""
        replay, branch = self._replay, task.branch
        is_of_main = branch.parent is not None and branch.parent.id == MAIN_ID
        is_arrival = is_of_main and branch.last_step in replay.history.arrivals
        if is_arrival and self._arrived.setdefault(branch.last_step, task) is task:
            return True
        if not replay.journal.has(branch.id):
            if branch.last_step and branch.wake_ups and not branch.observer.is_closed:
                replay.record_event(branch.id, is_task_end=True)
            return False
        if not replay.journal.is_strict or replay.journal.take_if_next(branch.id):
            return False
        event = self._waiting.events[branch.id] = Event(branch.id, task.release, keeps_order=is_of_main)
        self._waiting.ready[event] = None
        return True

    @property
    def has_arrivals(self) -> bool:
        """Whether `next_arrival` has a task to release, now or later."""
        return bool(self._arrived)

    def next_arrival(self, *, may_skip: bool) -> bool:
        """Release the task that release 0.7.0 has stored as the next item of `as_completed`, if it has ended."""
        arrivals = self._replay.history.arrivals
        while (last_step := next(iter(arrivals))) not in self._arrived:
            if not (may_skip or self._replay.history.is_deleted(last_step)):
                return False
            del arrivals[last_step]
        del arrivals[last_step]
        self._arrived.pop(last_step).release()
        return True

    def close(self) -> None:
        """Delay no more tasks."""
        while self._arrived:
            self._arrived.popitem()[1].release()
