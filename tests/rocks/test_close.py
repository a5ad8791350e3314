"""Closing a queue shuts it down cleanly and unlocks its directory, despite active threads and live records."""

from __future__ import annotations

import gc
import threading

import pytest
from queue_operations import ACME, operations

from telha_queue.config import QueueConfig
from telha_queue.engines.rocks import RocksEngine
from telha_queue.errors import StoreClosed, StoreLocked
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.selection import scaled

OS_CONFIG = QueueConfig(durability="os")
LARGE_VALUE = b"x" * 5000
TIMEOUT_SECS = 60


@pytest.fixture
def queue(path):
    with Queue.open(path, OS_CONFIG) as queue:
        yield queue


OPERATIONS = sorted(operations(None, None))


@pytest.fixture
def lease(queue):
    queue.enqueue(ACME, "large", LARGE_VALUE)
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("operation", OPERATIONS)
def test_operation_after_close_raises_store_closed(queue, lease, operation):
    queue.close()
    with pytest.raises(StoreClosed):
        operations(queue, lease)[operation]()


@pytest.mark.quick
def test_loaded_record_fields_are_readable_after_close(queue):
    queue.enqueue(ACME, "small", b"small")
    small = queue.lease_next(ACME, worker_id="w")
    large = queue.enqueue(ACME, "large", LARGE_VALUE)
    assert large.payload == LARGE_VALUE
    queue.close()
    assert small.payload == b"small"
    assert large.payload == LARGE_VALUE
    assert [event.transition for event in small.events] == ["enqueued", "leased"]


@pytest.mark.quick
def test_close_is_idempotent(queue):
    queue.close()
    queue.close()
    with queue:
        pass


@pytest.mark.quick
def test_reaper_started_after_close_exits(queue):
    queue.close()
    reaper = queue.start_reaper()
    assert not reaper.wait_pass(beyond=0, timeout_secs=TIMEOUT_SECS)
    queue.close()


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_close_raises_only_store_closed_in_active_threads(path, run_concurrently, durability):
    for n in range(5):
        queue = Queue.open(path.with_name(f"queue{n}"), QueueConfig(durability=durability, memtable_bytes=65536))
        queue.enqueue_many(ACME, [JobSpec("x", LARGE_VALUE)] * 50)
        lease = queue.lease_next(ACME, worker_id="w")
        barrier = threading.Barrier(17)

        def work(operation, queue=queue, lease=lease, barrier=barrier):
            barrier.wait(TIMEOUT_SECS)
            try:
                while True:
                    _run_operation(queue, lease, operation)
            except StoreClosed:
                return operation

        def close(queue=queue, barrier=barrier):
            barrier.wait(TIMEOUT_SECS)
            for _ in range(20):
                queue.counts()
            queue.close()

        workload = [
            *["enqueue", "work", "payload", "list", "reap_expired", "extend"] * 2,
            "counts",
            "get",
            "scopes",
            "any",
        ]
        assert (
            run_concurrently(close, *[lambda operation=operation: work(operation) for operation in workload])[1:]
            == workload
        )


def _run_operation(queue, lease, operation):
    if operation == "work":
        leased = queue.lease_next(ACME, worker_id="w")
        if leased is not None:
            queue.complete(leased)
    elif operation == "payload":
        assert queue.get(ACME, lease.job_id).payload == LARGE_VALUE
    elif operation == "any":
        queue.lease_next_any("no such kind", worker_id="w", wait_secs=0.001)
    else:
        operations(queue, lease)[operation]()


def test_close_wakes_waiters(queue, run_concurrently):
    barrier = threading.Barrier(9)

    def wait(scope):
        barrier.wait(TIMEOUT_SECS)
        if scope is None:
            with pytest.raises(StoreClosed):
                queue.lease_next_any("nothing", worker_id="w", wait_secs=3600)
        else:
            with pytest.raises(StoreClosed):
                queue.lease_many(scope, 5, worker_id="w", wait_secs=3600)

    def close():
        barrier.wait(TIMEOUT_SECS)
        while not queue._engine.ready_ticket(ACME.key):  # the enqueue also gives the other threads time to block
            queue.enqueue(ACME, "delayed", delay_secs=3600)
        queue.close()

    run_concurrently(close, *[lambda scope=scope: wait(scope) for scope in [ACME, Scope.SYSTEM, None, ACME] * 2])


