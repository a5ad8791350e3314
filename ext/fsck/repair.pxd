"""Fsck repairs: rewrites missing or wrong index rows and deletes orphans, in batches of a few hundred."""

from libc.stdint cimport uint64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, lock_id_of
from fsck.audit cimport EXPIRY_MISSING, LINK_MISSING, NO_FINDING, WAIT_LOST, Audit, JobRepair, OrphanRow
from ops.dependencies cimport DEPENDENT_AT, LINK_BYTES
from record.keys cimport JOB_ID_AT, JOB_ID_BYTES, PENDING
from record.record cimport Bytes, Row, equal
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, IDEMPOTENCY, IDS, LINKS, UNIQUE, Status
from store.apply cimport put_expiry
from store.lookup cimport ID_ROW_BYTES, encode_id_row, find_locked, get_value
from store.notify cimport commit_and_unlock
from store.store cimport RELEASE_MARKER_BYTES, Store, bytes_of, reset_thread_batch, slice_of


cdef inline Status repair_jobs(Store* store, Audit* audit) noexcept nogil:
    """Write the pending job repairs in one atomic batch.

    Concurrent enqueues may use the same idempotency keys and unique keys, so those keys are locked, and a row that
    has changed since the snapshot is skipped.
    """
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] lock_ids
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    if audit.repairs.size() == 0:
        return status
    for i in range(audit.repairs.size()):
        if audit.repairs[i].idempotency != NO_FINDING:
            lock_ids.add()[0] = lock_id_of(audit.repairs[i].idempotency_row)
        if audit.repairs[i].unique != NO_FINDING:
            lock_ids.add()[0] = lock_id_of(audit.repairs[i].unique_row)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, lock_ids.items())
    lock.unlock()
    for i in range(audit.repairs.size()):
        if status.ok():
            status = _repair_job(store, audit, &audit.repairs[i], batch)
        if status.ok():
            status = _repair_unique_row(store, audit, &audit.repairs[i], batch)
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    lock.lock()
    for i in range(lock_ids.size()):
        store.locks.release(lock_ids.at(i)[0])
    audit.repairs.clear()
    audit.has_repaired = True
    return status


cdef inline Status _repair_job(Store* store, Audit* audit, const JobRepair* repair, WriteBatch* batch) noexcept nogil:
    cdef PinnableSlice stored
    cdef char[ID_ROW_BYTES] id_row
    cdef const char* key = repair.key.data()
    cdef Slice job_id = Slice(key + JOB_ID_AT, JOB_ID_BYTES)
    cdef Bytes old_value
    cdef Status status
    if repair.id != NO_FINDING:
        encode_id_row(id_row, key, key)
        batch.Put(store.database.family(IDS), job_id, Slice(id_row, ID_ROW_BYTES))
        audit.findings.count_repaired(repair.id)
    if repair.expires_at >= 0:
        put_expiry(store, batch, repair.expires_at, key + JOB_ID_AT)
        audit.findings.count_repaired(EXPIRY_MISSING)
    if repair.idempotency == NO_FINDING:
        return status
    status = get_value(store, IDEMPOTENCY, slice_of(repair.idempotency_row), &stored)
    old_value.data = repair.idempotency_value.data()
    old_value.size = repair.idempotency_value.size()
    if (status.code == CODE_NOT_FOUND and old_value.size == 0) or (status.ok() and equal(bytes_of(stored), old_value)):
        batch.Put(store.database.family(IDEMPOTENCY), slice_of(repair.idempotency_row), job_id)
        audit.findings.count_repaired(repair.idempotency)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status delete_orphans(Store* store, Audit* audit) noexcept nogil:
    """Delete the pending orphans. Unique keys are locked first, because a concurrent enqueue may take them."""
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] lock_ids
    cdef List[Outcome] no_outcomes
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    for i in range(audit.orphans.size()):
        if audit.orphans[i].family == UNIQUE:
            lock_ids.add()[0] = lock_id_of(audit.orphans[i].key)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, lock_ids.items())
    lock.unlock()
    for i in range(audit.orphans.size()):
        if audit.orphans[i].family != UNIQUE:
            batch.Delete(store.database.family(audit.orphans[i].family), slice_of(audit.orphans[i].key))
        elif status.ok():
            status = _delete_unique_row(store, &audit.orphans[i], batch)
    status = commit_and_unlock(store, batch, &lock_ids, &no_outcomes, status)
    audit.orphans.clear()
    return status


