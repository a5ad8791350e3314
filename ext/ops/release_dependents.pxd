"""Releases the dependents of finished jobs, after the finishing write and before its operation returns.

The finished job is committed before its dependents are read, and each dependent is updated under its lock. A concurrent
retry of a dependent therefore either sees the finished job or is processed here.

A release marker (store/write_batch.hpp) records the outstanding work on disk. After a crash or a failed write, the next
open or reaper pass resumes it.

While a completion is recorded only in a dependent's settlement log (store/settlement_log.hpp), the marker is retained,
so that a version that does not read these logs redoes the release on open. A retained marker holds the id of one such
dependent. The next open or reaper pass after that dependent's record is rewritten processes the marker again.
"""

from libc.stdint cimport int64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges, append_bytes, assign_bytes
from ops.dependencies cimport id_list_of, offset_of_id, read_dependents, resolve_dependency
from record.command cimport APPLIED
from record.keys cimport COMPLETED, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, key_state
from record.record cimport RecordView, Row
from record.transitions cimport set_has_dependents, set_waits_for
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, CODE_STORAGE, LINKS, Status
from store.apply cimport put_without_event
from store.lookup cimport find_key, find_locked, get_job, get_value
from store.notify cimport commit_and_unlock
from store.settlement_log cimport SettlementLog, SettlementLogs, replay
from store.store cimport (
    RELEASE_MARKER_BYTES, RELEASE_MARKER_PREFIX, CallGuard, Cursor, IdSet, Store, decode_row, encode_release_marker,
    reset_thread_batch, slice_of, thread_finished_jobs,
)

cdef enum:
    # Dependents per write; a finished job without any counts as one. Job locks and the write turn are released between
    # writes.
    RELEASE_BATCH_JOBS = 256


# Progress in releasing the dependents of one finished job.
cdef struct PendingRelease:
    string job_id
    string nonce  # value of the release marker; differs each time the job finishes
    List[string] dependents  # to process in the current write
    string last_dependent  # the last one processed
    string logged_by  # a dependent that has the job in its settlement log; empty if none
    bint has_more


cdef inline void release_dependents(Store* store, int64_t now_us) noexcept nogil:
    """Release the dependents of the jobs that this thread has just finished, cascading to jobs that die as a result.

    The caller must hold its write turn and no job locks. Errors are ignored, because the release markers remain on
    disk.
    """
    if not thread_finished_jobs().is_empty():
        _release_all(store, now_us, True)


cdef inline Status resume_pending_releases(Store* store, int64_t now_us) noexcept nogil:
    """Process the release markers on disk. Runs without a write turn.

    Returns an error if they cannot all be read, after processing those that can.
    """
    cdef Status status = _read_markers(store, thread_finished_jobs())
    _release_all(store, now_us, False)
    return status


cdef inline bint is_retained(const Slice& marker_value) noexcept nogil:
    """Whether a release marker holds a dependent's id rather than a nonce."""
    return marker_value.size() == JOB_ID_BYTES


cdef inline void _release_all(Store* store, int64_t now_us, bint has_turn) noexcept nogil:
    cdef IdSet* finished_ids = thread_finished_jobs()
    cdef PendingRelease partial  # a release that needs more than one write
    while not finished_ids.is_empty():
        if not _release_batch(store, finished_ids, &partial, now_us).ok():
            finished_ids.clear()
        elif has_turn and not finished_ids.is_empty():
            store.release_turn()  # let other writers run during a large fan-out
            store.reacquire_turn()


cdef inline Status _read_markers(Store* store, IdSet* finished_ids) noexcept nogil:
    """Collect the jobs that have a release marker, except those whose marker must still be retained."""
    cdef CallGuard guard
    cdef Cursor rows
    cdef IdSet dependents
    cdef IdSet logged_ids
    cdef char prefix = RELEASE_MARKER_PREFIX
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    rows.set_source(LINKS, NULL)
    rows.open(store, &prefix, 1)
    while rows.valid():
        if rows.key().size() == RELEASE_MARKER_BYTES:  # malformed keys are left to fsck
            if is_retained(rows.value()) and dependents.add(rows.value().data()):
                _collect_logged_ids(store, rows.value().data(), &logged_ids)
            if not is_retained(rows.value()) or logged_ids.add(rows.key().data() + 1):  # add() is true if absent
                finished_ids.add(rows.key().data() + 1)
        rows.next()
    return rows.status()


