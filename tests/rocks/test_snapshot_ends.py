"""Snapshots and restores that are cut short: the queue is none the worse, and what is half made is nobody's."""

from __future__ import annotations

import os

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope, restore
from telha_queue.config import DURABILITIES
from telha_queue.errors import InvalidPath

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")


@pytest.mark.parametrize("durability", DURABILITIES)
def test_snapshot_contains_acknowledged_writes_in_every_durability_mode(path, tmp_path, durability):
    with Queue.open(path, QueueConfig(durability=durability)) as queue:
        for number in range(5):
            queue.enqueue(ACME, "x")
            queue.snapshot(tmp_path / f"{number}")
            assert restore(tmp_path / f"{number}", tmp_path / f"restored{number}").jobs == number + 1


@pytest.mark.parametrize("operation", ["snapshot", "restore"])
def test_killed_snapshot_or_restore_is_atomic(start_child, path, tmp_path, operation):
    with Queue.open(path, OS_CONFIG) as queue:
        queue.enqueue_many(ACME, [JobSpec("x", b"p" * 4000)] * 500)
        queue.snapshot(tmp_path / "source")
    program = """
from telha_queue import restore
emit("ready")
for number in range(10_000):
    if sys.argv[2] == "restore":
        restore(f"{PATH}/../source", f"{PATH}/../output{number}")
        continue
    with Queue.open(PATH, OS_CONFIG) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(f"{PATH}/../output{number}")
        emit(number)
"""
    copies = 0
    for kill_after in range(3):
        child = start_child(program, operation)
        assert child.stdout.readline() == "ready\n"
        while len([name for name in os.listdir(tmp_path) if name.startswith("output")]) < kill_after:
            assert child.poll() is None
        child.kill()
        child.wait()
        for name in [name for name in os.listdir(tmp_path) if name.startswith("output")]:
            copies += 1
            copy = tmp_path / f"checked{copies}"
            if operation == "snapshot":
                restore(tmp_path / name, copy)
            else:
                (tmp_path / name).rename(copy)
            with Queue.open(copy, OS_CONFIG, create=False) as queue:
                assert queue.counts()[JobState.PENDING] >= 500
                assert queue.fsck().is_clean
            if operation == "snapshot":
                (tmp_path / name).rename(tmp_path / f"done{copies}")
        leftovers = {name for name in os.listdir(tmp_path) if name.startswith(".") and name.endswith(".tmp")}
        others = set(os.listdir(tmp_path)) - leftovers
        assert all(name.startswith(("checked", "done", "source", "queue")) for name in others)
        assert len(leftovers) <= kill_after + 1
    assert copies
    with Queue.open(path, OS_CONFIG) as queue:
        assert queue.fsck().is_clean


def test_snapshot_is_rejected_after_write_failure(run_child, path):
    run_child("""
import resource
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
resource.setrlimit(resource.RLIMIT_NOFILE, (len(os.listdir("/proc/self/fd")) + 3, 4096))
try:
    while True:
        queue.enqueue(ACME, "x", b"p" * 400)
except StorageError:
    resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
for _ in range(3):
    try:
        queue.snapshot(f"{PATH}/../output")
    except StorageError as error:
        assert "an earlier write failed" in str(error), error
    else:
        raise AssertionError("the snapshot succeeded")
    assert sorted(os.listdir(f"{PATH}/..")) == ["queue"]
try:
    queue.fsck()
except StorageError:
    pass
try:
    queue.close()
except StorageError:
    pass
with Queue.open(PATH) as queue:
    queue.snapshot(f"{PATH}/../output")
""")


def test_snapshot_can_be_retried_after_descriptors_run_out(run_child, path):
    run_child("""
import resource
queue = Queue.open(PATH, OS_CONFIG)
queue.enqueue_many(ACME, [JobSpec("x", b"p" * 400)] * 100)
open_fds = len(os.listdir("/proc/self/fd"))
for spare_fds in range(1, 12):
    resource.setrlimit(resource.RLIMIT_NOFILE, (open_fds + spare_fds, 4096))
    try:
        queue.snapshot(f"{PATH}/../output{spare_fds}")
    except StorageError as error:
        resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
        assert sorted(os.listdir(f"{PATH}/..")) == ["queue"]
        continue
    break
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
try:
    queue.close()
except StorageError:
    pass
with Queue.open(PATH) as queue:
    assert queue.counts()[JobState.PENDING] == 100
    queue.snapshot(f"{PATH}/../last")
""")


def test_opening_snapshot_suggests_restore(path):
    with Queue.open(path) as queue:
        queue.snapshot(path.with_name("snapshot"))
    with pytest.raises(InvalidPath, match="is a snapshot; telha restore makes a queue of it"):
        Queue.open(path.with_name("snapshot"))
