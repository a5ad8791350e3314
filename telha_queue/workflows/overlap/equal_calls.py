"""Refuses equal calls that are in progress together. Only the order of their tasks would tell them apart."""

from __future__ import annotations

from telha_queue.workflows.inputs import uncompared_types
from telha_queue.workflows.overlap.calls import FlowCall
from telha_queue.workflows.replay import InvalidStep

TELL_APART = "pass the item, or the round of a loop, as an argument of the step, or give the steps different names"


def equal_calls(call: FlowCall) -> InvalidStep:
    """Return the error for such a call. The calls may differ only in objects that their digest omits."""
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
