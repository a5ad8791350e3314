"""Finds the waiting call to which a stored step belongs."""

from __future__ import annotations

from collections.abc import Container, Hashable

from telha_queue.workflows.overlap.calls import MAIN_ID, FlowCall, Request
from telha_queue.workflows.overlap.journal import Journal, key_of
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.steps import Step


class Matching:
    """Compares stored steps with the waiting calls. `tasks` has the ids of the branches that have not ended."""

    def __init__(self, journal: Journal, waiting: Waiting, tasks: Container[int]) -> None:
        self._journal, self._waiting, self._tasks = journal, waiting, tasks

    def equal_call(self, key: Hashable, step: Step) -> Request | None:
        """Return the call with a step's name and arguments that may take it."""
        for request in self._waiting.requests.get(key, ()):
            if request in self._waiting.new and self._belongs_to(step, request):
                return request
        return None

    def _belongs_to(self, step: Step, request: Request) -> bool:
        """A step goes to an equal call of another branch only if it is known not to be one of several."""
        call = request.call
        if step.caller in (call.caller, 0):
            return True
        if step.alike or call.is_alike or any(each.caller == call.caller for each in self._journal.steps(call.key)):
            return False
        return call.has_arguments or step.caller not in self._tasks

    def call_instead_of(self, step: Step) -> Request | None:
        """Return the other call that a step's own branch is making."""
        for request in self._waiting.new:
            is_exempt = self._journal.has_unordered_branches and request.is_unordered
            if request.call.caller == step.caller and not is_exempt and not self._has_step_of_other(request):
                return request
        return None

    def _has_step_of_other(self, request: Request) -> bool:
        """Whether a call has been stored for another branch, as when a pool shares out its items differently."""
        steps = self._journal.steps(request.call.key)
        return any(each.caller != request.call.caller and self._belongs_to(each, request) for each in steps)

    def doubtful_step(self, call: FlowCall) -> Step | None:
        """After a stall, return the first step whose work a call could repeat, because no other task will take it."""
        for step in self._journal.steps():
            is_orphan = step.caller not in self._tasks and step.caller != MAIN_ID
            is_same_work = key_of(step) == call.key or (step.name == call.name and is_orphan)
            if step.caller and (step.caller == call.caller or is_same_work):
                return step
        return None

    def changed_after_gap(self, step: Step) -> Request | None:
        """Return the call of the next step with another input, if a deploy must be the cause, and not the retry.

        The mere absence of the error can give another item to a loop, or to a task that began later.
        """
        journal = self._journal
        if not journal.is_retrying or journal.may_have_diverged or journal.rounds[step.caller, step.name] > 1:
            return None
        request = self.call_instead_of(step)
        return request if request and may_replace(request, step) and not request.branch.began_past_gap else None


def may_replace(request: Request, step: Step) -> bool:
    """Whether `flow.changed` can apply to a call. It does not apply to a keyed call, or to another step."""
    call = request.call
    return not request.is_unordered and (call.name, call.digest is None) == (step.name, step.type != "step")
