"""Ends leases and leases the next jobs, normally in one write.

That write holds the locks of the finished jobs, so it must not wait for any other job. The lease takes a second write
if another operation has locked the next job, if a long scan is needed, or if the outcomes may change which job is next:
by releasing a dependent, freeing a slot of a limit or making a failed job due at once.

An error that concerns only the lease is reported as "no job ready". The next plain lease will hit the same error.
"""

from libc.stdint cimport INT64_MAX, int64_t

from cache.cache cimport JobId, List, MutexLock, Outcome
from ops.lease cimport LeaseBatch, end_leases, lease_more, relocate_stale, stage_leases, stage_prefetch
from ops.prefetch cimport Prefetch
from ops.release_dependents cimport release_dependents
from ops.update cimport JobUpdate, lock_updates, stage_updates, unlock_updates
from record.command cimport Command
from record.keys cimport PENDING, key_state
from record.record cimport Row
from storage.rocksdb cimport WriteBatch
from storage.storage cimport Status
from store.lease_order cimport LeaseRequest
from store.lookup cimport read_job
from store.receipts cimport FINISH_RECEIPT, LEASE_RECEIPT, ReceiptKind, is_replay, put_receipt, replay
from store.store cimport CallGuard, Store, reset_thread_batch, thread_finished_jobs


# The lease that follows the updates, and what remains to be done after the first write.
cdef struct NextLease:
    const char* scope
    size_t n
    LeaseRequest request
    const Command* command
    Prefetch* prefetch  # NULL for none
    bint needs_second_write
    bint owes_sync  # this call has deferred the fsync of its first write


cdef inline Status finish_jobs(
    Store* store, const JobUpdate* updates, size_t count, NextLease* following, List[Outcome]* out
) noexcept nogil:
    """Apply `count` completions and failures, and lease. `out` gets one outcome per update, then the leased jobs.

    With durability `sync`, all writes of the call share one fsync.
    """
    cdef Status status
    cdef Status synced
    following.needs_second_write = following.owes_sync = False
    if is_replay(store):
        status = replay(FINISH_RECEIPT, count, out)
        following.needs_second_write = following.n > 0 and out.size() == count
    else:
        status = _write_together(store, updates, count, FINISH_RECEIPT, following, out, out)
    release_dependents(store, following.request.now_us)
    if following.needs_second_write and status.ok():
        _lease_rest(store, following, count + following.n - out.size(), FINISH_RECEIPT, out)
    if following.owes_sync:
        synced = store.sync(store.end_deferral())
        if status.ok():
            return synced
    return status


cdef inline Status complete_and_lease(
    Store* store, const JobUpdate* update, NextLease* following, List[Outcome]* completed, List[Outcome]* out
) noexcept nogil:
    """Complete a job and, unless that is rejected, lease in its scope. A replay leaves `completed` empty."""
    cdef Row row
    cdef Status status
    following.needs_second_write = following.owes_sync = False
    following.prefetch = NULL
    if is_replay(store):  # the receipt of either write proves the completion
        status = replay(LEASE_RECEIPT, following.n, out)
        if out.size() == 0 and read_job(store, NULL, update.job_id, &row).ok():
            following.scope, following.needs_second_write = row.key(), True
    else:
        status = _write_together(store, update, 1, LEASE_RECEIPT, following, completed, out)
    release_dependents(store, following.request.now_us)
    if following.needs_second_write and status.ok():
        _lease_rest(store, following, following.n - out.size(), LEASE_RECEIPT, out)
    return status


cdef inline void _lease_rest(
    Store* store, const NextLease* following, size_t n, ReceiptKind kind, List[Outcome]* out
) noexcept nogil:
    lease_more(
        store, following.scope, following.request, n, INT64_MAX, following.prefetch, following.command, kind, out
    )


cdef inline Status _write_together(
    Store* store,
    const JobUpdate* updates,
    size_t count,
    ReceiptKind kind,
    NextLease* following,
    List[Outcome]* updated,
    List[Outcome]* out,
) noexcept nogil:
    """Write the updates, and the leases that need no second write. The receipt lists `out`, which may be `updated`."""
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef LeaseBatch leases
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef bint has_duplicates
    cdef bint may_lease = following.n > 0
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    following.request.now_us = store.advance_time(following.request.now_us)
    has_duplicates = lock_updates(store, updates, count, &ids, updated)
    stage_updates(store, updates, count, has_duplicates, False, following.request.now_us, batch, NULL, updated)
    if kind == LEASE_RECEIPT:
        may_lease = updated.at(0).status.ok()
        if may_lease:
            following.scope = updated.at(0).row.key()
    leases.first, leases.remaining_bytes = out.size(), INT64_MAX
    if may_lease:
        leases.would_block = _may_change_next_job(updated, following.request.now_us)
        if not leases.would_block:
            leases.has_failed = not stage_leases(
                store, following.scope, following.request, following.n, False, following.command, batch, &leases, out
            ).ok()
    following.needs_second_write = leases.would_block
    if may_lease and following.prefetch != NULL and out.size() - leases.first == following.n:
        stage_prefetch(
            store, following.scope, following.request, following.prefetch, following.command, batch, &leases, out
        )
    if batch.Count() > 0:
        if kind == FINISH_RECEIPT and (following.needs_second_write or not thread_finished_jobs().is_empty()):
            following.owes_sync = store.defer_sync()
        put_receipt(store, batch, kind, out, NULL)
        status = store.commit(batch)
    if leases.stale.size() > 0:
        relocate_stale(store, &leases, out)
    lock = MutexLock(store.mutex)
    unlock_updates(store, &ids, status.ok(), updated)
    end_leases(store, status.ok(), &leases, out)
    lock.unlock()
    return status


cdef inline bint _may_change_next_job(List[Outcome]* updated, int64_t now_us) noexcept nogil:
    """Whether the staged updates can make a job ready. `stage_leases` considers the limits."""
    cdef Outcome* outcome
    cdef size_t i
    for i in range(updated.size()):
        outcome = updated.at(i)
        if outcome.status.ok() and key_state(outcome.row.key()) == PENDING and outcome.due_us <= now_us:
            return True
    return not thread_finished_jobs().is_empty()
