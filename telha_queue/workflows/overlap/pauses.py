"""Keeps a task from timing out because the run itself delays it.

A task is *delayed* if its step's error or its next call has to wait for the running steps of others. While any is, so
is each task that waits for a lock. A timeout is paused while it is around a delayed task, unless it is also around a
step in progress, which it may have to interrupt. See `Branches.around`.

All other timers go on, because a running step may depend on them, except those that `slot_timers` chooses.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.slot_timers import SlotTimers
from telha_queue.workflows.overlap.waiting import Waiting


class Pauses:
    """The paused timers of one run."""

    def __init__(
        self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, running: Running, admission: Admission
    ) -> None:
        self._replay, self._waiting, self._branches = replay, waiting, branches
        self._running, self._admission = running, admission
        self._slot_timers = SlotTimers(waiting, branches, admission)
        self._paused: set[Event] = set()

    def update(self, requests: list[Request]) -> None:
        """Pause the timers that must not run now, and resume all others. `requests` are the admitted new calls.

        Raises Suspended if it halts the run.
        """
        running, has_surplus = self._running, bool(self._admission.surpluses)
        if not (self._waiting.events or has_surplus):
            return
        if isinstance(next(iter(self._waiting.ready), None), Request):
            return  # that step is delivered next, so a whole batch that ends at once needs only one update
        delayed = self._delayed(requests)
        if running.is_ending or self._replay.is_halted or not (delayed or has_surplus):
            self.resume_all()  # a run that is ending stores no timer
            return
        in_steps = [each.branch for each in running.functions]
        if not running.is_draining:  # these are about to begin
            in_steps += (each.branch for each in requests if each.call.digest is not None or not running.functions)
        owners = self._branches.around(delayed) - self._branches.around(in_steps)
        timeouts = {each for each in self._waiting.timers() if each.starter in owners and not each.is_sleep}
        if has_surplus:
            timeouts |= self._slot_timers.update(in_steps)
        self._pause_only(timeouts)
        if has_surplus and self._slot_timers.has_poll_expired:
            self._replay.halt(self._admission.polled_too_long())

    def _delayed(self, requests: list[Request]) -> list[Branch]:
        running = self._running
        if not running.functions:
            return []
        is_draining = running.is_draining
        # A method such as `wait` takes time in any case, and a timeout may be what ends it.
        calls = (each for each in requests if not each.call.may_wait and (is_draining or each.call.digest is None))
        if delayed := [each.branch for each in (*running.failed, *calls)]:
            delayed += (each.branch for each in self._branches.tasks.values() if each.branch.is_acquiring)
        return delayed

    def resume_all(self) -> None:
        """Let every timer run for the time that it had left."""
        if self._paused:
            self._pause_only(set())

    def _pause_only(self, timers: set[Event]) -> None:
        for timer in self._paused - timers:
            self._branches.resume_timer(timer)
        for timer in timers - self._paused:
            self._branches.pause_timer(timer)
        self._paused = timers
