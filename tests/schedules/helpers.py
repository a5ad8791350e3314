"""Reading what stored schedules have created."""

from __future__ import annotations

from telha_queue import Exact, JobRecord, JobSpec, Queue, Scope
from telha_queue.server.access import Permission, Principal
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from tests.schedules.conftest import HOUR_START_US

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
REPORT = JobSpec("report", b"inbox")


def secs(at_us: int | str) -> float:
    """Convert a timestamp to seconds since the start of the test."""
    return (int(at_us) - HOUR_START_US) / 1e6


def runs(queue: Queue, kind: str = "report") -> list[float]:
    """Return the scheduled times of the jobs of a kind."""
    return sorted(secs(job.headers["telha-scheduled-at"]) for job in queue.list(kinds=Exact(kind), limit=1000))


def schedule_jobs(queue: Queue) -> list[JobRecord]:
    return queue.list(kinds=Exact("telha.schedule"), limit=1000)


def session(queue: Queue, *permissions: str) -> Session:
    """Open the session of a token for ACME."""
    granted = frozenset(Permission[name.upper()] for name in permissions)
    return Session(queue, Principal("tenant", frozenset([ACME]), granted), ThroughputCounter())
