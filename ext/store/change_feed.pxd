"""Configures and reads the change feed. See store/change_feed.hpp."""

from libc.stdint cimport uint8_t, uint64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport List, MutexLock, append_bytes, assign_bytes
from record.keys cimport DEAD, SCOPE_BYTES, get_be64, put_be64
from record.record cimport Bytes, is_utf8
from storage.rocksdb cimport Slice, WriteBatch
from storage.storage cimport CHANGES, Status, status_corrupt
from store.receipts cimport SETTING_RECEIPT, is_replay, put_receipt, replay
from store.store cimport (
    CHANGE_KIND_AT, CHANGE_NUMBER_BYTES, CHANGE_SCOPE_AT, CHANGE_STATE_AT, CallGuard, Cursor, FeedBounds, Store,
)

cdef enum:
    # Maximum rows that one call scans, including those of other scopes.
    MAX_SCAN_CHANGES = 20_000


cdef inline Status set_feed_capacity(Store* store, uint64_t capacity, uint64_t* after) noexcept nogil:
    """Retain the newest `capacity` changes; 0 disables the feed.

    Sets `after` to the sequence number just before the oldest retained change. Writes are blocked during the switch, so
    each write is either already visible in the jobs or recorded in the feed.
    """
    cdef CallGuard guard
    cdef WriteBatch batch
    cdef MutexLock lock
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        after[0] = store.observers.feed.bounds().oldest - 1
        return replay(SETTING_RECEIPT, 0, NULL)
    lock = MutexLock(store.observers.feed.config_mutex)
    store.observers.barrier.block()
    store.observers.feed.set_capacity(capacity, store.database, &batch)
    after[0] = store.observers.feed.bounds().oldest - 1
    store.observers.barrier.unblock()
    put_receipt(store, &batch, SETTING_RECEIPT, NULL, NULL)
    status = store.commit(&batch)
    lock.unlock()
    return status


cdef inline Status skip_feed_sequence(Store* store) noexcept nogil:
    """Discard the feed after a restore or data loss, so that no sequence number is reused. Requires a CallGuard."""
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
    """Append up to `limit` changes of a scope (NULL: all) with `after` < sequence number < `end`.

    Each item is the row key followed by its value. Advances `after` past the scanned rows. If the read started below
    `oldest`, changes may have been trimmed and the caller must discard the result. A corrupt row ends the
    read, and is an error if it comes first.
    """
    cdef CallGuard guard
    cdef Cursor rows
    cdef char[CHANGE_NUMBER_BYTES] start
    cdef uint64_t sequence
    cdef size_t scanned = 0
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    put_be64(start, after[0] + 1)
    rows.set_source(CHANGES, NULL)
    rows.open_at(store, NULL, 0, start, CHANGE_NUMBER_BYTES)
    oldest[0] = store.observers.feed.bounds().oldest  # read after the iterator has fixed its snapshot
    while rows.valid() and out.size() < limit and scanned < MAX_SCAN_CHANGES:
        if rows.key().size() != CHANGE_NUMBER_BYTES:  # a stray row, which stands for no change
            rows.next()
            continue
        sequence = get_be64(rows.key().data())
        if sequence >= end:
            break
        if not _is_valid(rows.value()):
            if scanned > 0:
                return Status()
            return status_corrupt(b"the next change in the feed is truncated or malformed; add 1 to `after` to skip it")
        if scope == NULL or memcmp(rows.value().data() + CHANGE_SCOPE_AT, scope, SCOPE_BYTES) == 0:
            assign_bytes(out.add(), rows.key().data(), CHANGE_NUMBER_BYTES)
            append_bytes(out.at(out.size() - 1), rows.value().data(), rows.value().size())
        after[0] = sequence
        scanned += 1
        rows.next()
    if out.size() < limit and scanned < MAX_SCAN_CHANGES:
        after[0] = max(after[0], end - 1)
    return rows.status()


cdef inline bint _is_valid(const Slice& value) noexcept nogil:
    """Whether a change row holds its fixed fields, a known state, and a kind and a transition in UTF-8."""
    cdef size_t kind_at = CHANGE_KIND_AT + 1  # after the length byte
    cdef Bytes kind
    cdef Bytes transition
    if value.size() < kind_at or <uint8_t>value.data()[CHANGE_STATE_AT] > <uint8_t>DEAD:
        return False
    kind.data, kind.size = value.data() + kind_at, <uint8_t>value.data()[CHANGE_KIND_AT]
    if value.size() < kind_at + kind.size:
        return False
    transition.data, transition.size = kind.data + kind.size, value.size() - kind_at - kind.size
    return is_utf8(kind) and is_utf8(transition)
