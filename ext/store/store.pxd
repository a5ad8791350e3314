"""Cython declarations for the headers in store/, slice conversions and row decoding."""

from libc.stdint cimport int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport (
    CountDeltas, FinishedDeltas, FinishedWindows, JobCounts, JobLocks, KnownScopes, LeasedRows, List, Mutex, Outcome,
    ReadyWindows, Scheduler, TimerHeap, Waiters, WriteBarrier,
)
from record.record cimport Bytes, RecordView, Row, decode, kOk, kUnsupportedVersion, matches_key
from storage.rocksdb cimport ColumnFamilyHandle, Slice, Snapshot, WriteBatch
from storage.storage cimport (
    CODE_UNSUPPORTED_VERSION, ColumnFamily, CurrentJobSettings, DataLoss, Database, OwnerLock, Settings, Status,
    WriteFailure,
    status_corrupt,
)

cdef extern from "cache/signal_index.hpp" namespace "telha" nogil:
    bint is_signal "telha::SignalIndex::is_signal"(const Bytes& kind) noexcept

    cdef cppclass SignalIndex:
        Mutex scan_mutex
        bint begin(const char* scope) noexcept
        void abandon(const char* scope) noexcept
        void update(const Row& row) noexcept
        bint advance(const char* scope, char* key) noexcept

cdef extern from "store/change_feed.hpp" namespace "telha" nogil:
    enum:
        CHANGE_NUMBER_BYTES "telha::ChangeFeed::kNumberBytes"
        CHANGE_STATE_AT "telha::ChangeFeed::kStateAt"
        CHANGE_SCOPE_AT "telha::ChangeFeed::kScopeAt"
        CHANGE_JOB_ID_AT "telha::ChangeFeed::kJobIdAt"
        CHANGE_KIND_AT "telha::ChangeFeed::kKindAt"

    cdef cppclass FeedBounds "telha::ChangeFeed::FeedBounds":
        uint64_t oldest
        uint64_t end
        uint64_t next
        uint64_t capacity

    cdef cppclass ChangeFeed:
        Mutex config_mutex
        bint is_enabled() noexcept
        FeedBounds bounds() noexcept
        void set_capacity(uint64_t capacity, const Database& database, WriteBatch* batch) noexcept
        void skip_sequence(const Database& database, WriteBatch* batch) noexcept

cdef extern from "store/store.hpp" namespace "telha" nogil:
    cdef cppclass WriteObservers:
        WriteBarrier barrier
        JobCounts counts
        FinishedWindows finished
        ChangeFeed feed
        void catch_up(const Database& database) noexcept
        void invalidate() noexcept

    cdef cppclass AtomicCounter "std::atomic<uint64_t>":
        uint64_t load() noexcept
        uint64_t fetch_add(uint64_t amount) noexcept

    cdef struct DeferredWrites "telha::GroupCommit::Writes":
        uint64_t first
        uint64_t last

    cdef cppclass Store:
        Store() noexcept
        OwnerLock owner
        Settings settings
        CurrentJobSettings job_settings
        Database database
        WriteObservers observers
        Mutex reaper_mutex
        Mutex fsck_mutex
        Mutex clock_mutex
        Mutex mutex
        JobLocks locks
        Waiters waiters
        KnownScopes scopes
        ReadyWindows windows
        SignalIndex signals
        Scheduler scheduler
        LeasedRows leased_rows
        TimerHeap lease_deadlines
        bint are_leases_loaded
        uint64_t generation_floor
        uint64_t corrupt_leases
        AtomicCounter cache_version
        AtomicCounter corrupt_rows
        DataLoss data_loss
        WriteFailure failure
        Status open(bint allow_data_loss) noexcept
        Status close() noexcept
        void acquire_turn() noexcept
        void release_turn() noexcept
        void reacquire_turn() noexcept
        bint is_open() noexcept
        Status commit(WriteBatch* batch) noexcept
        bint defer_sync() noexcept
        DeferredWrites end_deferral() noexcept
        void request_sync(int event) noexcept
        Status sync(DeferredWrites writes) noexcept
        Status flush() noexcept
        void reclaim_space() noexcept
        Status reopen() noexcept
        void reopen_if_failed() noexcept
        uint64_t next_created_at(int64_t now_us) noexcept
        uint64_t random() noexcept
        uint64_t last_seen_us() noexcept
        int64_t advance_time(int64_t now_us) noexcept
        void restore_clock(uint64_t last_created_at, uint64_t seen_us) noexcept

    size_t close_all_stores() noexcept
    void check_reads(Status* status) noexcept

    cdef cppclass CallGuard:
        CallGuard() noexcept
        Status enter(Store* store) noexcept
        Status enter_without_result(Store* store) noexcept
        void end_reads() noexcept

