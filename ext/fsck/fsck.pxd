"""The check of a store: every job against its side rows, then every side row against its job.

Bounded in memory: rows are walked in key order as of one moment, the rows of one scope merged over its states, archived
ones too, and looked up one by one from there. docs/internals/format.md states what is checked, in the order of
fsck/findings.hpp.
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
    # Where rows of one scope can stand: four states, and again in the archive those in which jobs end.
    RANGES = 6
    LIVE_RANGES = 4
    MAX_RESTARTS = 8


cdef inline Status fsck(Store* store, bint is_repairing, Audit* audit) noexcept nogil:
    """Check the whole store, and put right what can be.

    When the store is opened again meanwhile it begins anew, up to MAX_RESTARTS times. Repairs are whole either way.
    """
    cdef bint is_cut = False
    cdef Status status
    cdef int _i
    audit.is_repairing = is_repairing
    for _i in range(MAX_RESTARTS + 1):
        audit.reset()
        status = _check_once(store, audit, &is_cut)
        if is_repairing:
            store.observers.counts.invalidate()  # whoever asks next counts: where a job has two rows they may be off
        if not is_cut:
            return status
    return status_from_read(
        aborted(b"the check began anew 8 times, because the store was opened again beneath it each time")
    )


cdef inline Status _check_once(Store* store, Audit* audit, bint* is_cut) noexcept nogil:
    cdef CallGuard guard
    cdef MutexLock lock
    cdef Status status = guard.enter(store)
    is_cut[0] = False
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
        audit.reader.begin(store)  # as it is now that jobs can be found by their ids
    if status.ok():
        status = check_index_rows(store, audit)
    if status.ok():
        status = delete_orphans(store, audit)
    if status.ok():
        status = check_metadata(store, audit)
    if status.ok():
        status = check_pauses(store, audit)
    audit.reader.end()
    lock.unlock()
    is_cut[0] = status.code == CODE_CLOSED  # it made way for whoever closes the store, or opens it again
    return status


cdef inline Status _check_jobs(Store* store, Audit* audit) noexcept nogil:
    """Scope by scope, those of both families in one order."""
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
    """Pass by what has not even a scope and a state; false when there is nothing else."""
    while rows.valid() and rows.key().size() < STATE_PREFIX_BYTES:
        _report_bad_key(audit, rows.key())
        rows.next()
    return rows.valid()


cdef inline bint _skip_scope(Cursor* rows, const char* scope) noexcept nogil:
    """Go on behind a scope, unless it stands there already; false when there is nothing."""
    return memcmp(rows.key().data(), scope, SCOPE_BYTES) != 0 or rows.skip_prefix(scope, SCOPE_BYTES)


cdef inline void _report_bad_key(Audit* audit, Slice key) noexcept nogil:
    """A row of a job whose key is none that it can have."""
    cdef bint is_whole = key.size() == KEY_BYTES
    audit.add(
        JOB_KEY,
        key,
        key.data() if key.size() >= SCOPE_BYTES else <const char*>NULL,
        key.data() + JOB_ID_AT if is_whole else <const char*>NULL,
        b"the key has a state that no job is in" if is_whole else b"the key has a wrong length",
    )


cdef inline Status _check_scope(Store* store, const char* scope, Audit* audit) noexcept nogil:
    """The rows of one scope in the order that they have within each state, so that one job's rows come together."""
    cdef Cursor[RANGES] rows
    cdef State[RANGES] states
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef char[KEY_BYTES] key
    cdef RecordView twin
    cdef int least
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
        least = -1
        for i in range(RANGES):
            if rows[i].valid() and (least < 0 or _compare_order(&rows[i], rows[least].key().data()) < 0):
                least = i
        if least < 0:
            break
        if not store.is_open():
            return status_of(CODE_CLOSED)  # close() waits for this visit
        memcpy(key, rows[least].key().data(), KEY_BYTES)
        status = check_job(store, audit, key, bytes_of(rows[least].value()))
        rows[least].next()
        _skip_bad_keys(&rows[least], audit)
        for i in range(RANGES):
            if rows[i].valid() and _compare_order(&rows[i], key) == 0:
                audit.add(JOB_TWICE, rows[i].key(), key, key + JOB_ID_AT, b"the job has a row elsewhere too")
                check_record(audit, rows[i].key().data(), bytes_of(rows[i].value()), &twin)
                rows[i].next()
                _skip_bad_keys(&rows[i], audit)
    for i in range(RANGES):
        if status.ok():
            status = rows[i].status()
    return status


cdef inline int _compare_order(Cursor* rows, const char* key) noexcept nogil:
    """How a row stands to a key in the order that all states share."""
    return memcmp(rows.key().data() + PRIORITY_AT, key + PRIORITY_AT, ORDER_BYTES)


cdef inline void _skip_bad_keys(Cursor* rows, Audit* audit) noexcept nogil:
    while rows.valid() and rows.key().size() != KEY_BYTES:
        _report_bad_key(audit, rows.key())
        rows.next()


cdef inline Status _check_states(Store* store, const char* scope, Audit* audit) noexcept nogil:
    """The rows of one scope under a state that is never written."""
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
    """Rows in a state in which none can stand there."""
    cdef Cursor rows
    cdef char[STATE_PREFIX_BYTES] prefix
    state_prefix(prefix, scope, <unsigned char>state)
    rows.set_source(family, audit.reader.snapshot())
    rows.open(store, prefix, STATE_PREFIX_BYTES)
    return _report_all_keys(&rows, audit)


cdef inline Status _check_unknown_states(
    Store* store, ColumnFamily family, const char* scope, Audit* audit
) noexcept nogil:
    """Rows behind the last state that there is."""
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
