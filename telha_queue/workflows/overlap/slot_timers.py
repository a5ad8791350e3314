"""Chooses the timers that `pauses` must pause for the holders of a semaphore, while `admission` has a surplus.

A holder is *busy* if its slot has a step in progress or a plain sleep. Any other is either held back, or may be waiting
for one that is. The timers in its slot are paused, and so are the timeouts around it.

A sleep is *plain* unless it may be a deadline or a poll. It may be a deadline if its task has a child. A task that
begins with a sleep does not count as a child, and its sleep belongs to its creator, as in a race. A second sleep
without a call in between may be a poll.
"""

from __future__ import annotations

from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event
from telha_queue.workflows.overlap.waiting import Waiting

Timers = dict[Event, Branch]
"""Each with the task that it belongs to."""


class SlotTimers:
    """Each method requires that the workflow's tasks are idle."""

    def __init__(self, waiting: Waiting, branches: Branches, admission: Admission) -> None:
        self._waiting, self._branches, self._admission = waiting, branches, admission
        self._around_polls: set[Event] = set()
        """The timers of single holders that have run during their second or later sleep."""

    def update(self, in_steps: list[Branch]) -> set[Event]:
        """Return the timers to pause, given the tasks with a step in progress. Also sets `Admission.stuck_at`."""
        admission, around = self._admission, self._branches.around
        sleeps, others = self._classify()
        busy = [*in_steps, *sleeps.values()]
        admission.record_busy(busy)
        self._around_polls.intersection_update(others)
        if not others:
            return set()
        if pollers := [task for timer, task in sleeps.items() if timer.follows_a_sleep]:
            owners = around(pollers) - around(admission.held_back())  # the latter belong to the whole batch
            self._around_polls.update(timer for timer, task in others.items() if task in owners)
        idle, around_busy = admission.idle_holders(busy), around(busy)
        around_idle = around(idle) - around_busy
        in_slots = {timer for timer, task in others.items() if not idle.isdisjoint(task.lineage())}
        return {
            timer
            for timer, task in others.items()
            if (timer in in_slots and task not in around_busy) or (task in around_idle and not timer.is_sleep)
        }

    @property
    def has_poll_expired(self) -> bool:
        """A holder that alternates steps and sleeps may be polling for one that is held back, and must not time out."""
        return any(each in self._waiting.ready for each in self._around_polls)

    def _classify(self) -> tuple[Timers, Timers]:
        """Return the plain sleeps within slots, and all other timers."""
        others = {each: each.starter for each in self._waiting.timers() if each.starter is not None}
        sleeps = {timer: task for timer, task in others.items() if timer.is_sleep and self._admission.is_in_slot(task)}
        if not sleeps:
            return sleeps, others
        tasks = [each.branch for each in self._branches.tasks.values() if self._admission.is_in_slot(each.branch)]
        beginners = {task for timer, task in sleeps.items() if not (timer.follows_a_sleep or task.calls_ended)}
        beginners.difference_update(each.parent for each in tasks)
        parents = {each.parent for each in tasks if each not in beginners}.intersection(tasks)
        for timer, task in [*sleeps.items()]:
            owner = task.parent if task in beginners and task.parent is not None else task
            if owner in parents or timer.calls_at_last_sleep == task.calls_ended:
                others[timer] = owner
                del sleeps[timer]
            else:
                del others[timer]
        return sleeps, others
