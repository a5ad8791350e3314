"""Makes steps of the calls of *late* toolsets, which the library does not wrap.

It wraps only the function, MCP and dynamic toolsets that an agent has when it is constructed. All others are late:
those of a decorator, a run, an override or a capability's wrapper, and custom classes.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from pydantic_ai import AbstractToolset, FunctionToolset, RunContext, ToolsetTool, WrapperToolset
from pydantic_ai.capabilities import AbstractCapability, CapabilityOrdering

from telha_queue.contrib.pydantic_ai.runs import Runs, flow_between_steps

Visitor = Callable[[AbstractToolset[Any]], AbstractToolset[Any]]

FORWARDER_ID = "telha-queue: late toolsets"


class Forwarder(FunctionToolset[Any]):
    """Passes each call to the toolset that the tool names.

    Once the library has wrapped it, a late call is stored in the same way as any other, with every kind of outcome.
    """

    def __init__(self) -> None:
        super().__init__(id=FORWARDER_ID)

    async def call_tool(
        self, name: str, tool_args: dict[str, Any], ctx: RunContext[Any], tool: ToolsetTool[Any]
    ) -> Any:
        assert isinstance(tool, _ForwardedTool)
        return await tool.toolset.call_tool(name, tool_args, ctx, tool.original)


@dataclass(kw_only=True)
class _ForwardedTool(ToolsetTool[Any]):
    original: ToolsetTool[Any]


@dataclass
class LateToolset(WrapperToolset[Any]):
    """Only the calls are steps. Connecting and listing the tools remain workflow code."""

    durable_forwarder: AbstractToolset[Any]

    # A user's wrapper finds this object in place of its own toolset, and may use that one's attributes.

    @property
    def id(self) -> str | None:
        return self.wrapped.id

    def __setattr__(self, name: str, value: Any) -> None:
        if name in ("wrapped", "durable_forwarder"):
            super().__setattr__(name, value)
        else:
            setattr(self.wrapped, name, value)

    def __getattr__(self, name: str) -> Any:
        if name == "wrapped":  # it is not yet set while the object is being copied
            raise AttributeError(name)
        return getattr(self.wrapped, name)

    async def call_tool(
        self, name: str, tool_args: dict[str, Any], ctx: RunContext[Any], tool: ToolsetTool[Any]
    ) -> Any:
        if not _is_step(name, ctx, tool):
            return await self.wrapped.call_tool(name, tool_args, ctx, tool)
        forwarded = _ForwardedTool(
            toolset=self.wrapped,
            tool_def=tool.tool_def,
            max_retries=tool.max_retries,
            args_validator=tool.args_validator,
            original=tool,
        )
        return await self.durable_forwarder.call_tool(name, tool_args, ctx, forwarded)

    def visit_and_replace(self, visitor: Visitor) -> AbstractToolset[Any]:
        return self  # like the library's durable wrappers, so that no leaf is wrapped twice


def _is_step(name: str, context: RunContext[Any], tool: ToolsetTool[Any]) -> bool:
    if (flow := flow_between_steps()) is None or (run := Runs.of(flow).by_id.get(context.run_id)) is None:
        return False
    run.reached_calls.add((context.run_step, context.tool_call_id))
    if tool.tool_def.durable is False or run.has_late_steps is False:
        return False
    # The next request can be stored without this call: by release 0.6.0, or while the tool had `durable=False`.
    # A new step would then not match the stored ones that follow.
    call = run.upcoming_key(name, context.run_step, context.tool_call_id)
    next_request = run.request_key(context.run_step + 1)
    return flow._replay.has_stored(call.identity) or not flow._replay.has_stored(next_request.identity)


def leaves_of(toolset: AbstractToolset[Any]) -> list[AbstractToolset[Any]]:
    """Return the toolsets in a tree that implement their own tools."""
    leaves: list[AbstractToolset[Any]] = []
    toolset.apply(leaves.append)
    return leaves


class OuterToolsets(AbstractCapability[Any]):
    """Wraps the toolsets that other capabilities add in `get_wrapper_toolset`.

    `TelhaDurability` does not see them, because it is the innermost capability.
    """

    def __init__(self, wrap: Visitor) -> None:
        self._wrap = wrap

    @classmethod
    def get_serialization_name(cls) -> None:
        return None

    def get_ordering(self) -> CapabilityOrdering:
        return CapabilityOrdering(position="outermost")

    def get_wrapper_toolset(self, toolset: AbstractToolset[Any]) -> AbstractToolset[Any] | None:
        if (flow := flow_between_steps()) is None:
            return None
        # A visit copies each wrapper, which a custom one need not support, so it is avoided if nothing was added.
        inner = {id(leaf) for leaf in Runs.of(flow).inner_leaves}
        is_covered = all(id(leaf) in inner for leaf in leaves_of(toolset))
        return None if is_covered else toolset.visit_and_replace(self._wrap)
