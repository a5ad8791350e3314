"""Fixtures for the RocksDB engine: child processes, disk fault injection, and raw row access through `ldb`."""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from telha_queue import Queue, QueueConfig, restore
from telha_queue.testing import ManualClock
from tests.rocks.programs import LDB
from tests.torture.shim import preload

ROOT = Path(__file__).resolve().parents[2]
HERE = str(Path(__file__).parent)
sys.path.append(HERE)  # pytest's importlib mode does not make this directory's support modules importable
TIMEOUT_SECS = int(os.environ.get("TELHA_PATIENCE_SECS", "30"))
"""Detects hangs; not a performance limit. Sanitizer runs need a higher value."""

PREAMBLE = """
import gc, os, signal, sys, threading
from telha_queue import JobSpec, JobState, Lease, Queue, QueueConfig, Scope
from telha_queue.errors import *
PATH = sys.argv[1]
ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
def emit(*args):
    os.write(1, (" ".join(map(str, args)) + "\\n").encode())
"""

DISK_FAULT_PREAMBLE = """
import errno, mmap, time
from telha_queue.errors import *
control = open(os.environ["TELHA_BROKEN_DISK"], "r+b")
errnos = memoryview(mmap.mmap(control.fileno(), 12)).cast("i")
def set_faults(**faults):
    errnos[0], errnos[1], errnos[2] = (faults.get(name, 0) for name in ("write", "sync", "open"))
def stored_kinds():
    found, after = set(), None
    while page := queue.list(limit=1000, after=after):
        found |= {job.kind for job in page}
        after = page[-1]
    return found
def enqueue_with_retry(kind):
    failures = 0
    while True:
        try:
            queue.enqueue(ACME, kind)
            return failures
        except StorageError as error:
            assert error.outcome == "none", error
            failures += 1
            threading.Event().wait(0.1)
config = QueueConfig(durability=sys.argv[2], memtable_bytes=65536)
queue = Queue.open(PATH, config)
acknowledged, unknown = set(), set()
for n in range(300):
    queue.enqueue(ACME, f"before{n}", b"p" * 300)
    acknowledged.add(f"before{n}")
"""

COLUMN_FAMILIES = ("default", "jobs", "ids", "idempotency", "payloads", "results", "expiries", "data",
            "unique", "links", "archive", "changes")  # fmt: skip
RESTORED_CONFIG = QueueConfig(durability="os", backoff_base_secs=0)

StartChild = Callable[..., "subprocess.Popen[str]"]


def environment() -> dict[str, str]:
    """Return a child's environment: this source tree, no TELHA_ settings, and stack traces on fatal signals."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("TELHA_")}
    # Python 3.12 and later warn about forking a multithreaded process, which the fork tests do on purpose.
    warning_filter = "ignore:This process:DeprecationWarning"
    path = f"{ROOT}{os.pathsep}{HERE}"
    return {**inherited, "PYTHONPATH": path, "PYTHONFAULTHANDLER": "1", "PYTHONWARNINGS": warning_filter}


@pytest.fixture
def run_and_kill() -> Callable[[list[object], int], list[str]]:
    """run_and_kill(command, lines): run Python, SIGKILL it after `lines` lines, and return all complete lines."""

    def run(command: list[object], lines: int) -> list[str]:
        args = [sys.executable, *map(str, command)]
        with subprocess.Popen(args, stdout=subprocess.PIPE, text=True, env=environment()) as child:
            assert child.stdout is not None
            output = []
            while len(output) < lines:
                output.append(child.stdout.readline())
                assert output[-1], f"the child exited early with status {child.wait()}"
            child.kill()
            output += child.stdout.readlines()
            assert child.wait() == -signal.SIGKILL
        return [line for line in output if line.endswith("\n")]  # the kill may truncate the last line

    return run


@pytest.fixture
def start_child(path: Path) -> Iterator[StartChild]:
    """start_child(program): start PREAMBLE + program in a child process, which is killed after the test."""
    children: list[subprocess.Popen[str]] = []

    def run(
        program: str, *arguments: object, directory: Path = path, extra_env: dict[str, str] | None = None
    ) -> subprocess.Popen[str]:
        command = [sys.executable, "-c", PREAMBLE + program, str(directory), *map(str, arguments)]
        pipe = subprocess.PIPE
        env = environment() | (extra_env or {})
        child = subprocess.Popen(
            command, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=env, start_new_session=True
        )
        children.append(child)
        return child

    yield run
    for child in children:
        kill_group(child)
        child.wait()
        for stream in (child.stdin, child.stdout, child.stderr):
            with contextlib.suppress(BrokenPipeError):
                stream.close()  # type: ignore[union-attr]


def kill_group(child: subprocess.Popen[str]) -> None:
    """Kill a child and its descendants."""
    with contextlib.suppress(ProcessLookupError):
        os.killpg(child.pid, signal.SIGKILL)


@pytest.fixture
def run_child(start_child: StartChild) -> Callable[..., list[str]]:
    """run_child(program): run a program to completion, check its exit code and stderr, and return its output lines.

    By default stderr must be empty. `stderr_suffix=None` allows anything but a fatal error.
    """

    def run(
        program: str, *arguments: object, code: int = 0, stderr_suffix: str | None = "", **kwargs: Any
    ) -> list[str]:
        child = start_child(program, *arguments, **kwargs)
        try:
            out, err = child.communicate(timeout=TIMEOUT_SECS)
        except subprocess.TimeoutExpired:
            os.killpg(child.pid, signal.SIGABRT)  # makes faulthandler dump the stacks of every process in the group
            pytest.fail(f"the child timed out\n{''.join(child.communicate())}")
        assert child.returncode == code, f"exit status {child.returncode}, expected {code}\n{out}\n{err}"
        assert "Fatal" not in err, err
        if stderr_suffix is not None:
            assert err.strip().endswith(stderr_suffix) if stderr_suffix else not err, err
        return out.splitlines()

    return run


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """The test's queue directory, not yet created."""
    return tmp_path / "queue"