cdef inline Status repair_links(Store* store, Audit* audit) noexcept nogil:
    """Write the missing release markers and link rows. A link is skipped if its dependent no longer exists."""
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] lock_ids
    cdef List[Outcome] no_outcomes
    cdef Row row
    cdef uint64_t nonce = store.random()
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    if audit.missing_links.size() == 0:
        return status
    for i in range(audit.missing_links.size()):
        if audit.missing_links[i].size() == LINK_BYTES:
            lock_ids.add()[0] = JobId(audit.missing_links[i].data() + DEPENDENT_AT)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, lock_ids.items())
    lock.unlock()
    for i in range(audit.missing_links.size()):
        if audit.missing_links[i].size() == RELEASE_MARKER_BYTES:
            batch.Put(
                store.database.family(LINKS), slice_of(audit.missing_links[i]),
                Slice(<const char*>&nonce, sizeof(nonce))
            )
            audit.findings.count_repaired(WAIT_LOST)
        elif status.ok():
            status = find_locked(store, NULL, audit.missing_links[i].data() + DEPENDENT_AT, NULL, PENDING, &row)
            if status.ok():
                batch.Put(store.database.family(LINKS), slice_of(audit.missing_links[i]), Slice())
            elif status.code == CODE_NOT_FOUND:
                status = Status()
            audit.findings.count_repaired(LINK_MISSING)
    status = commit_and_unlock(store, batch, &lock_ids, &no_outcomes, status)
    audit.missing_links.clear()
    audit.has_repaired = True
    return status


cdef inline Status _repair_unique_row(
    Store* store, Audit* audit, const JobRepair* repair, WriteBatch* batch
) noexcept nogil:
    """Point a unique-key row at its job, unless the row changed since the snapshot. Requires the key's lock."""
    cdef bint is_unchanged = False
    cdef Status status
    if repair.unique == NO_FINDING:
        return status
    status = _check_unchanged(store, repair.unique_row, repair.unique_value, &is_unchanged)
    if is_unchanged:
        batch.Put(
            store.database.family(UNIQUE), slice_of(repair.unique_row),
            Slice(repair.key.data() + JOB_ID_AT, JOB_ID_BYTES)
        )
        audit.findings.count_repaired(repair.unique)
    return status


cdef inline Status _delete_unique_row(Store* store, const OrphanRow* orphan, WriteBatch* batch) noexcept nogil:
    """Delete an orphaned unique-key row, unless a new job has taken the key. Requires the key's lock."""
    cdef bint is_unchanged = False
    cdef Status status = _check_unchanged(store, orphan.key, orphan.value, &is_unchanged)
    if is_unchanged:
        batch.Delete(store.database.family(UNIQUE), slice_of(orphan.key))
    return status


cdef inline Status _check_unchanged(
    Store* store, const string& row_key, const string& old_value, bint* is_unchanged
) noexcept nogil:
    """Compare a unique-key row with its value in the snapshot. A missing row counts as an empty value."""
    cdef PinnableSlice stored
    cdef Bytes expected
    cdef Status status = get_value(store, UNIQUE, slice_of(row_key), &stored)
    expected.data = old_value.data()
    expected.size = old_value.size()
    if status.code == CODE_NOT_FOUND:
        is_unchanged[0] = expected.size == 0
        return Status()
    is_unchanged[0] = status.ok() and equal(bytes_of(stored), expected)
    return status
