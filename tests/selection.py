"""Chooses the tests for `--quick` and `--shard`. The choice depends on the names of tests, never on their order."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from hashlib import sha256
from math import inf
from typing import NamedTuple

import pytest

from tests.checks.pages import page


class Share(NamedTuple):
    """How much of the tests with some costly resource is run: a number of cases of each test, and in each file."""

    cases_per_test: float = inf
    cases_per_file: float = inf


MARKER = "matrix(keep=[]): omit the test with --quick, except for the cases whose id matches a glob in `keep`"
OMITTED = Share(0, 0)
ENGINE_SHARES = {
    "memory": Share(),
    "rocks": Share(1, 2),
    "shared": Share(1, 1),
    "served": Share(1, 1),
    "tls": Share(1, 1),
    "async": Share(1, 1),
}
"""Other engines are omitted."""
CONFORMANCE_SHARES = ENGINE_SHARES | {"rocks": Share(1), "postgres": Share(1, 1)}
"""For tests/engine/ and tests/model/, whose subject is the engine."""
FIXTURE_SHARES = {
    **dict.fromkeys(("postgres", "start_child", "run_and_kill", "ldb", "telha_process", "shared_path"), Share(1, 2)),
    **dict.fromkeys(("serve", "server", "telha"), Share(1, 3)),
    **dict.fromkeys(("tmp_path", "tmpfs_path"), Share(1)),
}
"""For a test without an engine, the first fixture that it uses applies."""
QUICK_DIVISOR = 5
SEED = 1
"""Fixed, so that the quick suite is the same on every run."""
TEST_REFERENCE = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")

is_quick = False
"""Set before the test modules are imported."""


def scaled(count: int) -> int:
    """Return the number of rounds for a random or racing test: `count` in the full suite, a fifth in the quick one."""
    return max(2, count // QUICK_DIVISOR) if is_quick else count


def quick_tests(items: Iterable[pytest.Item]) -> set[pytest.Item]:
    """Return each file's share of tests, and at least one case of every test that a guarantee cites."""
    shuffled = sorted(items, key=lambda item: (_digest(_function_id(item)), _digest(item.nodeid)))
    chosen = set(_within_shares(shuffled))
    missing = _cited_tests() - {_function_id(item) for item in chosen}
    for item in sorted(shuffled, key=lambda item: _share_of(item)[0] != "rocks"):  # the cheapest durable engine
        if _function_id(item) in missing:
            missing.remove(_function_id(item))
            chosen.add(item)
    return chosen


def is_in_shard(item: pytest.Item, number: int, count: int) -> bool:
    """Whether a case is in one of `count` shards of about equal size. The number wraps around."""
    return _digest(item.nodeid) % count == number % count


def _within_shares(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """A case that its marker keeps is exempt from the shares, except from an engine's per file."""
    counts: Counter[object] = Counter()
    for item in items:
        resource, share = _share_of(item)
        test, file = (_function_id(item), resource), (item.path, resource)
        if marker := item.get_closest_marker("matrix"):
            if not any(fnmatchcase(_case_id(item), pattern) for pattern in marker.kwargs.get("keep", ())):
                continue
            share = Share(inf, share.cases_per_file) if "engines" in item.fixturenames else Share()
        if counts[test] < share.cases_per_test and counts[file] < share.cases_per_file:
            counts.update((test, file))
            yield item


def _cited_tests() -> set[str]:
    references = TEST_REFERENCE.findall(page("docs/reference/guarantees.md"))
    return {f"{path}::{name}" for path, name in references if not path.startswith("tests/torture/")}


def _digest(name: str) -> int:
    return int.from_bytes(sha256(f"{SEED} {name}".encode()).digest())


def _function_id(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _share_of(item: pytest.Item) -> tuple[str | None, Share]:
    """Return the engine or fixture that makes a test costly, if any, and its share."""
    if "engines" in item.fixturenames:
        engine = item.callspec.params["engines"]
        shares = CONFORMANCE_SHARES if item.path.parent.name in ("engine", "model") else ENGINE_SHARES
        return engine, shares.get(engine, OMITTED)
    return next(((name, share) for name, share in FIXTURE_SHARES.items() if name in item.fixturenames), (None, Share()))


def _case_id(item: pytest.Item) -> str:
    return item.callspec.id if hasattr(item, "callspec") else ""
