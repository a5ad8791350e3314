"""In mode `sync`, one thread's writes can share an fsync without weakening durability or corruption detection."""

from __future__ import annotations

import os
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from sync_mark import read_sync_mark

from telha_queue import Queue, Scope
from telha_queue.errors import CorruptionError
from tests.torture import trace
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.shim import Shim

ACME = Scope.named("acme")
BLOCK_BYTES = 32 * 1024
FLAG_BYTES = 12


def wal(path: Path) -> Path:
    return max(path.glob("*.log"))


def synced_kinds(path: Path) -> list[str]:
    """Return the kinds of the jobs that would survive a power failure."""
    with TemporaryDirectory(dir=path.parent) as folder:
        copy_live_directory(path, image := Path(folder, "image"))
        os.truncate(wal(image), read_sync_mark(image).files[wal(image).name])
        with Queue.open(image) as reopened:
            return sorted(job.kind for job in reopened.list())


@pytest.fixture
def queue(path):
    """A queue with one durable job, on which this thread defers its fsyncs."""
    with Queue.open(path) as opened:
        opened.enqueue(ACME, "durable")
        engine = opened._engine
        engine.defer_sync()
        yield opened
        engine.sync_deferred()


@pytest.fixture
def event():
    reader, writer = os.pipe()
    yield reader, writer
    os.close(reader)
    os.close(writer)


def test_writes_share_one_write_and_one_fsync(queue, path):
    size = wal(path).stat().st_size
    queue.enqueue(ACME, "x")
    queue.complete(queue.lease_next(ACME, "x", worker_id="w"))
    assert wal(path).stat().st_size == size
    queue._engine.sync_deferred()
    assert synced_kinds(path) == ["durable", "x"]
    queue.enqueue(ACME, "y")
    assert synced_kinds(path) == ["durable", "x", "y"]


@pytest.mark.parametrize("closes", [False, True])
def test_background_fsync_signals_its_end(queue, path, event, closes):
    queue.enqueue(ACME, "x")
    if closes:
        queue.close()
    writes = queue._engine.start_sync(event[1])
    os.read(event[0], 1)
    assert synced_kinds(path) == ["durable", "x"]
    queue._engine.sync_deferred(writes)


@pytest.mark.linux(tool="LD_PRELOAD")
def test_finish_many_takes_one_fsync(run_child, tmp_path, path):
    """In all cases but the first two, the call takes several writes."""
    program = """
from telha_queue import Failure
def finish(case, n=4, delay_secs=60):
    queue.enqueue_many(ACME, [JobSpec(case)] * 8)
    *done, failed = queue.lease_many(ACME, 4, case, worker_id="w")
    if "dependent" in case:
        queue.enqueue(ACME, case, depends_on=done)
    failures = [Failure(failed, "no", delay_secs=delay_secs)]
    emit("begin")
    _, leased = queue.finish_many(done, [None, b"r", b"r" * 5000], failures, n=n, kinds=case, worker_id="w")
    emit("end")
    assert len(leased) == n
    queue.complete_many(leased)
with Queue.open(PATH) as queue:
    finish("plain")
    finish("no lease", n=0)
    finish("due at once", delay_secs=0)
    finish("dependent")
    finish("only a dependent", n=0)
    queue.set_limit("four", running=4)
    finish("limited")
"""
    run_child(program, extra_env=Shim(tmp_path, path).environment(trace=tmp_path / "trace"))
    paths, events = {}, b""
    for call in trace.read(tmp_path / "trace"):
        if call.kind == b"O":
            paths[call.fd] = call.path
        elif call.kind == b"A" or (call.kind == b"S" and paths[call.fd].endswith(".log")):
            events += call.data or b"fsync\n"
    assert re.findall(rb"begin\n(.*?)end", events, re.DOTALL) == [b"fsync\n"] * 6


