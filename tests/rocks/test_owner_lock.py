"""The owner lock admits one open queue per directory, and closing releases the lock and all descriptors."""

from __future__ import annotations

import fcntl
import os
import shutil

import pytest

from telha_queue.config import QueueConfig
from telha_queue.errors import StoreLocked
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.selection import scaled

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")

OWNER = """
queue = Queue.open(PATH, OS_CONFIG)
queue.enqueue(ACME, "x")
emit("open")
signal.pause()
"""
SECOND_OPEN = """
try:
    Queue.open(PATH, OS_CONFIG)
    emit("opened")
except StoreLocked as error:
    emit(error.pid, error.path == PATH, f"process {error.pid}" in str(error))
"""


@pytest.fixture
def owner(start_child):
    """Another process that has the queue open."""
    child = start_child(OWNER)
    assert child.stdout.readline() == "open\n"
    return child


@pytest.mark.quick
def test_second_open_from_other_process_reports_owner_pid(run_child, path):
    with Queue.open(path, OS_CONFIG) as queue:
        assert run_child(SECOND_OPEN) == [f"{os.getpid()} True True"]
        queue.enqueue(ACME, "x")
    assert run_child(SECOND_OPEN) == ["opened"]


@pytest.mark.quick
def test_second_open_from_same_process_reports_own_pid(path):
    with Queue.open(path, OS_CONFIG) as queue:
        for _ in range(3):
            with pytest.raises(StoreLocked, match=f"process {os.getpid()}") as error:
                Queue.open(path, OS_CONFIG)
            assert (error.value.pid, error.value.path) == (os.getpid(), str(path))
        queue.enqueue(ACME, "x")
        assert queue.counts()[JobState.PENDING] == 1


@pytest.mark.quick
def test_lock_applies_to_equivalent_paths(path, monkeypatch):
    with Queue.open(path, OS_CONFIG):
        monkeypatch.chdir(path)
        for spelling in (".", f"{path}/", f"{path}/../{path.name}", f"{path}//."):
            with pytest.raises(StoreLocked):
                Queue.open(spelling, OS_CONFIG)


@pytest.mark.quick
def test_killed_owner_releases_lock(owner, path):
    with pytest.raises(StoreLocked) as error:
        Queue.open(path, OS_CONFIG)
    assert error.value.pid == owner.pid
    owner.kill()
    owner.wait()
    with Queue.open(path, OS_CONFIG) as queue:
        assert queue.counts()[JobState.PENDING] == 1


def test_rejected_open_changes_no_files(owner, path):
    before = {file.name: (file.stat().st_size, file.stat().st_mtime_ns) for file in path.iterdir()}
    with pytest.raises(StoreLocked):
        Queue.open(path, OS_CONFIG)
    assert {file.name: (file.stat().st_size, file.stat().st_mtime_ns) for file in path.iterdir()} == before
    assert (path / "telha.lock").read_text().split()[0] == str(owner.pid)


@pytest.mark.parametrize("name", ["LOCK", "telha.lock"])
@pytest.mark.parametrize("mode", ["rb", "r+b", "ab"])
def test_lock_survives_opening_and_closing_lock_file(run_child, path, name, mode):
    with Queue.open(path, OS_CONFIG) as queue:
        for _ in range(3):
            with (path / name).open(mode) as file:
                file.read() if mode == "rb" else None
        assert run_child(SECOND_OPEN) == [f"{os.getpid()} True True"]
        queue.enqueue(ACME, "x")
        assert queue.counts()[JobState.PENDING] == 1


def test_copy_of_open_directory_is_independent(run_child, path):
    copy = path.with_name("copy")
    with Queue.open(path, OS_CONFIG) as queue:
        ids = [queue.enqueue(ACME, "x", b"y" * 5000).job_id for _ in range(20)]
        shutil.copytree(path, copy)
        assert run_child(SECOND_OPEN) == [f"{os.getpid()} True True"]
        with Queue.open(copy, OS_CONFIG) as other:
            assert [job.job_id for job in other.list()] == ids
            assert all(job.payload == b"y" * 5000 for job in other.list())
            other.lease_many(ACME, 20, worker_id="w")
        assert queue.counts()[JobState.PENDING] == 20
        assert run_child(SECOND_OPEN, directory=copy) == ["opened"]


def test_deleted_lock_file_does_not_admit_second_owner(run_child, path):
    with Queue.open(path, OS_CONFIG) as queue:
        queue.enqueue(ACME, "x")
        (path / "telha.lock").unlink()
        output = run_child(
            "try:\n    Queue.open(PATH, OS_CONFIG)\n    emit('opened')\n"
            "except JobError as e:\n    emit(type(e).__name__)"
        )
        assert output != ["opened"]
        queue.enqueue(ACME, "y")
        assert queue.counts()[JobState.PENDING] == 2


@pytest.mark.parametrize(
    ("contents", "pid"),
    [
        ("1\n{namespace}", 1),
        ("1\npid:[7]", None),
        ("{own_pid}\npid:[7]", None),
        ("{own_pid}", None),  # an earlier release in another container
        ("1", 1),
        ("1\n", 1),  # an owner without /proc
    ],
)
@pytest.mark.linux(tool="PID namespaces")
def test_pid_from_another_namespace_is_not_reported(path, contents, pid):
    Queue.open(path, OS_CONFIG).close()
    (path / "telha.lock").write_text(contents.format(namespace=os.readlink("/proc/self/ns/pid"), own_pid=os.getpid()))
    with (path / "telha.lock").open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(StoreLocked, match="process 1;" if pid else "another container") as error:
            Queue.open(path, OS_CONFIG)
    assert error.value.pid == pid


def test_invalid_lock_file_contents_are_ignored(path):
    Queue.open(path, OS_CONFIG).close()
    (path / "telha.lock").write_bytes(b"\xff nonsense\n" * 1000)
    with Queue.open(path, OS_CONFIG):
        namespace = os.readlink("/proc/self/ns/pid") if os.path.isdir("/proc") else ""
        assert (path / "telha.lock").read_text() == f"{os.getpid()}\n{namespace}"
        (path / "telha.lock").write_bytes(b"nonsense")
        with pytest.raises(StoreLocked) as error:
            Queue.open(path, OS_CONFIG)
        assert error.value.pid is None


def test_rejected_open_succeeds_after_owner_closes(path):
    for _ in range(scaled(10)):
        with Queue.open(path, OS_CONFIG), pytest.raises(StoreLocked):
            Queue.open(path, OS_CONFIG)
    Queue.open(path, OS_CONFIG).close()


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_close_releases_all_descriptors(run_child, durability):
    program = """
def descriptors():
    return len(os.listdir("/dev/fd"))
before = descriptors()
queue = Queue.open(PATH, QueueConfig(durability=sys.argv[2], memtable_bytes=65536))
for n in range(20):
    queue.enqueue(ACME, "x", bytes(100_000))
queue.reopen()
queue.enqueue(ACME, "x")
assert descriptors() > before
queue.close()
assert descriptors() == before
"""
    run_child(program, durability)
