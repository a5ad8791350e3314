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
from ops.dependencies cimport LINK_BYTES, blocks_dependents, encode_link
from ops.unique cimport encode_unique_row, owns_unique_key
from record.keys cimport CREATED_AT_AT, JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, SCOPE_BYTES
from record.record cimport Bytes, RecordView, equal, has_event, has_external_result, is_nil
from storage.rocksdb cimport PinnableSlice, Slice
from storage.storage cimport (
    CODE_NOT_FOUND, CODE_UNSUPPORTED_VERSION, EXPIRIES, IDEMPOTENCY, IDS, LINKS, PAYLOADS, RESULTS, UNIQUE,
    ColumnFamily, Status,
)
from store.apply cimport EXPIRY_BYTES, encode_expiry
from store.lookup cimport ID_ROW_BYTES, encode_id_row
from store.meta cimport id_matches_time
from store.store cimport RELEASE_MARKER_BYTES, Store, bytes_of, decode_row, encode_release_marker, slice_of


cdef inline Status check_job(Store* store, Audit* audit, const char* key, Bytes value) noexcept nogil:
    """One job and the side rows that it ought to have."""
    cdef RecordView job
    cdef JobRepair* mend
    cdef string name
    cdef PinnableSlice seen
    cdef FindingCode id_finding = NO_FINDING
    cdef FindingCode name_finding = NO_FINDING
    cdef FindingCode unique_finding = NO_FINDING
    cdef string unique_row
    cdef string unique_value
    cdef bint is_whole = check_record(audit, key, value, &job)
    cdef bint has_id = False
    cdef bint lacks_expiry = False
    cdef bint stands = False
    cdef int64_t size_bytes
    cdef Status status = _check_id(audit, key, is_whole, &has_id, &id_finding)
    audit.jobs += 1
    if not is_whole or not status.ok() or id_finding == JOB_TWICE:
        return status  # the side rows of a job that is there twice are those of the row that its id leads to
    if not id_matches_time(key + JOB_ID_AT, job.created_at):
        audit.add(JOB_TIME, Slice(key, KEY_BYTES), key, key + JOB_ID_AT, b"the id is of another time than created_at")
    if not is_nil(job.idempotency_key):
        assign_bytes(&name, key, SCOPE_BYTES)
        append_bytes(&name, job.idempotency_key.data, job.idempotency_key.size)
        status = _check_idempotency_key(audit, key, name, has_id, &seen, &name_finding)
    if status.ok() and is_nil(job.payload):
        # 0: an older writer did not say
        size_bytes = <int64_t>job.payload_bytes if job.payload_bytes > 0 else -1
        status = _check_external(audit, PAYLOADS, key, size_bytes, PAYLOAD_MISSING, PAYLOAD_WRONG, &stands)
        audit.payloads += stands and has_id
    if status.ok() and has_external_result(job):
        status = _check_external(audit, RESULTS, key, job.result_bytes, RESULT_MISSING, RESULT_WRONG, &stands)
        audit.results += stands and has_id
    if status.ok() and job.expires_at >= 0:
        status = _check_expiry(audit, key, &job, has_id, &lacks_expiry)
    if status.ok() and not is_nil(job.unique_key):
        status = _check_unique_key(store, audit, key, &job, has_id, &unique_row, &unique_value, &unique_finding)
    if status.ok() and not is_nil(job.depends_on):
        status = _check_links(store, audit, key, &job, has_id)
    if not status.ok() or not audit.is_repairing:
        return status
    if id_finding == name_finding == unique_finding == NO_FINDING and not lacks_expiry:
        return status
    mend = audit.add_repair(Slice(key, KEY_BYTES))
    if lacks_expiry:
        mend.expires_at = job.expires_at
    mend.id = id_finding
    mend.idempotency = name_finding
    if name_finding != NO_FINDING:
        mend.idempotency_row = name
        assign_bytes(&mend.idempotency_value, seen.data(), seen.size())
    mend.unique = unique_finding
    if unique_finding != NO_FINDING:
        mend.unique_row = unique_row
        mend.unique_value = unique_value
    return repair_jobs(store, audit) if audit.repairs.size() >= MAX_PENDING_REPAIRS else status


cdef inline bint check_record(Audit* audit, const char* key, Bytes value, RecordView* job) noexcept nogil:
    """Whether a row decodes and stands under its own key."""
    cdef Status status = decode_row(key, value, job)
    cdef FindingCode kind = JOB_VERSION if status.code == CODE_UNSUPPORTED_VERSION else JOB_RECORD
    if not status.ok():
        audit.add(kind, Slice(key, KEY_BYTES), key, key + JOB_ID_AT, status.reason)
    return status.ok()


