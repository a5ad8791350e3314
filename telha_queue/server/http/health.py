"""What machines ask of the server itself: /healthz, /readyz and /metrics."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from fastapi import APIRouter
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response

from telha_queue.job import JobState
from telha_queue.server.http.auth import Authenticator, CurrentSession
from telha_queue.server.session import Session
from telha_queue.worker.extras import import_extra

router = APIRouter(include_in_schema=False)


@router.get("/healthz")
async def healthz() -> PlainTextResponse:
    """200 for as long as the server answers at all."""
    return PlainTextResponse("ok\n")


@router.get("/readyz")
def readyz(request: Request) -> PlainTextResponse:
    """200 while the queue takes writes; 503 when it does not, or the server stops."""
    auth: Authenticator = request.app.state.auth
    if auth.is_closing or auth.sessions.failure is not None:
        return PlainTextResponse("not ready\n", 503)
    return PlainTextResponse("ready\n")


@router.get("/metrics")
def metrics(session: CurrentSession) -> Response:
    """The queue's figures as the text that Prometheus reads."""
    client = import_extra("prometheus_client", "metrics")
    registry = client.CollectorRegistry()
    registry.register(QueueCollector(session))
    return Response(client.generate_latest(registry), media_type="text/plain; version=0.0.4; charset=utf-8")


class QueueCollector:
    """A queue's figures, read when they are asked for. Names and labels are stable.

    `telha_queue_jobs{kind, state}`, `telha_queue_oldest_ready_seconds`, `telha_queue_paused`,
    `telha_queue_ended_total{ending}`.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        self._core: Any = import_extra("prometheus_client.core", "metrics")

    def collect(self) -> Iterator[Any]:
        """Read the figures."""
        core, session = self._core, self._session
        jobs = core.GaugeMetricFamily("telha_queue_jobs", "Jobs in the queue.", labels=["kind", "state"])
        for kind, counts in session.counts_by_kind(None).items():
            for state in (JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD):
                jobs.add_metric([kind, str(state)], counts[state])
        yield jobs
        since = session.oldest_ready(None)
        waited_secs = 0 if since is None else max(session.now_us() - since, 0) / 1_000_000
        yield core.GaugeMetricFamily(
            "telha_queue_oldest_ready_seconds",
            "How long the job has been ready that has been for longest; 0 when none is.",
            value=waited_secs,
        )
        yield core.GaugeMetricFamily("telha_queue_paused", "Pauses in force.", value=len(session.paused()))
        ended = core.CounterMetricFamily(
            "telha_queue_ended", "Attempts that ended through this server since it started.", labels=["ending"]
        )
        for ending, count in session.throughput.totals(None)._asdict().items():
            ended.add_metric([ending], count)
        yield ended
