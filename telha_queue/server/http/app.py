"""The FastAPI application: routes, lifespan and exception handlers."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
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
from telha_queue.server.http.models import violations_text
from telha_queue.server.http.proxy import prefix_of
from telha_queue.server.http.threads import RequestThreads
from telha_queue.server.pages.site import Site
from telha_queue.server.session import SessionFactory
from telha_queue.server.settings import ServerSettings

if TYPE_CHECKING:
    from telha_queue.server.mcp.service import McpEndpoint

_DESCRIPTION = """Enqueue, inspect and manage jobs. Use gRPC to lease and complete them.

Send a token in the header `Authorization: Bearer ...`. All error responses use the `Refusal` schema."""


def make_app(sessions: SessionFactory, exposure: Exposure, settings: ServerSettings) -> FastAPI:
    """Build the application. Routes obtain the caller's session from `session_of`."""
    site = Site(sessions, settings.workers)
    mcp_endpoint = _load_mcp_endpoint()
    threads = RequestThreads()
    app = FastAPI(
        title="telha-queue",
        version=__version__,
        description=_DESCRIPTION,
        openapi_url=None,
        lifespan=lambda _: _lifespan(site, mcp_endpoint, threads),
    )
    app.state.threads = threads
    app.state.auth = Authenticator(sessions, exposure, threads)
    app.state.site = site
    app.state.settings = settings
    app.state.streams = output.OutputStreams(settings.max_connections)
    for module in (work_items, output, workflows, enqueue, bulk, queue, erase, limits, workers, schedules):
        app.include_router(module.router)
    app.include_router(health.router)
    app.router.routes.append(Route("/openapi.json", _openapi))
    if mcp_endpoint is not None:
        app.router.routes.extend(Route(path, mcp_endpoint, methods=["POST"]) for path in ("/mcp", "/mcp/full"))
    app.router.routes.extend(site.routes())
    app.add_middleware(MethodMiddleware)
    app.add_exception_handler(HTTPStatus.METHOD_NOT_ALLOWED, on_unrouted_method)
    app.add_exception_handler(JobError, _on_job_error)
    app.add_exception_handler(RequestValidationError, _on_validation_error)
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


async def _openapi(request: Request) -> JSONResponse:
    """Serve the OpenAPI document, with the security scheme and this client's base URL."""
    document = dict(request.app.openapi())
    scheme = {"type": "http", "scheme": "bearer", "description": "A token from `telha token create`."}
    document["components"] = document["components"] | {"securitySchemes": {"token": scheme}}
    document["security"] = [{"token": []}, {}]  # The empty alternative: a Unix socket requires no token.
    if prefix := prefix_of(request):
        document["servers"] = [{"url": prefix}]
    return JSONResponse(document)


async def _on_job_error(request: Request, error: Any) -> JSONResponse:
    return job_error_response(error)


async def _on_validation_error(request: Request, error: Any) -> JSONResponse:
    message = violations_text(error.errors())
    if [(detail["type"], detail["loc"]) for detail in error.errors()] == [("missing", ("body",))]:
        message = "the body is empty or null; send JSON, as described in /openapi.json"
    return error_response(422, "InvalidArgument", message)


async def _on_http_error(request: Request, error: Any) -> JSONResponse:
    """Report framework errors: an unknown route or an unparsable body."""
    if error.status_code == HTTPStatus.BAD_REQUEST:
        return error_response(HTTPStatus.UNPROCESSABLE_ENTITY, "InvalidArgument", error.detail)
    name = HTTPStatus(error.status_code).phrase.replace(" ", "")
    return error_response(error.status_code, name, error.detail, headers=error.headers)


async def _on_internal_error(request: Request, error: Any) -> JSONResponse:
    return error_response(500, "InternalError", "internal server error; see the server log", "unknown")
