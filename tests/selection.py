"""Chooses the tests that run with `--quick`, as in `make test`. Without that option, every test runs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase

import pytest

MARKER = "matrix(keep=[]): omit the test with --quick, except for the cases whose id matches a glob in `keep`"
REMOTE_ENGINES = ("shared", "served", "tls", "async", "postgres")
SHARED_FILES = {
    f"test_{subject}.py"
    for subject in (
        *("batches", "blocking_lease", "chains", "changes", "clock", "enqueue", "fencing", "headers", "keeper"),
        *("pause", "reap", "results", "transactions", "wait", "worker"),
    )
}
"""The shared engine forwards every method in the same way, so a sample of the suite is enough."""
POSTGRES_TESTS_PER_FILE = 4
"""Each test creates a schema, so the whole conformance suite would take minutes."""


def quick_tests(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """Yield the tests of the quick suite. PostgreSQL runs the first few of each conformance file, PgBouncer none."""
    counts: Counter[str] = Counter()
    for item in _quick_cases(items):
        engine = item.callspec.params.get("engines") if hasattr(item, "callspec") else None
        if engine not in ("postgres", "pgbouncer"):
            yield item
        elif engine == "postgres" and item.path.parent.name == "engine":
            counts[item.path.name] += 1
            if counts[item.path.name] <= POSTGRES_TESTS_PER_FILE:
                yield item


def _quick_cases(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """Apply the `matrix` markers. An unmarked test runs only its first case on each remote engine."""
    seen: set[tuple[str, str]] = set()
    for item in items:
        case = getattr(item, "callspec", None)
        if case and case.params.get("engines") == "shared" and item.path.name not in SHARED_FILES:
            continue
        if marker := item.get_closest_marker("matrix"):
            if case and any(fnmatchcase(case.id, pattern) for pattern in marker.kwargs.get("keep", ())):
                yield item
        elif case and (engine := case.params.get("engines")) in REMOTE_ENGINES:
            key = item.nodeid.partition("[")[0], engine
            if key not in seen:
                seen.add(key)
                yield item
        else:
            yield item
