"""Temporary databases on a benchmark's server."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING
from uuid import uuid4

from bench.usage import cpu_secs, total
from tests.processes import children_of

if TYPE_CHECKING:  # the tests of the docs import this module even where psycopg is not installed
    from tests.postgres.servers import Server


@contextmanager
def database(server: Server) -> Iterator[str]:
    """Yield the URL of an empty database. Unlike a schema, it is unaffected by snapshots held in the others."""
    name = f"bench_{uuid4().hex}"
    server.execute(f"CREATE DATABASE {name}")
    try:
        yield server.url(database=name)
    finally:
        server.execute(f"DROP DATABASE {name} WITH (FORCE)")


def analyze(url: str) -> None:
    """Update the planner's statistics for every table of a database."""
    import psycopg

    with psycopg.connect(url) as connection:
        connection.execute("ANALYZE")


def server_cpu_secs(server: Server) -> float:
    return total(cpu_secs, [server.process.pid, *children_of(server.process.pid)])
