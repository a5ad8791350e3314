"""Leases the next ready jobs. store/lease_order.pxd defines their order, unless the scheduler is active.

A picked job is locked and removed from the ready windows until its write finishes. No other thread can pick it, and
threads that lease different jobs share WAL writes.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp

from cache.cache cimport (
    LOCK_LEASE, LOCK_NONE, LOCK_OTHER, JobId, JobLock, List, MutexLock, Outcome, ReadyJob, ReadyWindow, ScheduledJob,
)
from ops.prefetch cimport Prefetch, admit_prefetch
from record.command cimport Command
from record.keys cimport JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, PENDING, key_state
from record.record cimport RecordView, Row, UninitializedView, kMaxBatchJobs, kind_of
from record.transitions cimport is_expired
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CODE_NOT_FOUND, Status
from store.apply cimport apply_decoded
from store.lease_order cimport LeaseRequest, fill_window, is_delayed, is_leasable, yield_store_mutex
from store.lookup cimport find_locked, get_job
from store.notify cimport notify_updated
from store.receipts cimport LEASE_RECEIPT, ReceiptKind, is_replay, put_receipt, replay
from store.scheduling cimport (
    advance_pauses, load_limits, load_scheduler, load_scheduler_at, next_scheduled, start_scheduled,
)
from store.store cimport CallGuard, Store, decode_row, reset_thread_batch

cdef extern from "ops/lease.hpp" namespace "telha" nogil:
    cdef cppclass LeaseBatch:
        LeaseBatch() noexcept
        size_t first
        List[ReadyJob] picked
        size_t processed
        List[Outcome] skipped
        List[size_t] stale
        int64_t remaining_bytes
        bint is_full
        bint is_in_flight
        bint has_failed
        bint would_block
        bint has_released_turn


cdef inline Status lease(
    Store* store,
    const char* scope,
    LeaseRequest request,
    size_t n,
    int64_t max_bytes,
    const Command* command,
    List[Outcome]* out,
) noexcept nogil:
    """Lease up to `n` jobs from a scope (NULL: all) in one write, and append one outcome per leased job.

    The payloads total at most `max_bytes`, except that the first job is leased whatever its size. Requires the write
    turn, which it gives up during a long scan.
    """
    cdef Status status
    if is_replay(store):
        status = replay(LEASE_RECEIPT, n, out)
        if not status.ok() or out.size() > 0:
            return status
        # Every lease of the first attempt has ended. An empty reply would wrongly say that no job is ready.
    return lease_more(store, scope, request, n, max_bytes, NULL, command, LEASE_RECEIPT, out)


cdef inline Status lease_more(
    Store* store,
    const char* scope,
    LeaseRequest request,
    size_t n,
    int64_t max_bytes,
    Prefetch* prefetch,
    const Command* command,
    ReceiptKind kind,
    List[Outcome]* out,
) noexcept nogil:
    """Like `lease`, but `out` may hold the call's earlier outcomes, which the receipt repeats and an error keeps.

    `prefetch` may be NULL.
    """
    cdef LeaseBatch leases
    cdef Status status
    leases.first, leases.remaining_bytes = out.size(), max_bytes
    status = _lease_guarded(store, scope, request, n, prefetch, command, kind, &leases, out)
    if not status.ok():
        out.resize(leases.first)
    if leases.has_released_turn:
        store.reacquire_turn()  # not earlier: the turn's holder may be waiting for this call's job locks or CallGuard
    return status


cdef inline Status _lease_guarded(
    Store* store,
    const char* scope,
    LeaseRequest request,
    size_t n,
    Prefetch* prefetch,
    const Command* command,
    ReceiptKind kind,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    request.now_us = store.advance_time(request.now_us)
    status = stage_leases(store, scope, request, n, True, command, batch, leases, out)
    if status.ok() and prefetch != NULL and out.size() - leases.first == n:
        stage_prefetch(store, scope, request, prefetch, command, batch, leases, out)
    if status.ok() and batch.Count() > 0:
        put_receipt(store, batch, kind, out, NULL)
        status = store.commit(batch)
    if leases.stale.size() > 0:
        relocate_stale(store, leases, out)
    lock = MutexLock(store.mutex)
    end_leases(store, status.ok(), leases, out)
    lock.unlock()
    return status


cdef inline Status stage_leases(
    Store* store,
    const char* scope,
    LeaseRequest request,
    size_t n,
    bint may_wait,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    """Pick jobs and stage their leases until there are `n`, none is ready, or the byte limit is reached."""
    cdef MutexLock lock = MutexLock(store.mutex)
    cdef Status status
    out.reserve(leases.first + min(n, <size_t>kMaxBatchJobs))
    leases.picked.reserve(min(n, <size_t>kMaxBatchJobs))
    if store.scheduler.is_changing and not may_wait:
        leases.would_block = True
        return status
    store.scheduler.begin_lease(lock)
    leases.is_in_flight = True
    if not store.windows.pauses.is_current(request.now_us):
        status = advance_pauses(store, request.now_us)
    if store.scheduler.may_be_active() and status.ok():
        status = load_limits(store)
        if store.scheduler.is_active():
            if not may_wait and (store.scheduler.has_limits() or not store.scheduler.has_jobs):
                leases.would_block = True
                return Status()
            return _stage_scheduled(store, &lock, scope, request, n, may_wait, NULL, command, batch, leases, out)
    if not status.ok():
        return status
    return _stage_in_order(store, &lock, scope, request, n, may_wait, NULL, command, batch, leases, out)


cdef inline void stage_prefetch(
    Store* store,
    const char* scope,
    LeaseRequest request,
    Prefetch* prefetch,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    """After `stage_leases`, stage more until a job does not qualify or would need a wait.

    An error only ends the batch.
    """
    cdef MutexLock lock = MutexLock(store.mutex)
    cdef size_t n = out.size() - leases.first + prefetch.n
    cdef Status status
    if leases.has_failed:
        return
    if not store.scheduler.is_active():
        status = _stage_in_order(store, &lock, scope, request, n, False, prefetch, command, batch, leases, out)
    elif not _has_limited_job(store, leases, out) and store.scheduler.allows_prefetch(scope, request.kinds[0]):
        status = _stage_scheduled(store, &lock, scope, request, n, False, prefetch, command, batch, leases, out)
    leases.has_failed = not status.ok()


cdef inline bint _has_limited_job(Store* store, LeaseBatch* leases, List[Outcome]* out) noexcept nogil:
    """Whether this call has leased a job of a limited kind. Requires the store mutex."""
    cdef size_t i
    for i in range(leases.first, out.size()):
        if store.scheduler.is_limited(kind_of(out.at(i).row.value())):
            return True
    return False


cdef inline Status _stage_in_order(
    Store* store,
    MutexLock* lock,
    const char* scope,
    LeaseRequest request,
    size_t n,
    bint may_wait,
    Prefetch* prefetch,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    """Stage leases from the ready windows until the call has `n`."""
    cdef Status status
    while status.ok() and out.size() - leases.first < n and not leases.is_full and not leases.would_block:
        status = _pick(store, lock, scope, request, n - (out.size() - leases.first), may_wait, prefetch, leases)
        if leases.picked.size() == leases.processed:
            break
        lock.unlock()
        while leases.processed < leases.picked.size():
            if status.ok():
                status = _stage_lease(
                    store, leases.picked.at(leases.processed), request.now_us, command, batch, leases, out
                )
            leases.processed += 1
        lock.lock()
    return status


cdef inline Status _stage_scheduled(
    Store* store,
    MutexLock* lock,
    const char* scope,
    LeaseRequest request,
    size_t n,
    bint may_wait,
    Prefetch* prefetch,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    """Stage the leases that the scheduler chooses. `prefetch` may be NULL.

    Each is staged and counted without releasing the store mutex, so a slot is taken only for a lease that is in the
    batch. For the same reason, an error after the first lease only ends the batch.
    """
    cdef ScheduledJob job
    cdef ReadyJob ready
    cdef size_t staged
    cdef Status status
    if not store.scheduler.has_jobs:
        leases.has_released_turn = True
        store.release_turn()
        status = load_scheduler(store)
    while status.ok() and out.size() - leases.first < n:
        request.now_us = store.advance_time(request.now_us)  # another lease may have advanced the scheduler further
        store.scheduler.advance(request.now_us)
        if not next_scheduled(store, scope, request.kinds[0], &job, &ready):
            break
        if store.failure.is_set():
            store.scheduler.end_call()
            return store.failure.status()
        if store.locks.state(JobId(ready.key + JOB_ID_AT)) != LOCK_NONE:
            if not may_wait:
                leases.would_block = True
                break
            store.scheduler.end_call()
            store.locks.wait_for(lock[0], JobId(ready.key + JOB_ID_AT))
            continue
        if prefetch != NULL and not admit_prefetch(store, &ready, prefetch):
            break
        staged = out.size()
        status = _stage_lease(store, &ready, request.now_us, command, batch, leases, out)
        leases.skipped.clear()  # the job has not left the scheduler, so there is nothing to put back
        leases.stale.clear()
        if not status.ok() or leases.is_full:
            break
        if out.size() == staged:
            store.scheduler.drop(job)
            continue
        store.locks.acquire(JobId(ready.key + JOB_ID_AT), LOCK_LEASE)
        leases.picked.add()[0] = ready
        start_scheduled(store, scope, request.kinds[0], job, out.at(staged).row, request.now_us, batch)
    store.scheduler.end_call()
    return Status() if out.size() > leases.first else status


cdef inline void end_leases(Store* store, bint is_written, LeaseBatch* leases, List[Outcome]* out) noexcept nogil:
    """Unlock the picked jobs and report their current rows to the caches. Requires the store mutex."""
    cdef size_t i
    for i in range(leases.picked.size()):
        store.locks.release(JobId(leases.picked.at(i).key + JOB_ID_AT))
    for i in range(leases.skipped.size()):
        notify_updated(store, leases.skipped.at(i))
    if is_written:
        for i in range(leases.first, out.size()):
            notify_updated(store, out.at(i))
    if leases.has_failed or not is_written:
        _return_to_windows(store, &leases.picked)
    if leases.is_in_flight:
        store.scheduler.end_lease()


cdef inline Status _pick(
    Store* store, MutexLock* lock, const char* scope, LeaseRequest request, size_t n, bint may_wait,
    Prefetch* prefetch, LeaseBatch* leases
) noexcept nogil:
    """Lock up to `n` more jobs in lease order and append them to `leases.picked`. `prefetch` may be NULL.

    Requires the store mutex, and releases it between scans and while waiting for a job lock.
    """
    cdef ReadyWindow* window = NULL  # valid until the mutex is released
    cdef const ReadyJob* ready
    cdef ReadyJob* picked
    cdef JobLock job_lock
    cdef Status status
    while n > 0:
        if window == NULL:
            window = store.windows.find(scope, request.kinds[0])
        ready = window.first(request.now_us)
        if ready == NULL:
            if window.is_complete():
                break
            status = fill_window(store, window, request.now_us)
            if not status.ok():
                return status
            if window.first(request.now_us) == NULL and not window.is_complete():
                if not may_wait:
                    leases.would_block = True
                    break
                if not leases.has_released_turn:
                    leases.has_released_turn = True
                    store.release_turn()
                yield_store_mutex(store)
            window = NULL
            continue
        job_lock = store.locks.state(JobId(ready.key + JOB_ID_AT))
        if job_lock == LOCK_OTHER:
            # Whether this job is still next depends on the result of the operation that locked it.
            if not may_wait:
                leases.would_block = True
                break
            store.locks.wait_for(lock[0], JobId(ready.key + JOB_ID_AT))
            window = NULL
            continue
        # Decided before the job is locked, or a concurrent lease would pass over one that then stays pending.
        if prefetch != NULL and not admit_prefetch(store, ready, prefetch):
            break
        picked = leases.picked.add()
        picked[0] = ready[0]
        store.windows.remove(picked.key)
        if job_lock == LOCK_LEASE and not _is_picked_under_other_key(leases, picked.key):
            leases.picked.remove_last()  # a scan re-added a job that is already being leased
            continue
        if job_lock != LOCK_LEASE:
            store.locks.acquire(JobId(picked.key + JOB_ID_AT), LOCK_LEASE)
        n -= 1
    return Status()


cdef inline Status _stage_lease(
    Store* store,
    const ReadyJob* picked,
    int64_t now_us,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* leases,
    List[Outcome]* out,
) noexcept nogil:
    """Stage the lease of a picked job, unless its key is stale, it is still delayed or it exceeds the byte limit.

    A job that has expired since it entered the window is dropped and left to the reaper.
    """
    cdef Row row = picked.row
    cdef Outcome outcome
    cdef UninitializedView buffer
    cdef RecordView* job = &buffer.view
    cdef Status status
    if row.is_null():
        status = get_job(store, picked.key, &row)
    if status.code == CODE_NOT_FOUND:
        leases.stale.add()[0] = leases.processed  # its state or priority has changed
        return Status()
    if not status.ok():
        return status
    if not decode_row(row.key(), row.value(), job).ok():
        store.corrupt_rows.fetch_add(1)
        return Status()
    if is_expired(job, now_us):
        return Status()
    if out.size() > leases.first and <int64_t>job.payload_bytes > leases.remaining_bytes:
        leases.is_full = True
    if leases.is_full or is_delayed(job, now_us):
        outcome.row = row
        outcome.due_us = job.not_before
        leases.skipped.add()[0] = outcome
    elif apply_decoded(store, row, job, command, now_us, batch, out.add()).ok():
        leases.remaining_bytes -= <int64_t>job.payload_bytes
    else:
        out.remove_last()
    return Status()


cdef inline void _return_to_windows(Store* store, List[ReadyJob]* picked) noexcept nogil:
    """After a failed call, put the picked jobs that are still pending back into the ready windows."""
    cdef Outcome outcome
    cdef RecordView job
    cdef size_t i
    for i in range(picked.size()):
        if (
            get_job(store, picked.at(i).key, &outcome.row).ok()
            and decode_row(outcome.row.key(), outcome.row.value(), &job).ok()
        ):
            outcome.due_us = job.not_before
            notify_updated(store, &outcome)


cdef inline Status next_due_time(Store* store, const char* scope, LeaseRequest request, int64_t* due_us) noexcept nogil:
    """Lower `due_us` to the earliest time at which an existing job may be ready."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef ReadyWindow* window
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    status = load_scheduler_at(store, request.now_us)
    due_us[0] = min(due_us[0], store.windows.pauses.next_end_us(scope, request.kinds[0]))
    if store.scheduler.is_active():
        due_us[0] = min(due_us[0], max(request.now_us, store.scheduler.next_due_us(scope, request.kinds[0])))
        if store.scheduler.has_refusals():
            due_us[0] = min(due_us[0], store.windows.pauses.first_end_us())
        return status
    window = store.windows.find(scope, request.kinds[0])
    while status.ok():
        if window.first(request.now_us) != NULL:  # a job may have become ready since the caller's last attempt
            if _remove_stale_first(store, window, request.now_us):
                continue
            due_us[0] = request.now_us
            return status
        if window.is_complete():
            break
        status = fill_window(store, window, request.now_us)
        if not window.is_complete():
            yield_store_mutex(store)
        window = store.windows.find(scope, request.kinds[0])
    due_us[0] = min(due_us[0], window.next_due_us())
    lock.unlock()
    return status


