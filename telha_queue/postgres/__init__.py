"""Queues stored in PostgreSQL. Requires the `postgres` extra; open one with `telha_queue.connect`."""

from __future__ import annotations

from telha_queue.engines.postgres.schema import latest_version, migrate, migration_sql

__all__ = ["latest_version", "migrate", "migration_sql"]
