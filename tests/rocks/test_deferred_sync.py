"""In mode `sync`, one thread's writes can share an fsync without weakening durability or corruption detection."""

from __future__ import annotations

import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from sync_mark import read_sync_mark

from telha_queue import Queue, Scope
from telha_queue.errors import CorruptionError
from tests.torture import trace
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.shim import Shim

ACME = Scope.named("acme")
BLOCK_BYTES = 32 * 1024


def wal(path: Path) -> Path:
    return max(path.glob("*.log"))


def is_synced(path: Path) -> bool:
    while True:
        try:
            return read_sync_mark(path).files[wal(path).name] == wal(path).stat().st_size
        except AssertionError:  # read during a periodic update
            continue


@pytest.fixture
def queue(path):
    """A queue with one durable job, on which this thread defers its fsyncs."""
    with Queue.open(path) as opened:
        opened.enqueue(ACME, "durable")
        engine = opened._engine
        engine.defer_sync()
        yield opened
        engine.sync_deferred()


def test_writes_share_one_fsync(queue, path):
    queue.enqueue(ACME, "x")
    queue.complete(queue.lease_next(ACME, "x", worker_id="w"))
    assert not is_synced(path)
    queue._engine.sync_deferred()
    assert is_synced(path)
    queue.enqueue(ACME, "x")
    assert is_synced(path)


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
    assert is_synced(path)


def test_closing_makes_deferred_writes_durable(queue, path):
    queue.enqueue(ACME, "x")
    queue.close()
    assert is_synced(path)


@pytest.mark.parametrize("head_bytes", [0, 13, 100])
@pytest.mark.parametrize("was_synced", [False, True])
def test_damage_is_a_torn_write_only_within_the_last_fsync(queue, path, was_synced, head_bytes):
    """Power fails before the sync mark is fsynced. The last batch has only `head_bytes` in its first block."""

    def put(size):
        before = wal(path).stat().st_size
        with queue.transaction() as tx:
            tx.put("family", b"key", b"v" * size)
        return wal(path).stat().st_size - before - size

    earlier, crashed = path.with_name("earlier"), path.with_name("crashed")
    copy_live_directory(path, earlier)
    put(20_000)
    overhead = put(1000)
    put(BLOCK_BYTES - 7 - head_bytes - overhead - wal(path).stat().st_size)
    assert wal(path).stat().st_size == BLOCK_BYTES - 7 - head_bytes
    if was_synced:
        queue._engine.sync_deferred()
    put(1000)
    copy_live_directory(path, crashed)
    (earlier / "telha.mark").replace(crashed / "telha.mark")
    with wal(crashed).open("r+b") as file:
        file.seek(4096)
        file.write(bytes(4096))
    if was_synced:
        with pytest.raises(CorruptionError, match=wal(crashed).name):
            Queue.open(crashed)
    else:
        with Queue.open(crashed) as reopened:
            assert (len(reopened.list()), reopened.data("family").get(b"key")) == (1, None)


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
