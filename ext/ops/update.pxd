"""Verbs on jobs that the caller names: what happens to a job between its lease and its end, and what operators ask.

Read, decide, write, all under the claims of the jobs concerned. What is decided is record/transitions.pxd's affair.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges
from ops.dependencies cimport retry_job
from record.command cimport CANCEL, RESCHEDULE, RETRY, Command, Operation
from record.keys cimport DEAD, JOB_ID_BYTES, LEASED, PENDING, SCOPE_BYTES, State
from record.record cimport Row, is_nil
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CODE_NOT_FOUND, Status, status_of
from store.apply cimport apply_command, put_result
from store.lookup cimport find_locked, is_unchanged
from store.notify cimport notify_updated
from store.store cimport CallGuard, Store, reset_thread_batch


# Which job, and what is asked of it. A scope of NULL takes the job of any scope.
cdef struct JobUpdate:
    const char* scope
    const char* job_id
    const char* known_key  # the job's key in some state, which saves a look-up; or NULL
    const Row* expected_row  # the row as which it was chosen, and no other will do; or NULL
    Command command


cdef inline Status update_jobs(
    Store* store, const JobUpdate* moves, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Make n moves in one write; adds one outcome each, in order.

    A refused move changes nothing and harms no other, unless the call is to be `atomic`: then nothing is written, and
    the outcomes up to the refused one count. Moves of the same job are made one after the other.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef size_t i
    cdef size_t distinct
    cdef bint is_off = False
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(now_us)
    ids.resize(n)
    for i in range(n):
        ids.at(i)[0] = JobId(moves[i].job_id)
    out.resize(n)
    lock = MutexLock(store.mutex)
    distinct = store.locks.acquire_all(lock, ids.items())
    for i in range(n):
        out.at(i).row = find_leased(store, &moves[i])
    lock.unlock()
    is_off = not stage_updates(store, moves, n, distinct < n, atomic, now_us, batch, NULL, out) and atomic
    if batch.Count() > 0 and not is_off:
        status = store.commit(batch)
    lock.lock()
    for i in range(n):
        store.locks.release(ids.at(i)[0])
        if status.ok() and out.at(i).status.ok() and not is_off:
            notify_updated(store, out.at(i))
    return status


cdef inline bint stage_updates(
    Store* store,
    const JobUpdate* moves,
    size_t n,
    bint has_duplicates,
    bint atomic,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    List[Outcome]* out,
) noexcept nogil:
    """Fill the batch with moves of jobs whose claims are held, and the outcomes; whether none was refused.

    `out` has n outcomes, with the rows of those that `find_leased` knows. With `atomic` it ends at the first refusal.
    `pending` is given by a call that has the claims which retries need, see `transact`; else it is NULL, and none
    retries.
    """
    cdef Row row
    cdef size_t i
    cdef bint is_good = True
    for i in range(n):
        out.at(i).status = _current_row(store, moves, i, has_duplicates, out, &row)
        if out.at(i).status.ok() and moves[i].command.operation == RETRY:
            out.at(i).status = retry_job(store, row, &moves[i].command, now_us, batch, pending, out.at(i))
        elif out.at(i).status.ok():
            out.at(i).status = apply_command(store, row, &moves[i].command, now_us, batch, out.at(i))
            if not is_nil(moves[i].command.external_result) and out.at(i).status.ok():
                put_result(store, batch, out.at(i).row, moves[i].command.external_result)
        is_good = is_good and out.at(i).status.ok()
        if atomic and not is_good:
            break
    return is_good


cdef inline Status _current_row(
    Store* store, const JobUpdate* moves, size_t i, bint has_duplicates, List[Outcome]* out, Row* row
) noexcept nogil:
    """The row as this call has it so far: as an earlier move of the same job left it, or as it is stored."""
    cdef State likely = _likely_state(moves[i].command.operation)
    cdef size_t j = i if has_duplicates else 0
    cdef Status status
    while j > 0:
        j -= 1
        if out.at(j).status.ok() and memcmp(moves[j].job_id, moves[i].job_id, JOB_ID_BYTES) == 0:
            if moves[i].scope != NULL and memcmp(moves[i].scope, out.at(j).row.key(), SCOPE_BYTES) != 0:
                return status_of(CODE_NOT_FOUND)
            row[0] = out.at(j).row
            return Status()
    if not out.at(i).row.is_null():
        row[0] = out.at(i).row
    else:
        status = find_locked(store, moves[i].scope, moves[i].job_id, moves[i].known_key, likely, row)
    if moves[i].expected_row != NULL and status.ok() and not is_unchanged(row[0], moves[i].expected_row[0]):
        return status_of(CODE_NOT_FOUND)
    return status


cdef inline State _likely_state(Operation verb) noexcept nogil:
    """Where to look first for a job that is to be moved so."""
    if verb == RETRY:
        return DEAD
    return PENDING if verb == CANCEL or verb == RESCHEDULE else LEASED


cdef inline Row find_leased(Store* store, const JobUpdate* move) noexcept nogil:
    """The row of a leased job from memory, if it is there and in the scope that is asked for; else null."""
    cdef Row leased = store.leased_rows.find(move.job_id)
    if not leased.is_null() and move.scope != NULL and memcmp(move.scope, leased.key(), SCOPE_BYTES) != 0:
        return Row()
    return leased
