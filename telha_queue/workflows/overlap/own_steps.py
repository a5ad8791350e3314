"""The rule for a replay that has left the stored order: each task must still make its own stored calls first.

Only the order between tasks is given up. If a task does anything else, a new step could repeat the work of its stored
steps, or rely on work that they have undone. The new call therefore waits, and the run halts unless another task takes
those steps, as in a pool. Unordered calls are exempt.

A stored step ran before the retried one. It is therefore *outdated* if its call now comes after a wait that the retried
step may have ended: for another task, an `asyncio.Event`, a queue, or a timer during that step. A wait for a lock or
a semaphore is exempt, because the task could as well have acquired it first.
"""

from __future__ import annotations

from collections.abc import Container, Iterable

from telha_queue.workflows.overlap.calls import MAIN_ID, FlowCall, Request
from telha_queue.workflows.overlap.journal import Journal, key_of
from telha_queue.workflows.steps import Step


def abandoned_step(journal: Journal, requests: Iterable[Request]) -> Step | None:
    """After a gap, return the first step whose task has ended without it, or is making a new call instead.

    That step may depend on the failure, and so may anything else that the workflow has done since.
    """
    calling = {each.call.caller for each in requests if not each.is_unordered}
    steps = journal.owed_steps()
    return next((each for each in steps if each.caller in calling or each.caller in journal.ended), None)


def is_outdated(step: Step, request: Request) -> bool:
    """Whether a call now follows a step of a later run."""
    number, lease = request.follows
    return step.caller != 0 and step.number < number and step.lease != lease and not request.is_unordered


def doubtful_step(journal: Journal, call: FlowCall, tasks: Container[int]) -> Step | None:
    """After a stall, return the first step whose work a call could repeat, because no other task will take it."""
    for step in journal.steps():
        is_orphan = step.caller not in tasks and step.caller != MAIN_ID
        is_same_work = key_of(step) == call.key or (step.name == call.name and is_orphan)
        if step.caller and (step.caller == call.caller or is_same_work):
            return step
    return None
