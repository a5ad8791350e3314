"""Store metadata: the format version, the persisted clock and the generation floor (minimum lease generation)."""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libc.string cimport memcmp, strlen
from libcpp.memory cimport unique_ptr

from cache.cache cimport MutexLock
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64, make_job_id, put_be64
from storage.rocksdb cimport Iterator, PinnableSlice, ReadOptions, Slice, WriteBatch
from storage.storage cimport (
    CODE_NOT_FOUND, CODE_UNSUPPORTED_VERSION, IDS, META, Status, status_corrupt, status_from_read, status_of,
)
from store.change_feed cimport skip_feed_sequence
from store.lookup cimport ID_ROW_BYTES, get_value
from store.store cimport CallGuard, Cursor, Store

cdef extern from "cache/clock.hpp" namespace "telha" nogil:
    void read_system_clocks(int64_t* wall_us, int64_t* monotonic_ns) noexcept

cdef extern from "storage/version_check.hpp" nogil:
    const char* FORMAT_KEY "telha::kFormatKey"
    const char* FORMAT_VERSION "telha::kFormatVersion"

cdef enum:
    CLOCK_BYTES = 8
    FLOOR_BYTES = 8
    DAMAGED_FLOOR_US = 17_179_869_184  # exceeds the random part of any floor; see ops/restore.pxd
    ID_TIME_BYTES = 8


cdef inline Status load_metadata(Store* store) noexcept nogil:
    """After opening, check the format version (or write it, in a new store) and load the clock and floor."""
    cdef CallGuard guard
    cdef uint64_t last_created_at = 0
    cdef uint64_t seen_us = 0
    cdef bint has_ids = False
    cdef Status status = guard.enter(store)  # process exit may already have closed the store
    if status.ok():
        status = _last_created_at(store, &last_created_at, &has_ids)
    if status.ok():
        status = _check_format(store, not has_ids)
    if status.ok():
        status = _read_clock(store, &seen_us)
    if status.ok():
        store.restore_clock(last_created_at, seen_us)
        status = _read_floor(store)
    if status.ok() and not store.data_loss.damage.empty():
        status = skip_feed_sequence(store)  # readers may have seen the lost sequence numbers
    return status


cdef inline Status _check_format(Store* store, bint is_empty) noexcept nogil:
    """Write or verify the format row. The check before opening cannot read it if the MANIFEST needed repair."""
    cdef PinnableSlice stored
    cdef Cursor jobs
    cdef WriteBatch batch
    cdef Slice key = Slice(FORMAT_KEY, strlen(FORMAT_KEY))
    cdef Slice version = Slice(FORMAT_VERSION, strlen(FORMAT_VERSION))
    cdef Status status = get_value(store, META, key, &stored)
    if status.code == CODE_NOT_FOUND and is_empty:
        jobs.open(store, NULL, 0)
        if not jobs.status().ok():
            return jobs.status()
        is_empty = not jobs.valid()
    if status.code == CODE_NOT_FOUND and is_empty:
        batch.Put(store.database.family(META), key, version)
        return store.commit(&batch)
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"the format row is missing")
    if status.ok() and (stored.size() != version.size() or memcmp(stored.data(), version.data(), stored.size()) != 0):
        return status_of(CODE_UNSUPPORTED_VERSION)
    return status


cdef inline Status _read_clock(Store* store, uint64_t* seen_us) noexcept nogil:
    """Read the persisted clock. A corrupt row is ignored, and the next clean close rewrites it."""
    cdef PinnableSlice stored
    cdef Status status = get_value(store, META, Slice(b"clock", 5), &stored)
    if status.code == CODE_NOT_FOUND:
        return Status()  # never closed cleanly
    if status.ok() and is_valid_clock(stored):
        seen_us[0] = get_be64(stored.data())
    return status


cdef inline Status _read_floor(Store* store) noexcept nogil:
    """Load the generation floor.

    A corrupt row still proves that a floor was set. Floors are timestamps, so a later timestamp is a safe substitute.
    """
    cdef PinnableSlice stored
    cdef Status status = get_value(store, META, Slice(b"floor", 5), &stored)
    if status.code == CODE_NOT_FOUND:
        return Status()  # never restored
    if status.ok():
        store.generation_floor = min(store.last_seen_us(), <uint64_t>INT64_MAX - DAMAGED_FLOOR_US) + DAMAGED_FLOOR_US
        if is_valid_floor(stored):
            store.generation_floor = get_be64(stored.data())
    return status


