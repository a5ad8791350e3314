"""Adapter for the official MCP SDK. Only this module imports the SDK, because its API changes often."""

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

from telha_queue._internal.version import __version__
from telha_queue.errors import InvalidArgument, JobError, PermissionDenied, Unauthenticated
from telha_queue.server.access import Permission
from telha_queue.server.http import json_body
from telha_queue.server.http.auth import session_of
from telha_queue.server.http.json_body import Role
from telha_queue.server.http.models import violations_text
from telha_queue.server.http.request_guard import replay_body
from telha_queue.server.mcp.tools import INSTRUCTIONS, Tool, allowed_tools
from telha_queue.server.session import Session

_log = logging.getLogger(__name__)
Context = ServerRequestContext[Any, Any]


def make_service(session_of_call: Callable[[Context], Session]) -> Server[Any]:
    """Build an MCP server that looks up the caller's session on every call."""

    async def list_tools(context: Context, params: Any) -> types.ListToolsResult:
        session = await anyio.to_thread.run_sync(session_of_call, context)
        tools = allowed_tools(session.principal)
        # The list depends on the caller's permissions, so shared caches must not store it.
        return types.ListToolsResult(tools=[_tool_definition(*item) for item in tools.items()], cache_scope="private")

    async def call_tool(context: Context, params: types.CallToolRequestParams) -> types.CallToolResult:
        try:
            result = await anyio.to_thread.run_sync(
                lambda: _run(session_of_call(context), params.name, params.arguments or {})
            )
        except JobError as error:
            text = json.dumps({"error": type(error).__name__, "message": str(error)})
            return types.CallToolResult(content=[types.TextContent(text=text)], is_error=True)
        return types.CallToolResult(content=[types.TextContent(text=json.dumps(result))], structured_content=result)

    return Server(
        "telha-queue",
        version=__version__,
        instructions=INSTRUCTIONS,
        on_list_tools=list_tools,
        on_call_tool=call_tool,
    )


class McpEndpoint:
    """Stateless ASGI application for /mcp and /mcp/full, with JSON responses."""

    def __init__(self) -> None:
        service = make_service(_http_session)
        self._sessions = StreamableHTTPSessionManager(service, json_response=True, stateless=True)

    def running(self) -> AbstractAsyncContextManager[None]:
        """Return a context manager that must be active while requests are served."""
        return self._sessions.run()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle a request. Raises Unauthenticated before parsing the body, and InvalidArgument."""
        request = Request(scope, receive)
        await request.app.state.auth.session_async(request)
        body = await anyio.to_thread.run_sync(_bounded_message, await request.body())
        await self._sessions.handle_request(scope, replay_body(body, receive), send)


async def serve_pipe(session: Session) -> None:
    """Serve MCP on standard input and output until end of input."""
    service = make_service(lambda context: session)
    async with stdio_server() as (incoming, outgoing):
        await service.run(incoming, outgoing, service.create_initialization_options())


def _bounded_message(body: bytes) -> bytes:
    """Return a message that the SDK can parse in little memory. A client's icons can be large, and are not needed."""
    try:
        message = json_body.parse(body, lambda path: Role.IGNORED if path[-1] == "icons" else Role.FIELD)
    except InvalidArgument:
        raise
    except ValueError:
        return b""  # The SDK responds with JSON-RPC's parse error.
    return json.dumps([] if isinstance(message, list) else message).encode()  # It rejects any batch.


def _http_session(context: Context) -> Session:
    request = context.request
    if not isinstance(request, Request):
        raise Unauthenticated("the MCP call has no HTTP request to authenticate")
    return session_of(request)


def _run(session: Session, name: str, arguments: dict[str, Any]) -> dict[str, Any]:
    tool = allowed_tools(session.principal).get(name)
    if tool is None:
        raise PermissionDenied("the tool is unknown or not permitted; tools/list returns the available tools")
    try:
        args = tool.input_model.model_validate(arguments)
    except ValidationError as error:
        raise InvalidArgument(violations_text(error.errors())) from None
    return tool.run(session, args)


def _tool_definition(name: str, tool: Tool) -> types.Tool:
    return types.Tool(
        name=name,
        description=tool.description,
        input_schema=tool.input_model.model_json_schema(),
        annotations=types.ToolAnnotations(
            read_only_hint=tool.permission is Permission.READ, destructive_hint=False, open_world_hint=False
        ),
    )
