"""Archives and purges finished jobs, by age (retention) or on request.

A pass reads rows of finished jobs only, from where the last one stopped, and so many at most; so nothing of it costs a
lease anything. A job is not older than its created_at, by which the rows of one state and priority are ordered, so of
each it reads the first few. Claims are held for one write.
"""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, append_bytes, assign_bytes, lock_id_of
from ops.dependencies cimport delete_links, is_awaited
from ops.unique cimport encode_unique_row
from record.keys cimport (
    COMPLETED, DEAD, JOB_ID_AT, JOB_ID_BYTES, KEY_BYTES, SCOPE_BYTES, STATE_PREFIX_BYTES, key_created_at_us, key_state,
    state_prefix,
)
from record.record cimport (
    Bytes, NewEvent, RecordView, Row, archived_row_of, encode_row, equal, has_external_result, is_nil, kind_of, nil,
    row_of, text,
)
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    ARCHIVE, CODE_AWAITED, CODE_INVALID_TRANSITION, CODE_NOT_FOUND, CODE_STORAGE, IDEMPOTENCY, IDS, JOBS, LINKS,
    PAYLOADS, RESULTS, UNIQUE, ColumnFamily, Status, status_of, status_rejected,
)
from store.apply cimport delete_expiry
from store.lease_order cimport cached_scopes, decode_at
from store.lookup cimport find_locked, find_row, get_value, is_unchanged
from store.meta cimport put_clock
from store.notify cimport commit_and_unlock
from store.store cimport (
    CallGuard, Cursor, Store, bytes_of, decode_row, put_release_marker, reset_thread_batch, slice_of, slice_of_bytes,
    thread_count_deltas,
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

    cdef cppclass Retention:
        Retention() noexcept
        RetentionScan live
        RetentionScan archived

    cdef cppclass DueJob:
        string key
        string idempotency_row

    int64_t finished_at_us(const RecordView& job) noexcept
    int64_t add_saturating(int64_t at_us, int64_t span_us) noexcept

cdef enum:
    # Jobs, and bytes of their rows, per write.
    RETENTION_BATCH_JOBS = 256
    RETENTION_BATCH_BYTES = 4_194_304
    # What one pass does at most in the live jobs, and again in the archive.
    MAX_ROWS_READ = 20_000
    MAX_JOBS_CHANGED = 5_000
    # Jobs that come in one microsecond are given later ones as their created_at, so that each has its own.
    CREATED_AHEAD_US = 1_000_000
    PRIORITY_PREFIX_BYTES = STATE_PREFIX_BYTES + 1


cdef struct RetentionCounts:
    uint64_t archived
    uint64_t purged


cdef struct RetentionPass:
    ColumnFamily family
    RetentionScan* scan
    int64_t now_us
    size_t rows_left
    size_t jobs_left
    RetentionCounts* counts


cdef inline Status apply_retention(
    Store* store, Retention* retention, int64_t now_us, RetentionCounts* counts
) noexcept nogil:
    """Archive and purge finished jobs that are old enough, up to the bounds of a pass."""
    cdef CallGuard guard
    cdef MutexLock lock
    cdef int64_t archive_us = store.settings.archive_after_us
    cdef int64_t purge_us = store.settings.purge_after_us
    cdef Status status
    if archive_us == 0 and purge_us == 0:
        return status
    status = guard.enter(store)
    if not status.ok():
        return status
    lock = MutexLock(store.reaper_mutex)
    if retention.live.begin_if_due(now_us):
        status = _run_pass(store, retention, JOBS, archive_us if archive_us > 0 else purge_us, now_us, counts)
    if status.ok() and purge_us > 0 and retention.archived.begin_if_due(now_us):
        status = _run_pass(store, retention, ARCHIVE, NEVER, now_us, counts)
    lock.unlock()
    return status


cdef inline Status _run_pass(
    Store* store, Retention* retention, ColumnFamily family, int64_t age_us, int64_t now_us, RetentionCounts* counts
) noexcept nogil:
    """A piece of the walk over one family: the bands of finished jobs, scope by scope, or all of the archive."""
    cdef List[string] scopes
    cdef char[STATE_PREFIX_BYTES] band
    cdef RetentionPass piece
    cdef MutexLock lock
    cdef size_t i
    cdef uint64_t archived_before = counts.archived
    cdef Status status
    piece.family = family
    piece.scan = &retention.live if family == JOBS else &retention.archived
    piece.now_us = now_us
    piece.rows_left = MAX_ROWS_READ
    piece.jobs_left = MAX_JOBS_CHANGED
    piece.counts = counts
    if family == ARCHIVE:
        status = _scan_prefix(store, &piece, NULL, 0)
    else:
        lock = MutexLock(store.mutex)
        status = cached_scopes(store, &scopes)
        lock.unlock()
    for i in range(2 * scopes.size()):
        state_prefix(band, scopes.at(i // 2).data(), COMPLETED if i % 2 == 0 else DEAD)
        if status.ok() and piece.rows_left > 0 and piece.jobs_left > 0 and _enter_prefix(&piece, band):
            piece.rows_left -= 1
            status = _scan_prefix(store, &piece, band, STATE_PREFIX_BYTES)
    if counts.archived > archived_before:
        retention.archived.notify_due(0)  # when they are due there, its next round will see
    if not status.ok():
        piece.scan.reset()
    elif piece.rows_left > 0 and piece.jobs_left > 0:
        piece.scan.end(age_us)
    return status


cdef inline bint _enter_prefix(RetentionPass* piece, const char* band) noexcept nogil:
    """Whether the round goes on in this band, or begins it; one that it has left behind is passed by."""
    cdef int compared
    if piece.scan.resume_key.size() >= STATE_PREFIX_BYTES:
        compared = memcmp(piece.scan.resume_key.data(), band, STATE_PREFIX_BYTES)
        if compared > 0:
            return False
        if compared == 0:
            return True
    assign_bytes(&piece.scan.resume_key, band, STATE_PREFIX_BYTES)
    return True


cdef inline Status _scan_prefix(Store* store, RetentionPass* piece, const char* band, size_t size) noexcept nogil:
    cdef List[DueJob] due
    cdef bint is_over = False
    cdef Status status
    while status.ok() and not is_over and piece.rows_left > 0 and piece.jobs_left > 0:
        due.clear()
        status = _read_due(store, piece, band, size, &due, &is_over)
        if status.ok() and due.size() > 0:
            status = _process_batch(store, piece, &due)
    return status


cdef inline Status _read_due(
    Store* store, RetentionPass* piece, const char* band, size_t size, List[DueJob]* due, bint* is_over
) noexcept nogil:
    """Read on until there are enough for one write, or the pass or the band is over."""
    cdef Cursor cursor
    cdef char[KEY_BYTES] last
    cdef RecordView job
    cdef DueJob* found
    cdef bint has_last = False
    cdef size_t bytes = 0
    cursor.set_source(piece.family, NULL)
    cursor.open_at(store, band, size, piece.scan.resume_key.data(), piece.scan.resume_key.size())
    while cursor.valid():
        if piece.rows_left == 0 or piece.jobs_left == 0:
            break
        if due.size() == RETENTION_BATCH_JOBS or bytes > RETENTION_BATCH_BYTES:
            break
        piece.rows_left -= 1
        if cursor.key().size() != KEY_BYTES:  # for a check to find, as a row that does not decode is
            cursor.next()
            continue
        memcpy(last, cursor.key().data(), KEY_BYTES)
        has_last = True
        if not _can_be_due(store, piece, last):
            if not cursor.skip_prefix(last, PRIORITY_PREFIX_BYTES):
                is_over[0] = True
                break
            continue
        if decode_at(&cursor, &job).ok():
            if _is_due(store, piece, &job):
                piece.jobs_left -= 1
                bytes += cursor.value().size()
                found = due.add()
                assign_bytes(&found.key, last, KEY_BYTES)
                if _should_purge(store, &job, piece.now_us):
                    _encode_idempotency_row(last, &job, &found.idempotency_row)
        cursor.next()
    is_over[0] = is_over[0] or not cursor.valid()
    if has_last:  # what was skipped behind it is met again, and skipped again, if the pass ends here
        assign_bytes(&piece.scan.resume_key, last, KEY_BYTES)
        append_bytes(&piece.scan.resume_key, b"\0", 1)  # the least key behind it
    return cursor.status()


cdef inline int64_t _age_us(Store* store, RetentionPass* piece) noexcept nogil:
    """The age at which something is done with a job of the family."""
    if piece.family == JOBS and store.settings.archive_after_us > 0:
        return store.settings.archive_after_us
    return store.settings.purge_after_us


cdef inline bint _can_be_due(Store* store, RetentionPass* piece, const char* key) noexcept nogil:
    """Whether a job may be old enough, by its created_at; if not, neither are those behind it in its priority."""
    cdef int64_t created_at = <int64_t>min(key_created_at_us(key), <uint64_t>NEVER)
    cdef int64_t due_us = add_saturating(max(created_at - CREATED_AHEAD_US, 0), _age_us(store, piece))
    if due_us > piece.now_us:
        piece.scan.observe_due(due_us)
    return due_us <= piece.now_us


cdef inline bint _should_purge(Store* store, const RecordView* job, int64_t now_us) noexcept nogil:
    """Whether a finished job is to be purged: a dead one is not while others wait for it."""
    cdef int64_t purge_us = store.settings.purge_after_us
    return (
        purge_us > 0
        and add_saturating(finished_at_us(job[0]), purge_us) <= now_us
        and not _has_blocked_dependents(store, job)
    )


cdef inline bint _is_due(Store* store, RetentionPass* piece, const RecordView* job) noexcept nogil:
    """Whether something is to be done with a finished job now; else the walk learns when."""
    cdef int64_t due_us = add_saturating(finished_at_us(job[0]), _age_us(store, piece))
    if due_us > piece.now_us:
        piece.scan.observe_due(due_us)
        return False
    if (piece.family == JOBS and store.settings.archive_after_us > 0) or _should_purge(store, job, piece.now_us):
        return True
    piece.scan.observe_due(piece.now_us)  # others wait for it: the next round asks whether they still do
    return False


cdef inline Status _process_batch(Store* store, RetentionPass* piece, List[DueJob]* due) noexcept nogil:
    """Archive or purge jobs that were met, as they are now: under their claims, each row is read again."""
    cdef List[JobId] ids
    cdef List[Outcome] unmoved
    cdef WriteBatch* batch = reset_thread_batch()
    cdef RetentionCounts done
    cdef MutexLock lock
    cdef size_t i
    cdef Status status
    done.archived = done.purged = 0
    for i in range(due.size()):
        ids.add()[0] = JobId(due.at(i).key.data() + JOB_ID_AT)
        if due.at(i).idempotency_row.size() > 0:
            ids.add()[0] = lock_id_of(due.at(i).idempotency_row)
    lock = MutexLock(store.mutex)
    store.locks.acquire_all(lock, ids.items())
    lock.unlock()
    for i in range(due.size()):
        if status.ok():
            status = _process_one(store, piece, due.at(i), batch, &done)
    if done.purged > 0:
        put_clock(store, batch)
    status = commit_and_unlock(store, batch, &ids, &unmoved, status)
    if status.ok():
        piece.counts.archived += done.archived
        piece.counts.purged += done.purged
    return status


cdef inline Status _process_one(
    Store* store, RetentionPass* piece, const DueJob* due, WriteBatch* batch, RetentionCounts* done
) noexcept nogil:
    cdef PinnableSlice value
    cdef RecordView job
    cdef Row row
    cdef Status status = get_value(store, piece.family, Slice(due.key.data(), KEY_BYTES), &value)
    if not status.ok():
        return Status() if status.code == CODE_NOT_FOUND else status  # it has moved on
    if piece.family == ARCHIVE:
        row = archived_row_of(due.key.data(), bytes_of(value))
    else:
        row = row_of(due.key.data(), bytes_of(value))
    if not decode_row(row.key(), row.value(), &job).ok() or not _is_due(store, piece, &job):
        return Status()
    if _should_purge(store, &job, piece.now_us):
        if due.idempotency_row.size() == 0 and not is_nil(job.idempotency_key):
            return Status()  # it was needed when it was met, so its key is not claimed
        done.purged += 1
        return _delete_job(store, batch, row, &job, &due.idempotency_row)
    done.archived += 1
    _put_archived(store, batch, row)
    return Status()


# Finished jobs that the caller names, archived or purged at whatever age. The pass that goes by age is ops/archive.pxd.


# Which job: any of that id, or only as it was seen.
cdef struct JobRef:
    const char* job_id
    const Row* expected_row  # or NULL


# What is asked of all.
cdef struct ArchiveRequest:
    bint is_purge
    Bytes detail  # who archives them, for their trails; nil adds no event
    int64_t now_us


cdef inline Status archive_or_purge(
    Store* store, Retention* retention, const char* scope, const JobRef* jobs, size_t n, const ArchiveRequest* asked,
    List[Outcome]* out
) noexcept nogil:
    """Archive n finished jobs of one scope, of any for NULL, or purge them, in one write; adds one outcome each.

    The row as it then stands in the archive, or as it was. CODE_NOT_FOUND for one that is not as it was seen.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[JobId] ids
    cdef List[Outcome] unmoved
    cdef List[string] names
    cdef MutexLock lock
    cdef size_t i
    cdef bint has_duplicates
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(asked.now_us)
    names.resize(n)
    out.resize(n)
    for i in range(n):
        ids.add()[0] = JobId(jobs[i].job_id)
        if asked.is_purge and status.ok():
            status = _find_idempotency_row(store, scope, jobs[i].job_id, names.at(i))
        if names.at(i).size() > 0:
            ids.add()[0] = lock_id_of(names.at(i)[0])
    if not status.ok():
        return status
    lock = MutexLock(store.mutex)
    has_duplicates = store.locks.acquire_all(lock, ids.items()) < ids.size()
    lock.unlock()
    for i in range(n):
        if has_duplicates and _copy_duplicate_outcome(jobs, i, out):
            continue
        if status.ok():
            status = _archive_or_purge_one(store, scope, &jobs[i], asked, names.at(i), batch, out.at(i))
    if asked.is_purge and batch.Count() > 0:
        put_clock(store, batch)
    status = commit_and_unlock(store, batch, &ids, &unmoved, status)
    retention.archived.notify_due(0)
    return status


cdef inline bint _copy_duplicate_outcome(const JobRef* jobs, size_t i, List[Outcome]* out) noexcept nogil:
    """Whether the same job was named before; it has the same outcome."""
    cdef size_t j
    for j in range(i):
        if memcmp(jobs[j].job_id, jobs[i].job_id, JOB_ID_BYTES) == 0:
            out.at(i).status = out.at(j).status
            out.at(i).row = out.at(j).row
            return True
    return False


cdef inline Status _find_idempotency_row(
    Store* store, const char* scope, const char* job_id, string* name
) noexcept nogil:
    """The name of the row of a job's idempotency key, which never changes. What is wrong is told later."""
    cdef Row row
    cdef RecordView job
    cdef Status status = find_row(store, scope, job_id, &row)
    if status.ok() and decode_row(row.key(), row.value(), &job).ok():
        _encode_idempotency_row(row.key(), &job, name)
    return status if status.code == CODE_STORAGE else Status()


cdef inline Status _archive_or_purge_one(
    Store* store, const char* scope, const JobRef* named, const ArchiveRequest* asked, const string* name, WriteBatch*
    batch,
    Outcome* out
) noexcept nogil:
    """One job whose claim is held. What is wrong with it is its outcome; a fault is that of the disk."""
    cdef RecordView job
    cdef NewEvent event
    out.status = find_locked(store, scope, named.job_id, NULL, COMPLETED, &out.row)
    if out.status.ok() and named.expected_row != NULL and not is_unchanged(out.row, named.expected_row[0]):
        out.status = status_of(CODE_NOT_FOUND)
    if out.status.ok():
        out.status = decode_row(out.row.key(), out.row.value(), &job)
    if out.status.ok() and not _is_finished(out.row):
        out.status = status_rejected(CODE_INVALID_TRANSITION, 0, key_state(out.row.key()))
    if not out.status.ok():
        return out.status if out.status.code == CODE_STORAGE else Status()
    if asked.is_purge and _has_blocked_dependents(store, &job):
        out.status = status_of(CODE_AWAITED)
        return Status()
    if asked.is_purge:
        return _delete_job(store, batch, out.row, &job, name)
    if not out.row.is_archived():
        if not is_nil(asked.detail):
            event.at = asked.now_us
            event.transition = text(b"archived")
            event.detail = asked.detail
            event.prefix = event.suffix = nil()
            out.row = encode_row(out.row.key(), job, &event)
        _put_archived(store, batch, out.row)
        out.row = archived_row_of(out.row.key(), out.row.value())
    return Status()


# Finished jobs on disk: the rows of one that goes into the archive, and of one that is removed. Under their claims.


cdef inline bint _is_finished(const Row& row) noexcept nogil:
    return key_state(row.key()) == COMPLETED or key_state(row.key()) == DEAD


cdef inline bint _has_blocked_dependents(Store* store, const RecordView* job) noexcept nogil:
    """Whether a finished job has to stay: it is dead and others wait for it, whom only its retry can release."""
    cdef bint is_waited_for = True
    if job.has_dependents < 0 or job.state != DEAD:
        return False
    return not is_awaited(store, job.job_id.data, &is_waited_for).ok() or is_waited_for


cdef inline void _encode_idempotency_row(const char* key, const RecordView* job, string* name) noexcept nogil:
    """Write the name of the row of a job's idempotency key; leaves it empty when the job has none."""
    if not is_nil(job.idempotency_key):
        assign_bytes(name, key, SCOPE_BYTES)
        append_bytes(name, job.idempotency_key.data, job.idempotency_key.size)


cdef inline void _put_archived(Store* store, WriteBatch* batch, const Row& row) noexcept nogil:
    """Move a live row into the archive, as it is. What belongs to the job stays where it stands."""
    cdef Slice key = Slice(row.key(), KEY_BYTES)
    batch.Delete(store.database.family(JOBS), key)
    batch.Put(store.database.family(ARCHIVE), key, slice_of_bytes(row.value()))
    thread_count_deltas().decrement(row.key(), kind_of(row.value()), key_state(row.key()))


cdef inline Status _delete_job(
    Store* store, WriteBatch* batch, const Row& row, const RecordView* job, const string* name
) noexcept nogil:
    """Remove a job with all that belongs to it. Its idempotency row, if it has a `name`, is claimed too.

    The batch has to have the clock as well: the row that says when the newest job was made may be among those that go.
    """
    cdef PinnableSlice owner
    cdef Slice job_id = Slice(row.job_id(), JOB_ID_BYTES)
    cdef Status status
    batch.Delete(store.database.family(ARCHIVE if row.is_archived() else JOBS), Slice(row.key(), KEY_BYTES))
    if not row.is_archived():
        thread_count_deltas().decrement(row.key(), job.kind, key_state(row.key()))
    batch.Delete(store.database.family(IDS), job_id)
    if not is_nil(job.depends_on):
        delete_links(store, batch, job)
    if job.has_dependents >= 0 and job.state == DEAD:
        # One that waits for it may be retried at this moment, and would wait for ever.
        put_release_marker(batch, store.database.family(LINKS), row.job_id(), store.random())
    if is_nil(job.payload):
        batch.Delete(store.database.family(PAYLOADS), job_id)
    if has_external_result(job[0]):
        batch.Delete(store.database.family(RESULTS), job_id)
    if job.expires_at >= 0:
        delete_expiry(store, batch, job.expires_at, row.job_id())
    if not is_nil(job.unique_key):
        status = _delete_unique_row(store, batch, row, job)
    if name.size() == 0 or not status.ok():
        return status
    status = get_value(store, IDEMPOTENCY, slice_of(name[0]), &owner)
    if status.ok() and equal(bytes_of(owner), bytes_of(job_id)):
        batch.Delete(store.database.family(IDEMPOTENCY), slice_of(name[0]))
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status _delete_unique_row(
    Store* store, WriteBatch* batch, const Row& row, const RecordView* job
) noexcept nogil:
    """Remove the row of a job's unique key, unless a later one has it: whoever takes it waits for this job's claim."""
    cdef PinnableSlice owner
    cdef string name
    cdef Status status
    encode_unique_row(row.key(), job.unique_key, &name)
    status = get_value(store, UNIQUE, slice_of(name), &owner)
    if status.ok() and equal(bytes_of(owner), bytes_of(Slice(row.job_id(), JOB_ID_BYTES))):
        batch.Delete(store.database.family(UNIQUE), slice_of(name))
    return Status() if status.code == CODE_NOT_FOUND else status
