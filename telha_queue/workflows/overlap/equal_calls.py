"""Refuses equal calls whose order is not fixed, because nothing else would tell them apart."""

from __future__ import annotations

from telha_queue.workflows.inputs import uncompared_types
from telha_queue.workflows.overlap.calls import FlowCall
from telha_queue.workflows.replay import InvalidStep, StepMismatch

TELL_APART = "pass the item, or the round of a loop, as an argument of the step, or give the steps different names"


def equal_calls(call: FlowCall) -> InvalidStep:
    """Return the error for calls in progress together. They may differ only in objects that their digest omits."""
    remedy = TELL_APART
    if call.arguments is not None and (types := uncompared_types(call.arguments)):
        remedy = (
            f"values of type {' and '.join(types)} are not compared, so if the calls differ in one, pass str(...) of "
            f"it or its id. Otherwise, {remedy}"
        )
    return InvalidStep(
        f"step {call.name!r} is called with the same arguments from different asyncio tasks, "
        f"so a retry could exchange the values; {remedy}"
    )


def lost_order(call: FlowCall) -> StepMismatch:
    """Return the error for a repeated call without arguments, in a replay that has left the stored order."""
    return StepMismatch(
        f"the workflow's calls are in another order than before, and step {call.name!r} is stored several times "
        f"without arguments, so it could receive another item's value; do I/O only inside steps, or {TELL_APART}"
    )
