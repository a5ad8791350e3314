"""The second half of a check: side rows that no job accounts for, and what the store keeps of itself.

Where as many rows stand in a family as jobs account for, none of them can be an orphan, and no row is looked at.
"""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport JobId, assign_bytes, is_pause_key, lock_id_of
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
    """Find the side rows without a job; the id rows last, because the others are judged by them."""
    cdef Status status
    if audit.broken_ids.is_full() or audit.broken_idempotency_keys.is_full() or audit.broken_unique_keys.is_full():
        audit.is_partial = True  # too much is wrong to tell an orphan from the row of a job that is not found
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
    cdef bint differs = audit.has_repaired
    cdef Status status
    if not differs:
        status = _count(store, audit, family, expected, &differs)
    if not status.ok() or not differs:
        return status
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, NULL, 0)
    while status.ok() and rows.valid():
        if not store.is_open():
            return status_of(CODE_CLOSED)  # close() waits for this visit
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
    Store* store, Audit* audit, ColumnFamily family, uint64_t expected, bint* differs
) noexcept nogil:
    cdef Cursor rows
    cdef uint64_t found = 0
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, NULL, 0)
    while rows.valid():
        if not store.is_open():
            return status_of(CODE_CLOSED)
        found += 1
        rows.next()
    differs[0] = found != expected
    return rows.status()


cdef inline void _report_orphan(
    Audit* audit, FindingCode kind, ColumnFamily family, Slice row, const char* scope, const char* job_id, bint
    is_certain,
    const char* detail
) noexcept nogil:
    audit.add(kind, row, scope, job_id, detail)
    if audit.is_repairing and is_certain:
        audit.add_orphan(kind, family, row)


cdef inline Status _check_key_row(Audit* audit, ColumnFamily family, Slice row, Slice value) noexcept nogil:
    """Whether the row of an idempotency key or of a unique key leads to a job of its scope that has that key."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef Bytes asked
    cdef string name
    cdef const char* scope = row.data() if row.size() > SCOPE_BYTES else <const char*>NULL
    cdef const char* job_id = value.data() if value.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* detail = b"it leads to no job"
    cdef bint has_key
    cdef Status status
    assign_bytes(&name, row.data(), row.size())
    if family == IDEMPOTENCY and audit.broken_idempotency_keys.has(lock_id_of(name)):
        return status  # the job that has this key has told of it
    if family == UNIQUE and audit.broken_unique_keys.has(lock_id_of(name)):
        return status
    if scope == NULL or job_id == NULL:
        detail = b"its key or its value has a wrong length"
    else:
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            asked.data = row.data() + SCOPE_BYTES
            asked.size = row.size() - SCOPE_BYTES
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            has_key = equal(job.idempotency_key if family == IDEMPOTENCY else job.unique_key, asked)
            if has_key and memcmp(key, scope, SCOPE_BYTES) == 0:
                return status
            detail = b"the job that it leads to has another key"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    if family == IDEMPOTENCY:
        _report_orphan(audit, KEY_ORPHAN, family, row, scope, job_id, audit.are_records_valid(), detail)
        return Status()
    audit.add(UNIQUE_ORPHAN, row, scope, job_id, detail)
    if audit.is_repairing and audit.are_records_valid():
        # the key is free, so a new job may take it meanwhile
        audit.add_orphan_with_value(UNIQUE_ORPHAN, family, row, value)
    return Status()


cdef inline Status _check_external(Audit* audit, ColumnFamily family, Slice row) noexcept nogil:
    """Whether a row of a payload or a result belongs to a job whose record says that it stands there.

    The result of a job that is not completed is told of and left: the job may be completed by now, with that row.
    """
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = row.data() if row.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"its key has a wrong length"
    cdef bint is_settled = True
    cdef Status status
    if job_id != NULL:
        detail = b"there is no such job"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            if is_nil(job.payload) if family == PAYLOADS else has_external_result(job):
                return status
            scope = key
            detail = b"the job's record does not say so"
            is_settled = family == PAYLOADS or job.state == COMPLETED
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    if family == PAYLOADS:
        _report_orphan(audit, PAYLOAD_ORPHAN, family, row, scope, job_id, audit.are_keys_valid(), detail)
    else:
        _report_orphan(audit, RESULT_ORPHAN, family, row, scope, job_id, audit.are_keys_valid() and is_settled, detail)
    return Status()


cdef inline Status _check_expiry(Audit* audit, Slice row) noexcept nogil:
    """Whether a row of the expiries family belongs to a job that expires then; whether it has ended is all one."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = row.data() + TIME_BYTES if row.size() == EXPIRY_BYTES else <const char*>NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"its key has a wrong length"
    cdef Status status
    if job_id != NULL:
        detail = b"there is no such job"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok() or job.expires_at == <int64_t>get_be64(row.data()):
                return status
            scope = key
            detail = b"the job expires at another time or never"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    _report_orphan(audit, EXPIRY_ORPHAN, EXPIRIES, row, scope, job_id, audit.are_keys_valid(), detail)
    return Status()


