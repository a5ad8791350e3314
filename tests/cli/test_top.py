"""`telha top` with worker addresses, and by scope."""

from __future__ import annotations

import json
import os
import pty
from collections.abc import Callable, Iterator
from pathlib import Path
from subprocess import Popen
from typing import Any

import pytest
from click.testing import Result
from rich.console import Console

from telha_queue import JobSpec, Scope
from telha_queue.cli.top import WorkersSample, queue_view, sample_queue, workers_view
from telha_queue.queue import Queue
from telha_queue.testing import ManualClock, memory_queue
from telha_queue.worker import Job, Worker, task


@task("mail")
def mail(job: Job) -> None: ...


@pytest.fixture
def queue() -> Iterator[Queue]:
    with memory_queue() as queue:
        yield queue


@pytest.mark.quick
def test_unreachable_worker_does_not_hide_others(telha: Callable[..., Result], queue: Queue, path: Path) -> None:
    reachable, unreachable = (f"unix:{path.parent / name}" for name in ("there", "gone"))
    with Worker(queue, tasks=[mail], worker_id="living", health=reachable):
        output = telha("top", "--once", unreachable, reachable)
        as_json = telha("top", "--json", unreachable, reachable)
    assert output.exit_code == as_json.exit_code == 4
    lines = [line.split(maxsplit=1) for line in output.stdout.splitlines() if line.strip()]
    assert [unreachable, "unreachable"] in [[cells[0], cells[-1].strip()] for cells in lines]
    assert "living" in output.stdout
    assert '"worker": "living"' in as_json.stdout
    assert output.stderr == as_json.stderr
    assert output.stderr.startswith(f"telha: no worker answers at {unreachable}: ")
    assert output.stderr.count("\n") == 1


@pytest.mark.quick
def test_rates_use_workers_present_in_both_samples(queue: Queue) -> None:
    status = Worker(queue, tasks=[mail]).status()

    def worker(name: str, completed: int) -> dict[str, Any]:
        return {**status, "worker": name, "kinds": {"mail": {**status["kinds"]["mail"], "completed": completed}}}

    console = Console(width=200)
    with console.capture() as output:
        before = WorkersSample([worker("stays", 100), worker("goes", 900)], {})
        console.print(
            workers_view(WorkersSample([worker("stays", 107), worker("comes", 50)], {"unix:gone": "why"}), before, 1)
        )
    assert ["mail", "7", "157"] in [line.split()[:3] for line in output.get().splitlines()]


def test_live_view_keeps_polling_missing_worker(
    telha_process: Callable[..., Popen[str]], queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("COLUMNS", "300")
    address = f"unix:{path.parent / 'health'}"
    screen, terminal = pty.openpty()
    try:
        telha_process("top", "--every-secs", "0.05", address, stdout=terminal)
        _read_until(screen, b"unreachable")
        with Worker(queue, tasks=[mail], worker_id="living", health=address):
            _read_until(screen, b"living")
        _read_until(screen, b"unreachable")
    finally:
        os.close(terminal)
        os.close(screen)


@pytest.mark.quick
def test_by_scope_puts_the_flood_first(telha: Callable[..., Result], open_queue: Any, clock: ManualClock) -> None:
    flood = Scope.named("flood")
    with open_queue() as queue:
        for number in range(22):
            queue.enqueue(Scope.named(f"tenant-{number}"), "mail")
        queue.enqueue_many(flood, [JobSpec("mail")] * 50)
        before = sample_queue(queue, by_scope=True)
        clock.advance(2)
        queue.complete_many(queue.lease_many(flood, 10, worker_id="w"))
        console = Console(width=200)
        with console.capture() as output:
            console.print(queue_view(sample_queue(queue, by_scope=True), before))
    rows = [line.split() for line in output.get().splitlines()]
    assert ["flood", "5", "40", "0", "10", "0", "2", "s"] in rows
    assert ["and", "3", "more", "3", "0", "0", "0"] in rows
    scopes = json.loads(telha("top", "--by-scope", "--json").stdout)["scopes"]
    assert (len(scopes), scopes[0]["scope_name"], scopes[0]["pending"]) == (20, "flood", 40)
    assert "flood" in telha("top", "--by-scope", "--once").stdout
    assert telha("top", "--by-scope", "127.0.0.1:1").exit_code == 2


def _read_until(screen: int, text: bytes) -> None:
    buffer = b""
    while text not in buffer:
        buffer = buffer[-len(text) :] + os.read(screen, 4096)
