"""Checks one job: its record must decode, and its index rows must exist and point to it."""

from libc.stdint cimport int64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport JobId, append_bytes, assign_bytes, lock_id_of
from fsck.audit cimport (
    EXPIRY_MISSING, ID_MISSING, ID_WRONG, JOB_RECORD, JOB_TIME, JOB_TWICE, JOB_VERSION, KEY_MISSING, KEY_SHARED,
    KEY_WRONG, LINK_MISSING, MAX_PENDING_REPAIRS, NO_FINDING, PAYLOAD_MISSING, PAYLOAD_WRONG, RESULT_MISSING,
    RESULT_WRONG, UNIQUE_MISSING, UNIQUE_WRONG, WAIT_LOST, Audit, FindingCode, JobRepair, find_by_id, find_by_id_row,
)
from fsck.repair cimport repair_jobs, repair_links
from ops.dependencies cimport LINK_BYTES, blocks_dependents
from ops.release_dependents cimport is_retained
from ops.unique cimport encode_unique_row, owns_unique_key
from record.keys cimport CREATED_AT_AT, JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, SCOPE_BYTES
from record.record cimport Bytes, RecordView, encode_row, equal, has_event, has_external_result, is_nil
from storage.rocksdb cimport PinnableSlice, Slice
from storage.storage cimport (
    CODE_NOT_FOUND, CODE_UNSUPPORTED_VERSION, EXPIRIES, IDEMPOTENCY, IDS, LINKS, PAYLOADS, RESULTS, UNIQUE,
    ColumnFamily, Status,
)
from store.apply cimport EXPIRY_BYTES, encode_expiry
from store.lookup cimport ID_ROW_BYTES, encode_id_row
from store.meta cimport id_matches_time
from store.settlement_log cimport SettlementLog, encode_link
from store.store cimport RELEASE_MARKER_BYTES, Store, bytes_of, decode_row, encode_release_marker, slice_of


cdef inline Status check_job(Store* store, Audit* audit, const char* key, Bytes value) noexcept nogil:
    """Check one job and its index rows. In repair mode, schedule the repairs that it needs."""
    cdef RecordView job
    cdef JobRepair* repair
    cdef string row_key
    cdef PinnableSlice row_value
    cdef FindingCode id_finding = NO_FINDING
    cdef FindingCode key_finding = NO_FINDING
    cdef FindingCode unique_finding = NO_FINDING
    cdef string unique_row
    cdef string unique_value
    cdef bint is_valid = check_record(audit, key, value, &job)
    cdef bint has_id = False
    cdef bint lacks_expiry = False
    cdef bint exists = False
    cdef int64_t size_bytes
    cdef Status status = _check_id(audit, key, is_valid, &has_id, &id_finding)
    audit.jobs += 1
    if not is_valid or not status.ok() or id_finding == JOB_TWICE:
        return status  # for a duplicate job, the index rows belong to the copy that the id row points to
    if not id_matches_time(key + JOB_ID_AT, job.created_at):
        audit.add(JOB_TIME, Slice(key, KEY_BYTES), key, key + JOB_ID_AT, b"the id's timestamp differs from created_at")
    if not is_nil(job.idempotency_key):
        assign_bytes(&row_key, key, SCOPE_BYTES)
        append_bytes(&row_key, job.idempotency_key.data, job.idempotency_key.size)
        status = _check_idempotency_key(audit, key, row_key, has_id, &row_value, &key_finding)
    if status.ok() and is_nil(job.payload):
        # payload_bytes is 0 in older records, which did not store the length.
        size_bytes = <int64_t>job.payload_bytes if job.payload_bytes > 0 else -1
        status = _check_external(audit, PAYLOADS, key, size_bytes, PAYLOAD_MISSING, PAYLOAD_WRONG, &exists)
        audit.payloads += exists and has_id
    if status.ok() and has_external_result(job):
        status = _check_external(audit, RESULTS, key, job.result_bytes, RESULT_MISSING, RESULT_WRONG, &exists)
        audit.results += exists and has_id
    if status.ok() and job.expires_at >= 0:
        status = _check_expiry(audit, key, &job, has_id, &lacks_expiry)
    if status.ok() and not is_nil(job.unique_key):
        status = _check_unique_key(store, audit, key, &job, has_id, &unique_row, &unique_value, &unique_finding)
    if status.ok() and not is_nil(job.depends_on):
        status = _check_links(store, audit, key, &job, has_id)
    if not status.ok() or not audit.is_repairing:
        return status
    if id_finding == key_finding == unique_finding == NO_FINDING and not lacks_expiry:
        return status
    repair = audit.add_repair(Slice(key, KEY_BYTES))
    if lacks_expiry:
        repair.expires_at = job.expires_at
    repair.id = id_finding
    repair.idempotency = key_finding
    if key_finding != NO_FINDING:
        repair.idempotency_row = row_key
        assign_bytes(&repair.idempotency_value, row_value.data(), row_value.size())
    repair.unique = unique_finding
    if unique_finding != NO_FINDING:
        repair.unique_row = unique_row
        repair.unique_value = unique_value
    return repair_jobs(store, audit) if audit.repairs.size() >= MAX_PENDING_REPAIRS else status


