"""Queue statistics: job counts, and the time at which the oldest ready job became ready.

Takes no job locks. After an unclean shutdown, the first count query scans the store. Other count queries wait for that
scan, but writers do not.
"""

from libc.stdint cimport INT64_MAX, UINT8_MAX, int64_t
from libc.string cimport memcpy, memset
from libcpp.string cimport string

from cache.cache cimport (
    COUNTS_NEED_SCAN, CountTable, KindCount, KindFilter, List, MutexLock, OldestByKind, OldestReady, StateCounts,
    assign_bytes, kJobStates,
)
from ops.list cimport next_in_state, open_state
from ops.ready cimport find_oldest_unblocked
from record.keys cimport (
    KEY_BYTES, PENDING, PRIORITY_AT, SCOPE_BYTES, STATE_PREFIX_BYTES, key_created_at_us, key_priority, key_state,
    state_prefix,
)
from record.record cimport Bytes, RecordView, Row, kind_of
from storage.storage cimport CODE_NOT_FOUND, JOBS, Status
from store.lease_order cimport (
    LeaseRequest, cached_scopes, decode_at, has_job_key, is_delayed, is_leasable, matches_kind,
)
from store.lookup cimport get_job
from store.scheduling cimport advance_pauses
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row


cdef inline Status count_jobs(
    Store* store, const char* scope, const KindFilter* kinds, StateCounts* out
) noexcept nogil:
    """Count the jobs of a scope (NULL: all) by state."""
    cdef CallGuard guard
    cdef CountTable table
    cdef KindFilter all_kinds
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _load_counts(store)
    if status.ok() and not store.observers.counts.sum(scope, kinds[0], out):
        status = _count_by_scan(store, scope, kinds, kinds.count > 0, &table)
        out[0] = table.sum(NULL, all_kinds)
    return status


cdef inline Status count_kinds(Store* store, const char* scope, List[KindCount]* out) noexcept nogil:
    """Count jobs by kind and state, sorted by kind. Undecodable rows are counted under the empty kind."""
    cdef CallGuard guard
    cdef CountTable table
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _load_counts(store)
    if status.ok() and not store.observers.counts.list(scope, out):
        status = _count_by_scan(store, scope, NULL, True, &table)
        table.list(NULL, out)
    return status


cdef inline Status _load_counts(Store* store) noexcept nogil:
    """Make the count cache current, unless there are too many (scope, kind) pairs. Requires a CallGuard."""
    cdef CountTable table
    cdef Cursor rows  # not a snapshot, whose release makes RocksDB 7.8 rewrite files
    cdef Status status
    store.observers.catch_up(store.database)
    if store.observers.counts.check_availability() != COUNTS_NEED_SCAN:
        return status
    rows.skip_block_cache()
    store.observers.barrier.block()
    rows.open_unpositioned(store)
    store.observers.counts.begin_count()
    store.observers.barrier.unblock()
    table = store.observers.counts.new_table()
    status = _count_all(store, &rows, &table)
    store.observers.counts.end_count(&table if status.ok() else NULL)
    return status


cdef inline Status _count_all(Store* store, Cursor* rows, CountTable* out) noexcept nogil:
    """Count the jobs that a cursor sees by scope and kind. Stops early if `out` fills up."""
    cdef RecordView job
    rows.seek(b"", 0)
    while rows.valid() and not out.is_full():
        if has_job_key(store, rows.key()) and key_state(rows.key().data()) < kJobStates:
            if decode_at(rows, &job).ok():
                out.count(rows.key().data(), job.kind, key_state(rows.key().data()))
            else:
                out.count_undecodable(rows.key().data(), key_state(rows.key().data()))
        rows.next()
    return rows.status()


