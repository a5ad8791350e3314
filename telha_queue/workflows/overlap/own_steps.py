"""Checks each branch's calls against its own stored steps, after the gap that a retried step has left in the order.

A retried step does not end where its error did, so other branches may go on in another order, or with other work. A
replay cannot tell that from I/O outside steps, or from a deploy. A branch *skips* a stored step if it begins or replays
another step first. Two rules apply:

- A new step does not begin while a stored step of its branch has its name, because it could repeat that work. The same
  holds for the steps of any branch that has skipped one or has ended, because the ids of tasks may have shifted.
  Once branches have exchanged steps of that name, as in a pool, a step's caller says nothing, and this rule is off.
- A branch does not receive the value of a step that it has skipped, which may be older than what it has done since.

Unordered calls are exempt. So are the steps that a task called while it was being cancelled, perhaps by that error.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from telha_queue.workflows.overlap.calls import MAIN_ID, FlowCall, Request
from telha_queue.workflows.overlap.journal import Journal
from telha_queue.workflows.replay import StepMismatch
from telha_queue.workflows.steps import Step


class OwnSteps:
    """Records the steps that branches skip, and finds the calls that the rules forbid."""

    def __init__(self, journal: Journal) -> None:
        self._journal = journal

    def on_overtaking(self, request: Request, step: Step, overtaken: Sequence[Step]) -> None:
        """Record that a call receives a stored step before some earlier ones."""
        if request.call.caller != step.caller or request.is_unordered or self._journal.is_strict:
            return
        own = [each for each in overtaken if each.caller == step.caller and not each.cancelling]
        if self._journal.may_have_diverged and any(each.name == step.name for each in own):
            return  # it is a loop, to which other branches have supplied the same items in another order
        for each in own:
            self._skip(each, for_new_step=each.lease != step.lease)  # new in the retry that has stored it

    def admit(self, requests: Iterable[Request]) -> list[Request]:
        """Return the new calls that may begin, and mark the remaining steps of their branches as skipped."""
        by_caller, abandoned_names = defaultdict(list), set()
        for step in self._remaining():
            by_caller[step.caller].append(step)
            if step.caller in self._journal.departed:
                abandoned_names.add(step.name)
        admitted = []
        for request in requests:
            if not request.is_unordered:
                name, own = request.call.name, by_caller[request.call.caller]
                is_abandoned = name in abandoned_names and request.call.caller != MAIN_ID  # that id never shifts
                if (is_abandoned or any(each.name == name for each in own)) and name not in self._journal.shared_names:
                    continue
                for each in own:
                    self._skip(each, for_new_step=True)
                    abandoned_names.add(each.name)
            admitted.append(request)
        return admitted

    def _skip(self, step: Step, *, for_new_step: bool) -> None:
        """A consumer may run new steps before its last one. If that has no value, it is simply not repeated."""
        self._journal.departed.add(step.caller)
        has_outcome = step.exception is not None or step.value not in (b"", b"null")
        if has_outcome or not for_new_step:
            self._journal.stale.add(step.number)

    def conflicting_step(self, call: FlowCall) -> Step | None:
        """Return the stored step that keeps a call from beginning."""
        callers = {call.caller, *self._journal.departed}
        return next((each for each in self._remaining() if each.name == call.name and each.caller in callers), None)

    def is_in_loop(self, step: Step) -> bool:
        """Whether the branch of a step has stored another with that name."""
        alike = (each for each in self._journal.steps() if (each.caller, each.name) == (step.caller, step.name))
        return (step.caller, step.name) in self._journal.received or any(each is not step for each in alike)

    def _remaining(self) -> Iterator[Step]:
        return (each for each in self._journal.steps() if not each.cancelling)


def differs_in_retry(call: FlowCall, step: Step) -> StepMismatch:
    """Return the error for a call that the rules forbid."""
    return StepMismatch(
        f"after the retry of a failed step, the arguments or the order of a task's calls have changed, so "
        f"{call.name!r} does not match stored step {step.number}. If the order does not matter, declare the workflow "
        f"with unordered_branches=True; a call with changed arguments then runs as a new step. Otherwise, once the "
        f"job is dead, retry it with from_step={step.number}, which repeats that step and all later ones"
    )