cdef inline bint check_record(Audit* audit, const char* key, Bytes value, RecordView* job) noexcept nogil:
    """Return whether a record decodes and matches its key. Adds a finding if it does not."""
    cdef Status status = decode_row(key, value, job)
    cdef FindingCode kind = JOB_VERSION if status.code == CODE_UNSUPPORTED_VERSION else JOB_RECORD
    if not status.ok():
        audit.add(kind, Slice(key, KEY_BYTES), key, key + JOB_ID_AT, status.reason)
    return status.ok()


cdef inline Status _check_id(
    Audit* audit, const char* key, bint is_valid, bint* has_id, FindingCode* finding
) noexcept nogil:
    """Check that the id row points to this job. An invalid record gets no repair, as its key may be corrupt."""
    cdef PinnableSlice stored
    cdef PinnableSlice other
    cdef char[ID_ROW_BYTES] expected
    cdef char[KEY_BYTES] other_key
    cdef const char* job_id = key + JOB_ID_AT
    cdef FindingCode kind = ID_WRONG
    cdef Status status = audit.reader.get(IDS, Slice(job_id, JOB_ID_BYTES), &stored)
    encode_id_row(expected, key, key)
    if status.ok() and stored.size() == ID_ROW_BYTES and memcmp(stored.data(), expected, ID_ROW_BYTES) == 0:
        audit.ids += 1
        has_id[0] = True
        return status
    if status.ok():
        status = find_by_id_row(audit, stored, job_id, other_key, &other)
        if status.ok():
            audit.add(JOB_TWICE, Slice(key, KEY_BYTES), key, job_id, b"the id points to another existing row")
            finding[0] = JOB_TWICE
            return status
    elif status.code == CODE_NOT_FOUND:
        kind = ID_MISSING
    if status.code != CODE_NOT_FOUND:
        return status
    audit.broken_ids.add(JobId(job_id))
    if is_valid or kind == ID_WRONG:
        audit.add(kind, Slice(job_id, JOB_ID_BYTES), key, job_id, b"")
    if is_valid:
        finding[0] = kind
    return Status()


