"""The consistency check: verifies every job against its index rows, then every index row against its job.

Memory use is bounded. The check scans a snapshot in key order, merges the live and archived states of each scope, and
reads index rows by point lookup. docs/internals/format.md lists the checks in the order of fsck/findings.hpp.
"""

from libc.string cimport memcmp, memcpy

from cache.cache cimport MutexLock
from fsck.audit cimport JOB_KEY, JOB_TWICE, Audit
from fsck.check_index_rows cimport check_index_rows, check_metadata, check_pauses
from fsck.check_job cimport check_job, check_record
from fsck.repair cimport delete_orphans, repair_jobs, repair_links
from record.keys cimport (
    COMPLETED, DEAD, FAILED, JOB_ID_AT, KEY_BYTES, LEASED, PENDING, PRIORITY_AT, SCOPE_BYTES, STATE_PREFIX_BYTES, State,
    state_prefix,
)
from record.record cimport RecordView
from storage.rocksdb cimport Slice, aborted
from storage.storage cimport ARCHIVE, CODE_CLOSED, JOBS, ColumnFamily, Status, status_from_read, status_of
from store.lease_order cimport ORDER_BYTES
from store.store cimport CallGuard, Cursor, Store, bytes_of

cdef enum:
    # The key ranges of one scope: four live states, plus Completed and Dead in the archive.
    RANGES = 6
    LIVE_RANGES = 4
    MAX_RESTARTS = 8


cdef inline Status fsck(Store* store, bint is_repairing, Audit* audit) noexcept nogil:
    """Check the whole store and, if `is_repairing`, repair what can be repaired.

    Restarts up to MAX_RESTARTS times if the store is reopened during the check. Each repair is atomic regardless.
    """
    cdef bint was_interrupted = False
    cdef Status status
    cdef int _i
    audit.is_repairing = is_repairing
    for _i in range(MAX_RESTARTS + 1):
        audit.reset()
        status = _check_once(store, audit, &was_interrupted)
        if not was_interrupted:
            return status
    return status_from_read(
        aborted(b"fsck restarted 8 times because the store kept being reopened; run it again later")
    )


cdef inline Status _check_once(Store* store, Audit* audit, bint* was_interrupted) noexcept nogil:
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    was_interrupted[0] = False
    if not status.ok():
        return status
    lock = MutexLock(store.fsck_mutex)
    audit.reader.begin(store)
    status = _check_jobs(store, audit)
    if status.ok():
        status = repair_jobs(store, audit)
    if status.ok():
        status = repair_links(store, audit)
    if audit.has_repaired:
        audit.reader.begin(store)  # take a new snapshot that includes the repaired id rows
    if status.ok():
        status = check_index_rows(store, audit)
    if status.ok():
        status = delete_orphans(store, audit)
    if status.ok():
        status = check_metadata(store, audit)
    if status.ok():
        status = check_pauses(store, audit)
    audit.reader.end()
    if audit.is_repairing:
        store.observers.invalidate()  # force a recount: duplicate job rows may have skewed the counts
    lock.unlock()
    was_interrupted[0] = status.code == CODE_CLOSED  # by close() or reopen()
    return status


cdef inline Status _check_jobs(Store* store, Audit* audit) noexcept nogil:
    """Check every scope that has live or archived jobs, in key order."""
    cdef Cursor live
    cdef Cursor archived
    cdef char[SCOPE_BYTES] scope
    cdef bint has_live = True
    cdef bint has_archived = True
    cdef Status status
    live.set_source(JOBS, audit.reader.snapshot())
    live.open(store, NULL, 0)
    archived.set_source(ARCHIVE, audit.reader.snapshot())
    archived.open(store, NULL, 0)
    while status.ok():
        has_live = has_live and _skip_short_keys(&live, audit)
        has_archived = has_archived and _skip_short_keys(&archived, audit)
        if has_live and (not has_archived or memcmp(live.key().data(), archived.key().data(), SCOPE_BYTES) <= 0):
            memcpy(scope, live.key().data(), SCOPE_BYTES)
        elif has_archived:
            memcpy(scope, archived.key().data(), SCOPE_BYTES)
        else:
            break
        status = _check_scope(store, scope, audit)
        has_live = has_live and _skip_scope(&live, scope)
        has_archived = has_archived and _skip_scope(&archived, scope)
    if status.ok():
        status = live.status()
    return archived.status() if status.ok() else status


cdef inline bint _skip_short_keys(Cursor* rows, Audit* audit) noexcept nogil:
    """Report and skip keys too short to contain a scope and a state. Returns false if no rows remain."""
    while rows.valid() and rows.key().size() < STATE_PREFIX_BYTES:
        _report_bad_key(audit, rows.key())
        rows.next()
    return rows.valid()


cdef inline bint _skip_scope(Cursor* rows, const char* scope) noexcept nogil:
    """Advance the cursor past `scope`, unless it is already past it. Returns false if no rows remain."""
    return memcmp(rows.key().data(), scope, SCOPE_BYTES) != 0 or rows.skip_prefix(scope, SCOPE_BYTES)


