"""Archives and purges finished jobs, by age (retention) or on request.

A retention pass stays out of the way of leases: it reads a bounded number of finished jobs, resuming where the last
pass stopped, and holds job locks for one write at a time. Rows of one state and priority are sorted by created_at, and
a job finishes after it is created, so the scan leaves each priority at the first job that is too recent.
Enqueues that outpace a pass are throttled (see enqueue_throttle.hpp).
"""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, ReleasedJobs, append_bytes, assign_bytes, lock_id_of
from ops.dependencies cimport delete_links
from ops.kept_jobs cimport KnownDependents, begin_batch, is_needed_dead, must_keep
from ops.unique cimport encode_unique_row
from record.keys cimport (
    COMPLETED, DEAD, JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, SCOPE_BYTES, STATE_PREFIX_BYTES, key_created_at_us, key_state,
    state_prefix,
)
from record.record cimport (
    Bytes, NewEvent, RecordView, Row, archived_row_of, encode_row, equal, finished_at_us, has_external_result, is_nil,
    nil, row_of, text,
)
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    ARCHIVE, CODE_AWAITED, CODE_INVALID_TRANSITION, CODE_NOT_FOUND, CODE_STORAGE, IDEMPOTENCY, IDS, JOBS, LINKS,
    PAYLOADS, RESULTS, UNIQUE, ColumnFamily, Status, status_of, status_rejected,
)
from store.apply cimport delete_expiry
from store.lease_order cimport cached_scopes
from store.lookup cimport find_locked, find_row, get_value, is_unchanged
from store.meta cimport put_clock
from store.notify cimport commit_and_unlock
from store.receipts cimport ARCHIVE_RECEIPT, is_replay, put_receipt, replay
from store.store cimport (
    CallGuard, Cursor, Store, bytes_of, decode_row, put_release_marker, reset_thread_batch, slice_of, slice_of_bytes,
    thread_count_deltas, thread_finished_deltas,
)

cdef extern from "ops/archive.hpp" namespace "telha" nogil:
    const int64_t NEVER "telha::kNever"

    cdef cppclass RetentionScan:
        string resume_key
        bint begin_if_due(int64_t now_us) noexcept
        void observe_due(int64_t due_us) noexcept
        void notify_due(int64_t due_us) noexcept
        void end(int64_t age_us) noexcept
        void reset() noexcept

    cdef cppclass EnqueueThrottle:
        void grant(int64_t jobs) noexcept
        void admit(int64_t jobs) noexcept

    cdef cppclass Retention:
        Retention() noexcept
        RetentionScan live
        RetentionScan archived
        EnqueueThrottle throttle
        void end_pass(int64_t now_us) noexcept
        bint is_behind() noexcept
        double idle_secs() noexcept

    cdef cppclass DueJob:
        Row row
        RecordView job
        int64_t finished_us
        string idempotency_row

    int64_t add_saturating(int64_t at_us, int64_t duration_us) noexcept
    bint may_purge_sooner(const RecordView& job) noexcept

cdef extern from "ops/owned_rows.hpp" namespace "telha" nogil:
    cdef cppclass OwnedRows:
        Status stage_deletion(Store* store, WriteBatch* batch, const Row& job) noexcept

cdef enum:
    # Limits per write.
    RETENTION_BATCH_JOBS = 256
    RETENTION_BATCH_BYTES = 4_194_304
    # Limits per pass, applied separately to the live jobs and the archive.
    MAX_ROWS_READ = 20_000
    MAX_JOBS_CHANGED = 5_000
    # Allowance for created_at running ahead of the clock, which happens because each job gets a distinct value.
    CREATED_AHEAD_US = 1_000_000
    # A scan drops that allowance after this many jobs that are not due and did not finish before their created_at.
    # A job that did may then be purged up to a second late.
    MAX_ROWS_NOT_DUE = 256
    PRIORITY_PREFIX_BYTES = STATE_PREFIX_BYTES + 1


cdef enum RetentionAction:
    LEAVE_JOB
    ARCHIVE_JOB
    PURGE_JOB


cdef struct RetentionCounts:
    uint64_t archived
    uint64_t purged


cdef struct RetentionPass:
    ColumnFamily family
    RetentionScan* scan
    EnqueueThrottle* throttle
    int64_t now_us
    size_t rows_left
    size_t jobs_left
    RetentionCounts* counts


