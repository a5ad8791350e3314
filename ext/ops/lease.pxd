"""Leases the next ready jobs. store/lease_order.pxd defines their order.

A picked job is claimed until its write is done and stands in no window meanwhile, so no other thread picks it, and
threads that lease different jobs share RocksDB's log writes.
"""

from libc.stdint cimport INT64_MAX, int64_t
from libc.string cimport memcmp

from cache.cache cimport LOCK_LEASE, LOCK_OTHER, JobId, JobLock, List, MutexLock, Outcome, ReadyJob, ReadyWindow
from ops.release_dependents cimport release_dependents
from ops.update cimport JobUpdate, find_leased
from record.command cimport Command
from record.keys cimport JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, key_state
from record.record cimport RecordView, Row, UninitializedView
from record.transitions cimport is_expired
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CODE_NOT_FOUND, Status
from store.apply cimport apply_command, apply_decoded
from store.lease_order cimport LeaseRequest, fill_window, is_delayed
from store.lookup cimport find_locked, get_job
from store.notify cimport notify_updated
from store.store cimport CallGuard, Store, decode_row, reset_thread_batch, thread_finished_jobs

cdef extern from "ops/lease.hpp" namespace "telha" nogil:
    cdef cppclass LeaseBatch:
        LeaseBatch() noexcept
        List[ReadyJob] picked
        size_t processed
        List[Outcome] skipped
        List[size_t] stale
        int64_t remaining_bytes
        bint is_full
        bint would_block

cdef enum:
    MAX_RESERVED = 1000


cdef inline Status lease(
    Store* store,
    const char* scope,
    LeaseRequest wanted,
    size_t n,
    int64_t max_bytes,
    const Command* command,
    List[Outcome]* out,
) noexcept nogil:
    """Lease up to n jobs of one scope, or of all (NULL), in one write; adds one outcome per job leased.

    The payloads of all but the first come to `max_bytes` at most.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef LeaseBatch taken
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    wanted.now_us = store.advance_time(wanted.now_us)
    taken.remaining_bytes = max_bytes
    status = _stage_leases(store, scope, wanted, n, True, command, batch, &taken, out)
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    if taken.stale.size() > 0:
        _relocate_stale(store, &taken, out)
    lock = MutexLock(store.mutex)
    _unlock_and_notify(store, status.ok(), &taken, out)
    lock.unlock()
    return status


cdef inline Status complete_and_lease(
    Store* store, const JobUpdate* move, LeaseRequest wanted, const Command* command, Outcome* completed, List[Outcome]*
    out
) noexcept nogil:
    """Finish a job and lease the next of its scope, if there is one, in one write.

    A job that stands next and is claimed by another verb is leased by a write of its own, and so is any when others
    wait for the first: one of them may be next once it is told. The first job is finished
    by then, so a fault of that write is not told: it is as if nothing were ready, and the next call meets the cause.
    """
    cdef Row held
    cdef bint is_blocked = False
    cdef Status status = _complete_and_lease_in_one_write(
        store, move, wanted, command, &held, &is_blocked, completed, out
    )
    release_dependents(store, wanted.now_us)
    if is_blocked and status.ok() and not lease(store, held.key(), wanted, 1, INT64_MAX, command, out).ok():
        out.clear()
    return status


cdef inline Status _complete_and_lease_in_one_write(
    Store* store,
    const JobUpdate* move,
    LeaseRequest wanted,
    const Command* command,
    Row* held,
    bint* is_blocked,
    Outcome* completed,
    List[Outcome]* out,
) noexcept nogil:
    """The one write. The finished job's claim is held meanwhile, so no other claim may be waited for."""
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef LeaseBatch taken
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    wanted.now_us = store.advance_time(wanted.now_us)
    taken.remaining_bytes = INT64_MAX
    ids.add()[0] = JobId(move.job_id)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, ids.items())
    held[0] = find_leased(store, move)
    lock.unlock()
    if held.is_null():
        completed.status = find_locked(store, move.scope, move.job_id, move.known_key, LEASED, held)
    if completed.status.ok():
        completed.status = apply_command(store, held[0], &move.command, wanted.now_us, batch, completed)
    if completed.status.ok():
        taken.would_block = not thread_finished_jobs().is_empty()  # what waits for this job may be the next
        if not taken.would_block:
            status = _stage_leases(store, held.key(), wanted, 1, False, command, batch, &taken, out)
        if status.ok():
            status = store.commit(batch)
    if taken.stale.size() > 0:
        _relocate_stale(store, &taken, out)
    lock.lock()
    store.locks.release(ids.at(0)[0])
    if completed.status.ok() and status.ok():
        notify_updated(store, completed)
    _unlock_and_notify(store, status.ok(), &taken, out)
    lock.unlock()
    is_blocked[0] = taken.would_block
    return status


