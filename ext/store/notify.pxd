"""What became of a written row is told here: to the windows that know what is next, and to those who wait for it.

All functions that take a row want the store's mutex, and that the row is written.
"""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libc.string cimport memcmp
from libcpp.vector cimport vector

from cache.cache cimport JobId, KindFilter, List, MutexLock, Outcome, ReadyWindow, ReadyWindowPtr, Waiter
from record.keys cimport LEASED, PENDING, SCOPE_BYTES, key_state
from record.record cimport Bytes, RecordView, Row, is_nil, kind_of
from storage.rocksdb cimport WriteBatch
from storage.storage cimport Status
from store.lease_order cimport matches_kind
from store.store cimport CallGuard, Store, decode_row


cdef inline void notify_updated(Store* store, const Outcome* moved) noexcept nogil:
    """Tell of a job that has moved, or was seen where it is: windows, the reaper of a lease, and who waits for it.

    To be called before the job's claim is given back: the rows that windows hold rely on it.
    """
    store.cache_version.fetch_add(1)
    store.windows.remove(moved.row.key())
    if not moved.old_row.is_null():
        store.windows.remove(moved.old_row.key())
        if moved.old_row.is_archived() and store.scopes.is_complete():
            store.scopes.add(moved.row.key())  # all its jobs may have been in the archive when the scopes were read
    if key_state(moved.row.key()) == LEASED:
        store.leased_rows.put(moved.row)
        if store.are_leases_loaded:
            store.lease_deadlines.push(moved.due_us, moved.row.key())
        return
    store.leased_rows.erase(moved.row.job_id())
    if key_state(moved.row.key()) == PENDING:
        _notify_pending(store, moved.row, moved.due_us, True)
    else:
        store.waiters.finished.notify(moved.row.job_id())


cdef inline Status commit_and_unlock(
    Store* store, WriteBatch* batch, List[JobId]* claimed, List[Outcome]* seen, Status status
) noexcept nogil:
    """Write what was gathered under claims, unless that met a fault; give them back, and tell of what was seen."""
    cdef MutexLock lock
    cdef size_t i
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    lock = MutexLock(store.mutex)
    for i in range(claimed.size()):
        store.locks.release(claimed.at(i)[0])
    if status.ok():
        for i in range(seen.size()):
            notify_updated(store, seen.at(i))
    lock.unlock()
    return status


cdef inline void notify_enqueued(Store* store, const Outcome* job, uint64_t moves_before) noexcept nogil:
    """Tell of a job that was just enqueued: it may be the first of its scope.

    Nobody claims a new job. If anything has moved since before it was written, it may have been met and leased
    already, so the windows are told where to look and not what is there.
    """
    if store.scopes.is_complete():
        store.scopes.add(job.row.key())
    _notify_pending(store, job.row, job.due_us, store.cache_version.load() == moves_before)


cdef inline void _notify_pending(Store* store, const Row& row, int64_t not_before, bint is_current) noexcept nogil:
    """Tell the windows of a job whose kind they want, and those who wait. `is_current`: the row is what is stored.

    Nobody is told of one that is paused: it is scanned for when the pause ends. Nor of one that waits for others, of
    which there may be very many: it is told of when it is released.
    """
    cdef Bytes kind = kind_of(row.value())
    cdef size_t i
    if store.windows.pauses.is_paused(row.key(), kind) or (not_before == INT64_MAX and _is_blocked(row)):
        return
    _offer_to_windows(store, store.windows.for_scope(row.key()), row, kind, not_before, is_current)
    _offer_to_windows(store, store.windows.for_scope(NULL), row, kind, not_before, is_current)
    store.windows.trim()
    for i in range(store.windows.oldest_ready.size()):
        if (
            store.windows.oldest_ready.at(i).covers(row.key())
            and matches_kind(&store.windows.oldest_ready.at(i).kinds, kind)
        ):
            store.windows.oldest_ready.at(i).offer(row.key(), not_before)
    _wake_waiters(store, row.key(), kind)


cdef inline bint _is_blocked(const Row& row) noexcept nogil:
    cdef RecordView job
    return decode_row(row.key(), row.value(), &job).ok() and not is_nil(job.waits_for)


cdef inline void _offer_to_windows(
    Store* store, const vector[ReadyWindowPtr]* windows, const Row& row, Bytes kind, int64_t not_before, bint is_current
) noexcept nogil:
    cdef ReadyWindow* window
    cdef size_t i
    for i in range(windows.size()):
        window = windows[0][i]
        if matches_kind(&window.kinds, kind):
            window.offer(row, not_before, is_current)
            store.windows.update_totals(window)


cdef inline void _wake_waiters(Store* store, const char* scope, Bytes kind) noexcept nogil:
    """Wake the waiters whom a job concerns, gated or not: who waits has to know of a new gate too."""
    cdef Waiter* waiter = store.waiters.first()
    store.waiters.notify(scope)
    while waiter != NULL:
        if (waiter.scope == NULL or memcmp(waiter.scope, scope, SCOPE_BYTES) == 0) and matches_kind(
            <const KindFilter*>waiter.kinds, kind
        ):
            store.waiters.wake(waiter)
        waiter = waiter.next


cdef inline Status wait_for_notification(
    Store* store, Waiter* waiter, uint64_t ticket, int64_t timeout_us, bint* is_over
) noexcept nogil:
    """Sleep until what is waited for is told, or for `timeout_us`; `is_over_limit` says whether to look again now."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    # close() clears the flag under the mutex: a store that is open here wakes this waiter when it closes.
    if not store.is_open():
        is_over[0] = True
    elif waiter.job_id != NULL:
        is_over[0] = store.waiters.finished.sleep(lock, waiter, ticket, timeout_us)
    else:
        is_over[0] = store.waiters.sleep(lock, waiter, ticket, timeout_us)
    return status


cdef inline Status ready_ticket(Store* store, const char* scope, uint64_t* ticket) noexcept nogil:
    """A number that grows whenever a job of the scope, of any for NULL, may have become ready."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if status.ok():
        lock = MutexLock(store.mutex)
        ticket[0] = store.waiters.ticket(scope)
        lock.unlock()
    return status


cdef inline Status finished_ticket(Store* store, const char* job_id, uint64_t* ticket) noexcept nogil:
    """A number that grows whenever that job is completed or dead, and for some others too."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if status.ok():
        lock = MutexLock(store.mutex)
        ticket[0] = store.waiters.finished.ticket(job_id)
        lock.unlock()
    return status


cdef inline void wake_all(Store* store) noexcept nogil:
    """Make every waiter look again."""
    cdef CallGuard guard
    cdef MutexLock lock
    if guard.enter(store).ok():
        lock = MutexLock(store.mutex)
        store.waiters.wake_all()
        lock.unlock()
