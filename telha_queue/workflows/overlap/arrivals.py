"""Lets `asyncio.as_completed` yield its tasks in the same order in every run.

Each call of that function in the workflow's own task is a *loop*. A task *arrives* when the loop learns that it has
ended. The arrival is stored with the workflow's next step, and names the task by its `last_step`. A replay delays each
task's done callback until the tasks before it in the stored order have arrived.
"""

from __future__ import annotations

import asyncio
from collections import deque
from itertools import count

from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.tasks import DoneCallback, ObservedTask


class Arrivals:
    """The loops of one run."""

    def __init__(self, replay: OverlappingReplay, stall_secs: float) -> None:
        self._replay, self._stall_secs = replay, stall_secs
        self._numbers = count()
        self._latest: _Loop | None = None

    def watch(self, task: ObservedTask, on_done: DoneCallback) -> DoneCallback:
        """Return the done callback that replaces `on_done`, which a loop adds to all its tasks at once."""
        if self._latest is None or self._latest.on_done != on_done:
            self._latest = _Loop(self._replay, next(self._numbers), on_done, self._stall_secs)
        return self._latest.watch(task)

    def close(self) -> None:
        """Release the tasks of the last loop."""
        self._latest = None


class _Loop:
    """One call of `asyncio.as_completed`.

    An expected task may never arrive, for example if a deploy has changed its steps. The loop stops waiting for good
    once all tasks have ended, or once the flow has been idle for `stall_secs`.
    """

    def __init__(self, replay: OverlappingReplay, number: int, on_done: DoneCallback, stall_secs: float) -> None:
        self.on_done = on_done
        self._replay, self._number, self._stall_secs = replay, number, stall_secs
        self._event_loop = asyncio.get_running_loop()
        self._position = 0
        self._running_tasks = 0
        self._has_stalled = False
        self._held: dict[int, deque[ObservedTask]] = {}
        """The tasks that have ended and have yet to arrive, by `last_step`."""
        self._timer: asyncio.TimerHandle | None = None

    def watch(self, task: ObservedTask) -> DoneCallback:
        self._running_tasks += 1
        return self._on_ended

    def _on_ended(self, task: ObservedTask) -> None:
        self._running_tasks -= 1
        self._held.setdefault(task.last_step, deque()).append(task)
        self._release()

    def _release(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        while self._held:
            expected = self._replay.history.arrivals.get((self._number, self._position))
            if expected is None:
                last_step = next(iter(self._held))
                self._replay.new_arrivals.append((self._number, self._position, last_step))
                self._arrive(last_step)
            elif expected in self._held:
                self._arrive(expected)
            elif self._may_yet_arrive(expected):
                self._timer = self._event_loop.call_later(self._stall_secs, self._on_timer, self._activity())
                return
            self._position += 1

    def _may_yet_arrive(self, last_step: int) -> bool:
        return self._running_tasks > 0 and not self._has_stalled and not self._replay.history.is_deleted(last_step)

    def _arrive(self, last_step: int) -> None:
        tasks = self._held[last_step]
        self.on_done(tasks.popleft())
        if not tasks:
            del self._held[last_step]

    def _on_timer(self, earlier_activity: tuple[int, int]) -> None:
        """While a step runs, the expected task may be waiting for a semaphore that its branch holds."""
        self._has_stalled = not self._replay.calls and self._activity() == earlier_activity
        self._release()

    def _activity(self) -> tuple[int, int]:
        """Return a value that changes whenever a call of the flow begins or ends."""
        return self._replay.last_call_order, len(self._replay.calls)
