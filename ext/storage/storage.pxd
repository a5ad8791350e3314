"""Cython declarations for the headers in storage/."""

from libc.stdint cimport int64_t, uint32_t, uint64_t, uint8_t
from libcpp.string cimport string

from storage.rocksdb cimport DB, ColumnFamilyHandle, RocksStatus, Slice

cdef extern from "storage/status.hpp" namespace "telha" nogil:
    cdef enum StatusCode "telha::StatusCode":
        CODE_OK "telha::StatusCode::kOk"
        CODE_NOT_FOUND "telha::StatusCode::kNotFound"
        CODE_LEASE_CONFLICT "telha::StatusCode::kLeaseConflict"
        CODE_INVALID_TRANSITION "telha::StatusCode::kInvalidTransition"
        CODE_IDEMPOTENCY_CONFLICT "telha::StatusCode::kIdempotencyConflict"
        CODE_UNIQUE_CONFLICT "telha::StatusCode::kUniqueConflict"
        CODE_AWAITED "telha::StatusCode::kAwaited"
        CODE_CORRUPT "telha::StatusCode::kCorrupt"
        CODE_UNSUPPORTED_VERSION "telha::StatusCode::kUnsupportedVersion"
        CODE_CLOSED "telha::StatusCode::kClosed"
        CODE_FORKED "telha::StatusCode::kForked"
        CODE_WRITE_FAILED "telha::StatusCode::kWriteFailed"
        CODE_STORAGE "telha::StatusCode::kStorage"
        CODE_NO_RECEIPT "telha::StatusCode::kNoReceipt"
        CODE_BACKLOG_FULL "telha::StatusCode::kBacklogFull"
        CODE_TOO_MANY_REPEATS "telha::StatusCode::kTooManyRepeats"

    cdef cppclass Status:
        Status() noexcept
        StatusCode code
        bint outcome_unknown
        uint8_t state
        uint64_t generation
        const char* reason
        RocksStatus rocks_status() noexcept
        const char* limit_name() noexcept
        const char* holder() noexcept
        bint ok() noexcept

    Status status_of "telha::Status::of"(StatusCode code) noexcept
    Status status_from_read "telha::Status::from_read"(RocksStatus status) noexcept
    Status status_rejected "telha::Status::rejected"(StatusCode code, uint64_t generation, uint8_t state) noexcept
    Status status_lease_conflict "telha::Status::lease_conflict"(
        uint64_t generation, uint8_t state, const Slice& holder
    ) noexcept
    Status status_corrupt "telha::Status::corrupt"(const char* reason) noexcept

cdef extern from "storage/settings.hpp" namespace "telha" nogil:
    cdef enum Durability "telha::Durability":
        SYNC "telha::Durability::kSync"

    cdef cppclass Settings:
        Durability durability
        int64_t group_sync_ms
        uint64_t memtable_bytes
        uint64_t block_cache_bytes
        uint64_t window_jobs
        void set_path(const char* data, size_t size) noexcept

    cdef cppclass JobSettings:
        bint is_fair
        int64_t max_attempts
        int64_t max_crashes
        int64_t lease_grace_us
        int64_t backoff_base_secs
        int64_t backoff_factor
        int64_t backoff_cap_secs
        int64_t idempotency_us
        int64_t archive_after_us
        int64_t purge_after_us
        int64_t purge_completed_after_us
        void add_kind_base(const char* kind, size_t size, int64_t base_secs) noexcept
        int64_t kind_base_secs(const char* kind, size_t size) noexcept const

    cdef cppclass CurrentJobSettings:
        const JobSettings* get() noexcept
        void set(const JobSettings& settings) noexcept

cdef extern from "storage/database.hpp" namespace "telha" nogil:
    cdef enum ColumnFamily "telha::ColumnFamily":
        META "telha::ColumnFamily::kMeta"
        JOBS "telha::ColumnFamily::kJobs"
        IDS "telha::ColumnFamily::kIds"
        IDEMPOTENCY "telha::ColumnFamily::kIdempotency"
        PAYLOADS "telha::ColumnFamily::kPayloads"
        RESULTS "telha::ColumnFamily::kResults"
        EXPIRIES "telha::ColumnFamily::kExpiries"
        DATA "telha::ColumnFamily::kData"
        UNIQUE "telha::ColumnFamily::kUnique"
        LINKS "telha::ColumnFamily::kLinks"
        ARCHIVE "telha::ColumnFamily::kArchive"
        CHANGES "telha::ColumnFamily::kChanges"

    const size_t COLUMN_FAMILIES "telha::kColumnFamilies"

    cdef cppclass DataLoss:
        string damage
        uint64_t sequence_numbers

    cdef cppclass Database:
        DB* db() noexcept
        ColumnFamilyHandle* family(ColumnFamily family) noexcept
        void note_result(const Slice& result) noexcept

cdef extern from "storage/write_failure.hpp" namespace "telha" nogil:
    cdef cppclass WriteFailure:
        bint is_set() noexcept
        Status status() noexcept

    const size_t PROBE_BYTES "telha::kProbeBytes"

cdef extern from "storage/owner_lock.hpp" namespace "telha" nogil:
    cdef cppclass OwnerLock:
        int acquire(const char* directory) noexcept
        const string& directory() noexcept
        int directory_fd() noexcept
        int owner_pid() noexcept

cdef extern from "storage/pinned_path.hpp" nogil:
    string resolve_pinned "telha::pinned::resolve"(const string& path) noexcept

cdef extern from "storage/process.hpp" namespace "telha::fork" nogil:
    bint is_forked_child() noexcept
    void skip_destructors() noexcept
    int install_handlers() noexcept

cdef extern from "storage/crc32c.hpp" namespace "telha" nogil:
    uint32_t compute_crc32c "telha::crc32c"(const char* data, size_t size) noexcept