cdef extern from "store/cursor.hpp" namespace "telha" nogil:
    cdef cppclass Cursor:
        Cursor() noexcept
        void set_source(ColumnFamily family, const Snapshot* snapshot) noexcept
        void skip_block_cache() noexcept
        void use_empty_ranges() noexcept
        void open(Store* store, const char* prefix, size_t size) noexcept
        void open_at(Store* store, const char* prefix, size_t size, const char* start, size_t start_size) noexcept
        void open_unpositioned(Store* store) noexcept
        void open_at_last(Store* store, const Slice& low, const Slice& high) noexcept
        void previous() noexcept
        void seek(const char* key, size_t size) noexcept
        bint valid() noexcept
        void next() noexcept
        Slice key() noexcept
        Slice value() noexcept
        Status status() noexcept
        bint skip_prefix(const char* scope, size_t size) noexcept

cdef extern from "store/repeats.hpp" namespace "telha" nogil:
    cdef enum Counted "telha::Counted":
        pass

    cdef cppclass Repeats:
        Counted counted
        Status status() noexcept
        void add_update(List[Outcome]* outcomes, size_t index) noexcept
        Status add_enqueue(List[Outcome]* outcomes) noexcept

cdef extern from "store/write_batch.hpp" namespace "telha" nogil:
    # Clears and returns the calling thread's batch, invalidating any earlier use of it.
    WriteBatch* reset_thread_batch() noexcept
    # The deltas of that batch.
    CountDeltas* thread_count_deltas() noexcept
    FinishedDeltas* thread_finished_deltas() noexcept
    Repeats* thread_repeats() noexcept


cdef inline Slice slice_of(const string& text) noexcept nogil:
    return Slice(text.data(), text.size())


cdef inline Bytes bytes_of(const Slice& slice) noexcept nogil:
    cdef Bytes span
    span.data = slice.data()
    span.size = slice.size()
    return span


cdef inline Slice slice_of_bytes(const Bytes& span) noexcept nogil:
    return Slice(span.data, span.size)


cdef inline Status decode_row(const char* key, const Bytes& value, RecordView* out) noexcept nogil:
    """Decode a job row and check it against its key. Requires a key of KEY_BYTES bytes."""
    cdef const char* reason = NULL
    cdef int result = decode(value.data, value.size, out, &reason)
    cdef Status status
    if result != kOk:
        status = status_corrupt(reason)
        if result == kUnsupportedVersion:
            status.code = CODE_UNSUPPORTED_VERSION
        return status
    if not matches_key(out[0], key):
        return status_corrupt(b"record and key disagree")
    return status


cdef extern from "store/write_batch.hpp" namespace "telha" nogil:
    enum:
        LINK_PREFIX "telha::kLinkPrefix"

    enum:
        RELEASE_MARKER_PREFIX "telha::kReleaseMarkerPrefix"
        RELEASE_MARKER_BYTES "telha::kReleaseMarkerBytes"

    cdef cppclass IdSet:
        IdSet() noexcept
        bint add(const char* job_id) noexcept
        bint contains(const char* job_id) noexcept
        bint is_empty() noexcept
        bint has_id_at_or_before(const char* job_id) noexcept
        void clear() noexcept
        void pop_first(char* out) noexcept

    IdSet* thread_finished_jobs() noexcept
    void encode_release_marker(char* out, const char* job_id) noexcept

    void put_release_marker(WriteBatch* batch, ColumnFamilyHandle* links, const char* job_id, uint64_t nonce) noexcept
