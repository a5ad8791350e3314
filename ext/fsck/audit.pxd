"""Cython declarations for fsck/audit.hpp and fsck/findings.hpp, and job lookup in the fsck snapshot."""

from libc.stdint cimport int64_t, uint64_t, uint8_t
from libcpp.string cimport string
from libcpp.vector cimport vector

from cache.cache cimport JobId
from record.keys cimport (
    COMPLETED, DEAD, FAILED, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, SCOPE_BYTES, State, encode_key, get_be64,
    patch_state,
)
from storage.rocksdb cimport PinnableSlice, Slice, Snapshot
from storage.storage cimport ARCHIVE, CODE_NOT_FOUND, IDS, JOBS, ColumnFamily, Status, status_of
from store.lookup cimport ID_ROW_BYTES
from store.store cimport Store

cdef extern from "fsck/findings.hpp" namespace "telha" nogil:
    cdef enum FindingCode "telha::FindingCode":
        JOB_KEY "telha::FindingCode::kJobKey"
        JOB_RECORD "telha::FindingCode::kJobRecord"
        JOB_VERSION "telha::FindingCode::kJobVersion"
        JOB_TWICE "telha::FindingCode::kJobTwice"
        JOB_TIME "telha::FindingCode::kJobTime"
        ID_MISSING "telha::FindingCode::kIdMissing"
        ID_WRONG "telha::FindingCode::kIdWrong"
        ID_ORPHAN "telha::FindingCode::kIdOrphan"
        KEY_MISSING "telha::FindingCode::kKeyMissing"
        KEY_WRONG "telha::FindingCode::kKeyWrong"
        KEY_SHARED "telha::FindingCode::kKeyShared"
        KEY_ORPHAN "telha::FindingCode::kKeyOrphan"
        PAYLOAD_MISSING "telha::FindingCode::kPayloadMissing"
        PAYLOAD_WRONG "telha::FindingCode::kPayloadWrong"
        PAYLOAD_ORPHAN "telha::FindingCode::kPayloadOrphan"
        EXPIRY_MISSING "telha::FindingCode::kExpiryMissing"
        EXPIRY_ORPHAN "telha::FindingCode::kExpiryOrphan"
        RESULT_MISSING "telha::FindingCode::kResultMissing"
        RESULT_WRONG "telha::FindingCode::kResultWrong"
        RESULT_ORPHAN "telha::FindingCode::kResultOrphan"
        UNIQUE_MISSING "telha::FindingCode::kUniqueMissing"
        UNIQUE_WRONG "telha::FindingCode::kUniqueWrong"
        UNIQUE_ORPHAN "telha::FindingCode::kUniqueOrphan"
        LINK_MISSING "telha::FindingCode::kLinkMissing"
        LINK_ORPHAN "telha::FindingCode::kLinkOrphan"
        WAIT_LOST "telha::FindingCode::kWaitLost"
        CLOCK_WRONG "telha::FindingCode::kClockWrong"
        FLOOR_WRONG "telha::FindingCode::kFloorWrong"
        PAUSE_WRONG "telha::FindingCode::kPauseWrong"
        NO_FINDING "telha::FindingCode::kCount"

    cdef cppclass Finding:
        FindingCode kind
        string row
        string scope
        string job_id
        const char* detail

    cdef cppclass Findings:
        void count_repaired(FindingCode kind) noexcept
        uint64_t found(FindingCode kind) noexcept
        uint64_t repaired(FindingCode kind) noexcept
        size_t listed() noexcept
        const Finding& at(size_t i) noexcept

    cdef cppclass BoundedIdSet:
        void add(const JobId& id) noexcept
        bint has(const JobId& id) noexcept
        bint is_full() noexcept

cdef extern from "store/cursor.hpp" namespace "telha" nogil:
    cdef cppclass SnapshotReader:
        void begin(Store* store) noexcept
        void end() noexcept
        const Snapshot* snapshot() noexcept
        Status get(ColumnFamily family, const Slice& key, PinnableSlice* out) noexcept

cdef extern from "fsck/audit.hpp" namespace "telha" nogil:
    cdef cppclass JobRepair:
        string key
        FindingCode id
        FindingCode idempotency
        string idempotency_row
        string idempotency_value
        int64_t expires_at
        FindingCode unique
        string unique_row
        string unique_value

    cdef cppclass OrphanRow:
        ColumnFamily family
        string key
        string value

    cdef cppclass Audit:
        Audit() noexcept
        bint is_repairing
        bint is_partial
        bint has_repaired
        uint64_t jobs
        uint64_t ids
        uint64_t idempotency_keys
        uint64_t payloads
        uint64_t expiries
        uint64_t results
        uint64_t unique_keys
        uint64_t links
        SnapshotReader reader
        Findings findings
        BoundedIdSet broken_ids
        BoundedIdSet broken_idempotency_keys
        BoundedIdSet broken_unique_keys
        vector[JobRepair] repairs
        vector[OrphanRow] orphans
        vector[string] missing_links
        void reset() noexcept
        void add(FindingCode kind, const Slice& row, const char* scope, const char* job_id, const char* detail) noexcept
        void add_orphan(FindingCode kind, ColumnFamily family, const Slice& key) noexcept
        void add_orphan_with_value(FindingCode kind, ColumnFamily family, const Slice& key, const Slice& value) noexcept
        void add_missing_link(const Slice& row) noexcept
        JobRepair* add_repair(const Slice& key) noexcept
        bint are_keys_valid() noexcept
        bint are_records_valid() noexcept

    enum:
        MAX_PENDING_REPAIRS "telha::Audit::kMaxPendingRepairs"


cdef inline Status find_by_id(Audit* audit, const char* job_id, char* key, PinnableSlice* row) noexcept nogil:
    """Look up a job by id and fill `key` and `row`. Returns CODE_NOT_FOUND if its id row or job row is missing."""
    cdef PinnableSlice stored
    cdef Status status = audit.reader.get(IDS, Slice(job_id, JOB_ID_BYTES), &stored)
    if status.ok():
        status = find_by_id_row(audit, stored, job_id, key, row)
    return status


cdef inline Status find_by_id_row(
    Audit* audit, const Slice& id_row, const char* job_id, char* key, PinnableSlice* row
) noexcept nogil:
    """Like `find_by_id`, given the value of the id row. That value has no state, so each state is tried."""
    cdef State[5] states
    cdef const char* location = id_row.data()
    cdef Status status = status_of(CODE_NOT_FOUND)
    cdef int i
    if id_row.size() != ID_ROW_BYTES:
        return status
    states[0], states[1], states[2], states[3], states[4] = COMPLETED, PENDING, LEASED, DEAD, FAILED
    encode_key(key, location, PENDING, <uint8_t>location[SCOPE_BYTES], get_be64(location + SCOPE_BYTES + 1), job_id)
    for i in range(5):
        patch_state(key, <uint8_t>states[i])
        status = audit.reader.get(JOBS, Slice(key, KEY_BYTES), row)
        if status.code == CODE_NOT_FOUND and (states[i] == COMPLETED or states[i] == DEAD):
            status = audit.reader.get(ARCHIVE, Slice(key, KEY_BYTES), row)
        if status.code != CODE_NOT_FOUND:
            break
    return status
