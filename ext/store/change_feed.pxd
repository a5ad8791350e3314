"""The feed of changes: kept or not, read in the order of numbers, and ended where numbers may be told twice."""

from libc.stdint cimport uint64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport List, MutexLock, append_bytes, assign_bytes
from record.keys cimport SCOPE_BYTES, get_be64, put_be64
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CHANGES, Status
from store.store cimport CHANGE_NUMBER_BYTES, CHANGE_SCOPE_AT, CallGuard, Cursor, FeedBounds, Store

cdef enum:
    # Changes of other scopes that one call may pass by.
    MAX_SCAN_CHANGES = 20_000


cdef inline Status set_feed_capacity(Store* store, uint64_t kept, uint64_t* after) noexcept nogil:
    """Keep the newest changes from now on, or none for 0; `after` is the last number before the first that is kept.

    No write is under way as that begins: all that was written before can be read from the jobs, all that comes after
    is in the feed.
    """
    cdef CallGuard guard
    cdef WriteBatch batch
    cdef MutexLock lock
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.observers.feed.config_mutex)
    store.observers.barrier.block()
    store.observers.feed.set_capacity(kept, store.database, &batch)
    after[0] = store.observers.feed.bounds().oldest - 1
    store.observers.barrier.unblock()
    status = store.commit(&batch)
    lock.unlock()
    return status


cdef inline Status skip_feed_sequence(Store* store) noexcept nogil:
    """End the feed of a store that others know by its past: what it gives out next was never told. Requires a visit."""
    cdef WriteBatch batch
    if not store.observers.feed.is_enabled():
        return Status()
    store.observers.feed.skip_sequence(store.database, &batch)
    return store.commit(&batch)


cdef inline Status feed_bounds(Store* store, FeedBounds* out) noexcept nogil:
    cdef CallGuard guard
    cdef Status status = guard.enter(store)
    if status.ok():
        out[0] = store.observers.feed.bounds()
    return status


cdef inline Status read_changes(
    Store* store, const char* scope, uint64_t end, size_t limit, uint64_t* after, uint64_t* oldest, List[string]* out
) noexcept nogil:
    """Add up to `limit` changes of one scope, or of all (NULL), behind `after` and below `end`: number and value.

    Moves `after` on to the last that was looked at. It is of no use if it was before `oldest` then: what stood between
    the two may have been removed while this read.
    """
    cdef CallGuard guard
    cdef Cursor rows
    cdef char[CHANGE_NUMBER_BYTES] start
    cdef uint64_t number
    cdef size_t walked = 0
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    put_be64(start, after[0] + 1)
    rows.set_source(CHANGES, NULL)
    rows.open_at(store, NULL, 0, start, CHANGE_NUMBER_BYTES)
    oldest[0] = store.observers.feed.bounds().oldest  # now that no removal can change what is read
    while rows.valid() and out.size() < limit and walked < MAX_SCAN_CHANGES:
        number = get_be64(rows.key().data())
        if number >= end:
            break
        if scope == NULL or memcmp(rows.value().data() + CHANGE_SCOPE_AT, scope, SCOPE_BYTES) == 0:
            assign_bytes(out.add(), rows.key().data(), CHANGE_NUMBER_BYTES)
            append_bytes(out.at(out.size() - 1), rows.value().data(), rows.value().size())
        after[0] = number
        walked += 1
        rows.next()
    if out.size() < limit and walked < MAX_SCAN_CHANGES:
        after[0] = max(after[0], end - 1)
    return rows.status()
