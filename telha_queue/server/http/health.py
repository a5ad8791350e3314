"""Monitoring endpoints: /healthz, /readyz and /metrics."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from fastapi import APIRouter
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response

from telha_queue._internal.extras import MISSING_METRICS_BODY, MissingExtra, import_extra
from telha_queue.job import JobState
from telha_queue.render.internal import without_internal
from telha_queue.render.workers import unserved_kinds
from telha_queue.server.http.auth import Authenticator, CurrentSession
from telha_queue.server.http.limit_metrics import limit_gauges
from telha_queue.server.session import Session

router = APIRouter(include_in_schema=False)


@router.get("/healthz")
async def healthz() -> PlainTextResponse:
    """Liveness probe: always 200."""
    return PlainTextResponse("ok\n")


@router.get("/readyz")
def readyz(request: Request) -> PlainTextResponse:
    """Readiness probe: 200 while the queue accepts writes, 503 otherwise and during shutdown."""
    auth: Authenticator = request.app.state.auth
    if auth.is_closing or auth.sessions.failure is not None:
        return PlainTextResponse("not ready\n", 503)
    return PlainTextResponse("ready\n")


@router.get("/metrics")
def metrics(session: CurrentSession) -> Response:
    """Return queue metrics in the Prometheus text format."""
    try:
        client = import_extra("prometheus_client", "metrics")
    except MissingExtra:
        return PlainTextResponse(MISSING_METRICS_BODY, 501)
    registry = client.CollectorRegistry()
    registry.register(QueueCollector(session))
    return Response(client.generate_latest(registry), media_type="text/plain; version=0.0.4; charset=utf-8")


class QueueCollector:
    """Prometheus collector that reads the queue on each scrape. Metric names and labels are stable.

    `telha_queue_jobs{kind, state}`, `telha_queue_ready_jobs{kind}`, `telha_queue_oldest_ready_seconds`,
    `telha_queue_paused`, `telha_queue_timed_pauses`, `telha_queue_limit_*{limit}`, `telha_queue_workers`,
    `telha_queue_unserved{kind}`, `telha_queue_ended_total{ending}`, and on PostgreSQL `telha_queue_postgres_xmin_age`.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        self._core: Any = import_extra("prometheus_client.core", "metrics")

    def collect(self) -> Iterator[Any]:
        """Yield the current metrics."""
        core, session = self._core, without_internal(self._session)
        jobs = core.GaugeMetricFamily("telha_queue_jobs", "Jobs in the queue.", labels=["kind", "state"])
        by_kind = session.counts_by_kind(None)
        for kind, counts in by_kind.items():
            for state in (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD):
                jobs.add_metric([kind, str(state)], counts[state])
        yield jobs
        ready = core.GaugeMetricFamily("telha_queue_ready_jobs", "Jobs that could be leased now.", labels=["kind"])
        for kind, count in (dict.fromkeys(by_kind, 0) | session.ready_counts_by_kind(None)).items():
            ready.add_metric([kind], count)
        yield ready
        ready_at_us = session.oldest_ready(None)
        wait_secs = 0 if ready_at_us is None else max(session.now_us() - ready_at_us, 0) / 1_000_000
        yield core.GaugeMetricFamily(
            "telha_queue_oldest_ready_seconds",
            "Wait time of the oldest job that could be leased now, within the limits; 0 if there is none.",
            value=wait_secs,
        )
        paused = session.paused()
        yield core.GaugeMetricFamily("telha_queue_paused", "Active pauses.", value=len(paused))
        timed = sum(pause.until is not None for pause in paused)
        yield core.GaugeMetricFamily("telha_queue_timed_pauses", "Active pauses that end by themselves.", value=timed)
        yield from limit_gauges(core, session)
        yield core.GaugeMetricFamily("telha_queue_workers", "Workers, busy or idle.", value=len(session.workers()))
        unserved = core.GaugeMetricFamily(
            "telha_queue_unserved", "1 if the kind has waiting jobs and no worker in some scope.", labels=["kind"]
        )
        for kind, flag in (dict.fromkeys(by_kind, 0) | {entry.kind: 1 for entry in unserved_kinds(session)}).items():
            unserved.add_metric([kind], flag)
        yield unserved
        attempts = core.CounterMetricFamily(
            "telha_queue_ended",
            "Attempts finished since this server started or, on PostgreSQL, in all processes.",
            labels=["ending"],
        )
        for outcome, count in session.throughput(None)._asdict().items():
            attempts.add_metric([outcome], count)
        yield attempts
        if (xmin_age := session.xmin_age()) is not None:
            yield core.GaugeMetricFamily(
                "telha_queue_postgres_xmin_age",
                "Transactions since the oldest snapshot that keeps vacuum from removing dead rows.",
                value=xmin_age,
            )