cdef inline bint is_valid_floor(const Slice& stored) noexcept nogil:
    return stored.size() == FLOOR_BYTES and 0 < get_be64(stored.data()) <= <uint64_t>INT64_MAX


cdef inline void put_floor(Store* store, WriteBatch* batch) noexcept nogil:
    """Stage the generation floor."""
    cdef char[FLOOR_BYTES] value
    put_be64(value, store.generation_floor)
    batch.Put(store.database.family(META), Slice(b"floor", 5), Slice(value, FLOOR_BYTES))


cdef inline void put_clock(Store* store, WriteBatch* batch, MutexLock* lock, uint64_t at_least_us) noexcept nogil:
    """Stage the later of `at_least_us` and the latest time that the store has seen.

    Locks `clock_mutex` through `lock`, which the caller must hold until the batch has committed.
    """
    cdef char[CLOCK_BYTES] value
    lock[0] = MutexLock(store.clock_mutex)
    put_be64(value, max(store.last_seen_us(), at_least_us))
    batch.Put(store.database.family(META), Slice(b"clock", 5), Slice(value, CLOCK_BYTES))


cdef inline Status save_clock(Store* store, int64_t at_us) noexcept nogil:
    """Write a step of the clock, so that a crash cannot undo it, and on success advance the store's time."""
    cdef CallGuard guard
    cdef MutexLock clock_lock
    cdef WriteBatch batch
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if status.ok():
        put_clock(store, &batch, &clock_lock, at_us)
        status = store.commit(&batch)
    if status.ok():
        store.advance_time(at_us)
    return status


cdef inline bint is_valid_clock(const Slice& stored) noexcept nogil:
    return stored.size() == CLOCK_BYTES and get_be64(stored.data()) <= <uint64_t>INT64_MAX


cdef inline Status _last_created_at(Store* store, uint64_t* out, bint* has_ids) noexcept nogil:
    """Find the newest created_at from the last valid id row. Ids sort in created_at order.

    A corrupt row after it contributes the time embedded in its id, if the id is well formed. Such a time is ignored if
    it is in the future, because the store's clock could never move back from it.
    """
    cdef ReadOptions options
    cdef unique_ptr[Iterator] rows
    cdef int64_t wall_us = 0
    cdef int64_t monotonic_ns = 0
    cdef uint64_t created_at_us
    read_system_clocks(&wall_us, &monotonic_ns)
    rows.reset(store.database.db().NewIterator(options, store.database.family(IDS)))
    rows.get().SeekToLast()
    while rows.get().Valid():
        has_ids[0] = True
        if rows.get().key().size() == JOB_ID_BYTES:
            if rows.get().value().size() == ID_ROW_BYTES:
                created_at_us = get_be64(rows.get().value().data() + SCOPE_BYTES + 1)
                if id_matches_time(rows.get().key().data(), created_at_us):
                    out[0] = max(out[0], created_at_us)
                    break
            created_at_us = id_time_us(rows.get().key().data())
            if id_matches_time(rows.get().key().data(), created_at_us) and created_at_us <= <uint64_t>wall_us:
                out[0] = max(out[0], created_at_us)
        rows.get().Prev()
    return status_from_read(rows.get().status())


cdef inline uint64_t id_time_us(const char* job_id) noexcept nogil:
    """Extract created_at from an id generated by `make_job_id`."""
    cdef uint64_t head = get_be64(job_id)
    return (head >> 16) * 1000 + (head & 0xFFF)


cdef inline bint id_matches_time(const char* job_id, uint64_t created_at_us) noexcept nogil:
    """Whether `make_job_id` could have generated this id for `created_at_us`."""
    cdef char[JOB_ID_BYTES] expected_id
    make_job_id(expected_id, created_at_us, 0)
    return memcmp(expected_id, job_id, ID_TIME_BYTES) == 0