cdef inline Status _check_id(
    Audit* audit, const char* key, bint is_whole, bint* has_id, FindingCode* finding
) noexcept nogil:
    """Whether a job's id leads to it. One whose row is not sound is given no new id row: its key may be damaged."""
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
            audit.add(JOB_TWICE, Slice(key, KEY_BYTES), key, job_id, b"the id leads to another row, which is there")
            finding[0] = JOB_TWICE
            return status
    elif status.code == CODE_NOT_FOUND:
        kind = ID_MISSING
    if status.code != CODE_NOT_FOUND:
        return status
    audit.broken_ids.add(JobId(job_id))
    if is_whole or kind == ID_WRONG:
        audit.add(kind, Slice(job_id, JOB_ID_BYTES), key, job_id, b"")
    if is_whole:
        finding[0] = kind
    return Status()


cdef inline Status _check_idempotency_key(
    Audit* audit, const char* key, const string& name, bint has_id, PinnableSlice* stored, FindingCode* finding
) noexcept nogil:
    """Whether a job's idempotency key leads to it, or else to another job that has the same one."""
    cdef PinnableSlice other
    cdef char[KEY_BYTES] other_key
    cdef RecordView owner
    cdef Bytes asked
    cdef const char* job_id = key + JOB_ID_AT
    cdef FindingCode kind = KEY_WRONG
    cdef Status status = audit.reader.get(IDEMPOTENCY, slice_of(name), stored)
    if status.ok() and stored.size() == JOB_ID_BYTES:
        if memcmp(stored.data(), job_id, JOB_ID_BYTES) == 0:
            audit.idempotency_keys += has_id
            return status
        status = find_by_id(audit, stored.data(), other_key, &other)
        if status.ok():
            asked.data = name.data() + SCOPE_BYTES
            asked.size = name.size() - SCOPE_BYTES
            # One that does not decode may have the key as well as not.
            if not decode_row(other_key, bytes_of(other), &owner).ok() or (
                equal(owner.idempotency_key, asked) and memcmp(other_key, key, SCOPE_BYTES) == 0
            ):
                # A later one took the key over when it was free again.
                if memcmp(other_key + CREATED_AT_AT, key + CREATED_AT_AT, 8) < 0:
                    audit.add(KEY_SHARED, slice_of(name), key, job_id, b"the key leads to an earlier job")
                return status
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(stored.data())):
            return Status() if status.code == CODE_NOT_FOUND else status
    elif status.code == CODE_NOT_FOUND:
        kind = KEY_MISSING
    elif not status.ok():
        return status
    audit.broken_idempotency_keys.add(lock_id_of(name))
    audit.add(kind, slice_of(name), key, job_id, b"")
    finding[0] = kind
    return Status()


cdef inline Status _check_external(
    Audit* audit, ColumnFamily family, const char* key, int64_t size_bytes, FindingCode missing, FindingCode wrong,
    bint* stands
) noexcept nogil:
    """Whether what a job's record has not, its payload or its result, stands in a row, as long as that says.

    -1: nothing says how long it is.
    """
    cdef PinnableSlice stored
    cdef Slice job_id = Slice(key + JOB_ID_AT, JOB_ID_BYTES)
    cdef Status status = audit.reader.get(family, job_id, &stored)
    stands[0] = status.ok()
    if status.code == CODE_NOT_FOUND:
        audit.add(missing, job_id, key, key + JOB_ID_AT, b"")
        return Status()
    if status.ok() and 0 <= size_bytes != <int64_t>stored.size():
        audit.add(wrong, job_id, key, key + JOB_ID_AT, b"it has another length than the record says")
    return status


cdef inline Status _check_expiry(
    Audit* audit, const char* key, const RecordView* job, bint has_id, bint* is_lacking
) noexcept nogil:
    """Whether the row is there by which a job is buried at its time. One that has ended may have lost it since."""
    cdef PinnableSlice stored
    cdef char[EXPIRY_BYTES] expiry
    cdef Status status
    encode_expiry(expiry, job.expires_at, key + JOB_ID_AT)
    status = audit.reader.get(EXPIRIES, Slice(expiry, EXPIRY_BYTES), &stored)
    if status.ok():
        audit.expiries += has_id
    elif status.code == CODE_NOT_FOUND:
        is_lacking[0] = job.state == PENDING or job.state == LEASED
        if is_lacking[0]:
            audit.add(EXPIRY_MISSING, Slice(expiry, EXPIRY_BYTES), key, key + JOB_ID_AT, b"")
        return Status()
    return status