class Ldb:
    """Reads and writes the raw rows of a closed queue with RocksDB's `ldb` tool."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def rows(self, family: str) -> dict[bytes, bytes]:
        """Return all rows of a column family."""
        # The separator is " : " up to RocksDB 8 and " ==> " from RocksDB 9.
        pairs = (re.split(" : | ==> ", line) for line in self._run(family, "scan").splitlines())
        return {_bytes(pair[0]): _bytes(pair[1]) for pair in pairs if len(pair) == 2}

    def all_rows(self) -> dict[str, dict[bytes, bytes]]:
        """Return all rows by column family, except the cache that every close rewrites."""
        rows = {family: self.rows(family) for family in COLUMN_FAMILIES}
        rows["default"].pop(b"newest", None)
        return rows

    def put(self, family: str, key: bytes, value: bytes) -> None:
        """Write a row without validation."""
        assert "OK" in self._run(family, "put", f"0x{key.hex()}", f"0x{value.hex()}")

    def delete(self, family: str, key: bytes) -> None:
        """Remove a row."""
        assert "OK" in self._run(family, "delete", f"0x{key.hex()}")

    def _run(self, family: str, *args: str) -> str:
        command = [LDB, "--ignore_unknown_options", f"--db={self.path}", f"--column_family={family}", "--hex", *args]
        result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=TIMEOUT_SECS)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout


@pytest.fixture
def ldb(path: Path) -> Ldb:
    """An Ldb for the test's queue."""
    if shutil.which(LDB) is None:
        pytest.fail("`ldb` was not found: install the Debian package rocksdb-tools")
    return Ldb(path)


def _bytes(text: str) -> bytes:
    return bytes.fromhex(text.strip().removeprefix("0x"))


@pytest.fixture
def open_restored(tmp_path, clock):
    """open_restored(): restore `tmp_path / "snapshot"` into a new directory and return the open queue."""
    queues = []

    def restore_and_open(restore_clock: ManualClock = clock) -> Queue:
        directory = tmp_path / f"restored{len(queues)}"
        restore(tmp_path / "snapshot", directory, clock=restore_clock)
        queues.append(Queue.open(directory, RESTORED_CONFIG, restore_clock))
        return queues[-1]

    yield restore_and_open
    for queue in queues:
        queue.close()


@pytest.fixture(scope="session")
def disk_fault_library(tmp_path_factory) -> Path:
    """Compile disk_faults.c and return the library's path."""
    library = tmp_path_factory.mktemp("library") / "disk_faults.so"
    source = Path(__file__).with_name("disk_faults.c")
    subprocess.run(["cc", "-shared", "-fPIC", "-O1", "-o", library, source, "-ldl"], check=True)
    return library


@pytest.fixture
def run_with_disk_faults(tmp_path, disk_fault_library, run_child, path):
    """run_with_disk_faults(program, durability, *arguments): run_child with DISK_FAULT_PREAMBLE and the library."""
    control = tmp_path / "control"
    control.write_bytes(bytes(12))
    env = {"LD_PRELOAD": preload(disk_fault_library), "TELHA_BROKEN_DISK": control, "TELHA_BROKEN_UNDER": path}
    return lambda program, *arguments: run_child(
        DISK_FAULT_PREAMBLE + program, *arguments, extra_env={name: str(value) for name, value in env.items()}
    )
