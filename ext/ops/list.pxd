"""Lists jobs page by page. Takes no job locks."""

from libc.stdint cimport int64_t
from libc.string cimport memcmp, memcpy, memset

from cache.cache cimport KindFilter, List, MutexLock, Outcome
from ops.ready cimport ReadySet, find_ready
from record.keys cimport (
    JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, SCOPE_BYTES, STATE_PREFIX_BYTES, key_state, state_prefix,
)
from record.record cimport Bytes, RecordView, Row, archived_row_of, equal, is_nil, kind_of, row_of
from storage.rocksdb cimport PinnableSlice, Slice
from storage.storage cimport (
    ARCHIVE, CODE_CORRUPT, CODE_NOT_FOUND, CODE_UNSUPPORTED_VERSION, IDEMPOTENCY, IDS, Status,
)
from store.lease_order cimport decode_at, has_job_key, matches_kind
from store.lookup cimport ID_ROW_BYTES, find_row, get_job, get_value
from store.settlement_log cimport apply_settlement_log
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row, is_signal

cdef enum:
    ANY_STATE = -1


cdef struct PageRequest:
    const char* scope  # NULL: all
    int state  # or ANY_STATE
    const KindFilter* kinds
    const char* after  # exclusive start key; NULL for the first page
    size_t limit
    bint is_archived  # list the archive instead of the live jobs
    Bytes group  # nil: any
    int64_t ready_at_us  # unless -1, list only the jobs that are ready at this time


cdef inline Status list_jobs(Store* store, const PageRequest* page, List[Outcome]* out) noexcept nogil:
    """Append one outcome per job in the page, in key order. Undecodable rows are counted and skipped."""
    cdef CallGuard guard
    cdef Cursor cursor
    cdef char[KEY_BYTES + 1] start
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef size_t prefix_bytes = 0
    cdef RecordView job
    cdef ReadySet ready
    cdef Status status = guard.enter(store)
    if status.ok() and page.ready_at_us >= 0:
        status = find_ready(store, page.scope, page.kinds, page.ready_at_us, &ready)
    if not status.ok():
        return status
    if _is_for_pending_signals(page):
        return _list_pending_signals(store, page, out)
    if page.is_archived:
        cursor.set_source(ARCHIVE, NULL)
    else:
        cursor.use_empty_ranges()
    if page.scope != NULL:
        state_prefix(prefix, page.scope, <unsigned char>page.state)
        prefix_bytes = <size_t>SCOPE_BYTES if page.state == ANY_STATE else <size_t>STATE_PREFIX_BYTES
    if page.after == NULL:
        cursor.open(store, prefix, prefix_bytes)
    else:
        memcpy(start, page.after, KEY_BYTES)
        start[KEY_BYTES] = 0  # immediate successor of `after`
        cursor.open_at(store, prefix, prefix_bytes, start, KEY_BYTES + 1)
    while out.size() < page.limit and next_in_state(store, &cursor, page.state):
        if not decode_at(&cursor, &job).ok():
            store.corrupt_rows.fetch_add(1)
        elif (
            matches_kind(page.kinds, job.kind)
            and (is_nil(page.group) or equal(page.group, job.group))
            and (page.ready_at_us < 0 or ready.contains(cursor.key().data(), job))
        ):
            if page.is_archived:
                out.add().row = archived_row_of(cursor.key().data(), bytes_of(cursor.value()))
            else:
                out.add().row = row_of(cursor.key().data(), bytes_of(cursor.value()))
                status = apply_settlement_log(store, &out.at(out.size() - 1).row)
                if not status.ok():
                    return status
        cursor.next()
    return cursor.status()


cdef inline bint _is_for_pending_signals(const PageRequest* page) noexcept nogil:
    if page.scope == NULL or page.state != PENDING or page.is_archived or page.kinds == NULL or page.kinds.count != 1:
        return False
    if not is_nil(page.group) or page.ready_at_us >= 0:
        return False
    return page.kinds.patterns[0].is_exact and is_signal(page.kinds.patterns[0].text)


cdef inline Status _list_pending_signals(Store* store, const PageRequest* page, List[Outcome]* out) noexcept nogil:
    """Read only the jobs in cache/signal_index.hpp. Requires a CallGuard."""
    cdef char[KEY_BYTES] key
    cdef MutexLock lock
    cdef Row row
    cdef RecordView job
    cdef bint has_key
    cdef Status status = _index_signals(store, page.scope)
    memset(key, 0, KEY_BYTES)
    if page.after != NULL:
        memcpy(key, page.after, KEY_BYTES)
    while status.ok() and out.size() < page.limit:
        lock = MutexLock(store.mutex)
        has_key = store.signals.advance(page.scope, key)
        lock.unlock()
        if not has_key:
            break
        status = get_job(store, key, &row)
        if status.code == CODE_NOT_FOUND:
            status = Status()
        elif status.ok() and not decode_row(row.key(), row.value(), &job).ok():
            store.corrupt_rows.fetch_add(1)
        elif status.ok():
            out.add().row = row
            status = apply_settlement_log(store, &out.at(out.size() - 1).row)
    return status


