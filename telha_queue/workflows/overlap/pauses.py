"""Pauses timers while steps are held back, so that a task does not time out because of another one.

The run is *held up* while no new step may begin until the running ones have ended, or while `admission` has no busy
holder. Its asyncio timeouts are then paused. Those of a task with a running step go on, and so do those of its
creators, because they may have to interrupt that step. Any other timeout may also have to interrupt one, so the pause
lasts at most `MAX_PAUSE_SECS`. It does not apply to an anyio scope, which also compares its deadline with the clock.

Any timer in or around the slot of a semaphore is also paused for as long as `admission` requires.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Event, lineages
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting

MAX_PAUSE_SECS = 300


class Pauses:
    """The paused timers of one run."""

    def __init__(self, waiting: Waiting, branches: Branches, running: Running, admission: Admission) -> None:
        self._waiting, self._branches, self._running, self._admission = waiting, branches, running, admission
        self._paused: set[Event] = set()
        self._held_up_at: float | None = None
        """The loop's time since which the run has been held up."""
        self.ends_at: float | None = None
        """The loop's time at which to call `update` again."""

    def update(self) -> None:
        """Pause the timers that must not run now, and resume all others."""
        running, timers = self._running, self._admission.waiting_timers
        self.ends_at = None
        if (running.functions and running.is_draining) or self._admission.stuck_at is not None:
            timers = timers | self._timeouts_to_pause()
        else:
            self._held_up_at = None
        if timers or self._paused:
            self._pause_only(timers)

    def _timeouts_to_pause(self) -> set[Event]:
        now = asyncio.get_running_loop().time()
        self._held_up_at = self._held_up_at or now
        timeouts = [each for each in self._waiting.timers() if each.is_timeout]
        if not timeouts or now >= self._held_up_at + MAX_PAUSE_SECS:
            return set()
        self.ends_at = self._held_up_at + MAX_PAUSE_SECS
        with_steps = lineages(each.branch for each in self._running.functions)
        return {each for each in timeouts if each.starter not in with_steps}

    def resume_all(self) -> None:
        """Let every timer run for the time that it had left."""
        self.ends_at = None
        self._pause_only(set())

    def _pause_only(self, timers: set[Event]) -> None:
        for timer in self._paused - timers:
            self._branches.resume_timer(timer)
        for timer in timers - self._paused:
            self._branches.pause_timer(timer)
        self._paused = set(timers)
