"""The one application behind the HTTP door: the routes of all its parts, and how errors are answered."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from fastapi import Depends, FastAPI
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse
from starlette.routing import Route

from telha_queue import __version__
from telha_queue.errors import JobError
from telha_queue.server.address import Exposure
from telha_queue.server.http import health, queue, work_items
from telha_queue.server.http.auth import Authenticator, parameters_are_known
from telha_queue.server.http.errors import refusal, told
from telha_queue.server.pages.site import Site
from telha_queue.server.session import SessionFactory
from telha_queue.server.settings import ServerSettings

if TYPE_CHECKING:
    from telha_queue.server.mcp.service import McpEndpoint

_ABOUT = """Look into a job queue, and put its jobs right. Leasing and completing them is for gRPC.

A token goes in the header `Authorization: Bearer ...`. Errors have one shape, `Refusal`."""


def make_app(sessions: SessionFactory, exposure: Exposure, settings: ServerSettings) -> FastAPI:
    """All that is served by HTTP. Routes get their caller's desk by `session_of`."""
    site = Site(sessions, settings.workers)
    agents = _agents()
    app = FastAPI(
        title="telha-queue",
        version=__version__,
        description=_ABOUT,
        docs_url=None,
        redoc_url=None,
        lifespan=lambda _: _running(site, agents),
    )
    app.state.auth = Authenticator(sessions, exposure)
    app.state.site = site
    for part in (work_items, queue):
        app.include_router(part.router, dependencies=[Depends(parameters_are_known)])
    app.include_router(health.router)
    if agents is not None:
        app.router.routes.append(Route("/mcp", agents, methods=["POST"]))
    app.router.routes.extend(site.routes())
    app.add_exception_handler(JobError, _refused)
    app.add_exception_handler(RequestValidationError, _invalid)
    app.add_exception_handler(HTTPException, _no_route)
    app.add_exception_handler(Exception, _broken)  # it is logged, too
    return app


@asynccontextmanager
async def _running(site: Site, agents: McpEndpoint | None) -> AsyncIterator[None]:
    """What goes on beside the requests, for as long as the server runs."""
    async with AsyncExitStack() as parts:
        await parts.enter_async_context(site.running())
        if agents is not None:
            await parts.enter_async_context(agents.running())
        yield


def _agents() -> McpEndpoint | None:
    """What answers agents; None without the extra `mcp`."""
    try:
        from telha_queue.server.mcp.service import McpEndpoint
    except ImportError:
        return None
    return McpEndpoint()


async def _refused(request: Request, error: Any) -> JSONResponse:
    return refusal(error)


async def _invalid(request: Request, error: Any) -> JSONResponse:
    """What does not fit the schema, told without what was sent: that may be long, and a secret."""
    found = "; ".join(f"{'.'.join(map(str, one['loc']))}: {one['msg']}" for one in error.errors()[:5])
    if isinstance(error.body, bytes):  # one that is not said to be JSON is not read as such
        found = "a body needs the header Content-Type: application/json"
    return told(422, "InvalidArgument", found)


async def _no_route(request: Request, error: Any) -> JSONResponse:
    """What the framework refuses itself: no such route, no such method, a body that is no JSON."""
    if error.status_code == HTTPStatus.BAD_REQUEST:
        return told(HTTPStatus.UNPROCESSABLE_ENTITY, "InvalidArgument", error.detail)
    name = HTTPStatus(error.status_code).phrase.replace(" ", "")
    return told(error.status_code, name, error.detail, headers=error.headers)


async def _broken(request: Request, error: Any) -> JSONResponse:
    return told(500, "InternalError", "this server has a fault; its log says which", "unknown")
