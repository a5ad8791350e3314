"""Transactions, the enqueues and bulk updates built on them, and reads of application data.

An enqueue must lock its dependencies and the owners of its idempotency and unique keys. A retry must lock the current
owner of its unique key. To avoid deadlock, a transaction locks all keys first and then all jobs at once, so it never
waits for a lock while it holds a job's lock.
"""

from libc.stdint cimport int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport LOCK_NONE, LOCK_OTHER, JobId, List, MutexLock, Outcome, PendingChanges, lock_id_of
from ops.admission cimport Admission, count_updates, may_need_admission
from ops.enqueue cimport stage_new_jobs
from ops.new_job cimport NewJobView, collect_dependencies, collect_idempotency_rows, collect_unique_rows
from ops.unique cimport encode_unique_row, records_unique_key
from ops.update cimport JobUpdate, find_leased, free_reserved_slots, stage_updates, update_jobs
from record.command cimport RETRY, Command
from record.fences cimport abridged_row, is_fence
from record.keys cimport JOB_ID_BYTES, PENDING, key_state
from record.record cimport Bytes, RecordView, Row, is_nil
from storage.rocksdb cimport PinnableSlice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, CODE_STORAGE, DATA, IDEMPOTENCY, UNIQUE, ColumnFamily, Status
from store.lookup cimport find_row, get_job, get_value
from store.notify cimport notify_enqueued, notify_updated
from store.receipts cimport TRANSACT_RECEIPT, is_replay, put_receipt, replay
from store.store cimport CallGuard, Store, decode_row, reset_thread_batch, slice_of, slice_of_bytes, thread_repeats


# The new jobs of one scope: Transaction.jobs[first:first + count].
cdef struct JobGroup:
    const char* scope
    size_t first
    size_t count


# A write of application data. A nil value deletes the key.
cdef struct DataWrite:
    Bytes key
    Bytes value


cdef struct Transaction:
    const JobUpdate* updates
    size_t updates_count
    const NewJobView* jobs
    const JobGroup* groups
    size_t groups_count
    const DataWrite* puts
    size_t puts_count
    bint atomic  # if false, a per-job error affects only that job's outcome


cdef inline Status transact(
    Store* store, const Transaction* txn, int64_t now_us, List[Outcome]* updated, List[List[Outcome]]* enqueued
) noexcept nogil:
    """Commit a transaction in one write. `updated` gets an outcome per update, and `enqueued` a list per job group.

    With `atomic`, any rejection prevents the write. The cause is the first failed outcome in `updated` or, if a new job
    failed, the last outcome of the last non-empty list in `enqueued`.
    """
    cdef CallGuard guard
    cdef Admission admission
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[List[string]] row_keys
    cdef List[string] unique_rows
    cdef PendingChanges pending
    cdef List[JobId] key_locks
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef size_t i
    cdef size_t j
    cdef uint64_t start_version = store.cache_version.load()
    cdef bint has_duplicate_keys = False
    cdef bint has_duplicate_jobs
    cdef bint is_accepted = False
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        return _replay_transaction(txn, updated, enqueued)
    store.advance_time(now_us)
    if txn.groups_count > 0 and may_need_admission(store):
        status = admission.begin(store)
        if not status.ok():
            return status
    for i in range(txn.groups_count):
        collect_idempotency_rows(
            txn.groups[i].scope, txn.jobs + txn.groups[i].first, txn.groups[i].count, row_keys.add()
        )
        for j in range(row_keys.at(i).size()):
            key_locks.add()[0] = lock_id_of(row_keys.at(i).at(j)[0])
        collect_unique_rows(txn.groups[i].scope, txn.jobs + txn.groups[i].first, txn.groups[i].count, &unique_rows)
        collect_dependencies(txn.jobs + txn.groups[i].first, txn.groups[i].count, &ids)
    _collect_updated_unique_rows(store, txn, &unique_rows)
    for i in range(unique_rows.size()):
        key_locks.add()[0] = lock_id_of(unique_rows.at(i)[0])
    if key_locks.size() > 0:
        lock = MutexLock(store.mutex)
        has_duplicate_keys = store.locks.acquire_all(lock, key_locks.items()) < key_locks.size()
        lock.unlock()
    for i in range(txn.updates_count):
        ids.add()[0] = JobId(txn.updates[i].job_id)
    for i in range(row_keys.size()):
        if status.ok():
            status = _collect_key_owners(store, IDEMPOTENCY, row_keys.at(i), &ids)
    if status.ok():
        status = _collect_key_owners(store, UNIQUE, &unique_rows, &ids)
    updated.resize(txn.updates_count)
    lock = MutexLock(store.mutex)
    has_duplicate_jobs = store.locks.acquire_all(lock, ids.items()) < ids.size()
    for i in range(txn.updates_count):
        updated.at(i).row = find_leased(store, &txn.updates[i])
    if store.scheduler.may_have_reserved_slots():
        free_reserved_slots(store, txn.updates, txn.updates_count)
    lock.unlock()
    if status.ok():
        pending.updated, pending.has_duplicates = updated, has_duplicate_keys
        is_accepted = stage_updates(
            store, txn.updates, txn.updates_count, has_duplicate_jobs, txn.atomic, now_us, batch, &pending, updated
        ) or not txn.atomic
    if status.ok() and has_duplicate_jobs:
        status = thread_repeats().status()
    if is_accepted and status.ok() and admission.is_active():
        status = count_updates(store, &pending, &admission)
    if is_accepted and status.ok():
        status = _stage_groups(store, txn, &row_keys, has_duplicate_keys, &pending, &admission, now_us, batch, enqueued)
        _stage_data(store, txn, batch)
        _abridge_fences(txn, updated)
    if admission.is_active():
        admission.end_staging(status.ok() and is_accepted)
    if status.ok() and is_accepted and batch.Count() > 0:
        if pending.side_effects.size() > 0:
            _lock_side_effects(store, &pending, &ids)
        put_receipt(store, batch, TRANSACT_RECEIPT, updated, enqueued)
        status = store.commit(batch)
    is_accepted = is_accepted and status.ok()
    lock.lock()
    if is_accepted:
        _notify_all(store, start_version, updated, enqueued, &pending.side_effects)
    if admission.is_active():
        admission.release()
    for i in range(ids.size()):
        store.locks.release(ids.at(i)[0])
    for i in range(key_locks.size()):
        store.locks.release(key_locks.at(i)[0])
    lock.unlock()
    return status


