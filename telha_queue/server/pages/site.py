"""Dashboard routing, rendering, sign-in and security headers."""

from __future__ import annotations

import io
import mimetypes
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Any
from urllib.parse import urlencode

from jinja2 import Environment, PackageLoader, StrictUndefined
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response, StreamingResponse
from starlette.routing import BaseRoute, Match, Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

from telha_queue._internal.platform import IS_WINDOWS
from telha_queue._internal.version import __version__
from telha_queue.errors import JobError, PermissionDenied, Unauthenticated
from telha_queue.job import JobState, is_prefix
from telha_queue.render.causes import RECENT_US
from telha_queue.render.control_jobs import CONTROL_PREFIX
from telha_queue.search import MAX_SCANNED_JOBS
from telha_queue.server.address import Exposure
from telha_queue.server.http.auth import check_parameters, cookie_name, refuse_repeats, session_of
from telha_queue.server.http.errors import status_of
from telha_queue.server.http.methods import IS_HEAD
from telha_queue.server.http.output import UNBUFFERED
from telha_queue.server.http.proxy import prefix_of, route_path
from telha_queue.server.http.threads import threads_of
from telha_queue.server.pages import (
    bulk,
    copies,
    dead,
    erasing,
    filter_form,
    jobs,
    limit_keys,
    limits,
    listing,
    overview,
    pauses,
    schedules,
    signals,
    workers,
    workflows,
)
from telha_queue.server.pages.context import NOTICES, Download, Page, PageContext, Redirect, local_url
from telha_queue.server.pages.filters import FILTERS
from telha_queue.server.pages.forms import FIELD, SELECTED, CsrfTokens, params_of
from telha_queue.server.pages.history import Histories
from telha_queue.server.pages.live import events
from telha_queue.server.pages.query import FIELDS, LABELS, PERIODS
from telha_queue.server.pages.submissions import Form, Outdated, Submissions, form_error, submission_of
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
    "/dead/retry": (bulk.preview_dead, ("kind", "error")),  # for links in alerts and runbooks
    "/bulk/{action}": (bulk.preview, ("state", *FIELDS, *bulk.PARAMETERS)),
    "/bulk/{action}/selected": (bulk.preview_selected, bulk.SELECTION_PARAMETERS),
    "/erase": (erasing.preview, ()),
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
POST_VIEWS = {
    "/jobs/{job_id}/retry": Form(jobs.retry, "retry", jobs.JOB),
    "/jobs/{job_id}/steps/{number}/retry": Form(workflows.retry_from_step, "retry", jobs.JOB),
    "/jobs/{job_id}/signal": Form(jobs.showing_errors(signals.send), "enqueue", signals.WAIT),
    "/jobs/{job_id}/cancel": Form(jobs.cancel, "cancel", jobs.JOB),
    "/jobs/{job_id}/run": Form(jobs.run_now, "reschedule", jobs.JOB),
    "/jobs/{job_id}/priority": Form(jobs.showing_errors(jobs.set_priority), "reschedule", jobs.JOB),
    "/jobs/{job_id}/copy": Form(copies.enqueue_copy, "enqueue"),
    # The token of a preview names many jobs, and each one that has changed is skipped.
    "/bulk/{action}": Form(bulk.confirm, "bulk"),
    "/bulk/{action}/selected": Form(bulk.confirm_selected, "bulk"),
    "/erase": Form(erasing.erase, "erase", erasing.SCOPE),
    "/limits/add": Form(limits.add, "set_limit"),
    "/limits/edit": Form(limits.edit, "set_limit", limits.LIMIT),
    "/limits/remove": Form(limits.remove, "remove_limit", limits.LIMIT),
    "/limits/key/override": Form(limit_keys.set_override, "set_limit", limit_keys.KEY),
    "/limits/key/remove": Form(limit_keys.remove_override, "set_limit", limit_keys.KEY),
    "/limits/key/cooldown": Form(limit_keys.cool_down, "set_limit", limit_keys.KEY),
    "/pauses": Form(pauses.pause, "pause"),
    "/pauses/resume": Form(pauses.resume, "resume", pauses.PAUSE),
    "/schedules/add": Form(schedules.add, "enqueue"),
    "/schedules/edit": Form(schedules.edit, "enqueue", schedules.SCHEDULE),
    "/schedules/pause": Form(schedules.pause, "enqueue", schedules.SCHEDULE),
    "/schedules/resume": Form(schedules.resume, "enqueue", schedules.SCHEDULE),
    "/schedules/run": Form(schedules.run_now, "enqueue", schedules.SCHEDULE),
    "/schedules/remove": Form(schedules.remove, "enqueue", schedules.SCHEDULE),
}
"""The forms. All require a CSRF token, and accept the query parameters of the view with the same path."""
_UNTYPED_FIELDS = (FIELD, "version", "page_url", "scope", "confirmed")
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
_TEMPLATES.tests["prefix"] = is_prefix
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