def test_directory_is_unlocked_when_any_concurrent_close_returns(path, run_concurrently):
    for _ in range(scaled(10)):
        queue = Queue.open(path, QueueConfig(durability="os", memtable_bytes=65536))
        queue.enqueue_many(ACME, [JobSpec("x", LARGE_VALUE)] * 20)
        reopen_lock = threading.Lock()

        def close(queue=queue, reopen_lock=reopen_lock):
            queue.close()
            with reopen_lock, Queue.open(path, OS_CONFIG) as reopened:  # raises StoreLocked if close returned early
                return reopened.counts()[JobState.PENDING]

        assert len(set(run_concurrently(*[close] * 4))) == 1


def test_concurrent_close_with_running_reaper(path, run_concurrently):
    for _ in range(scaled(10)):
        queue = Queue.open(path, QueueConfig(durability="os", reaper_interval_secs=0.001))
        queue.start_reaper()
        run_concurrently(*[queue.close] * 8)
        with pytest.raises(StoreClosed):
            queue.counts()


@pytest.mark.linux(tool="/proc")
def test_close_does_not_wait_for_group_sync_interval(run_child):
    program = """
def thread_ids():
    return set(os.listdir("/proc/self/task"))
def open_new(name, durability):
    return Queue.open(f"{PATH}-{name}", QueueConfig(durability=durability, group_sync_ms=60_000))
with open_new("first", "os"):
    baseline = thread_ids()  # includes RocksDB's background threads, and others that are still exiting
for n in range(50):
    with open_new(n, "group") as queue:
        assert thread_ids() - baseline
        queue.enqueue(ACME, "x")
"""
    run_child(program)


def test_garbage_collected_queue_unlocks_directory(path):
    for n in range(5):
        queue = Queue.open(path, OS_CONFIG)
        queue.enqueue(ACME, "x")
        cycle = [queue]
        cycle.append(cycle)
        del queue, cycle
        gc.collect()
        with Queue.open(path, OS_CONFIG) as queue:
            assert queue.counts()[JobState.PENDING] == n + 1


def test_record_loads_payload_after_queue_is_garbage_collected(path):
    record = Queue.open(path, OS_CONFIG).enqueue(ACME, "large", LARGE_VALUE)
    gc.collect()
    assert record.payload == LARGE_VALUE
    del record
    gc.collect()
    Queue.open(path, OS_CONFIG).close()


def test_engine_rejects_second_init_and_keeps_lock(path):
    engine = RocksEngine.open(path, OS_CONFIG)
    with pytest.raises(Exception, match="already"):
        engine.__init__(bytes(path), bytes(path / "telha.lock"), OS_CONFIG)
    with pytest.raises(StoreLocked):
        RocksEngine.open(path, OS_CONFIG)
    engine.close()
    Queue.open(path, OS_CONFIG).close()


def test_uninitialized_engine_does_not_crash(run_child):
    program = """
from telha_queue.engines.rocks import RocksEngine
class UninitializedEngine(RocksEngine):
    def __init__(self):
        pass
engine = UninitializedEngine()
operations = [engine.scopes, engine.wake, engine.last_seen_us, engine.close, lambda: engine.counts(None, None)]
operations += [lambda: engine.purge_many(bytes(32), [bytes(16)]), engine.archived_estimate]
operations += [lambda: engine.reap_expired(0)]
for operation in operations:
    try:
        operation()
    except StorageError:
        pass
"""
    run_child(program)


@pytest.mark.quick
def test_state_is_unchanged_by_repeated_reopen(path, clock, rows):
    queue = Queue.open(path, OS_CONFIG, clock)
    for n in range(60):
        queue.enqueue(
            ACME, f"kind:{n % 3}", LARGE_VALUE if n % 10 == 0 else b"p", priority=n % 4, idempotency_key=str(n)
        )
    for n in range(25):
        lease = queue.lease_next(ACME, worker_id=f"w{n}")
        (queue.complete, lambda job: queue.fail(job, "e"), lambda job: queue.fail(job, "e", retryable=False), id)[
            n % 4
        ](lease)
    clock.advance(secs=301)
    queue.reap_expired()
    leased = queue.lease_many(ACME, 5, worker_id="holder")
    before = rows(queue), queue.counts(), queue.scopes()
    for _ in range(scaled(20)):
        queue.close()
        queue = Queue.open(path, OS_CONFIG, clock)
        assert (rows(queue), queue.counts(), queue.scopes()) == before
    assert all(queue.complete(lease).state == JobState.COMPLETED for lease in leased)
    queue.close()
