"""No call reports a deferred write whose WAL write or fsync has failed, although its rows were visible."""

from __future__ import annotations

import pytest

PROGRAM = """
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from telha_queue import Unique
from tests.torture.crash.observer import run_deferred
queue.close()
queue = Queue.open(PATH)  # with large memtables, so that no flush syncs the WAL
queue.keep_changes(1000)
other_thread = ThreadPoolExecutor(1)
def defer_write():
    "Complete a job, enqueue another and store a row, without an fsync, and then break the disk."
    global lease, after, unique
    queue.enqueue(ACME, "old")
    lease = queue.lease_next(ACME, "old", worker_id="w")
    after = queue.changes(after=0, limit=1000).after
    unique = Unique(lease.job_id.hex, on_conflict="raise")
    queue._engine.defer_sync()
    with queue.transaction() as tx:
        tx.complete(lease, result=bytes(5000))
        tx.enqueue(ACME, "new", unique=unique, idempotency_key=unique.key)
        tx.put("rows", b"key", b"value")
    set_faults(**{sys.argv[3]: errno.EIO})
def raises(error, call):
    try:
        call()
    except error:
        return True
    return False
SHOWS_WRITE = {
    "get": lambda: queue.get(ACME, lease.job_id).state == JobState.COMPLETED,
    "list": lambda: bool(queue.list(ACME, kinds="new")),
    "newest": lambda: bool(queue.list(ACME, state=JobState.COMPLETED, newest=True)),
    "counts": lambda: queue.counts()[JobState.COMPLETED] > 0,
    "data": lambda: queue.data("rows").get(b"key") is not None,
    "result": lambda: not raises(CorruptRecord, lambda: queue._engine.load_result(lease.job_id.bytes)),
    "changes": lambda: queue.changes(after=after).after > after,
    "duplicate": lambda: not queue.enqueue(ACME, "new", idempotency_key=unique.key).is_new,
    "idempotency": lambda: raises(IdempotencyConflict, lambda: queue.enqueue(ACME, "x", idempotency_key=unique.key)),
    "unique": lambda: raises(UniqueConflict, lambda: queue.enqueue(ACME, "x", unique=unique)),
    "lease": lambda: raises(LeaseConflict, lambda: queue.complete(lease)),
    "cancel": lambda: raises(InvalidTransition, lambda: queue.cancel(ACME, lease.job_id)),
}
def answer(call):
    try:
        return "shown" if call() else "absent"
    except StorageError as error:
        return error.outcome
"""
READS, WRITES = 7, 5


@pytest.mark.quick
@pytest.mark.parametrize("fault", ["sync", "write"])
def test_later_calls_see_only_durable_writes(run_with_disk_faults, fault):
    """After a failed fsync, the WAL's page cache still holds the write."""
    program = """
defer_write()
assert raises(StorageError, queue._engine.sync_deferred)
for call in SHOWS_WRITE.values():
    emit(answer(call), answer(lambda: run_deferred(queue, call)))
assert acknowledged <= stored_kinds()
set_faults()
enqueue_with_retry("after")
"""
    answers = run_with_disk_faults(PROGRAM + program, "sync", fault)
    assert answers == ["absent absent"] * READS + ["none none"] * WRITES


@pytest.mark.parametrize("defers", [False, True])
def test_call_fails_with_the_write_that_it_has_read(run_with_disk_faults, defers):
    program = f"""
for call in SHOWS_WRITE.values():
    defer_write()
    emit(other_thread.submit(answer, (lambda: run_deferred(queue, call)) if {defers} else call).result())
    assert raises(StorageError, queue._engine.sync_deferred)
    set_faults()
    queue.reopen()
    assert other_thread.submit(answer, SHOWS_WRITE["get"]).result() == "absent"
"""
    assert run_with_disk_faults(PROGRAM + program, "sync", "write") == ["unknown"] * (READS + WRITES)


def test_read_only_store_hides_a_write_whose_own_fsync_failed(run_with_disk_faults):
    program = """
set_faults(sync=errno.EIO)
for call in (lambda: queue.enqueue(ACME, "new"), queue.reopen, queue.reopen, SHOWS_WRITE["list"]):
    emit(answer(call))
set_faults()
queue.reopen()
emit(answer(SHOWS_WRITE["list"]))
"""
    assert run_with_disk_faults(PROGRAM + program, "sync") == ["unknown", "none", "none", "absent", "shown"]


def test_wait_continues_after_a_lost_completion(run_with_disk_faults):
    program = """
defer_write()
emit(other_thread.submit(queue.wait, ACME, lease.job_id, timeout_secs=0).exception().state)
"""
    assert run_with_disk_faults(PROGRAM + program, "sync", "write") == ["leased"]


def test_no_write_follows_a_lost_one_of_the_same_thread(run_with_disk_faults):
    """The receipt of a call's second write would vouch for its first."""
    program = """
defer_write()
emit(other_thread.submit(answer, SHOWS_WRITE["get"]).result())
set_faults()
queue.reopen()
emit(answer(lambda: queue.enqueue(ACME, "new")), answer(queue._engine.sync_deferred))
emit(answer(SHOWS_WRITE["list"]), queue.failure)
"""
    assert run_with_disk_faults(PROGRAM + program, "sync", "write") == ["unknown", "unknown unknown", "absent None"]
