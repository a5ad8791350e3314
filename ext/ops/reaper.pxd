"""The reaper: reclaims expired leases, then marks pending jobs past their `expires_at` as dead."""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, append_bytes, assign_bytes, sort_unique
from record.command cimport EXPIRE, REAP, Command
from record.keys cimport (
    DEAD, JOB_ID_AT, KEY_BYTES, LEASED, PENDING, STATE_PREFIX_BYTES, get_be64, key_state, state_prefix,
)
from record.record cimport RecordView, Row
from storage.rocksdb cimport WriteBatch
from storage.storage cimport (
    CODE_CORRUPT, CODE_INVALID_TRANSITION, CODE_NOT_FOUND, CODE_UNSUPPORTED_VERSION, EXPIRIES, JOBS, Status,
)
from store.apply cimport EXPIRY_BYTES, TIME_BYTES, apply_decoded, delete_expiry
from store.lease_order cimport decode_at, has_job_key, list_scopes
from store.lookup cimport find_locked, get_job
from store.notify cimport commit_and_unlock
from store.store cimport CallGuard, Cursor, Store, decode_row, reset_thread_batch

cdef enum:
    # Jobs per write. Claims are held for one write at a time, so that no worker waits for a whole pass.
    REAP_BATCH_JOBS = 256
    # Dead jobs told of one by one; further ones are only counted, so that a pass has a bound in memory.
    MAX_DEAD_REPORTED = 1000


cdef struct ReapCounts:
    uint64_t reclaimed
    uint64_t dead
    uint64_t corrupt
    uint64_t expired


cdef inline Status reap(Store* store, int64_t now_us, ReapCounts* counts, List[Row]* dead_rows) noexcept nogil:
    """Take back every lease whose deadline, grace included, has passed, and bury the pending jobs that have expired.

    Adds the rows of up to MAX_DEAD_REPORTED jobs that died to `dead_rows`.
    """
    cdef CallGuard guard
    cdef List[string] expired
    cdef MutexLock pass_lock
    cdef MutexLock lock
    cdef int64_t due_us = max(now_us - store.settings.lease_grace_us, 0)
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    if now_us == INT64_MAX:
        due_us = now_us  # at the end of time grace has ended too: deadlines and grace add up to no more
    store.advance_time(now_us)
    pass_lock = MutexLock(store.reaper_mutex)
    while status.ok():
        lock = MutexLock(store.mutex)
        _pop_expired(store, due_us, &expired)
        if expired.size() == 0 and store.are_leases_loaded and not store.lease_deadlines.is_past_horizon(due_us):
            break
        lock.unlock()
        if expired.size() == 0:
            status = _load_leases(store)
        else:
            status = _reap_batch(store, &expired, now_us, counts, dead_rows)
        expired.clear()
    if status.ok():
        counts.corrupt += store.corrupt_leases  # under the lock that the loop was left with
        lock.unlock()
        status = _expire_jobs(store, now_us, &counts.expired)
    else:
        lock = MutexLock(store.mutex)
        store.are_leases_loaded = False  # what was popped and not reaped has to be found again
        lock.unlock()
    pass_lock.unlock()
    return status


cdef inline void _pop_expired(Store* store, int64_t due_us, List[string]* expired) noexcept nogil:
    """Move the keys of jobs whose time has come from the table to `expired`, for one write."""
    cdef const char* key = store.lease_deadlines.top(due_us)
    while key != NULL and expired.size() < REAP_BATCH_JOBS:
        assign_bytes(expired.add(), key, KEY_BYTES)
        store.lease_deadlines.pop()
        key = store.lease_deadlines.top(due_us)
    sort_unique(expired)  # a job that was leased twice stands there twice


cdef inline Status _load_leases(Store* store) noexcept nogil:
    """Fill the table of leases from disk: at the first pass, and when its horizon is reached.

    Leases taken meanwhile are told of by those who take them, so none is missed between the two.
    """
    cdef List[string] scopes
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    lock = MutexLock(store.mutex)
    store.lease_deadlines.clear()
    store.are_leases_loaded = True
    store.corrupt_leases = 0
    lock.unlock()
    status = list_scopes(store, JOBS, &scopes)
    for i in range(scopes.size()):
        if status.ok():
            status = _load_scope_leases(store, scopes.at(i).data())
    return status


cdef inline Status _load_scope_leases(Store* store, const char* scope) noexcept nogil:
    cdef Cursor cursor
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef RecordView job
    cdef MutexLock lock
    state_prefix(prefix, scope, LEASED)
    cursor.open(store, prefix, STATE_PREFIX_BYTES)
    while cursor.valid():
        lock = MutexLock(store.mutex)
        if has_job_key(store, cursor.key()) and decode_at(&cursor, &job).ok():
            store.lease_deadlines.push(job.lease_deadline, cursor.key().data())
        else:
            store.corrupt_leases += 1
        lock.unlock()
        cursor.next()
    return cursor.status()


cdef inline Status _reap_batch(
    Store* store, List[string]* expired, int64_t now_us, ReapCounts* counts, List[Row]* dead_rows
) noexcept nogil:
    """Reap jobs that the table says are expired, as they are now: under their claims, each row is read."""
    cdef List[JobId] ids
    cdef List[Outcome] seen
    cdef WriteBatch* batch = reset_thread_batch()
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    for i in range(expired.size()):
        ids.add()[0] = JobId(expired.at(i).data() + JOB_ID_AT)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, ids.items())
    lock.unlock()
    for i in range(expired.size()):
        if status.ok():
            status = _reap_one(store, expired.at(i), now_us, batch, counts, &seen, dead_rows)
    return commit_and_unlock(store, batch, &ids, &seen, status)


