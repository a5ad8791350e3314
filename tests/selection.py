"""Chooses what runs with `--quick`, as in `make test`. Without that option, every test runs at full length."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from math import inf

import pytest

MARKER = "matrix(keep=[]): omit the test with --quick, except for the cases whose id matches a glob in `keep`"
TESTS_PER_FILE = {"shared": 1, "served": 2, "tls": 1, "async": 2, "postgres": 2, "pgbouncer": 0, "async_postgres": 0}
"""How many tests of each file run on each remote engine. They cost several times as much as on a local engine."""
CASES_PER_TEST = {"start_child": 1, "run_and_kill": 1, "ldb": 1, "telha_process": 1, "postgres": 1, "telha": 3}
"""How many cases of a test run if it uses one of these fixtures. Each case starts processes or opens several queues."""
QUICK_DIVISOR = 5

is_quick = False
"""Set before the test modules are imported."""


def scaled(count: int) -> int:
    """Return the number of rounds for a random or racing test: `count` in the full suite, a fifth in the quick one."""
    return max(2, count // QUICK_DIVISOR) if is_quick else count


def quick_tests(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """Yield the tests of the quick suite. A remote engine runs only the first few of each file."""
    counts: Counter[object] = Counter()
    for item in _quick_cases(items):
        engine = _engine(item)
        if engine == "postgres" and item.path.parent.name != "engine":
            continue
        counts[item.path, engine] += 1
        if engine not in TESTS_PER_FILE or counts[item.path, engine] <= TESTS_PER_FILE[engine]:
            yield item


def _quick_cases(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """Apply the `matrix` markers. An unmarked test runs only its first cases on a remote engine or a slow fixture."""
    counts: Counter[object] = Counter()
    for item in items:
        case, engine = getattr(item, "callspec", None), _engine(item)
        if marker := item.get_closest_marker("matrix"):
            if case and any(fnmatchcase(case.id, pattern) for pattern in marker.kwargs.get("keep", ())):
                yield item
        else:
            limits = [1] if engine in TESTS_PER_FILE else (CASES_PER_TEST.get(name, inf) for name in item.fixturenames)
            key = item.nodeid.partition("[")[0], engine
            counts[key] += 1
            if counts[key] <= min(limits, default=inf):
                yield item


def _engine(item: pytest.Item) -> str | None:
    return item.callspec.params.get("engines") if hasattr(item, "callspec") else None
