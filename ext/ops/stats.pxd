"""Queue statistics: job counts, and the time at which the oldest ready job became ready.

Takes no claims. The first to ask of a store that was not closed cleanly counts; others who ask wait for that, those who
write go on.
"""

from libc.stdint cimport INT64_MAX, UINT8_MAX, int64_t
from libc.string cimport memcpy, memset
from libcpp.string cimport string

from cache.cache cimport (
    COUNTS_NEED_SCAN, CountTable, KindCount, KindFilter, List, MutexLock, OldestReady, StateCounts, assign_bytes,
    kJobStates,
)
from record.keys cimport (
    KEY_BYTES, PENDING, PRIORITY_AT, SCOPE_BYTES, STATE_PREFIX_BYTES, key_created_at_us, key_priority, key_state,
    state_prefix,
)
from record.record cimport Bytes, RecordView, Row
from storage.rocksdb cimport Snapshot
from storage.storage cimport CODE_NOT_FOUND, JOBS, Status
from store.lease_order cimport (
    LeaseRequest, cached_scopes, decode_at, has_job_key, is_delayed, is_leasable, matches_kind,
)
from store.lookup cimport get_job
from store.pauses cimport load_pauses
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row


cdef inline Status count_jobs(
    Store* store, const char* scope, const KindFilter* kinds, StateCounts* out
) noexcept nogil:
    """The numbers of jobs of one scope, or of all (NULL), by state."""
    cdef CallGuard guard
    cdef CountTable counted
    cdef KindFilter every
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _load_counts(store)
    if status.ok() and not store.observers.counts.sum(scope, kinds[0], out):
        status = _count_by_scan(store, scope, kinds, kinds.count > 0, &counted)
        out[0] = counted.sum(NULL, every)
    return status


cdef inline Status count_kinds(Store* store, const char* scope, List[KindCount]* out) noexcept nogil:
    """The same for each kind that has jobs, in the order of their texts; rows that do not decode have an empty one."""
    cdef CallGuard guard
    cdef CountTable counted
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _load_counts(store)
    if status.ok() and not store.observers.counts.list(scope, out):
        status = _count_by_scan(store, scope, NULL, True, &counted)
        counted.list(NULL, out)
    return status


cdef inline Status _load_counts(Store* store) noexcept nogil:
    """See that the numbers are known, unless there are too many. Requires a visit."""
    cdef CountTable counted
    cdef const Snapshot* snapshot
    cdef Status status
    if store.observers.counts.check_availability() != COUNTS_NEED_SCAN:
        return status
    store.observers.barrier.block()
    snapshot = store.database.db().GetSnapshot()
    store.observers.counts.begin_count()
    store.observers.barrier.unblock()
    counted = store.observers.counts.new_table()
    status = _count_all(store, snapshot, &counted)
    store.database.db().ReleaseSnapshot(snapshot)
    store.observers.counts.end_count(&counted if status.ok() else NULL)
    return status


cdef inline Status _count_all(Store* store, const Snapshot* snapshot, CountTable* out) noexcept nogil:
    """Count the rows of a moment by scope and kind, until there is no room."""
    cdef Cursor rows
    cdef RecordView job
    rows.set_source(JOBS, snapshot)
    rows.open(store, NULL, 0)
    while rows.valid() and not out.is_full():
        if has_job_key(store, rows.key()) and key_state(rows.key().data()) < kJobStates:
            if decode_at(&rows, &job).ok():
                out.count(rows.key().data(), job.kind, key_state(rows.key().data()))
            else:
                out.count_undecodable(rows.key().data(), key_state(rows.key().data()))
        rows.next()
    return rows.status()


cdef inline Status _count_by_scan(
    Store* store, const char* scope, const KindFilter* kinds, bint by_kind, CountTable* out
) noexcept nogil:
    """Count the rows that there are now, as if all were of one scope, and of no kind unless `by_kind`."""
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


# Since when the job has been ready that has been for longest.
#
# Answered from what is remembered of the question (cache/oldest_ready.hpp), so a job costs something once and not at
# every call: when it is the first of its band, or when what stands in front of it is read past. Rows are read outside
# the store's mutex.


cdef enum:
    BAND_BYTES = STATE_PREFIX_BYTES + 1  # what the keys of one scope, state and priority begin with
    # Remembered of each question, for each job that a window may hold.
    DELAYED_PER_READY = 4


# A job that has a place in time, though its gate is not open yet.
cdef struct DelayedJob:
    char[KEY_BYTES] key
    int64_t ready_us