cdef inline Status _reap_one(
    Store* store,
    const string* key,
    int64_t now_us,
    WriteBatch* batch,
    ReapCounts* counts,
    List[Outcome]* seen,
    List[Row]* dead_rows,
) noexcept nogil:
    """Reap one job; adds its row to `seen`, moved or, when its deadline has moved instead, as it is."""
    cdef Row row
    cdef Outcome moved
    cdef Command command
    cdef RecordView job
    cdef Status status = get_job(store, key.data(), &row)
    if status.code == CODE_NOT_FOUND:
        return Status()  # it has left the Leased state
    if not status.ok():
        return status
    command.operation = REAP
    status = decode_row(row.key(), row.value(), &job)
    if status.ok():
        status = apply_decoded(store, row, &job, &command, now_us, batch, &moved)
    if status.code == CODE_INVALID_TRANSITION:
        moved.row = row
        moved.due_us = job.lease_deadline
        seen.add()[0] = moved
        return Status()
    if not status.ok():
        counts.corrupt += 1  # it decoded when it was leased, and is left as it is
        return Status()
    seen.add()[0] = moved
    if key_state(moved.row.key()) != DEAD:
        counts.reclaimed += 1
        return Status()
    counts.dead += 1
    if dead_rows.size() < MAX_DEAD_REPORTED:
        dead_rows.add()[0] = moved.row
    return Status()


# The second half of the reaper's pass: buries pending jobs whose time is over, by the rows of the expiries family.
#
# It walks them from their head up to now, so that it costs one seek when nothing has expired. The row of a job that is
# leased stays: the job may come back to Pending.


cdef enum:
    # Rows per write, as many as the reaper takes leases.
    EXPIRE_BATCH_ROWS = 256


cdef inline Status _expire_jobs(Store* store, int64_t now_us, uint64_t* expired) noexcept nogil:
    """Bury every pending job that has expired, and remove the rows that have done their work; counts the jobs."""
    cdef List[string] rows
    cdef string last
    cdef Status status
    while True:
        rows.clear()
        status = _read_expiries(store, now_us, &last, &rows)
        if not status.ok() or rows.size() == 0:
            return status
        status = _expire_batch(store, &rows, now_us, expired)
        if not status.ok() or rows.size() < EXPIRE_BATCH_ROWS:
            return status


cdef inline Status _read_expiries(Store* store, int64_t now_us, string* last, List[string]* rows) noexcept nogil:
    """Read the next rows behind `last` whose time has come, for one write; `last` is then the last of them."""
    cdef Cursor cursor
    cursor.set_source(EXPIRIES, NULL)
    cursor.open_at(store, NULL, 0, last.data(), last.size())
    while cursor.valid() and rows.size() < EXPIRE_BATCH_ROWS:
        if cursor.key().size() == EXPIRY_BYTES:  # any other is for a check to find
            if get_be64(cursor.key().data()) > <uint64_t>now_us:
                break
            assign_bytes(rows.add(), cursor.key().data(), EXPIRY_BYTES)
        cursor.next()
    if rows.size() > 0:
        assign_bytes(last, rows.at(rows.size() - 1).data(), EXPIRY_BYTES)
        append_bytes(last, b"\0", 1)  # the least key behind it
    return cursor.status()


cdef inline Status _expire_batch(Store* store, List[string]* rows, int64_t now_us, uint64_t* expired) noexcept nogil:
    cdef List[JobId] ids
    cdef List[Outcome] seen
    cdef WriteBatch* batch = reset_thread_batch()
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    for i in range(rows.size()):
        ids.add()[0] = JobId(rows.at(i).data() + TIME_BYTES)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, ids.items())
    lock.unlock()
    for i in range(rows.size()):
        if status.ok():
            status = _expire_one(store, rows.at(i).data(), now_us, batch, &seen)
    status = commit_and_unlock(store, batch, &ids, &seen, status)
    if status.ok():
        expired[0] += seen.size()
    return status


cdef inline Status _expire_one(
    Store* store, const char* expiry, int64_t now_us, WriteBatch* batch, List[Outcome]* seen
) noexcept nogil:
    """The job of one row: buried if it is pending. The row goes with it, or because nobody needs it any more."""
    cdef Row row
    cdef RecordView job
    cdef Command command
    cdef Status status = find_locked(store, NULL, expiry + TIME_BYTES, NULL, PENDING, &row)
    cdef bint is_its = False
    if status.ok():
        status = decode_row(row.key(), row.value(), &job)
    if status.code == CODE_CORRUPT or status.code == CODE_UNSUPPORTED_VERSION:
        return Status()  # it is left as it is, and so is its row
    if status.ok():
        is_its = job.expires_at == <int64_t>get_be64(expiry)
        if is_its and job.state == LEASED:
            return status
        if is_its and job.state == PENDING:
            command.operation = EXPIRE
            status = apply_decoded(store, row, &job, &command, now_us, batch, seen.add())
            if not status.ok():
                seen.remove_last()
                return Status()
    elif status.code != CODE_NOT_FOUND:
        return status
    delete_expiry(store, batch, <int64_t>get_be64(expiry), expiry + TIME_BYTES)
    return Status()