cdef inline Status _index_signals(Store* store, const char* scope) noexcept nogil:
    """Scan the unfinished jobs of a scope, unless it is indexed already."""
    cdef Cursor rows
    cdef MutexLock scan_lock = MutexLock(store.signals.scan_mutex)
    cdef MutexLock lock = MutexLock(store.mutex)
    if not store.signals.begin(scope):
        return Status()
    lock.unlock()
    rows.skip_block_cache()
    rows.open(store, scope, SCOPE_BYTES)
    while next_in_state(store, &rows, ANY_STATE) and key_state(rows.key().data()) <= LEASED:
        if is_signal(kind_of(bytes_of(rows.value()))):
            lock.lock()
            store.signals.update(row_of(rows.key().data(), bytes_of(rows.value())))
            lock.unlock()
        rows.next()
    if not rows.status().ok():
        lock.lock()
        store.signals.abandon(scope)
        lock.unlock()
    scan_lock.unlock()
    return rows.status()


cdef inline void open_state(Store* store, const char* scope, int state, Cursor* cursor) noexcept nogil:
    """Open a cursor on one state of a scope (NULL: all). Call `next_in_state` before each read."""
    cdef char[STATE_PREFIX_BYTES] prefix
    if scope == NULL:
        cursor.open(store, NULL, 0)
    else:
        state_prefix(prefix, scope, <unsigned char>state)
        cursor.open(store, prefix, STATE_PREFIX_BYTES)


cdef inline bint next_in_state(Store* store, Cursor* cursor, int state) noexcept nogil:
    """Advance the cursor, if necessary, to a job in `state` (or ANY_STATE). Returns False if there is none."""
    while cursor.valid():
        if not has_job_key(store, cursor.key()):
            cursor.next()
        elif state == ANY_STATE or key_state(cursor.key().data()) == state:
            return True
        elif not _skip_to_state(cursor, state):
            break
    return False


cdef inline bint _skip_to_state(Cursor* cursor, int state) noexcept nogil:
    """Seek to `state` in the current scope, or to the next scope if the cursor is already past that state."""
    cdef char[STATE_PREFIX_BYTES] prefix
    memcpy(prefix, cursor.key().data(), STATE_PREFIX_BYTES)
    if key_state(prefix) < state:
        state_prefix(prefix, prefix, <unsigned char>state)
        cursor.seek(prefix, STATE_PREFIX_BYTES)
        return cursor.valid()
    return cursor.skip_prefix(prefix, SCOPE_BYTES)


cdef inline Status list_id_range(
    Store* store, const char* scope, Slice low, Slice high, size_t limit, List[Outcome]* out
) noexcept nogil:
    """Append the live and archived jobs of a scope (NULL: all) with `low` <= id < `high`, highest id first."""
    cdef CallGuard guard
    cdef Cursor ids
    cdef Status status = guard.enter(store)
    if not status.ok() or high.compare(low) <= 0:
        return status
    ids.set_source(IDS, NULL)
    ids.open_at_last(store, low, high)
    while status.ok() and out.size() < limit and ids.valid():
        if ids.key().size() == JOB_ID_BYTES and ids.value().size() == ID_ROW_BYTES:
            if scope == NULL or memcmp(ids.value().data(), scope, SCOPE_BYTES) == 0:
                status = _append_by_id(store, scope, ids.key().data(), out)
        ids.previous()
    return ids.status() if status.ok() else status


cdef inline Status list_key_owner(Store* store, Slice row_key, List[Outcome]* out) noexcept nogil:
    """Append the job, if any, that a row of the `idempotency` column family points to."""
    cdef CallGuard guard
    cdef PinnableSlice job_id
    cdef Status status = guard.enter(store)
    if status.ok():
        status = get_value(store, IDEMPOTENCY, row_key, &job_id)
    if status.ok() and job_id.size() == JOB_ID_BYTES:
        status = _append_by_id(store, row_key.data(), job_id.data(), out)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status _append_by_id(
    Store* store, const char* scope, const char* job_id, List[Outcome]* out
) noexcept nogil:
    """Append a job unless it has been purged or is corrupt."""
    cdef Row row
    cdef RecordView job
    cdef Status status = find_row(store, scope, job_id, &row)
    if status.ok():
        status = decode_row(row.key(), row.value(), &job)
    if status.ok():
        out.add().row = row
    elif status.code == CODE_CORRUPT or status.code == CODE_UNSUPPORTED_VERSION:
        store.corrupt_rows.fetch_add(1)
    elif status.code != CODE_NOT_FOUND:
        return status
    return Status()
