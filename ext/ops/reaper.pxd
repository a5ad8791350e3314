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
    # Jobs per write. Job locks are held for one write at a time, so that no worker waits for a whole pass.
    REAP_BATCH_JOBS = 256
    # Dead jobs reported individually. The rest are only counted, which bounds the memory of a pass.
    MAX_DEAD_REPORTED = 1000


cdef struct ReapCounts:
    uint64_t reclaimed
    uint64_t dead
    uint64_t corrupt
    uint64_t expired


cdef inline Status reap(Store* store, int64_t now_us, ReapCounts* counts, List[Row]* dead_rows) noexcept nogil:
    """Reclaim every lease that is past its deadline plus grace, then mark expired pending jobs as dead.

    Appends to `dead_rows` up to MAX_DEAD_REPORTED jobs that died from losing their lease.
    """
    cdef CallGuard guard
    cdef List[string] expired
    cdef MutexLock pass_lock
    cdef MutexLock lock
    cdef int64_t due_us
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(now_us)
    pass_lock = MutexLock(store.reaper_mutex)
    due_us = max(now_us - store.job_settings.get().lease_grace_us, 0)
    if now_us == INT64_MAX:
        due_us = now_us  # deadline + grace saturates at INT64_MAX, so every lease is due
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
        counts.corrupt += store.corrupt_leases  # the loop exited with the store mutex held
        lock.unlock()
        status = _expire_jobs(store, now_us, &counts.expired)
    else:
        lock = MutexLock(store.mutex)
        store.are_leases_loaded = False  # reload, to recover leases that were popped but not reaped
        lock.unlock()
    pass_lock.unlock()
    return status


cdef inline void _pop_expired(Store* store, int64_t due_us, List[string]* expired) noexcept nogil:
    """Move up to one batch of due keys from the deadline heap to `expired`."""
    cdef const char* key = store.lease_deadlines.top(due_us)
    while key != NULL and expired.size() < REAP_BATCH_JOBS:
        assign_bytes(expired.add(), key, KEY_BYTES)
        store.lease_deadlines.pop()
        key = store.lease_deadlines.top(due_us)
    sort_unique(expired)  # a job that was leased twice has two entries


