"""Looks up jobs by id.

The `ids` column family gives every part of a job's key except the state. The lookup then tries each state in `jobs`,
and finally the Completed and Dead states in `archive`.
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
    ARCHIVE, CODE_NOT_FOUND, IDS, JOBS, PAYLOADS, RESULTS, ColumnFamily, Status, status_corrupt, status_from_read,
    status_of,
)
from store.settlement_log cimport apply_settlement_log
from store.store cimport CallGuard, Store, bytes_of, decode_row

cdef enum:
    ID_ROW_BYTES = SCOPE_BYTES + 1 + 8


cdef inline Status get_value(Store* store, ColumnFamily family, Slice key, PinnableSlice* out) noexcept nogil:
    """Read one value. Returns CODE_NOT_FOUND if the key does not exist."""
    cdef ReadOptions options
    cdef RocksStatus rocks_status
    # A payload or result is usually read once. Caching it would only evict the blocks of jobs and indexes.
    options.fill_cache = family != PAYLOADS and family != RESULTS
    rocks_status = store.database.db().Get(options, store.database.family(family), key, out)
    if rocks_status.IsNotFound():
        return status_of(CODE_NOT_FOUND)
    return status_from_read(rocks_status)


cdef inline Status get_job(Store* store, const char* key, Row* out) noexcept nogil:
    """Read a job as stored, without its settlement log. Returns CODE_NOT_FOUND if it is no longer under `key`."""
    cdef PinnableSlice value
    cdef Status status = get_value(store, JOBS, Slice(key, KEY_BYTES), &value)
    if status.ok():
        out[0] = row_of(key, bytes_of(value))
    return status


cdef inline void encode_id_row(char* out, const char* scope, const char* key) noexcept nogil:
    """Encode the value of a job's id row: scope, priority and created_at, as in the job key."""
    memcpy(out, scope, SCOPE_BYTES)
    memcpy(out + SCOPE_BYTES, key + SCOPE_BYTES + 1, 1 + 8)


cdef inline Status find_key(Store* store, const char* scope, const char* job_id, char* key) noexcept nogil:
    """Rebuild a job's key from its id row, with PENDING as a placeholder state.

    A NULL scope matches any scope. A job in another scope yields CODE_NOT_FOUND without being decoded.
    """
    cdef PinnableSlice stored
    cdef Status status = get_value(store, IDS, Slice(job_id, JOB_ID_BYTES), &stored)
    cdef const char* row
    if not status.ok():
        return status
    if stored.size() != ID_ROW_BYTES:
        return status_corrupt(b"the id row has an invalid length (expected 41 bytes)")
    row = stored.data()
    if scope != NULL and memcmp(scope, row, SCOPE_BYTES) != 0:
        return status_of(CODE_NOT_FOUND)
    encode_key(key, row, PENDING, <uint8_t>row[SCOPE_BYTES], get_be64(row + SCOPE_BYTES + 1), job_id)
    return status


cdef inline Status get_in_any_state(Store* store, char* key, State likely_state, Row* out) noexcept nogil:
    """Read a job by trying each state in `key`, starting with `likely_state`.

    CODE_NOT_FOUND is reliable only while the job is locked. An unlocked job may move to a state that was already tried.
    """
    cdef State[5] states
    cdef PinnableSlice value
    cdef Status status
    cdef int i
    states[0], states[1], states[2], states[3], states[4] = likely_state, LEASED, PENDING, COMPLETED, DEAD
    for i in range(5):
        if i > 0 and states[i] == likely_state:
            continue
        patch_state(key, <uint8_t>states[i])
        status = get_value(store, JOBS, Slice(key, KEY_BYTES), &value)
        if status.code != CODE_NOT_FOUND:
            if status.ok():
                out[0] = row_of(key, bytes_of(value))
                return apply_settlement_log(store, out)
            return status
    return _get_archived(store, key, out)


cdef inline Status _get_archived(Store* store, char* key, Row* out) noexcept nogil:
    """Read a job from the archive. Tried last: a job returns from there to `jobs` only under its lock."""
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
    Store* store, const char* scope, const char* job_id, const char* known_key, State likely_state, Row* out
) noexcept nogil:
    """Read a job whose lock the caller holds. `known_key` is NULL or a hint: the job's key in any state."""
    cdef char[KEY_BYTES] key
    cdef Status status
    if known_key != NULL:
        memcpy(key, known_key, KEY_BYTES)
        status = get_in_any_state(store, key, likely_state, out)
        if status.code != CODE_NOT_FOUND:
            return status
    status = find_key(store, scope, job_id, key)
    if not status.ok():
        return status
    status = get_in_any_state(store, key, likely_state, out)
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"the id row exists but the job row is missing")
    return status


cdef inline bint is_unchanged(const Row& row, const Row& expected_row) noexcept nogil:
    """Whether a job still matches `expected_row`: same key and, if it is finished, same event trail.

    Lease extensions and new dependents do not count as changes.
    """
    cdef RecordView job
    cdef RecordView expected_job
    if memcmp(row.key(), expected_row.key(), KEY_BYTES) != 0:
        return False
    if key_state(row.key()) == PENDING or key_state(row.key()) == LEASED or equal(row.value(), expected_row.value()):
        return True
    if (
        not decode_row(row.key(), row.value(), &job).ok()
        or not decode_row(expected_row.key(), expected_row.value(), &expected_job).ok()
    ):
        return False
    return equal(job.events, expected_job.events)


cdef inline Status find_row(Store* store, const char* scope, const char* job_id, Row* out) noexcept nogil:
    """Read a job that the caller has not locked. On a miss, retry under the job's lock, which may block."""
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
    """Read a job by id from a scope (NULL: any). Fails if the row cannot be decoded."""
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
    """Read a payload or result that is stored in a separate row.

    `out` may pin a cache block, so destroy it before `guard`. Returns CODE_NOT_FOUND if the job no longer exists.
    """
    cdef PinnableSlice id_row
    cdef Status status = guard.enter(store)
    if status.ok():
        status = get_value(store, family, Slice(job_id, JOB_ID_BYTES), out)
    if status.code == CODE_NOT_FOUND:
        status = get_value(store, IDS, Slice(job_id, JOB_ID_BYTES), &id_row)
        if status.ok() and family == PAYLOADS:
            status = status_corrupt(b"its payload row is missing")
        elif status.ok():
            status = status_corrupt(b"its result row is missing")
    guard.end_reads()
    return status