def _signed_in(request: Request, token: str, next_url: str) -> Response:
    """Store a token in a cookie. The redirect keeps a link's secret out of the address bar and of Referer headers."""
    prefix, is_secure = prefix_of(request), request.url.scheme == "https"
    response = RedirectResponse(prefix + next_url, 303, HEADERS)
    response.set_cookie(
        cookie_name(request), token, path=prefix or "/", secure=is_secure, httponly=True, samesite="lax"
    )
    return response


class Site:
    """The dashboard of one server."""

    def __init__(self, sessions: SessionFactory, workers: Sequence[str]) -> None:
        self._sessions = sessions
        self._workers = [check_address(worker) for worker in workers]
        self.histories = Histories(sessions.open(None, Exposure.OWNER), sessions.throughput)
        self._csrf = CsrfTokens(sessions.tokens.storage.csrf_secret())
        self._submissions = Submissions()

    def routes(self) -> list[BaseRoute]:
        """Return the routes for views, sign-in, live updates and static files."""
        views = [
            Route(path, self._endpoint(page, *names), methods=["GET"]) for path, (page, names) in GET_VIEWS.items()
        ]
        for path, form in POST_VIEWS.items():
            names = GET_VIEWS[path][1] if path in GET_VIEWS else ()
            views.append(Route(path, self._endpoint(partial(self._submissions.submit, form), *names), methods=["POST"]))
        if IS_WINDOWS:  # its registry often says text/plain, which browsers refuse to run
            mimetypes.add_type("text/javascript", ".js")
        return [
            *views,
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
            return await threads_of(request).run(self._respond, request, await request.body(), page, names)

        return endpoint

    def _respond(
        self,
        request: Request,
        body: bytes,
        page: Callable[[PageContext], ViewResult],
        names: Sequence[str],
    ) -> Response:
        params: dict[str, str] = {}
        try:
            params = params_of(request, body)
            if request.method == "POST":
                self._csrf.check(request, params)
            ctx = self._context(request, params, body)
            given = [name for name in request.query_params if name not in NOTICES]
            check_parameters(given, ("scope", *names))
            refuse_repeats((name for name, _ in request.query_params.multi_items()), [SELECTED, *NOTICES])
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
            return self._error_page(request, params, error)

    def _error_page(self, request: Request, params: Mapping[str, str], error: JobError) -> Response:
        """Show an error. After a form, also show its input, which the browser does not keep, and a link to its page."""
        variables: dict[str, Any] = {**form_error(error)}
        if request.method == "POST":
            omitted = {*_UNTYPED_FIELDS, *request.query_params, *request.path_params}
            variables["entered"] = {name: value for name, value in params.items() if value and name not in omitted}
            variables["form_url"] = prefix_of(request) + local_url(params.get("page_url", ""), "/")
        status = 409 if isinstance(error, Outdated) else status_of(error)
        return self._render_error(request, Page("error.html", variables, status), params.get("scope", ""))

    def _render_error(self, request: Request, page: Page, scope: str = "") -> Response:
        """Render an error with the navigation, unless that fails too. The error may be about the selected scope."""
        for selected in dict.fromkeys((scope, "")):
            with suppress(JobError):
                return self._render(request, page, self._context(request, {"scope": selected}))
        return self._render(request, page)

    def _context(self, request: Request, params: Mapping[str, str], body: bytes = b"") -> PageContext:
        submission = submission_of(f"{route_path(request)}?{request.url.query}", body)
        return PageContext(session_of(request), params, self.histories, self._workers, prefix_of(request), submission)

    def _render(self, request: Request, page: Page, ctx: PageContext | None = None) -> HTMLResponse:
        """Render a page, adding the variables that base.html needs."""
        may_read = ctx is not None and ctx.session.principal.may("counts")
        path = route_path(request)
        here = f"{path}?{request.url.query}".removesuffix("?")
        if ctx and request.method == "POST":  # a rejected form is shown on its own page again
            here = local_url(ctx.param("page_url"), "/")
        common: dict[str, Any] = {
            "ctx": ctx,
            "prefix": prefix_of(request),
            "path": path,
            "here": here,
            "is_rejected": request.method == "POST",
            "form_token": self._csrf.token_for(request),
            "has_login": cookie_name(request) in request.cookies,
            "dead_jobs": ctx.counts.headline[JobState.DEAD] if ctx and may_read else 0,
            "now_us": ctx.session.now_us() if ctx else 0,
        }
        html = io.BytesIO()  # As one str, a page with a single emoji would take four bytes per character.
        html.writelines(map(str.encode, _TEMPLATES.get_template(page.template).generate(common | dict(page.variables))))
        challenge = {"WWW-Authenticate": "Bearer"} if page.status == 401 else {}
        return HTMLResponse(html.getvalue(), page.status, HEADERS | challenge)

    async def _not_found(self, request: Request) -> Response:
        error = f"There is no page at {route_path(request)}"
        page = Page("error.html", {"title": "Page not found", "error": error}, 404)
        return await threads_of(request).run(self._render_error, request, page)

    async def _live(self, request: Request) -> Response:
        params = params_of(request, await request.body())
        try:
            await threads_of(request).run(session_of, request)
        except JobError:
            return Response(status_code=204, headers=HEADERS)  # 204 stops EventSource from reconnecting.
        pauses = self._sessions.hinted_pauses()
        stream = () if IS_HEAD in request.scope else events(lambda: self._context(request, params), pauses)
        return StreamingResponse(stream, 200, HEADERS | UNBUFFERED, "text/event-stream")

    async def _login(self, request: Request) -> Response:
        """Show the sign-in form, or verify the token that the form or the sign-in link has sent."""
        params = params_of(request, await request.body())
        next_url = local_url(params.get("next", ""), "/")
        exposure: Exposure = request.app.state.auth.exposure
        token, error = params.get("token", "").strip(), ""
        if request.method == "POST":
            try:
                self._csrf.check(request, params)
                session = await threads_of(request).run(self._sessions.open, token, exposure)
                if not session.principal.may_read:
                    raise PermissionDenied("the dashboard needs a token with the permission read:work_item")
            except JobError as rejection:
                error = str(rejection)
            else:
                return _signed_in(request, token, next_url)
        elif self._sessions.is_link_secret(token, exposure):
            return _signed_in(request, token, next_url)
        elif token:  # A stored token would outlive this process in the browser's history, so a URL may not carry one.
            error = "this link is not valid, or its server has stopped; use the link that the running server printed"
        return self._render(request, Page("login.html", {"next": next_url, "error": error}, 401 if error else 200))

    async def _logout(self, request: Request) -> Response:
        try:
            if cookie_name(request) in request.cookies:  # or another tab has signed out already
                self._csrf.check(request, params_of(request, await request.body()))
        except JobError as error:
            return await threads_of(request).run(self._error_page, request, {}, error)
        response = RedirectResponse(f"{prefix_of(request)}/", 303, HEADERS)
        if cookie_name(request) in request.cookies:  # another site's form arrives without it
            response.delete_cookie(cookie_name(request), path=prefix_of(request) or "/", httponly=True, samesite="lax")
        return response
