"""Lists the jobs of one state newest first: finished jobs by end time, and the others by created_at.

Takes no job locks. Undecodable rows are counted and skipped.
"""

from libc.stdint cimport INT64_MAX, uint64_t
from libc.string cimport memcmp, memcpy

from cache.cache cimport FinishedJob, List, MutexLock, NewestQuery, Outcome, Position, highest_position
from ops.list cimport next_in_state, open_state
from record.keys cimport COMPLETED, CREATED_AT_AT, DEAD, KEY_BYTES
from record.record cimport RecordView, Row, archived_row_of, finished_at_us, row_of
from storage.rocksdb cimport PinnableSlice, Slice
from storage.storage cimport ARCHIVE, CODE_NOT_FOUND, JOBS, Status
from store.lease_order cimport decode_at, has_job_key
from store.lookup cimport get_value
from store.settlement_log cimport apply_settlement_log
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row

cdef extern from "ops/newest.hpp" namespace "telha" nogil:
    cdef cppclass NewestRows:
        NewestRows() noexcept
        void begin(const NewestQuery& query, size_t limit) noexcept
        Position low() noexcept
        bint accepts(const char* key) noexcept
        void add(const Row& row) noexcept
        void copy_to(List[Outcome]* out) noexcept

cdef enum:
    BAND_BYTES = CREATED_AT_AT  # key prefix of a priority band: scope, state, priority


cdef inline Status list_newest(Store* store, NewestQuery query, size_t limit, List[Outcome]* out) noexcept nogil:
    """Append up to `limit` outcomes, in descending order of position."""
    cdef CallGuard guard
    cdef Status status = guard.enter(store)
    if not status.ok() or query.high <= query.low:
        return status
    if query.high.at_us == <uint64_t>INT64_MAX and query.high.id_high == <uint64_t>-1:
        query.high = highest_position()  # no bound: only such windows follow the newest jobs
    if query.state == COMPLETED or query.state == DEAD:
        return _list_finished(store, query, limit, out)
    return _list_unfinished(store, query, limit, out)


# Finished jobs come from a window (see cache/finished_windows.hpp).


cdef inline Status _list_finished(Store* store, NewestQuery query, size_t limit, List[Outcome]* out) noexcept nogil:
    cdef List[FinishedJob] jobs
    cdef size_t wanted
    cdef size_t i
    cdef Status status
    store.observers.catch_up(store.database)
    while status.ok() and out.size() < limit:
        wanted = min(limit - out.size(), store.observers.finished.max_jobs())
        status = _read_window(store, query, wanted, &jobs)
        for i in range(jobs.size()):
            if status.ok():
                status = _append_if_current(store, jobs.at(i), query.is_archived, out)
        if jobs.size() < wanted:
            break
        query.high = jobs.at(wanted - 1).key()
    return status


cdef inline Status _read_window(
    Store* store, const NewestQuery& query, size_t limit, List[FinishedJob]* out
) noexcept nogil:
    """Read from a window, first filling one if necessary. Queries that need a scan run one at a time."""
    cdef MutexLock lock
    cdef Status status
    if store.observers.finished.read(query, limit, out):
        return status
    lock = MutexLock(store.observers.finished.fill_mutex)
    while status.ok() and not store.observers.finished.read(query, limit, out):
        status = _fill_window(store, query)
    lock.unlock()
    return status


cdef inline Status _fill_window(Store* store, const NewestQuery& query) noexcept nogil:
    cdef Cursor rows
    cdef RecordView job
    store.observers.finished.begin_fill(query)
    rows.set_source(ARCHIVE if query.is_archived else JOBS, NULL)
    open_state(store, query.scope, query.state, &rows)
    while next_in_state(store, &rows, query.state):
        if decode_at(&rows, &job).ok():
            store.observers.finished.fill(rows.key().data(), query.is_archived, <uint64_t>finished_at_us(job))
        else:
            store.corrupt_rows.fetch_add(1)
        rows.next()
    store.observers.finished.end_fill(rows.status().ok())
    return rows.status()


cdef inline Status _append_if_current(
    Store* store, const FinishedJob* entry, bint is_archived, List[Outcome]* out
) noexcept nogil:
    """Append a job unless it has been retried, archived or purged since the window was read."""
    cdef const char* key = entry.job_key
    cdef PinnableSlice value
    cdef RecordView job
    cdef Status status = get_value(store, ARCHIVE if is_archived else JOBS, Slice(key, KEY_BYTES), &value)
    if not status.ok():
        return Status() if status.code == CODE_NOT_FOUND else status
    if not decode_row(key, bytes_of(value), &job).ok():
        store.corrupt_rows.fetch_add(1)
    elif <uint64_t>finished_at_us(job) == entry.ended_at_us:
        out.add().row = archived_row_of(key, bytes_of(value)) if is_archived else row_of(key, bytes_of(value))
    return status


# Unfinished jobs are already sorted by created_at within each priority band.


cdef inline Status _list_unfinished(
    Store* store, const NewestQuery& query, size_t limit, List[Outcome]* out
) noexcept nogil:
    cdef Cursor rows
    cdef NewestRows newest
    cdef char[KEY_BYTES] band
    cdef size_t i
    cdef Status status
    newest.begin(query, limit)
    rows.use_empty_ranges()
    open_state(store, query.scope, query.state, &rows)
    while status.ok() and next_in_state(store, &rows, query.state):
        memcpy(band, rows.key().data(), KEY_BYTES)
        status = _read_band(store, query.high, limit, band, &rows, &newest)
        if not rows.valid() or (_is_in_band(&rows, band) and not rows.skip_prefix(band, BAND_BYTES)):
            break
    if status.ok():
        status = rows.status()
    newest.copy_to(out)
    for i in range(out.size()):
        if status.ok():
            status = apply_settlement_log(store, &out.at(i).row)
    return status


cdef inline Status _read_band(
    Store* store, Position high, size_t limit, const char* band, Cursor* rows, NewestRows* newest
) noexcept nogil:
    """Offer the newest rows of the band in which `rows` stands.

    Only a forward scan can seek past long runs of tombstones, so a band is read backwards only if it has over `limit`
    rows in range.
    """
    cdef char[KEY_BYTES] bound
    cdef Cursor latest
    cdef size_t count = 0
    memcpy(bound, band, BAND_BYTES)
    newest.low().encode(bound + BAND_BYTES)
    if rows.key().compare(Slice(bound, KEY_BYTES)) < 0:
        rows.seek(bound, KEY_BYTES)
    high.encode(bound + BAND_BYTES)
    while rows.valid() and rows.key().compare(Slice(bound, KEY_BYTES)) < 0:
        if count == limit:
            latest.open_at_last(store, rows.key(), Slice(bound, KEY_BYTES))
            while latest.valid() and _offer(store, &latest, newest):
                latest.previous()
            return latest.status()
        _offer(store, rows, newest)
        count += 1
        rows.next()
    return Status()


cdef inline bint _is_in_band(Cursor* rows, const char* band) noexcept nogil:
    return rows.key().size() >= BAND_BYTES and memcmp(rows.key().data(), band, BAND_BYTES) == 0


cdef inline bint _offer(Store* store, Cursor* rows, NewestRows* newest) noexcept nogil:
    """Add the cursor's row if it is intact. Returns False if it is too old to be among the results."""
    cdef RecordView job
    if not has_job_key(store, rows.key()):
        return True
    if not newest.accepts(rows.key().data()):
        return False
    if decode_at(rows, &job).ok():
        newest.add(row_of(rows.key().data(), bytes_of(rows.value())))
    else:
        store.corrupt_rows.fetch_add(1)
    return True
