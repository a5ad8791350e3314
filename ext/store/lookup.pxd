"""From a job's id to its row: one get in the ids family, then one in the jobs family per state that it may be in.

A job that is in none of them may stand in the archive, in either state in which jobs end.
"""

from libc.stdint cimport uint8_t
from libc.string cimport memcmp, memcpy

from cache.cache cimport JobId, List, MutexLock
from record.keys cimport (
    COMPLETED, DEAD, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, SCOPE_BYTES, State, encode_key, get_be64, key_state,
    patch_state,
)
from record.record cimport RecordView, Row, archived_row_of, equal, row_of
from storage.rocksdb cimport PinnableSlice, ReadOptions, RocksStatus, Slice
from storage.storage cimport (
    ARCHIVE, CODE_NOT_FOUND, IDS, JOBS, PAYLOADS, ColumnFamily, Status, status_corrupt, status_from_read, status_of,
)
from store.store cimport CallGuard, Store, bytes_of, decode_row

cdef enum:
    ID_ROW_BYTES = SCOPE_BYTES + 1 + 8


cdef inline Status get_value(Store* store, ColumnFamily family, Slice key, PinnableSlice* out) noexcept nogil:
    """Read one value; CODE_NOT_FOUND when there is none."""
    cdef ReadOptions options
    cdef RocksStatus rocks_status = store.database.db().Get(options, store.database.family(family), key, out)
    if rocks_status.IsNotFound():
        return status_of(CODE_NOT_FOUND)
    return status_from_read(rocks_status)


cdef inline Status get_job(Store* store, const char* key, Row* out) noexcept nogil:
    """Read the row of a job under a key that is known; CODE_NOT_FOUND when the job has moved on."""
    cdef PinnableSlice value
    cdef Status status = get_value(store, JOBS, Slice(key, KEY_BYTES), &value)
    if status.ok():
        out[0] = row_of(key, bytes_of(value))
    return status


cdef inline void encode_id_row(char* out, const char* scope, const char* key) noexcept nogil:
    """Write what the ids family keeps of a job: its scope, priority and created_at, as in its key."""
    memcpy(out, scope, SCOPE_BYTES)
    memcpy(out + SCOPE_BYTES, key + SCOPE_BYTES + 1, 1 + 8)


cdef inline Status find_key(Store* store, const char* scope, const char* job_id, char* key) noexcept nogil:
    """Write the key of a job, all but its state. A scope of NULL takes the job of any scope.

    A job of another scope is not found, and nothing of it is decoded.
    """
    cdef PinnableSlice stored
    cdef Status status = get_value(store, IDS, Slice(job_id, JOB_ID_BYTES), &stored)
    cdef const char* row
    if not status.ok():
        return status
    if stored.size() != ID_ROW_BYTES:
        return status_corrupt(b"the id row has a wrong length")
    row = stored.data()
    if scope != NULL and memcmp(scope, row, SCOPE_BYTES) != 0:
        return status_of(CODE_NOT_FOUND)
    encode_key(key, row, PENDING, <uint8_t>row[SCOPE_BYTES], get_be64(row + SCOPE_BYTES + 1), job_id)
    return status


cdef inline Status get_in_any_state(Store* store, char* key, State likely, Row* out) noexcept nogil:
    """Read the row of a job whose state is not known, trying the likely state first.

    CODE_NOT_FOUND when it is in none, which is certain only while the job's claim is held: else it may have moved from
    a state that was still to be tried to one that was.
    """
    cdef State[5] states
    cdef PinnableSlice value
    cdef Status status
    cdef int i
    states[0], states[1], states[2], states[3], states[4] = likely, LEASED, PENDING, COMPLETED, DEAD
    for i in range(5):
        if i > 0 and states[i] == likely:
            continue
        patch_state(key, <uint8_t>states[i])
        status = get_value(store, JOBS, Slice(key, KEY_BYTES), &value)
        if status.code != CODE_NOT_FOUND:
            if status.ok():
                out[0] = row_of(key, bytes_of(value))
            return status
    return _get_archived(store, key, out)


