"""Pauses: scopes, kinds, and kinds of one scope, of which no job is leased. A row each; see docs/internals/format.md.

The rows are the truth, and memory follows them: a pause that was written is told before the call returns.
"""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libcpp.string cimport string

from batch cimport TIME_BYTES
from keys cimport get_be64, put_be64
from lookup cimport get
from memory cimport JobId, Lock, PauseKey, id_of_text, is_pause_key
from outcome cimport CODE_NOT_FOUND, Fault, List, append_text, set_text
from record cimport Bytes, is_utf8
from rocksdb cimport PinnableSlice, Slice, WriteBatch
from store cimport META, Cursor, Store, Visit, bytes_of, slice_of

cdef enum:
    PREFIX_BYTES = 6
    MAX_PAUSE_BYTES = TIME_BYTES + 128  # and an actor


cdef inline Fault know_pauses(Store* store) noexcept nogil:
    """Read what is paused, unless that was done since the store was opened. Requires the mutex."""
    cdef Cursor rows
    cdef Fault fault
    if store.windows.pauses.is_known():
        return fault
    rows.survey(META, NULL)
    rows.open(store, b"pause:", PREFIX_BYTES)
    while rows.is_on_row():
        if is_pause_key(bytes_of(rows.key())):
            store.windows.pauses.add(rows.key().data(), rows.key().size())
        rows.step()
    fault = rows.fault()
    if fault.ok():
        store.windows.pauses.set_known()
    return fault


cdef inline bint is_paused(Store* store, const char* scope, Bytes kind) noexcept nogil:
    """Whether jobs of that scope and kind are not leased now. Takes the mutex."""
    cdef Lock _lock = Lock(store.mutex)
    return know_pauses(store).ok() and store.windows.pauses.cover(scope, kind)


cdef inline Fault pause(
    Store* store, const char* scope, Bytes kind, Bytes actor, int64_t now_us, bint* has_room
) noexcept nogil:
    """Give no more leases of jobs of a scope, or of all for NULL, and of a kind, or of all for an empty one.

    What is paused already stays as it is. When that would be too many, `has_room` is False and nothing is changed.
    """
    cdef string value
    cdef bint was_paused = False
    _encode_value(now_us, actor, &value)
    return _set(store, scope, kind, now_us, &value, &was_paused, has_room)


cdef inline Fault resume(
    Store* store, const char* scope, Bytes kind, int64_t now_us, bint* was_paused
) noexcept nogil:
    """End a pause, if there is one, and wake those who wait."""
    cdef bint has_room = True
    return _set(store, scope, kind, now_us, NULL, was_paused, &has_room)


cdef inline Fault _set(
    Store* store, const char* scope, Bytes kind, int64_t now_us, const string* value, bint* was_paused, bint* has_room
) noexcept nogil:
    """Write a pause, or for NULL remove it, if that changes anything."""
    cdef Visit visit
    cdef PauseKey key = PauseKey(scope, kind)
    cdef Slice row = Slice(key.bytes, key.size)
    cdef WriteBatch batch
    cdef List[JobId] claimed
    cdef Lock lock
    cdef Fault fault
    store.heal()
    fault = visit.enter(store)
    if not fault.ok():
        return fault
    store.see(now_us)
    _claim(store, &lock, &claimed)
    fault = know_pauses(store)
    was_paused[0] = store.windows.pauses.has(key)
    has_room[0] = was_paused[0] or value == NULL or store.windows.pauses.has_room()
    lock.unlock()
    if fault.ok() and has_room[0] and was_paused[0] == (value == NULL):
        if value == NULL:
            batch.Delete(store.database.family(META), row)
        else:
            batch.Put(store.database.family(META), row, slice_of(value[0]))
        fault = store.commit(&batch)
    lock.lock()
    store.claims.give_back(claimed.at(0)[0])
    if fault.ok() and batch.Count() > 0:
        _tell(store, scope, key, value == NULL)
    lock.unlock()
    return fault


cdef inline void _tell(Store* store, const char* scope, const PauseKey& key, bint is_over) noexcept nogil:
    """Change what memory knows of what may be leased. Requires the mutex."""
    if is_over:
        store.windows.pauses.drop(key)
    else:
        store.windows.pauses.add(key.bytes, key.size)
    store.windows.restart(scope)
    if is_over:
        store.waiters.wake_all()


cdef inline void _claim(Store* store, Lock* lock, List[JobId]* claimed) noexcept nogil:
    """Take the one claim of all pauses, so that rows and memory change in the same order; then holds the mutex."""
    cdef string name
    set_text(&name, b"pause:", PREFIX_BYTES)
    claimed.add()[0] = id_of_text(name)
    lock[0] = Lock(store.mutex)
    store.claims.wait_and_take(lock[0], claimed.items())


cdef inline void _encode_value(int64_t at_us, Bytes actor, string* out) noexcept nogil:
    cdef char[TIME_BYTES] at
    put_be64(at, <uint64_t>at_us)
    set_text(out, at, TIME_BYTES)
    append_text(out, actor.data, actor.size)


cdef inline bint is_pause_value(const Slice& value) noexcept nogil:
    """Whether a value says since when something is paused, and by whom."""
    cdef Bytes actor
    if not TIME_BYTES <= value.size() <= MAX_PAUSE_BYTES:
        return False
    actor.data = value.data() + TIME_BYTES
    actor.size = value.size() - TIME_BYTES
    return get_be64(value.data()) <= <uint64_t>INT64_MAX and is_utf8(actor)


cdef inline Fault mend_pause(Store* store, const Slice& row) noexcept nogil:
    """Remove a row that can be no pause; one of which only the value is damaged goes on, since nobody knows when."""
    cdef WriteBatch batch
    cdef PinnableSlice stored
    cdef List[JobId] claimed
    cdef Lock lock
    cdef string value
    cdef Bytes nobody
    cdef Fault fault
    nobody.data = b""
    nobody.size = 0
    _claim(store, &lock, &claimed)
    lock.unlock()
    fault = get(store, META, row, &stored)
    if fault.ok() and not is_pause_key(bytes_of(row)):
        batch.Delete(store.database.family(META), row)
    elif fault.ok() and not is_pause_value(stored):
        _encode_value(0, nobody, &value)
        batch.Put(store.database.family(META), row, slice_of(value))
    if batch.Count() > 0:
        fault = store.commit(&batch)
    lock.lock()
    store.claims.give_back(claimed.at(0)[0])
    lock.unlock()
    return Fault() if fault.code == CODE_NOT_FOUND else fault
