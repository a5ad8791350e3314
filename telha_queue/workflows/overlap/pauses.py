"""Pauses deadlines while calls are held back, so that no task gives up because of that delay.

Calls are held back while the running steps must end first, as after a failure, and while `admission` has a surplus. A
deadline then runs only if it is *around* a busy task, because it may have to interrupt that task's step. It is around
its own task, its descendants, and the tasks that these have waited for.

A *helper* is a task that is around no call and no wait for a lock, such as the background task of a client. A step may
depend on it, so its deadlines count as its creator's.

Every timer is a *deadline*, except a sleep that limits nothing. A task is *busy* if it has a step in progress, or is in
such a sleep within a slot.

A method such as `start` also waits for the running steps. All other calls go on, so the only timeouts that pause are
those around it, or around a wait for a lock.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting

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
        self._around_polls: set[Event] = set()
        """The deadlines of single holders that have run during their second or later sleep."""

    def update(self, requests: list[Request]) -> None:
        """Pause the timers that must not run now, and resume all others. `requests` are the admitted new calls.

        Raises Suspended if it halts the run.
        """
        running, admission = self._running, self._admission
        if not (self._waiting.events or admission.surpluses):
            return
        # A method such as `wait` takes time in any case, and a timeout may be what ends it.
        methods = [each.branch for each in requests if each.call.digest is None and not each.call.may_wait]
        if not (self._holds_all_back or (methods and running.functions)):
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
        if not self._holds_all_back:
            around_methods = self._branches.around([*methods, *(each for each in self._tasks() if each.is_acquiring)])
            deadlines = {each: task for each, task in deadlines.items() if task in around_methods and not each.is_sleep}
        around_busy = self._branches.around(busy)
        self._pause_only({timer for timer, task in deadlines.items() if task not in around_busy})
        if admission.surpluses and not running.is_draining:
            admission.record_busy(busy)
            self._halt_if_poll_has_expired(deadlines, sleeps)

    @property
    def _holds_all_back(self) -> bool:
        replay, running = self._replay, self._running
        if self._admission.surpluses and not replay.is_halted:
            return True
        return running.is_draining and (bool(running.functions) or replay.is_in_step)

    def _classify_timers(self) -> tuple[Timers, Timers]:
        """Return the deadlines, and the sleeps that limit nothing.

        A sleep is a deadline if its task has a child. If a task begins with a sleep, it does not count as a child, and
        the sleep counts as its creator's, as in a race. A holder's second sleep without a call may be a poll, and so is
        also a deadline.
        """
        timers = {each: each.starter for each in self._waiting.timers() if each.starter is not None}
        tasks = self._tasks()
        callers = [*(each.branch for each in self._waiting), *(each for each in tasks if each.calls_ended)]
        not_helpers = self._branches.around([*callers, *(each for each in tasks if each.is_acquiring)])
        mere_timers = {task for timer, task in timers.items() if _begins_with(task, timer)}
        mere_timers.difference_update(each.parent for each in tasks)
        parents = {each.parent for each in tasks if each not in mere_timers}
        deadlines: Timers = {}
        sleeps: Timers = {}
        for timer, task in timers.items():
            is_poll = timer.calls_at_last_sleep == task.calls_ended and self._admission.is_in_slot(task)
            if (task.parent if task in mere_timers else task) in parents or is_poll or not timer.is_sleep:
                deadlines[timer] = next((each for each in task.lineage() if each in not_helpers), self._branches.main)
            else:
                sleeps[timer] = task
        return deadlines, sleeps

    def _tasks(self) -> list[Branch]:
        return [each.branch for each in self._branches.tasks.values()]

    def _halt_if_poll_has_expired(self, deadlines: Timers, sleeps: Timers) -> None:
        """A holder that alternates steps and sleeps may be polling for one that is held back, and must not time out."""
        around = self._branches.around
        self._around_polls.intersection_update(deadlines)
        if pollers := [task for timer, task in sleeps.items() if timer.calls_at_last_sleep is not None]:
            owners = around(pollers) - around(self._admission.held_back())  # the latter belong to the whole batch
            self._around_polls.update(timer for timer, task in deadlines.items() if task in owners)
        if any(each in self._waiting.ready for each in self._around_polls):
            self._replay.stores_events = False  # the running steps are still stored
            self._replay.halt(self._admission.polled_too_long())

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


def _begins_with(task: Branch, timer: Event) -> bool:
    return timer.is_sleep and timer.calls_at_last_sleep is None and not task.calls_ended
