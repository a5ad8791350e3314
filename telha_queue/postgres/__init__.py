"""Queues stored in PostgreSQL. Requires the `postgres` extra; open one with `telha_queue.connect`."""

from __future__ import annotations

from telha_queue.engines.postgres.engine import PostgresEngine as PostgresEngine
from telha_queue.engines.postgres.recovery import fence_lost_writes as fence_lost_writes
from telha_queue.engines.postgres.token_table import TokenTable as TokenTable
from telha_queue.postgres.schema import latest_version, migrate, migration_sql

__all__ = ["latest_version", "migrate", "migration_sql"]
