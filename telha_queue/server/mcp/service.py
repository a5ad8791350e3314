"""The tools by the official SDK. The only module that knows it: its major versions move fast."""

from __future__ import annotations

import json
import logging
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from typing import Any

import anyio.to_thread
import mcp_types as types
from mcp.server import Server, ServerRequestContext
from mcp.server.stdio import stdio_server
from mcp.server.streamable_http_manager import StreamableHTTPSessionManager
from pydantic import ValidationError
from starlette.requests import Request
from starlette.types import Receive, Scope, Send

from telha_queue import __version__
from telha_queue.errors import InvalidArgument, JobError, PermissionDenied, Unauthenticated
from telha_queue.server.http.auth import session_of
from telha_queue.server.mcp.tools import INSTRUCTIONS, Tool, tools_of
from telha_queue.server.session import Session

_log = logging.getLogger(__name__)
Context = ServerRequestContext[Any, Any]


def service_of(session_of_call: Callable[[Context], Session]) -> Server[Any]:
    """A service that asks of each call at whose desk it is."""

    async def list_tools(context: Context, params: Any) -> types.ListToolsResult:
        tools = tools_of(session_of_call(context).principal)
        # What is listed depends on who asks, so nobody may keep it for others.
        return types.ListToolsResult(tools=[_described(*named) for named in tools.items()], cache_scope="private")

    async def call_tool(context: Context, params: types.CallToolRequestParams) -> types.CallToolResult:
        try:
            answer = await anyio.to_thread.run_sync(_run, session_of_call(context), params.name, params.arguments or {})
        except JobError as error:
            text = json.dumps({"error": type(error).__name__, "message": str(error)})
            return types.CallToolResult(content=[types.TextContent(text=text)], is_error=True)
        return types.CallToolResult(content=[types.TextContent(text=json.dumps(answer))], structured_content=answer)

    return Server(
        "telha-queue",
        version=__version__,
        instructions=INSTRUCTIONS,
        on_list_tools=list_tools,
        on_call_tool=call_tool,
    )


class McpEndpoint:
    """An application for /mcp: each request stands for itself, and is answered in JSON."""

    def __init__(self) -> None:
        service = service_of(_caller)
        self._sessions = StreamableHTTPSessionManager(service, json_response=True, stateless=True)

    def running(self) -> AbstractAsyncContextManager[None]:
        """What it needs around it while it is asked."""
        return self._sessions.run()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer, or raise Unauthenticated before anything is read."""
        session_of(Request(scope))
        await self._sessions.handle_request(scope, receive, send)


async def serve_pipe(session: Session) -> None:
    """Answer on standard input and output, until the input ends."""
    service = service_of(lambda context: session)
    async with stdio_server() as (incoming, outgoing):
        await service.run(incoming, outgoing, service.create_initialization_options())


def _caller(context: Context) -> Session:
    request = context.request
    if not isinstance(request, Request):
        raise Unauthenticated("this call came by no request")
    return session_of(request)


def _run(session: Session, name: str, arguments: dict[str, Any]) -> dict[str, Any]:
    tool = tools_of(session.principal).get(name)
    if tool is None:
        raise PermissionDenied("there is no such tool for you")
    try:
        given = tool.takes.model_validate(arguments)
    except ValidationError as error:
        found = "; ".join(f"{'.'.join(map(str, one['loc']))}: {one['msg']}" for one in error.errors()[:5])
        raise InvalidArgument(found) from None
    return tool.run(session, given)


def _described(name: str, tool: Tool) -> types.Tool:
    return types.Tool(
        name=name,
        description=tool.description,
        input_schema=tool.takes.model_json_schema(),
        annotations=types.ToolAnnotations(
            read_only_hint=tool.permission.value.startswith("read"), destructive_hint=False, open_world_hint=False
        ),
    )