cdef inline void _collect_logged_ids(Store* store, const char* job_id, IdSet* out) noexcept nogil:
    """Add the dependencies in a job's settlement log. A failed read only causes their markers to be processed again."""
    cdef SettlementLog log
    cdef size_t i
    if _load_log(store, job_id, &log).ok():
        for i in range(log.size()):
            out.add(log.id_at(i))


cdef inline Status _load_log(Store* store, const char* job_id, SettlementLog* out) noexcept nogil:
    """Read a job's stored record and settlement log. Returns CODE_NOT_FOUND unless the job is pending."""
    cdef char[KEY_BYTES] key
    cdef Row row
    cdef Status status = find_key(store, NULL, job_id, key)
    if status.ok():
        status = get_job(store, key, &row)
    if status.ok():
        status = out.load(store, row, NULL)
    return status


cdef inline Status _release_batch(
    Store* store, IdSet* finished_ids, PendingRelease* partial, int64_t now_us
) noexcept nogil:
    """Process as many finished jobs as fit in one write, so that a large fan-in does not cost one fsync per job.

    Jobs are processed in id order, including those that die in the cascade. Any job that sorts after one of those is
    put back for the next batch.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[PendingRelease] releases
    cdef List[JobId] lock_ids
    cdef List[Outcome] no_updates
    cdef PendingChanges pending
    cdef SettlementLogs logs
    cdef MutexLock lock
    cdef size_t i
    cdef size_t j
    cdef Status status = guard.enter(store)
    if status.ok():
        status = _read_batch(store, finished_ids, partial, &releases)
    if not status.ok():
        return status
    pending.updated = &no_updates
    for i in range(releases.size()):
        lock_ids.add()[0] = JobId(releases.at(i).job_id.data())
        for j in range(releases.at(i).dependents.size()):
            lock_ids.add()[0] = JobId(releases.at(i).dependents.at(j).data())
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, lock_ids.items())
    lock.unlock()
    for i in range(releases.size()):
        if finished_ids.has_id_at_or_before(releases.at(i).job_id.data()):
            finished_ids.add(releases.at(i).job_id.data())
        elif status.ok():
            status = _release_dependents_of(store, releases.at(i), now_us, batch, &pending, &logs)
            if releases.at(i).has_more:
                partial[0] = releases.at(i)[0]
                finished_ids.add(partial.job_id.data())
    return commit_and_unlock(store, batch, &lock_ids, &pending.side_effects, status)


cdef inline Status _read_batch(
    Store* store, IdSet* finished_ids, PendingRelease* partial, List[PendingRelease]* out
) noexcept nogil:
    """Pop one batch of finished jobs from the set, and read the dependents of each.

    The nonce is read before the dependents. While it is unchanged, any dependent added later has already seen the job
    finished and needs no release.
    """
    cdef char[JOB_ID_BYTES] job_id
    cdef size_t capacity = RELEASE_BATCH_JOBS
    cdef PendingRelease* release
    cdef Status status
    while status.ok() and capacity > 0 and not finished_ids.is_empty():
        finished_ids.pop_first(job_id)
        release = out.add()
        assign_bytes(&release.job_id, job_id, JOB_ID_BYTES)
        status = _read_nonce(store, job_id, &release.nonce)
        if status.code == CODE_NOT_FOUND:
            out.remove_last()  # another thread completed the release
            status = Status()
            continue
        if release.job_id == partial.job_id and release.nonce == partial.nonce:
            release.last_dependent = partial.last_dependent
            release.logged_by = partial.logged_by
        if status.ok():
            status = read_dependents(
                store, job_id,
                release.last_dependent.data() if release.last_dependent.size() > 0 else <const char*>NULL, capacity,
                &release.dependents
            )
        release.has_more = release.dependents.size() == capacity
        capacity -= max(release.dependents.size(), <size_t>1)
    return status


cdef inline Status _read_nonce(Store* store, const char* job_id, string* out) noexcept nogil:
    cdef char[RELEASE_MARKER_BYTES] marker_key
    cdef PinnableSlice stored_nonce
    cdef Status status
    encode_release_marker(marker_key, job_id)
    status = get_value(store, LINKS, Slice(marker_key, RELEASE_MARKER_BYTES), &stored_nonce)
    if status.ok():
        assign_bytes(out, stored_nonce.data(), stored_nonce.size())
    return status


cdef inline Status _release_dependents_of(
    Store* store, PendingRelease* release, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    SettlementLogs* logs
) noexcept nogil:
    """Process one page of a finished job's dependents, and delete or retain its marker after the last page.

    Requires the locks of the finished job and of those dependents.
    """
    cdef char[RELEASE_MARKER_BYTES] marker_key
    cdef string stored_nonce
    cdef Row finished_row
    cdef size_t i
    cdef Status status = _read_nonce(store, release.job_id.data(), &stored_nonce)
    if status.code == CODE_NOT_FOUND:
        release.has_more = False  # another thread completed the release
        return Status()
    if status.ok() and stored_nonce != release.nonce:
        release.has_more = True  # retried and finished again: restart from the first dependent
        return status
    if status.ok():
        status = find_locked(store, NULL, release.job_id.data(), NULL, COMPLETED, &finished_row)
    if status.code == CODE_STORAGE:
        return status
    if not status.ok() and status.code != CODE_NOT_FOUND:
        release.has_more = False  # skip the corrupt job so that it does not block other releases
        return Status()
    if status.ok():  # otherwise the job was purged, possibly while a dependent was being retried
        finished_row = pending.latest(finished_row)
        if release.dependents.size() > 0:
            _restore_has_dependents(store, finished_row, batch, pending)
        if key_state(finished_row.key()) == PENDING or key_state(finished_row.key()) == LEASED:
            release.has_more = False  # the job was retried
            release.dependents.clear()
    status = Status()
    for i in range(release.dependents.size()):
        if status.ok():
            status = _release_one(
                store, release, finished_row, release.dependents.at(i).data(), now_us, batch, pending, logs
            )
            release.last_dependent = release.dependents.at(i)[0]
    if release.has_more:
        return status
    encode_release_marker(marker_key, release.job_id.data())
    if release.logged_by.size() > 0:
        batch.Put(store.database.family(LINKS), Slice(marker_key, RELEASE_MARKER_BYTES), slice_of(release.logged_by))
    else:
        batch.Delete(store.database.family(LINKS), Slice(marker_key, RELEASE_MARKER_BYTES))
    return status


cdef inline void _restore_has_dependents(
    Store* store, const Row& row, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Set `has_dependents` if it is missing. fsck requests this repair by writing a release marker."""
    cdef RecordView job
    if decode_row(row.key(), row.value(), &job).ok() and job.has_dependents < 0 and set_has_dependents(&job) == APPLIED:
        put_without_event(store, row, &job, batch, pending.side_effects.add())


