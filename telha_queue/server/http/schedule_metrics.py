"""Prometheus gauges of stored schedules. They have no labels, because tenants choose the schedules' names."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from typing import Any

from telha_queue.doctor.schedules import Survey, survey
from telha_queue.server.session import Session

CACHE_US = 60_000_000


class ScheduleMetrics:
    """Examines the schedules at most once in `CACHE_US`. Thread-safe."""

    def __init__(self, core: Any) -> None:
        """`core` is the module `prometheus_client.core`."""
        self._gauge = core.GaugeMetricFamily
        self._lock = threading.Lock()
        self._survey: Survey | None = None
        self._surveyed_at = 0

    def collect(self, session: Session) -> Iterator[Any]:
        """Yield the gauges. The session must be able to read all scopes."""
        with self._lock:
            if self._survey is None or session.now_us() - self._surveyed_at >= CACHE_US:
                self._survey, self._surveyed_at = survey(session, None), session.now_us()
            stopped, overdue_us, _ = self._survey
        yield self._gauge("telha_queue_stopped_schedules", "Stored schedules whose job is dead.", value=len(stopped))
        yield self._gauge(
            "telha_queue_schedule_overdue_seconds",
            "Wait time of the most overdue tick of a stored schedule; 0 if there is none.",
            value=overdue_us / 1_000_000,
        )
