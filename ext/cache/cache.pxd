"""Cython declarations for the headers in cache/. Each header states which mutex its classes require."""

from libc.stdint cimport int64_t, uint64_t, uint8_t
from libcpp.string cimport string
from libcpp.vector cimport vector

from record.record cimport Bytes, Row
from storage.storage cimport Status

cdef extern from "cache/outcome.hpp" namespace "telha" nogil:
    cdef cppclass Outcome:
        Status status
        Row row
        Row old_row
        int64_t due_us
        bint is_written
        bint is_new

    cdef cppclass MetaRow:
        string key
        string value

    cdef cppclass List[Item]:
        size_t size() noexcept
        Item* at(size_t index) noexcept
        Item* data() noexcept
        Item* add() noexcept
        void resize(size_t size) noexcept
        void fill(size_t size, const Item& item) noexcept
        void reserve(size_t size) noexcept
        void remove_last() noexcept
        void clear() noexcept
        vector[Item]& items() noexcept

    # Cython declares libcpp's string methods as raising, so noexcept nogil code uses these helpers instead.
    void assign_bytes(string* out, const char* data, size_t size) noexcept
    void sort_unique(List[string]* strings) noexcept
    void append_bytes(string* out, const char* data, size_t size) noexcept

    cdef cppclass UniqueKeyOwner:
        string name
        Row row

    cdef cppclass PendingChanges:
        PendingChanges() noexcept
        List[Outcome]* updated
        List[Outcome] side_effects
        List[UniqueKeyOwner] unique_owners
        bint has_duplicates
        UniqueKeyOwner* find_unique_owner(const string& name) noexcept
        Row latest(const Row& row) noexcept

cdef extern from "<mutex>" nogil:
    cdef cppclass Mutex "std::mutex":
        void lock() noexcept
        void unlock() noexcept

    cdef cppclass MutexLock "std::unique_lock<std::mutex>":
        MutexLock() noexcept
        MutexLock(Mutex& mutex) noexcept
        void lock() noexcept
        void unlock() noexcept

cdef extern from "record/job_id.hpp" namespace "telha" nogil:
    cdef cppclass JobId:
        JobId() noexcept
        JobId(const char* bytes) noexcept

    JobId lock_id_of "telha::JobId::of_text"(const string& text) noexcept

cdef extern from "cache/job_locks.hpp" namespace "telha" nogil:
    cdef enum JobLock "telha::JobLock":
        LOCK_NONE "telha::JobLock::kNone"
        LOCK_LEASE "telha::JobLock::kLease"
        LOCK_OTHER "telha::JobLock::kOther"

    cdef cppclass ReleasedJobs:
        bint contains(const JobId& id) noexcept

    cdef cppclass JobLocks:
        JobLock state(const JobId& id) noexcept
        void acquire(const JobId& id, JobLock lock_type) noexcept
        void wait_for(MutexLock& lock, JobId id) noexcept
        size_t acquire_all(MutexLock& lock, const vector[JobId]& ids) noexcept
        void release(const JobId& id) noexcept
        void begin_recording(ReleasedJobs* released) noexcept
        void end_recording() noexcept

cdef extern from "cache/kind_filter.hpp" namespace "telha" nogil:
    enum:
        kMaxKinds

    cdef cppclass KindPattern:
        Bytes text
        bint is_exact

    cdef cppclass KindFilter:
        KindFilter() noexcept
        size_t count
        KindPattern* patterns
        void set_table(const Bytes& table) noexcept
        bint matches(const Bytes& kind) noexcept const

cdef extern from "cache/timer_heap.hpp" namespace "telha" nogil:
    cdef cppclass TimerHeap:
        void push(int64_t at_us, const char* key) noexcept
        const char* top(int64_t now_us) noexcept
        void pop() noexcept
        bint is_past_horizon(int64_t now_us) noexcept
        void clear() noexcept

cdef extern from "cache/ready_window.hpp" namespace "telha" nogil:
    cdef cppclass ReadyJob:
        const char* key "key.bytes"
        Row row

    cdef cppclass ReadyWindow:
        KindFilter kinds
        const char* scope() noexcept
        void offer(const Row& row, int64_t not_before_us, bint is_current) noexcept
        void remove(const char* key) noexcept
        void add(const char* key, const Bytes& value, int64_t not_before_us) noexcept
        const ReadyJob* first(int64_t now_us) noexcept
        int64_t next_due_us() noexcept
        bint is_complete() noexcept
        const char* cursor() noexcept
        size_t cursor_size() noexcept
        void begin_scan() noexcept
        bint is_scanning() noexcept
        size_t step_scale() noexcept
        string scanned_scope
        void limit_scan(const char* last_order) noexcept
        void end_scan(const char* last_order) noexcept
        void restart() noexcept

