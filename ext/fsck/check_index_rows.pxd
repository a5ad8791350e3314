"""The second pass of fsck: finds orphans (index rows that belong to no job) and checks the store's metadata.

A column family has no orphans if the first pass matched as many rows as it contains. Its rows are then only counted.
"""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport JobId, MutexLock, assign_bytes, is_pause_key, lock_id_of
from fsck.audit cimport (
    CLOCK_WRONG, EXPIRY_ORPHAN, FLOOR_WRONG, ID_ORPHAN, KEY_ORPHAN, LINK_ORPHAN, MAX_PENDING_REPAIRS, PAUSE_WRONG,
    PAYLOAD_ORPHAN, RESULT_ORPHAN, UNIQUE_ORPHAN, Audit, FindingCode, find_by_id, find_by_id_row,
)
from fsck.repair cimport delete_orphans
from ops.dependencies cimport DEPENDENT_AT, LINK_BYTES, offset_of_id
from record.keys cimport COMPLETED, JOB_ID_BYTES, KEY_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Bytes, RecordView, equal, has_external_result, is_nil
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    CODE_CLOSED, CODE_NOT_FOUND, EXPIRIES, IDEMPOTENCY, IDS, LINKS, META, PAYLOADS, RESULTS, UNIQUE, ColumnFamily,
    Status, status_of,
)
from store.apply cimport EXPIRY_BYTES, TIME_BYTES
from store.meta cimport is_valid_clock, is_valid_floor, put_clock, put_floor
from store.pauses cimport is_pause_value, repair_pause
from store.store cimport LINK_PREFIX, RELEASE_MARKER_BYTES, RELEASE_MARKER_PREFIX, Cursor, Store, bytes_of, decode_row


cdef inline Status check_index_rows(Store* store, Audit* audit) noexcept nogil:
    """Find orphans in every index. Id rows come last, because the other checks use them to look up jobs."""
    cdef Status status
    if audit.broken_ids.is_full() or audit.broken_idempotency_keys.is_full() or audit.broken_unique_keys.is_full():
        audit.is_partial = True  # after an overflow, the rows of an unreachable job would be mistaken for orphans
        return status
    status = _check_family(store, audit, IDEMPOTENCY, audit.idempotency_keys)
    if status.ok():
        status = _check_family(store, audit, PAYLOADS, audit.payloads)
    if status.ok():
        status = _check_family(store, audit, EXPIRIES, audit.expiries)
    if status.ok():
        status = _check_family(store, audit, RESULTS, audit.results)
    if status.ok():
        status = _check_family(store, audit, UNIQUE, audit.unique_keys)
    if status.ok():
        status = _check_family(store, audit, LINKS, audit.links)
    if status.ok():
        status = _check_family(store, audit, IDS, audit.ids)
    return status


cdef inline Status _check_family(Store* store, Audit* audit, ColumnFamily family, uint64_t expected) noexcept nogil:
    cdef Cursor rows
    cdef bint may_have_orphans = audit.has_repaired
    cdef Status status
    if not may_have_orphans:
        status = _count(store, audit, family, expected, &may_have_orphans)
    if not status.ok() or not may_have_orphans:
        return status
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, NULL, 0)
    while status.ok() and rows.valid():
        if not store.is_open():
            return status_of(CODE_CLOSED)  # stop early: close() is waiting for this call
        if family == IDEMPOTENCY:
            status = _check_key_row(audit, IDEMPOTENCY, rows.key(), rows.value())
        elif family == PAYLOADS or family == RESULTS:
            status = _check_external(audit, family, rows.key())
        elif family == UNIQUE:
            status = _check_key_row(audit, UNIQUE, rows.key(), rows.value())
        elif family == LINKS:
            status = _check_link(audit, rows.key())
        elif family == EXPIRIES:
            status = _check_expiry(audit, rows.key())
        else:
            status = _check_id(audit, rows.key(), rows.value())
        if status.ok() and audit.orphans.size() >= MAX_PENDING_REPAIRS:
            status = delete_orphans(store, audit)
        rows.next()
    return rows.status() if status.ok() else status


