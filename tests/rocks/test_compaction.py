"""Stored payloads are not rewritten, and the disk space of deleted rows returns."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.data import STEPS_FAMILY
from tests.polling import wait_until
from tests.rocks.conftest import COLUMN_FAMILIES
from tests.torture.crash import mounts

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", purge_after_secs=60)
DEFAULT_BUFFERS = QueueConfig(durability="os")
SMALL_BUFFERS = QueueConfig(durability="os", memtable_bytes=1 << 20)
DOCUMENT_BYTES = 20_000
MIB = 1 << 20


def run_jobs(queue, count, size_bytes=DOCUMENT_BYTES):
    """Complete jobs whose payloads and results have this size and do not compress. Returns their ids."""
    job_ids = []
    for _ in range(count // 50):
        queue.enqueue_many(ACME, [JobSpec("x", os.urandom(size_bytes)) for _ in range(50)])
        leases = queue.lease_many(ACME, 50, worker_id="w")
        queue.finish_many(leases, [os.urandom(size_bytes) for _ in leases])
        job_ids += [lease.job_id for lease in leases]
    return job_ids


def purge(queue, job_ids):
    for start in range(0, len(job_ids), 500):
        queue.purge(ACME, job_ids[start : start + 500])


def file_sizes(path: Path, pattern: str = "*") -> dict[str, int]:
    sizes = {}
    for file in path.glob(pattern):
        with suppress(FileNotFoundError):
            sizes[file.name] = file.stat().st_size
    return sizes


def directory_bytes(path: Path) -> int:
    return sum(file_sizes(path).values())


def sst_bytes(queue, family):
    return queue._engine.read_property(COLUMN_FAMILIES.index(family), b"rocksdb.total-sst-files-size")


def reap_until(queue, condition):
    wait_until(lambda: queue.reap_expired() is not None and condition())


def leave_tombstone_file(path):
    """Give a closed queue a file that the next round deletes. It is in the last column family that a round visits."""
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        queue.keep_changes()
        queue.enqueue(ACME, "marker")
        queue.keep_changes(0)


def finish_round(queue):
    """Wait for the end of a round. Requires `leave_tombstone_file`."""
    assert sst_bytes(queue, "changes") > 0
    reap_until(queue, lambda: sst_bytes(queue, "changes") == 0)


def test_files_that_hold_only_tombstones_are_deleted(path, clock):
    for _ in range(10):  # each open flushes the WAL, into files whose time-ordered keys overlap no others
        with Queue.open(path, CONFIG, clock) as queue:
            queue.enqueue_many(ACME, [JobSpec("x", bytes(5000), expires_secs=600)] * 3)
            for lease in queue.lease_many(ACME, 3, worker_id="w"):
                queue.complete(lease, result=bytes(5000))
            clock.advance(secs=61)
            assert queue.reap_expired().purged == 3
    families = [COLUMN_FAMILIES.index(name) for name in ("ids", "payloads", "results", "expiries")]
    with Queue.open(path, CONFIG, clock) as queue:

        def are_files_deleted():
            queue.reap_expired()
            return not any(queue._engine.read_property(each, b"rocksdb.total-sst-files-size") for each in families)

        assert queue._engine.read_property(0, b"rocksdb.total-sst-files-size") > 0  # RocksDB knows the property
        wait_until(are_files_deleted)


@pytest.mark.parametrize("purged", [0, 3])
def test_passes_and_counts_keep_the_wal_and_rewrite_no_payload(path, ldb, purged):
    with Queue.open(path, SMALL_BUFFERS) as queue:
        job_ids = run_jobs(queue, 200)
    leave_tombstone_file(path)
    ldb.delete("default", b"counts")  # as after a crash, the first count scans the jobs
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        documents = {name for name, size in file_sizes(path, "*.sst").items() if size > 5 * DOCUMENT_BYTES}
        wals = file_sizes(path, "*.log").keys()
        purge(queue, job_ids[:purged])
        assert queue.counts()[JobState.COMPLETED] == 200 - purged
        finish_round(queue)
        assert sum(size for name, size in file_sizes(path).items() if name in documents) > 400 * DOCUMENT_BYTES
        assert wals <= file_sizes(path).keys()


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize("config", [DEFAULT_BUFFERS, SMALL_BUFFERS], ids=["default", "small"])
@pytest.mark.parametrize("jobs", ["documents", "small", "archived"])
def test_purging_an_idle_queue_returns_its_space(path, jobs, config, restarts):
    with Queue.open(path, config) as queue:
        job_ids = run_jobs(queue, 200) if jobs == "documents" else run_jobs(queue, 4000, 400)
        for start in range(0, len(job_ids) * (jobs == "archived"), 500):
            queue.archive(ACME, job_ids[start : start + 500])
        if restarts:
            queue.reopen()
        assert directory_bytes(path) > 3 * MIB
        purge(queue, job_ids)
        if restarts:
            queue.reopen()
        reap_until(queue, lambda: directory_bytes(path) < MIB // 2)
        assert queue.failure is None


def test_wal_is_freed_although_the_purge_is_no_longer_in_the_memtables(path):
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        purge(queue, run_jobs(queue, 50))
        queue.reopen()
        run_jobs(queue, 50)
        reap_until(queue, lambda: sum(file_sizes(path, "*.log").values()) < MIB // 2)


def test_deleting_data_returns_its_space(path):
    keys = [b"%d" % number for number in range(200)]
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        with queue.transaction() as tx:
            for key in keys:
                tx.put("texts", key, os.urandom(DOCUMENT_BYTES))
        with queue.transaction() as tx:
            for key in keys:
                tx.delete("texts", key)
        reap_until(queue, lambda: directory_bytes(path) < MIB // 2)


def run_workflow(queue, rows=4000):
    """Complete a job that owns so many rows that its purge writes a range tombstone. Returns its id."""
    job_id = queue.enqueue(ACME, "flow").job_id
    for first in range(0, rows, 500):
        with queue.transaction() as tx:
            for row in range(first, first + 500):
                tx.put(STEPS_FAMILY, ACME.key + job_id.bytes + row.to_bytes(4), os.urandom(1000))
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    return job_id


@pytest.mark.parametrize("restarts", ["never", "before", "after"])
@pytest.mark.parametrize("config", [DEFAULT_BUFFERS, SMALL_BUFFERS], ids=["default", "small"])
def test_purging_a_large_workflow_returns_its_space(path, config, restarts):
    with Queue.open(path, config) as queue:
        run_jobs(queue, 50, 10)  # most jobs stay, so the tombstones in `ids` cause no flush
        job_id = run_workflow(queue, 8000)
        if restarts != "never":
            queue.reopen()
        purge(queue, [job_id])
        if restarts == "after":
            queue.reopen()
        reap_until(queue, lambda: directory_bytes(path) < MIB // 2)


def test_range_tombstone_does_not_rewrite_a_file_that_is_mostly_alive(path):
    with Queue.open(path, QueueConfig(durability="os", memtable_bytes=256 * MIB)) as queue:
        job_id, _ = run_workflow(queue, 1500), run_workflow(queue, 8000)
        queue.reopen()
        purge(queue, [job_id])
    leave_tombstone_file(path)
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        finish_round(queue)
        assert sst_bytes(queue, "data") > 9500 * 1000


@pytest.mark.parametrize("kept", [0, 1000])
def test_shortening_the_change_feed_returns_its_space(path, kept):
    with Queue.open(path, DEFAULT_BUFFERS) as queue:
        queue.keep_changes()
        for _ in range(12):
            queue.enqueue_many(ACME, [JobSpec(os.urandom(64).hex()) for _ in range(1000)])
        queue.reopen()
        assert sst_bytes(queue, "changes") > MIB
        queue.keep_changes(kept)
        reap_until(queue, lambda: sst_bytes(queue, "changes") < MIB // 4)


def test_purging_the_oldest_jobs_leaves_the_files_of_the_others_alone(path):
    with Queue.open(path, SMALL_BUFFERS) as queue:
        job_ids = run_jobs(queue, 600)
        queue.reopen()
        stored = file_sizes(path, "*.sst")
        purge(queue, job_ids[:200])
        reap_until(queue, lambda: directory_bytes(path) < 2 * 440 * DOCUMENT_BYTES)
        assert sum(stored.get(name, 0) for name in file_sizes(path)) > 2 * 340 * DOCUMENT_BYTES
        assert {len(queue.find(job_id).result) for job_id in job_ids[200:]} == {DOCUMENT_BYTES}
        assert not queue.fsck().found


@pytest.mark.parametrize("step", ["reopen", "snapshot", "fsck"])
def test_round_may_be_interrupted(path, tmp_path, step):
    with Queue.open(path, SMALL_BUFFERS) as queue:
        kept = run_jobs(queue, 50)
        for number in range(3):
            purge(queue, run_jobs(queue, 150))
            queue.reap_expired()
            getattr(queue, step)(*[tmp_path / f"snapshot{number}"] * (step == "snapshot"))
        reap_until(queue, lambda: directory_bytes(path) < 2 * 100 * DOCUMENT_BYTES + MIB)
        assert [job.job_id for job in queue.list(limit=1000)] == kept
        assert queue.failure is None


def test_fork_and_kill_during_a_round_lose_nothing(path, run_child):
    program = """
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=1 << 20))
emit(queue.enqueue(Scope.SYSTEM, "kept", bytes(20_000)).job_id)
queue.enqueue_many(ACME, [JobSpec("x", os.urandom(20_000)) for _ in range(200)])
queue.purge(ACME, [job.job_id for job in queue.complete_many(queue.lease_many(ACME, 200, worker_id="w"))])
queue.reap_expired()
if os.fork() == 0:
    sys.exit(0)
