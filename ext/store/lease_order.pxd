"""The pending scan: which job is next. This file defines the order in which jobs are leased.

    the first row of [scope][Pending], in key order, that is due, has not expired, is of a wanted kind and not paused

`next_by_scan` is that definition, as plain as it reads. It walks whatever lies in front of the job, so leases go
through windows (cache/ready_window.hpp), which `fill_window` fills by the same scan, a stretch at a time; a test holds
what they answer to the definition.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport KindFilter, List, ReadyWindow, assign_bytes
from record.keys cimport KEY_BYTES, PENDING, PRIORITY_AT, SCOPE_BYTES, STATE_PREFIX_BYTES, state_prefix
from record.record cimport Bytes, RecordView, Row, is_nil, row_of
from record.transitions cimport is_expired
from storage.rocksdb cimport Slice
from storage.storage cimport JOBS, ColumnFamily, Status
from store.pauses cimport is_paused, load_pauses
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row

cdef enum:
    ORDER_BYTES = KEY_BYTES - PRIORITY_AT
    # What one stretch of a scan may walk while others wait for the mutex, and the part of a window that it may add.
    MAX_SCAN_ROWS = 20_000
    MIN_SCAN_ROWS = 256
    FILL_DIVISOR = 8


# How a scan is told what to pass over.
cdef struct LeaseRequest:
    const KindFilter* kinds
    int64_t now_us


cdef inline bint matches_kind(const KindFilter* kinds, Bytes kind) noexcept nogil:
    """Whether a filter lets a kind through: a pattern is a prefix, or the whole kind when it is exact."""
    cdef size_t i
    if kinds == NULL or kinds.count == 0:
        return True
    for i in range(kinds.count):
        if kinds.patterns[i].text.size > kind.size:
            continue
        if kinds.patterns[i].is_exact and kinds.patterns[i].text.size != kind.size:
            continue
        if memcmp(kinds.patterns[i].text.data, kind.data, kinds.patterns[i].text.size) == 0:
            return True
    return False


cdef inline bint is_delayed(const RecordView* job, int64_t now_us) noexcept nogil:
    return job.not_before > now_us


cdef inline Status decode_at(Cursor* cursor, RecordView* out) noexcept nogil:
    """Decode the row that a cursor stands on."""
    return decode_row(cursor.key().data(), bytes_of(cursor.value()), out)


cdef inline bint has_job_key(Store* store, Slice key) noexcept nogil:
    """Whether a key of the jobs family has the right length; counts it as a corrupt row if not."""
    if key.size() == KEY_BYTES:
        return True
    store.corrupt_rows.fetch_add(1)
    return False


cdef inline Status next_by_scan(
    Store* store, const char* scope, const KindFilter* kinds, int64_t now_us, Row* found
) noexcept nogil:
    """The row of one scope that is next in order: gated, expired, unwanted, paused and corrupt ones are passed over."""
    cdef CallGuard guard
    cdef Cursor cursor
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef RecordView job
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    state_prefix(prefix, scope, PENDING)
    cursor.open(store, prefix, STATE_PREFIX_BYTES)
    while cursor.valid():
        if has_job_key(store, cursor.key()) and decode_at(&cursor, &job).ok():
            if (
                not is_delayed(&job, now_us)
                and is_nil(job.waits_for)  # which gates it until the end of time, and at that moment too
                and not is_expired(&job, now_us)
                and matches_kind(kinds, job.kind)
                and not is_paused(store, scope, job.kind)
            ):
                found[0] = row_of(cursor.key().data(), bytes_of(cursor.value()))
                break
        cursor.next()
    return cursor.status()


cdef inline bint is_leasable(
    Store* store, const char* scope, const KindFilter* kinds, const RecordView* job, int64_t now_us
) noexcept nogil:
    """Whether a lease may take a pending job once its gate is open. Requires the mutex, and that pauses are known."""
    return (
        is_nil(job.waits_for)  # else windows are told of it once it is released
        and matches_kind(kinds, job.kind)
        and not is_expired(job, now_us)
        and not store.windows.pauses.is_paused(scope, job.kind)
    )


cdef inline Status fill_window(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    """Scan a stretch from where the window's knowledge ends. Requires the store's mutex.

    Afterwards the window knows a job that is ready, or is complete, or has got further.
    """
    cdef Status status = load_pauses(store)
    if not status.ok():
        return status
    store.cache_version.fetch_add(1)
    if window.scope() == NULL:
        return _fill_all_scopes(store, window, now_us)
    return _fill_scope(store, window, now_us)


cdef inline Status _fill_scope(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    cdef char[ORDER_BYTES] last
    cdef bint is_cut = False
    cdef Status status
    window.begin_scan()
    status = _scan_scope(store, window, window.scope(), now_us, MAX_SCAN_ROWS, last, &is_cut)
    if status.ok():
        window.end_scan(<const char*>last if is_cut else <const char*>NULL)
    else:
        window.restart()
    return status


cdef inline Status _fill_all_scopes(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    """A stretch in every scope. What lies behind the shortest of them is not known yet in that scope."""
    cdef List[string] scopes
    cdef char[ORDER_BYTES] last
    cdef char[ORDER_BYTES] least
    cdef bint is_cut = False
    cdef bint is_any_cut = False
    cdef size_t i
    cdef size_t rows
    cdef Status status = cached_scopes(store, &scopes)
    # The stretch is shared out, but each scope gets on.
    rows = max(<size_t>MAX_SCAN_ROWS // max(scopes.size(), <size_t>1), <size_t>MIN_SCAN_ROWS)
    window.begin_scan()
    for i in range(scopes.size()):
        if not status.ok():
            break
        status = _scan_scope(store, window, scopes.at(i).data(), now_us, rows, last, &is_cut)
        if is_cut and (not is_any_cut or memcmp(last, least, ORDER_BYTES) < 0):
            memcpy(least, last, ORDER_BYTES)
            is_any_cut = True
    if status.ok():
        window.end_scan(<const char*>least if is_any_cut else <const char*>NULL)
    else:
        window.restart()
    return status


cdef inline Status cached_scopes(Store* store, List[string]* out) noexcept nogil:
    """The scopes that have jobs, from memory; read from disk when they are asked for the first time."""
    cdef List[string] found
    cdef size_t i
    cdef Status status
    if not store.scopes.is_complete():
        status = list_scopes(store, JOBS, &found)
        if not status.ok():
            return status
        for i in range(found.size()):
            store.scopes.add(found.at(i).data())
        store.scopes.set_complete()
    store.scopes.copy_to(out)
    return status


cdef inline Status _scan_scope(
    Store* store, ReadyWindow* window, const char* scope, int64_t now_us, size_t rows, char* last, bint* is_cut
) noexcept nogil:
    """Add rows of one scope to a window from its cursor on. `is_cut` when there may be more behind `last`."""
    cdef Cursor cursor
    cdef char[KEY_BYTES + 1] start
    cdef RecordView job
    cdef size_t added = 0
    is_cut[0] = False
    if store.windows.pauses.is_paused(scope):
        return Status()  # whole; once it is resumed the window starts anew
    state_prefix(start, scope, PENDING)
    memcpy(start + STATE_PREFIX_BYTES, window.cursor(), window.cursor_size())
    cursor.open_at(store, start, STATE_PREFIX_BYTES, start, STATE_PREFIX_BYTES + window.cursor_size())
    while cursor.valid():
        if has_job_key(store, cursor.key()):
            if rows == 0 or added == store.settings.window_jobs // FILL_DIVISOR:
                is_cut[0] = True
                return Status()
            rows -= 1
            memcpy(last, cursor.key().data() + PRIORITY_AT, ORDER_BYTES)
            if not decode_at(&cursor, &job).ok():
                store.corrupt_rows.fetch_add(1)
            elif is_leasable(store, scope, &window.kinds, &job, now_us):
                if is_delayed(&job, now_us):
                    window.add(cursor.key().data(), bytes_of(cursor.value()), job.not_before)
                else:
                    window.add(cursor.key().data(), bytes_of(cursor.value()), -1)
                    added += 1
        cursor.next()
    return cursor.status()


cdef inline Status list_scopes(Store* store, ColumnFamily family, List[string]* out) noexcept nogil:
    """Add the scopes that have rows in JOBS or ARCHIVE, in key order. Costs one seek per scope."""
    cdef Cursor cursor
    cdef char[SCOPE_BYTES] scope
    if family != JOBS:
        cursor.set_source(family, NULL)
    cursor.open(store, NULL, 0)
    while cursor.valid():
        if not has_job_key(store, cursor.key()):
            cursor.next()
            continue
        memcpy(scope, cursor.key().data(), SCOPE_BYTES)
        assign_bytes(out.add(), scope, SCOPE_BYTES)
        if not cursor.skip_prefix(scope, SCOPE_BYTES):
            break
    return cursor.status()
