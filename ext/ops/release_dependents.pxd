"""What waits for a job is told of its end: once that is written, and before the verb that has ended it returns.

The end is on disk before its dependents are looked at, and each is changed under its claim. So whoever retries one of
them meanwhile either reads that end or is met here. A row says that an end is to be told, see store/write_batch.hpp:
after a crash, or when the disk takes no writes, the next open or the reaper tells it.
"""

from libc.stdint cimport int64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges, append_bytes, assign_bytes
from ops.dependencies cimport id_list_of, offset_of_id, put_without_event, read_dependents, resolve_dependency
from record.command cimport APPLIED
from record.keys cimport COMPLETED, JOB_ID_BYTES, LEASED, PENDING, key_state
from record.record cimport RecordView, Row
from record.transitions cimport set_has_dependents, set_waits_for
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, CODE_STORAGE, LINKS, Status
from store.lookup cimport find_locked, get_value
from store.notify cimport commit_and_unlock
from store.store cimport (
    RELEASE_MARKER_BYTES, RELEASE_MARKER_PREFIX, CallGuard, Cursor, IdSet, Store, decode_row, encode_release_marker,
    reset_thread_batch, thread_finished_jobs,
)

cdef enum:
    # Dependents and ends per write. Claims are held for one write at a time, and turns too.
    RELEASE_BATCH_JOBS = 256


# An end that is being told.
cdef struct PendingRelease:
    string job_id
    string nonce  # which it has on disk, another one for each end
    List[string] dependents  # who are told in this write
    string last_dependent  # the last dependent that knows
    bint has_more


cdef inline void release_dependents(Store* store, int64_t now_us) noexcept nogil:
    """Tell of the jobs that this thread's verb has ended, and of those that die of it. The verb has its turn still.

    It is done otherwise and holds no claims. A fault is not told: what is left is noted on disk.
    """
    if not thread_finished_jobs().is_empty():
        _release_all(store, now_us, True)


cdef inline void resume_pending_releases(Store* store, int64_t now_us) noexcept nogil:
    """Tell of every end that is noted on disk, without a turn."""
    _read_markers(store, thread_finished_jobs())
    _release_all(store, now_us, False)


cdef inline void _release_all(Store* store, int64_t now_us, bint has_turn) noexcept nogil:
    cdef IdSet* ends = thread_finished_jobs()
    cdef PendingRelease begun  # the first end, when its dependents are more than one write tells
    while not ends.is_empty():
        if not _release_batch(store, ends, &begun, now_us).ok():
            ends.clear()
        elif has_turn and not ends.is_empty():
            store.release_turn()  # the fan-out may be large, and others have not to wait for all of it
            store.reacquire_turn()


cdef inline void _read_markers(Store* store, IdSet* ends) noexcept nogil:
    cdef CallGuard guard
    cdef Cursor rows
    cdef char prefix = RELEASE_MARKER_PREFIX
    if guard.enter(store).ok():
        rows.set_source(LINKS, NULL)
        rows.open(store, &prefix, 1)
        while rows.valid():
            if rows.key().size() == RELEASE_MARKER_BYTES:  # any other is for a check to find
                ends.add(rows.key().data() + 1)
            rows.next()


