"""Takes checkpoints, and fences a restored store so that it rejects every lease issued before or by the original.

A restored store cannot know which leases the original issued after the snapshot. It therefore starts its lease
generations at a floor that the original cannot have reached: the current time in microseconds. A generation grows by
one per lease, and no job is leased once per microsecond. Two restores of one snapshot also get different floors.

If the clock is behind the highest known time or generation, the floor is that value plus a random offset.
"""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport List, Outcome
from record.command cimport RESTORE, Command
from record.keys cimport KEY_BYTES, LEASED, STATE_PREFIX_BYTES, state_prefix
from record.record cimport RecordView, row_of
from storage.rocksdb cimport WriteBatch
from storage.storage cimport ARCHIVE, JOBS, ColumnFamily, Status
from store.apply cimport apply_decoded
from store.change_feed cimport skip_feed_sequence
from store.lease_order cimport decode_at, list_scopes
from store.meta cimport put_floor
from store.store cimport CallGuard, Cursor, Store, bytes_of, reset_thread_batch

cdef extern from "store/checkpoint.hpp" namespace "telha" nogil:
    Status make_checkpoint(Store* store, const char* path, uint64_t* sequence) noexcept
    int write_checkpoint_mark(const string& directory, uint64_t sequence) noexcept

cdef enum:
    FENCE_BATCH_JOBS = 256
    # The minimum distance of the floor above all stored generations, and the width of the random offset.
    FENCE_GAP = 1 << 20
    RANDOM_BITS = 32


cdef struct RestoreCounts:
    uint64_t jobs
    uint64_t leases_ended
    uint64_t corrupt


cdef inline Status checkpoint_store(Store* store, const char* path, uint64_t* sequence) noexcept nogil:
    """Copy the store to `path`, which must not exist. Pass the resulting `sequence` to `write_checkpoint_mark`."""
    cdef CallGuard guard
    cdef Status status = guard.enter(store)
    return make_checkpoint(store, path, sequence) if status.ok() else status


cdef inline Status fence_leases(Store* store, int64_t now_us, int64_t seen_us, RestoreCounts* counts) noexcept nogil:
    """Raise the generation floor and revoke all leases. Requires exclusive use of the store.

    `now_us` is the clock reading and `seen_us` is the latest time recorded in the snapshot. The floor is committed
    first, so that no new lease can be below it.
    """
    cdef CallGuard guard
    cdef List[string] scopes
    cdef WriteBatch* batch = reset_thread_batch()
    cdef uint64_t min_floor = 0
    cdef uint64_t limit = <uint64_t>INT64_MAX - FENCE_GAP - (<uint64_t>1 << RANDOM_BITS) - 1
    cdef size_t i
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(seen_us)
    status = _max_generation(store, &min_floor, counts)
    if not status.ok():
        return status
    min_floor = min(max(min(max(min_floor, store.generation_floor), limit) + FENCE_GAP, store.last_seen_us()), limit)
    if <uint64_t>now_us > min_floor:
        store.generation_floor = <uint64_t>now_us
    else:
        store.generation_floor = min_floor + 1 + (store.random() >> (64 - RANDOM_BITS))
    now_us = max(store.advance_time(now_us), <int64_t>store.last_seen_us())
    put_floor(store, batch)
    status = store.commit(batch)
    if status.ok():
        status = skip_feed_sequence(store)
    if status.ok():
        status = list_scopes(store, JOBS, &scopes)
    for i in range(scopes.size()):
        if status.ok():
            status = _revoke_leases(store, scopes.at(i).data(), now_us, counts)
    return status


cdef inline Status _max_generation(Store* store, uint64_t* highest, RestoreCounts* counts) noexcept nogil:
    """Find the highest lease generation among live and archived jobs. Undecodable rows are counted and skipped."""
    cdef Status status = _max_generation_in(store, JOBS, highest, counts)
    return _max_generation_in(store, ARCHIVE, highest, counts) if status.ok() else status


cdef inline Status _max_generation_in(
    Store* store, ColumnFamily family, uint64_t* highest, RestoreCounts* counts
) noexcept nogil:
    cdef Cursor rows
    cdef RecordView job
    rows.set_source(family, NULL)
    rows.open(store, NULL, 0)
    while rows.valid():
        if rows.key().size() != KEY_BYTES or not decode_at(&rows, &job).ok():
            counts.corrupt += 1
        else:
            counts.jobs += 1
            highest[0] = max(highest[0], job.lease_generation)
        rows.next()
    return rows.status()


cdef inline Status _revoke_leases(
    Store* store, const char* scope, int64_t now_us, RestoreCounts* counts
) noexcept nogil:
    """Return the leased jobs of one scope to Pending, as if their workers had released them."""
    cdef Cursor rows
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef WriteBatch* batch = reset_thread_batch()
    cdef Command command
    cdef RecordView job
    cdef Outcome outcome
    cdef Status status
    command.operation = RESTORE
    state_prefix(prefix, scope, LEASED)
    rows.open(store, prefix, STATE_PREFIX_BYTES)  # the iterator does not see the commits below
    while status.ok() and rows.valid():
        if rows.key().size() == KEY_BYTES and decode_at(&rows, &job).ok():
            status = apply_decoded(
                store, row_of(rows.key().data(), bytes_of(rows.value())), &job, &command, now_us, batch, &outcome
            )
            counts.leases_ended += status.ok()
        rows.next()
        if status.ok() and (batch.Count() >= 2 * FENCE_BATCH_JOBS or (batch.Count() > 0 and not rows.valid())):
            status = store.commit(batch)
            batch = reset_thread_batch()
    return rows.status() if status.ok() else status
