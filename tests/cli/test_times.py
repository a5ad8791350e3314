"""Parsing and formatting the bounds of a time range."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.render.parse import time_of
from telha_queue.render.text import iso_time

pytestmark = pytest.mark.quick

NOW = 1_800_000_000_000_000  # 2027-01-15T08:00:00Z
SECOND = 1_000_000


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("90s", NOW - 90 * SECOND),
        (" 5m\r", NOW - 300 * SECOND),
        ("1h30m", NOW - 5400 * SECOND),
        ("7d", NOW - 7 * 86400 * SECOND),
        ("0s", NOW),
        ("9" * 200 + "d", 0),
        ("2027-01-15T08:00:00", NOW),
        ("2027-01-15t08:00:00z", NOW),
        ("2027-01-15 10:00+02:00", NOW),
        ("2027-01-15", NOW - 8 * 3600 * SECOND),
        ("0001-01-01T00:00+14:00", 0),
    ],
)
def test_time_is_a_duration_before_now_or_a_timestamp(text, expected):
    assert time_of(text, NOW) == expected


@pytest.mark.parametrize(
    "text", ["", "90", "2027", "-5m", "1M", "1y", "inf", "nan", "1e3", "today", "01/02/2027", "9" * 400 + "d"]
)
def test_invalid_time_names_both_forms(text):
    with pytest.raises(InvalidArgument, match=r"such as 90s.*ISO 8601"):
        time_of(text, NOW)


def test_iso_time_is_exact_and_always_parses():
    assert iso_time(NOW + 1) == "2027-01-15T08:00:00.000001Z"
    assert time_of(iso_time(NOW + 1), 0) == NOW + 1
    assert iso_time(2**64) == "9999-12-31T23:59:59.999999Z"
    assert iso_time(-(2**64)) == "1970-01-01T00:00:00.000000Z"
