"""The sync mark records what is durable and tolerates copies and external tools. Store files are owner-only."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest
from kill_ledger import all_jobs
from sync_mark import crc32c, read_sync_mark

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import CorruptionError

ACME = Scope.named("acme")
SMALL_MEMTABLE_CONFIG = QueueConfig(durability="os", memtable_bytes=65536)


@pytest.mark.quick
def test_flush_and_close_update_sync_mark(path):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue(ACME, "x", b"p" * 50)
        assert not [name for name in read_sync_mark(path).files if name.endswith(".log")]
        queue.flush()
        [(name, size)] = [file for file in read_sync_mark(path).files.items() if file[0].endswith(".log")]
        assert size == (path / name).stat().st_size > 50
        queue.enqueue(ACME, "x", b"p" * 50)
        assert (path / name).stat().st_size > size == read_sync_mark(path).files[name]
    synced_sizes = read_sync_mark(path).files
    assert {name: (path / name).stat().st_size for name in synced_sizes} == synced_sizes
    assert len(synced_sizes) == 2


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_per_call_sync_is_durable_on_return(path, durability):
    with Queue.open(path, QueueConfig(durability=durability, group_sync_ms=60_000)) as queue:

        def is_synced_after(call) -> bool:
            call()
            [wal] = path.glob("*.log")
            return read_sync_mark(path).files.get(wal.name) == wal.stat().st_size

        sync_option = {"durability": "sync"}
        queue.enqueue_many(ACME, [JobSpec("x")] * 8)
        first, second, *others = queue.lease_many(ACME, 8, worker_id="w")
        for call in (
            lambda **options: queue.enqueue(ACME, "x", **options),
            lambda **options: queue.enqueue_many(ACME, [JobSpec("x")], **options),
            lambda **options: queue.complete(first if options else second, **options),
            lambda **options: queue.complete_many([others.pop()], **options),
        ):
            assert is_synced_after(call) == (durability == "sync")
            assert is_synced_after(lambda call=call: call(**sync_option))


@pytest.mark.quick
def test_store_opens_after_write_by_ldb(path, ldb):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        jobs = [queue.enqueue(ACME, "x") for _ in range(20)]
    ldb.put("default", b"unrelated", b"row")
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert all_jobs(queue) == jobs


def test_copied_store_and_store_without_sync_mark_open(path):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        jobs = [queue.enqueue(ACME, "x") for _ in range(20)]
    shutil.copytree(path, path.with_name("copy"))
    (path / "telha.mark").unlink()
    for directory in (path, path.with_name("copy")):
        with Queue.open(directory, SMALL_MEMTABLE_CONFIG) as queue:
            assert all_jobs(queue) == jobs
        assert read_sync_mark(directory).sequence > 0


def test_torn_sync_mark_falls_back_to_previous_slot(path):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue(ACME, "x")
    newest = read_sync_mark(path).generation % 2
    data = bytearray((path / "telha.mark").read_bytes())
    data[newest * 4096 + 100 : newest * 4096 + 200] = b"?" * 100
    (path / "telha.mark").write_bytes(data)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        assert queue.counts()[JobState.PENDING] == 1
    (path / "telha.mark").write_bytes(b"?" * 8192)
    with pytest.raises(CorruptionError, match=r"telha\.mark is damaged"):
        Queue.open(path, SMALL_MEMTABLE_CONFIG)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG, recover="point_in_time") as queue:
        assert queue.recovered is not None
        assert queue.counts()[JobState.PENDING] == 1


@pytest.mark.quick
def test_crc32c_matches_standard_check_value():
    assert crc32c(b"123456789") == 0xE3069283


@pytest.mark.quick
def test_files_are_owner_only_regardless_of_umask(path: Path):
    previous = os.umask(0)
    try:
        with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
            for _ in range(400):
                queue.enqueue(ACME, "x", b"p" * 300)
            queue.reopen()
        modes = {name.name: name.stat().st_mode & 0o7777 for name in path.iterdir()}
    finally:
        os.umask(previous)
    assert path.stat().st_mode & 0o7777 == 0o700
    assert {name for name, mode in modes.items() if mode != 0o600} == set()
    assert any(name.endswith(".sst") for name in modes)


def test_open_restricts_permissions_of_existing_files(path: Path):
    with Queue.open(path, SMALL_MEMTABLE_CONFIG) as queue:
        queue.enqueue(ACME, "x")
    for file in path.iterdir():
        file.chmod(0o644)
    with Queue.open(path, SMALL_MEMTABLE_CONFIG):
        assert {file.stat().st_mode & 0o777 for file in path.iterdir()} == {0o600}
