"""`telha jobs list`: filters, pagination and output formats."""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue.cli import tables
from telha_queue.job import JobRecord, JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope

Telha = Callable[..., Result]
ACME = Scope.named("acme")


@pytest.fixture
def ids(open_queue: Callable[..., Queue]) -> list[str]:
    """Seven job IDs in list order: two in the system scope and five in acme."""
    with open_queue() as queue:
        jobs = queue.enqueue_many(Scope.SYSTEM, [JobSpec("system:gc"), JobSpec("system:sync")])
        jobs += queue.enqueue_many(ACME, [JobSpec("ingest:md") for _ in range(3)])
        jobs += queue.enqueue_many(ACME, [JobSpec("embed", delay_secs=10**8, priority=200) for _ in range(2)])
    return [str(job.job_id) for job in jobs]


def job_ids(result: Result) -> list[str]:
    assert result.exit_code == 0
    return [json.loads(line)["job_id"] for line in result.stdout.splitlines()]


def test_json_lines_have_reusable_scope(telha: Telha, ids: list[str]) -> None:
    result = telha("jobs", "list", "--json")
    assert job_ids(result) == ids
    jobs = [json.loads(line) for line in result.stdout.splitlines()]
    assert {(job["scope"], job["scope_name"]) for job in jobs} == {("system", None), (str(ACME.tenant_id), "acme")}
    assert job_ids(telha("jobs", "list", "--json", "--scope", ACME.tenant_id)) == ids[2:]


def test_filters_by_scope_and_kind_prefixes(telha: Telha, ids: list[str]) -> None:
    assert job_ids(telha("jobs", "list", "--json", "--scope", "system")) == ids[:2]
    assert job_ids(telha("jobs", "list", "--json", "--kind", "ingest:", "--kind", "system:s")) == ids[2:5]


def test_filters_by_error(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., JobRecord]
) -> None:
    with open_queue() as queue:
        full, _ = make_dead_job(queue, "the mailbox is full"), make_dead_job(queue, "no such host")
    assert telha("jobs", "list", "--error", "mailbox", "--json").stdout.count(str(full.job_id)) == 1
    assert len(telha("jobs", "list", "--error", "mailbox", "--json").stdout.splitlines()) == 1


def test_error_filter_matches_displayed_text(
    telha: Telha, open_queue: Callable[..., Queue], make_dead_job: Callable[..., JobRecord]
) -> None:
    with open_queue() as queue:
        make_dead_job(queue, "no such host")
        queue.enqueue(ACME, "ingest:md", max_attempts=1)
        queue.fail(queue.lease_next(ACME, worker_id="w1"), "too slow")
    for text in ("not retryable", "not_retryable", "out of attempts", "too slow"):
        [line] = telha("jobs", "list", "--error", text).stdout.splitlines()[1:]
        assert text.replace("_", " ") in line
        assert telha("jobs", "retry", "--dry-run", "--error", text).stdout.startswith("1 would be retried\n")


@pytest.mark.quick
def test_empty_error_filter_is_rejected(telha: Telha, ids: list[str]) -> None:
    for command in ("list", "retry"):
        assert telha("jobs", command, "--error", "").exit_code == 2


def test_next_page_hints_cover_all_jobs(telha: Telha, ids: list[str]) -> None:
    command = "telha jobs list --json --limit 3 --kind ingest: --kind system: --kind embed --state pending"
    seen: list[str] = []
    while command:
        result = telha(*shlex.split(command)[1:])
        seen += job_ids(result)
        command = result.stderr.strip().removeprefix("more: ")
    assert seen == ids


@pytest.mark.parametrize("limit", [7, 10**30])
def test_last_page_has_no_hint(telha: Telha, ids: list[str], limit: int) -> None:
    result = telha("jobs", "list", "--limit", limit)
    assert (result.exit_code, result.stderr) == (0, "")


def test_limit_can_exceed_api_page_size(telha: Telha, open_queue: Callable[..., Queue]) -> None:
    with open_queue() as queue:
        for _ in range(2):
            queue.enqueue_many(ACME, [JobSpec("x")] * 1000)
    assert len(set(job_ids(telha("jobs", "list", "--json", "--limit", 5000)))) == 2000


def test_pipe_output_has_one_line_per_job(telha: Telha, ids: list[str]) -> None:
    header, *lines = telha("jobs", "list").stdout.splitlines()
    assert header.split() == ["ID", "STATE", "PRI", "FAILS", "AGE", "KIND", "SCOPE", "NOTE"]
    assert [line.split()[0] for line in lines] == ids
    assert lines[0].split()[1:4] == ["pending", "128", "0"]
    assert lines[0].endswith("system")
    assert lines[2].endswith("acme")


def test_terminal_output_has_scope_headings(telha: Telha, ids: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    monkeypatch.setenv("COLUMNS", "80")
    lines = [line.rstrip() for line in telha("jobs", "list").stdout.splitlines()]
    assert [line for line in lines if line.startswith("scope")] == ["scope system", "scope acme"]
    assert all(len(line) <= 80 for line in lines)
    assert [line[:36] for line in lines if line[:8] in {job_id[:8] for job_id in ids}] == ids


@pytest.mark.parametrize("columns", [20, 40])
def test_narrow_terminal_keeps_ids_intact(
    telha: Telha, ids: list[str], monkeypatch: pytest.MonkeyPatch, columns: int
) -> None:
    monkeypatch.setattr(tables, "on_terminal", lambda: True)
    monkeypatch.setenv("COLUMNS", str(columns))
    text = telha("jobs", "list").stdout
    assert [job_id for job_id in ids if f"{job_id}  pending  " not in text] == []
    assert ids[0] in telha("jobs", "show", ids[0]).stdout


def test_no_match_prints_notice_and_exits_0(telha: Telha, ids: list[str]) -> None:
    result = telha("jobs", "list", "--state", "dead")
    assert (result.exit_code, result.stdout, result.stderr) == (0, "", "no jobs match\n")
    result = telha("jobs", "list", "--state", "dead", "--json")
    assert (result.stdout, result.stderr) == ("", "no jobs match\n")


def test_empty_scope_prints_notice(telha: Telha, ids: list[str]) -> None:
    for args in (("jobs", "list"), ("stats",)):
        result = telha(*args, "--scope", "acne")
        assert (result.exit_code, result.stdout, result.stderr) == (0, "", "no jobs in scope acne\n")
        assert telha(*args, "--scope", "acne", "--json").stderr == "no jobs in scope acne\n"
    assert telha("jobs", "list", "--scope", "acme", "--state", "dead").stderr == "no jobs match\n"


def test_next_page_hint_is_shell_quoted(telha: Telha, ids: list[str], path: Path, tmp_path: Path) -> None:
    spaced = tmp_path / "my queue"
    path.rename(spaced)
    for args in [("jobs", "list", "--path", spaced), ("--path", spaced, "jobs", "list")]:
        result = telha(*args, "--limit", 6)
        assert result.stderr == f"more: telha jobs list --path '{spaced}' --limit 6 --after {ids[5]}\n"
