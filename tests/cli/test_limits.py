"""`telha limits`, and groups, ready counts and wait reasons in the other commands."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from pathlib import Path
from textwrap import indent

import pytest
from click.testing import Result

from telha_queue import Exact, JobSpec, JobState, Queue, Scope
from telha_queue.cli import connection, jobs, listing
from telha_queue.limits import Limit
from telha_queue.render import counts
from telha_queue.testing import ManualClock, memory_queue
from tests.checks.pages import page

Telha = Callable[..., Result]
ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


@pytest.fixture
def queue(clock: ManualClock, monkeypatch: pytest.MonkeyPatch) -> Iterator[Queue]:
    """The queue that every command opens, on the manual clock so that rate windows stand still."""
    with memory_queue(clock=clock) as queue:
        monkeypatch.setattr(connection, "_open", lambda *_: nullcontext(queue))
        monkeypatch.setattr(jobs, "now_us", clock)
        monkeypatch.setattr(listing, "now_us", clock)
        yield queue


def test_limits_and_weights_are_stored(telha: Telha, path: Path, open_queue: Callable[..., Queue]) -> None:
    options = "--scope acme --kind sync: --exact-kind mail --by group --running 1 --ordered --rate 5/1m --waiting 9"
    assert telha("limits", "set", "crm", "--create", *options.split()).stdout == (
        "crm: 1 running (ordered), 5 starts in 1 min, 9 waiting per group, for sync:*, mail in scope acme\n"
    )
    telha("limits", "set-weight", "acme", 3)
    with open_queue() as queue:
        assert queue.limits() == [Limit("crm", ACME, (Exact("mail"), "sync:"), "group", 1, (5, 60), True, 9)]
    [limit] = json.loads(telha("limits", "--json").stdout)["limits"]
    assert limit["kinds"] == [{"kind": "mail", "exact": True}, {"kind": "sync:", "exact": False}]
    assert (limit["scope_name"], limit["rate"], limit["usage"]) == ("acme", {"starts": 5, "secs": 60}, [])
    assert telha("limits", "--path", path / "missing").exit_code == 4
    assert telha("limits", "weights").stdout.split() == ["WEIGHT", "SCOPE", "3", "acme"]
    assert telha("limits", "remove", "crm").stdout == "removed: crm\n"
    assert json.loads(telha("limits", "remove", "crm", "--json").stdout) == {"removed": False}
    assert telha("limits").stderr == "no limits are set\n"
    assert telha("limits", "list", "crm").exit_code == 1


def test_list_matches_the_reference(telha: Telha, queue: Queue) -> None:
    queue.set_limit("crm", kinds="sync:", by="group", running=2)
    queue.set_limit("smtp", kinds=Exact("mail"), rate=(600, 60))
    queue.enqueue_many(ACME, [JobSpec("sync:a", group="customer-7")] * 3 + [JobSpec("mail")])
    queue.lease_many(ACME, 9, worker_id="w")
    assert f"$ telha limits\n{indent(telha('limits').stdout, '    ')}\nLists" in page("docs/reference/cli.md")
    [limit] = json.loads(telha("limits", "list", "smtp", "--json").stdout)["limits"]
    unused = {"cost": 0, "waiting": 0, "oversized": 0, "cooldown_until": None, "override": None}
    assert limit["usage"] == [{"scope": None, "scope_name": None, "key": None, "running": 1, "starts": 1, **unused}]


@pytest.mark.parametrize(("text", "rate"), [("10/s", (10, 1)), ("600/60", (600, 60)), ("1/250ms", (1, 0.25))])
def test_rate_forms(telha: Telha, queue: Queue, text: str, rate: tuple[int, float]) -> None:
    telha("limits", "set", "smtp", "--rate", text)
    assert queue.limits() == [Limit("smtp", rate=rate)]


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ("set crm", "pass --running, --rate, --cost-rate or --waiting"),
        ("set crm --running 0", "--running must be from 1"),
        ("set crm --running 2 --ordered", "--ordered requires --running 1"),
        ("set crm --rate 600", "such as 600/1m"),
        ("set crm --rate 1/inf", "such as 600/1m"),
        ("set crm --rate 1/0", "window"),
        ("set crm --rate 0/s", "starts"),
        ("set crm --cost-rate 90000", "--cost-rate must be N/DURATION"),
        ("set-override crm --scope acme --running 1", "specify no scope"),
        ("cool-down crm --for -1", "secs"),
        ("overrides crm --after zz", "not a cursor"),
        ("set-weight acme 1001", "from 1 to 1000"),
    ],
)
def test_invalid_input_changes_nothing(telha: Telha, queue: Queue, args: str, message: str) -> None:
    queue.set_limit("crm", running=5)
    result = telha("limits", *args.split())
    assert result.exit_code == 2
    assert message in result.stderr
    assert (queue.limits(), queue.weights()) == ([Limit("crm", running=5)], {})


def test_groups_are_shown_filtered_and_limited(telha: Telha, queue: Queue) -> None:
    queue.set_limit("backlog", by="group", waiting=1)
    ann, _, rejected = (telha("jobs", "enqueue", "mail", "--group", group) for group in ("ann", "bob", "ann"))
    assert rejected.exit_code == 1
    assert "'backlog' is full" in rejected.stderr
    assert "\ngroup     ann\n" in telha("jobs", "show", ann.stdout).stdout
    assert json.loads(telha("jobs", "list", "--group", "bob", "--json").stdout)["group"] == "bob"
    assert telha("jobs", "cancel", "--group", "").exit_code == 2
    assert telha("jobs", "cancel", "--group", "ann").stdout == "1 cancelled\n"
    assert [job.group for job in queue.list(state=JobState.PENDING)] == ["bob"]


@pytest.mark.quick
def test_show_and_list_explain_waits(telha: Telha, queue: Queue, clock: ManualClock) -> None:
    def reasons(job_id: object) -> list[str]:
        lines = telha("jobs", "show", job_id).stdout.splitlines()
        return [line.removeprefix("waiting").strip() for line in lines if line.startswith("waiting")]

    queue.set_limit("orders", by="group", running=1, ordered=True)
    queue.set_limit("smtp", rate=(1, 60))
    queue.announce_worker(ACME, worker_id="w", started_at=clock())
    first, second = (queue.enqueue(ACME, "mail", group="ann").job_id for _ in range(2))
    assert reasons(first) == ["for its turn: it is ready, and starts after the jobs ahead of it"]
    [lease] = queue.lease_many(ACME, 2, worker_id="w")
    clock.advance(20)
    queue.announce_worker(ACME, worker_id="w", started_at=clock())
    assert reasons(first) == []
    assert reasons(second) == ["for a free slot of limit orders", "until limit smtp allows another start, in 40 s"]

    queue.remove_limit("smtp")
    queue.release(lease, delay_secs=30)
    assert reasons(first) == ["until it is due, in 30 s"]
    assert reasons(second) == [f"under ordered limit orders for job {first}"]
    assert json.loads(telha("jobs", "show", second, "--json").stdout)["waiting"] == [
        {"reason": "ordered", "limit": "orders", "until": None, "jobs": [str(first)]}
    ]
    queue.pause(ACME)
    notes = [line.rpartition("  ")[2] for line in telha("jobs", "list").stdout.splitlines()[1:]]
    assert notes == ["group ann; due in 30 s; paused", "group ann; paused, at limit orders"]


@pytest.mark.quick
def test_ready_total_respects_a_limit_across_scopes(telha: Telha, queue: Queue) -> None:
    queue.set_limit("all", running=2)
    for scope in (ACME, GLOBEX):
        queue.enqueue_many(scope, [JobSpec("mail")] * 3)
    stats = json.loads(telha("stats", "--by-kind", "--json").stdout)
    assert [(scope["ready"], scope["kinds"][0]["ready"]) for scope in stats["scopes"]] == [(2, 2), (2, 2)]
    assert stats["ready"] == json.loads(telha("top", "--json").stdout)["ready"] == 2
    assert len(telha("jobs", "list", "--ready", "--json").stdout.splitlines()) == 2
    assert telha("jobs", "list", "--ready", "--state", "dead").exit_code == 2


def test_large_backlog_is_scanned_only_on_request(telha: Telha, queue: Queue, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(counts, "MAX_READY_SCAN_JOBS", 2)
    queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
    assert "pass --ready" in telha("stats").stderr
    commands = ("stats", "top", "stats --ready")
    assert [json.loads(telha(*args.split(), "--json").stdout)["ready"] for args in commands] == [None, None, 3]
