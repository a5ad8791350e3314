"""Results are compressed unless neither the new nor the stored ones shrink."""

from __future__ import annotations

import errno
import re
from concurrent.futures import ThreadPoolExecutor
from itertools import cycle, islice
from random import Random

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope, restore
from tests.rocks.conftest import COLUMN_FAMILIES

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", memtable_bytes=4 << 20)
RESULT_BYTES = 32 << 10
PER_MIB = (1 << 20) // RESULT_BYTES
NOISE = Random(0).randbytes(RESULT_BYTES)
TEXT = (b"The quick brown fox jumps over the lazy dog. " * 1000)[:RESULT_BYTES]


def store(queue, pattern, mib):
    """Complete jobs with results that repeat `pattern`. Returns the results by job id."""
    results, stored = cycle(pattern), {}
    for _ in range(mib):
        queue.enqueue_many(ACME, [JobSpec("x")] * PER_MIB)
        leases = queue.lease_many(ACME, PER_MIB, worker_id="w")
        batch = [*islice(results, len(leases))]
        queue.finish_many(leases, batch)
        stored.update(zip((lease.job_id for lease in leases), batch, strict=True))
    return stored


def is_compressing(path):
    """Read the setting from RocksDB's newest OPTIONS file."""
    section = max(path.glob("OPTIONS-*")).read_text().partition('[CFOptions "results"]')[2]
    return re.search(r"^ *compression=(\w+)", section, re.MULTILINE)[1] != "kNoCompression"


def stored_mib(path):
    with Queue.open(path, CONFIG) as queue:  # opening flushes the memtables
        family = COLUMN_FAMILIES.index("results")
        return queue._engine.read_property(family, b"rocksdb.live-sst-files-size") / (1 << 20)


def assert_intact(path, results):
    with Queue.open(path, CONFIG) as queue:
        assert all(queue.get(ACME, job_id).result == result for job_id, result in results.items())


def test_compression_stops_for_noise_and_resumes_for_text(path):
    with Queue.open(path, CONFIG) as queue:
        results = store(queue, [NOISE], 5)
        assert not is_compressing(path)
        results |= store(queue, [TEXT], 1)
        assert is_compressing(path)
        results |= store(queue, [TEXT], 5)
    assert stored_mib(path) < 6
    assert_intact(path, results)


@pytest.mark.parametrize("reopens", [False, True])
def test_stored_text_keeps_compression_on(path, reopens):
    """A compaction would otherwise expand it."""
    with Queue.open(path, CONFIG) as queue:
        store(queue, [TEXT], 2)
        if not reopens:
            store(queue, [NOISE], 12)
            assert is_compressing(path)
    if reopens:
        with Queue.open(path, CONFIG) as queue:
            store(queue, [NOISE], 12)
            assert is_compressing(path)


@pytest.mark.quick
def test_unflushed_text_keeps_compression_on(path):
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        store(queue, [TEXT], 1)
        store(queue, [NOISE], 10)
        assert is_compressing(path)


@pytest.mark.parametrize("pattern", [[NOISE, TEXT], [TEXT, NOISE]], ids=["even", "odd"])
def test_alternating_results_are_compressed(path, pattern):
    with Queue.open(path, CONFIG) as queue:
        store(queue, pattern, 12)
    assert stored_mib(path) < 6.3


def test_large_result_that_starts_with_noise_is_compressed(path):
    with Queue.open(path, CONFIG) as queue:
        store(queue, [NOISE + 4 * TEXT], 2)
    assert stored_mib(path) < 2.2


def test_open_starts_with_compression(path):
    with Queue.open(path, CONFIG) as queue:
        store(queue, [NOISE], 5)
        assert not is_compressing(path)
    with Queue.open(path, CONFIG):
        assert is_compressing(path)


@pytest.mark.parametrize("durability", ["os", "group", "sync"])
def test_change_beside_other_writers_and_snapshots(path, durability):
    with Queue.open(path, QueueConfig(durability=durability)) as queue, ThreadPoolExecutor(3) as threads:
        writers = [threads.submit(store, queue, [NOISE], 2) for _ in range(3)]
        queue.snapshot(path.with_name("during"))
        results = {job_id: result for writer in writers for job_id, result in writer.result().items()}
        results |= store(queue, [NOISE], 4)
        assert not is_compressing(path)
        queue.snapshot(path.with_name("after"))
    restore(path.with_name("during"), path.with_name("partial"))
    restore(path.with_name("after"), path.with_name("whole"))
    assert_intact(path.with_name("whole"), results)


@pytest.mark.parametrize("durability", ["sync", "os"])
@pytest.mark.parametrize(("fault", "code"), [("write", errno.ENOSPC), ("sync", errno.EIO), ("open", errno.EMFILE)])
def test_disk_fault_during_a_change_loses_nothing(run_with_disk_faults, path, durability, fault, code):
    program = """
results = {}
def finish(values, **faults):
    queue.enqueue_many(ACME, [JobSpec("x")] * len(values))
    leases = queue.lease_many(ACME, len(values), worker_id="w")
    set_faults(**faults)
    try:
        queue.finish_many(leases, values)
        results.update(zip((lease.job_id for lease in leases), values))
    except StorageError:
        assert faults
    set_faults()
finish([os.urandom(1 << 15)] * 160)
finish([bytes(1 << 15)] * 32, **{sys.argv[3]: int(sys.argv[4])})
if queue.failure:
    queue.reopen()
finish([bytes(1 << 15)] * 160)
queue.close()
with Queue.open(PATH, config) as queue:
    assert all(queue.get(ACME, job_id).result == result for job_id, result in results.items())
"""
    run_with_disk_faults(program, durability, fault, code)
    assert stored_mib(path) < 6