cdef inline void _report_bad_key(Audit* audit, Slice key) noexcept nogil:
    """Report a job key with an invalid length or state."""
    cdef bint has_valid_length = key.size() == KEY_BYTES
    audit.add(
        JOB_KEY,
        key,
        key.data() if key.size() >= SCOPE_BYTES else <const char*>NULL,
        key.data() + JOB_ID_AT if has_valid_length else <const char*>NULL,
        b"the key has an invalid state" if has_valid_length else b"the key has the wrong length",
    )


cdef inline Status _check_scope(Store* store, const char* scope, Audit* audit) noexcept nogil:
    """Check the jobs of one scope. The state ranges are merged, so that duplicate rows of a job are adjacent."""
    cdef Cursor[RANGES] rows
    cdef State[RANGES] states
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef char[KEY_BYTES] key
    cdef RecordView duplicate
    cdef int smallest
    cdef int i
    cdef Status status = _check_states(store, scope, audit)
    states[0], states[1], states[2], states[3] = PENDING, LEASED, COMPLETED, DEAD
    states[4], states[5] = COMPLETED, DEAD
    for i in range(RANGES):
        state_prefix(prefix, scope, <unsigned char>states[i])
        rows[i].set_source(JOBS if i < LIVE_RANGES else ARCHIVE, audit.reader.snapshot())
        rows[i].open(store, prefix, STATE_PREFIX_BYTES)
        _skip_bad_keys(&rows[i], audit)
    while status.ok():
        smallest = -1
        for i in range(RANGES):
            if rows[i].valid() and (smallest < 0 or _compare_order(&rows[i], rows[smallest].key().data()) < 0):
                smallest = i
        if smallest < 0:
            break
        if not store.is_open():
            return status_of(CODE_CLOSED)  # stop early: close() is waiting for this call
        memcpy(key, rows[smallest].key().data(), KEY_BYTES)
        status = check_job(store, audit, key, bytes_of(rows[smallest].value()))
        rows[smallest].next()
        _skip_bad_keys(&rows[smallest], audit)
        for i in range(RANGES):
            if rows[i].valid() and _compare_order(&rows[i], key) == 0:
                audit.add(JOB_TWICE, rows[i].key(), key, key + JOB_ID_AT, b"the job has more than one row")
                check_record(audit, rows[i].key().data(), bytes_of(rows[i].value()), &duplicate)
                rows[i].next()
                _skip_bad_keys(&rows[i], audit)
    for i in range(RANGES):
        if status.ok():
            status = rows[i].status()
    return status


cdef inline int _compare_order(Cursor* rows, const char* key) noexcept nogil:
    """Compare the cursor's key with `key` as memcmp does, ignoring the scope and state."""
    return memcmp(rows.key().data() + PRIORITY_AT, key + PRIORITY_AT, ORDER_BYTES)


cdef inline void _skip_bad_keys(Cursor* rows, Audit* audit) noexcept nogil:
    while rows.valid() and rows.key().size() != KEY_BYTES:
        _report_bad_key(audit, rows.key())
        rows.next()


cdef inline Status _check_states(Store* store, const char* scope, Audit* audit) noexcept nogil:
    """Report the rows of a scope whose state is never written to their column family."""
    cdef Status status = _check_state_is_empty(store, JOBS, scope, FAILED, audit)
    if status.ok():
        status = _check_unknown_states(store, JOBS, scope, audit)
    if status.ok():
        status = _check_state_is_empty(store, ARCHIVE, scope, PENDING, audit)
    if status.ok():
        status = _check_state_is_empty(store, ARCHIVE, scope, LEASED, audit)
    if status.ok():
        status = _check_state_is_empty(store, ARCHIVE, scope, FAILED, audit)
    return _check_unknown_states(store, ARCHIVE, scope, audit) if status.ok() else status


cdef inline Status _check_state_is_empty(
    Store* store, ColumnFamily family, const char* scope, State state, Audit* audit
) noexcept nogil:
    """Report every row of the scope that is stored under `state`."""
    cdef Cursor rows
    cdef char[STATE_PREFIX_BYTES] prefix
    state_prefix(prefix, scope, <unsigned char>state)
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, prefix, STATE_PREFIX_BYTES)
    return _report_all_keys(&rows, audit)


cdef inline Status _check_unknown_states(
    Store* store, ColumnFamily family, const char* scope, Audit* audit
) noexcept nogil:
    """Report every row of the scope whose state byte is greater than DEAD."""
    cdef Cursor rows
    cdef char[STATE_PREFIX_BYTES] prefix
    state_prefix(prefix, scope, DEAD + 1)
    rows.set_source(family, audit.reader.snapshot())
    rows.open_at(store, scope, SCOPE_BYTES, prefix, STATE_PREFIX_BYTES)
    return _report_all_keys(&rows, audit)


cdef inline Status _report_all_keys(Cursor* rows, Audit* audit) noexcept nogil:
    while rows.valid():
        _report_bad_key(audit, rows.key())
        rows.next()
    return rows.status()