ctypedef ReadyWindow* ReadyWindowPtr

cdef extern from "cache/pauses.hpp" namespace "telha" nogil:
    cdef cppclass PauseKey:
        PauseKey() noexcept
        PauseKey(const char* scope, const Bytes& kind) noexcept
        const char* bytes
        size_t size
        string timed_row() noexcept

    const uint64_t NO_END "telha::PauseTimes::kNoEnd"

    cdef cppclass PauseTimes:
        PauseTimes() noexcept
        int64_t at_us
        uint64_t until_us

    cdef cppclass Pauses:
        bint is_current(int64_t now_us) noexcept
        bint has_capacity() noexcept
        const PauseTimes* find(const PauseKey& key) noexcept
        void set(const PauseKey& key, const PauseTimes& times) noexcept
        void erase(const PauseKey& key) noexcept
        int64_t first_end_us() noexcept
        int64_t next_end_us(const char* scope, const KindFilter& kinds) noexcept
        bint is_paused(const char* scope) noexcept
        bint is_paused(const char* scope, const Bytes& kind) noexcept

    bint is_pause_key "telha::PauseKey::is_valid"(const Bytes& key) noexcept

cdef extern from "cache/oldest_by_kind.hpp" namespace "telha" nogil:
    cdef cppclass OldestByKind:
        void charge(size_t rows) noexcept
        bint should_build() noexcept
        size_t begin_build() noexcept
        void end_build(size_t rows, bint is_complete) noexcept
        bint is_tracking() noexcept
        void reset() noexcept
        void add(const char* key, const Bytes& kind, int64_t ready_us) noexcept
        int64_t earliest_us(const Bytes& kind) noexcept
        bint pop_earliest(const Bytes& kind, char* key) noexcept

cdef extern from "cache/oldest_ready.hpp" namespace "telha" nogil:
    cdef cppclass OldestReady:
        KindFilter kinds
        size_t scanned_rows
        bint covers(const char* scope) noexcept
        bint is_tracking() noexcept
        void begin() noexcept
        void reset() noexcept
        void register_band(const char* key) noexcept
        void begin_scan(const char* front) noexcept
        void end_scan_before(const char* next) noexcept
        void end_scan_after(const char* last) noexcept
        bint is_front(const char* key) noexcept
        void add(const char* key, int64_t ready_us) noexcept
        void offer(const char* key, int64_t not_before_us) noexcept
        int64_t earliest_us() noexcept
        void pop_earliest(char* key) noexcept
        void reinsert(const char* key, int64_t ready_us) noexcept
        bint has_evicted_before(int64_t ready_us) noexcept

    cdef cppclass OldestReadyCache:
        Mutex query_mutex
        OldestReady* find(const char* scope, const KindFilter& kinds, size_t delayed_limit) noexcept
        OldestByKind* by_kind(const char* scope) noexcept
        void offer_by_kind(const char* key, const Bytes& kind, int64_t not_before_us) noexcept
        size_t size() noexcept
        OldestReady* at(size_t i) noexcept

cdef extern from "cache/ready_window.hpp" namespace "telha" nogil:
    cdef cppclass ReadyWindows:
        Pauses pauses
        OldestReadyCache oldest_ready
        ReadyWindow* find(const char* scope, const KindFilter& kinds) noexcept
        const vector[ReadyWindowPtr]* for_scope(const char* scope) noexcept
        void update_totals(ReadyWindow* window) noexcept
        void trim() noexcept
        void restart(const char* scope) noexcept
        void remove(const char* key) noexcept

cdef extern from "cache/scopes.hpp" namespace "telha" nogil:
    cdef cppclass KnownScopes:
        bint is_complete() noexcept
        void set_complete() noexcept
        void begin_tracking() noexcept
        string loaded_scope
        size_t size() noexcept
        bint advance(string* scope) noexcept
        void add(const char* scope) noexcept
        void copy_to(List[string]* out) noexcept

cdef extern from "cache/job_locks.hpp" namespace "telha" nogil:
    cdef cppclass LeasedRows:
        void put(const Row& row) noexcept
        void erase(const char* job_id) noexcept
        Row find(const char* job_id) noexcept

cdef extern from "cache/waiters.hpp" namespace "telha" nogil:
    cdef cppclass Waiter:
        Waiter() noexcept
        const char* scope
        const void* kinds
        const char* job_id
        Waiter* next

    cdef cppclass FinishWaiters:
        uint64_t ticket(const char* job_id) noexcept
        void notify(const char* job_id) noexcept
        bint sleep(MutexLock& lock, Waiter* self, uint64_t last_ticket, int64_t timeout_us) noexcept

    cdef cppclass Waiters:
        FinishWaiters finished
        uint64_t ticket(const char* scope) noexcept
        void notify(const char* scope) noexcept
        Waiter* first() noexcept
        void wake(Waiter* waiter) noexcept
        void wake_all() noexcept
        bint sleep(MutexLock& lock, Waiter* self, uint64_t last_ticket, int64_t timeout_us) noexcept

