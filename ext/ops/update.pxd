"""Operations on jobs identified by id, such as complete, fail, extend, cancel and reschedule.

Each reads the job, applies a transition (record/transitions.pxd) and commits, all under the job's lock.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges
from ops.dependencies cimport retry_job
from ops.limits cimport apply_cost, stage_cost
from ops.unique cimport record_with_unique_key, records_unique_key
from record.command cimport CANCEL, COMPLETE, FAIL, RECORD_OUTCOME, RELEASE, RESCHEDULE, RETRY, Command, Operation
from record.fences cimport is_fence, is_only_checked
from record.keys cimport DEAD, JOB_ID_BYTES, LEASED, PENDING, SCOPE_BYTES, State
from record.record cimport Row, UninitializedView, is_nil
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CODE_NOT_FOUND, Status, status_of
from store.apply cimport apply_command, put_result
from store.lookup cimport find_locked, is_unchanged
from store.notify cimport notify_updated
from store.receipts cimport UPDATE_RECEIPT, is_replay, put_receipt, replay
from store.scheduling cimport free_slot, load_limits
from store.store cimport CallGuard, Store, decode_row, reset_thread_batch, thread_repeats


# A command for one job. A NULL scope matches any scope.
cdef struct JobUpdate:
    const char* scope
    const char* job_id
    const char* known_key  # optional: the job's key in any state, which saves a lookup
    const Row* expected_row  # optional: the job must still match this row
    Command command


cdef inline Status update_jobs(
    Store* store, const JobUpdate* updates, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Apply `n` updates in one write, with one outcome per update. Updates to the same job apply in order.

    A rejected update does not affect the others. With `atomic`, it prevents the write, and only the outcomes up to and
    including the rejected one are meaningful.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef bint has_duplicates
    cdef bint is_aborted
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        return replay(UPDATE_RECEIPT, n, out)
    store.advance_time(now_us)
    has_duplicates = lock_updates(store, updates, n, &ids, out)
    is_aborted = not stage_updates(store, updates, n, has_duplicates, atomic, now_us, batch, NULL, out) and atomic
    if has_duplicates:
        status = thread_repeats().status()
    if batch.Count() > 0 and not is_aborted and status.ok():
        put_receipt(store, batch, UPDATE_RECEIPT, out, NULL)
        status = store.commit(batch)
    lock = MutexLock(store.mutex)
    unlock_updates(store, &ids, status.ok() and not is_aborted, out)
    lock.unlock()
    return status


cdef inline Status report_cost(
    Store* store, const JobUpdate* update, int64_t cost, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Apply an update that keeps the job leased, and replace the lease's cost in all budgets in the same write."""
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef bint is_accepted
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        return replay(UPDATE_RECEIPT, 1, out)
    store.advance_time(now_us)
    lock = MutexLock(store.mutex)
    store.scheduler.begin_lease(lock)  # before the job's lock, for which a lease in flight may wait
    status = load_limits(store)
    lock.unlock()
    lock_updates(store, update, 1, &ids, out)
    is_accepted = status.ok() and stage_updates(store, update, 1, False, False, now_us, batch, NULL, out)
    if is_accepted:
        lock.lock()
        stage_cost(store, out.at(0).row, cost, batch)
        lock.unlock()
        put_receipt(store, batch, UPDATE_RECEIPT, out, NULL)
        status = store.commit(batch)
    lock.lock()
    if is_accepted and status.ok():
        apply_cost(store, out.at(0).row, cost)
    unlock_updates(store, &ids, status.ok(), out)
    store.scheduler.end_lease()
    lock.unlock()
    return status


cdef inline bint lock_updates(
    Store* store, const JobUpdate* updates, size_t n, List[JobId]* ids, List[Outcome]* out
) noexcept nogil:
    """Lock the jobs, and prepare `out` for `stage_updates`. Returns whether a job occurs more than once."""
    cdef MutexLock lock
    cdef size_t i
    cdef size_t distinct
    ids.resize(n)
    for i in range(n):
        ids.at(i)[0] = JobId(updates[i].job_id)
    out.resize(n)
    lock = MutexLock(store.mutex)
    distinct = store.locks.acquire_all(lock, ids.items())
    for i in range(n):
        out.at(i).row = find_leased(store, &updates[i])
    if store.scheduler.may_have_reserved_slots():
        free_reserved_slots(store, updates, n)
    lock.unlock()
    return distinct < n


cdef inline void free_reserved_slots(Store* store, const JobUpdate* updates, size_t n) noexcept nogil:
    """Free the slots of cancelled leases whose outcomes are among `updates`.

    Requires the jobs' locks and the mutex, which it may release for a time.
    """
    cdef const Command* command
    cdef size_t i
    for i in range(n):
        command = &updates[i].command
        if command.operation in (COMPLETE, FAIL, RELEASE) and updates[i].scope != NULL:
            free_slot(store, updates[i].scope, updates[i].job_id, command.lease_generation, command.worker_id)