cdef inline Status _count(
    Store* store, Audit* audit, ColumnFamily family, uint64_t expected, bint* may_have_orphans
) noexcept nogil:
    cdef Cursor rows
    cdef uint64_t count = 0
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, NULL, 0)
    while rows.valid():
        if not store.is_open():
            return status_of(CODE_CLOSED)
        count += 1
        rows.next()
    may_have_orphans[0] = count != expected
    return rows.status()


cdef inline void _report_orphan(
    Audit* audit, FindingCode kind, ColumnFamily family, Slice row, const char* scope, const char* job_id,
    bint can_delete, const char* detail
) noexcept nogil:
    audit.add(kind, row, scope, job_id, detail)
    if audit.is_repairing and can_delete:
        audit.add_orphan(kind, family, row)


cdef inline Status _check_key_row(Audit* audit, ColumnFamily family, Slice row, Slice value) noexcept nogil:
    """Check that an idempotency or unique-key row points to a job with the same scope and key."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef Bytes user_key
    cdef string row_key
    cdef const char* scope = row.data() if row.size() > SCOPE_BYTES else <const char*>NULL
    cdef const char* job_id = value.data() if value.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* detail = b"the job does not exist"
    cdef bint has_key
    cdef Status status
    assign_bytes(&row_key, row.data(), row.size())
    if family == IDEMPOTENCY and audit.broken_idempotency_keys.has(lock_id_of(row_key)):
        return status  # already reported by check_job
    if family == UNIQUE and audit.broken_unique_keys.has(lock_id_of(row_key)):
        return status
    if scope == NULL or job_id == NULL:
        detail = b"the key or value has the wrong length"
    else:
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            user_key.data = row.data() + SCOPE_BYTES
            user_key.size = row.size() - SCOPE_BYTES
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            has_key = equal(job.idempotency_key if family == IDEMPOTENCY else job.unique_key, user_key)
            if has_key and memcmp(key, scope, SCOPE_BYTES) == 0:
                return status
            detail = b"the row points to a job with a different key"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    if family == IDEMPOTENCY:
        _report_orphan(audit, KEY_ORPHAN, family, row, scope, job_id, audit.are_records_valid(), detail)
        return Status()
    audit.add(UNIQUE_ORPHAN, row, scope, job_id, detail)
    if audit.is_repairing and audit.are_records_valid():
        # The key is free, so a concurrent enqueue may take it. Delete the row only if it is unchanged.
        audit.add_orphan_with_value(UNIQUE_ORPHAN, family, row, value)
    return Status()


cdef inline Status _check_external(Audit* audit, ColumnFamily family, Slice row) noexcept nogil:
    """Check that a payload or result row belongs to a job whose record refers to it.

    A result row of a job that is not completed is reported but not deleted: the job may have completed since the
    snapshot, in which case the row now holds its result.
    """
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = row.data() if row.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"the key has the wrong length"
    cdef bint is_final = True
    cdef Status status
    if job_id != NULL:
        detail = b"the job does not exist"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            if is_nil(job.payload) if family == PAYLOADS else has_external_result(job):
                return status
            scope = key
            detail = b"the job's record does not refer to this row"
            is_final = family == PAYLOADS or job.state == COMPLETED
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    if family == PAYLOADS:
        _report_orphan(audit, PAYLOAD_ORPHAN, family, row, scope, job_id, audit.are_keys_valid(), detail)
    else:
        _report_orphan(audit, RESULT_ORPHAN, family, row, scope, job_id, audit.are_keys_valid() and is_final, detail)
    return Status()


cdef inline Status _check_expiry(Audit* audit, Slice row) noexcept nogil:
    """Check that an expiry row belongs to a job with that expiry time. The job may already be finished."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = row.data() + TIME_BYTES if row.size() == EXPIRY_BYTES else <const char*>NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"the key has the wrong length"
    cdef Status status
    if job_id != NULL:
        detail = b"the job does not exist"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok() or job.expires_at == <int64_t>get_be64(row.data()):
                return status
            scope = key
            detail = b"the time does not match the job's expires_at"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    _report_orphan(audit, EXPIRY_ORPHAN, EXPIRIES, row, scope, job_id, audit.are_keys_valid(), detail)
    return Status()


