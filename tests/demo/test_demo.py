"""Run the demo as a subprocess on a small folder and check its output, exit code and resulting queue."""

from __future__ import annotations

import gzip
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from telha_queue import Exact, JobState, Queue, Scope, build_info

DEMO = Path(__file__).resolve().parents[2] / "demo" / "ingest.py"
FILES = 6
"""The five text files in `folder`, plus the corrupt file that the demo creates."""
JOBS = 2 * FILES + 1
TIMEOUT_SECS = 60
CTRL_C_SECS = 5
"""Shutdown takes about 0.1 s; the margin allows for a busy machine."""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """Create a folder of plain, compressed, empty, large, HTML and binary files."""
    root = tmp_path / "documents"
    (root / "a").mkdir(parents=True)
    (root / "b").mkdir()
    (root / "a" / "plain.txt").write_text("One small file, of no consequence.\n")
    (root / "a" / "packed.md.gz").write_bytes(gzip.compress(b"# Packed\nbut [legible](https://example.org)\n"))
    (root / "a" / "empty").touch()
    (root / "b" / "large.txt").write_text("Twelve words to a line make a large file of many lines.\n" * 18_000)
    words = " ".join(f"{number:040}" for number in range(250))  # makes a payload that is stored apart from its job
    (root / "b" / "page.html").write_text(f"<html><body><p>{words}</p></body></html>")
    (root / "b" / "picture.png").write_bytes(b"\x89PNG\r\n\0\0\0")
    return root


def start(*arguments: Path | str) -> subprocess.Popen[str]:
    """Start the demo. `env` restores SIGINT, which is ignored when the tests run as a background job."""
    command = ["env", "--default-signal=INT", sys.executable, DEMO, *arguments]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def run(*arguments: Path | str) -> tuple[int, str, str]:
    """Run the demo to completion; return its exit code, stdout and stderr."""
    with start(*arguments) as process:
        out, err = process.communicate(timeout=TIMEOUT_SECS)
    return process.returncode, out, err


def test_ingests_every_file_despite_failures(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    Queue.open(path).close()  # simulate a previous run that exited before enqueueing anything
    code, out, err = run(folder, "--queue", path)
    assert (code, err) == (0, "")
    assert f"\n{JOBS} jobs in " in out
    assert re.search(r"Handlers: +[\d,]+ µs of CPU time per job\n  Queue: +[\d,]+ µs per job", out)
    assert "Build: {rocksdb_mode} RocksDB {rocksdb}.".format_map(build_info()) in out
    assert not list(tmp_path.glob("telha-demo-*"))
    assert re.search(rf" {FILES} vectors in \d batches of up to \d\.", out)
    assert "Dead after 3 attempts: ingest:text" in out
    assert "crashed-worker died with 3 leases; 3 were reclaimed" in out
    assert "LeaseConflict: job " in out
    assert "retried" in out.partition("Event trail of job")[2]
    assert f"jobs list --path {os.path.relpath(path)}" in out
    with Queue.open(path, create=False) as queue:
        assert queue.counts()[JobState.COMPLETED] == sum(queue.counts().values()) == JOBS
        assert queue.counts(Scope.named("library"))[JobState.COMPLETED] == 6
        assert queue.counts(Scope.named("archive"))[JobState.COMPLETED] == 6
        assert len(queue.list(kinds=Exact("embed"))) == FILES
        (large,) = [job for job in queue.list(kinds="ingest:") if job.payload.endswith(b"large.txt")]
        assert "checkpoint" in [event.transition for event in large.events]


@pytest.mark.matrix
def test_ctrl_c_leaves_readable_replaceable_queue(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with start(folder, "--queue", path) as process:
        assert process.stdout is not None
        assert process.stdout.readline().startswith("Ingesting")
        process.send_signal(signal.SIGINT)
        out, err = process.communicate(timeout=CTRL_C_SECS)
    assert (process.returncode, err) == (130, "")
    assert "Interrupted: " in out
    with Queue.open(path, create=False) as queue:
        job_count = sum(queue.counts().values())
    assert job_count <= JOBS
    code, out, err = run(folder, "--queue", path)
    assert (code, err) == (0, "")
    assert f"\n{JOBS} jobs in " in out


def test_preserves_unrelated_queue(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with Queue.open(path) as queue:
        job = queue.enqueue(Scope.named("library"), "ingest:text", b"precious")
    code, out, err = run(folder, "--queue", path)
    assert (code, out) == (1, "")
    assert err == f"demo: the queue in {path} was not created by the demo; choose another directory with --queue\n"
    with Queue.open(path, create=False) as queue:
        assert queue.find(job.job_id).payload == b"precious"


def test_rejects_queue_in_use(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with Queue.open(path):
        code, out, err = run(folder, "--queue", path)
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert str(os.getpid()) in err


def test_preserves_unrelated_directory(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    path.mkdir()
    (path / "precious").touch()
    code, out, err = run(folder, "--queue", path)
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert [entry.name for entry in path.iterdir()] == ["precious"]


@pytest.mark.parametrize("name", ["missing", "empty", "documents/a/plain.txt"])
@pytest.mark.matrix(keep=["missing"])
def test_invalid_input_path_prints_one_line_error(folder: Path, tmp_path: Path, name: str) -> None:
    (tmp_path / "empty").mkdir()
    code, out, err = run(tmp_path / name, "--queue", tmp_path / "queue")
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert err.startswith("demo: ")
    assert str(tmp_path / name) in err
    assert not (tmp_path / "queue").exists()