cdef inline Status _stage_leases(
    Store* store,
    const char* scope,
    LeaseRequest wanted,
    size_t n,
    bint may_wait,
    const Command* command,
    WriteBatch* batch,
    LeaseBatch* taken,
    List[Outcome]* out,
) noexcept nogil:
    """Pick jobs and lease them into the batch until there are n, or no more, or no more room."""
    cdef MutexLock lock = MutexLock(store.mutex)
    cdef Status status
    out.reserve(min(n, <size_t>MAX_RESERVED))
    taken.picked.reserve(min(n, <size_t>MAX_RESERVED))
    while status.ok() and out.size() < n and not taken.is_full:
        status = _pick(store, &lock, scope, wanted, n - out.size(), may_wait, taken)
        if taken.picked.size() == taken.processed:
            break
        lock.unlock()
        while taken.processed < taken.picked.size():
            if status.ok():
                status = _stage_lease(
                    store, taken.picked.at(taken.processed), wanted.now_us, command, batch, taken, out
                )
            taken.processed += 1
        lock.lock()
    return status


cdef inline void _unlock_and_notify(
    Store* store, bint is_written, LeaseBatch* taken, List[Outcome]* out
) noexcept nogil:
    """Give the claims back and tell what became of the jobs. Requires the mutex."""
    cdef size_t i
    for i in range(taken.picked.size()):
        store.locks.release(JobId(taken.picked.at(i).key + JOB_ID_AT))
    for i in range(taken.skipped.size()):
        notify_updated(store, taken.skipped.at(i))
    if is_written:
        for i in range(out.size()):
            notify_updated(store, out.at(i))
    elif taken.picked.size() > 0:
        _return_to_windows(store, &taken.picked)


cdef inline Status _pick(
    Store* store, MutexLock* lock, const char* scope, LeaseRequest wanted, size_t n, bint may_wait, LeaseBatch* taken
) noexcept nogil:
    """Claim up to n more jobs that are next and add them. Lets go of the mutex while it waits or scans on."""
    cdef ReadyWindow* window
    cdef const ReadyJob* ready
    cdef ReadyJob* picked
    cdef JobLock job_lock
    cdef Status status
    while n > 0:
        window = store.windows.find(scope, wanted.kinds[0])
        ready = window.first(wanted.now_us)
        if ready == NULL:
            if window.is_complete():
                break
            status = fill_window(store, window, wanted.now_us)
            if not status.ok():
                return status
            lock.unlock()
            lock.lock()
            continue
        job_lock = store.locks.state(JobId(ready.key + JOB_ID_AT))
        if job_lock == LOCK_OTHER:
            # What that verb leaves decides whether the job is next.
            if not may_wait:
                taken.would_block = True
                break
            store.locks.wait_for(lock[0], JobId(ready.key + JOB_ID_AT))
            continue
        picked = taken.picked.add()
        picked[0] = ready[0]
        store.windows.remove(picked.key)
        if job_lock == LOCK_LEASE and not _is_picked_under_other_key(taken, picked.key):
            taken.picked.remove_last()  # a scan met it while another lease, or this one, was taking it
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
    LeaseBatch* taken,
    List[Outcome]* out,
) noexcept nogil:
    """Lease a picked job, if its row is as the window had it. One that is still gated, or too large, is left.

    One that has expired since it came into the window is dropped: only the reaper has anything to do with it.
    """
    cdef Row row = picked.row
    cdef Outcome moved
    cdef UninitializedView blank
    cdef RecordView* job = &blank.view
    cdef Status status
    if row.is_null():
        status = get_job(store, picked.key, &row)
    if status.code == CODE_NOT_FOUND:
        taken.stale.add()[0] = taken.processed  # it has left the Pending state, or its place in line
        return Status()
    if not status.ok():
        return status
    if not decode_row(row.key(), row.value(), job).ok():
        store.corrupt_rows.fetch_add(1)
        return Status()
    if is_expired(job, now_us):
        return Status()
    taken.is_full = taken.is_full or (out.size() > 0 and <int64_t>job.payload_bytes > taken.remaining_bytes)
    if taken.is_full or is_delayed(job, now_us):
        moved.row = row
        moved.due_us = job.not_before
        taken.skipped.add()[0] = moved
    elif apply_decoded(store, row, job, command, now_us, batch, out.add()).ok():
        taken.remaining_bytes -= <int64_t>job.payload_bytes
    else:
        out.remove_last()
    return Status()


