"""Finds the waiting call to which a stored step belongs."""

from __future__ import annotations

from collections.abc import Container, Hashable

from telha_queue.workflows.overlap.calls import Request
from telha_queue.workflows.overlap.own_steps import is_outdated
from telha_queue.workflows.overlap.stretch import StretchReplay
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.steps import Step


class Matching:
    """Compares stored steps with the waiting calls. `tasks` has the ids of the branches that have not ended."""

    def __init__(self, replay: StretchReplay, waiting: Waiting, tasks: Container[int]) -> None:
        self._replay, self._journal, self._waiting, self._tasks = replay, replay.journal, waiting, tasks

    def equal_call(self, key: Hashable, step: Step) -> Request | None:
        """Return the call with a step's name and arguments that may take it."""
        for request in self._waiting.requests.get(key, ()):
            if request in self._waiting.new and self._belongs_to(step, request):
                return request
        return None

    def _belongs_to(self, step: Step, request: Request) -> bool:
        """A step goes to its own caller unless it is outdated, and to another only if it is not one of several."""
        call = request.call
        if step.caller in (call.caller, 0):
            # If steps follow the stretch, a retry has already accepted all its calls.
            is_undecided = self._journal.has_gap and self._replay.following_stretch is None
            return not (is_undecided and is_outdated(step, request))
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
