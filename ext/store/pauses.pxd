"""Pauses: scopes, kinds, and kinds of one scope, of which no job is leased. A row each; see docs/internals/format.md.

The rows are the truth, and memory follows them: a pause that was written is told before the call returns.
"""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, PauseKey, append_bytes, assign_bytes, is_pause_key, lock_id_of
from record.keys cimport get_be64, put_be64
from record.record cimport Bytes, is_utf8
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, META, Status
from store.apply cimport TIME_BYTES
from store.lookup cimport get_value
from store.store cimport CallGuard, Cursor, Store, bytes_of, slice_of

cdef enum:
    PREFIX_BYTES = 6
    MAX_PAUSE_BYTES = TIME_BYTES + 128  # and an actor


cdef inline Status load_pauses(Store* store) noexcept nogil:
    """Read what is paused, unless that was done since the store was opened. Requires the mutex."""
    cdef Cursor rows
    cdef Status status
    if store.windows.pauses.is_loaded():
        return status
    rows.set_source(META, NULL)
    rows.open(store, b"pause:", PREFIX_BYTES)
    while rows.valid():
        if is_pause_key(bytes_of(rows.key())):
            store.windows.pauses.add(rows.key().data(), rows.key().size())
        rows.next()
    status = rows.status()
    if status.ok():
        store.windows.pauses.set_loaded()
    return status


cdef inline bint is_paused(Store* store, const char* scope, Bytes kind) noexcept nogil:
    """Whether jobs of that scope and kind are not leased now. Takes the mutex."""
    cdef MutexLock _lock = MutexLock(store.mutex)
    return load_pauses(store).ok() and store.windows.pauses.is_paused(scope, kind)


cdef inline Status pause(
    Store* store, const char* scope, Bytes kind, Bytes actor, int64_t now_us, bint* has_capacity
) noexcept nogil:
    """Give no more leases of jobs of a scope, or of all for NULL, and of a kind, or of all for an empty one.

    What is paused already stays as it is. When that would be too many, `has_capacity` is False and nothing is changed.
    """
    cdef string value
    cdef bint was_paused = False
    _encode_value(now_us, actor, &value)
    return _write_pause(store, scope, kind, now_us, &value, &was_paused, has_capacity)


cdef inline Status resume(
    Store* store, const char* scope, Bytes kind, int64_t now_us, bint* was_paused
) noexcept nogil:
    """End a pause, if there is one, and wake those who wait."""
    cdef bint has_capacity = True
    return _write_pause(store, scope, kind, now_us, NULL, was_paused, &has_capacity)


cdef inline Status _write_pause(
    Store* store, const char* scope, Bytes kind, int64_t now_us, const string* value, bint* was_paused, bint*
    has_capacity
) noexcept nogil:
    """Write a pause, or for NULL remove it, if that changes anything."""
    cdef CallGuard guard
    cdef PauseKey key = PauseKey(scope, kind)
    cdef Slice row = Slice(key.bytes, key.size)
    cdef WriteBatch batch
    cdef List[JobId] claimed
    cdef MutexLock lock
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(now_us)
    _lock_pauses(store, &lock, &claimed)
    status = load_pauses(store)
    was_paused[0] = store.windows.pauses.has(key)
    has_capacity[0] = was_paused[0] or value == NULL or store.windows.pauses.has_capacity()
    lock.unlock()
    if status.ok() and has_capacity[0] and was_paused[0] == (value == NULL):
        if value == NULL:
            batch.Delete(store.database.family(META), row)
        else:
            batch.Put(store.database.family(META), row, slice_of(value[0]))
        status = store.commit(&batch)
    lock.lock()
    store.locks.release(claimed.at(0)[0])
    if status.ok() and batch.Count() > 0:
        _update_cache(store, scope, key, value == NULL)
    lock.unlock()
    return status


cdef inline void _update_cache(Store* store, const char* scope, const PauseKey& key, bint is_over) noexcept nogil:
    """Change what memory knows of what may be leased. Requires the mutex."""
    if is_over:
        store.windows.pauses.erase(key)
    else:
        store.windows.pauses.add(key.bytes, key.size)
    store.windows.restart(scope)
    if is_over:
        store.waiters.wake_all()


cdef inline void _lock_pauses(Store* store, MutexLock* lock, List[JobId]* claimed) noexcept nogil:
    """Take the one claim of all pauses, so that rows and memory change in the same order; then holds the mutex."""
    cdef string name
    assign_bytes(&name, b"pause:", PREFIX_BYTES)
    claimed.add()[0] = lock_id_of(name)
    lock[0] = MutexLock(store.mutex)
    store.locks.acquire_all(lock[0], claimed.items())


cdef inline void _encode_value(int64_t at_us, Bytes actor, string* out) noexcept nogil:
    cdef char[TIME_BYTES] at
    put_be64(at, <uint64_t>at_us)
    assign_bytes(out, at, TIME_BYTES)
    append_bytes(out, actor.data, actor.size)


cdef inline bint is_pause_value(const Slice& value) noexcept nogil:
    """Whether a value says since when something is paused, and by whom."""
    cdef Bytes actor
    if not TIME_BYTES <= value.size() <= MAX_PAUSE_BYTES:
        return False
    actor.data = value.data() + TIME_BYTES
    actor.size = value.size() - TIME_BYTES
    return get_be64(value.data()) <= <uint64_t>INT64_MAX and is_utf8(actor)


cdef inline Status repair_pause(Store* store, const Slice& row) noexcept nogil:
    """Remove a row that can be no pause; one of which only the value is damaged goes on, since nobody knows when."""
    cdef WriteBatch batch
    cdef PinnableSlice stored
    cdef List[JobId] claimed
    cdef MutexLock lock
    cdef string value
    cdef Bytes nobody
    cdef Status status
    nobody.data = b""
    nobody.size = 0
    _lock_pauses(store, &lock, &claimed)
    lock.unlock()
    status = get_value(store, META, row, &stored)
    if status.ok() and not is_pause_key(bytes_of(row)):
        batch.Delete(store.database.family(META), row)
    elif status.ok() and not is_pause_value(stored):
        _encode_value(0, nobody, &value)
        batch.Put(store.database.family(META), row, slice_of(value))
    if batch.Count() > 0:
        status = store.commit(&batch)
    lock.lock()
    store.locks.release(claimed.at(0)[0])
    lock.unlock()
    return Status() if status.code == CODE_NOT_FOUND else status
