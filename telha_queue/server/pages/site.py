"""The pages on HTTP: from a request to a visit, and from what a page answers to a response with its headers."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Any
from urllib.parse import urlencode

from jinja2 import Environment, PackageLoader, StrictUndefined
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response, StreamingResponse
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from telha_queue import __version__
from telha_queue.errors import JobError, Unauthenticated
from telha_queue.job import JobState
from telha_queue.server.access import Permission
from telha_queue.server.address import Exposure
from telha_queue.server.http.auth import COOKIE, check_parameters, session_of
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages import dead, jobs, overview, pauses
from telha_queue.server.pages.context import Download, Page, PageContext, Redirect
from telha_queue.server.pages.filters import FILTERS
from telha_queue.server.pages.forms import FormTokens, words_of
from telha_queue.server.pages.history import EVERY_SECS, Histories
from telha_queue.server.pages.live import events
from telha_queue.server.session import SessionFactory
from telha_queue.worker.status_client import check_address

Answer = Page | Redirect | Download

LOOKS: dict[str, tuple[Callable[[PageContext], Answer], tuple[str, ...]]] = {
    "/": (overview.overview, ()),
    "/find": (jobs.find, ("q",)),
    "/jobs": (jobs.job_list, ("state", "status", "kind", "after")),
    "/jobs/{job_id}": (jobs.show, ()),
    "/jobs/{job_id}/contents": (jobs.download, ("what",)),
    "/dead": (dead.dead_letters, ("after", "retried", "refused")),
    "/dead/retry": (dead.preview, ("kind", "error", "retried", "refused")),
    "/pauses": (pauses.pauses, ()),
}
"""Pages that change nothing, and what their addresses may say besides the scope."""
FORMS: dict[str, Callable[[PageContext], Answer]] = {
    "/jobs/{job_id}/retry": jobs.retry,
    "/jobs/{job_id}/cancel": jobs.cancel,
    "/dead/retry": dead.retry_many,
    "/pauses": pauses.pause,
    "/pauses/resume": pauses.resume,
}
"""What forms are sent to."""
HEADERS = {
    "Content-Security-Policy": "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; "
    "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",  # with less, browsers would not say where a form comes from
    "Cache-Control": "no-store",
}
_REST_SHARE = 20
"""Sampling rests for so many times as long as it took: a look at a huge line may take a while."""


class Site:
    """All pages of one server."""

    def __init__(self, sessions: SessionFactory, workers: Sequence[str]) -> None:
        self._sessions = sessions
        self._workers = [check_address(worker) for worker in workers]
        self.histories = Histories(sessions.open(None, Exposure.OWNER))
        self._tokens = FormTokens()
        self._templates = Environment(
            loader=PackageLoader("telha_queue.server.pages"),
            autoescape=True,
            undefined=StrictUndefined,
            trim_blocks=True,
            lstrip_blocks=True,
        )
        self._templates.filters.update(FILTERS)
        self._templates.globals["version"] = __version__

    def routes(self) -> list[BaseRoute]:
        """Those of the pages, of what they are drawn with, and of the events that keep them fresh."""
        looks = [Route(path, self._endpoint(page, *names), methods=["GET"]) for path, (page, names) in LOOKS.items()]
        forms = [Route(path, self._endpoint(page), methods=["POST"]) for path, page in FORMS.items()]
        return [
            *looks,
            *forms,
            Route("/login", self._login, methods=["GET", "POST"]),
            Route("/logout", self._logout, methods=["POST"]),
            Route("/live", self._live, methods=["GET"]),
            Mount("/static", StaticFiles(packages=[("telha_queue.server.pages", "static")])),
        ]

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Sample the queue for as long as the server runs."""
        sampling = asyncio.create_task(self._sample())
        try:
            yield
        finally:
            sampling.cancel()
            with suppress(asyncio.CancelledError):
                await sampling

    async def _sample(self) -> None:
        while True:
            began = time.monotonic()
            with suppress(JobError):  # whoever opens a page is told
                await run_in_threadpool(self.histories.sample)
            await asyncio.sleep(max(EVERY_SECS, _REST_SHARE * (time.monotonic() - began)))

    def _endpoint(self, page: Callable[[PageContext], Answer], *names: str) -> Callable[[Request], Awaitable[Response]]:
        async def endpoint(request: Request) -> Response:
            return await run_in_threadpool(self._answer, request, await words_of(request), page, names)

        return endpoint

    def _answer(
        self, request: Request, words: Mapping[str, str], page: Callable[[PageContext], Answer], names: Sequence[str]
    ) -> Response:
        try:
            if request.method == "POST":
                self._tokens.check(request, words)
            ctx = PageContext(session_of(request), words, self.histories, self._workers)
            if request.method == "GET":
                check_parameters(request.query_params, ("scope", *names))
            answer = page(ctx)
            if isinstance(answer, Redirect):
                return RedirectResponse(answer.link, 303, HEADERS)
            if isinstance(answer, Download):
                saved = {"Content-Disposition": f'attachment; filename="{answer.name}"'}
                return Response(answer.data, 200, HEADERS | saved, "application/octet-stream")
            return self._draw(request, answer, ctx)
        except Unauthenticated:
            here = f"{request.url.path}?{request.url.query}" if request.method == "GET" else "/"
            return RedirectResponse(f"/login?{urlencode({'next': here})}", 303, HEADERS)
        except JobError as error:
            return self._draw(request, Page("error.html", {"error": str(error)}, status_of(error)))

    def _draw(self, request: Request, page: Page, ctx: PageContext | None = None) -> HTMLResponse:
        """A page in its frame: where one can go from it, and who one is."""
        may_read = ctx is not None and ctx.session.principal.has_permission(Permission.READ)
        frame: dict[str, Any] = {
            "ctx": ctx,
            "path": request.url.path,
            "form_token": self._tokens.of(request),
            "has_login": COOKIE in request.cookies,
            "dead_jobs": ctx.session.counts(ctx.scope)[JobState.DEAD] if ctx and may_read else 0,
            "now_us": ctx.session.now_us() if ctx else 0,
        }
        text = self._templates.get_template(page.template).render(frame | dict(page.facts))
        return HTMLResponse(text, page.status, HEADERS)

    async def _live(self, request: Request) -> Response:
        words = await words_of(request)
        try:
            await run_in_threadpool(session_of, request)
        except JobError:
            return Response(status_code=204, headers=HEADERS)  # which tells a browser to ask no more
        told = events(lambda: PageContext(session_of(request), words, self.histories, self._workers))
        return StreamingResponse(told, 200, HEADERS, "text/event-stream")

    async def _login(self, request: Request) -> Response:
        """A token in exchange for a cookie that holds it: scripts cannot read it, nor other sites use it in forms."""
        words = await words_of(request)
        onward = words.get("next", "")
        if not onward.startswith("/") or onward[1:2] in ("/", "\\"):  # that would be another site
            onward = "/"
        error = ""
        if request.method == "POST":
            try:
                self._tokens.check(request, words)
                token = words.get("token", "").strip()
                await run_in_threadpool(self._sessions.open, token, Exposure.NETWORK)
            except JobError as refused:
                error = str(refused)
            else:
                response = RedirectResponse(onward, 303, HEADERS)
                is_secure = request.url.scheme == "https"
                response.set_cookie(COOKIE, token, secure=is_secure, httponly=True, samesite="lax")
                return response
        return self._draw(request, Page("login.html", {"next": onward, "error": error}, 401 if error else 200))

    async def _logout(self, request: Request) -> Response:
        self._tokens.check(request, await words_of(request))
        response = RedirectResponse("/", 303, HEADERS)
        response.delete_cookie(COOKIE, httponly=True, samesite="lax")
        return response
