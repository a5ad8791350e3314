"""A short run of the `format` harness, and a check that it detects a changed row."""

from __future__ import annotations

from tests.torture import runner
from tests.torture.format import compatibility


def test_golden_stores_are_readable_and_usable():
    runner.check(compatibility.HARNESS)


def test_detects_changed_row(tmp_path):
    store = compatibility.Store("store_v1", tmp_path)
    store.expected["rows"][3][1] = store.expected["rows"][4][1]
    assert compatibility.check_contents(store) == ["1 rows differ"]