cdef inline Status _release_batch(Store* store, IdSet* ends, PendingRelease* begun, int64_t now_us) noexcept nogil:
    """Tell of the first ends, as many as fit in one write: each of a thousand that one job waits for costs no fsync.

    They are told in the order of their ids, those too that come to it by this, so it stops before one of these.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[PendingRelease] tellings
    cdef List[JobId] claimed
    cdef List[Outcome] none
    cdef PendingChanges pending
    cdef MutexLock lock
    cdef size_t i
    cdef size_t j
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _read_batch(store, ends, begun, &tellings)
    if not status.ok():
        return status
    pending.updated = &none
    for i in range(tellings.size()):
        claimed.add()[0] = JobId(tellings.at(i).job_id.data())
        for j in range(tellings.at(i).dependents.size()):
            claimed.add()[0] = JobId(tellings.at(i).dependents.at(j).data())
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, claimed.items())
    lock.unlock()
    for i in range(tellings.size()):
        if ends.has_id_at_or_before(tellings.at(i).job_id.data()):
            ends.add(tellings.at(i).job_id.data())
        elif status.ok():
            status = _release_dependents_of(store, tellings.at(i), now_us, batch, &pending)
            if tellings.at(i).has_more:
                begun[0] = tellings.at(i)[0]
                ends.add(begun.job_id.data())
    return commit_and_unlock(store, batch, &claimed, &pending.side_effects, status)


cdef inline Status _read_batch(
    Store* store, IdSet* ends, PendingRelease* begun, List[PendingRelease]* out
) noexcept nogil:
    """Take the first ends out of the set, with those who depend on each.

    The mark is read before them: while it is the same, who came later does not wait for this end.
    """
    cdef char[JOB_ID_BYTES] job_id
    cdef size_t room = RELEASE_BATCH_JOBS
    cdef PendingRelease* telling
    cdef Status status
    while status.ok() and room > 0 and not ends.is_empty():
        ends.pop_first(job_id)
        telling = out.add()
        assign_bytes(&telling.job_id, job_id, JOB_ID_BYTES)
        status = _read_nonce(store, job_id, &telling.nonce)
        if status.code == CODE_NOT_FOUND:
            out.remove_last()  # others have told of it
            status = Status()
            continue
        if telling.job_id == begun.job_id and telling.nonce == begun.nonce:
            telling.last_dependent = begun.last_dependent
        if status.ok():
            status = read_dependents(
                store, job_id,
                telling.last_dependent.data() if telling.last_dependent.size() > 0 else <const char*>NULL, room,
                &telling.dependents
            )
        telling.has_more = telling.dependents.size() == room
        room -= max(telling.dependents.size(), <size_t>1)
    return status


cdef inline Status _read_nonce(Store* store, const char* job_id, string* out) noexcept nogil:
    cdef char[RELEASE_MARKER_BYTES] end_row
    cdef PinnableSlice mark
    cdef Status status
    encode_release_marker(end_row, job_id)
    status = get_value(store, LINKS, Slice(end_row, RELEASE_MARKER_BYTES), &mark)
    if status.ok():
        assign_bytes(out, mark.data(), mark.size())
    return status


cdef inline Status _release_dependents_of(
    Store* store, PendingRelease* telling, int64_t now_us, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Tell dependents of one end. The job that has ended stays where it is meanwhile."""
    cdef char[RELEASE_MARKER_BYTES] end_row
    cdef string mark
    cdef Row ended
    cdef size_t i
    cdef Status status = _read_nonce(store, telling.job_id.data(), &mark)
    if status.code == CODE_NOT_FOUND:
        telling.has_more = False  # others have told of it
        return Status()
    if status.ok() and mark != telling.nonce:
        telling.has_more = True  # it was retried and has ended anew: all are to be told again
        return status
    if status.ok():
        status = find_locked(store, NULL, telling.job_id.data(), NULL, COMPLETED, &ended)
    if status.code == CODE_STORAGE:
        return status
    if not status.ok() and status.code != CODE_NOT_FOUND:
        telling.has_more = False  # what is damaged is left as it is, and stops nobody else
        return Status()
    if status.ok():  # else it was removed, while one that waited for it was retried
        ended = pending.latest(ended)
        if telling.dependents.size() > 0:
            _restore_has_dependents(store, ended, batch, pending)
        if key_state(ended.key()) == PENDING or key_state(ended.key()) == LEASED:
            telling.has_more = False  # it was retried
            telling.dependents.clear()
    status = Status()
    for i in range(telling.dependents.size()):
        if status.ok():
            status = _release_one(
                store, telling.job_id.data(), ended, telling.dependents.at(i).data(), now_us, batch, pending
            )
            telling.last_dependent = telling.dependents.at(i)[0]
    if not telling.has_more:
        encode_release_marker(end_row, telling.job_id.data())
        batch.Delete(store.database.family(LINKS), Slice(end_row, RELEASE_MARKER_BYTES))
    return status


cdef inline void _restore_has_dependents(
    Store* store, const Row& row, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Note in a job that others wait for it, if that is lost: a check has it tell for that."""
    cdef RecordView job
    if decode_row(row.key(), row.value(), &job).ok() and job.has_dependents < 0 and set_has_dependents(&job) == APPLIED:
        put_without_event(store, row, &job, batch, pending.side_effects.add())


cdef inline Status _release_one(
    Store* store, const char* ended_id, const Row& ended, const char* job_id, int64_t now_us, WriteBatch* batch,
    PendingChanges* pending
) noexcept nogil:
    """Tell one job, if it waits for that which has ended. A null row is one that was removed."""
    cdef Row row
    cdef RecordView job
    cdef string left
    cdef size_t at
    cdef Status status = find_locked(store, NULL, job_id, NULL, PENDING, &row)
    if not status.ok():
        return status if status.code == CODE_STORAGE else Status()
    row = pending.latest(row)
    if key_state(row.key()) != PENDING or not decode_row(row.key(), row.value(), &job).ok():
        return Status()
    at = offset_of_id(ended_id, job.waits_for)
    if at == job.waits_for.size:
        return Status()
    if not ended.is_null():
        if not resolve_dependency(store, row, &job, ended, now_us, batch, pending.side_effects.add()).ok():
            pending.side_effects.remove_last()
        return Status()
    assign_bytes(&left, job.waits_for.data, at)
    append_bytes(&left, job.waits_for.data + at + JOB_ID_BYTES, job.waits_for.size - at - JOB_ID_BYTES)
    set_waits_for(&job, id_list_of(left), job.held_not_before)
    put_without_event(store, row, &job, batch, pending.side_effects.add())
    return Status()