cdef inline Status _count_by_scan(
    Store* store, const char* scope, const KindFilter* kinds, bint by_kind, CountTable* out
) noexcept nogil:
    """Count jobs without the cache. All go under one placeholder scope, and under the empty kind unless `by_kind`."""
    cdef Cursor rows
    cdef RecordView job
    cdef char[SCOPE_BYTES] any_scope
    memset(any_scope, 0, SCOPE_BYTES)
    rows.set_source(JOBS, NULL)
    rows.open(store, scope, SCOPE_BYTES if scope != NULL else 0)
    while rows.valid():
        if has_job_key(store, rows.key()) and key_state(rows.key().data()) < kJobStates:
            if by_kind and decode_at(&rows, &job).ok():
                if matches_kind(kinds, job.kind):
                    out.count(any_scope, job.kind, key_state(rows.key().data()))
            elif kinds == NULL or kinds.count == 0:
                out.count_undecodable(any_scope, key_state(rows.key().data()))
        rows.next()
    return rows.status()


# The oldest ready job.
#
# Queries are cached (see cache/oldest_ready.hpp, which defines "band" and "front"), so a job is scanned once and not on
# every call. Job rows are read with the store mutex released.


cdef enum:
    BAND_BYTES = STATE_PREFIX_BYTES + 1  # key prefix of a priority band: scope, state, priority
    # Delayed jobs cached per query, as a multiple of the ready window size.
    DELAYED_PER_READY = 4


# A job popped from a cache. If it is still pending, it is reinserted by the end of the query.
cdef struct Candidate:
    char[KEY_BYTES] key
    int64_t ready_us


cdef inline Status oldest_ready(
    Store* store, const char* scope, LeaseRequest request, int64_t* since_us
) noexcept nogil:
    """Set `since_us` to the earliest ready time among the ready jobs of a scope (NULL: all), if there are any."""
    cdef CallGuard guard
    cdef MutexLock query_lock
    cdef MutexLock lock
    cdef OldestByKind* index = NULL
    cdef bint is_answered = False
    cdef int64_t until_us
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    # Jobs created together get consecutive timestamps, so a ready job's created_at may be ahead of the clock.
    until_us = <int64_t>store.last_seen_us()
    request.now_us = store.advance_time(request.now_us)
    until_us = min(max(until_us, request.now_us), INT64_MAX - 1)  # the caches report INT64_MAX when they are empty
    query_lock = MutexLock(store.windows.oldest_ready.query_mutex)
    lock = MutexLock(store.mutex)
    status = advance_pauses(store, request.now_us)
    if status.ok():
        status = find_oldest_unblocked(store, scope, request.kinds, request.now_us, &is_answered, since_us)
    if status.ok() and not is_answered and request.kinds.count == 1 and request.kinds.patterns[0].is_exact:
        index = store.windows.oldest_ready.by_kind(scope)
        if index.should_build():
            status = _index_kinds(store, scope, request.now_us, &lock, index)
        if status.ok():
            status = _find_in_index(store, &request, until_us, &lock, index, &is_answered, since_us)
    if status.ok() and not is_answered:
        status = _run_query(store, scope, &request, until_us, &lock, index, since_us)
    lock.unlock()
    query_lock.unlock()
    return status


cdef inline Status _index_kinds(
    Store* store, const char* scope, int64_t now_us, MutexLock* lock, OldestByKind* index
) noexcept nogil:
    """Index a scope (NULL: all) by kind, unless that exceeds the row limit. Releases the store mutex while reading."""
    cdef Cursor rows
    cdef bint has_row
    cdef LeaseRequest any_kind
    cdef int64_t ready_us
    cdef bint is_due = False
    cdef size_t scanned_rows = 0
    cdef size_t max_rows = index.begin_build()
    any_kind.kinds = NULL
    any_kind.now_us = now_us
    rows.use_empty_ranges()
    lock.unlock()
    open_state(store, scope, PENDING, &rows)
    has_row = next_in_state(store, &rows, PENDING)
    lock.lock()
    while has_row and scanned_rows < max_rows and index.is_tracking():
        ready_us = _ready_at(store, rows.key().data(), bytes_of(rows.value()), &any_kind, &is_due)
        if ready_us != INT64_MAX:
            index.add(rows.key().data(), kind_of(bytes_of(rows.value())), ready_us)
        scanned_rows += 1
        lock.unlock()
        rows.next()
        has_row = next_in_state(store, &rows, PENDING)
        lock.lock()
    index.end_build(scanned_rows, not has_row and rows.status().ok())
    return rows.status()