# Stale window entries.


cdef inline bint _remove_stale_first(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    """Remove a window's first entry and return True, unless its job may be ready. Requires the store mutex.

    Otherwise a caller that waits without leasing would find the entry due again and again.
    """
    cdef ReadyJob first = window.first(now_us)[0]
    cdef RecordView job
    cdef bint is_eligible
    cdef Status status
    if store.locks.state(JobId(first.key + JOB_ID_AT)) != LOCK_NONE:
        return False
    if first.row.is_null():
        status = get_job(store, first.key, &first.row)
    if not status.ok() and status.code != CODE_NOT_FOUND:
        return False  # a lease reports the error
    is_eligible = (
        status.ok()
        and decode_row(first.row.key(), first.row.value(), &job).ok()
        # `now_us` comes from the caller's ticket, and must not expire a job early.
        and is_leasable(store, first.key, &window.kinds, &job, min(now_us, <int64_t>store.last_seen_us()))
    )
    if is_eligible and not is_delayed(&job, max(now_us, <int64_t>store.last_seen_us())):  # nor delay one that is ready
        return False
    window.remove(first.key)
    if is_eligible:
        window.offer(first.row, job.not_before, True)
    return True


cdef inline void relocate_stale(Store* store, LeaseBatch* leases, List[Outcome]* out) noexcept nogil:
    """Look up stale picks by id, and add those still pending to `leases.skipped` so that they reenter the windows.

    A delayed entry keeps its old key when the job changes priority, so a window can hold the job under both keys.
    Another lease call discards the new entry while this call holds the job's lock, so this call must restore it.
    """
    cdef const ReadyJob* picked
    cdef Outcome outcome
    cdef RecordView job
    cdef size_t i
    for i in range(leases.stale.size()):
        picked = leases.picked.at(leases.stale.at(i)[0])
        if _is_leased(leases, out, picked.key + JOB_ID_AT):
            continue
        if find_locked(store, NULL, picked.key + JOB_ID_AT, NULL, PENDING, &outcome.row).ok():
            if (
                key_state(outcome.row.key()) == PENDING
                and decode_row(outcome.row.key(), outcome.row.value(), &job).ok()
            ):
                outcome.due_us = job.not_before
                leases.skipped.add()[0] = outcome


cdef inline bint _is_leased(LeaseBatch* leases, List[Outcome]* out, const char* job_id) noexcept nogil:
    """Whether this call has leased the job."""
    cdef size_t i
    for i in range(leases.first, out.size()):
        if memcmp(out.at(i).row.job_id(), job_id, JOB_ID_BYTES) == 0:
            return True
    return False


cdef inline bint _is_picked_under_other_key(LeaseBatch* leases, const char* key) noexcept nogil:
    """Whether this call picked its latest job before, but only under a different key.

    A window that restarts during the call rescans jobs whose leases are staged but not committed. Those reappear under
    the same key and must not be leased twice.
    """
    cdef size_t i
    cdef bint has_other_key = False
    for i in range(leases.picked.size() - 1):
        if memcmp(leases.picked.at(i).key + JOB_ID_AT, key + JOB_ID_AT, JOB_ID_BYTES) == 0:
            if memcmp(leases.picked.at(i).key, key, KEY_BYTES) == 0:
                return False
            has_other_key = True
    return has_other_key
