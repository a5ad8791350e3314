from __future__ import annotations

from datetime import datetime, timedelta, timezone

import pytest

from telha_queue.render import text

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("us", "expected"),
    [
        (0, "0.0 ms"),
        (400, "0.4 ms"),
        (250_000, "250 ms"),
        (999_499, "999 ms"),
        (999_500, "1 s"),
        (1_200_000, "1.2 s"),
        (59_949_999, "59.9 s"),
        (59_950_000, "1 min"),
        (184_000_000, "3 min 4 s"),
        (3_599_600_000, "1 h"),
        (18_600_000_000, "5 h 10 min"),
        (3_600_000_000 * 24, "1 d"),
        (3_600_000_000 * 100, "4 d 4 h"),
        (-1_200_000, "-1.2 s"),
    ],
)
def test_duration_uses_at_most_two_units(us: int, expected: str) -> None:
    assert text.duration(us) == expected


@pytest.mark.parametrize(("secs", "expected"), [(-5, "0s"), (59, "59s"), (60, "1m"), (7199, "1h"), (10**6, "11d")])
def test_age_is_compact(secs: int, expected: str) -> None:
    assert text.age(secs * 1_000_000) == expected


@pytest.mark.parametrize(
    ("size_bytes", "expected"),
    [(0, "0 bytes"), (1, "1 byte"), (999, "999 bytes"), (12_500, "12.5 kB"), (999_960, "1.0 MB"), (10**13, "10.0 TB")],
)
def test_size_picks_unit(size_bytes: int, expected: str) -> None:
    assert text.size(size_bytes) == expected


def test_timestamp_is_utc_with_milliseconds() -> None:
    assert text.timestamp(1_750_000_000_123_999) == "2025-06-15T15:06:40.123Z"


def test_timestamp_after_year_9999_uses_microseconds() -> None:
    assert text.timestamp(2**63 - 1) == f"{2**63 - 1} µs"


def test_microseconds_is_exact_and_assumes_utc() -> None:
    naive = datetime(2025, 6, 15, 15, 6, 40, 123_457)
    aware = datetime(2025, 6, 15, 17, 6, 40, 123_457, tzinfo=timezone(timedelta(hours=2)))
    assert text.microseconds(naive) == text.microseconds(aware) == 1_750_000_000_123_457


@pytest.mark.parametrize("char", ["\x1b[31m", "\r", "\n", "\x9b", "\u202e", "\u2028", "\x00", "\x7f", "\ud800"])
def test_printable_escapes_control_characters(char: str) -> None:
    output = text.printable(f"a{char}b")
    assert output.isprintable()
    assert output.startswith("a\\")
    assert output.endswith("b")


def test_printable_keeps_unicode_text() -> None:
    assert text.printable("größe: 任務 [red]") == "größe: 任務 [red]"
