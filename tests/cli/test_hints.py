"""Suggested follow-up commands must run as printed, with either --path or --server."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from click.testing import Result

from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")
Telha = Callable[..., Result]


@pytest.fixture(params=["--path", "--server"])
def queue_args(request: pytest.FixtureRequest, path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """Arguments that select a served queue with five dead jobs. No environment variable points to it."""
    monkeypatch.delenv("TELHA_QUEUE_PATH")
    with Queue.open(path, FAST_CONFIG) as queue:
        for job in queue.enqueue_many(ACME, [JobSpec("mail")] * 5):
            queue.cancel(ACME, job.job_id)  # type: ignore[union-attr]
        queue.enqueue(ACME, "report", depends_on=[queue.list(ACME)[0].job_id])
        with Server(queue, path, ServerSettings(http=None)) as server:
            yield [request.param, str(path) if request.param == "--path" else server.listeners[0].address]


def run_hint(telha: Telha, result: Result) -> Result:
    """Run the command suggested at the end of an output line."""
    [line] = [line for line in (result.stdout + result.stderr).splitlines() if "telha " in line]
    return telha(*shlex.split(line[line.index("telha ") :])[1:])


@pytest.mark.parametrize(
    "args",
    [
        "jobs list --state dead --scope acme --limit 3",
        "jobs retry --all --limit 3",
        "jobs archive --state dead --scope acme --limit 3",
        "jobs purge --state dead --kind mail --yes --limit 3",
    ],
)
def test_next_page_hint_runs(telha: Telha, queue_args: list[str], args: str) -> None:
    for argv in ([*args.split(), *queue_args], [*queue_args, *args.split()]):
        result = telha(*argv, *(["--dry-run"] if "list" not in args else []))
        assert result.exit_code == 0, result.stderr
        last = run_hint(telha, result)
        assert (last.exit_code, last.stderr) == (0, "")
        assert last.stdout.startswith("2 would be ") or len(last.stdout.splitlines()) == 3


def test_next_page_hint_keeps_actor_and_reason(telha: Telha, queue_args: list[str]) -> None:
    telha("jobs", "retry", "--all", *queue_args)
    result = telha("jobs", "cancel", "--kind", "mail", "--limit", 3, "--reason", "a b", "--actor", "bob", *queue_args)
    assert run_hint(telha, result).stdout == "2 cancelled\n"
    listing = telha("jobs", "list", "--state", JobState.DEAD, *queue_args).stdout
    assert listing.count("by bob: a b") == 5


@pytest.mark.quick
def test_graph_and_changes_hints_run(telha: Telha, queue_args: list[str]) -> None:
    [line] = telha("jobs", "list", "--kind", "report", *queue_args).stdout.splitlines()[1:]
    assert "report" in run_hint(telha, telha("jobs", "show", line.split()[0], *queue_args)).stdout
    assert run_hint(telha, telha("changes", "--keep", 1000, *queue_args)).exit_code == 0
