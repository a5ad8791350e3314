"""Disk faults: writes raise errors, reads keep working, and writes resume when the disk recovers."""

from __future__ import annotations

import errno

import pytest

FAULTS = [
    ("write", errno.ENOSPC),
    ("write", errno.EIO),
    ("write", errno.EDQUOT),
    ("sync", errno.EIO),
    ("open", errno.EROFS),
    ("open", errno.EMFILE),
]


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.parametrize(("fault", "error_code"), FAULTS, ids=[f"{fault} {errno.errorcode[n]}" for fault, n in FAULTS])
def test_disk_fault_fails_writes_allows_reads_and_recovers(run_with_disk_faults, fault, error_code, durability):
    run_with_disk_faults(
        """
fault, error_code = sys.argv[3], int(sys.argv[4])
set_faults(**{fault: error_code})
errors = []
for n in range(3000):
    try:
        queue.enqueue(ACME, f"during{n}", b"p" * 300)
        acknowledged.add(f"during{n}")
    except StorageError as error:
        assert isinstance(error, StorageFull) == (error_code in (errno.ENOSPC, errno.EDQUOT)), error
        assert not isinstance(error, CorruptionError), error
        if error.outcome == "unknown":
            unknown.add(f"during{n}")
        errors.append(error)
        if len(errors) >= 3:
            break
    if n % 100 == 0 and config.durability != "sync":
        try:
            queue.flush()
        except StorageError:
            pass
assert len(errors) == 3 or (fault, config.durability) == ("sync", "os"), errors
assert acknowledged <= stored_kinds() <= acknowledged | unknown
assert queue.lease_next(ACME, "none", worker_id="w") is None
deadline = time.monotonic() + 1.2
while time.monotonic() < deadline:  # long enough for an automatic reopen, which fails
    try:
        queue.enqueue(ACME, "again")
        acknowledged.add("again")
    except StorageError as error:
        if error.outcome == "unknown":
            unknown.add("again")
    assert acknowledged <= stored_kinds() <= acknowledged | unknown
set_faults()
assert enqueue_with_retry("after") < 30
acknowledged.add("after")
assert acknowledged <= stored_kinds() <= acknowledged | unknown
queue.close()
with Queue.open(PATH) as queue:
    assert acknowledged <= stored_kinds() <= acknowledged | unknown
    emit("done")
""",
        durability,
        fault,
        error_code,
    )


@pytest.mark.quick
def test_reopen_resumes_writes_and_keeps_owner_lock(run_with_disk_faults):
    run_with_disk_faults(
        """
import subprocess, threading
lease = queue.lease_next(ACME, worker_id="w")
set_faults(write=errno.ENOSPC)
for call in (lambda: queue.enqueue(ACME, "x"), lambda: queue.complete(lease), queue.reopen):
    try:
        call()
    except StorageError as error:
        emit(type(error).__name__, error.outcome)
    else:
        raise AssertionError("the call succeeded on a full disk")
assert queue.get(ACME, lease.job_id).state == JobState.LEASED
set_faults()
waiter = threading.Thread(target=lambda: emit(queue.lease_next(ACME, "late", worker_id="v", wait_secs=20).kind))
waiter.start()
queue.reopen()
try:
    Queue.open(PATH)
except StoreLocked as error:
    assert error.pid == os.getpid()
else:
    raise AssertionError("the directory was opened twice")
assert queue.complete(lease).state == JobState.COMPLETED
queue.enqueue(ACME, "late")
waiter.join()
queue.close()
for call in (queue.reopen, queue.flush):
    try:
        call()
    except StoreClosed:
        emit("closed")
""",
        "sync",
    )


@pytest.mark.parametrize("durability", ["group", "os"])
def test_failed_per_call_sync_has_unknown_outcome(run_with_disk_faults, durability):
    assert run_with_disk_faults(
        """
queue.close()
# A new queue has no background flush or fsync that could fail first and get the call rejected.
queue = Queue.open(f"{PATH}-idle", QueueConfig(durability=config.durability, group_sync_ms=60_000))
queue.enqueue(ACME, "x")
lease = queue.lease_next(ACME, worker_id="w")
set_faults(sync=errno.EIO)
try:
    queue.complete(lease, durability="sync")
except StorageError as error:
    emit(error.outcome)
set_faults()
queue.reopen()
queue.close()
""",
        durability,
    ) == ["unknown"]


@pytest.mark.quick
@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_open_during_disk_fault_fails_without_data_loss(run_with_disk_faults, durability):
    run_with_disk_faults(
        """
queue.close()
for fault in ({"write": errno.ENOSPC}, {"write": errno.EIO}, {"sync": errno.EIO}, {"open": errno.EMFILE},
             {"open": errno.EROFS}):
    set_faults(**fault)
    try:
        Queue.open(PATH, config).close()
    except StorageError as error:
        assert not isinstance(error, CorruptionError), error
    else:
        raise AssertionError(f"opened with {fault}")
    set_faults()
    with Queue.open(PATH, config) as queue:
        assert stored_kinds() == acknowledged
""",
        durability,
    )