# Unique keys in a check of a store: a job against the row of its key, and the repair of such rows.
#
# A later job may have taken a key over at any time but one: while the first is waiting for its first lease, and holds
# it. So only then is a row missed.


cdef inline Status _check_unique_key(
    Store* store, Audit* audit, const char* key, const RecordView* job, bint has_id, string* name, string* seen,
    FindingCode* finding
) noexcept nogil:
    """Whether the row of a job's unique key is there and leads to it. Writes the key of that row, and what it holds."""
    cdef PinnableSlice stored
    cdef PinnableSlice other
    cdef char[KEY_BYTES] other_key
    cdef RecordView owner
    cdef const char* job_id = key + JOB_ID_AT
    cdef FindingCode kind = UNIQUE_WRONG
    cdef Status status
    encode_unique_row(key, job.unique_key, name)
    status = audit.reader.get(UNIQUE, slice_of(name[0]), &stored)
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
            # One that does not decode may have taken the key over as well as not.
            if not decode_row(other_key, bytes_of(other), &owner).ok() or (
                equal(owner.unique_key, job.unique_key)
                and memcmp(other_key, key, SCOPE_BYTES) == 0
                and memcmp(other_key + CREATED_AT_AT, key + CREATED_AT_AT, 8) > 0
            ):
                return status
        elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(stored.data())):
            return Status() if status.code == CODE_NOT_FOUND else status
    assign_bytes(seen, stored.data(), stored.size() if kind == UNIQUE_WRONG else 0)
    audit.broken_unique_keys.add(lock_id_of(name[0]))
    audit.add(kind, slice_of(name[0]), key, job_id, b"")
    finding[0] = kind
    return Status()


cdef inline bint _must_own_key(Store* store, const RecordView* job) noexcept nogil:
    """Whether a job has held its key ever since it was stored."""
    return (
        job.state == PENDING
        and job.lease_generation == 0
        and owns_unique_key(job, <int64_t>store.last_seen_us())
        and not has_event(job[0], b"retried")
    )


# Links in a check of a store: what a job depends on against the rows that say so, and who will tell it of ends.


cdef inline Status _check_links(
    Store* store, Audit* audit, const char* key, const RecordView* job, bint has_id
) noexcept nogil:
    """Whether each job that one depends on leads to it, and each that it waits for will tell it of its end."""
    cdef char[LINK_BYTES] link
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
    status = Status()
    for i in range(job.waits_for.size // JOB_ID_BYTES):
        if status.ok():
            status = _check_wait(audit, key, job, job.waits_for.data + i * JOB_ID_BYTES)
    if status.ok() and audit.missing_links.size() >= MAX_PENDING_REPAIRS:
        status = repair_links(store, audit)
    return status


cdef inline Status _check_wait(
    Audit* audit, const char* key, const RecordView* job, const char* awaited
) noexcept nogil:
    """Whether a job that another waits for knows of it and holds it rightly, or else is about to tell it."""
    cdef char[RELEASE_MARKER_BYTES] end_row
    cdef char[KEY_BYTES] other_key
    cdef PinnableSlice stored
    cdef PinnableSlice noted
    cdef RecordView other
    cdef Status status = find_by_id(audit, awaited, other_key, &stored)
    if status.ok():
        if not decode_row(other_key, bytes_of(stored), &other).ok():
            return status
        if other.has_dependents >= 0 and blocks_dependents(other.state, job.dependency_policy):
            return status
    elif status.code != CODE_NOT_FOUND or audit.broken_ids.has(JobId(awaited)):
        return Status() if status.code == CODE_NOT_FOUND else status
    encode_release_marker(end_row, awaited)
    status = audit.reader.get(LINKS, Slice(end_row, RELEASE_MARKER_BYTES), &noted)
    if status.code == CODE_NOT_FOUND:
        _report_missing_link(audit, WAIT_LOST, Slice(end_row, RELEASE_MARKER_BYTES), key)
        return Status()
    return status


cdef inline void _report_missing_link(Audit* audit, FindingCode kind, Slice row, const char* key) noexcept nogil:
    audit.add(kind, row, key, key + JOB_ID_AT, b"")
    if audit.is_repairing:
        audit.add_missing_link(row)
