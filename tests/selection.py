"""How much of the suite runs: the rounds of random tests, the cases of `--sample`, and the shards of `--shard`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from random import Random
from typing import Any
from zlib import crc32

import pytest

QUICK_DIVISOR = 5

is_quick = False
"""Whether pytest runs with `-m quick`. Set before the test modules are imported."""


def scaled(count: int) -> int:
    """Return the number of rounds for a random or racing test: `count` in the full suite, a fifth in the quick one."""
    return max(2, count // QUICK_DIVISOR) if is_quick else count


def quick_for(values: Iterable[Any], *chosen: Any) -> list[Any]:
    """Return the values of a costly parameter, of which only the chosen ones are in the quick suite."""
    return [pytest.param(each, marks=[pytest.mark.quick] if each in chosen else []) for each in values]


def narrowed(values: Iterable[Any], *chosen: Any) -> list[Any]:
    """Return the chosen values under `-m quick`, and otherwise all. For a test that already has the mark `quick`."""
    return [*(chosen if is_quick else values)]


def sample(items: Iterable[pytest.Item], seed: int) -> set[pytest.Item]:
    """Return a fifth of each test's cases, and at least one. Processes with the same seed make the same choice."""
    tests: dict[str, list[pytest.Item]] = defaultdict(list)
    for item in sorted(items, key=lambda item: item.nodeid):
        tests[item.nodeid.partition("[")[0]].append(item)
    random, chosen = Random(seed), set()
    for cases in tests.values():
        random.shuffle(cases)
        chosen.update(cases[: max(1, len(cases) // QUICK_DIVISOR)])
    return chosen


def is_in_shard(item: pytest.Item, number: int, count: int) -> bool:
    """Whether a case is in one of `count` shards of about equal size. The number wraps around."""
    return crc32(item.nodeid.encode()) % count == number % count