cdef inline Status _find_in_index(
    Store* store,
    const LeaseRequest* request,
    int64_t until_us,
    MutexLock* lock,
    OldestByKind* index,
    bint* is_answered,
    int64_t* since_us,
) noexcept nogil:
    """Check the indexed jobs of one kind against their stored rows. Leaves `is_answered` false if they run out."""
    cdef Bytes kind = request.kinds.patterns[0].text
    cdef List[Candidate] confirmed
    cdef Candidate job
    cdef int64_t candidate_us
    cdef bint is_due = False
    cdef size_t i
    cdef Status status
    while index.is_tracking() and not is_answered[0]:
        candidate_us = index.earliest_us(kind)
        is_answered[0] = candidate_us > until_us
        if is_answered[0] or not index.pop_earliest(kind, job.key):
            break
        status = _read_ready_time(store, request, lock, &job, &is_due)
        if not status.ok():
            index.reset()
        elif job.ready_us == INT64_MAX:
            continue
        elif job.ready_us != candidate_us:
            index.add(job.key, kind, job.ready_us)
        else:
            confirmed.add()[0] = job
            if is_due:
                since_us[0] = candidate_us
                is_answered[0] = True
    for i in range(confirmed.size()):
        index.add(confirmed.at(i).key, kind, confirmed.at(i).ready_us)
    return status


cdef inline Status _run_query(
    Store* store,
    const char* scope,
    const LeaseRequest* request,
    int64_t until_us,
    MutexLock* lock,
    OldestByKind* index,
    int64_t* since_us,
) noexcept nogil:
    """Answer from the query's own cache entry. If the entry is new, charge its cost to `index` (NULL: none)."""
    cdef List[Candidate] delayed
    cdef size_t delayed_limit = DELAYED_PER_READY * store.settings.window_jobs
    cdef OldestReady* query = store.windows.oldest_ready.find(scope, request.kinds[0], delayed_limit)
    cdef bint is_new = not query.is_tracking()
    cdef size_t i
    cdef Status status
    query.scanned_rows = 0
    status = _find_oldest(store, scope, request, until_us, lock, query, &delayed, since_us)
    for i in range(delayed.size()):
        query.reinsert(delayed.at(i).key, delayed.at(i).ready_us)
    if not status.ok():
        query.reset()
    if is_new and index != NULL:
        index.charge(query.scanned_rows)
    return status


cdef inline Status _find_oldest(
    Store* store,
    const char* scope,
    const LeaseRequest* request,
    int64_t until_us,
    MutexLock* lock,
    OldestReady* query,
    List[Candidate]* delayed,
    int64_t* since_us,
) noexcept nogil:
    """Check candidates against their stored rows, earliest first, until one is confirmed ready."""
    cdef Candidate job
    cdef int64_t candidate_us
    cdef int64_t required_until_us
    cdef bint is_due = False
    cdef bint is_rebuilt = False
    cdef Status status
    while status.ok():
        # More jobs may be ahead of the clock than the cache can hold. Rebuild for those only once, or this would loop
        # forever.
        required_until_us = min(request.now_us, until_us) if is_rebuilt else until_us
        if not query.is_tracking() or query.has_evicted_before(min(query.earliest_us(), required_until_us + 1)):
            delayed.clear()
            query.reset()
            status = _register_bands(store, scope, lock, query)
            is_rebuilt = True
            continue
        candidate_us = query.earliest_us()
        if candidate_us > until_us:
            break
        query.pop_earliest(job.key)
        status = _read_ready_time(store, request, lock, &job, &is_due)
        if job.ready_us == candidate_us and is_due:
            since_us[0] = candidate_us
            query.reinsert(job.key, candidate_us)
            break
        if job.ready_us == candidate_us:
            delayed.add()[0] = job
        elif query.is_front(job.key) and job.ready_us != INT64_MAX:
            query.add(job.key, job.ready_us)
        if status.ok() and query.is_front(job.key):
            status = _scan_band(store, job.key, request, lock, query)
        # A stale candidate that is not a front can be dropped: the write that changed it has already updated the cache.
    return status


