"""Costs, debouncing, overrides, cooldowns and timed pauses on the command line."""

from __future__ import annotations

import json
import shlex
from uuid import UUID

import pytest

from telha_queue import Scope, connect
from telha_queue.cli import pauses
from telha_queue.limits import Limit, LimitOverride, WaitReason
from telha_queue.render import overrides, waiting
from tests.cli.test_limits import queue
from tests.metered_workload import ACME, metered_workload

__all__ = ["queue"]


def lines(result):
    return [" ".join(line.split()) for line in result.stdout.splitlines()]


@pytest.mark.quick
def test_list_names_the_keys_that_need_attention(telha, queue):
    metered_workload(queue)
    assert lines(telha("limits")) == [
        "LIMIT APPLIES TO ALLOWS",
        "llm embed* cost 90,000 in 1 min, 2 waiting per scope",
        "",
        "LIMIT RUNNING COST WAITING STATUS KEY",
        "llm 1 100,000 of 500,000 1 of 2 cooldown ends in 30 s scope acme (override)",
        "llm 1 81,000 of 90,000 2 of 2 backlog full, 1 oversized scope globex",
        "",
        "LIMIT OVERRIDE KEY",
        "llm cost 500,000 in 1 min scope acme",
    ]


@pytest.mark.quick
def test_jobs_explain_their_waits(telha, queue):
    jobs = metered_workload(queue)
    expected = {
        "cooldown": "until the cooldown of limit llm ends, in 30 s; end the cooldown",
        "cost": "until the budget of limit llm has room for it, in 1 min; a larger budget",
        "oversized": "costs more than limit llm allows in a whole window; raise the budget",
        "pause": "which ends in 10 min",
    }
    for reason, phrase in expected.items():
        assert phrase in telha("jobs", "show", jobs[reason].job_id).stdout
    assert "cost 90,001" in lines(telha("jobs", "show", jobs["oversized"].job_id))
    listing = telha("jobs", "list").stdout
    assert [listing.count(f"{note} limit llm") for note in ("at", "oversized for", "in cooldown of")] == [1, 1, 1]


def test_overrides_and_cooldowns_are_stored(telha, queue, clock):
    def run(command):
        return telha("limits", *command.split()).stdout

    run("set llm --scope acme --by group --running 2 --cost-rate 90000/1m")
    assert queue.limits() == [Limit("llm", ACME, by="group", running=2, cost_rate=(90_000, 60))]
    assert (
        run("set-override llm --group g --cost-rate 5/s") == "llm: 2 running, cost 5 in 1 s for group g in scope acme\n"
    )
    assert queue.limit_overrides("llm") == [LimitOverride(ACME, "g", cost_rate=(5, 1))]
    until_us = json.loads(run("cool-down llm --group g --for 30s --json"))["cooldown_until"]
    assert queue.limit_usage("llm")[0].cooldown_until == until_us == clock() + 30_000_000
    assert run("end-cooldown llm --group g") == "llm: no cooldown for group g in scope acme\n"
    assert queue.limit_usage("llm") == []
    run("set llm --scope acme --by group --running 2")
    assert "(ignored: cost 5 in 1 s)" in run("overrides llm")
    assert [json.loads(run("remove-override llm --group g --json"))["removed"] for _ in range(2)] == [True, False]
    assert telha("limits", "cool-down", "typo", "--for", "1s").exit_code == 1


def test_overrides_are_paged(telha, queue, monkeypatch):
    monkeypatch.setattr(overrides, "MAX_LIST", 2)
    queue.set_limit("a b", by="kind", running=1)
    for kind in "abcde.":
        queue.set_limit_override("a b", kind=kind, running=2)
    assert telha("limits", "list", "--keys", 5).stderr == "more overrides: telha limits overrides 'a b'\n"
    first = telha("limits", "overrides", "a b", "--limit", 3)
    second = telha(*shlex.split(first.stderr)[2:])
    assert [line[-1] for page in (first, second) for line in lines(page)[1:]] == [*".abcde"]
    assert second.stderr == ""


@pytest.mark.quick
def test_timed_pause(telha, queue, clock, monkeypatch):
    monkeypatch.setattr(pauses, "now_us", clock)
    queue.enqueue(ACME, "mail")
    assert telha("pause", "--kind", "mail", "--for", "10m").stdout.endswith("every scope, ends in 10 min\n")
    assert telha("pause", "--kind", "mail", "--for", "1m").stdout.endswith("ends in 10 min\n")
    for command in ("paused", "stats", "top --once"):
        assert "in 10 min" in telha(*command.split()).stdout
    assert json.loads(telha("paused", "--json").stdout)["paused"][0]["until"] == clock() + 600_000_000
    queue.pause(ACME)
    assert "already paused without an end" in telha("pause", "--scope", "acme", "--for", "1m").stderr


