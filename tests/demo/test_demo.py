"""Run the demo as a subprocess on a small folder and check its output, exit code and resulting queue."""

from __future__ import annotations

import gzip
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, Scope

DEMO = Path(__file__).resolve().parents[2] / "demo" / "ingest.py"
FILES = 6
"""The five text files in `folder`, plus the corrupt file that the demo creates."""
TIMEOUT_SECS = 60


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """Create a folder of plain, compressed, empty, large, HTML and binary files, and one with an unprintable name."""
    root = tmp_path / "documents"
    (root / "a").mkdir(parents=True)
    (root / "b").mkdir()
    (root / "a" / "plain.txt").write_text("One small file, of no consequence.\n")
    (root / "a" / "packed.md.gz").write_bytes(gzip.compress(b"# Packed\nbut [legible](https://example.org)\n"))
    (root / "a" / "empty").touch()
    (root / "b" / "large.txt").write_text("Twelve words to a line make a large file of many lines.\n" * 4000)
    words = " ".join(f"{number:040}" for number in range(250))
    (root / "b" / "page.html").write_text(f"<html><body><p>{words}</p></body></html>")
    (root / "b" / "picture.png").write_bytes(b"\x89PNG\r\n\0\0\0")
    (root / "b" / os.fsdecode(b"caf\xe9\n.txt")).write_text("skipped")
    return root


def start(folder: Path, queue: Path) -> subprocess.Popen[str]:
    """Start the demo. `env` restores SIGINT, which is ignored when the tests run as a background job."""
    command = ["env", "--default-signal=INT", f"DEMO_QUEUE={queue}", sys.executable, DEMO, folder]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def run(folder: Path, queue: Path) -> tuple[int, str, str]:
    """Run the demo to completion; return its exit code, stdout and stderr."""
    with start(folder, queue) as process:
        out, err = process.communicate(timeout=TIMEOUT_SECS)
    return process.returncode, out, err


@pytest.mark.quick
def test_ingests_every_file_despite_failures(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    Queue.open(path).close()  # simulate a previous run that exited before enqueueing anything
    code, out, err = run(folder, path)
    assert (code, err) == (0, "")
    assert f"{folder}/a/plain.txt\n  started: detect, parse, embed\n  stored:  detect, parse\n" in out
    assert "For that file, it\n  started: embed\n" in out
    assert "steps stored before the crash, 0 ran again" in out
    assert "Dead after 3 attempts" in out
    assert "  stored:  detect\n  failed:  parse: " in out
    assert "the worker\n  started: parse, embed\n" in out
    assert f"jobs list --path {os.path.relpath(path)}" in out
    with Queue.open(path, create=False) as queue:
        assert queue.counts()[JobState.COMPLETED] == sum(queue.counts().values()) == FILES
        assert [queue.counts(Scope.named(name))[JobState.COMPLETED] for name in ("library", "archive")] == [3, 3]


def test_unexpected_dead_workflow_fails_the_demo(folder: Path, tmp_path: Path) -> None:
    content = gzip.compress(" ".join(map(str, range(30_000))).encode())
    (folder / "a" / "cut.gz").write_bytes(content[:-100])
    code, _, err = run(folder, tmp_path / "queue")
    assert code == 1
    assert err.startswith("demo: check failed: ")
    assert "cut.gz" in err


def test_ctrl_c_leaves_readable_replaceable_queue(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with start(folder, path) as process:
        assert any("takes over" in line for line in process.stdout)
        process.send_signal(signal.SIGINT)
        _, err = process.communicate(timeout=TIMEOUT_SECS)
    assert (process.returncode, err) == (130, "")
    with Queue.open(path, create=False) as queue:
        assert sum(queue.counts().values()) == FILES
    code, _, err = run(folder, path)
    assert (code, err) == (0, "")


def test_preserves_unrelated_queue(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with Queue.open(path) as queue:
        job = queue.enqueue(Scope.named("library"), "ingest:text", b"precious")
    code, out, err = run(folder, path)
    assert (code, out) == (1, "")
    assert err == f"demo: the queue in {path} was not created by the demo; set DEMO_QUEUE to another directory\n"
    with Queue.open(path, create=False) as queue:
        assert queue.find(job.job_id).payload == b"precious"


def test_rejects_queue_in_use(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    with Queue.open(path):
        code, out, err = run(folder, path)
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert str(os.getpid()) in err


def test_preserves_unrelated_directory(folder: Path, tmp_path: Path) -> None:
    path = tmp_path / "queue"
    path.mkdir()
    (path / "precious").touch()
    code, out, err = run(folder, path)
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert [entry.name for entry in path.iterdir()] == ["precious"]


@pytest.mark.parametrize("name", ["missing", "empty", "documents/a/plain.txt"])
def test_invalid_input_path_prints_one_line_error(folder: Path, tmp_path: Path, name: str) -> None:
    (tmp_path / "empty").mkdir()
    code, out, err = run(tmp_path / name, tmp_path / "queue")
    assert (code, out, err.count("\n")) == (1, "", 1)
    assert err.startswith("demo: ")
    assert str(tmp_path / name) in err
    assert not (tmp_path / "queue").exists()