cdef inline Status _check_id(Audit* audit, Slice row, Slice value) noexcept nogil:
    """Check that an id row points to an existing job."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef const char* job_id = row.data() if row.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* detail = b"the key has the wrong length"
    cdef Status status
    if job_id != NULL:
        detail = b"the job does not exist"
        status = find_by_id_row(audit, value, job_id, key, &stored)
        if status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    _report_orphan(audit, ID_ORPHAN, IDS, row, NULL, job_id, audit.are_keys_valid(), detail)
    return Status()


cdef inline Status check_metadata(Store* store, Audit* audit) noexcept nogil:
    """Check the stored clock and generation floor. The format version was checked when the store was opened."""
    cdef PinnableSlice stored
    cdef WriteBatch batch
    cdef MutexLock clock_lock
    cdef Slice row_key = Slice(b"clock", 5)
    cdef Status status = audit.reader.get(META, row_key, &stored)
    if status.ok() and not is_valid_clock(stored):
        audit.add(CLOCK_WRONG, row_key, NULL, NULL, b"")
        if audit.is_repairing:
            put_clock(store, &batch, &clock_lock, 0)
            audit.findings.count_repaired(CLOCK_WRONG)
    if status.ok() or status.code == CODE_NOT_FOUND:
        row_key = Slice(b"floor", 5)
        status = audit.reader.get(META, row_key, &stored)
        if status.ok() and not is_valid_floor(stored):
            audit.add(FLOOR_WRONG, row_key, NULL, NULL, b"")
            if audit.is_repairing:
                put_floor(store, &batch)
                audit.findings.count_repaired(FLOOR_WRONG)
    if (status.ok() or status.code == CODE_NOT_FOUND) and batch.Count() > 0:
        return store.commit(&batch)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status check_pauses(Store* store, Audit* audit) noexcept nogil:
    """Check the key and value of every pause row."""
    cdef Cursor rows
    cdef Status status
    rows.set_source(META, audit.reader.snapshot())
    rows.open(store, b"pause:", 6)
    while status.ok() and rows.valid():
        if not is_pause_key(bytes_of(rows.key())):
            audit.add(PAUSE_WRONG, rows.key(), NULL, NULL, b"the key is not a valid scope or kind")
        elif not is_pause_value(rows.value()):
            audit.add(PAUSE_WRONG, rows.key(), NULL, NULL, b"the value is not a valid timestamp and actor")
        else:
            rows.next()
            continue
        if audit.is_repairing:
            status = repair_pause(store, rows.key())
            audit.findings.count_repaired(PAUSE_WRONG)
        rows.next()
    return rows.status() if status.ok() else status


cdef inline Status _check_link(Audit* audit, Slice row) noexcept nogil:
    """Check that a row in the links column family is a release marker or matches a job's `depends_on`."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"the key has the wrong length"
    cdef Status status
    if row.size() == RELEASE_MARKER_BYTES and row.data()[0] == RELEASE_MARKER_PREFIX:
        return status
    if row.size() == LINK_BYTES and row.data()[0] == LINK_PREFIX:
        job_id = row.data() + DEPENDENT_AT
        detail = b"the job does not exist"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            if offset_of_id(row.data() + 1, job.depends_on) < job.depends_on.size:
                return status
            scope = key
            detail = b"the dependency is not in the job's depends_on"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    audit.add(LINK_ORPHAN, row, scope, job_id, detail)
    if audit.is_repairing and audit.are_keys_valid():
        audit.add_orphan(LINK_ORPHAN, LINKS, row)
    return Status()