cdef inline Status _get_archived(Store* store, char* key, Row* out) noexcept nogil:
    """The same in the archive. Looked at last: no job leaves it but under its claim, and then for the jobs family."""
    cdef PinnableSlice value
    cdef Status status
    cdef int i
    for i in range(2):
        patch_state(key, COMPLETED if i == 0 else DEAD)
        status = get_value(store, ARCHIVE, Slice(key, KEY_BYTES), &value)
        if status.code != CODE_NOT_FOUND:
            if status.ok():
                out[0] = archived_row_of(key, bytes_of(value))
            break
    return status


cdef inline Status find_locked(
    Store* store, const char* scope, const char* job_id, const char* known_key, State likely, Row* out
) noexcept nogil:
    """The row of a job whose claim is held, so that it stays where it is. `known_key`: its key in any state."""
    cdef char[KEY_BYTES] key
    cdef Status status
    if known_key != NULL:
        memcpy(key, known_key, KEY_BYTES)
        status = get_in_any_state(store, key, likely, out)
        if status.code != CODE_NOT_FOUND:
            return status
    status = find_key(store, scope, job_id, key)
    if not status.ok():
        return status
    status = get_in_any_state(store, key, likely, out)
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"the job has an id row and no row of its own")
    return status


cdef inline bint is_unchanged(const Row& row, const Row& seen) noexcept nogil:
    """Whether a job has not moved since somebody saw it; a lease may have been extended, or others wait for it now."""
    cdef RecordView job
    cdef RecordView before
    if memcmp(row.key(), seen.key(), KEY_BYTES) != 0:
        return False
    if key_state(row.key()) == PENDING or key_state(row.key()) == LEASED or equal(row.value(), seen.value()):
        return True
    if not decode_row(row.key(), row.value(), &job).ok() or not decode_row(seen.key(), seen.value(), &before).ok():
        return False
    return equal(job.events, before.events)


cdef inline Status find_row(Store* store, const char* scope, const char* job_id, Row* out) noexcept nogil:
    """The row of a job that others may be moving: looks again under the job's claim before it says that none is."""
    cdef char[KEY_BYTES] key
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef Status status = find_key(store, scope, job_id, key)
    if not status.ok():
        return status
    status = get_in_any_state(store, key, PENDING, out)
    if status.code != CODE_NOT_FOUND:
        return status
    ids.add()[0] = JobId(job_id)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, ids.items())
    lock.unlock()
    status = find_locked(store, scope, job_id, NULL, PENDING, out)
    lock.lock()
    store.locks.release(ids.at(0)[0])
    return status


cdef inline Status read_job(Store* store, const char* scope, const char* job_id, Row* out) noexcept nogil:
    """The job of that id in that scope, or in any for NULL; a fault when its row does not decode."""
    cdef CallGuard guard
    cdef RecordView job
    cdef Status status = guard.enter(store)
    if status.ok():
        status = find_row(store, scope, job_id, out)
    if status.ok():
        status = decode_row(out.key(), out.value(), &job)
    return status


cdef inline Status read_external(
    Store* store, CallGuard* guard, ColumnFamily family, const char* job_id, PinnableSlice* out
) noexcept nogil:
    """A payload or a result that stands in a row of its own. `out` may pin a block, so it goes before the visit.

    CODE_NOT_FOUND when the job itself is gone.
    """
    cdef PinnableSlice id_row
    cdef Status status = guard.enter(store)
    if status.ok():
        status = get_value(store, family, Slice(job_id, JOB_ID_BYTES), out)
    if status.code == CODE_NOT_FOUND:
        status = get_value(store, IDS, Slice(job_id, JOB_ID_BYTES), &id_row)
        if not status.ok():
            return status
        status = status_of(CODE_NOT_FOUND)
    if status.code == CODE_NOT_FOUND and family == PAYLOADS:
        return status_corrupt(b"its payload row is missing")
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"its result row is missing")
    return status
