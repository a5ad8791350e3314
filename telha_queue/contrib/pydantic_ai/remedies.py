"""What the errors about an agent's steps advise. The usual advice assumes that the user has written the call."""

from __future__ import annotations

from functools import cache

from pydantic_ai import durable_exec as engine

from telha_queue.contrib.pydantic_ai.toolsets import FORWARDER_ID
from telha_queue.workflows.remedies import Remedies


def opt_out_of(operation_id: engine.DurableOperationId) -> str | None:
    """Say how to run a tool as workflow code. The library does not allow that for the other operations."""
    match operation_id:
        case engine.ToolsetCallToolId(toolset_id=toolset_id) if toolset_id == FORWARDER_ID:
            return "give the tool durable=False, or use TelhaDurability(all_toolsets=False)"
        case engine.ToolsetCallToolId(toolset_kind="function"):
            return "make the tool async and give it durable=False"
    return None


def or_opt_out(remedy: str, opt_out: str | None) -> str:
    """Add the opt-out, if there is one, to another remedy."""
    return remedy if opt_out is None else f"{remedy}. To run the tool again in each replay instead, {opt_out}"


@cache
def remedies_for(*, is_tool: bool, opt_out: str | None) -> Remedies:
    """Return the advice about one operation of a run."""
    other_path = (
        "If its prompt has changed, restore that. If the run depends on state that a tool changes, such as deps, "
        "give that tool durable=False, or for a toolset added later use TelhaDurability(all_toolsets=False)"
    )
    too_large = "store it elsewhere and return a reference, or raise that limit" if is_tool else "raise that limit"
    return Remedies(
        mismatch=f"restore the agent's earlier name and tools, and declare a new run with flow.added. {other_path}",
        nested=or_opt_out("this code runs inside a step, so call the flow in a hook or in the workflow", opt_out),
        too_large=or_opt_out(too_large, opt_out),
    )
