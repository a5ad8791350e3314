"""Dashboard routing, rendering, sign-in and security headers."""

from __future__ import annotations

import io
import mimetypes
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import urlencode

from jinja2 import Environment, PackageLoader, StrictUndefined
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response, StreamingResponse
from starlette.routing import BaseRoute, Match, Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

from telha_queue._internal.platform import IS_WINDOWS
from telha_queue._internal.version import __version__
from telha_queue.errors import JobError, Unauthenticated
from telha_queue.job import JobState
from telha_queue.render.control_jobs import CONTROL_PREFIX
from telha_queue.search import MAX_SCANNED_JOBS
from telha_queue.server.address import Exposure
from telha_queue.server.http.auth import COOKIE, check_parameters, session_of
from telha_queue.server.http.errors import status_of
from telha_queue.server.http.methods import IS_HEAD
from telha_queue.server.http.output import UNBUFFERED
from telha_queue.server.http.proxy import prefix_of, route_path
from telha_queue.server.pages import (
    bulk,
    copies,
    dead,
    filter_form,
    jobs,
    limit_keys,
    limits,
    listing,
    overview,
    pauses,
    schedules,
    workers,
    workflows,
)
from telha_queue.server.pages.causes import RECENT_US
from telha_queue.server.pages.context import NOTICES, Download, Page, PageContext, Redirect, local_url
from telha_queue.server.pages.filters import FILTERS
from telha_queue.server.pages.forms import CsrfTokens, params_of
from telha_queue.server.pages.history import Histories
from telha_queue.server.pages.live import events
from telha_queue.server.pages.query import FIELDS, LABELS, PERIODS
from telha_queue.server.session import SessionFactory
from telha_queue.worker.monitoring.status_client import check_address

ViewResult = Page | Redirect | Download

GET_VIEWS: dict[str, tuple[Callable[[PageContext], ViewResult], tuple[str, ...]]] = {
    "/": (overview.overview, ("kinds_page", "scopes_page", "times_page", "period", "chart_kind")),
    "/find": (listing.find, ("q",)),
    "/filter": (filter_form.apply, filter_form.PARAMETERS),
    "/jobs": (listing.job_list, ("state", "status", *FIELDS, "order", "after")),
    "/jobs/{job_id}": (jobs.show, ("dependencies_page", "dependents_after", *workflows.PARAMETERS)),
    "/jobs/{job_id}/steps/{number}/value": (workflows.download_value, ()),
    "/jobs/{job_id}/steps/{number}/retry": (workflows.preview_retry, ()),
    "/jobs/{job_id}/copy": (copies.copy_form, ()),
    "/jobs/{job_id}/contents": (jobs.download, ("what",)),
    "/dead": (dead.dead_letters, (*FIELDS, "after", "page")),
    "/dead/retry": (bulk.preview_dead, ("kind", "error")),  # kept for compatibility
    "/bulk/{action}": (bulk.preview, ("state", *FIELDS, *bulk.PARAMETERS)),
    "/bulk/{action}/selected": (bulk.preview_selected, bulk.SELECTION_PARAMETERS),
    "/workers": (workers.worker_list, ("page", "kinds_page")),
    "/schedules": (schedules.schedule_list, ("page", "stored_page")),
    "/schedules/add": (schedules.add_form, ()),
    "/schedules/edit": (schedules.edit_form, schedules.NAME_PARAMETERS),
    "/pauses": (pauses.pauses, ("page",)),
    "/limits": (limits.limits, ()),
    "/limits/add": (limits.add_form, ()),
    "/limits/edit": (limits.edit_form, ("name",)),
    "/limits/overrides": (limit_keys.override_list, ("name", "after")),
    "/limits/find": (limit_keys.open_key, limit_keys.KEY_PARAMETERS),
    "/limits/key": (limit_keys.key_form, limit_keys.KEY_PARAMETERS),
}
"""Read-only views, with the query parameters each accepts in addition to `scope` and `NOTICES`."""
POST_VIEWS: dict[str, Callable[[PageContext], ViewResult]] = {
    "/jobs/{job_id}/retry": jobs.retry,
    "/jobs/{job_id}/steps/{number}/retry": workflows.retry_from_step,
    "/jobs/{job_id}/signal": workflows.signal,
    "/jobs/{job_id}/cancel": jobs.cancel,
    "/jobs/{job_id}/run": jobs.run_now,
    "/jobs/{job_id}/priority": jobs.set_priority,
    "/jobs/{job_id}/copy": copies.enqueue_copy,
    "/dead/retry": bulk.confirm_dead,  # kept for compatibility
    "/bulk/{action}": bulk.confirm,
    "/bulk/{action}/selected": bulk.confirm_selected,
    "/limits/add": limits.add,
    "/limits/edit": limits.edit,
    "/limits/remove": limits.remove,
    "/limits/key/override": limit_keys.set_override,
    "/limits/key/remove": limit_keys.remove_override,
    "/limits/key/cooldown": limit_keys.cool_down,
    "/pauses": pauses.pause,
    "/pauses/resume": pauses.resume,
    "/schedules/add": schedules.add,
    "/schedules/edit": schedules.edit,
    "/schedules/pause": schedules.pause,
    "/schedules/resume": schedules.resume,
    "/schedules/run": schedules.run_now,
    "/schedules/remove": schedules.remove,
}
"""Form handlers. All require a CSRF token, and accept the query parameters of the view with the same path."""
HEADERS = {
    "Content-Security-Policy": "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; "
    "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",  # With no-referrer, browsers submit forms with `Origin: null`.
    "Cache-Control": "no-store",
}

