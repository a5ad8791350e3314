"""Holds each branch to its own stored steps after a gap, where the order among the branches is only a preference.

A retried step does not end where its error did, so the branches that wait for it may go on in another order, or with
other work. A replay cannot tell that from I/O outside steps, or from a deploy. It therefore applies two rules:

- A branch does not receive a step that it has passed, because the value may be older than what it has done since.
- A branch does not run a new step while one of its stored steps has that name, because that could repeat the work.

A loop passes no step by taking its stored items in another order, or by adding a round. Unordered calls are exempt from
both rules, and so are the steps of a cancelled task, which the withdrawn error may have caused.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from telha_queue.workflows.overlap.calls import FlowCall, Request
from telha_queue.workflows.overlap.journal import Journal
from telha_queue.workflows.replay import StepMismatch
from telha_queue.workflows.steps import Step


class OwnSteps:
    """Records the steps that branches pass, and finds the calls that the rules forbid."""

    def __init__(self, journal: Journal) -> None:
        self._journal = journal

    def on_overtaking(self, request: Request, step: Step, earlier: Sequence[Step]) -> None:
        """Record that a call receives a step before some earlier ones of that step's branch."""
        if request.call.caller != step.caller or request.is_unordered or self._journal.is_strict:
            return
        if self._journal.is_reordered and any(each.name == step.name for each in earlier):
            return  # other branches may have supplied its items in another order
        if self._is_further_round(request.call):  # an earlier retry may have added it
            earlier = [each for each in earlier if each.lease == step.lease]
        self._journal.passed.update(each.number for each in earlier if not each.cancelling)

    def admit(self, requests: Iterable[Request]) -> list[Request]:
        """Return the new calls that may begin, and record that they pass the remaining steps of their branches."""
        admitted, remaining = [], self._by_caller()
        for request in requests:
            steps = [] if request.is_unordered else remaining[request.call.caller]
            if any(each.name == request.call.name for each in steps):
                continue
            admitted.append(request)
            if not self._is_further_round(request.call):
                self._journal.passed.update(each.number for each in steps)
        return admitted

    def _is_further_round(self, call: FlowCall) -> bool:
        return (call.caller, call.name) in self._journal.received

    def namesake(self, call: FlowCall) -> Step | None:
        """Return the stored step that keeps a call from beginning."""
        return next((each for each in self._by_caller()[call.caller] if each.name == call.name), None)

    def _by_caller(self) -> defaultdict[int, list[Step]]:
        steps = defaultdict(list)
        for step in self._journal.steps():
            if not step.cancelling:
                steps[step.caller].append(step)
        return steps


def differs_in_retry(call: FlowCall, step: Step) -> StepMismatch:
    """Return the error for a call that the rules forbid."""
    return StepMismatch(
        f"after the retry of a failed step, a task calls {call.name!r} with other arguments or at another point than "
        f"when it stored step {step.number}. If that task depends on the retried step, retry with "
        f"from_step={step.number} to run that step and the later ones again. If it may take its items in any order, "
        f"declare the workflow with unordered_branches=True"
    )