cdef inline Status _replay_transaction(
    const Transaction* txn, List[Outcome]* updated, List[List[Outcome]]* enqueued
) noexcept nogil:
    """Split the outcomes of a receipt, which lists the updates and then the new jobs."""
    cdef size_t count = txn.updates_count
    cdef size_t i
    cdef size_t j
    cdef Status status
    for i in range(txn.groups_count):
        count += txn.groups[i].count
    status = replay(TRANSACT_RECEIPT, count, updated)
    if not status.ok():
        return status
    enqueued.resize(txn.groups_count)
    for i in range(txn.groups_count):
        for j in range(txn.groups[i].count):
            enqueued.at(i).add()[0] = updated.at(txn.updates_count + txn.groups[i].first + j)[0]
    updated.resize(txn.updates_count)
    return status


cdef inline void _collect_updated_unique_rows(
    Store* store, const Transaction* txn, List[string]* unique_rows
) noexcept nogil:
    """Append the unique row keys that the updates may take. A dead job's key is immutable, so this locks no job."""
    cdef const JobUpdate* update
    cdef Row row
    cdef RecordView job
    cdef size_t i
    for i in range(txn.updates_count):
        update = txn.updates + i
        if records_unique_key(&update.command) and update.scope != NULL:
            encode_unique_row(update.scope, update.command.worker_id, unique_rows.add())
        if update.command.operation != RETRY:
            continue
        if update.known_key == NULL or not get_job(store, update.known_key, &row).ok():
            if not find_row(store, update.scope, update.job_id, &row).ok():
                continue  # the update itself will report the error
        if decode_row(row.key(), row.value(), &job).ok() and not is_nil(job.unique_key):
            encode_unique_row(row.key(), job.unique_key, unique_rows.add())


cdef inline Status _collect_key_owners(
    Store* store, ColumnFamily family, List[string]* row_keys, List[JobId]* ids
) noexcept nogil:
    """Append the ids of the jobs that currently own these keys."""
    cdef PinnableSlice job_id
    cdef size_t i
    cdef Status status
    for i in range(row_keys.size()):
        job_id.Reset()
        status = get_value(store, family, slice_of(row_keys.at(i)[0]), &job_id)
        if status.ok() and job_id.size() == JOB_ID_BYTES:
            ids.add()[0] = JobId(job_id.data())
        elif not status.ok() and status.code != CODE_NOT_FOUND:
            return status
    return Status()


cdef inline void _lock_side_effects(Store* store, PendingChanges* pending, List[JobId]* ids) noexcept nogil:
    """Lock the jobs that this call both created and changed, so that no thread uses them before `_notify_all`."""
    cdef MutexLock lock = MutexLock(store.mutex)
    cdef JobId job_id
    cdef size_t i
    for i in range(pending.side_effects.size()):
        job_id = JobId(pending.side_effects.at(i).row.job_id())
        if store.locks.state(job_id) == LOCK_NONE:
            ids.add()[0] = job_id
            store.locks.acquire(job_id, LOCK_OTHER)
    lock.unlock()


cdef inline Status _stage_groups(
    Store* store,
    const Transaction* txn,
    List[List[string]]* row_keys,
    bint has_duplicates,
    PendingChanges* pending,
    Admission* admission,
    int64_t now_us,
    WriteBatch* batch,
    List[List[Outcome]]* enqueued,
) noexcept nogil:
    cdef const JobGroup* group
    cdef size_t i
    cdef Status status
    enqueued.resize(txn.groups_count)
    for i in range(txn.groups_count):
        group = txn.groups + i
        status = stage_new_jobs(
            store,
            group.scope,
            txn.jobs + group.first,
            group.count,
            txn.atomic,
            now_us,
            row_keys.at(i),
            has_duplicates,
            pending,
            admission,
            batch,
            enqueued.at(i),
        )
        if not status.ok():
            break
    return status