cdef inline Status _release_one(
    Store* store, PendingRelease* release, const Row& finished_row, const char* job_id, int64_t now_us,
    WriteBatch* batch, PendingChanges* pending, SettlementLogs* logs
) noexcept nogil:
    """Update one dependent if it is blocked on the finished job. A null `finished_row` means that job was purged."""
    cdef const char* finished_id = release.job_id.data()
    cdef SettlementLog* log = logs.of(job_id)
    cdef Row row
    cdef RecordView job
    cdef string remaining_ids
    cdef size_t offset
    cdef Status status
    if log.row().is_null():
        status = _load_log(store, job_id, log)
    if status.ok():
        row = pending.latest(log.row())
        if row.key() != log.row().key():  # compares addresses: this batch has rewritten the record
            status = log.load(store, row, NULL)
    if not status.ok():
        return status if status.code == CODE_STORAGE else Status()
    if key_state(row.key()) != PENDING:
        return status
    # Only completions are logged. A dead job can be retried, after which its marker could not redo the release.
    if log.contains(finished_id) or (
        not finished_row.is_null()
        and key_state(finished_row.key()) == COMPLETED
        and log.append(store, finished_id, now_us, batch)
    ):
        assign_bytes(&release.logged_by, job_id, JOB_ID_BYTES)
        return status
    row = replay(log)
    if not decode_row(row.key(), row.value(), &job).ok():
        return status
    offset = offset_of_id(finished_id, job.waits_for)
    if offset == job.waits_for.size:
        return Status()
    if not finished_row.is_null():
        if not resolve_dependency(store, row, &job, finished_row, now_us, batch, pending.side_effects.add()).ok():
            pending.side_effects.remove_last()
        return Status()
    assign_bytes(&remaining_ids, job.waits_for.data, offset)
    append_bytes(&remaining_ids, job.waits_for.data + offset + JOB_ID_BYTES, job.waits_for.size - offset - JOB_ID_BYTES)
    set_waits_for(&job, id_list_of(remaining_ids), job.held_not_before)
    put_without_event(store, row, &job, batch, pending.side_effects.add())
    return Status()
