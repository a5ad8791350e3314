"""`telha dev`, and the worker's output in a terminal."""

from __future__ import annotations

import sys
from pathlib import Path
from unittest.mock import Mock
from urllib.request import urlopen

import pytest
import watchfiles

from telha_queue import Queue, Unique
from telha_queue.cli.dev_files import file_changes
from telha_queue.cli.dev_worker import print_outcome, retry_failed
from telha_queue.search import JobFilter
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker
from telha_queue.worker.monitoring import status
from tests.cli.conftest import ACME
from tests.polling import TIMEOUT_SECS, wait_until

MODULE = """
import threading
from telha_queue import App
app = App("jobs")

@app.task(backoff_base_secs=3600)
def work() -> int:
    return {}
"""


def read_until(process, text: str) -> str:
    output = ""
    while text not in output:
        line = process.stderr.readline()
        assert line, output
        output += line
    return output


def test_job_survives_edits_until_it_succeeds(telha_process, tmp_path: Path) -> None:
    module = tmp_path / "tasks.py"
    module.write_text(MODULE.format("{}['bug']"))
    process = telha_process("dev", "tasks:app", "--http", "127.0.0.1:0", cwd=tmp_path)
    read_until(process, f"created a new queue at {tmp_path}/jobs")
    if sys.platform != "darwin":
        (tmp_path / "caf\udce9.txt").touch()  # not UTF-8
    url = read_until(process, "dashboard at").split()[-1]
    with Queue.open(tmp_path / "jobs", shared=True) as queue:
        job = queue.enqueue(ACME, "work", b"{}")
        output = read_until(process, "line 8, in work")
        module.write_text(MODULE.format("("))
        output += read_until(process, "SyntaxError")
        assert output.count("KeyError") == 1
        urlopen(url).close()
        module.write_text(MODULE.format("print('BLOCKED') or threading.Event().wait()"))
        assert process.stdout.readline() == "BLOCKED\n"
        module.write_text(MODULE.format("42"))
        assert read_until(process, f"work {job.job_id} completed").endswith(": 42\n")
        assert queue.find(job.job_id).attempts == 1
    process.terminate()
    assert process.wait(TIMEOUT_SECS) == 0


def test_works_without_the_server_extra_and_leaves_no_worker(telha_process, tmp_path: Path) -> None:
    (tmp_path / "tasks.py").write_text(MODULE.format(1))
    (tmp_path / "fastapi.py").write_text("raise ImportError('no fastapi')")
    process = telha_process("dev", "tasks", cwd=tmp_path)
    output = read_until(process, "no dashboard")
    assert "pip install" in output
    assert "ready to run" in output or read_until(process, "ready to run")
    process.kill()
    process.communicate(timeout=TIMEOUT_SECS)  # the worker has the same pipes


@pytest.mark.quick
def test_reload_retries_only_its_own_failures() -> None:
    with memory_queue() as queue:

        def lease(kind: str, worker_id: str = "dev-1"):
            queue.enqueue(ACME, kind)
            return queue.lease_next(ACME, kind, worker_id=worker_id)

        queue.fail(lease("backoff"), "bug")
        queue.fail(lease("dead"), "bug", retryable=False)
        queue.fail(lease("foreign", "other"), "bug")
        queue.release(lease("sleeping"), delay_secs=60)
        queue.cancel(ACME, queue.fail(lease("cancelled"), "bug").job_id)
        newest = Unique("doc 7", on_conflict="replace")
        queue.enqueue(ACME, "replaced", unique=newest)
        queue.fail(queue.lease_next(ACME, "replaced", worker_id="dev-1"), "bug", retryable=False)
        queue.enqueue(ACME, "replaced", unique=newest)
        queue.complete(queue.lease_next(ACME, "replaced", worker_id="dev-1"))
        assert retry_failed(queue, JobFilter(worker="dev-")) == 2
        assert {job.kind for job in queue.list(ready=True)} == {"backoff", "dead"}


@pytest.mark.quick
def test_timeout_shows_where_the_handler_was(capsys) -> None:
    with memory_queue() as queue:
        queue.enqueue(ACME, "slow")
        print_outcome(queue.fail(queue.lease_next(ACME, worker_id="w"), "timeout"), "  line 8, in work")
    assert capsys.readouterr().err.endswith("timeout\n  line 8, in work\n")


def test_status_is_a_whole_line_and_is_not_repeated(capsys, monkeypatch) -> None:
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    monkeypatch.setattr(status, "_STATUS_SECS", 0)
    with memory_queue() as queue, Worker(queue, tasks=[], stored_schedules=True) as worker:
        line = status.StatusLine(worker)
        line.refresh()
        line.refresh()
    assert capsys.readouterr().err == "0/16 running, 0 completed\n"


@pytest.mark.quick
@pytest.mark.parametrize("error", [PermissionError, RuntimeError])
def test_files_are_polled_if_they_cannot_be_watched(tmp_path, monkeypatch, error):
    monkeypatch.setattr(watchfiles, "watch", Mock(side_effect=error))
    (tmp_path / "cycle").symlink_to(tmp_path)
    batches, module = file_changes(watchfiles, [str(tmp_path)]), tmp_path / "new" / "prices.py"
    assert next(batches) == set()
    module.parent.mkdir()
    for change in module.touch, lambda: module.write_text("edited"), module.unlink:
        change()
        wait_until(lambda: [path for _, path in next(batches)] == [str(module)])


def test_edit_is_reported_if_watching_fails_before_it_is_seen(tmp_path, monkeypatch):
    def watch(*roots, **options):
        yield set()
        raise RuntimeError("a name is not UTF-8")

    monkeypatch.setattr(watchfiles, "watch", watch)
    batches, module = file_changes(watchfiles, [str(tmp_path)]), tmp_path / "prices.py"
    assert next(batches) == set()
    module.touch()
    assert [path for _, path in next(batches)] == [str(module)]
