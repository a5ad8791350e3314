"""The repairs of a check: side rows that jobs are given again, orphans that are removed; some hundred in a write."""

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
    """Write the side rows that sound jobs lack. The rows of one job come in one write.

    An idempotency row is claimed, because callers may be enqueueing with that key, and left alone if one of them has
    changed it.
    """
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] claimed
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    if audit.repairs.size() == 0:
        return status
    for i in range(audit.repairs.size()):
        if audit.repairs[i].idempotency != NO_FINDING:
            claimed.add()[0] = lock_id_of(audit.repairs[i].idempotency_row)
        if audit.repairs[i].unique != NO_FINDING:
            claimed.add()[0] = lock_id_of(audit.repairs[i].unique_row)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, claimed.items())
    lock.unlock()
    for i in range(audit.repairs.size()):
        if status.ok():
            status = _repair_job(store, audit, &audit.repairs[i], batch)
        if status.ok():
            status = _repair_unique_row(store, audit, &audit.repairs[i], batch)
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    lock.lock()
    for i in range(claimed.size()):
        store.locks.release(claimed.at(i)[0])
    audit.repairs.clear()
    audit.has_repaired = True
    return status


cdef inline Status _repair_job(Store* store, Audit* audit, const JobRepair* mend, WriteBatch* batch) noexcept nogil:
    cdef PinnableSlice stored
    cdef char[ID_ROW_BYTES] id_row
    cdef const char* key = mend.key.data()
    cdef Slice job_id = Slice(key + JOB_ID_AT, JOB_ID_BYTES)
    cdef Bytes seen
    cdef Status status
    if mend.id != NO_FINDING:
        encode_id_row(id_row, key, key)
        batch.Put(store.database.family(IDS), job_id, Slice(id_row, ID_ROW_BYTES))
        audit.findings.count_repaired(mend.id)
    if mend.expires_at >= 0:
        put_expiry(store, batch, mend.expires_at, key + JOB_ID_AT)
        audit.findings.count_repaired(EXPIRY_MISSING)
    if mend.idempotency == NO_FINDING:
        return status
    status = get_value(store, IDEMPOTENCY, slice_of(mend.idempotency_row), &stored)
    seen.data = mend.idempotency_value.data()
    seen.size = mend.idempotency_value.size()
    if (status.code == CODE_NOT_FOUND and seen.size == 0) or (status.ok() and equal(bytes_of(stored), seen)):
        batch.Put(store.database.family(IDEMPOTENCY), slice_of(mend.idempotency_row), job_id)
        audit.findings.count_repaired(mend.idempotency)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status delete_orphans(Store* store, Audit* audit) noexcept nogil:
    """Remove the rows that were found to belong to nobody. New jobs may want those of unique keys: they are claimed."""
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] claimed
    cdef List[Outcome] nobody
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    for i in range(audit.orphans.size()):
        if audit.orphans[i].family == UNIQUE:
            claimed.add()[0] = lock_id_of(audit.orphans[i].key)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, claimed.items())
    lock.unlock()
    for i in range(audit.orphans.size()):
        if audit.orphans[i].family != UNIQUE:
            batch.Delete(store.database.family(audit.orphans[i].family), slice_of(audit.orphans[i].key))
        elif status.ok():
            status = _delete_unique_row(store, &audit.orphans[i], batch)
    status = commit_and_unlock(store, batch, &claimed, &nobody, status)
    audit.orphans.clear()
    return status


cdef inline Status repair_links(Store* store, Audit* audit) noexcept nogil:
    """Write the rows that were found lacking, those of jobs that are there still."""
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] claimed
    cdef List[Outcome] nobody
    cdef Row row
    cdef uint64_t mark = store.random()
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    if audit.missing_links.size() == 0:
        return status
    for i in range(audit.missing_links.size()):
        if audit.missing_links[i].size() == LINK_BYTES:
            claimed.add()[0] = JobId(audit.missing_links[i].data() + DEPENDENT_AT)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, claimed.items())
    lock.unlock()
    for i in range(audit.missing_links.size()):
        if audit.missing_links[i].size() == RELEASE_MARKER_BYTES:
            batch.Put(
                store.database.family(LINKS), slice_of(audit.missing_links[i]), Slice(<const char*>&mark, sizeof(mark))
            )
            audit.findings.count_repaired(WAIT_LOST)
        elif status.ok():
            status = find_locked(store, NULL, audit.missing_links[i].data() + DEPENDENT_AT, NULL, PENDING, &row)
            if status.ok():
                batch.Put(store.database.family(LINKS), slice_of(audit.missing_links[i]), Slice())
            elif status.code == CODE_NOT_FOUND:
                status = Status()
            audit.findings.count_repaired(LINK_MISSING)
    status = commit_and_unlock(store, batch, &claimed, &nobody, status)
    audit.missing_links.clear()
    audit.has_repaired = True
    return status


cdef inline Status _repair_unique_row(
    Store* store, Audit* audit, const JobRepair* mend, WriteBatch* batch
) noexcept nogil:
    """Make a unique key lead to the job that was found to lack its row. The key is claimed."""
    cdef bint is_as_seen = False
    cdef Status status
    if mend.unique == NO_FINDING:
        return status
    status = _check_unchanged(store, mend.unique_row, mend.unique_value, &is_as_seen)
    if is_as_seen:
        batch.Put(
            store.database.family(UNIQUE), slice_of(mend.unique_row), Slice(mend.key.data() + JOB_ID_AT, JOB_ID_BYTES)
        )
        audit.findings.count_repaired(mend.unique)
    return status


cdef inline Status _delete_unique_row(Store* store, const OrphanRow* drop, WriteBatch* batch) noexcept nogil:
    """Remove a row that leads to no job, unless a new job has taken its key over meanwhile. The key is claimed."""
    cdef bint is_as_seen = False
    cdef Status status = _check_unchanged(store, drop.key, drop.value, &is_as_seen)
    if is_as_seen:
        batch.Delete(store.database.family(UNIQUE), slice_of(drop.key))
    return status


cdef inline Status _check_unchanged(
    Store* store, const string& name, const string& seen, bint* is_as_seen
) noexcept nogil:
    """Whether a row holds what it held when it was looked at; no row holds nothing."""
    cdef PinnableSlice stored
    cdef Bytes before
    cdef Status status = get_value(store, UNIQUE, slice_of(name), &stored)
    before.data = seen.data()
    before.size = seen.size()
    if status.code == CODE_NOT_FOUND:
        is_as_seen[0] = before.size == 0
        return Status()
    is_as_seen[0] = status.ok() and equal(bytes_of(stored), before)
    return status
