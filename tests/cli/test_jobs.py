"""`telha jobs show`, `retry`, `cancel`, `reschedule` and `reap` without a server."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from datetime import UTC, datetime
from uuid import UUID

import pytest
from click.testing import Result

from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.render.text import microseconds
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock

Telha = Callable[..., Result]
ACME = Scope.named("acme")


def test_show_finds_job_in_any_scope(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        job = make_dead_job(queue, "Traceback (most recent call last):\nValueError: boom")
    result = telha("jobs", "show", f"work_item:{job.job_id}")
    assert result.exit_code == 0
    fields, trail = result.stdout.split("\n\n")
    assert f"scope     acme\ntenant    {ACME.tenant_id}\n" in fields
    assert "state     dead, not retryable" in fields
    assert "attempts  1 failed\n" in fields
    assert "leases    the latest is generation 1" in fields
    assert [line.split()[1:3] for line in trail.splitlines()[2:4]] == [["+1.5", "s"], ["+250", "ms"]]
    assert "2025-06-15T15:06:40.000Z" in trail
    assert trail.endswith("ValueError: boom\n")


def test_job_data_is_escaped(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        job = make_dead_job(queue, "\x1b[2J[red]gone[/red]\x9b1m\u202e")
    for args in (("show", job.job_id), ("list",)):
        output = telha("jobs", *args).stdout
        assert r"\x1b[2J[red]gone[/red]\x9b1m\u202e" in output
        assert output.replace("\n", "").isprintable()


def test_show_json_includes_event_trail(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        job = make_dead_job(queue, "\x1b boom")
    result = telha("jobs", "show", job.job_id, "--json")
    output = json.loads(result.stdout)
    assert "\x1b" not in result.stdout
    assert output["last_error"] == "\x1b boom"
    assert [event["transition"] for event in output["events"]] == ["enqueued", "leased", "dead"]


def test_retry_requeues_dead_jobs_and_reports_others(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        dead = [make_dead_job(queue).job_id for _ in range(2)]
        live = queue.enqueue(ACME, "embed").job_id
    result = telha("jobs", "retry", dead[0], live, f"work_item:{dead[1]}")
    assert result.exit_code == 1
    assert result.stdout.splitlines() == [f"{job_id} pending" for job_id in dead]
    assert result.stderr == f"telha: job {live}: cannot retry a job that is pending\n"
    with open_queue() as queue:
        assert [(queue.find(job_id).state, queue.find(job_id).attempts) for job_id in dead] == [(0, 0)] * 2


def test_reap_reclaims_leases_and_lists_dead_jobs(
    telha: Telha, open_queue: Callable[..., Queue], clock: ManualClock
) -> None:
    with open_queue() as queue:
        retryable = queue.enqueue(ACME, "embed").job_id
        last = queue.enqueue(ACME, "ingest:md", max_attempts=1).job_id
        queue.lease_many(ACME, 2, worker_id="w1")
    result = telha("jobs", "reap")
    assert result.stdout.splitlines()[0] == "1 reclaimed, 1 dead"
    assert f"{last}  ingest:md" in result.stdout
    assert "scope acme; no worker survived it: 1 attempt, last held by w1" in result.stdout
    with open_queue() as queue:
        assert queue.find(retryable).state == JobState.PENDING
        assert queue.find(last).state == JobState.DEAD
    assert json.loads(telha("jobs", "reap", "--json").stdout) == {
        "reclaimed": 0, "dead": 0, "dead_jobs": [], "corrupt": 0, "expired": 0, "archived": 0, "purged": 0,
    }  # fmt: skip


@pytest.fixture
def expired(open_queue: Callable[..., Queue], clock: ManualClock) -> Callable[[], UUID]:
    """Create a job whose lease expired an hour ago by the wall clock, which the command uses."""

    def make() -> UUID:
        clock.advance(time.time() - clock() / 1e6 - 3600 - 300)
        with open_queue() as queue:
            queue.enqueue(ACME, "x")
            lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=300)
        assert lease is not None
        return lease.job_id

    return make


@pytest.mark.quick
@pytest.mark.parametrize(
    ("settings", "expected", "backoff_secs"),
    [
        ({}, "1 reclaimed, 0 dead", 10),
        ({"LEASE_GRACE_SECS": "7200"}, "0 reclaimed, 0 dead", None),
        ({"LEASE_GRACE_SECS": "1800"}, "1 reclaimed, 0 dead", 10),
        ({"MAX_ATTEMPTS": "1"}, "0 reclaimed, 1 dead", None),
        ({"BACKOFF_BASE_SECS": "500"}, "1 reclaimed, 0 dead", 500),
        ({"BACKOFF_BASE_SECS": "500", "BACKOFF_CAP_SECS": "60"}, "1 reclaimed, 0 dead", 60),
    ],
)
def test_reap_uses_environment_settings(
    telha: Telha,
    open_queue: Callable[..., Queue],
    expired: Callable[[], UUID],
    monkeypatch: pytest.MonkeyPatch,
    settings: dict[str, str],
    expected: str,
    backoff_secs: int | None,
) -> None:
    job_id = expired()
    for name, value in settings.items():
        monkeypatch.setenv(f"TELHA_JOBS_{name}", value)
    assert telha("jobs", "reap").stdout.splitlines()[0] == expected
    with open_queue() as queue:
        job = queue.find(job_id)
    actual_secs = None if job.not_before is None else (job.not_before - job.events[-1].at) / 1e6
    assert actual_secs == backoff_secs


def test_reap_help_names_settings(telha: Telha) -> None:
    output = telha("jobs", "reap", "--help").stdout
    for name in ("TELHA_JOBS_LEASE_GRACE_SECS", "TELHA_JOBS_MAX_ATTEMPTS", "TELHA_JOBS_BACKOFF_"):
        assert name in output


@pytest.mark.parametrize("name", ["runnable", "running", "done", "failed"])
def test_state_filter_accepts_status_aliases(telha: Telha, open_queue: Callable[..., Queue], name: str) -> None:
    with open_queue() as queue:
        ids = {"runnable": queue.enqueue(ACME, "a").job_id}
        for status, operation in (
            ("running", None),
            ("done", queue.complete),
            ("failed", lambda lease: queue.fail(lease, "no", retryable=False)),
        ):
            ids[status] = queue.enqueue(ACME, "b", priority=1).job_id
            lease = queue.lease_next(ACME, worker_id="w1")
            if operation is not None:
                operation(lease)
    result = telha("jobs", "list", "--state", name, "--json")
    assert [json.loads(line)["job_id"] for line in result.stdout.splitlines()] == [str(ids[name])]


def test_cancel_ends_jobs_and_reports_rejections(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., object]
) -> None:
    with open_queue() as queue:
        dead = make_dead_job(queue).job_id
        leased, waiting = (queue.enqueue(ACME, "embed", priority=n).job_id for n in (1, 2))
        queue.lease_next(ACME, worker_id="w1")
    result = telha("jobs", "cancel", waiting, dead, leased, "--reason", "not needed", "--actor", "bob")
    assert result.exit_code == 1
    assert result.stdout.splitlines() == [f"{job_id} dead" for job_id in (waiting, leased)]
    assert result.stderr == f"telha: job {dead}: cannot cancel a job that is dead\n"
    output = telha("jobs", "show", leased).stdout
    assert "state     dead, cancelled\n" in output
    assert output.rstrip().endswith("cancelled  by bob: not needed")
    assert "cancelled; by bob: not needed" in telha("jobs", "list", "--state", "dead").stdout
    assert json.loads(telha("jobs", "retry", leased, "--json").stdout)["state"] == "pending"


def test_reschedule_changes_priority_and_due_time(
    telha: Telha, open_queue: Callable[..., Queue], clock: ManualClock
) -> None:
    clock.advance(time.time() - clock() / 1e6 - 3600)
    with open_queue() as queue:
        first, delayed = queue.enqueue(ACME, "a").job_id, queue.enqueue(ACME, "b", delay_secs=7200).job_id
        leased = queue.enqueue(ACME, "c", priority=0).job_id
        queue.lease_next(ACME, "c", worker_id="w1")
    result = telha("jobs", "reschedule", delayed, leased, "--priority", 7, "--delay-secs", 0)
    assert (result.exit_code, result.stdout) == (1, f"{delayed} pending\n")
    assert result.stderr == f"telha: job {leased}: cannot reschedule a job that is leased\n"
    assert telha("jobs", "reschedule", first, "--not-before", "2030-01-01").stdout == f"{first} pending\n"
    result = telha("jobs", "reschedule", first)
    assert (result.exit_code, result.stderr.count("--")) == (2, 3)
    with open_queue() as queue:
        assert queue.lease_next(ACME, worker_id="w1").job_id == delayed
        assert queue.find(first).not_before == microseconds(datetime(2030, 1, 1, tzinfo=UTC))


def test_retry_of_delayed_job_suggests_reschedule(telha: Telha) -> None:
    job_id = telha("jobs", "enqueue", "x", "--create", "--delay-secs", 3600).stdout.strip()
    result = telha("jobs", "retry", job_id)
    message, hint = result.stderr.strip().split("; to run it now: ")
    assert (result.exit_code, message) == (1, f"telha: job {job_id}: cannot retry a job that is pending")
    assert telha(*hint.split()[1:]).exit_code == 0
    assert telha("jobs", "retry", job_id).stderr == f"{message}\n"  # no hint once the job is due


def test_expiry_is_shown_before_and_after_reap(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    job_id = telha("jobs", "enqueue", "x", "--create", "--expires-secs", 1800).stdout.strip()
    output = telha("jobs", "show", job_id).stdout
    assert "state     pending, expires in " in output
    assert "\nexpires   20" in output
    assert "expires in " in telha("jobs", "list").stdout
    assert json.loads(telha("jobs", "list", "--json").stdout)["expires_at"] > time.time() * 1e6
    with open_queue() as queue:
        queue.reap_expired(round(time.time() * 1e6) + 1_800_000_000)
        queue.enqueue(ACME, "y", expires_secs=0.000001)
    assert telha("jobs", "reap").stdout == "0 reclaimed, 0 dead, 1 expired\n"
    assert "state     dead, expired\n" in telha("jobs", "show", job_id).stdout