_TEMPLATES = Environment(
    loader=PackageLoader("telha_queue.server.pages"),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
_TEMPLATES.filters.update(FILTERS)
_TEMPLATES.globals.update(
    version=__version__,
    control_prefix=CONTROL_PREFIX,
    max_scanned=MAX_SCANNED_JOBS,
    labels=LABELS | {"task": "Celery task id"},
    periods=PERIODS,
    recent_us=RECENT_US,
)


class _UnknownUrl(Route):
    """Matches a browser's GET request that no other route matches. Other clients get the API's JSON error."""

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        match, child_scope = super().matches(scope)
        # The router redirects a path with a trailing slash only if nothing matches it.
        if match is not Match.FULL or scope["path"].endswith("/"):
            return Match.NONE, {}
        is_browser = "text/html" in Request(scope).headers.get("accept", "")
        return Match.PARTIAL if is_browser else Match.NONE, child_scope  # PARTIAL yields to an earlier route's 405


class Site:
    """The dashboard of one server."""

    def __init__(self, sessions: SessionFactory, workers: Sequence[str]) -> None:
        self._sessions = sessions
        self._workers = [check_address(worker) for worker in workers]
        self.histories = Histories(sessions.open(None, Exposure.OWNER), sessions.throughput)
        self._csrf = CsrfTokens(sessions.tokens.storage.csrf_secret())

    def routes(self) -> list[BaseRoute]:
        """Return the routes for views, sign-in, live updates and static files."""
        views = [
            Route(path, self._endpoint(page, *names), methods=["GET"]) for path, (page, names) in GET_VIEWS.items()
        ]
        forms = [
            Route(path, self._endpoint(page, *GET_VIEWS.get(path, (page, ()))[1]), methods=["POST"])
            for path, page in POST_VIEWS.items()
        ]
        if IS_WINDOWS:  # its registry often says text/plain, which browsers refuse to run
            mimetypes.add_type("text/javascript", ".js")
        return [
            *views,
            *forms,
            Route("/login", self._login, methods=["GET", "POST"]),
            Route("/logout", self._logout, methods=["POST"]),
            Route("/live", self._live, methods=["GET"]),
            Mount("/static", StaticFiles(packages=[("telha_queue.server.pages", "static")])),
            _UnknownUrl("/{path:path}", self._not_found, methods=["GET"]),
        ]

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Record the charts' history for as long as the server runs."""
        with self.histories.recording():
            yield

    def _endpoint(
        self, page: Callable[[PageContext], ViewResult], *names: str
    ) -> Callable[[Request], Awaitable[Response]]:
        async def endpoint(request: Request) -> Response:
            return await run_in_threadpool(self._respond, request, await request.body(), page, names)

        return endpoint

    def _respond(
        self,
        request: Request,
        body: bytes,
        page: Callable[[PageContext], ViewResult],
        names: Sequence[str],
    ) -> Response:
        try:
            params = params_of(request, body)
            if request.method == "POST":
                self._csrf.check(request, params)
            ctx = self._context(request, params)
            given = [name for name in request.query_params if name not in NOTICES]
            check_parameters(given, ("scope", *names))
            result = page(ctx)
            if isinstance(result, Redirect):
                return RedirectResponse(result.link, 303, HEADERS)
            if isinstance(result, Download):
                attachment = {"Content-Disposition": f'attachment; filename="{result.name}"'}
                return Response(result.data, 200, HEADERS | attachment, "application/octet-stream")
            return self._render(request, result, result.ctx or ctx)
        except Unauthenticated:
            next_url = f"{route_path(request)}?{request.url.query}" if request.method == "GET" else "/"
            return RedirectResponse(f"{prefix_of(request)}/login?{urlencode({'next': next_url})}", 303, HEADERS)
        except JobError as error:
            return self._render(request, Page("error.html", {"error": str(error)}, status_of(error)))

    def _context(self, request: Request, params: Mapping[str, str]) -> PageContext:
        return PageContext(session_of(request), params, self.histories, self._workers, prefix_of(request))

    def _render(self, request: Request, page: Page, ctx: PageContext | None = None) -> HTMLResponse:
        """Render a page, adding the variables that base.html needs."""
        may_read = ctx is not None and ctx.session.principal.may("counts")
        common: dict[str, Any] = {
            "ctx": ctx,
            "prefix": prefix_of(request),
            "path": route_path(request),
            "here": f"{route_path(request)}?{request.url.query}".removesuffix("?"),
            "form_token": self._csrf.token_for(request),
            "has_login": COOKIE in request.cookies,
            "dead_jobs": ctx.counts.headline[JobState.DEAD] if ctx and may_read else 0,
            "now_us": ctx.session.now_us() if ctx else 0,
        }
        html = io.BytesIO()  # As one str, a page with a single emoji would take four bytes per character.
        html.writelines(map(str.encode, _TEMPLATES.get_template(page.template).generate(common | dict(page.variables))))
        challenge = {"WWW-Authenticate": "Bearer"} if page.status == 401 else {}
        return HTMLResponse(html.getvalue(), page.status, HEADERS | challenge)

    async def _not_found(self, request: Request) -> Response:
        error = f"There is no page at {route_path(request)}"
        return self._render(request, Page("error.html", {"title": "Page not found", "error": error}, 404))

    async def _live(self, request: Request) -> Response:
        params = params_of(request, await request.body())
        try:
            await run_in_threadpool(session_of, request)
        except JobError:
            return Response(status_code=204, headers=HEADERS)  # 204 stops EventSource from reconnecting.
        pauses = self._sessions.hinted_pauses()
        stream = () if IS_HEAD in request.scope else events(lambda: self._context(request, params), pauses)
        return StreamingResponse(stream, 200, HEADERS | UNBUFFERED, "text/event-stream")

    async def _login(self, request: Request) -> Response:
        """Show the sign-in form, or verify a token and store it in an HttpOnly, SameSite cookie."""
        params = params_of(request, await request.body())
        next_url = local_url(params.get("next", ""), "/")
        error = ""
        if request.method == "POST":
            try:
                self._csrf.check(request, params)
                token = params.get("token", "").strip()
                await run_in_threadpool(self._sessions.open, token, Exposure.NETWORK)
            except JobError as rejection:
                error = str(rejection)
            else:
                response = RedirectResponse(prefix_of(request) + next_url, 303, HEADERS)
                is_secure = request.url.scheme == "https"
                response.set_cookie(
                    COOKIE, token, path=prefix_of(request) or "/", secure=is_secure, httponly=True, samesite="lax"
                )
                return response
        return self._render(request, Page("login.html", {"next": next_url, "error": error}, 401 if error else 200))

    async def _logout(self, request: Request) -> Response:
        self._csrf.check(request, params_of(request, await request.body()))
        response = RedirectResponse(f"{prefix_of(request)}/", 303, HEADERS)
        response.delete_cookie(COOKIE, path=prefix_of(request) or "/", httponly=True, samesite="lax")
        return response
