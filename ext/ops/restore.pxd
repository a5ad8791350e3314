"""The fence of a restored store: no lease that was given out before, here or by the original, is accepted any more.

A store from a snapshot cannot know which leases the original has given out since. So its own begin at a floor that no
other has reached: generations grow by one with each lease of a job, and the floor is the time in microseconds, at which
no job can be leased so often. Two stores of one snapshot differ in it too. Where the clock is behind what is known, it
is what is known and a random number.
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
    # Where the clock does not help: how far the floor lies above every generation in the store, at least, and at most.
    FENCE_GAP = 1 << 20
    RANDOM_BITS = 32


cdef struct RestoreCounts:
    uint64_t jobs
    uint64_t leases_ended
    uint64_t corrupt


cdef inline Status checkpoint_store(Store* store, const char* path, uint64_t* sequence) noexcept nogil:
    """Copy the store as it is now to a path at which nothing is; `sequence` is what write_checkpoint_mark asks for."""
    cdef CallGuard guard
    cdef Status status = guard.enter(store)
    return make_checkpoint(store, path, sequence) if status.ok() else status


cdef inline Status fence_leases(Store* store, int64_t now_us, int64_t seen_us, RestoreCounts* counts) noexcept nogil:
    """Raise the floor and end all leases. Nobody else may be using the store.

    `now_us` is what the clock says, `seen_us` the latest time that the snapshot knows of. The floor is written first,
    so that no lease is ever below it.
    """
    cdef CallGuard guard
    cdef List[string] scopes
    cdef WriteBatch* batch = reset_thread_batch()
    cdef uint64_t known = 0
    cdef uint64_t most = <uint64_t>INT64_MAX - FENCE_GAP - (<uint64_t>1 << RANDOM_BITS) - 1
    cdef size_t i
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(seen_us)
    status = _max_generation(store, &known, counts)
    if not status.ok():
        return status
    known = min(max(min(max(known, store.generation_floor), most) + FENCE_GAP, store.last_seen_us()), most)
    if <uint64_t>now_us > known:
        store.generation_floor = <uint64_t>now_us
    else:
        store.generation_floor = known + 1 + (store.random() >> (64 - RANDOM_BITS))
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


cdef inline Status _max_generation(Store* store, uint64_t* greatest, RestoreCounts* counts) noexcept nogil:
    """Read every job, archived ones too; rows that do not decode are counted and left as they are."""
    cdef Status status = _max_generation_in(store, JOBS, greatest, counts)
    return _max_generation_in(store, ARCHIVE, greatest, counts) if status.ok() else status


cdef inline Status _max_generation_in(
    Store* store, ColumnFamily family, uint64_t* greatest, RestoreCounts* counts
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
            greatest[0] = max(greatest[0], job.lease_generation)
        rows.next()
    return rows.status()


cdef inline Status _revoke_leases(
    Store* store, const char* scope, int64_t now_us, RestoreCounts* counts
) noexcept nogil:
    """Put the leased jobs of one scope back in line, as if their workers had released them."""
    cdef Cursor rows
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef WriteBatch* batch = reset_thread_batch()
    cdef Command command
    cdef RecordView job
    cdef Outcome moved
    cdef Status status
    command.operation = RESTORE
    state_prefix(prefix, scope, LEASED)
    rows.open(store, prefix, STATE_PREFIX_BYTES)  # sees the store as it is now, whatever is written below
    while status.ok() and rows.valid():
        if rows.key().size() == KEY_BYTES and decode_at(&rows, &job).ok():
            status = apply_decoded(
                store, row_of(rows.key().data(), bytes_of(rows.value())), &job, &command, now_us, batch, &moved
            )
            counts.leases_ended += status.ok()
        rows.next()
        if status.ok() and (batch.Count() >= 2 * FENCE_BATCH_JOBS or (batch.Count() > 0 and not rows.valid())):
            status = store.commit(batch)
            batch = reset_thread_batch()
    return rows.status() if status.ok() else status
