"""Monitoring endpoints: /healthz, /readyz and /metrics."""

from __future__ import annotations

from contextlib import suppress

import anyio.to_thread
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from telha_queue._internal.extras import MISSING_METRICS_BODY, MissingExtra
from telha_queue.errors import StorageError
from telha_queue.server.access import Permission
from telha_queue.server.http.auth import Authenticator
from telha_queue.server.http.queue_metrics import QueueMetrics
from telha_queue.server.session import Session

DATABASE_SECS = 5.0
"""How long a scrape waits for PostgreSQL's first answer. Prometheus gives up after 10 s by default."""
_THREADS = 4


async def healthz(request: Request) -> PlainTextResponse:
    """Liveness probe: always 200."""
    return PlainTextResponse("ok\n")


def readyz(request: Request) -> PlainTextResponse:
    """Readiness probe: 200 while the queue accepts writes, 503 otherwise and during shutdown."""
    auth: Authenticator = request.app.state.auth
    if auth.is_closing or auth.sessions.failure is not None:
        return PlainTextResponse("not ready\n", 503)
    return PlainTextResponse("ready\n")


async def metrics(request: Request) -> Response:
    """Return queue metrics in the Prometheus text format, even while the storage has failed.

    Tokens cannot be checked while PostgreSQL is down. Every caller then gets only the failure, as from /readyz.
    """
    state = request.app.state
    if not hasattr(state, "scrapes"):
        try:
            state.scrapes = _Scrapes(QueueMetrics(state.settings.metrics_scopes), state.auth)
        except MissingExtra:
            return PlainTextResponse(MISSING_METRICS_BODY, 501)
    return Response(await state.scrapes.answer(request), media_type="text/plain; version=0.0.4; charset=utf-8")


ROUTES = [Route("/healthz", healthz), Route("/readyz", readyz), Route("/metrics", metrics)]


class _Scrapes:
    """Answers one listener's scrapes in threads of their own, so that a busy server does not look like an outage."""

    def __init__(self, metrics: QueueMetrics, auth: Authenticator) -> None:
        self._metrics = metrics
        self._auth = auth
        self._auth_threads = anyio.CapacityLimiter(_THREADS)
        self._read_threads = anyio.CapacityLimiter(_THREADS)

    async def answer(self, request: Request) -> bytes:
        if (session := await self._session(request)) is None:
            return self._metrics.outage()
        session.principal.check(Permission.READ, None)
        return await anyio.to_thread.run_sync(self._metrics.scrape, session, limiter=self._read_threads)

    async def _session(self, request: Request) -> Session | None:
        """Authenticate the caller, or return None if the database is unavailable, without waiting for its retries."""
        auth = self._auth
        if auth.is_closing or not auth.sessions.tokens.storage.is_networked:
            return auth.session(request)
        if auth.sessions.failure is None:
            with anyio.move_on_after(DATABASE_SECS), suppress(StorageError):
                return await anyio.to_thread.run_sync(
                    auth.session, request, abandon_on_cancel=True, limiter=self._auth_threads
                )
        return None