cdef inline void _return_to_windows(Store* store, List[ReadyJob]* picked) noexcept nogil:
    """After a failed call: the windows no longer know the picked jobs, so they are told of those still there."""
    cdef Outcome left
    cdef RecordView job
    cdef size_t i
    for i in range(picked.size()):
        if get_job(store, picked.at(i).key, &left.row).ok() and decode_row(left.row.key(), left.row.value(), &job).ok():
            left.due_us = job.not_before
            notify_updated(store, &left)


cdef inline Status next_due_time(Store* store, const char* scope, LeaseRequest wanted, int64_t* due_us) noexcept nogil:
    """Lower `due_us` to the time at which it is worth looking again, if nothing new is announced before."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef ReadyWindow* window
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    window = store.windows.find(scope, wanted.kinds[0])
    while status.ok():
        if window.first(wanted.now_us) != NULL:  # others may have seen gates open since this caller looked
            due_us[0] = wanted.now_us
            return status
        if window.is_complete():
            break
        status = fill_window(store, window, wanted.now_us)
        lock.unlock()
        lock.lock()
        window = store.windows.find(scope, wanted.kinds[0])
    due_us[0] = min(due_us[0], window.next_due_us())
    lock.unlock()
    return status


# Jobs that a lease picked and that are not where a window knew them.


cdef inline void _relocate_stale(Store* store, LeaseBatch* taken, List[Outcome]* out) noexcept nogil:
    """Look for the jobs that are not where a window knew them, to tell of those that wait elsewhere in line.

    A gate is kept under the key that the job had. When it has another priority by then, the window meets the job at
    its new place too, maybe in another call, which leaves it to this one because this one has the claim.
    """
    cdef const ReadyJob* picked
    cdef Outcome found
    cdef RecordView job
    cdef size_t i
    for i in range(taken.stale.size()):
        picked = taken.picked.at(taken.stale.at(i)[0])
        if _is_leased(out, picked.key + JOB_ID_AT):
            continue
        if find_locked(store, NULL, picked.key + JOB_ID_AT, NULL, PENDING, &found.row).ok():
            if key_state(found.row.key()) == PENDING and decode_row(found.row.key(), found.row.value(), &job).ok():
                found.due_us = job.not_before
                taken.skipped.add()[0] = found


cdef inline bint _is_leased(List[Outcome]* out, const char* job_id) noexcept nogil:
    """Whether the call has leased that job."""
    cdef size_t i
    for i in range(out.size()):
        if memcmp(out.at(i).row.job_id(), job_id, JOB_ID_BYTES) == 0:
            return True
    return False


cdef inline bint _is_picked_under_other_key(LeaseBatch* taken, const char* key) noexcept nogil:
    """Whether the call has picked the job of its last pick before, under another key, and not yet under this one.

    A window that begins anew meanwhile meets the jobs that the call leases and has not written: none is leased twice.
    """
    cdef size_t i
    cdef bint is_elsewhere = False
    for i in range(taken.picked.size() - 1):
        if memcmp(taken.picked.at(i).key + JOB_ID_AT, key + JOB_ID_AT, JOB_ID_BYTES) == 0:
            if memcmp(taken.picked.at(i).key, key, KEY_BYTES) == 0:
                return False
            is_elsewhere = True
    return is_elsewhere
