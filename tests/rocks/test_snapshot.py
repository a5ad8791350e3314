"""A snapshot is a consistent point-in-time copy, created atomically. A failed attempt does not harm the queue."""

from __future__ import annotations

import os
import threading
from pathlib import Path

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope, restore
from telha_queue.config import DURABILITIES
from telha_queue.engines.rocks import snapshots
from telha_queue.errors import (
    InvalidArgument,
    InvalidPath,
    StorageError,
    StorageFull,
    StoreClosed,
    StoreLocked,
    UnsupportedByEngine,
)
from telha_queue.testing import memory_queue
from tests.selection import scaled

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
LARGE_VALUE = b"y" * 5000


@pytest.fixture
def queue(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        yield queue


def entries(folder: Path) -> set[str]:
    return {str(found.relative_to(folder)) for found in folder.rglob("*")}


def dump_jobs(queue):
    return [(job.key, job.value, job.payload) for job in queue.list(limit=1000)]


def test_snapshot_contains_all_jobs_and_index_rows(queue, tmp_path):
    for number in range(8):
        queue.enqueue(ACME, "x", LARGE_VALUE if number % 2 else b"p", idempotency_key=f"k{number}")
    queue.enqueue(Scope.SYSTEM, "x")
    leases = queue.lease_many(ACME, 4, worker_id="w")
    queue.complete(leases[0])
    queue.fail(leases[1], "boom", retryable=False)
    queue.release(leases[2])
    queue.fail(leases[3], "boom")
    before = dump_jobs(queue)
    report = queue.snapshot(tmp_path / "snapshot")
    queue.complete_many(queue.lease_many(ACME, 9, worker_id="w"))
    assert restore(tmp_path / "snapshot", tmp_path / "restored").jobs == 9
    with Queue.open(tmp_path / "restored", OS_CONFIG) as restored:
        assert dump_jobs(restored) == before
        assert [scope.name for scope in restored.scopes()] == [None, "acme"]
        duplicates = [
            restored.enqueue(ACME, "x", LARGE_VALUE if n % 2 else b"p", idempotency_key=f"k{n}") for n in range(8)
        ]
        assert [job.created_at for job in duplicates] == sorted(job.created_at for job in restored.list(ACME))
        assert restored.fsck().is_clean
    assert report.directory == tmp_path / "snapshot"
    assert report.size_bytes > 0


def test_snapshot_under_load_is_prefix_with_all_acknowledged_writes(path, tmp_path, run_concurrently):
    done = threading.Event()
    acknowledged = [0, 0, 0]

    def work(number):
        for i in range(400):
            job = queue.enqueue(ACME, f"w{number}", LARGE_VALUE if i % 9 == 0 else b"", idempotency_key=f"{number} {i}")
            acknowledged[number] = i + 1
            lease = queue.lease_next(ACME, worker_id=f"w{number}")
            queue.complete(lease) if i % 2 else queue.release(lease)
            assert job.idempotency_key == f"{number} {i}"

    def take_snapshot():
        acknowledged_counts = []
        while not done.is_set() and len(acknowledged_counts) < 12:
            before = list(acknowledged)
            queue.snapshot(tmp_path / f"snapshot{len(acknowledged_counts)}")
            acknowledged_counts.append(before)
        return acknowledged_counts

    with Queue.open(path, OS_CONFIG) as queue:
        *_, acknowledged_counts = run_concurrently(*(lambda n=n: work(n) for n in range(3)), take_snapshot)
        done.set()
    assert len(acknowledged_counts) > 1
    for number, before in enumerate(acknowledged_counts):
        restored = tmp_path / f"restored{number}"
        report = restore(tmp_path / f"snapshot{number}", restored)
        with Queue.open(restored, OS_CONFIG) as queue:
            found = queue.list(limit=1000)  # empty if the snapshot preceded the first enqueue
            found += queue.list(limit=1000, after=found[-1]) if found else []
            assert (len(found), report.corrupt) == (report.jobs, 0)
            assert queue.counts()[JobState.LEASED] == 0
            assert queue.fsck().is_clean
            for worker in range(3):
                timestamps = sorted(job.created_at for job in found if job.kind == f"w{worker}")
                keys = {job.idempotency_key for job in found if job.kind == f"w{worker}"}
                assert len(timestamps) >= before[worker]
                assert keys == {f"{worker} {i}" for i in range(len(timestamps))}


@pytest.mark.quick
def test_snapshot_is_owner_only_and_cannot_be_opened(queue, tmp_path):
    os.umask(os.umask(0o022))
    queue.enqueue(ACME, "x")
    queue.snapshot(tmp_path / "snapshot")
    assert (tmp_path / "snapshot").stat().st_mode & 0o777 == 0o700
    with pytest.raises(InvalidPath):
        Queue.open(tmp_path / "snapshot", OS_CONFIG)


def test_snapshot_keeps_owner_lock(queue, path, tmp_path, start_child):
    queue.snapshot(tmp_path / "snapshot")
    child = start_child(
        "try:\n    Queue.open(PATH)\nexcept StoreLocked as error:\n    emit(error.pid)\n", directory=path
    )
    assert child.stdout.readline() == f"{os.getpid()}\n"
    with pytest.raises(StoreLocked):
        Queue.open(path)


@pytest.mark.quick
def test_snapshot_rejects_invalid_destination(queue, path, tmp_path):
    (tmp_path / "full").mkdir()
    (tmp_path / "full" / "file").write_text("mine")
    (tmp_path / "empty").mkdir()
    (tmp_path / "link").symlink_to(tmp_path / "nowhere")
    before = entries(tmp_path)
    for destination in (
        "full",
        "empty",
        "link",
        "full/file",
        "none/snapshot",
        "queue",
        "queue/snapshot",
        "queue/../queue/s",
    ):
        with pytest.raises(InvalidPath):
            queue.snapshot(tmp_path / destination)
    with pytest.raises(InvalidPath):
        queue.snapshot(tmp_path / ("x" * 300))
    for destination in ("", "a\0b", b"bytes", None, 7, "x" * 2000):
        with pytest.raises(InvalidArgument):
            queue.snapshot(destination)
    (tmp_path / "inside").symlink_to(path)
    with pytest.raises(InvalidPath):
        queue.snapshot(tmp_path / "inside" / "snapshot")
    (tmp_path / "inside").unlink()
    assert entries(tmp_path) == before


def fail_with(error):
    def fail(*_):
        raise error

    return fail


@pytest.mark.parametrize("step", ["copy_to", "_sync_all", "rename"])
@pytest.mark.parametrize(
    ("error", "expected_error"),
    [
        (OSError(28, "No space left"), StorageFull),
        (OSError(5, "I/O error"), StorageError),
        (KeyboardInterrupt(), KeyboardInterrupt),
    ],
)
def test_failed_snapshot_leaves_no_files(queue, tmp_path, monkeypatch, step, error, expected_error):
    queue.enqueue_many(ACME, [JobSpec("x")] * 10)
    before = entries(tmp_path) - {str(found.relative_to(tmp_path)) for found in (tmp_path / "queue").rglob("*")}
    target = {"copy_to": queue._engine, "_sync_all": snapshots, "rename": os}[step]
    monkeypatch.setattr(target, step, fail_with(error), raising=False)
    with pytest.raises(expected_error):
        queue.snapshot(tmp_path / "snapshot")
    monkeypatch.undo()
    assert {found for found in entries(tmp_path) if not found.startswith("queue/")} == before
    queue.snapshot(tmp_path / "snapshot")


def test_one_of_concurrent_snapshots_to_same_path_succeeds(queue, tmp_path, run_concurrently):
    queue.enqueue_many(ACME, [JobSpec("x")] * 10)

    def take_snapshot():
        try:
            return queue.snapshot(tmp_path / "snapshot")
        except (InvalidPath, StorageError) as error:
            return error

    reports = [
        outcome
        for outcome in run_concurrently(take_snapshot, take_snapshot, take_snapshot)
        if not isinstance(outcome, Exception)
    ]
    assert len(reports) == 1
    assert [name for name in os.listdir(tmp_path) if name.startswith(".")] == []
    assert restore(tmp_path / "snapshot", tmp_path / "restored").jobs == 10


@pytest.mark.quick
def test_closed_and_memory_queues_reject_snapshot(path, tmp_path):
    queue = Queue.open(path, OS_CONFIG)
    queue.close()
    with pytest.raises(StoreClosed):
        queue.snapshot(tmp_path / "snapshot")
    assert not (tmp_path / "snapshot").exists()
    with memory_queue() as in_memory, pytest.raises(UnsupportedByEngine):
        in_memory.snapshot(tmp_path / "snapshot")


@pytest.mark.parametrize("durability", DURABILITIES)
def test_snapshot_contains_acknowledged_writes_in_every_durability_mode(path, tmp_path, durability):
    with Queue.open(path, QueueConfig(durability=durability)) as queue:
        for number in range(scaled(5)):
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
resource.setrlimit(resource.RLIMIT_NOFILE, (len(os.listdir("/dev/fd")) + 3, 4096))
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
open_fds = len(os.listdir("/dev/fd"))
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
    with pytest.raises(InvalidPath, match="is a snapshot; use telha restore to create a queue from it"):
        Queue.open(path.with_name("snapshot"))