def test_debounce(telha, queue, clock):
    options = ["--json", "--unique=k", "--on-conflict=debounce", "--max-wait-secs=15", "--delay=10"]
    first = json.loads(telha("jobs", "enqueue", "index", *options).stdout)
    clock.advance(8)
    second = json.loads(telha("jobs", "enqueue", "index", "--cost", 0, *options).stdout)
    assert (second["job_id"], second["cost"]) == (first["job_id"], 0)
    assert second["not_before"] == first["created_at"] + 15_000_000
    for partial in (
        "--on-conflict debounce --max-wait-secs 5",
        "--unique k --on-conflict debounce",
        "--max-wait-secs 5",
    ):
        assert "to debounce, pass" in telha("jobs", "enqueue", "index", *partial.split()).stderr


def test_debounce_adds_a_job_while_one_runs(telha, queue):
    line = b'{"kind": "x", "unique": {"key": "k", "on_conflict": "debounce", "max_wait_secs": 5}}'
    options = ["x", "--unique=k", "--on-conflict=debounce", "--max-wait-secs=5"]
    for arguments in (["--jsonl", "-"], options) * 2:
        telha("jobs", "enqueue", *arguments, stdin=line)
        assert len(queue.lease_many(None, 2, worker_id="w")) == 1


def test_budget_can_be_typed_as_it_is_printed(telha, queue):
    assert "cost 1,090,000 in" in telha("limits", "set", "llm", "--cost-rate", "1,090,000/1m").stdout
    assert "must be N/DURATION" in telha("limits", "set", "llm", "--cost-rate", "1,5/1m").stderr


def test_export_and_import_keep_costs(telha, queue):
    source = b"".join(b'{"kind": "x", "cost": %s}\n' % cost for cost in (b"0", b"1", b"1200.0", b"null"))
    telha("jobs", "enqueue", "--jsonl", "-", "--cost", 7, stdin=source)
    telha("jobs", "enqueue", "--jsonl", "-", stdin=telha("jobs", "export").stdout_bytes)
    assert [job.cost for job in queue.list()] == [0, 1, 1200, 7] * 2


def test_stored_schedule_keeps_its_cost(telha, queue):
    telha("schedules", "add", "nightly", "embed", "--every", "1d", "--cost", 1200)
    edited = json.loads(telha("schedules", "edit", "nightly", "--priority", 1, "--json").stdout)
    assert edited["definition"]["job"]["cost"] == 1200


@pytest.mark.parametrize(
    ("reason", "phrase"),
    [
        (WaitReason("quota", "llm"), "because of quota under limit llm"),
        (WaitReason("cost", "llm"), "for an earlier job to start, because the budget of limit llm cannot hold both"),
        (
            WaitReason("cost", "llm", 5_000_000, (UUID(int=1),)),
            f"and for job {UUID(int=1)}, which is ahead of it, in 5 s",
        ),
    ],
)
def test_rare_reasons(reason, phrase):
    assert phrase in waiting.explain(reason, 0)


@pytest.mark.parametrize("by", ["scope", "group", "kind"])
@pytest.mark.parametrize("engine", ["directory", "postgres"])
def test_find_returns_exactly_the_override_of_a_key(request, open_queue, monkeypatch, engine, by):
    monkeypatch.setattr(overrides, "MAX_LIST", 2)
    scopes = [None] if by == "kind" else [Scope.SYSTEM, Scope.tenant(UUID(int=1)), Scope.tenant(UUID(int=2)), ACME]
    names = [None] if by == "scope" else ["a", "a0", "a1", "a2", "a3", "b", "é"]
    keys = [(scope, name) for scope in scopes for name in names]
    with open_queue() if engine == "directory" else connect(request.getfixturevalue("postgres_url")) as queue:
        queue.set_limit("x", by=by, running=1)
        for number, (scope, name) in enumerate(keys):
            assert overrides.find(queue, "x", scope, name) is None
            queue.set_limit_override("x", scope=scope, running=number + 1, **({by: name} if name else {}))
        assert [overrides.find(queue, "x", *key).running for key in keys] == [*range(1, len(keys) + 1)]