cdef inline Status apply_retention(
    Store* store, Retention* retention, int64_t now_us, RetentionCounts* counts
) noexcept nogil:
    """Run one bounded pass that archives and purges the finished jobs that are old enough.

    Then starts returning the disk space of deleted rows, whichever call has deleted them.
    """
    cdef CallGuard guard
    cdef MutexLock lock
    cdef int64_t live_us
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.reaper_mutex)
    live_us = _age_us(store, JOBS, True)
    if live_us < NEVER and retention.live.begin_if_due(now_us):
        status = _run_pass(store, retention, JOBS, live_us, now_us, counts)
    if status.ok() and _age_us(store, ARCHIVE, True) < NEVER and retention.archived.begin_if_due(now_us):
        status = _run_pass(store, retention, ARCHIVE, NEVER, now_us, counts)
    retention.end_pass(now_us)
    lock.unlock()
    store.reclaim_space()
    return status


cdef inline Status _run_pass(
    Store* store, Retention* retention, ColumnFamily family, int64_t age_us, int64_t now_us, RetentionCounts* counts
) noexcept nogil:
    """Continue the scan of one column family: each scope's Completed and Dead rows in JOBS, or all of ARCHIVE."""
    cdef List[string] scopes
    cdef char[STATE_PREFIX_BYTES] prefix
    cdef RetentionPass run
    cdef MutexLock lock
    cdef size_t i
    cdef uint64_t archived_before = counts.archived
    cdef Status status
    run.family = family
    run.scan = &retention.live if family == JOBS else &retention.archived
    run.throttle = &retention.throttle
    run.now_us = now_us
    run.rows_left = MAX_ROWS_READ
    run.jobs_left = MAX_JOBS_CHANGED
    run.counts = counts
    if family == ARCHIVE:
        status = _scan_prefix(store, &run, NULL, 0)
    else:
        lock = MutexLock(store.mutex)
        status = cached_scopes(store, &scopes)
        lock.unlock()
    for i in range(2 * scopes.size()):
        state_prefix(prefix, scopes.at(i // 2).data(), COMPLETED if i % 2 == 0 else DEAD)
        if status.ok() and run.rows_left > 0 and run.jobs_left > 0 and _enter_prefix(&run, prefix):
            run.rows_left -= 1
            status = _scan_prefix(store, &run, prefix, STATE_PREFIX_BYTES)
    if counts.archived > archived_before:
        retention.archived.notify_due(0)  # the next archive round computes the real due times
    if not status.ok():
        run.scan.reset()
    elif run.rows_left > 0 and run.jobs_left > 0:
        run.scan.end(age_us)
    return status


cdef inline bint _enter_prefix(RetentionPass* run, const char* prefix) noexcept nogil:
    """Advance the resume key to at least `prefix`. Returns False if this round is already past that prefix."""
    cdef int comparison
    if run.scan.resume_key.size() >= STATE_PREFIX_BYTES:
        comparison = memcmp(run.scan.resume_key.data(), prefix, STATE_PREFIX_BYTES)
        if comparison > 0:
            return False
        if comparison == 0:
            return True
    assign_bytes(&run.scan.resume_key, prefix, STATE_PREFIX_BYTES)
    return True


cdef inline Status _scan_prefix(Store* store, RetentionPass* run, const char* prefix, size_t size) noexcept nogil:
    """Scan without job locks, then lock the due jobs. Only those that another call has locked meanwhile are reread."""
    cdef List[DueJob] due
    cdef List[JobId] ids
    cdef ReleasedJobs released
    cdef MutexLock lock
    cdef bint is_exhausted = False
    cdef Status status
    while status.ok() and not is_exhausted and run.rows_left > 0 and run.jobs_left > 0:
        due.clear()
        ids.clear()
        lock = MutexLock(store.mutex)
        store.locks.begin_recording(&released)
        lock.unlock()
        status = _read_due(store, run, prefix, size, &due, &ids, &is_exhausted)
        lock = MutexLock(store.mutex)
        if status.ok() and due.size() > 0:
            store.locks.acquire_all(lock, ids.items())
        store.locks.end_recording()
        lock.unlock()
        if status.ok() and due.size() > 0:
            status = _process_batch(store, run, &due, &ids, &released)
            run.throttle.grant(_enqueues_allowed(store, due.size()))
    return status


cdef inline size_t _enqueues_allowed(Store* store, size_t jobs_changed) noexcept nogil:
    """Allow two new jobs for every three removed. A job that is archived and later purged is changed twice."""
    if _archive_age_us(store, JOBS) < _purge_age_us(store, True) < NEVER:
        return (jobs_changed + 2) // 3
    return (2 * jobs_changed + 2) // 3


cdef inline Status _read_due(
    Store* store, RetentionPass* run, const char* prefix, size_t size, List[DueJob]* due, List[JobId]* lock_ids,
    bint* is_exhausted
) noexcept nogil:
    """Collect due jobs until the batch is full, the pass reaches a limit or the prefix is exhausted."""
    cdef Cursor cursor
    cdef char[KEY_BYTES] last
    cdef DueJob* due_job
    cdef KnownDependents dependents
    cdef RetentionAction action
    cdef bint has_last = False
    cdef size_t total_bytes = 0, rows_not_due = 0
    cursor.set_source(run.family, NULL)
    cursor.open_at(store, prefix, size, run.scan.resume_key.data(), run.scan.resume_key.size())
    if cursor.valid():
        begin_batch(store, &dependents)
    while cursor.valid():
        if run.rows_left == 0 or run.jobs_left == 0:
            break
        if due.size() == RETENTION_BATCH_JOBS or total_bytes > RETENTION_BATCH_BYTES:
            break
        run.rows_left -= 1
        if cursor.key().size() != KEY_BYTES:  # malformed keys and records are left to fsck
            cursor.next()
            continue
        memcpy(last, cursor.key().data(), KEY_BYTES)
        has_last = True
        if not _can_be_due(store, run, last, CREATED_AHEAD_US if rows_not_due < MAX_ROWS_NOT_DUE else 0):
            rows_not_due = 0
            if not cursor.skip_prefix(last, PRIORITY_PREFIX_BYTES):
                is_exhausted[0] = True
                break
            continue
        due_job = due.add()
        action = LEAVE_JOB
        if _load(run, last, bytes_of(cursor.value()), due_job):
            action = _action_for(store, run, due_job, &dependents)
        if action != LEAVE_JOB:
            run.jobs_left -= 1
            total_bytes += cursor.value().size()
            lock_ids.add()[0] = JobId(last + JOB_ID_AT)
            if not is_nil(due_job.job.idempotency_key) and action == PURGE_JOB:
                _encode_idempotency_row(last, &due_job.job, &due_job.idempotency_row)
                lock_ids.add()[0] = lock_id_of(due_job.idempotency_row)
        else:
            rows_not_due += <uint64_t>due_job.finished_us >= key_created_at_us(last)
            due.remove_last()
        cursor.next()
    is_exhausted[0] = is_exhausted[0] or not cursor.valid()
    if has_last:  # if the pass ends here, the next one repeats any skip after `last`
        assign_bytes(&run.scan.resume_key, last, KEY_BYTES)
        append_bytes(&run.scan.resume_key, b"\0", 1)  # immediate successor
    return cursor.status()


cdef inline int64_t _archive_age_us(Store* store, ColumnFamily family) noexcept nogil:
    """The age at which a job in this column family is archived, or NEVER."""
    cdef int64_t age_us = store.job_settings.get().archive_after_us
    return age_us if family == JOBS and age_us > 0 else NEVER


cdef inline int64_t _purge_age_us(Store* store, bint is_sooner) noexcept nogil:
    """The age at which a job is purged, or NEVER. `is_sooner` says whether purge_completed_after_secs covers it."""
    cdef int64_t age_us = store.job_settings.get().purge_after_us
    if is_sooner and store.job_settings.get().purge_completed_after_us > 0:
        return store.job_settings.get().purge_completed_after_us
    return age_us if age_us > 0 else NEVER


cdef inline int64_t _age_us(Store* store, ColumnFamily family, bint is_sooner) noexcept nogil:
    """The age at which a job in this column family is archived or purged, or NEVER."""
    return min(_archive_age_us(store, family), _purge_age_us(store, is_sooner))


cdef inline bint _is_sooner(Store* store, const DueJob* due) noexcept nogil:
    return store.job_settings.get().purge_completed_after_us > 0 and may_purge_sooner(due.job)


cdef inline bint _can_be_due(Store* store, RetentionPass* run, const char* key, int64_t ahead_us) noexcept nogil:
    """Whether created_at allows the job to be due. If not, no later job of the same priority is due either."""
    cdef int64_t created_at = <int64_t>min(key_created_at_us(key), <uint64_t>NEVER)
    cdef int64_t age_us = _age_us(store, run.family, key_state(key) == COMPLETED)
    cdef int64_t due_us = add_saturating(max(created_at - ahead_us, 0), age_us)
    if due_us > run.now_us:
        run.scan.observe_due(due_us)
    return due_us <= run.now_us


cdef inline bint _load(RetentionPass* run, const char* key, Bytes value, DueJob* out) noexcept nogil:
    """Copy and decode a scanned row. Returns False if it is malformed."""
    out.row = archived_row_of(key, value) if run.family == ARCHIVE else row_of(key, value)
    if not decode_row(out.row.key(), out.row.value(), &out.job).ok():
        return False
    out.finished_us = finished_at_us(out.job)
    return True


cdef inline bint _has_reached(const DueJob* due, int64_t age_us, int64_t now_us) noexcept nogil:
    return age_us < NEVER and add_saturating(due.finished_us, age_us) <= now_us  # a clock can reach NEVER


cdef inline RetentionAction _action_for(
    Store* store, RetentionPass* run, const DueJob* due, KnownDependents* dependents
) noexcept nogil:
    """Decide what to do with a finished job now. If it is to be left, record when to check again."""
    cdef int64_t archive_age_us = _archive_age_us(store, run.family)
    cdef int64_t purge_age_us = _purge_age_us(store, _is_sooner(store, due))
    if _has_reached(due, purge_age_us, run.now_us) and not must_keep(store, due.row, &due.job, run.now_us, dependents):
        return PURGE_JOB
    if _has_reached(due, archive_age_us, run.now_us):
        return ARCHIVE_JOB
    # A job that is kept is checked again in the next round.
    run.scan.observe_due(max(add_saturating(due.finished_us, min(archive_age_us, purge_age_us)), run.now_us))
    return LEAVE_JOB


cdef inline Status _process_batch(
    Store* store, RetentionPass* run, List[DueJob]* due, List[JobId]* lock_ids, ReleasedJobs* released
) noexcept nogil:
    """Archive or purge the locked jobs that are still due, and unlock them."""
    cdef List[Outcome] no_outcomes
    cdef WriteBatch* batch = reset_thread_batch()
    cdef RetentionCounts batch_counts
    cdef KnownDependents dependents
    cdef OwnedRows owned
    cdef MutexLock clock_lock
    cdef size_t i
    cdef Status status
    batch_counts.archived = batch_counts.purged = 0
    begin_batch(store, &dependents)  # a new dependent must lock its dependencies, so none can appear from here on
    for i in range(due.size()):
        if status.ok():
            status = _process_one(store, run, due.at(i), released, batch, &owned, &dependents, &batch_counts)
    if batch_counts.purged > 0:
        put_clock(store, batch, &clock_lock, 0)
    status = commit_and_unlock(store, batch, lock_ids, &no_outcomes, status)
    if status.ok():
        run.counts.archived += batch_counts.archived
        run.counts.purged += batch_counts.purged
    return status


cdef inline Status _process_one(
    Store* store, RetentionPass* run, DueJob* due, ReleasedJobs* released, WriteBatch* batch, OwnedRows* owned,
    KnownDependents* dependents, RetentionCounts* batch_counts
) noexcept nogil:
    cdef RetentionAction action
    cdef PinnableSlice value
    cdef Status status
    if released.contains(JobId(due.row.job_id())):
        status = get_value(store, run.family, Slice(due.row.key(), KEY_BYTES), &value)
        if not status.ok():
            return Status() if status.code == CODE_NOT_FOUND else status  # not found: moved or deleted meanwhile
        if not _load(run, due.row.key(), bytes_of(value), due):
            return Status()
    action = _action_for(store, run, due, dependents)
    if action == LEAVE_JOB:
        return Status()
    if action == ARCHIVE_JOB:
        batch_counts.archived += 1
        _put_archived(store, batch, due.row, &due.job)
        return Status()
    # The idempotency key is locked only if the job was already purgeable when scanned.
    if due.idempotency_row.size() > 0 or is_nil(due.job.idempotency_key):
        batch_counts.purged += 1
        return _delete_job(store, batch, owned, due.row, &due.job, &due.idempotency_row)
    run.scan.observe_due(run.now_us)  # dependents are not locked, and one has changed; check again next round
    return Status()


# Archiving and purging on request, regardless of age.


cdef struct JobRef:
    const char* job_id
    const Row* expected_row  # if not NULL, the job must still match this row


cdef struct ArchiveRequest:
    bint is_purge
    Bytes detail  # the actor to record in the event trail; nil adds no event
    int64_t now_us


cdef inline Status archive_or_purge(
    Store* store, Retention* retention, const char* scope, const JobRef* jobs, size_t n, const ArchiveRequest* request,
    List[Outcome]* out
) noexcept nogil:
    """Archive or purge `n` finished jobs of a scope (NULL: any) in one write, with one outcome per job.

    An outcome holds the archived row, or the last row of a purged job. Its status is CODE_NOT_FOUND if the job no
    longer matches `expected_row`.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] ids
    cdef List[Outcome] no_outcomes
    cdef List[string] idempotency_rows
    cdef OwnedRows owned
    cdef MutexLock lock
    cdef MutexLock clock_lock
    cdef size_t i
    cdef bint has_duplicates
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        return replay(ARCHIVE_RECEIPT, n, out)
    store.advance_time(request.now_us)
    idempotency_rows.resize(n)
    out.resize(n)
    for i in range(n):
        ids.add()[0] = JobId(jobs[i].job_id)
        if request.is_purge and status.ok():
            status = _find_idempotency_row(store, scope, jobs[i].job_id, idempotency_rows.at(i))
        if idempotency_rows.at(i).size() > 0:
            ids.add()[0] = lock_id_of(idempotency_rows.at(i)[0])
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    has_duplicates = store.locks.acquire_all(lock, ids.items()) < ids.size()
    lock.unlock()
    for i in range(n):
        if has_duplicates and _copy_duplicate_outcome(jobs, i, out):
            continue
        if status.ok():
            status = _archive_or_purge_one(
                store, scope, &jobs[i], request, idempotency_rows.at(i), batch, &owned, out.at(i)
            )
    if request.is_purge and batch.Count() > 0:
        put_clock(store, batch, &clock_lock, 0)
    if status.ok() and batch.Count() > 0:
        put_receipt(store, batch, ARCHIVE_RECEIPT, out, NULL)
    status = commit_and_unlock(store, batch, &ids, &no_outcomes, status)
    retention.archived.notify_due(0)
    return status


cdef inline bint _copy_duplicate_outcome(const JobRef* jobs, size_t i, List[Outcome]* out) noexcept nogil:
    """If job `i` appears earlier in the request, copy that outcome and return True."""
    cdef size_t j
    for j in range(i):
        if memcmp(jobs[j].job_id, jobs[i].job_id, JOB_ID_BYTES) == 0:
            out.at(i).status = out.at(j).status
            out.at(i).row = out.at(j).row
            return True
    return False


cdef inline Status _find_idempotency_row(
    Store* store, const char* scope, const char* job_id, string* row_key
) noexcept nogil:
    """Find the key of a job's idempotency row. The key is immutable, so the job need not be locked.

    Returns only storage errors. `_archive_or_purge_one` reports the others.
    """
    cdef Row row
    cdef RecordView job
    cdef Status status = find_row(store, scope, job_id, &row)
    if status.ok() and decode_row(row.key(), row.value(), &job).ok():
        _encode_idempotency_row(row.key(), &job, row_key)
    return status if status.code == CODE_STORAGE else Status()


cdef inline Status _archive_or_purge_one(
    Store* store, const char* scope, const JobRef* job_ref, const ArchiveRequest* request, const string* row_key,
    WriteBatch* batch, OwnedRows* owned, Outcome* out
) noexcept nogil:
    """Archive or purge one locked job. Per-job errors go in `out.status`; only storage errors are returned."""
    cdef RecordView job
    cdef NewEvent event
    cdef Row row
    out.status = find_locked(store, scope, job_ref.job_id, NULL, COMPLETED, &out.row)
    if out.status.ok() and job_ref.expected_row != NULL and not is_unchanged(out.row, job_ref.expected_row[0]):
        out.status = status_of(CODE_NOT_FOUND)
    if out.status.ok():
        out.status = decode_row(out.row.key(), out.row.value(), &job)
    if out.status.ok() and not _is_finished(out.row):
        out.status = status_rejected(CODE_INVALID_TRANSITION, 0, key_state(out.row.key()))
    if not out.status.ok():
        return out.status if out.status.code == CODE_STORAGE else Status()
    if request.is_purge and is_needed_dead(store, &job, counts_guards=False):
        out.status = status_of(CODE_AWAITED)
        return Status()
    if request.is_purge:
        return _delete_job(store, batch, owned, out.row, &job, row_key)
    if not out.row.is_archived():
        row = out.row  # `job` points into out.row
        if not is_nil(request.detail):
            event.at = request.now_us
            event.transition = text(b"archived")
            event.detail = request.detail
            event.prefix = event.suffix = nil()
            row = encode_row(row.key(), job, &event)
        _put_archived(store, batch, row, &job)
        out.row = archived_row_of(row.key(), row.value())
    return Status()


# Staging the rows of archived and purged jobs. Requires the job's lock.


cdef inline bint _is_finished(const Row& row) noexcept nogil:
    return key_state(row.key()) == COMPLETED or key_state(row.key()) == DEAD


cdef inline void _encode_idempotency_row(const char* key, const RecordView* job, string* row_key) noexcept nogil:
    """Encode the key of the job's idempotency row, if it has an idempotency key."""
    if not is_nil(job.idempotency_key):
        assign_bytes(row_key, key, SCOPE_BYTES)
        append_bytes(row_key, job.idempotency_key.data, job.idempotency_key.size)


cdef inline void _put_archived(Store* store, WriteBatch* batch, const Row& row, const RecordView* job) noexcept nogil:
    """Stage the move of a job row into the archive. Its index, payload and result rows stay in place."""
    cdef Slice key = Slice(row.key(), KEY_BYTES)
    batch.Delete(store.database.family(JOBS), key)
    batch.Put(store.database.family(ARCHIVE), key, slice_of_bytes(row.value()))
    thread_count_deltas().decrement(row.key(), job.kind, key_state(row.key()))
    thread_finished_deltas().remove(row.key(), False, <uint64_t>finished_at_us(job[0]))
    thread_finished_deltas().add(row.key(), True, <uint64_t>finished_at_us(job[0]))


cdef inline Status _delete_job(
    Store* store, WriteBatch* batch, OwnedRows* owned, const Row& row, const RecordView* job, const string* row_key
) noexcept nogil:
    """Stage the deletion of a job and all its rows. A non-empty `row_key` is its idempotency row and must be locked.

    The caller must also call `put_clock`, because this may delete the id row that records the newest created_at.
    """
    cdef PinnableSlice owner
    cdef Slice job_id = Slice(row.job_id(), JOB_ID_BYTES)
    cdef Status status = owned.stage_deletion(store, batch, row)
    if not status.ok():
        return status
    batch.Delete(store.database.family(ARCHIVE if row.is_archived() else JOBS), Slice(row.key(), KEY_BYTES))
    if not row.is_archived():
        thread_count_deltas().decrement(row.key(), job.kind, key_state(row.key()))
    thread_finished_deltas().remove(row.key(), row.is_archived(), <uint64_t>finished_at_us(job[0]))
    batch.Delete(store.database.family(IDS), job_id)
    if not is_nil(job.depends_on):
        delete_links(store, batch, job)
    if job.has_dependents >= 0 and job.state == DEAD:
        # Without the marker, a dependent that is being retried concurrently would stay blocked forever.
        put_release_marker(batch, store.database.family(LINKS), row.job_id(), store.random())
    if is_nil(job.payload):
        batch.Delete(store.database.family(PAYLOADS), job_id)
    if has_external_result(job[0]):
        batch.Delete(store.database.family(RESULTS), job_id)
    if job.expires_at >= 0:
        delete_expiry(store, batch, job.expires_at, row.job_id())
    if not is_nil(job.unique_key):
        status = _delete_unique_row(store, batch, row, job)
    if row_key.size() == 0 or not status.ok():
        return status
    status = get_value(store, IDEMPOTENCY, slice_of(row_key[0]), &owner)
    if status.ok() and equal(bytes_of(owner), bytes_of(job_id)):
        batch.Delete(store.database.family(IDEMPOTENCY), slice_of(row_key[0]))
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status _delete_unique_row(
    Store* store, WriteBatch* batch, const Row& row, const RecordView* job
) noexcept nogil:
    """Stage the deletion of the job's unique row, unless a newer job owns it.

    The key needs no lock, because a job that takes it over must first lock this job.
    """
    cdef PinnableSlice owner
    cdef string row_key
    cdef Status status
    encode_unique_row(row.key(), job.unique_key, &row_key)
    status = get_value(store, UNIQUE, slice_of(row_key), &owner)
    if status.ok() and equal(bytes_of(owner), bytes_of(Slice(row.job_id(), JOB_ID_BYTES))):
        batch.Delete(store.database.family(UNIQUE), slice_of(row_key))
    return Status() if status.code == CODE_NOT_FOUND else status
