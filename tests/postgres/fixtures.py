"""Fixtures for the PostgreSQL server that the tests of one process share. Each queue gets its own schema."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from tests.postgres.servers import PgBouncer, Server


@pytest.fixture(scope="session")
def postgres() -> Iterator[Server]:
    """The shared server. A test that stops or reconfigures a server must start its own."""
    from tests.conftest import TMPFS, tmpfs_has_room
    from tests.postgres.servers import Server

    with Server(parent=TMPFS if tmpfs_has_room() else None) as server:
        yield server


@pytest.fixture(scope="session")
def pgbouncer(postgres: Server) -> Iterator[PgBouncer]:
    """PgBouncer in front of the shared server. `make test` does not install it, so mark its tests with `matrix`."""
    from tests.postgres.servers import PgBouncer

    with PgBouncer(postgres) as pooler:
        yield pooler


@pytest.fixture
def postgres_schema(postgres: Server) -> Iterator[str]:
    """The schema of `postgres_url`. It does not exist until a queue creates it."""
    with postgres.schema() as name:
        yield name


@pytest.fixture
def postgres_url(postgres: Server, postgres_schema: str) -> str:
    """The URL of a new queue."""
    return postgres.url(schema=postgres_schema)


@pytest.fixture
def make_postgres_url(postgres: Server) -> Iterator[Callable[[], str]]:
    """make_postgres_url(): the URL of another new queue."""
    with ExitStack() as schemas:
        yield lambda: postgres.url(schema=schemas.enter_context(postgres.schema()))
