"""Lists jobs page by page. Takes no job locks."""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcpy

from cache.cache cimport KindFilter, List, Outcome
from ops.ready cimport ReadySet, find_ready
from record.keys cimport KEY_BYTES, SCOPE_BYTES, STATE_PREFIX_BYTES, key_state, state_prefix
from record.record cimport Bytes, RecordView, archived_row_of, equal, is_nil, row_of
from storage.rocksdb cimport Slice
from storage.storage cimport ARCHIVE, Status
from store.lease_order cimport decode_at, has_job_key, matches_kind
from store.settlement_log cimport apply_settlement_log
from store.store cimport CallGuard, Cursor, Store, bytes_of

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
    while out.size() < page.limit and cursor.valid():
        if not has_job_key(store, cursor.key()):
            cursor.next()
        elif page.state != ANY_STATE and key_state(cursor.key().data()) != page.state:
            if not _skip_to_state(&cursor, page.state):
                break
        else:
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


cdef inline bint _skip_to_state(Cursor* cursor, int state) noexcept nogil:
    """Seek to `state` in the current scope, or to the next scope if the cursor is already past that state."""
    cdef char[STATE_PREFIX_BYTES] prefix
    memcpy(prefix, cursor.key().data(), STATE_PREFIX_BYTES)
    if key_state(prefix) < state:
        state_prefix(prefix, prefix, <unsigned char>state)
        cursor.seek(prefix, STATE_PREFIX_BYTES)
        return cursor.valid()
    return cursor.skip_prefix(prefix, SCOPE_BYTES)


cdef inline Status estimate_archived(Store* store, uint64_t* jobs) noexcept nogil:
    """Read RocksDB's estimate of the number of archived jobs, without a scan."""
    cdef CallGuard guard
    cdef Slice property = Slice(b"rocksdb.estimate-num-keys", 25)
    cdef Status status = guard.enter(store)
    if status.ok():
        store.database.db().GetIntProperty(store.database.family(ARCHIVE), property, jobs)
    return status
