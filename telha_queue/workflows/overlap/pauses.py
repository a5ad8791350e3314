"""Pauses deadlines while calls are held back, so that no task gives up because of that delay.

Calls are held back while the running steps must end first, as after a failure or before a method such as `start`, and
while `admission` has a surplus. A deadline then runs only if it is *around* a busy task, because it may have to
interrupt that task's step. It is around its own task, its descendants, and the tasks that these have waited for.

Every timer is a *deadline*, except a sleep that limits nothing. A task is *busy* if it has a step in progress, or is in
such a sleep within a slot.

A paused timeout may be the only way to end a step that has no deadline around it. After `MAX_PAUSE_SECS` of such a
step, the run halts and all timers resume. They are no longer stored, so the retry is unaffected by what they cause.
"""

from __future__ import annotations

import asyncio
from typing import NoReturn

from telha_queue.tasks.retry_classification import Retry
from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting

MAX_PAUSE_SECS = 300

Timers = dict[Event, Branch]
"""Each with the task that it belongs to."""


class Pauses:
    """The paused timers of one run."""

    def __init__(
        self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, running: Running, admission: Admission
    ) -> None:
        self._replay, self._waiting, self._branches = replay, waiting, branches
        self._running, self._admission = running, admission
        self._paused: set[Event] = set()
        self.checks_at: float | None = None
        """While any timer is paused, the loop's time at which to call `update` again."""
        self._running_at_check: set[Request] = set()
        """The steps that were running `MAX_PAUSE_SECS` before that time."""
        self._around_polls: set[Event] = set()
        """The deadlines that have run during a holder's second or later sleep."""

    def update(self, requests: list[Request]) -> None:
        """Pause the timers that must not run now, and resume all others. `requests` are the admitted new calls.

        Raises Suspended if it halts the run.
        """
        running, admission = self._running, self._admission
        if not ((self._waiting.events or admission.surpluses) and self._holds_back(requests)):
            self.resume_all()
            return
        if isinstance(next(iter(self._waiting.ready), None), Request):
            return  # that step is delivered next, so a whole batch that ends at once needs only one update
        deadlines, sleeps = self._classify_timers()
        busy = [each.branch for each in running.functions]
        if not running.is_draining:
            busy += (each.branch for each in requests if each.call.digest is not None or not running.functions)
            sleeps = {timer: task for timer, task in sleeps.items() if admission.is_in_slot(task)}
            busy += sleeps.values()
        around_busy = self._branches.around(busy)
        self._pause_only({timer for timer, task in deadlines.items() if task not in around_busy})
        if admission.surpluses and not running.is_draining:
            admission.record_busy(busy)
            self._check_polls(deadlines, sleeps)
        self._check_long_steps(deadlines)

    def _holds_back(self, requests: list[Request]) -> bool:
        replay, running = self._replay, self._running
        if not replay.stores_events:
            return False
        if self._admission.surpluses and not replay.is_halted:
            return True
        if running.is_draining:
            return bool(running.functions) or replay.is_in_step
        # A method such as `wait` takes time in any case, and a timeout may be what ends it.
        return bool(running.functions) and any(each.call.digest is None and not each.call.may_wait for each in requests)

    def _classify_timers(self) -> tuple[Timers, Timers]:
        """Return the deadlines, and the sleeps that limit nothing.

        A task that begins with a sleep is a mere timer of its creator, as in a race. A sleep is a deadline if its task
        has any other child. So is a holder's second sleep without a call, which may be a poll.
        """
        timers = {each: each.starter for each in self._waiting.timers() if each.starter is not None}
        tasks = [each.branch for each in self._branches.tasks.values()]
        mere_timers = {task for timer, task in timers.items() if _begins_with(task, timer)}
        mere_timers.difference_update(each.parent for each in tasks)
        parents = {each.parent for each in tasks if each not in mere_timers}
        deadlines: Timers = {}
        sleeps: Timers = {}
        for timer, task in timers.items():
            owner = task.parent if timer.is_sleep and task in mere_timers and task.parent is not None else task
            is_poll = timer.calls_at_last_sleep == task.calls_ended and self._admission.is_in_slot(task)
            if owner in parents or is_poll or not timer.is_sleep:
                deadlines[timer] = owner
            else:
                sleeps[timer] = task
        return deadlines, sleeps

    def _check_polls(self, deadlines: Timers, sleeps: Timers) -> None:
        """A holder that alternates steps and sleeps may be polling for one that is held back, and must not time out."""
        pollers = self._branches.around(task for timer, task in sleeps.items() if timer.calls_at_last_sleep is not None)
        self._around_polls.intersection_update(deadlines)
        self._around_polls.update(timer for timer, task in deadlines.items() if task in pollers)
        if any(each in self._waiting.ready for each in self._around_polls):
            self._halt(self._admission.polled_too_long())

    def _check_long_steps(self, deadlines: Timers) -> None:
        replay, now = self._replay, asyncio.get_running_loop().time()
        if not self._paused or (self.checks_at is not None and now < self.checks_at):
            return
        long_steps = self._running_at_check & self._running.functions
        self.checks_at, self._running_at_check = now + MAX_PAUSE_SECS, set(self._running.functions)
        is_overdue = any(not each.is_sleep and each.due_at <= now for each in self._paused)
        if not is_overdue or (replay.is_ending and not replay.is_halted):  # a stopping worker has its own limit
            return
        guards = {task for timer, task in deadlines.items() if timer.delay >= MAX_PAUSE_SECS}  # not a progress loop's
        for step in sorted(long_steps, key=lambda each: each.order):
            if guards.isdisjoint(self._branches.around([step.branch])):
                self._halt(_too_long(step))

    def _halt(self, reason: Exception) -> NoReturn:
        self._replay.stores_events = False
        self.resume_all()
        self._replay.halt(reason)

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
        if not timers:
            self.checks_at, self._running_at_check = None, set()


def _begins_with(task: Branch, timer: Event) -> bool:
    return timer.is_sleep and timer.calls_at_last_sleep is None and not task.calls_ended


def _too_long(request: Request) -> Retry:
    return Retry(
        f"step {request.call.name!r} has kept the timeouts of other tasks paused for {MAX_PAUSE_SECS} seconds. To let "
        "a step take that long, put an asyncio timeout around it"
    )