assert os.wait()[1] == 0
os.kill(os.getpid(), signal.SIGKILL)
"""
    kept = [job_id for _ in range(2) for job_id in run_child(program, code=-9)]
    with Queue.open(path, SMALL_BUFFERS) as queue:
        reap_until(queue, lambda: directory_bytes(path) < MIB // 2)
        assert [(str(job.job_id), job.payload) for job in queue.list()] == [(each, bytes(20_000)) for each in kept]


@pytest.fixture
def fill_disk(path):
    """Put the queue on a small disk. fill_disk(free_bytes) takes up all other space, and returns the file that does."""
    if not mounts.can_mount():
        pytest.skip("no permission to mount")
    with mounts.tmpfs(path, 64 * MIB):

        def fill(free_bytes):
            usage = os.statvfs(path)
            (path / "ballast").write_bytes(bytes(usage.f_bavail * usage.f_frsize - free_bytes))
            return path / "ballast"

        yield fill


@pytest.mark.linux(tool="mount")
@pytest.mark.parametrize("durability", ["os", "group", "sync"])
@pytest.mark.parametrize("config", [DEFAULT_BUFFERS, SMALL_BUFFERS], ids=["default", "small"])
def test_purging_returns_space_on_a_nearly_full_disk(path, fill_disk, config, durability):
    with Queue.open(path / "queue", config.replace(durability=durability)) as queue:
        job_ids = run_jobs(queue, 300)
        fill_disk(3 * MIB)  # RocksDB may still have to flush the last batch, which takes two of them
        purge(queue, job_ids)
        reap_until(queue, lambda: directory_bytes(path / "queue") < MIB // 2)
        assert queue.failure is None


@pytest.mark.linux(tool="mount")
def test_compaction_without_room_fails_no_write_and_is_repeated(path, fill_disk):
    with Queue.open(path / "queue", DEFAULT_BUFFERS) as queue:
        job_ids = run_jobs(queue, 300)
        queue.reopen()
        purge(queue, job_ids[::3] + job_ids[1::3])
    leave_tombstone_file(path / "queue")
    with Queue.open(path / "queue", DEFAULT_BUFFERS) as queue:
        ballast = fill_disk(MIB)
        finish_round(queue)
        assert sst_bytes(queue, "payloads") > 300 * DOCUMENT_BYTES
        assert queue.failure is None
        queue.enqueue(ACME, "x", bytes(MIB // 2))
        ballast.unlink()
        reap_until(queue, lambda: sst_bytes(queue, "payloads") + sst_bytes(queue, "results") < 220 * DOCUMENT_BYTES)


@pytest.mark.linux(tool="mount")
def test_range_without_room_does_not_hold_up_the_others(path, fill_disk):
    with Queue.open(path / "queue", DEFAULT_BUFFERS) as queue:
        thinned = run_jobs(queue, 300)
        queue.reopen()
        emptied = run_jobs(queue, 50)
        queue.reopen()
        purge(queue, emptied)
        queue.reopen()
        purge(queue, thinned[::3] + thinned[1::3])
        fill_disk(MIB // 2)
        queue.reopen()
        reap_until(queue, lambda: sst_bytes(queue, "payloads") < 320 * DOCUMENT_BYTES)
        assert queue.failure is None


def overwrite(queue, keys):
    """Store new values, and flush them into a file of their own."""
    with queue.transaction() as tx:
        for key in keys:
            tx.put("texts", key, os.urandom(DOCUMENT_BYTES))
    queue.reopen()


@pytest.mark.linux(tool="mount")
def test_compaction_that_writes_cause_may_take_most_of_the_free_space(path, fill_disk):
    keys = [b"%03d" % number for number in range(400)]
    with Queue.open(path / "queue", DEFAULT_BUFFERS) as queue:
        overwrite(queue, keys)
        fill_disk(13 * MIB)
        for _ in range(3):  # RocksDB merges four files
            overwrite(queue, keys[::21])
        wait_until(lambda: sst_bytes(queue, "data") < 410 * DOCUMENT_BYTES)
        assert queue.failure is None


@pytest.mark.quick
@pytest.mark.linux(tool="mount")
def test_purging_returns_space_on_a_file_system_that_reports_no_size(path):
    if not mounts.can_mount():
        pytest.skip("no permission to mount")
    with mounts.tmpfs(path, 0), Queue.open(path / "queue", DEFAULT_BUFFERS) as queue:
        assert os.statvfs(path).f_bavail == 0
        purge(queue, run_jobs(queue, 50))
        reap_until(queue, lambda: directory_bytes(path / "queue") < MIB // 2)
