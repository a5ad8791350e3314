"""Keeps a task from giving up because the run holds calls back. See `deadlines` for the kinds of timers.

Calls are held back while the running steps must end first, as after a failure, and while `admission` has a surplus. A
deadline then runs only if it is *around* a busy task, because it may have to interrupt that task's step. It is around
its own task, its descendants, and the tasks that these have waited for. A task is *busy* if it has a step in progress,
or is in a plain sleep within a slot.

Two kinds of timers must go on although they may count the delay: that of a background task, and that of a holder which
may be polling. If one of those makes its task give up, the run halts, and the timer is not stored.

A method such as `start` also waits for the running steps. All other calls go on, so the only timeouts that pause are
those around it, or around a wait for a lock.
"""

from __future__ import annotations

from typing import NoReturn

from telha_queue.tasks.retry_classification import Retry
from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.deadlines import classify_timers, foreground
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.waiting import Waiting

_GAVE_UP = (
    "a background task has timed out while other tasks' steps were held back, so it may have given up too early. To "
    "have its timeout paused instead, run that task in the same asyncio.gather or TaskGroup as the others"
)


class Pauses:
    """The paused timers of one run."""

    def __init__(
        self, replay: OverlappingReplay, waiting: Waiting, branches: Branches, running: Running, admission: Admission
    ) -> None:
        self._replay, self._waiting, self._branches = replay, waiting, branches
        self._running, self._admission = running, admission
        self._paused: set[Event] = set()
        self._in_background: dict[int, Branch] = {}
        """The keys of the background timeouts that were due at the last update, with their tasks."""
        self._around_polls: set[Event] = set()
        """The deadlines of single holders that have run during their second or later sleep."""

    def update(self, requests: list[Request]) -> None:
        """Pause the timers that must not run now, and resume all others. `requests` are the admitted new calls.

        Raises Suspended if it halts the run.
        """
        running, admission, ready = self._running, self._admission, self._waiting.ready
        if self._in_background:
            self._halt_if_task_has_given_up()
        if not (self._waiting.events or admission.surpluses):
            return
        # A method such as `wait` takes time in any case, and a timeout may be what ends it.
        methods = [each.branch for each in requests if each.call.digest is None and not each.call.may_wait]
        if not (self._holds_all_back or (methods and running.functions)):
            self.resume_all()
            return
        if isinstance(next(iter(ready), None), Request):
            return  # that step is delivered next, so a whole batch that ends at once needs only one update
        deadlines, sleeps, background = classify_timers(self._waiting, self._branches, admission)
        busy = [each.branch for each in running.functions]
        if not running.is_draining:
            busy += (each.branch for each in requests if each.call.digest is not None or not running.functions)
            sleeps = {timer: task for timer, task in sleeps.items() if admission.is_in_slot(task)}
            busy += sleeps.values()
        if self._holds_all_back:
            self._in_background = {timer.key: task for timer, task in background.items() if timer in ready}
        else:
            deadlines = self._timeouts_behind(methods, deadlines)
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

    def _timeouts_behind(self, methods: list[Branch], deadlines: dict[Event, Branch]) -> dict[Event, Branch]:
        acquiring = (each.branch for each in self._branches.tasks.values() if each.branch.is_acquiring)
        delayed = self._branches.around([*methods, *acquiring])
        return {timer: task for timer, task in deadlines.items() if task in delayed and not timer.is_sleep}

    def _halt_if_task_has_given_up(self) -> None:
        """A client's task waits again after its timeout. One that ends or calls the flow has given up."""
        key, events = self._waiting.last_fired, self._replay.new_events
        task, self._in_background = self._in_background.get(key), {}
        if task is None or key not in events:  # a timeout that has interrupted a running step is stored with that
            return
        if task.id not in self._branches.tasks or task in foreground(self._waiting, self._branches):
            del events[events.index(key) :]
            self._halt(Retry(_GAVE_UP))

    def _halt_if_poll_has_expired(self, deadlines: dict[Event, Branch], sleeps: dict[Event, Branch]) -> None:
        """A holder that alternates steps and sleeps may be polling for one that is held back."""
        around = self._branches.around
        self._around_polls.intersection_update(deadlines)
        if pollers := [task for timer, task in sleeps.items() if timer.calls_at_last_sleep is not None]:
            owners = around(pollers) - around(self._admission.held_back())  # the latter belong to the whole batch
            self._around_polls.update(timer for timer, task in deadlines.items() if task in owners)
        if any(each in self._waiting.ready for each in self._around_polls):
            self._halt(self._admission.polled_too_long())

    def _halt(self, reason: Exception) -> NoReturn:
        self._replay.stores_events = False  # the running steps are still stored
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