cdef inline Status _check_idempotency_key(
    Audit* audit, const char* key, const string& row_key, bint has_id, PinnableSlice* stored, FindingCode* finding
) noexcept nogil:
    """Check that the idempotency row points to this job, or to a later job with the same key."""
    cdef PinnableSlice other
    cdef char[KEY_BYTES] other_key
    cdef RecordView owner
    cdef Bytes user_key
    cdef const char* job_id = key + JOB_ID_AT
    cdef FindingCode kind = KEY_WRONG
    cdef Status status = audit.reader.get(IDEMPOTENCY, slice_of(row_key), stored)
    if status.ok() and stored.size() == JOB_ID_BYTES:
        if memcmp(stored.data(), job_id, JOB_ID_BYTES) == 0:
            audit.idempotency_keys += has_id
            return status
        status = find_by_id(audit, stored.data(), other_key, &other)
        if status.ok():
            user_key.data = row_key.data() + SCOPE_BYTES
            user_key.size = row_key.size() - SCOPE_BYTES
            # If the other job does not decode, assume that it has the key.
            if not decode_row(other_key, bytes_of(other), &owner).ok() or (
                equal(owner.idempotency_key, user_key) and memcmp(other_key, key, SCOPE_BYTES) == 0
            ):
                # A later job may have reused the key after it expired; an earlier job cannot have.
                if memcmp(other_key + CREATED_AT_AT, key + CREATED_AT_AT, 8) < 0:
                    audit.add(KEY_SHARED, slice_of(row_key), key, job_id, b"the key points to an earlier job")
                return status
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(stored.data())):
            return Status() if status.code == CODE_NOT_FOUND else status
    elif status.code == CODE_NOT_FOUND:
        kind = KEY_MISSING
    elif not status.ok():
        return status
    audit.broken_idempotency_keys.add(lock_id_of(row_key))
    audit.add(kind, slice_of(row_key), key, job_id, b"")
    finding[0] = kind
    return Status()


cdef inline Status _check_external(
    Audit* audit, ColumnFamily family, const char* key, int64_t size_bytes, FindingCode missing, FindingCode wrong,
    bint* exists
) noexcept nogil:
    """Check that a separately stored payload or result exists and is `size_bytes` long (-1 for unknown)."""
    cdef PinnableSlice stored
    cdef Slice job_id = Slice(key + JOB_ID_AT, JOB_ID_BYTES)
    cdef Status status = audit.reader.get(family, job_id, &stored)
    exists[0] = status.ok()
    if status.code == CODE_NOT_FOUND:
        audit.add(missing, job_id, key, key + JOB_ID_AT, b"")
        return Status()
    if status.ok() and 0 <= size_bytes != <int64_t>stored.size():
        audit.add(wrong, job_id, key, key + JOB_ID_AT, b"the length does not match the job's record")
    return status


cdef inline Status _check_expiry(
    Audit* audit, const char* key, const RecordView* job, bint has_id, bint* is_missing
) noexcept nogil:
    """Check the expiry row, which the reaper needs to expire the job. It is optional once the job is finished."""
    cdef PinnableSlice stored
    cdef char[EXPIRY_BYTES] expiry
    cdef Status status
    encode_expiry(expiry, job.expires_at, key + JOB_ID_AT)
    status = audit.reader.get(EXPIRIES, Slice(expiry, EXPIRY_BYTES), &stored)
    if status.ok():
        audit.expiries += has_id
    elif status.code == CODE_NOT_FOUND:
        is_missing[0] = job.state == PENDING or job.state == LEASED
        if is_missing[0]:
            audit.add(EXPIRY_MISSING, Slice(expiry, EXPIRY_BYTES), key, key + JOB_ID_AT, b"")
        return Status()
    return status


cdef inline Status _check_unique_key(
    Store* store, Audit* audit, const char* key, const RecordView* job, bint has_id, string* row_key,
    string* row_value, FindingCode* finding
) noexcept nogil:
    """Check that the unique-key row points to this job. Fills `row_key` and, if there is a finding, `row_value`.

    The row is required only while the job holds the key and awaits its first lease. At any other time, a later job
    may have taken over the key.
    """
    cdef PinnableSlice stored
    cdef PinnableSlice other
    cdef char[KEY_BYTES] other_key
    cdef RecordView owner
    cdef const char* job_id = key + JOB_ID_AT
    cdef FindingCode kind = UNIQUE_WRONG
    cdef Status status
    encode_unique_row(key, job.unique_key, row_key)
    status = audit.reader.get(UNIQUE, slice_of(row_key[0]), &stored)
    if status.ok() and stored.size() == JOB_ID_BYTES and memcmp(stored.data(), job_id, JOB_ID_BYTES) == 0:
        audit.unique_keys += has_id
        return status
    if status.code == CODE_NOT_FOUND:
        kind = UNIQUE_MISSING
    elif not status.ok():
        return status
    if not _must_own_key(store, job):
        return Status()
    if kind == UNIQUE_WRONG and stored.size() == JOB_ID_BYTES:
        status = find_by_id(audit, stored.data(), other_key, &other)
        if status.ok():
            # If the other job does not decode, assume that it took over the key.
            if not decode_row(other_key, bytes_of(other), &owner).ok() or (
                equal(owner.unique_key, job.unique_key)
                and memcmp(other_key, key, SCOPE_BYTES) == 0
                and memcmp(other_key + CREATED_AT_AT, key + CREATED_AT_AT, 8) > 0
            ):
                return status
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(stored.data())):
            return Status() if status.code == CODE_NOT_FOUND else status
    assign_bytes(row_value, stored.data(), stored.size() if kind == UNIQUE_WRONG else 0)
    audit.broken_unique_keys.add(lock_id_of(row_key[0]))
    audit.add(kind, slice_of(row_key[0]), key, job_id, b"")
    finding[0] = kind
    return Status()