@pytest.mark.parametrize("durability", ["group", "os"])
def test_fsync_concurrent_with_failed_write_does_not_crash(run_with_disk_faults, durability):
    run_with_disk_faults(
        """
import threading
stop = threading.Event()
def flush():
    while not stop.is_set():
        try:
            queue.flush()
        except StorageError as error:
            assert error.outcome in ("none", "unknown")
flushers = [threading.Thread(target=flush) for _ in range(2)]
[thread.start() for thread in flushers]
for n in range(40):
    set_faults(write=errno.EIO)
    try:
        queue.enqueue(ACME, f"during{n}")
    except StorageError as error:
        unknown.add(f"during{n}")
    set_faults()
    queue.reopen()
    queue.enqueue(ACME, f"after{n}")
    acknowledged.add(f"after{n}")
stop.set()
[thread.join() for thread in flushers]
queue.close()
with Queue.open(PATH) as queue:
    assert acknowledged <= stored_kinds() <= acknowledged | unknown
""",
        durability,
    )


def test_lease_keeper_triggers_recovery_and_keeps_leases(run_with_disk_faults):
    run_with_disk_faults(
        """
queue.enqueue_many(ACME, [JobSpec("kept")] * 50)
leases = queue.lease_many(ACME, 50, "kept", worker_id="w", lease_ttl_secs=0.3)
keeper = queue.keeper()
holds = keeper.hold(leases)
earliest_deadline = lambda: min(queue.find(lease.job_id).lease_deadline for lease in leases)
set_faults(write=errno.ENOSPC)
assert keeper.wait(1) == []
assert earliest_deadline() < time.time_ns() // 1000  # renewals have been failing
set_faults()
while earliest_deadline() < time.time_ns() // 1000:  # the lease keeper is the only writer
    threading.Event().wait(0.01)
assert {hold.over for hold in holds} == {None}
assert all(isinstance(job, type(leases[0])) for job in queue.complete_many(leases))
queue.close()
""",
        "group",
    )


@pytest.mark.parametrize("error_code", [errno.EDQUOT, errno.ENOSPC], ids=errno.errorcode.get)
@pytest.mark.parametrize("durability", ["sync", "group", "os"])
def test_later_errors_report_first_cause_until_recovery(run_with_disk_faults, error_code, durability):
    run_with_disk_faults(
        """
assert queue.failure is None
lease = queue.lease_next(ACME, worker_id="w")
set_faults(write=int(sys.argv[3]))
def catch_error(call):
    try:
        call()
    except StorageError as error:
        return error
while (first := catch_error(lambda: queue.enqueue(ACME, "filling", b"p" * 300))) is None:
    pass
assert type(first) is StorageFull
cause = queue.failure  # names the WAL, or another file if a background flush failed first
assert all(text.endswith(os.strerror(int(sys.argv[3]))) for text in (cause, str(first))), (cause, first)
calls = [lambda: queue.enqueue(ACME, "x"), lambda: queue.enqueue_many(ACME, [JobSpec("x")], atomic=True),
         lambda: queue.complete(lease), lambda: queue.extend(lease), queue.reap_expired, queue.flush]
if config.durability == "sync":
    calls.remove(queue.flush)  # a no-op in this mode
deadline = time.monotonic() + 1.5  # long enough for an automatic reopen
messages = set()
while time.monotonic() < deadline:
    for call in calls:
        later = catch_error(call)
        if later is None:
            assert call == queue.reap_expired, call  # no lease has expired, so it does not write
            continue
        assert (type(later), later.outcome) == (StorageFull, "none"), later
        messages.add(str(later))
[message] = messages
assert message.endswith(f": {cause}"), (message, cause)
assert queue.failure == cause, (queue.failure, cause)
assert queue.find(lease.job_id).state == JobState.LEASED
set_faults()
assert enqueue_with_retry("after") < 30
assert queue.failure is None
assert queue.complete(lease).state == JobState.COMPLETED
queue.close()
""",
        durability,
        error_code,
    )


@pytest.mark.parametrize("fault", ["write", "sync"])
@pytest.mark.parametrize("writes", [1, 2])
def test_failed_finish_many_is_reported_and_can_be_repeated(run_with_disk_faults, fault, writes):
    run_with_disk_faults(
        """
if sys.argv[4] == "2":
    queue.set_limit("two", running=2)
done, failed = queue.lease_many(ACME, 2, worker_id="w")
def finish():
    return queue.finish_many([done], [b"r" * 5000], [(failed, "no")], n=2, worker_id="w")
def states():
    return [queue.find(job.job_id).state.name for job in (done, failed)]
set_faults(**{sys.argv[3]: errno.ENOSPC})
try:
    finish()
except StorageFull as error:
    outcome = error.outcome
set_faults()
queue.reopen()
if states() == ["LEASED"] * 2:
    assert queue.counts()[JobState.LEASED] == 2
    assert len(finish()[1]) == 2
else:
    assert outcome == "unknown"
    assert [type(each) for each in finish()[0]] == [LeaseConflict] * 2
assert (states(), queue.find(done.job_id).result) == (["COMPLETED", "PENDING"], b"r" * 5000)
assert outcome in ("none", "unknown") and not queue.fsck().findings
""",
        "sync",
        fault,
        writes,
    )
