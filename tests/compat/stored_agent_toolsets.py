"""Record one suspended agent for each kind of toolset: `python -m tests.compat.stored_agent_toolsets NAME`.

Release 0.6.0 wrote `stored/format_1_agent_toolsets`, in which the calls of late toolsets are not steps. Release 0.7.0
wrote `stored/format_1_agent_steps`, in which they are. Never regenerate them, or change these runs.

Each workflow has restarted, and has finished two runs, of which the second began with an approved call. A third run has
called the tool twice, and waits for an approval.
"""

import sys
import tempfile
from pathlib import Path

from pydantic_ai import Agent, DeferredToolRequests, DeferredToolResults, RunContext
from pydantic_ai.capabilities import HandleDeferredToolCalls, Hooks
from pydantic_ai.exceptions import ApprovalRequired

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from telha_queue.workflows import current_flow
from tests.compat.stored_queue import ACME, STORED, write_recording
from tests.contrib.pydantic_ai.toolset_kinds import EARLY_KINDS, LATE_KINDS, MCP_KINDS, calling, mcp_toolset, runner

KINDS = [*EARLY_KINDS, *LATE_KINDS, *MCP_KINDS]


def declare(app, requests, folder):
    """Return the workflow. Its models append to `requests`, and its tools to a file in `folder` for each kind."""
    writer, hooks = Agent("test", name="writer"), Hooks()

    @hooks.on.before_tool_execute
    async def require_approval(ctx, *, call, tool_def, args):
        if args["how"] in ("first", "last") and not ctx.tool_call_approved:
            raise ApprovalRequired
        return args

    async def approve(ctx, deferred):
        return deferred.build_results(approve_all=await current_flow().wait("approve", bool))

    @app.workflow
    async def resolve(flow: AsyncFlow, kind: str, has_restarted: bool = False) -> list[str]:
        if not has_restarted:
            await flow.restart(resolve.spec(kind, True))

        async def act(ctx: RunContext, how: str) -> str:
            with (folder / kind).open("a") as file:
                file.write(f"{how}\n")
            await writer.run("write", usage=ctx.usage)
            return how.upper()

        tool = mcp_toolset(folder / kind) if kind in MCP_KINDS else act
        options = {"capabilities": [hooks], "output_type": [str, DeferredToolRequests]}
        deferring = runner(kind, calling(["first"], requests), tool, **options)
        history = (await deferring("ask")).all_messages()
        approved = DeferredToolResults(approvals={"call_0_0": True})
        resumed = await deferring(message_history=history, deferred_tool_results=approved)
        await flow.step("between", int)
        handlers = [hooks, HandleDeferredToolCalls(handler=approve)]
        waiting = await runner(kind, calling(["a b", "last"], requests), tool, capabilities=handlers)("go")
        return [resumed.output, waiting.output]

    return resolve


def record(queue):
    with tempfile.TemporaryDirectory() as folder:
        resolve = declare(App("unused"), [], Path(folder))
        queue.enqueue_many(ACME, [resolve.spec(kind)._replace(idempotency_key=kind) for kind in KINDS])
        run_due(queue, [resolve.task])


if __name__ == "__main__":
    write_recording(STORED / sys.argv[1], record)
