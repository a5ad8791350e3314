"""Missing files, exhausted resources and invalid engine input raise errors and cause no further damage."""

from __future__ import annotations

import os
import shutil

import pytest

from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.engines.interface import LeaseToken, unfenced
from telha_queue.errors import CorruptionError, CorruptRecord, StorageError, StorageFull, StoreLocked
from telha_queue.model.transitions import Command, Operation

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)


def populate(path, jobs: int = 600) -> None:
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue_many(ACME, [JobSpec("x", b"p" * 400) for _ in range(jobs)])


def test_missing_current_fails_every_open_and_deletes_nothing(path):
    populate(path)
    (path / "CURRENT").rename(path.parent / "CURRENT")
    before = sorted(os.listdir(path))
    for create in (True, True):
        with pytest.raises(CorruptionError, match="CURRENT"):
            Queue.open(path, SMALL_MEMTABLE_CONFIG, create=create)
    assert sorted(os.listdir(path)) == before
    (path.parent / "CURRENT").rename(path / "CURRENT")
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert queue.counts()[JobState.PENDING] == 600


@pytest.mark.quick
def test_open_recovers_from_interrupted_creation(path):
    path.mkdir(mode=0o700)
    for name in ("telha.lock", "LOCK", "MANIFEST-000001", "000001.dbtmp"):
        (path / name).touch()
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert sum(queue.counts().values()) == 0


@pytest.mark.quick
def test_scan_is_never_partial_when_descriptors_run_out(run_child, path):
    populate(path)
    program = """
import resource
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=65536))
open_fds = len(os.listdir("/dev/fd"))
resource.setrlimit(resource.RLIMIT_NOFILE, (open_fds + 3, 4096))
acknowledged = 600
try:
    while acknowledged < 20_000:
        queue.enqueue(ACME, "x", b"p" * 400)
        acknowledged += 1
except StorageError as error:
    emit("rejected", error.outcome)
else:
    raise AssertionError("descriptors never ran out")
for read in (lambda: sum(queue.counts().values()), lambda: sum(1 for _ in pages(queue))):
    try:
        count = read()
    except StorageError:
        continue
    assert count >= acknowledged, (count, acknowledged)
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
try:
    queue.close()
except StorageError:
    pass
with Queue.open(PATH) as queue:
    assert sum(queue.counts().values()) in (acknowledged, acknowledged + 1)
"""
    pages = """
def pages(queue):
    after = None
    while page := queue.list(limit=1000, after=after):
        yield from page
        after = page[-1]
"""
    run_child(pages + program)


@pytest.mark.quick
@pytest.mark.parametrize("fault", ["directory", "no space"])
def test_other_open_errors_are_not_store_locked(path, fault, monkeypatch):
    populate(path, jobs=1)
    if fault == "directory":
        (path / "LOCK").unlink()
        (path / "LOCK").mkdir()
        error = StorageError
    else:
        shutil.rmtree(path)
        monkeypatch.setattr(os, "mkdir", raise_enospc)
        error = StorageFull
    with pytest.raises(error) as caught:
        Queue.open(path, SMALL_MEMTABLE_CONFIG)
    assert not isinstance(caught.value, StoreLocked)


def raise_enospc(path: str, mode: int) -> None:
    raise OSError(28, os.strerror(28), path)


def test_idempotency_key_of_corrupt_job_aborts_only_atomic_batch(path, ldb):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        job = queue.enqueue(ACME, "x", idempotency_key="k")
    ldb.put("jobs", job.key, job.value[:-1])
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        jobs = [JobSpec("new"), JobSpec("x", idempotency_key="k"), JobSpec("y", idempotency_key="k"), JobSpec("new")]
        with pytest.raises(CorruptRecord):
            queue.enqueue_many(ACME, jobs, atomic=True)
        assert queue.list(kinds="new") == []
        outcomes = queue.enqueue_many(ACME, jobs, atomic=False)
        assert [type(outcome) for outcome in outcomes] == [JobRecord, CorruptRecord, CorruptRecord, JobRecord]
        assert len(queue.list(kinds="new")) == 2


@pytest.mark.quick
@pytest.mark.parametrize("size", [0, 3, 15, 17, 4096])
def test_engine_rejects_id_and_scope_of_wrong_length(path, size):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        engine, invalid = queue._engine, b"x" * size
        valid_id = queue.enqueue(ACME, "x").job_id.bytes
        calls = [
            lambda: engine.get(ACME.key, invalid),
            lambda: engine.find(invalid),
            lambda: engine.load_payload(invalid),
            lambda: engine.update(unfenced(ACME.key, invalid), Command(Operation.RETRY), 1),
            lambda: LeaseToken(ACME.key, invalid, "w", 1),
            lambda: LeaseToken(invalid, valid_id, "w", 1),
            lambda: engine.get(invalid, valid_id),
            lambda: engine.lease_next(invalid, None, "w", 1, 1),
            lambda: engine.counts(invalid, None),
            lambda: engine.list(ACME.key, None, None, 1, invalid),
        ]
        for call in calls:
            with pytest.raises(ValueError, match="bytes"):
                call()


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_torn_first_write_is_not_later_reported_as_damage(run_child, durability):
    """RocksDB keeps a WAL from which recovery has read no record."""
    program = """
import contextlib, resource
def session():
    return Queue.open(PATH, QueueConfig(durability=sys.argv[2]))
with session() as queue:
    queue.enqueue(ACME, "before")
with contextlib.suppress(StorageError), session() as queue:
    resource.setrlimit(resource.RLIMIT_FSIZE, (500_000, resource.RLIM_INFINITY))
    queue.enqueue(ACME, "torn", os.urandom(900_000))
resource.setrlimit(resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
for kind in ("first", "second"):
    with session() as queue:
        queue.enqueue(ACME, kind)
        emit(*(job.kind for job in queue.list()))
"""
    assert run_child(program, durability) == ["before first", "before first second"]
