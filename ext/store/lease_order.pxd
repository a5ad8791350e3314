"""Defines the order in which jobs are leased.

The next job is the first row under [scope][Pending], in key order, that matches the kind filter and is not delayed,
blocked, expired or paused.

`next_by_scan` is the reference implementation of that rule. Its cost grows with the rows that it skips, so leases use
ready windows (cache/ready_window.hpp), which `fill_window` fills incrementally. A test checks that the two agree.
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
    # A fill holds the store mutex, so it is bounded. It scans MAX_SCAN_ROWS rows, but at least MIN_SCAN_ROWS per scope,
    # and adds at most 1/FILL_DIVISOR of a window's capacity per scope.
    MAX_SCAN_ROWS = 20_000
    MIN_SCAN_ROWS = 256
    FILL_DIVISOR = 8


# Determines which jobs are eligible.
cdef struct LeaseRequest:
    const KindFilter* kinds
    int64_t now_us


cdef inline bint matches_kind(const KindFilter* kinds, Bytes kind) noexcept nogil:
    """Whether `kind` matches any pattern, by prefix or exactly. A NULL or empty filter matches every kind."""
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
    """Decode the cursor's current row."""
    return decode_row(cursor.key().data(), bytes_of(cursor.value()), out)


cdef inline bint has_job_key(Store* store, Slice key) noexcept nogil:
    """Whether `key` has the length of a job key. If not, count a corrupt row."""
    if key.size() == KEY_BYTES:
        return True
    store.corrupt_rows.fetch_add(1)
    return False


cdef inline Status next_by_scan(
    Store* store, const char* scope, const KindFilter* kinds, int64_t now_us, Row* found
) noexcept nogil:
    """Find the next job of a scope without the ready windows, skipping corrupt rows."""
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
                and is_nil(job.waits_for)  # a blocked job has not_before = INT64_MAX, which now_us can equal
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
    """Whether a pending job is eligible, ignoring `not_before`. Requires the store mutex and loaded pauses."""
    return (
        is_nil(job.waits_for)  # a blocked job is offered to the windows when it is released
        and matches_kind(kinds, job.kind)
        and not is_expired(job, now_us)
        and not store.windows.pauses.is_paused(scope, job.kind)
    )


cdef inline Status fill_window(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    """Run one bounded scan from the window's cursor. Requires the store mutex.

    On success, the window has a ready job, is complete, or has advanced its cursor.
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
    cdef bint has_more = False
    cdef Status status
    window.begin_scan()
    status = _scan_scope(store, window, window.scope(), now_us, MAX_SCAN_ROWS, last, &has_more)
    if status.ok():
        window.end_scan(<const char*>last if has_more else <const char*>NULL)
    else:
        window.restart()
    return status


cdef inline Status _fill_all_scopes(Store* store, ReadyWindow* window, int64_t now_us) noexcept nogil:
    """Scan every scope, then advance the cursor only as far as all scopes have been scanned."""
    cdef List[string] scopes
    cdef char[ORDER_BYTES] last
    cdef char[ORDER_BYTES] min_last
    cdef bint has_more = False
    cdef bint any_has_more = False
    cdef size_t i
    cdef size_t rows_left
    cdef Status status = cached_scopes(store, &scopes)
    # Divide the row limit among the scopes, with a minimum so that each makes progress.
    rows_left = max(<size_t>MAX_SCAN_ROWS // max(scopes.size(), <size_t>1), <size_t>MIN_SCAN_ROWS)
    window.begin_scan()
    for i in range(scopes.size()):
        if not status.ok():
            break
        status = _scan_scope(store, window, scopes.at(i).data(), now_us, rows_left, last, &has_more)
        if has_more and (not any_has_more or memcmp(last, min_last, ORDER_BYTES) < 0):
            memcpy(min_last, last, ORDER_BYTES)
            any_has_more = True
    if status.ok():
        window.end_scan(<const char*>min_last if any_has_more else <const char*>NULL)
    else:
        window.restart()
    return status


cdef inline Status cached_scopes(Store* store, List[string]* out) noexcept nogil:
    """Append the scopes that have jobs, loading the cache on first use. Requires the store mutex."""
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
    Store* store, ReadyWindow* window, const char* scope, int64_t now_us, size_t rows_left, char* last, bint* has_more
) noexcept nogil:
    """Add one scope's jobs to a window, starting at its cursor.

    Sets `has_more` if a limit stopped the scan at `last`.
    """
    cdef Cursor cursor
    cdef char[KEY_BYTES + 1] start
    cdef RecordView job
    cdef size_t added = 0
    has_more[0] = False
    if store.windows.pauses.is_paused(scope):
        return Status()  # resuming the scope restarts the window
    state_prefix(start, scope, PENDING)
    memcpy(start + STATE_PREFIX_BYTES, window.cursor(), window.cursor_size())
    cursor.open_at(store, start, STATE_PREFIX_BYTES, start, STATE_PREFIX_BYTES + window.cursor_size())
    while cursor.valid():
        if has_job_key(store, cursor.key()):
            if rows_left == 0 or added == store.settings.window_jobs // FILL_DIVISOR:
                has_more[0] = True
                return Status()
            rows_left -= 1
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
    """Append the scopes that have rows in `family` (JOBS or ARCHIVE), in key order. Costs one seek per scope."""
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
