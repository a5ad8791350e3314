"""Propagates committed changes to the in-memory caches and wakes waiting threads.

The notify functions require the store mutex, and the row must already be committed.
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
from store.scheduling cimport reserve_slot, schedule_enqueued, schedule_updated
from store.store cimport CallGuard, Store, decode_row


cdef inline void notify_updated(Store* store, const Outcome* outcome) noexcept nogil:
    """Report a job's current row, changed or not, to the ready windows, the lease caches and waiters.

    Cached rows stay current only if this runs before the job's lock is released, or in the same critical section.
    """
    store.cache_version.fetch_add(1)
    if store.scheduler.is_active():
        schedule_updated(store, outcome)
    store.signals.update(outcome.row)
    store.windows.remove(outcome.row.key())
    if not outcome.old_row.is_null():
        store.windows.remove(outcome.old_row.key())
        if outcome.old_row.is_archived():
            store.scopes.add(outcome.row.key())  # the scope may have had only archived jobs at load time
        elif key_state(outcome.old_row.key()) == LEASED:  # a cancellation that wrote a slot
            reserve_slot(store, outcome)
    if key_state(outcome.row.key()) == LEASED:
        store.leased_rows.put(outcome.row)
        if store.are_leases_loaded:
            store.lease_deadlines.push(outcome.due_us, outcome.row.key())
        return
    store.leased_rows.erase(outcome.row.job_id())
    if key_state(outcome.row.key()) == PENDING:
        _notify_pending(store, outcome.row, outcome.due_us, True)
    else:
        store.waiters.finished.notify(outcome.row.job_id())


cdef inline Status commit_and_unlock(
    Store* store, WriteBatch* batch, List[JobId]* lock_ids, List[Outcome]* outcomes, Status status
) noexcept nogil:
    """Commit the batch if `status` is OK, release the job locks in any case, and on success report `outcomes`."""
    cdef MutexLock lock
    cdef size_t i
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    lock = MutexLock(store.mutex)
    for i in range(lock_ids.size()):
        store.locks.release(lock_ids.at(i)[0])
    if status.ok():
        for i in range(outcomes.size()):
            notify_updated(store, outcomes.at(i))
    lock.unlock()
    return status


cdef inline void notify_enqueued(Store* store, const Outcome* job, uint64_t start_version) noexcept nogil:
    """Report a new job and register its scope.

    New jobs are not locked. If `cache_version` differs from `start_version`, its value before the write, another thread
    may already have leased the job. The windows then cache only its key.
    """
    store.scopes.add(job.row.key())
    store.signals.update(job.row)
    if store.scheduler.is_active():
        schedule_enqueued(store, job.row, start_version)
    _notify_pending(store, job.row, job.due_us, store.cache_version.load() == start_version)


cdef inline void _notify_pending(Store* store, const Row& row, int64_t not_before, bint is_current) noexcept nogil:
    """Offer a pending job to matching windows and wake waiters. `is_current` means that `row` is the stored row.

    Skips paused jobs, which are rescanned on resume, and blocked jobs, which can be numerous and are reported on
    release.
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
    store.windows.oldest_ready.offer_by_kind(row.key(), kind, not_before)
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
    """Wake matching waiters, even for a delayed job: they may need to shorten their sleep."""
    cdef Waiter* waiter = store.waiters.first()
    store.waiters.notify(scope)
    while waiter != NULL:
        if (waiter.scope == NULL or memcmp(waiter.scope, scope, SCOPE_BYTES) == 0) and matches_kind(
            <const KindFilter*>waiter.kinds, kind
        ):
            store.waiters.wake(waiter)
        waiter = waiter.next


cdef inline Status wait_for_notification(
    Store* store, Waiter* waiter, uint64_t ticket, int64_t timeout_us, bint* is_woken
) noexcept nogil:
    """Sleep until notified or for `timeout_us`. Sets `is_woken` if the caller should recheck its condition now."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter_without_result(store)
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    # close() changes the phase under the mutex, so if the store is open here, closing it will wake this waiter.
    if not store.is_open():
        is_woken[0] = True
    elif waiter.job_id != NULL:
        is_woken[0] = store.waiters.finished.sleep(lock, waiter, ticket, timeout_us)
    else:
        is_woken[0] = store.waiters.sleep(lock, waiter, ticket, timeout_us)
    return status


cdef inline Status ready_ticket(Store* store, const char* scope, uint64_t* ticket) noexcept nogil:
    """Read a counter that increases whenever a job in the scope (NULL: any) may have become ready."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter_without_result(store)
    if status.ok():
        lock = MutexLock(store.mutex)
        ticket[0] = store.waiters.ticket(scope)
        lock.unlock()
    return status


cdef inline Status finished_ticket(Store* store, const char* job_id, uint64_t* ticket) noexcept nogil:
    """Read a counter that increases whenever this job, or another in the same shard, finishes."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter_without_result(store)
    if status.ok():
        lock = MutexLock(store.mutex)
        ticket[0] = store.waiters.finished.ticket(job_id)
        lock.unlock()
    return status


cdef inline void wake_all(Store* store) noexcept nogil:
    """Wake every waiter so that it rechecks its condition."""
    cdef CallGuard guard
    cdef MutexLock lock
    if guard.enter_without_result(store).ok():
        lock = MutexLock(store.mutex)
        store.waiters.wake_all()
        lock.unlock()
