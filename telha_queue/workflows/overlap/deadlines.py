"""Tells which timers of a run limit a wait, and whose wait that is. `pauses` acts on the answer.

Every timer is a *deadline*, except a sleep that limits nothing. A sleep is a deadline if its task has a child. If a
task begins with a sleep, it does not count as a child, and the sleep belongs to its creator, as in a race. A holder's
second sleep without a call may be a poll, and so is also a deadline.

A task is in the *background* if it has not called the flow, is not waiting for a lock, and the workflow has not waited
for it. It may be a consumer that has no item yet, but also a client's task on which a step depends.
"""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.workflows.overlap.admission import Admission
from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event
from telha_queue.workflows.overlap.waiting import Waiting


class Timers(NamedTuple):
    """The timers of a run, each with the task that it belongs to."""

    deadlines: dict[Event, Branch]
    sleeps: dict[Event, Branch]
    """Those that limit nothing."""
    background: dict[Event, Branch]
    """The timeouts of background tasks."""


def classify_timers(waiting: Waiting, branches: Branches, admission: Admission) -> Timers:
    """Requires that the workflow's tasks are idle."""
    starters = {each: each.starter for each in waiting.timers() if each.starter is not None}
    tasks, in_foreground = [each.branch for each in branches.tasks.values()], foreground(waiting, branches)
    mere_timers = {task for timer, task in starters.items() if _begins_with(task, timer)}
    mere_timers.difference_update(each.parent for each in tasks)
    parents = {each.parent for each in tasks if each not in mere_timers}
    timers = Timers({}, {}, {})
    for timer, task in starters.items():
        owner = task.parent if task in mere_timers and task.parent is not None else task
        is_poll = timer.calls_at_last_sleep == task.calls_ended and admission.is_in_slot(task)
        if not timer.is_sleep:
            (timers.deadlines if task in in_foreground else timers.background)[timer] = task
        elif owner in parents or is_poll:
            timers.deadlines[timer] = owner
        else:
            timers.sleeps[timer] = task
    return timers


def foreground(waiting: Waiting, branches: Branches) -> set[Branch]:
    """Return the branches that are not in the background."""
    tasks = branches.tasks.values()
    active = (each.branch for each in tasks if each.branch.calls_ended or each.branch.is_acquiring)
    found = branches.around([branches.main, *active, *(each.branch for each in waiting)])
    for task in tasks:  # creators come first
        if not found.isdisjoint(task.awaiters):
            found.add(task.branch)
    return found


def _begins_with(task: Branch, timer: Event) -> bool:
    return timer.is_sleep and timer.calls_at_last_sleep is None and not task.calls_ended
