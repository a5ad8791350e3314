"""`telha jobs archive` and `purge`, and archived jobs in other commands."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import AbstractContextManager

import pytest
from click.testing import Result

from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
OpenQueue = Callable[[], AbstractContextManager[Queue]]
ACME = Scope.named("acme")


@pytest.fixture
def dead(open_queue: OpenQueue, make_dead_job: Callable[..., JobRecord]) -> str:
    """The ID of a dead job. The queue also has a pending job."""
    with open_queue() as queue:
        queue.enqueue(ACME, "ingest:pdf")
        return str(make_dead_job(queue).job_id)


def test_archived_job_can_be_shown_listed_and_retried(telha: Telha, dead: str) -> None:
    assert telha("jobs", "archive", dead).stdout == f"{dead} archived\n"
    assert dead not in telha("jobs", "list").stdout
    lines = telha("jobs", "list", "--archived").stdout.splitlines()
    assert [line.split()[0] for line in lines] == ["ID", dead]
    assert "archived" in lines[1]
    output = telha("jobs", "show", dead).stdout
    assert "state     dead, not retryable, archived\n" in output
    assert json.loads(telha("jobs", "show", dead, "--json").stdout)["archived"] is True
    assert telha("stats").stdout.splitlines()[-1] == "and about 1 in the archive"
    assert json.loads(telha("stats", "--json").stdout)["archived_estimate"] == 1
    assert telha("jobs", "retry", dead).stdout == f"{dead} pending\n"
    assert telha("jobs", "list", "--archived").stderr == "no jobs match\n"


def test_purge_requires_confirmation(telha: Telha, dead: str) -> None:
    result = telha("jobs", "purge", dead)
    assert (result.exit_code, result.stdout) == (2, "")
    assert result.stderr == "telha: purging deletes jobs permanently; pass --yes to confirm\n"
    assert telha("jobs", "purge", dead, "--yes").stdout == f"{dead} purged\n"
    assert telha("jobs", "show", dead).exit_code == 1
    assert telha("fsck").exit_code == 0


def test_unfinished_job_is_reported_and_others_proceed(telha: Telha, open_queue: OpenQueue, dead: str) -> None:
    with open_queue() as queue:
        [pending] = [job.job_id for job in queue.list(state=None) if str(job.job_id) != dead]
    for args, operation, expected in ((("archive",), "archive", "archived"), (("purge", "--yes"), "purge", "purged")):
        result = telha("jobs", *args, pending, dead)
        assert (result.exit_code, result.stdout) == (1, f"{dead} {expected}\n")
        assert result.stderr == f"telha: job {pending}: cannot {operation} a job that is pending\n"


def test_reap_reports_archived_and_purged_counts(telha: Telha, dead: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TELHA_JOBS_ARCHIVE_AFTER_SECS", "60")
    assert telha("jobs", "reap").stdout == "0 reclaimed, 0 dead, 1 archived\n"
    monkeypatch.setenv("TELHA_JOBS_PURGE_AFTER_SECS", "120")
    assert telha("jobs", "reap").stdout == "0 reclaimed, 0 dead, 1 purged\n"
    assert dead not in telha("jobs", "list", "--archived").stdout


def test_archive_and_purge_by_filter(telha: Telha, dead: str) -> None:
    assert telha("jobs", "purge", "--all").exit_code == 2
    assert telha("jobs", "purge", "--all", "--dry-run").stdout.splitlines()[0] == "1 would be purged"
    assert telha("jobs", "archive", "--state", "dead", "--kind", "ingest:").stdout == "1 archived\n"
    assert telha("jobs", "purge", "--all", "--yes").stdout == "0 purged\n"  # matches live jobs only
    assert telha("jobs", "purge", "--archived", "--yes").exit_code == 2  # --archived alone is not a filter
    assert telha("jobs", "retry", "--all", "--archived", "--dry-run").stdout.splitlines()[0] == "1 would be retried"
    assert telha("jobs", "purge", "--all", "--archived", "--yes").stdout == "1 purged\n"


@pytest.mark.quick
def test_archive_records_actor(telha: Telha, dead: str) -> None:
    telha("jobs", "archive", dead, "--actor", "alice")
    assert "by alice" in telha("jobs", "show", dead).stdout
