"""`telha jobs result` and `wait`, and results, progress and checkpoints in `telha jobs show`."""

from __future__ import annotations

import base64
import json
import os
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from subprocess import Popen
from uuid import uuid4

import pytest
from click.testing import Result

from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope

ACME = Scope.named("acme")

Telha = Callable[..., Result]
OpenQueue = Callable[[], AbstractContextManager[Queue]]


@pytest.fixture
def leased(open_queue: OpenQueue) -> JobRecord:
    """A leased job in a closed queue."""
    with open_queue() as queue:
        queue.enqueue(ACME, "ingest:md", b"payload")
        lease = queue.lease_next(ACME, worker_id="w")
        assert lease is not None
        return lease


@pytest.mark.parametrize("data", [b"", b"\x00\xff\n", b"r" * 5000])
def test_result_round_trips(
    open_queue: OpenQueue, telha: Telha, leased: JobRecord, tmp_path: Path, data: bytes
) -> None:
    with open_queue() as queue:
        queue.complete(leased, result=data)
    assert telha("jobs", "result", leased.job_id).stdout_bytes == data
    result = telha("jobs", "result", leased.job_id, "--output", tmp_path / "out")
    assert (result.exit_code, result.stdout_bytes, (tmp_path / "out").read_bytes()) == (0, b"", data)
    document = json.loads(telha("jobs", "result", leased.job_id, "--json").stdout)
    assert document == {
        "job_id": str(leased.job_id),
        "result_bytes": len(data),
        "result_base64": base64.b64encode(data).decode(),
    }


def test_files_with_job_data_are_private(
    open_queue: OpenQueue, telha: Telha, leased: JobRecord, tmp_path: Path
) -> None:
    umask = os.umask(0)
    try:
        with open_queue() as queue:
            queue.complete(leased, result=b"secret")
            queue.snapshot(tmp_path / "snapshot")
        assert telha("jobs", "result", leased.job_id, "--output", tmp_path / "result").exit_code == 0
        assert telha("jobs", "export", "--output", tmp_path / "export").exit_code == 0
        assert telha("restore", tmp_path / "snapshot", tmp_path / "restored").exit_code == 0
    finally:
        os.umask(umask)
    modes = {name: (tmp_path / name).stat().st_mode & 0o777 for name in ("result", "export", "snapshot", "restored")}
    assert modes == {"result": 0o600, "export": 0o600, "snapshot": 0o700, "restored": 0o700}


def test_missing_result_creates_no_file(telha: Telha, leased: JobRecord, tmp_path: Path) -> None:
    result = telha("jobs", "result", leased.job_id, "--output", tmp_path / "out")
    assert (result.exit_code, result.stdout) == (1, "")
    assert result.stderr == f"telha: job {leased.job_id} has no result; it is leased\n"
    assert not (tmp_path / "out").exists()
    assert telha("jobs", "result", uuid4()).exit_code == 1
    assert telha("jobs", "result", leased.job_id, "--json", "--output", tmp_path / "out").exit_code == 2


def test_wait_exit_code_reflects_job_state(open_queue: OpenQueue, telha: Telha, leased: JobRecord) -> None:
    result = telha("jobs", "wait", leased.job_id)
    assert (result.exit_code, result.stdout, result.stderr) == (9, f"{leased.job_id} leased\n", "")
    with open_queue() as queue:
        queue.fail(leased, "boom", retryable=False)
    result = telha("jobs", "wait", leased.job_id)
    assert (result.exit_code, result.stdout) == (8, f"{leased.job_id} dead: boom\n")
    with open_queue() as queue:
        queue.retry(ACME, leased.job_id)
        lease = queue.lease_next(ACME, worker_id="w")
        assert lease is not None
        queue.complete(lease)
    result = telha("jobs", "wait", leased.job_id, "--timeout-secs", 5)
    assert (result.exit_code, result.stdout) == (0, f"{leased.job_id} completed\n")
    assert json.loads(telha("jobs", "wait", leased.job_id, "--json").stdout)["state"] == "completed"
    assert telha("jobs", "wait", uuid4()).exit_code == 1


@pytest.mark.quick
@pytest.mark.parametrize("secs", ["-1", "nan"])
def test_wait_rejects_invalid_timeout(telha: Telha, leased: JobRecord, secs: str) -> None:
    assert telha("jobs", "wait", leased.job_id, "--timeout-secs", secs).exit_code == 2


def test_wait_blocks_on_directory_lock_until_timeout(
    open_queue: OpenQueue, telha_process: Callable[..., Popen[str]], leased: JobRecord
) -> None:
    with open_queue() as queue:
        waiting = telha_process("jobs", "wait", leased.job_id)
        with_timeout = telha_process("jobs", "wait", leased.job_id, "--timeout-secs", 0.5)
        stdout, stderr = with_timeout.communicate(timeout=60)
        assert (with_timeout.returncode, stdout) == (3, "")
        assert "is in use by process" in stderr
        assert waiting.poll() is None
        queue.complete(leased)
    stdout, _ = waiting.communicate(timeout=60)
    assert (waiting.returncode, stdout) == (0, f"{leased.job_id} completed\n")


def test_show_includes_progress_checkpoint_and_result(open_queue: OpenQueue, telha: Telha, leased: JobRecord) -> None:
    with open_queue() as queue:
        queue.checkpoint(leased, b"page 7", durable=True)
        queue.progress(leased, 0.405, "page 40 of 99")
    output = telha("jobs", "show", leased.job_id).stdout
    assert "progress  40.5 %: page 40 of 99\n" in output
    assert "durable   checkpoint, 6 bytes\n" in output
    assert "\nresult " not in output
    document = json.loads(telha("jobs", "show", leased.job_id, "--json").stdout)
    assert (document["progress"], document["progress_text"], document["result_bytes"]) == (0.405, "page 40 of 99", None)
    assert base64.b64decode(document["durable_continuation_base64"]) == b"page 7"
    with open_queue() as queue:
        queue.complete(leased, result=bytes(5000))
    output = telha("jobs", "show", leased.job_id).stdout
    assert "result    5.0 kB\n" in output
    assert "\ndurable " not in output
