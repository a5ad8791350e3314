"""Temporary databases on a benchmark's server."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING
from uuid import uuid4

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