cdef inline bint _must_own_key(Store* store, const RecordView* job) noexcept nogil:
    """Return whether the job has held its unique key continuously since it was enqueued."""
    return (
        job.state == PENDING
        and job.lease_generation == 0
        and owns_unique_key(job, <int64_t>store.last_seen_us())
        and not has_event(job[0], b"retried")
    )


cdef inline Status _check_links(
    Store* store, Audit* audit, const char* key, const RecordView* job, bint has_id
) noexcept nogil:
    """Check that each dependency has a link row, and that each unresolved one will eventually release the job."""
    cdef char[LINK_BYTES] link
    cdef SettlementLog log
    cdef PinnableSlice stored
    cdef size_t i
    cdef Status status
    for i in range(job.depends_on.size // JOB_ID_BYTES):
        encode_link(link, job.depends_on.data + i * JOB_ID_BYTES, key + JOB_ID_AT)
        status = audit.reader.get(LINKS, Slice(link, LINK_BYTES), &stored)
        if status.ok():
            audit.links += has_id
        elif status.code == CODE_NOT_FOUND:
            _report_missing_link(audit, LINK_MISSING, Slice(link, LINK_BYTES), key)
        else:
            return status
    if job.state != PENDING:
        return Status()
    status = log.load(store, encode_row(key, job[0], NULL), audit.reader.snapshot())
    for i in range(job.waits_for.size // JOB_ID_BYTES):
        if status.ok():
            status = _check_wait(audit, key, job, &log, job.waits_for.data + i * JOB_ID_BYTES)
    if status.ok() and audit.missing_links.size() >= MAX_PENDING_REPAIRS:
        status = repair_links(store, audit)
    return status


cdef inline Status _check_wait(
    Audit* audit, const char* key, const RecordView* job, SettlementLog* log, const char* dependency_id
) noexcept nogil:
    """Check that a dependency either has `has_dependents` set and still blocks the job, or has a release marker.

    A retained marker releases nothing, so it counts only if the dependency is in the job's settlement log.
    """
    cdef char[RELEASE_MARKER_BYTES] marker_key
    cdef char[KEY_BYTES] other_key
    cdef PinnableSlice stored
    cdef PinnableSlice marker_value
    cdef RecordView other
    cdef Status status = find_by_id(audit, dependency_id, other_key, &stored)
    if status.ok():
        if not decode_row(other_key, bytes_of(stored), &other).ok():
            return status
        if other.has_dependents >= 0 and blocks_dependents(other.state, job.dependency_policy):
            return status
    elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(dependency_id)):
        return Status() if status.code == CODE_NOT_FOUND else status
    encode_release_marker(marker_key, dependency_id)
    status = audit.reader.get(LINKS, Slice(marker_key, RELEASE_MARKER_BYTES), &marker_value)
    if status.code == CODE_NOT_FOUND or (status.ok() and is_retained(marker_value) and not log.contains(dependency_id)):
        _report_missing_link(audit, WAIT_LOST, Slice(marker_key, RELEASE_MARKER_BYTES), key)
        return Status()
    return status


cdef inline void _report_missing_link(Audit* audit, FindingCode kind, Slice row, const char* key) noexcept nogil:
    audit.add(kind, row, key, key + JOB_ID_AT, b"")
    if audit.is_repairing:
        audit.add_missing_link(row)
