"""How much of the suite runs: the rounds of random tests, and the shards of `--shard`."""

from __future__ import annotations

from zlib import crc32

import pytest

QUICK_DIVISOR = 5

is_quick = False
"""Whether pytest runs with `-m quick`. Set before the test modules are imported."""


def scaled(count: int) -> int:
    """Return the number of rounds for a random or racing test: `count` in the full suite, a fifth in the quick one."""
    return max(2, count // QUICK_DIVISOR) if is_quick else count


def is_in_shard(item: pytest.Item, number: int, count: int) -> bool:
    """Whether a case is in one of `count` shards of about equal size. The number wraps around."""
    return crc32(item.nodeid.encode()) % count == number % count
