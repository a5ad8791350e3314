"""Time ranges and search filters in `telha jobs list` and the bulk commands."""

from __future__ import annotations

import json
import shlex
import time

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope, search
from telha_queue.cli import tables
from telha_queue.render.text import iso_time
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG
from tests.sample_workflow import Ingest

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
HOUR_SECS = 3600


@pytest.fixture
def clock():
    """Starts three days ago, because the command reads the wall clock."""
    return ManualClock(time.time_ns() // 1000 - 72 * HOUR_SECS * 1_000_000)


@pytest.fixture
def jobs(open_queue, clock):
    """Jobs by kind. `slow` was enqueued first and died last; `old` and `filed` died three days ago."""
    found = {}
    with open_queue() as queue:

        def kill(scope, kind, worker):
            found[kind] = queue.fail(queue.lease_next(scope, kind, worker_id=worker), "boom", retryable=False)

        queue.enqueue(ACME, "slow", headers={"region": "eu"})
        queue.enqueue(ACME, "old", headers={"region": "us"}, idempotency_key="order-17")
        kill(ACME, "old", "host-a:1")
        clock.advance(600)
        queue.enqueue(GLOBEX, "filed", idempotency_key="order-17")
        kill(GLOBEX, "filed", "host-a:1")
        queue.archive(GLOBEX, [found["filed"].job_id])
        clock.advance(69 * HOUR_SECS)
        found["waiting"] = queue.enqueue(ACME, "waiting")
        clock.advance(2 * HOUR_SECS)
        kill(ACME, "slow", "host-b:2")
    return found


def kinds(result):
    assert result.exit_code == 0, result.stderr
    return [json.loads(line)["kind"] for line in result.stdout.splitlines()]


def next_command(result):
    return shlex.split(result.stderr.partition("more: telha ")[2])


@pytest.mark.parametrize(
    ("args", "expected"),
    [
        ("", ["waiting", "slow", "old"]),
        ("--newest", ["slow", "waiting", "old"]),
        ("--newest --state failed --error boom", ["slow", "old"]),
        ("--newest --archived", ["filed"]),
        ("--since 1h", ["slow"]),
        ("--until 1h", ["waiting", "old"]),
        ("--since 1d --until 1h", ["waiting"]),
        ("--cause boom", ["slow", "old"]),
        ("--worker host-b", ["slow"]),
        ("--text HOST-B", ["slow"]),
        ("--header region", ["slow", "old"]),
        ("--header region=us", ["old"]),
        ("--idempotency-key order-17", ["filed", "old"]),
        ("--idempotency-key order-17 --scope globex", ["filed"]),
    ],
)
def test_list_selects_and_orders(telha, jobs, args, expected):
    result = telha("jobs", "list", "--json", *args.split())
    assert (kinds(result), result.stderr) == (expected, "")


def test_cause_selects_errors_that_differ_in_variable_parts(telha, open_queue):
    with open_queue() as queue:
        for kind, error in (("a", "timeout after 30 s"), ("b", "timeout after 31 s"), ("c", "timeout after 3 s again")):
            queue.enqueue(ACME, kind)
            queue.fail(queue.lease_next(ACME, worker_id="w"), error, retryable=False)
    cause = "--cause", "timeout after … s"
    assert kinds(telha("jobs", "list", "--json", *cause)) == ["b", "a"]
    assert telha("jobs", "export", *cause).stderr.startswith("2 jobs exported")
    assert telha("jobs", "retry", *cause).stdout == "2 retried\n"


def test_since_is_inclusive_and_until_exclusive(telha, jobs):
    ended = iso_time(jobs["slow"].ended_at)
    assert kinds(telha("jobs", "list", "--json", "--since", ended)) == ["slow"]
    assert kinds(telha("jobs", "list", "--json", "--until", ended)) == ["waiting", "old"]


@pytest.mark.quick
def test_id_prefix_finds_an_archived_job(telha, jobs):
    assert kinds(telha("jobs", "list", "--json", "--id", str(jobs["filed"].job_id)[:13].upper())) == ["filed"]


def test_search_table_shows_when_jobs_ended(telha, jobs, monkeypatch):
    header, slow, waiting, _ = (line.split() for line in telha("jobs", "list", "--newest").stdout.splitlines())
    assert header[:6] == ["ID", "STATE", "FAILS", "AGE", "ENDED", "KIND"]
    assert (slow[3:6], waiting[3:6]) == (["3d", "50m", "slow"], ["2h", "-", "waiting"])
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    monkeypatch.setenv("COLUMNS", "80")
    assert max(map(len, telha("jobs", "list", "--newest").stdout.splitlines())) <= 80


def test_search_that_reaches_its_bound_says_so_and_can_be_continued(telha, path):
    with Queue.open(path, FAST_CONFIG) as queue:
        queue.enqueue(ACME, "needle", headers={"trace": "7"})
        for _ in range(search.MAX_SCANNED_JOBS // 1000):
            queue.enqueue_many(ACME, [JobSpec("hay")] * 1000)
    first = telha("jobs", "list", "--json", "--header", "trace=7")
    assert kinds(first) == []
    assert first.stderr.startswith("stopped after examining 10,000 jobs; older jobs may match")
    assert "no jobs match" not in first.stderr
    last = telha(*next_command(first))
    assert (kinds(last), last.stderr) == (["needle"], "")
    full = telha("jobs", "list", "--json", "--newest", "--limit", 2500)
    assert (len(set(full.stdout.splitlines())), full.stderr[:6]) == (2500, "more: ")


@pytest.mark.parametrize("command", ["list --json", "retry"])
def test_continuation_keeps_the_time_range(telha, jobs, command):
    first = telha("jobs", *command.split(), "--state", "dead", "--since", "7d", "--until", "1m", "--limit", 1)
    args = next_command(first)
    since, until = (args[args.index(flag) + 1] for flag in ("--since", "--until"))
    assert since < iso_time(jobs["old"].ended_at) < iso_time(jobs["slow"].ended_at) < until
    assert (since[-1], until[-1]) == ("Z", "Z")
    second = telha(*args)
    assert second.stdout == "1 retried\n" if command == "retry" else kinds(second) == ["old"]


@pytest.mark.parametrize(
    ("args", "retried"),
    [
        ("--since 1h", ["slow"]),
        ("--until 1h", ["old"]),
        ("--worker host-a", ["old"]),
        ("--header region=eu", ["slow"]),
        ("--idempotency-key order-17 --scope globex", ["filed"]),
        ("--id {filed}", ["filed"]),
    ],
)
def test_bulk_commands_take_the_search_filters(telha, jobs, open_queue, args, retried):
    args = args.format(filed=jobs["filed"].job_id.hex[:12]).split()
    for command in ("cancel", "archive", "purge"):
        assert telha("jobs", command, *args, "--dry-run").exit_code == 0
    assert telha("jobs", "retry", *args).stdout == "1 retried\n"
    with open_queue() as queue:
        assert [job.kind for job in queue.list(state=JobState.PENDING) if job.kind != "waiting"] == retried


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("list", "--since", "yesterday"), "'--since': invalid time 'yesterday'"),
        (("list", "--since", "1h", "--until", "2h"), "since is later than until"),
        (("list", "--id", "01a2"), "8 to 32 hexadecimal digits"),
        (("list", "--ready", "--worker", "w"), "pass --ready or --worker, not both"),
        (("list", "--newest", "--after", "x"), "cursor of the previous page"),
        (("list", "--after", "x"), "not a job id"),
        (("cancel", "--worker", ""), "worker is empty"),
        (("cancel", "--idempotency-key", ""), "non-empty"),
        (("cancel", "0" * 32, "--id", "0" * 8), "pass job IDs or --id, not both"),
    ],
)
def test_invalid_search_is_a_usage_error(telha, jobs, args, message):
    result = telha("jobs", *args)
    assert (result.exit_code, result.stdout) == (2, "")
    assert message in result.stderr


def test_retrying_jobs_and_waiting_workflows(telha, open_queue, clock):
    clock.advance(72 * HOUR_SECS)
    with open_queue() as queue:
        Ingest(queue, clock).run()
        queue.enqueue(ACME, "mail")
        queue.fail(queue.lease_next(ACME, "mail", worker_id="w"), "relay is down")
    for option, note in {"--retrying": "relay is down", "--signal=approved": "waits for signal approved"}.items():
        _, row = telha("jobs", "list", option).stdout.splitlines()
        assert note in row
        assert note in telha("jobs", "graph", row.split()[0]).stdout