cdef inline void _stage_data(Store* store, const Transaction* txn, WriteBatch* batch) noexcept nogil:
    cdef size_t i
    for i in range(txn.puts_count):
        if is_nil(txn.puts[i].value):
            batch.Delete(store.database.family(DATA), slice_of_bytes(txn.puts[i].key))
        else:
            batch.Put(
                store.database.family(DATA), slice_of_bytes(txn.puts[i].key), slice_of_bytes(txn.puts[i].value)
            )


cdef inline void _abridge_fences(const Transaction* txn, List[Outcome]* updated) noexcept nogil:
    """Keep the jobs that were only checked out of the receipt and the reply."""
    cdef RecordView job
    cdef Row row
    cdef size_t i
    for i in range(txn.updates_count):
        if is_fence(&txn.updates[i].command) and not updated.at(i).is_written:
            row = updated.at(i).row
            if decode_row(row.key(), row.value(), &job).ok():
                updated.at(i).row = abridged_row(row.key(), &job)


cdef inline void _notify_all(
    Store* store, uint64_t start_version, List[Outcome]* updated, List[List[Outcome]]* enqueued,
    List[Outcome]* side_effects
) noexcept nogil:
    """Report the updates, then the new jobs, then their side effects. Requires the store mutex."""
    cdef size_t i
    cdef size_t j
    for i in range(updated.size()):
        if updated.at(i).status.ok() and updated.at(i).is_written:
            notify_updated(store, updated.at(i))
    for i in range(enqueued.size()):
        for j in range(enqueued.at(i).size()):
            if not enqueued.at(i).at(j).is_written:
                continue
            if key_state(enqueued.at(i).at(j).row.key()) == PENDING:
                notify_enqueued(store, enqueued.at(i).at(j), start_version)
            else:  # dead on creation; reported below as a side effect
                store.scopes.add(enqueued.at(i).at(j).row.key())
    for i in range(side_effects.size()):
        notify_updated(store, side_effects.at(i))


cdef inline Status enqueue_constrained(
    Store* store, const char* scope, const NewJobView* jobs, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Like `enqueue`, for jobs that may have unique keys or dependencies. Runs as a transaction."""
    cdef Transaction txn
    cdef JobGroup group
    cdef List[Outcome] updated
    cdef List[List[Outcome]] enqueued
    cdef Status status
    group.scope, group.first, group.count = scope, 0, n
    txn.updates_count = txn.puts_count = 0
    txn.jobs, txn.groups, txn.groups_count = jobs, &group, 1
    txn.atomic = atomic
    status = transact(store, &txn, now_us, &updated, &enqueued)
    if enqueued.size() > 0:
        out[0] = enqueued.at(0)[0]
    return status


cdef inline Status retry_jobs(
    Store* store, const JobUpdate* updates, size_t n, int64_t now_us, List[Outcome]* updated
) noexcept nogil:
    """Like `update_jobs`, for retries. Runs as a transaction, because dead jobs must reacquire their unique keys."""
    cdef Transaction txn
    cdef List[List[Outcome]] enqueued
    txn.updates, txn.updates_count = updates, n
    txn.groups_count = txn.puts_count = 0
    txn.atomic = False
    return transact(store, &txn, now_us, updated, &enqueued)


cdef inline Status get_data(Store* store, CallGuard* guard, Bytes key, PinnableSlice* out) noexcept nogil:
    """Read one value of application data. `out` may pin a cache block, so destroy it before `guard`."""
    cdef Status status = guard.enter(store)
    if status.ok():
        status = get_value(store, DATA, slice_of_bytes(key), out)
    guard.end_reads()
    return status


cdef inline Status update_if_unchanged(
    Store* store, List[Row]* expected_rows, const Command* command, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Apply one command to previously listed jobs in one write, and append an outcome per updated job, in order.

    Skips jobs that no longer match their row in `expected_rows`, and jobs for which the command is rejected.
    """
    cdef List[JobUpdate] updates
    cdef List[Outcome] updated
    cdef size_t i
    cdef Status status
    updates.resize(expected_rows.size())
    for i in range(expected_rows.size()):
        updates.at(i).scope = NULL
        updates.at(i).job_id = expected_rows.at(i).job_id()
        updates.at(i).known_key = expected_rows.at(i).key()
        updates.at(i).expected_row = expected_rows.at(i)
        updates.at(i).command = command[0]
    if command.operation == RETRY:
        status = retry_jobs(store, updates.data(), updates.size(), now_us, &updated)
    else:
        status = update_jobs(store, updates.data(), updates.size(), False, now_us, &updated)
    for i in range(updated.size()):
        if status.ok() and updated.at(i).status.ok():
            out.add()[0] = updated.at(i)[0]
        elif status.ok() and updated.at(i).status.code == CODE_STORAGE:
            status = updated.at(i).status
    return status
