"""Helpers for tests that call the PostgreSQL engine directly."""

from __future__ import annotations

from contextlib import closing

from telha_queue import JobRecord
from telha_queue.engines.interface import Kinds, LeaseToken, NewJob
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine

SCOPE, OTHER_SCOPE = b"s" * 32, b"o" * 32
NOW = 1_800_000_000_000_000
TTL = 30_000_000


def open_engine(url: str, checks_clock: bool = False) -> closing[PostgresEngine]:
    return closing(PostgresEngine(Database(url, checks_clock=checks_clock)))


def enqueue(
    engine: PostgresEngine,
    n: int = 1,
    kind: str = "mail",
    *,
    scope: bytes = SCOPE,
    priority: int = 100,
    not_before: int | None = None,
    now: int = NOW,
) -> list[JobRecord]:
    outcomes = engine.enqueue_many(scope, [NewJob(kind, b"payload", priority, not_before, None, None)] * n, True, now)
    return [job for job in outcomes if isinstance(job, JobRecord)]


def lease(
    engine: PostgresEngine, n: int = 1, kinds: Kinds = None, *, scope: bytes | None = SCOPE, now: int = NOW
) -> list[JobRecord]:
    return engine.lease_many(scope, n, 2**30, kinds, "worker", TTL, now)


def token_of(job: JobRecord) -> LeaseToken:
    return LeaseToken(None, job.job_id.bytes, "worker", job.lease_generation)


def ids_of(jobs: list[JobRecord]) -> list[bytes]:
    return [job.job_id.bytes for job in jobs]