cdef inline Status _read_ready_time(
    Store* store, const LeaseRequest* request, MutexLock* lock, Candidate* job, bint* is_due
) noexcept nogil:
    """Set `job.ready_us` from the stored row, if any, as `_ready_at` does. Releases the store mutex while reading."""
    cdef Row row
    cdef Status status
    lock.unlock()
    status = get_job(store, job.key, &row)
    lock.lock()
    job.ready_us = INT64_MAX
    if not row.is_null():
        job.ready_us = _ready_at(store, job.key, row.value(), request, is_due)
    if status.code == CODE_NOT_FOUND:
        return Status()
    return status


cdef inline int64_t _ready_at(
    Store* store, const char* key, Bytes value, const LeaseRequest* request, bint* is_due
) noexcept nogil:
    """Return a job's ready time, or INT64_MAX if it is not leasable. Sets `is_due` if `not_before` has passed."""
    cdef RecordView job
    if not decode_row(key, value, &job).ok() or not is_leasable(store, key, request.kinds, &job, request.now_us):
        return INT64_MAX
    is_due[0] = not is_delayed(&job, request.now_us)
    return max(<int64_t>job.created_at, job.not_before)


cdef inline Status _register_bands(Store* store, const char* scope, MutexLock* lock, OldestReady* query) noexcept nogil:
    """Set the front of every priority band to its first row. Releases the store mutex while reading."""
    cdef List[string] scopes
    cdef Cursor rows
    cdef char[BAND_BYTES] band
    cdef size_t i
    cdef Status status
    if scope != NULL:
        assign_bytes(scopes.add(), scope, SCOPE_BYTES)
    else:
        status = cached_scopes(store, &scopes)
    query.begin()
    rows.use_empty_ranges()
    for i in range(scopes.size()):
        if not status.ok():
            break
        lock.unlock()
        state_prefix(band, scopes.at(i).data(), PENDING)
        rows.open(store, band, STATE_PREFIX_BYTES)
        while rows.valid():
            if not has_job_key(store, rows.key()):
                rows.next()
                continue
            lock.lock()
            query.register_band(rows.key().data())
            lock.unlock()
            if key_priority(rows.key().data()) == UINT8_MAX:
                break
            memcpy(band, rows.key().data(), BAND_BYTES)
            band[PRIORITY_AT] = <char>(key_priority(band) + 1)
            rows.seek(band, BAND_BYTES)
        status = rows.status()
        lock.lock()
    return status


cdef inline Status _scan_band(
    Store* store, const char* front, const LeaseRequest* request, MutexLock* lock, OldestReady* query
) noexcept nogil:
    """Advance a band's front to the next job that no later job can precede. Releases the store mutex while reading."""
    cdef Cursor rows
    cdef char[KEY_BYTES + 1] start
    cdef char[KEY_BYTES] last
    cdef const char* key
    cdef int64_t ready_us
    cdef bint is_due = False
    memcpy(start, front, KEY_BYTES)
    memcpy(last, front, KEY_BYTES)
    start[KEY_BYTES] = 0
    query.begin_scan(front)
    rows.use_empty_ranges()
    lock.unlock()
    rows.open_at(store, start, BAND_BYTES, start, KEY_BYTES + 1)
    lock.lock()
    while rows.valid() and query.is_tracking():
        query.scanned_rows += 1
        if has_job_key(store, rows.key()):
            key = rows.key().data()
            if <int64_t>key_created_at_us(key) > query.earliest_us():
                query.end_scan_before(key)
                return Status()
            ready_us = _ready_at(store, key, bytes_of(rows.value()), request, &is_due)
            if ready_us == <int64_t>key_created_at_us(key):
                query.end_scan_before(key)
                return Status()
            if ready_us != INT64_MAX:
                query.add(key, ready_us)
            memcpy(last, key, KEY_BYTES)
        lock.unlock()
        rows.next()
        lock.lock()
    if query.is_tracking() and rows.status().ok():
        query.end_scan_after(last)
    return rows.status()
