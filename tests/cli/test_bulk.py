"""`telha jobs retry` and `cancel` with filter options."""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable

import pytest
from click.testing import Result

from telha_queue.job import JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


@pytest.fixture(autouse=True)
def _jobs(
    open_queue: Callable[..., Queue], make_dead_job: Callable[..., JobRecord], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TELHA_ACTOR", "alice")
    with open_queue() as queue:
        for scope in (ACME, GLOBEX):
            make_dead_job(queue, "TimeoutError: no answer", scope=scope)
            make_dead_job(queue, "KeyError: 7", kind="index", scope=scope)
            queue.enqueue(scope, "mail")


def counts(open_queue: Callable[..., Queue]) -> dict[JobState, int]:
    with open_queue() as queue:
        return {state: count for state, count in queue.counts().items() if count}


def test_retry_all_records_actor(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    assert telha("jobs", "retry", "--all").stdout == "4 retried\n"
    with open_queue() as queue:
        jobs = queue.list(kinds=("ingest:", "index"))
        assert [(job.state, job.events[-1].detail) for job in jobs] == [(JobState.PENDING, "by alice")] * 4


@pytest.mark.parametrize(
    ("args", "done"),
    [
        (("--scope", "acme"), 2),
        (("--state", "failed"), 4),
        (("--kind", "index", "--kind", "mail"), 2),
        (("--error", "no answer"), 2),
        (("--error", "not_retryable", "--scope", "globex"), 2),
        (("--older-secs", "0"), 4),
        (("--older-secs", "1e8"), 0),
        (("--all", "--limit", "3", "--per-second", "100000"), 3),
    ],
)
def test_retry_applies_filters(
    telha: Telha, open_queue: Callable[..., Queue], args: tuple[str, ...], done: int
) -> None:
    assert telha("jobs", "retry", *args).stdout == f"{done} retried\n"
    assert counts(open_queue).get(JobState.DEAD, 0) == 4 - done


def test_dry_run_previews_without_changes(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    before = counts(open_queue)
    lines = telha("jobs", "cancel", "--scope", "acme", "--dry-run").stdout.splitlines()
    assert lines[0] == "1 would be cancelled"
    assert [line.split() for line in lines[1:3]] == [["JOBS", "KIND", "SCOPE"], ["1", "mail", "acme"]]
    assert lines[-1].split()[1:] == ["pending", lines[-1].split()[2], "mail"]
    output = telha("jobs", "retry", "--error", "Timeout", "--dry-run").stdout
    assert output.startswith("2 would be retried\n")
    assert "TimeoutError: no answer" in output
    document = json.loads(telha("jobs", "retry", "--all", "--dry-run", "--json").stdout)
    assert (document["matched"], document["done"], document["refused"], document["after"]) == (4, 0, 0, None)
    assert {(group["scope_name"], group["kind"], group["jobs"]) for group in document["groups"]} == {
        (scope, kind, 1) for scope in ("acme", "globex") for kind in ("ingest:md", "index")
    }
    assert len(document["first"]) == 4
    assert counts(open_queue) == before


def test_limit_prints_continuation_command(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    result = telha("jobs", "retry", "--state", "dead", "--kind", "ingest:", "--kind", "index", "--limit", "3")
    assert result.stdout == "3 retried\n"
    more = result.stderr.removeprefix("more: telha ")
    assert more.startswith("jobs retry --state dead --kind ingest: --kind index --limit 3 --after ")
    result = telha(*shlex.split(more))
    assert (result.stdout, result.stderr) == ("1 retried\n", "")
    assert counts(open_queue) == {JobState.PENDING: 6}


@pytest.mark.quick
def test_bulk_cancel_records_reason(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    args = ("--all", "--reason", "the customer has left", "--actor", "bob")
    assert telha("jobs", "cancel", *args).stdout == "2 cancelled\n"
    with open_queue() as queue:
        assert {job.events[-1].detail for job in queue.list(kinds="mail")} == {"by bob: the customer has left"}


def test_requires_either_ids_or_filter(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        [job, *_] = queue.list(state=JobState.DEAD)
    for args, message in (
        ((), "no jobs selected"),
        (("--dry-run",), "no jobs selected"),
        ((job.job_id, "--all"), "not both"),
        ((job.job_id, "--limit", 1), "--limit"),
        ((job.job_id, "--older-secs", 1), "--older-secs"),
        (("--state", "pending"), "retry applies to dead jobs, not pending jobs"),
        (("--all", "--after", "x"), "after must come from"),
    ):
        result = telha("jobs", "retry", *args)
        assert (result.exit_code, result.stdout) == (2, "")
        assert message in result.stderr
    assert telha("jobs", "retry", job.job_id).stdout == f"{job.job_id} pending\n"