cdef inline Status _load_leases(Store* store) noexcept nogil:
    """Load the deadline heap from disk: on the first pass, after an error, and on reaching the heap's horizon.

    `are_leases_loaded` is set before the scan, so that concurrent leases add themselves and none is missed.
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
    """Lock the candidate jobs, reread them, and reap those whose leases are still expired."""
    cdef List[JobId] ids
    cdef List[Outcome] outcomes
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
            status = _reap_one(store, expired.at(i), now_us, batch, counts, &outcomes, dead_rows)
    return commit_and_unlock(store, batch, &ids, &outcomes, status)


cdef inline Status _reap_one(
    Store* store,
    const string* key,
    int64_t now_us,
    WriteBatch* batch,
    ReapCounts* counts,
    List[Outcome]* outcomes,
    List[Row]* dead_rows,
) noexcept nogil:
    """Reap one job and append it to `outcomes`. If its lease was extended, append it unchanged to reschedule it."""
    cdef Row row
    cdef Outcome outcome
    cdef Command command
    cdef RecordView job
    cdef Status status = get_job(store, key.data(), &row)
    if status.code == CODE_NOT_FOUND:
        return Status()  # no longer leased
    if not status.ok():
        return status
    command.operation = REAP
    status = decode_row(row.key(), row.value(), &job)
    if status.ok():
        status = apply_decoded(store, row, &job, &command, now_us, batch, &outcome)
    if status.code == CODE_INVALID_TRANSITION:
        outcome.row = row
        outcome.due_us = job.lease_deadline
        outcomes.add()[0] = outcome
        return Status()
    if not status.ok():
        counts.corrupt += 1  # corrupted since it was leased; leave it untouched
        return Status()
    outcomes.add()[0] = outcome
    if key_state(outcome.row.key()) != DEAD:
        counts.reclaimed += 1
        return Status()
    counts.dead += 1
    if dead_rows.size() < MAX_DEAD_REPORTED:
        dead_rows.add()[0] = outcome.row
    return Status()


# Job expiry.
#
# Scans the `expiries` column family from its start to the current time, which costs one seek if nothing has expired.
# The expiry row of a leased job is kept, because the job may return to Pending.


cdef enum:
    # Rows per write; matches REAP_BATCH_JOBS.
    EXPIRE_BATCH_ROWS = 256


cdef inline Status _expire_jobs(Store* store, int64_t now_us, uint64_t* expired) noexcept nogil:
    """Mark all expired pending jobs as dead, count them in `expired`, and delete obsolete expiry rows."""
    cdef List[string] rows
    cdef string resume_key
    cdef Status status
    while True:
        rows.clear()
        status = _read_expiries(store, now_us, &resume_key, &rows)
        if not status.ok() or rows.size() == 0:
            return status
        status = _expire_batch(store, &rows, now_us, expired)
        if not status.ok() or rows.size() < EXPIRE_BATCH_ROWS:
            return status


cdef inline Status _read_expiries(Store* store, int64_t now_us, string* resume_key, List[string]* rows) noexcept nogil:
    """Read one batch of due expiry keys, starting at `resume_key`, and advance `resume_key` past them."""
    cdef Cursor cursor
    cursor.set_source(EXPIRIES, NULL)
    cursor.open_at(store, NULL, 0, resume_key.data(), resume_key.size())
    while cursor.valid() and rows.size() < EXPIRE_BATCH_ROWS:
        if cursor.key().size() == EXPIRY_BYTES:  # malformed keys are left to fsck
            if get_be64(cursor.key().data()) > <uint64_t>now_us:
                break
            assign_bytes(rows.add(), cursor.key().data(), EXPIRY_BYTES)
        cursor.next()
    if rows.size() > 0:
        assign_bytes(resume_key, rows.at(rows.size() - 1).data(), EXPIRY_BYTES)
        append_bytes(resume_key, b"\0", 1)  # immediate successor
    return cursor.status()


cdef inline Status _expire_batch(Store* store, List[string]* rows, int64_t now_us, uint64_t* expired) noexcept nogil:
    cdef List[JobId] ids
    cdef List[Outcome] outcomes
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
            status = _expire_one(store, rows.at(i).data(), now_us, batch, &outcomes)
    status = commit_and_unlock(store, batch, &ids, &outcomes, status)
    if status.ok():
        expired[0] += outcomes.size()
    return status


cdef inline Status _expire_one(
    Store* store, const char* expiry, int64_t now_us, WriteBatch* batch, List[Outcome]* outcomes
) noexcept nogil:
    """Process one due expiry row: expire its job if pending, and delete the row unless the job is leased."""
    cdef Row row
    cdef RecordView job
    cdef Command command
    cdef Status status = find_locked(store, NULL, expiry + TIME_BYTES, NULL, PENDING, &row)
    cdef bint is_current = False
    if status.ok():
        status = decode_row(row.key(), row.value(), &job)
    if status.code == CODE_CORRUPT or status.code == CODE_UNSUPPORTED_VERSION:
        return Status()  # leave both the job and its expiry row untouched
    if status.ok():
        is_current = job.expires_at == <int64_t>get_be64(expiry)
        if is_current and job.state == LEASED:
            return status
        if is_current and job.state == PENDING:
            command.operation = EXPIRE
            status = apply_decoded(store, row, &job, &command, now_us, batch, outcomes.add())
            if not status.ok():
                outcomes.remove_last()
                return Status()
    elif status.code != CODE_NOT_FOUND:
        return status
    delete_expiry(store, batch, <int64_t>get_be64(expiry), expiry + TIME_BYTES)
    return Status()