cdef extern from "cache/job_counts.hpp" namespace "telha" nogil:
    enum:
        kJobStates

    cdef cppclass StateCounts:
        StateCounts() noexcept
        int64_t& operator[](size_t state) noexcept

    cdef cppclass KindCount:
        string kind
        StateCounts jobs

    cdef cppclass CountTable:
        CountTable() noexcept
        bint is_full() noexcept
        void count(const char* scope, const Bytes& kind, uint8_t state) noexcept
        void count_undecodable(const char* scope, uint8_t state) noexcept
        StateCounts sum(const char* scope, const KindFilter& kinds) noexcept
        void list(const char* scope, List[KindCount]* out) noexcept

cdef extern from "cache/write_barrier.hpp" namespace "telha" nogil:
    cdef cppclass WriteBarrier:
        void block() noexcept
        void unblock() noexcept

cdef extern from "cache/job_counts.hpp" namespace "telha" nogil:
    cdef enum Availability "telha::JobCounts::Availability":
        COUNTS_NEED_SCAN "telha::JobCounts::Availability::kNeedsScan"

    cdef cppclass JobCounts:
        Availability check_availability() noexcept
        void begin_count() noexcept
        bint sum(const char* scope, const KindFilter& kinds, StateCounts* out) noexcept
        bint list(const char* scope, List[KindCount]* out) noexcept
        void end_count(const CountTable* scanned) noexcept
        bint is_known() noexcept
        void invalidate() noexcept
        void set_limit(size_t pairs) noexcept
        CountTable new_table() noexcept

    cdef cppclass CountDeltas:
        void increment(const char* key, const Bytes& kind, uint8_t state) noexcept
        void decrement(const char* key, const Bytes& kind, uint8_t state) noexcept
        void transfer(const char* key, const Bytes& kind, uint8_t old_state, uint8_t state) noexcept

cdef extern from "cache/finished_windows.hpp" namespace "telha" nogil:
    enum:
        POSITION_BYTES "telha::Position::kBytes"

    cdef cppclass Position:
        uint64_t at_us
        uint64_t id_high
        void encode(char* out) noexcept
        bint operator<=(const Position& other) noexcept

    Position decode_position "telha::Position::decode"(const char* data) noexcept
    Position highest_position "telha::Position::highest"() noexcept

    cdef cppclass NewestQuery:
        const char* scope
        uint8_t state
        bint is_archived
        Position low
        Position high

    cdef cppclass FinishedJob:
        uint64_t ended_at_us
        const char* job_key "job_key.bytes"
        Position key() noexcept

    cdef cppclass FinishedDeltas:
        void add(const char* key, bint is_archived, uint64_t ended_at_us) noexcept
        void remove(const char* key, bint is_archived, uint64_t ended_at_us) noexcept

    cdef cppclass FinishedWindows:
        Mutex fill_mutex
        bint read(const NewestQuery& query, size_t limit, List[FinishedJob]* out) noexcept
        void begin_fill(const NewestQuery& query) noexcept
        void fill(const char* key, bint is_archived, uint64_t ended_at_us) noexcept
        void end_fill(bint is_complete) noexcept
        size_t max_jobs() noexcept
        void set_max_jobs(size_t jobs) noexcept
        uint64_t scans() noexcept

cdef extern from "cache/limit_rule.hpp" namespace "telha" nogil:
    cdef cppclass Bounds:
        int64_t running
        int64_t rate_count
        int64_t rate_us
        int64_t cost_count
        int64_t cost_us
        int64_t waiting

    bint is_control_kind(Bytes kind) noexcept

cdef extern from "cache/scheduler.hpp" namespace "telha" nogil:
    cdef cppclass ScheduledJob "telha::LaneJob":
        pass

    cdef cppclass Scheduler:
        bint has_jobs
        bint is_changing
        bint may_be_active() noexcept
        bint is_active() noexcept
        bint has_limits() noexcept
        bint may_have_reserved_slots() noexcept
        void begin_lease(MutexLock& lock) noexcept
        void end_lease() noexcept
        void end_call() noexcept
        void advance(int64_t now_us) noexcept
        void drop(const ScheduledJob& job) noexcept
        bint is_limited(const Bytes& kind) noexcept
        bint allows_prefetch(const char* scope, const KindFilter& kinds) noexcept
        bint has_refusals() noexcept
        int64_t next_due_us(const char* scope, const KindFilter& kinds) noexcept
