"""Every way to give an agent the tool `act`, and a model that calls it.

Stored queues in tests/compat/ hold runs of these agents, so their names and call ids must not change.
"""

import sys
from contextlib import nullcontext
from pathlib import Path

import pytest
from pydantic import TypeAdapter
from pydantic_ai import (
    AbstractToolset,
    Agent,
    CombinedToolset,
    FunctionToolset,
    ModelResponse,
    TextPart,
    Tool,
    ToolCallPart,
    ToolsetTool,
)
from pydantic_ai.capabilities import AbstractCapability, Toolset
from pydantic_ai.models.function import FunctionModel
from pydantic_ai.toolsets import DynamicToolset

from telha_queue.contrib.pydantic_ai import TelhaDurability

EARLY_KINDS = ["constructor", "dynamic", "capability"]
LATE_KINDS = ["decorator", "run", "override", "run capability", "capability wrapper", "custom class"]
MCP_KINDS = ["mcp", "run mcp"]


class Custom(AbstractToolset):
    id = "custom"

    def __init__(self, function, **options):
        self.tool = Tool(function, **options)

    async def get_tools(self, ctx):
        validator = TypeAdapter(dict[str, str]).validator
        return {"act": ToolsetTool(toolset=self, tool_def=self.tool.tool_def, max_retries=1, args_validator=validator)}

    async def call_tool(self, name, tool_args, ctx, tool):
        return await self.tool.function(ctx, **tool_args)


class Adding(AbstractCapability):
    def __init__(self, toolset):
        self.toolset = toolset

    def get_wrapper_toolset(self, toolset):
        return CombinedToolset([toolset, self.toolset])


def mcp_toolset(ledger):
    """Return the toolset of a server that records its calls in a file."""
    transports = pytest.importorskip("fastmcp.client.transports")
    from pydantic_ai.mcp import MCPToolset

    arguments = [str(Path(__file__).with_name("mcp_server.py")), str(ledger)]
    transport = transports.StdioTransport(sys.executable, arguments, keep_alive=False, log_file=Path(f"{ledger}.log"))
    return MCPToolset(transport, id="shop", init_timeout=100)


def calling(turns, effects):
    """Return a model that calls `act` with each word of each turn, and then answers with all that it has received."""

    async def respond(messages, info):
        effects.append("request")
        turn = sum(isinstance(each, ModelResponse) for each in messages)
        if turn < len(turns):
            calls = enumerate(turns[turn].split())
            return ModelResponse([ToolCallPart("act", {"how": how}, f"call_{turn}_{index}") for index, how in calls])
        parts = [part for message in messages if not isinstance(message, ModelResponse) for part in message.parts]
        return ModelResponse([TextPart(" ".join(each.content for each in parts if isinstance(each.content, str)))])

    return FunctionModel(respond)


def runner(kind, model, act, *, capabilities=(), durability=None, durable=None, **agent_options):
    """Return a function like `Agent.run`. For an MCP kind, `act` is the toolset."""
    tool = None if kind in MCP_KINDS else Tool(act, name="act", durable=durable)
    toolset = act if tool is None else FunctionToolset([tool], id="shop")
    toolsets, capabilities, run_options = [], [*capabilities], {}
    match kind:
        case "constructor" | "mcp":
            toolsets = [toolset]
        case "dynamic":
            toolsets = [DynamicToolset(lambda ctx: toolset, id="dynamic")]
        case "custom class":
            toolsets = [Custom(act, name="act", durable=durable)]
        case "capability":
            capabilities.append(Toolset(toolset))
        case "capability wrapper":
            capabilities.append(Adding(toolset))
        case "run" | "run mcp":
            run_options = {"toolsets": [toolset]}
        case "run capability":
            run_options = {"capabilities": [Toolset(toolset)]}
    capabilities.append(durability or TelhaDurability())
    agent = Agent(model, name="shop", toolsets=toolsets, capabilities=capabilities, **agent_options)
    if kind == "decorator":
        agent.toolset(lambda ctx: toolset)
    overrides = {"override": {"toolsets": [toolset]}, "override of tools": {"tools": [tool]}}.get(kind)

    async def run(*args, **options):
        with agent.override(**overrides) if overrides else nullcontext():
            return await agent.run(*args, **run_options, **options)

    return run
