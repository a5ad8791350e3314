"""Cron expressions across clock changes, compared with a model that watches the clock minute by minute."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from itertools import takewhile
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from telha_queue import Scope
from telha_queue.schedules import set_schedule
from telha_queue.tasks.cron import Cron
from telha_queue.testing import ManualClock, memory_queue, run_due
from telha_queue.worker import Job, periodic, task

CHANGES = [
    ("Europe/Berlin", "2027-03-28T01:00"),
    ("Europe/Berlin", "2027-10-31T01:00"),
    ("America/New_York", "2027-03-14T07:00"),
    ("America/New_York", "2027-11-07T06:00"),
    ("Australia/Lord_Howe", "2025-04-05T15:00"),  # by 30 minutes
    ("Australia/Lord_Howe", "2025-10-04T15:30"),
    ("Pacific/Chatham", "2025-04-05T14:00"),  # at a quarter to the hour
    ("Pacific/Chatham", "2025-09-27T14:00"),
    ("America/Sao_Paulo", "2017-10-15T03:00"),  # at midnight
    ("America/Sao_Paulo", "2018-02-18T02:00"),
    ("America/Havana", "2025-11-02T05:00"),
    ("Antarctica/Troll", "2025-03-30T01:00"),  # by two hours
    ("Antarctica/Troll", "2025-10-26T01:00"),
    ("Pacific/Apia", "2011-12-30T10:00"),  # a whole day is skipped
]
MINUTE = timedelta(minutes=1)


def secs_of(text):
    return int(datetime.fromisoformat(text).replace(tzinfo=UTC).timestamp())


def ticks(expression, zone, start_secs, end_secs):
    following = Cron(expression, zone).after(start_secs * 1_000_000)
    return [at_us // 1_000_000 for at_us in takewhile(lambda at_us: at_us < end_secs * 1_000_000, following)]


def model(seconds, minutes, hours, zone, start_secs, end_secs):
    has_step = any(minutes == set(range(0, 60, step)) for step in range(1, 60))

    def matches(local):
        return local.hour in hours and local.minute in minutes

    def keeps_rate(local):
        return len(hours) == 24 or (has_step and (local.hour + 1) % 24 in hours)

    found, latest = set(), None
    for at_secs in range(start_secs, end_secs, 60):
        local = datetime.fromtimestamp(at_secs, ZoneInfo(zone)).replace(tzinfo=None)
        if matches(local) and (latest is None or local > latest or keeps_rate(local)):
            found.update(at_secs + second for second in seconds)
        while latest and (latest := latest + MINUTE * (latest < local)) < local:
            if matches(latest) and not keeps_rate(latest):
                found.add(at_secs)
        latest = latest or local
    return sorted(found)


def values(size, likely):
    return st.one_of(
        st.integers(1, size // 2).map(lambda step: set(range(0, size, step))),
        st.sampled_from(likely).map(lambda end: set(range(end + 1))),
        st.sets(st.sampled_from(likely), min_size=1),
        st.just(set(range(size))),
    )


def spellings(members, size):
    found = [",".join(map(str, sorted(members))), ",".join(f"{each}-{each}" for each in sorted(members)[::-1])]
    for step in range(1, size + 1):
        if members == set(range(0, size, step)):
            found += [f"*/{step}", f"0/{step}", f"0-{size - 1}/{step}"]
    return st.sampled_from(found + ["*", f"0-{size - 1}"] * (len(members) == size))


@given(
    st.sampled_from(CHANGES),
    st.sampled_from([{0}, {0}, {30}, {0, 59}]),
    values(60, [0, 15, 30, 45, 59]),
    values(24, [0, 1, 2, 3, 4, 23]),
    st.integers(-3 * 3600, 3 * 3600),
    st.data(),
)
def test_ticks_follow_the_rule_in_any_spelling_and_from_any_start(change, seconds, minutes, hours, offset_secs, data):
    zone, change_secs = change[0], secs_of(change[1])
    fields = [data.draw(spellings(*each)) for each in ((seconds, 60), (minutes, 60), (hours, 24))]
    is_short = seconds == {0} and data.draw(st.booleans())
    expression = " ".join([*fields[is_short:], "* * *"])
    start_secs, end_secs = change_secs + offset_secs, change_secs + 5 * 3600
    expected = model(seconds, minutes, hours, zone, change_secs - 4 * 3600, end_secs)
    assert ticks(expression, zone, start_secs, end_secs) == [each for each in expected if each > start_secs]


@pytest.mark.quick
@pytest.mark.parametrize(("zone", "at"), CHANGES)
def test_nicknames_equal_their_expressions(zone, at):
    span = secs_of(at) - 86_400, secs_of(at) + 86_400
    assert len({datetime.fromtimestamp(secs_of(at) - each, ZoneInfo(zone)).utcoffset() for each in (0, 1)}) == 2
    for nickname, expression in [("@hourly", "0 0 0-23 * * *"), ("@daily", "0 */24 * * *"), ("@weekly", "0 0 0 * * 7")]:
        assert ticks(nickname, zone, *span) == ticks(expression, zone, *span)


@pytest.mark.parametrize("is_stored", [False, True], ids=["periodic", "stored"])
@pytest.mark.parametrize(
    ("change", "expressions", "expected_minutes"),
    [
        (CHANGES[0], ["30 2 * * *", "0 30 2 * * *", "*/20 2 * * *"], [0]),
        (CHANGES[1], ["30 2 * * *", "0 30 2 * * *"], [-30]),
        (CHANGES[0], ["30 * * * *", "30 0-23 * * *"], [-90, -30, 30, 90]),
        (CHANGES[1], ["30 * * * *", "0 30 0-23 * * *"], [-90, -30, 30, 90]),
        (CHANGES[1], ["*/30 0-6 * * *", "0,30 0-6 * * *"], [-90, -60, -30, 0, 30, 60, 90]),
        (CHANGES[1], ["0 */2 * * *", "0 0-22/2 * * *"], [-60]),
        (CHANGES[4], ["30 1 * * *", "0 30 1 * * *"], [-30]),
        (CHANGES[8], ["@daily", "0 0 0 * * *"], [0]),
        (CHANGES[-1], ["0 9 * * *", "0 0 9 * * *"], [0]),
    ],
)
def test_each_tick_runs_once(is_stored, change, expressions, expected_minutes):
    zone, change_secs = change[0], secs_of(change[1])
    for expression in expressions:
        clock, minutes = ManualClock((change_secs - 100 * 60) * 1_000_000), []
        with memory_queue(clock=clock) as queue:

            @task("report")
            def report(job: Job, queue=queue, minutes=minutes) -> None:
                minutes.append((queue.now_us() // 1_000_000 - change_secs) // 60)

            if is_stored:
                set_schedule(queue, Scope.SYSTEM, "report", report.spec(), cron=expression, zone=zone)
            else:
                periodic(expression, zone=zone)(report)
            for _ in range(20):
                run_due(queue, [report], stored_schedules=is_stored)
                clock.advance(secs=600)
        assert minutes == expected_minutes, expression
