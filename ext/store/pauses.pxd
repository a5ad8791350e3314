"""Pauses and resumes leasing for a scope, a kind, or a kind within a scope.

Each pause is one row (see docs/internals/format.md). The cache is updated after the commit, before the call returns.
"""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport (
    NO_END, JobId, List, MutexLock, PauseKey, PauseTimes, append_bytes, assign_bytes, is_pause_key, lock_id_of,
)
from record.keys cimport get_be64, put_be64
from record.record cimport Bytes, is_utf8
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, META, Status
from store.apply cimport TIME_BYTES
from store.lookup cimport get_value
from store.receipts cimport SETTING_RECEIPT, is_replay, put_receipt, replay
from store.scheduling cimport advance_pauses, apply_pauses, delete_ended_pauses
from store.store cimport CallGuard, Store, bytes_of, slice_of

cdef enum:
    PREFIX_BYTES = 6
    MAX_PAUSE_BYTES = TIME_BYTES + 128  # timestamp, actor


cdef inline bint is_paused(Store* store, const char* scope, Bytes kind, int64_t now_us) noexcept nogil:
    """Whether any pause covers this scope and kind. Acquires the store mutex."""
    cdef MutexLock _lock = MutexLock(store.mutex)
    return advance_pauses(store, now_us).ok() and store.windows.pauses.is_paused(scope, kind)


cdef inline Status pause(
    Store* store, const char* scope, Bytes kind, Bytes actor, int64_t now_us, uint64_t until_us, bint* has_capacity
) noexcept nogil:
    """Pause leasing for a scope (NULL: all) and kind (empty: all), until a time or NO_END.

    An existing pause can only be extended. At the limit on pauses, sets `has_capacity` to False and changes nothing.
    """
    cdef bint was_paused = False
    return _write_pause(store, scope, kind, now_us, &actor, until_us, &was_paused, has_capacity)


cdef inline Status resume(
    Store* store, const char* scope, Bytes kind, int64_t now_us, bint* was_paused
) noexcept nogil:
    """Remove a pause, if it exists, and wake all waiters."""
    cdef bint has_capacity = True
    return _write_pause(store, scope, kind, now_us, NULL, NO_END, was_paused, &has_capacity)


cdef inline Status _write_pause(
    Store* store, const char* scope, Bytes kind, int64_t now_us, const Bytes* actor, uint64_t until_us,
    bint* was_paused, bint* has_capacity
) noexcept nogil:
    """Create or extend a pause, or delete it if `actor` is NULL. Writes nothing if it is already in that state."""
    cdef CallGuard guard
    cdef PauseKey key = PauseKey(scope, kind)
    cdef const PauseTimes* old
    cdef PauseTimes times
    cdef WriteBatch batch
    cdef List[JobId] lock_ids
    cdef MutexLock lock
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        was_paused[0] = actor == NULL
        return replay(SETTING_RECEIPT, 0, NULL)
    _lock_pauses(store, &lock, &lock_ids)
    status = advance_pauses(store, now_us)
    old = store.windows.pauses.find(key)
    was_paused[0] = old != NULL
    has_capacity[0] = old != NULL or actor == NULL or store.windows.pauses.has_capacity()
    times.at_us = now_us if old == NULL else old.at_us
    times.until_us = until_us
    if status.ok() and (has_capacity[0] if old == NULL and actor != NULL else _changes(old, actor, until_us)):
        delete_ended_pauses(store, &batch)
        _stage_pause(store, key, actor, times, &batch)
    lock.unlock()
    if batch.Count() > 0:
        put_receipt(store, &batch, SETTING_RECEIPT, NULL, NULL)
        status = store.commit(&batch)
    lock.lock()
    store.locks.release(lock_ids.at(0)[0])
    if status.ok() and batch.Count() > 0:
        if actor == NULL:
            store.windows.pauses.erase(key)
        else:
            store.windows.pauses.set(key, times)
        apply_pauses(store, scope)
        if actor == NULL or until_us != NO_END:  # a paused job wakes nobody, so waiters must learn of the end now
            store.waiters.wake_all()
    lock.unlock()
    return status


cdef inline bint _changes(const PauseTimes* old, const Bytes* actor, uint64_t until_us) noexcept nogil:
    """Whether a call ends or extends an existing pause."""
    return old != NULL and (actor == NULL or until_us > old.until_us)


cdef inline void _stage_pause(
    Store* store, const PauseKey& key, const Bytes* actor, const PauseTimes& times, WriteBatch* batch
) noexcept nogil:
    cdef string timed_row = key.timed_row()
    cdef string value
    if actor == NULL:
        batch.Delete(store.database.family(META), Slice(key.bytes, key.size))
    elif times.until_us != NO_END:
        _append_time(times.until_us, &value)
        _append_value(times.at_us, actor[0], &value)
        batch.Put(store.database.family(META), slice_of(timed_row), slice_of(value))
        return
    else:
        _append_value(times.at_us, actor[0], &value)
        batch.Put(store.database.family(META), Slice(key.bytes, key.size), slice_of(value))
    batch.Delete(store.database.family(META), slice_of(timed_row))


cdef inline void _lock_pauses(Store* store, MutexLock* lock, List[JobId]* lock_ids) noexcept nogil:
    """Acquire the one lock shared by all pauses, so that disk and cache change in the same order.

    Returns with the store mutex held.
    """
    cdef string lock_name
    assign_bytes(&lock_name, b"pause:", PREFIX_BYTES)
    lock_ids.add()[0] = lock_id_of(lock_name)
    lock[0] = MutexLock(store.mutex)
    store.locks.acquire_all(lock[0], lock_ids.items())


cdef inline void _append_time(uint64_t time_us, string* out) noexcept nogil:
    cdef char[TIME_BYTES] timestamp
    put_be64(timestamp, time_us)
    append_bytes(out, timestamp, TIME_BYTES)


cdef inline void _append_value(int64_t at_us, Bytes actor, string* out) noexcept nogil:
    _append_time(<uint64_t>at_us, out)
    append_bytes(out, actor.data, actor.size)


cdef inline bint is_pause_value(const Slice& value) noexcept nogil:
    """Whether `value` is a valid timestamp followed by a UTF-8 actor."""
    cdef Bytes actor
    if not TIME_BYTES <= value.size() <= MAX_PAUSE_BYTES:
        return False
    actor.data = value.data() + TIME_BYTES
    actor.size = value.size() - TIME_BYTES
    return get_be64(value.data()) <= <uint64_t>INT64_MAX and is_utf8(actor)


cdef inline Status repair_pause(Store* store, const Slice& row_key) noexcept nogil:
    """Delete a pause row with an invalid key. If only the value is invalid, reset it to time 0 and no actor."""
    cdef WriteBatch batch
    cdef PinnableSlice stored
    cdef List[JobId] lock_ids
    cdef MutexLock lock
    cdef string value
    cdef Bytes no_actor
    cdef Status status
    no_actor.data = b""
    no_actor.size = 0
    _lock_pauses(store, &lock, &lock_ids)
    lock.unlock()
    status = get_value(store, META, row_key, &stored)
    if status.ok() and not is_pause_key(bytes_of(row_key)):
        batch.Delete(store.database.family(META), row_key)
    elif status.ok() and not is_pause_value(stored):
        _append_value(0, no_actor, &value)
        batch.Put(store.database.family(META), row_key, slice_of(value))
    if batch.Count() > 0:
        status = store.commit(&batch)
    lock.lock()
    store.locks.release(lock_ids.at(0)[0])
    lock.unlock()
    return Status() if status.code == CODE_NOT_FOUND else status
