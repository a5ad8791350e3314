"""Assigns each test to one part of the project, for `make test-part`. docs/internals/architecture.md describes them."""

from __future__ import annotations

from pathlib import Path

import pytest

DIRECTORIES = {
    "queue": "unit engine model compat",
    "directory": "rocks shared native",
    "postgres": "postgres",
    "client": "client wire",
    "worker": "worker app workflows schedules",
    "server": "server pages",
    "commands": "cli",
    "frameworks": "contrib",
    "torture": "torture",
    "project": "checks install deploy demo bench",
}
ENGINES = {
    "directory": "rocks shared",
    "postgres": "postgres pgbouncer async_postgres",
    "client": "served tls async",
}
"""A conformance test belongs to the part of the engine that it runs on."""
CONFORMANCE = ("engine", "model")

_TESTS = Path(__file__).parent


def part_of(item: pytest.Item) -> str:
    """Return the part of a test. Raises KeyError for a directory that `DIRECTORIES` lacks."""
    directory = item.path.relative_to(_TESTS).parts[0]
    engine = item.callspec.params["engines"] if directory in CONFORMANCE and "engines" in item.fixturenames else None
    return _part_by_name(ENGINES).get(engine) or _part_by_name(DIRECTORIES)[directory]


def has_no_tests(part: str, path: Path) -> bool:
    """Whether a directory need not be collected for a part."""
    owner = _part_by_name(DIRECTORIES).get(path.name, part) if path.parent == _TESTS else part
    return owner != part and not (part in ENGINES and path.name in CONFORMANCE)


def _part_by_name(table: dict[str, str]) -> dict[str | None, str]:
    return {name: part for part, names in table.items() for name in names.split()}