cdef inline void unlock_updates(Store* store, List[JobId]* ids, bint is_written, List[Outcome]* out) noexcept nogil:
    """Unlock the jobs and, if `is_written`, report the accepted updates to the caches. Requires the store mutex."""
    cdef size_t i
    for i in range(ids.size()):
        store.locks.release(ids.at(i)[0])
        if is_written and out.at(i).status.ok():
            notify_updated(store, out.at(i))


cdef inline bint stage_updates(
    Store* store,
    const JobUpdate* updates,
    size_t n,
    bint has_duplicates,
    bint atomic,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    List[Outcome]* out,
) noexcept nogil:
    """Stage updates to locked jobs and fill in their outcomes. Returns True if none was rejected.

    `out` must have `n` outcomes, initialized with the rows from `find_leased`. With `atomic`, stops at the first
    rejection. Updates that take a unique key require `pending` and the locks of `transact`; other callers pass NULL.

    Once the repeats exceed their limit, it rejects the remaining updates, and the caller must refuse the whole call.
    """
    cdef Row row
    cdef size_t i
    cdef bint all_accepted = True
    for i in range(n):
        out.at(i).status = _current_row(store, updates, i, has_duplicates, out, &row)
        if out.at(i).status.ok() and updates[i].command.operation == RETRY:
            out.at(i).status = retry_job(store, row, &updates[i].command, now_us, batch, pending, out.at(i))
        elif out.at(i).status.ok() and pending != NULL and records_unique_key(&updates[i].command):
            out.at(i).status = record_with_unique_key(
                store, row, &updates[i].command, now_us, batch, pending, out.at(i)
            )
        elif out.at(i).status.ok() and pending != NULL and _is_checked_fence(row, &updates[i].command, now_us):
            out.at(i).row = row
        elif out.at(i).status.ok():
            out.at(i).status = apply_command(store, row, &updates[i].command, now_us, batch, out.at(i))
            if not is_nil(updates[i].command.external_result) and out.at(i).status.ok():
                put_result(store, batch, out.at(i).row, updates[i].command.external_result)
        if has_duplicates:
            thread_repeats().add_update(out, i)
        all_accepted = all_accepted and out.at(i).status.ok()
        if atomic and not all_accepted:
            break
    return all_accepted


cdef inline bint _is_checked_fence(const Row& row, const Command* command, int64_t now_us) noexcept nogil:
    cdef UninitializedView job
    if not is_fence(command) or not decode_row(row.key(), row.value(), &job.view).ok():
        return False
    return is_only_checked(&job.view, command, now_us)


cdef inline Status _current_row(
    Store* store, const JobUpdate* updates, size_t i, bint has_duplicates, List[Outcome]* out, Row* row
) noexcept nogil:
    """Get the row for update `i`: the result of an earlier update in this call, or else the stored row."""
    cdef State likely_state = _likely_state(updates[i].command.operation)
    cdef size_t j = i if has_duplicates else 0
    cdef Status status
    if has_duplicates and not thread_repeats().status().ok():
        return thread_repeats().status()
    while j > 0:
        j -= 1
        if out.at(j).status.ok() and memcmp(updates[j].job_id, updates[i].job_id, JOB_ID_BYTES) == 0:
            if updates[i].scope != NULL and memcmp(updates[i].scope, out.at(j).row.key(), SCOPE_BYTES) != 0:
                return status_of(CODE_NOT_FOUND)
            row[0] = out.at(j).row
            return Status()
    if not out.at(i).row.is_null():
        row[0] = out.at(i).row
    else:
        status = find_locked(store, updates[i].scope, updates[i].job_id, updates[i].known_key, likely_state, row)
    if updates[i].expected_row != NULL and status.ok() and not is_unchanged(row[0], updates[i].expected_row[0]):
        return status_of(CODE_NOT_FOUND)
    return status


cdef inline State _likely_state(Operation op) noexcept nogil:
    """The state to try first when looking up a job for this operation."""
    if op == RETRY:
        return DEAD
    return PENDING if op == CANCEL or op == RESCHEDULE or op == RECORD_OUTCOME else LEASED


cdef inline Row find_leased(Store* store, const JobUpdate* update) noexcept nogil:
    """Return a leased job's cached row, or a null row on a miss or scope mismatch. Requires the store mutex."""
    cdef Row row = store.leased_rows.find(update.job_id)
    if not row.is_null() and update.scope != NULL and memcmp(update.scope, row.key(), SCOPE_BYTES) != 0:
        return Row()
    return row