cdef inline Status _check_id(Audit* audit, Slice row, Slice value) noexcept nogil:
    """Whether an id row leads to a job."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef const char* job_id = row.data() if row.size() == JOB_ID_BYTES else <const char*>NULL
    cdef const char* detail = b"its key has a wrong length"
    cdef Status status
    if job_id != NULL:
        detail = b"there is no such job"
        status = find_by_id_row(audit, value, job_id, key, &stored)
        if status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    _report_orphan(audit, ID_ORPHAN, IDS, row, NULL, job_id, audit.are_keys_valid(), detail)
    return Status()


cdef inline Status check_metadata(Store* store, Audit* audit) noexcept nogil:
    """What the store keeps of itself, its format excepted, without which it would not be open."""
    cdef PinnableSlice stored
    cdef WriteBatch batch
    cdef Slice name = Slice(b"clock", 5)
    cdef Status status = audit.reader.get(META, name, &stored)
    if status.ok() and not is_valid_clock(stored):
        audit.add(CLOCK_WRONG, name, NULL, NULL, b"")
        if audit.is_repairing:
            put_clock(store, &batch)
            audit.findings.count_repaired(CLOCK_WRONG)
    if status.ok() or status.code == CODE_NOT_FOUND:
        name = Slice(b"floor", 5)
        status = audit.reader.get(META, name, &stored)
        if status.ok() and not is_valid_floor(stored):
            audit.add(FLOOR_WRONG, name, NULL, NULL, b"")
            if audit.is_repairing:
                put_floor(store, &batch)
                audit.findings.count_repaired(FLOOR_WRONG)
    if (status.ok() or status.code == CODE_NOT_FOUND) and batch.Count() > 0:
        return store.commit(&batch)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status check_pauses(Store* store, Audit* audit) noexcept nogil:
    """The rows of what is paused: their keys and their values."""
    cdef Cursor rows
    cdef Status status
    rows.set_source(META, audit.reader.snapshot())
    rows.open(store, b"pause:", 6)
    while status.ok() and rows.valid():
        if not is_pause_key(bytes_of(rows.key())):
            audit.add(PAUSE_WRONG, rows.key(), NULL, NULL, b"it names nothing that can be paused")
        elif not is_pause_value(rows.value()):
            audit.add(PAUSE_WRONG, rows.key(), NULL, NULL, b"it says not since when, or by whom")
        else:
            rows.next()
            continue
        if audit.is_repairing:
            status = repair_pause(store, rows.key())
            audit.findings.count_repaired(PAUSE_WRONG)
        rows.next()
    return rows.status() if status.ok() else status


cdef inline Status _check_link(Audit* audit, Slice row) noexcept nogil:
    """Whether a row says of a job what it depends on, or that an end is to be told."""
    cdef PinnableSlice stored
    cdef char[KEY_BYTES] key
    cdef RecordView job
    cdef const char* job_id = NULL
    cdef const char* scope = NULL
    cdef const char* detail = b"its key has a wrong length"
    cdef Status status
    if row.size() == RELEASE_MARKER_BYTES and row.data()[0] == RELEASE_MARKER_PREFIX:
        return status
    if row.size() == LINK_BYTES and row.data()[0] == LINK_PREFIX:
        job_id = row.data() + DEPENDENT_AT
        detail = b"there is no such job"
        status = find_by_id(audit, job_id, key, &stored)
        if status.ok():
            if not decode_row(key, bytes_of(stored), &job).ok():
                return status
            if offset_of_id(row.data() + 1, job.depends_on) < job.depends_on.size:
                return status
            scope = key
            detail = b"the job does not depend on that one"
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(job_id)):
            return Status() if status.code == CODE_NOT_FOUND else status
    audit.add(LINK_ORPHAN, row, scope, job_id, detail)
    if audit.is_repairing and audit.are_keys_valid():
        audit.add_orphan(LINK_ORPHAN, LINKS, row)
    return Status()