@pytest.mark.parametrize("operation", ["list", "counts", "flush", "duplicate", "write"])
def test_other_threads_see_only_durable_writes(queue, path, operation):
    calls = {
        "duplicate": lambda: queue.enqueue(ACME, "x", idempotency_key="key"),
        "write": lambda: queue.enqueue(ACME, "y"),
    }
    calls["duplicate"]()
    with ThreadPoolExecutor(1) as pool:
        pool.submit(calls.get(operation) or getattr(queue, operation)).result()
    assert "x" in synced_kinds(path)


def test_closing_makes_deferred_writes_durable(queue, path):
    queue.enqueue(ACME, "x")
    queue.close()
    assert synced_kinds(path) == ["durable", "x"]


@pytest.mark.parametrize("head_bytes", [0, 13, 15, 20, 100])
@pytest.mark.parametrize("last_write", ["shares the fsync", "follows it", "follows it and an unsynced write"])
def test_damage_is_a_torn_write_only_until_its_fsync_ends(queue, path, last_write, head_bytes):
    """Power fails before the sync mark is fsynced. The last batch has only `head_bytes` in its first block."""

    def put(size):
        with queue.transaction() as tx:
            tx.put("family", b"key", b"v" * size)

    def sync():
        queue._engine.sync_deferred()
        queue._engine.defer_sync()
        return wal(path).stat().st_size

    earlier, crashed = path.with_name("earlier"), path.with_name("crashed")
    start = sync()
    put(1000)
    overhead = sync() - start - 1000
    copy_live_directory(path, earlier)
    start, boundary = sync(), BLOCK_BYTES - 7 - head_bytes
    rest = boundary - start - 10_000 - 2 * overhead - 1  # a value above 16 KiB has a longer length field
    put(10_000)
    if last_write == "follows it and an unsynced write":
        sync()
        put(rest)
    else:
        put(rest - FLAG_BYTES)
    if last_write == "follows it":
        assert sync() == boundary
    put(1000)
    sync()
    copy_live_directory(path, crashed)
    (earlier / "telha.mark").replace(crashed / "telha.mark")
    with wal(crashed).open("r+b") as file:
        file.seek(4096)
        file.write(bytes(4096))
        if last_write == "follows it and an unsynced write":  # tear that write, so that only the last one is intact
            file.seek(16_384)
            file.write(bytes(512))
    if last_write == "shares the fsync":
        with Queue.open(crashed) as reopened:
            assert (len(reopened.list()), reopened.data("family").get(b"key")) == (1, b"v" * 1000)
    else:
        with pytest.raises(CorruptionError, match=wal(crashed).name):
            Queue.open(crashed)


@pytest.mark.quick
@pytest.mark.parametrize("reopens", [False, True])
def test_failed_fsync_acknowledges_nothing(run_with_disk_faults, reopens):
    program = f"""
def report(call):
    try:
        call()
        emit("ok")
    except StorageError as error:
        emit(error.outcome)
def enqueue():
    queue.enqueue(ACME, "x", idempotency_key="key")
queue.snapshot(PATH + ".snapshot")  # empties the memtables, so that no flush syncs the WAL
queue._engine.defer_sync()
enqueue()
set_faults(sync=errno.EIO)
other = threading.Thread(target=report, args=[enqueue])
other.start()
other.join()
set_faults()
if {reopens}:
    queue.reopen()
report(queue._engine.sync_deferred)
queue._engine.defer_sync()
assert acknowledged <= stored_kinds()
report(queue._engine.sync_deferred)
queue.reopen()
report(enqueue)
"""
    assert run_with_disk_faults(program, "sync") == ["unknown", "unknown", "ok", "ok"]


def test_failed_background_fsync_is_reported(run_with_disk_faults):
    program = """
queue.snapshot(PATH + ".snapshot")  # empties the memtables, so that no flush syncs the WAL
queue._engine.defer_sync()
queue.enqueue(ACME, "x")
set_faults(sync=errno.EIO)
reader, writer = os.pipe()
writes = queue._engine.start_sync(writer)
os.read(reader, 1)
set_faults()
try:
    queue._engine.sync_deferred(writes)
except StorageError as error:
    emit(error.outcome)
"""
    assert run_with_disk_faults(program, "sync") == ["unknown"]
