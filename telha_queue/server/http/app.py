"""The ASGI application: routes, lifespan and exception handlers.

It is a Starlette application with FastAPI's routes. The class `FastAPI` adds layers that no route uses to each request.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import cache
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from fastapi.openapi.utils import get_openapi
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse
from starlette.routing import Route

from telha_queue._internal.version import __version__
from telha_queue.errors import JobError
from telha_queue.server.address import Exposure
from telha_queue.server.http import (
    bulk,
    enqueue,
    erase,
    health,
    limits,
    output,
    queue,
    schedules,
    work_items,
    workers,
    workflows,
)
from telha_queue.server.http.auth import Authenticator
from telha_queue.server.http.errors import error_response, job_error_response
from telha_queue.server.http.methods import MethodMiddleware, on_unrouted_method
from telha_queue.server.http.proxy import prefix_of
from telha_queue.server.http.threads import RequestThreads
from telha_queue.server.pages.site import Site
from telha_queue.server.session import SessionFactory
from telha_queue.server.settings import ServerSettings

if TYPE_CHECKING:
    from telha_queue.server.mcp.service import McpEndpoint

_DESCRIPTION = """Enqueue, inspect and manage jobs. Use gRPC to lease and complete them.

Send a token in the header `Authorization: Bearer ...`. All error responses use the `Refusal` schema."""
_API_MODULES = enqueue, work_items, output, workflows, bulk, queue, erase, limits, workers, schedules
"""Routes are tried in order, so those of the most frequent requests come first."""
_API_ROUTES = [route for module in _API_MODULES for route in module.router.routes]


def make_app(sessions: SessionFactory, exposure: Exposure, settings: ServerSettings) -> Starlette:
    """Build the application. Routes obtain the caller's session from `session_of`."""
    site = Site(sessions, settings.workers)
    mcp_endpoint = _load_mcp_endpoint()
    threads = RequestThreads()
    routes = [*_API_ROUTES, *health.ROUTES, Route("/openapi.json", _openapi)]
    if mcp_endpoint is not None:
        routes += (Route(path, mcp_endpoint, methods=["POST"]) for path in ("/mcp", "/mcp/full"))
    app = Starlette(routes=[*routes, *site.routes()], lifespan=lambda _: _lifespan(site, mcp_endpoint, threads))
    app.state.threads = threads
    app.state.auth = Authenticator(sessions, exposure, threads)
    app.state.site = site
    app.state.settings = settings
    app.state.streams = output.OutputStreams(settings.max_connections)
    app.add_middleware(MethodMiddleware)
    app.add_exception_handler(HTTPStatus.METHOD_NOT_ALLOWED, on_unrouted_method)
    app.add_exception_handler(JobError, _on_job_error)
    app.add_exception_handler(HTTPException, _on_http_error)
    app.add_exception_handler(Exception, _on_internal_error)  # Starlette re-raises, so the error is also logged.
    return app


@asynccontextmanager
async def _lifespan(site: Site, mcp_endpoint: McpEndpoint | None, threads: RequestThreads) -> AsyncIterator[None]:
    """Run the requests' threads, the dashboard sampler and the MCP session manager while the server is up."""
    async with AsyncExitStack() as stack:
        stack.callback(threads.close)
        await stack.enter_async_context(site.running())
        if mcp_endpoint is not None:
            await stack.enter_async_context(mcp_endpoint.running())
        yield


def _load_mcp_endpoint() -> McpEndpoint | None:
    """Return the MCP endpoint, or None if the `mcp` extra is not installed."""
    try:
        from telha_queue.server.mcp.service import McpEndpoint
    except ImportError:
        return None
    return McpEndpoint()


@cache
def _api_document() -> dict[str, Any]:
    return get_openapi(title="telha-queue", version=__version__, description=_DESCRIPTION, routes=_API_ROUTES)


async def _openapi(request: Request) -> JSONResponse:
    """Serve the OpenAPI document, with the security scheme and this client's base URL."""
    document = dict(_api_document())
    scheme = {"type": "http", "scheme": "bearer", "description": "A token from `telha token create`."}
    document["components"] = document["components"] | {"securitySchemes": {"token": scheme}}
    document["security"] = [{"token": []}, {}]  # The empty alternative: a Unix socket requires no token.
    if prefix := prefix_of(request):
        document["servers"] = [{"url": prefix}]
    return JSONResponse(document)


async def _on_job_error(request: Request, error: Any) -> JSONResponse:
    return job_error_response(error)


async def _on_http_error(request: Request, error: Any) -> JSONResponse:
    """Report framework errors: an unknown route or static file."""
    name = HTTPStatus(error.status_code).phrase.replace(" ", "")
    return error_response(error.status_code, name, error.detail, headers=error.headers)


async def _on_internal_error(request: Request, error: Any) -> JSONResponse:
    return error_response(500, "InternalError", "internal server error; see the server log", "unknown")