cdef inline Status oldest_ready(Store* store, const char* scope, LeaseRequest wanted, int64_t* since_us) noexcept nogil:
    """Write the least time since which a job of the scope, of any for NULL, has been ready, if one is."""
    cdef CallGuard guard
    cdef List[DelayedJob] early
    cdef MutexLock asking
    cdef MutexLock lock
    cdef OldestReady* age
    cdef int64_t until_us
    cdef size_t i
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    # Jobs that are made in one go are given times that follow each other, and so some are ahead of the clock.
    until_us = <int64_t>store.last_seen_us()
    wanted.now_us = store.advance_time(wanted.now_us)
    until_us = max(until_us, wanted.now_us)
    asking = MutexLock(store.windows.oldest_ready.query_mutex)
    lock = MutexLock(store.mutex)
    status = load_pauses(store)
    age = store.windows.oldest_ready.find(scope, wanted.kinds[0], DELAYED_PER_READY * store.settings.window_jobs)
    if status.ok():
        status = _find_oldest(store, scope, &wanted, until_us, &lock, age, &early, since_us)
    for i in range(early.size()):
        age.reinsert(early.at(i).key, early.at(i).ready_us)
    if not status.ok():
        age.reset()
    lock.unlock()
    asking.unlock()
    return status


cdef inline Status _find_oldest(
    Store* store,
    const char* scope,
    const LeaseRequest* wanted,
    int64_t until_us,
    MutexLock* lock,
    OldestReady* age,
    List[DelayedJob]* early,
    int64_t* since_us,
) noexcept nogil:
    """Look at the jobs that may be the oldest, one after the other."""
    cdef DelayedJob job
    cdef int64_t at_us
    cdef int64_t known_us
    cdef bint is_open = False
    cdef bint is_fresh = False
    cdef Row row
    cdef Status status
    while status.ok():
        # Of jobs ahead of the clock there may be more than are remembered, however often they are read: so once.
        known_us = wanted.now_us if is_fresh else until_us
        if not age.is_tracking() or age.has_evicted_before(min(age.earliest_us(), known_us + 1)):
            early.clear()
            age.reset()
            status = _register_bands(store, scope, lock, age)
            is_fresh = True
            continue
        at_us = age.earliest_us()
        if at_us > until_us:
            break
        age.pop_earliest(job.key)
        lock.unlock()
        row = Row()
        status = get_job(store, job.key, &row)
        lock.lock()
        if status.code == CODE_NOT_FOUND:
            status = Status()
        job.ready_us = INT64_MAX
        if not row.is_null():
            job.ready_us = _ready_at(store, job.key, row.value(), wanted, &is_open)
        if job.ready_us == at_us and is_open:
            since_us[0] = at_us
            age.reinsert(job.key, at_us)
            break
        if job.ready_us == at_us:
            early.add()[0] = job
        elif age.is_front(job.key) and job.ready_us != INT64_MAX:
            age.add(job.key, job.ready_us)
        if status.ok() and age.is_front(job.key):
            status = _scan_band(store, job.key, wanted, lock, age)
        # One that is not the front has moved since, and of that its question was told.
    return status


cdef inline int64_t _ready_at(
    Store* store, const char* key, Bytes value, const LeaseRequest* wanted, bint* is_open
) noexcept nogil:
    """From when on a job is ready, INT64_MAX if that does not matter; `is_open` says whether its gate is open."""
    cdef RecordView job
    if not decode_row(key, value, &job).ok() or not is_leasable(store, key, wanted.kinds, &job, wanted.now_us):
        return INT64_MAX
    is_open[0] = not is_delayed(&job, wanted.now_us)
    return max(<int64_t>job.created_at, job.not_before)


cdef inline Status _register_bands(Store* store, const char* scope, MutexLock* lock, OldestReady* age) noexcept nogil:
    """Have every band stand at its first row. Lets go of the mutex to read them."""
    cdef List[string] scopes
    cdef Cursor rows
    cdef char[BAND_BYTES] band
    cdef size_t i
    cdef Status status
    if scope != NULL:
        assign_bytes(scopes.add(), scope, SCOPE_BYTES)
    else:
        status = cached_scopes(store, &scopes)
    age.begin()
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
            age.register_band(rows.key().data())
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
    Store* store, const char* front, const LeaseRequest* wanted, MutexLock* lock, OldestReady* age
) noexcept nogil:
    """Read a band behind its front, as far as one of its jobs may be the oldest. Lets go of the mutex to do so."""
    cdef Cursor rows
    cdef char[KEY_BYTES + 1] start
    cdef char[KEY_BYTES] last
    cdef const char* key
    cdef int64_t ready_us
    cdef bint is_open = False
    memcpy(start, front, KEY_BYTES)
    memcpy(last, front, KEY_BYTES)
    start[KEY_BYTES] = 0
    age.begin_scan(front)
    lock.unlock()
    rows.open_at(store, start, BAND_BYTES, start, KEY_BYTES + 1)
    lock.lock()
    while rows.valid() and age.is_tracking():
        if has_job_key(store, rows.key()):
            key = rows.key().data()
            if <int64_t>key_created_at_us(key) > age.earliest_us():
                age.end_scan_before(key)
                return Status()
            ready_us = _ready_at(store, key, bytes_of(rows.value()), wanted, &is_open)
            if ready_us == <int64_t>key_created_at_us(key):
                age.end_scan_before(key)
                return Status()
            if ready_us != INT64_MAX:
                age.add(key, ready_us)
            memcpy(last, key, KEY_BYTES)
        lock.unlock()
        rows.next()
        lock.lock()
    if age.is_tracking() and rows.status().ok():
        age.end_scan_after(last)
    return rows.status()
