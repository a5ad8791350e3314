"""Enqueues one or many jobs in a single write, deduplicating them by idempotency key."""

from libc.stdint cimport int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges, lock_id_of
from ops.dependencies cimport Dependencies, fill_constraints, find_dependencies, link_dependencies
from ops.new_job cimport NewJobView, collect_idempotency_rows, has_constraints
from ops.unique cimport (
    UniqueRequest, encode_unique_row, find_key_owner, put_unique_key, replace_key_owner, resolve_conflict,
)
from record.backoff cimport add_duration_us
from record.keys cimport JOB_ID_BYTES, KEY_BYTES, PENDING, encode_key, make_job_id
from record.record cimport Bytes, NewEvent, RecordView, Row, encode_row, equal, has_event, is_nil, nil, text
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    CODE_CORRUPT, CODE_IDEMPOTENCY_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, CODE_UNSUPPORTED_VERSION,
    IDEMPOTENCY, PAYLOADS, Status, StatusCode, status_corrupt, status_of,
)
from store.apply cimport MAX_INLINE_BYTES, put_new_job
from store.lookup cimport find_locked, find_row, get_value
from store.notify cimport notify_enqueued
from store.store cimport CallGuard, Store, bytes_of, decode_row, reset_thread_batch, slice_of


cdef inline Status enqueue(
    Store* store, const char* scope, const NewJobView* jobs, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Store n jobs without unique keys in one write and add one outcome each, in order.

    A job whose idempotency key is taken has the job that took it as its outcome, or a fault: that job is of another
    kind or payload, or its row does not decode. With `atomic` that fault is the call's, and nothing is stored. The keys
    are claimed from the look-up until the write, so that callers with the same key take turns.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[string] names
    cdef List[JobId] claimed
    cdef MutexLock lock
    cdef size_t i
    cdef size_t distinct = 0
    cdef uint64_t moves = store.cache_version.load()
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(now_us)
    out.reserve(n)
    collect_idempotency_rows(scope, jobs, n, &names)
    if names.size() > 0:
        for i in range(names.size()):
            claimed.add()[0] = lock_id_of(names.at(i)[0])
        lock = MutexLock(store.mutex)
        distinct = store.locks.acquire_all(lock, claimed.items())
        lock.unlock()
    status = stage_new_jobs(store, scope, jobs, n, atomic, now_us, &names, distinct < names.size(), NULL, batch, out)
    if status.ok() and batch.Count() > 0:
        status = store.commit(batch)
    lock = MutexLock(store.mutex)
    for i in range(claimed.size()):
        store.locks.release(claimed.at(i)[0])
    if status.ok():
        for i in range(n):
            if out.at(i).is_written:
                notify_enqueued(store, out.at(i), moves)
    return status


cdef inline Status stage_new_jobs(
    Store* store,
    const char* scope,
    const NewJobView* jobs,
    size_t n,
    bint atomic,
    int64_t now_us,
    List[string]* names,
    bint has_duplicates,
    PendingChanges* pending,
    WriteBatch* batch,
    List[Outcome]* out,
) noexcept nogil:
    """Fill the batch with the jobs that are new, and the outcomes with all of them. The names are claimed.

    `pending` is given by a call that holds the claims of the jobs that have them as well, as jobs with unique keys need
    it; else it is NULL.
    """
    cdef size_t i
    cdef size_t keyed = 0
    cdef string* name
    cdef Outcome* outcome
    cdef Status status
    for i in range(n):
        outcome = out.add()
        name = NULL
        if not is_nil(jobs[i].idempotency_key):
            name = names.at(keyed)
            keyed += 1
            if has_duplicates and _find_duplicate_in_batch(jobs, i, out, names, name[0], pending, outcome):
                if atomic and not outcome.status.ok():
                    return outcome.status
                continue
            status = _check_idempotency_key(store, scope, &jobs[i], now_us, name, pending, &outcome.row)
            if status.code == CODE_IDEMPOTENCY_CONFLICT and pending == NULL:
                # It may have taken another payload after its record was read and before its payload was.
                status = _check_idempotency_key(store, scope, &jobs[i], now_us, name, pending, &outcome.row)
            if status.ok():
                continue
            if status.code != CODE_NOT_FOUND:
                outcome.status = status
                if not atomic and _is_per_job_error(status.code):
                    continue
                return status
        if not has_constraints(&jobs[i]):
            _stage_job(store, scope, &jobs[i], NULL, now_us, name, batch, outcome)
            continue
        outcome.status = _stage_constrained(store, scope, &jobs[i], now_us, name, batch, pending, out)
        if not outcome.status.ok() and (atomic or not _is_per_job_error(outcome.status.code)):
            return outcome.status
    return Status()


cdef inline Status _stage_constrained(
    Store* store,
    const char* scope,
    const NewJobView* job,
    int64_t now_us,
    const string* name,
    WriteBatch* batch,
    PendingChanges* pending,
    List[Outcome]* out,
) noexcept nogil:
    """A job that has to do with others: stored, unless another one holds its unique key; its outcome is the last."""
    cdef Outcome* outcome = out.at(out.size() - 1)
    cdef UniqueRequest wanting
    cdef RecordView holder
    cdef Dependencies ties
    cdef Row held
    cdef string key
    cdef bint gives_way = False
    cdef Status status
    if not is_nil(job.unique_key):
        encode_unique_row(scope, job.unique_key, &key)
        status = find_key_owner(store, scope, key, job.unique_key, now_us, pending, &held, &holder)
        if status.ok():
            wanting.key, wanting.on_conflict = job.unique_key, job.on_conflict
            wanting.kind, wanting.payload, wanting.headers = job.kind, job.payload, job.headers
            outcome.row = held
            status = resolve_conflict(store, &wanting, &holder, now_us, batch, pending, outcome, &gives_way)
            if not gives_way:
                return status
        elif status.code != CODE_NOT_FOUND:
            return status
    status = find_dependencies(store, scope, job, out, pending, &ties)
    if not status.ok():
        return status
    _stage_job(store, scope, job, &ties, now_us, name, batch, outcome)
    link_dependencies(store, &ties, now_us, batch, pending, outcome)
    if gives_way:
        status = replace_key_owner(store, pending.latest(held), outcome.row.job_id(), now_us, batch, pending)
    if not is_nil(job.unique_key):
        put_unique_key(store, key, outcome.row, batch, pending)
    return status


cdef inline bint _find_duplicate_in_batch(
    const NewJobView* jobs, size_t i, List[Outcome]* out, List[string]* names, const string& name, PendingChanges*
    pending,
    Outcome* outcome
) noexcept nogil:
    """Whether a job before job i in this call was stored under its idempotency key: that one, or the conflict."""
    cdef size_t j
    cdef size_t keyed = 0
    for j in range(i):
        if not is_nil(jobs[j].idempotency_key):
            if names.at(keyed)[0] == name and out.at(j).is_new:
                outcome.row = out.at(j).row if pending == NULL else pending.latest(out.at(j).row)
                if not equal(jobs[j].kind, jobs[i].kind) or (
                    not equal(jobs[j].payload, jobs[i].payload) and not _was_coalesced(outcome.row)
                ):
                    outcome.status = status_of(CODE_IDEMPOTENCY_CONFLICT)
                return True
            keyed += 1
    return False


cdef inline Status _check_idempotency_key(
    Store* store, const char* scope, const NewJobView* job, int64_t now_us, const string* name, PendingChanges* pending,
    Row* out
) noexcept nogil:
    """The row of the job that has a new one's idempotency key; CODE_NOT_FOUND when that is free.

    The row decodes: this is asked while nothing is written.
    """
    cdef RecordView found
    cdef Status status = _find_by_idempotency_key(store, scope, name, pending, out)
    if status.ok():
        status = decode_row(out.key(), out.value(), &found)
    if status.ok():
        status = _check_duplicate(store, &found, job.kind, job.payload, now_us)
    return status


cdef inline Status _find_by_idempotency_key(
    Store* store, const char* scope, const string* name, PendingChanges* pending, Row* out
) noexcept nogil:
    """The row of the job that has an idempotency key, as this call leaves it; CODE_NOT_FOUND when none has."""
    cdef PinnableSlice job_id
    cdef Status status = get_value(store, IDEMPOTENCY, slice_of(name[0]), &job_id)
    if not status.ok():
        return status
    if job_id.size() != JOB_ID_BYTES:
        return status_corrupt(b"the idempotency row has a wrong length")
    if pending != NULL:
        status = find_locked(store, scope, job_id.data(), NULL, PENDING, out)
        if status.ok():
            out[0] = pending.latest(out[0])
    else:
        status = find_row(store, scope, job_id.data(), out)
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"the idempotency row names no job")
    return status


cdef inline void _stage_job(
    Store* store,
    const char* scope,
    const NewJobView* job,
    const Dependencies* ties,
    int64_t now_us,
    const string* name,
    WriteBatch* batch,
    Outcome* outcome,
) noexcept nogil:
    cdef RecordView record
    cdef NewEvent enqueued
    cdef char[KEY_BYTES] key
    cdef char[JOB_ID_BYTES] job_id
    cdef Bytes aside = nil()
    record.created_at = store.next_created_at(now_us)
    make_job_id(job_id, record.created_at, store.random())
    encode_key(key, scope, PENDING, job.priority, record.created_at, job_id)
    record.job_id.data = job_id
    record.job_id.size = JOB_ID_BYTES
    record.kind = job.kind
    record.payload_bytes = job.payload.size
    if job.payload.size > MAX_INLINE_BYTES:
        aside = job.payload
    else:
        record.payload = job.payload
    record.priority = job.priority
    record.not_before = job.not_before
    record.idempotency_key = job.idempotency_key
    record.max_attempts = job.max_attempts
    record.headers = job.headers
    record.expires_at = job.expires_at
    if ties != NULL:
        fill_constraints(job, ties, &record)
    enqueued.at = now_us
    enqueued.transition = text(b"enqueued")
    outcome.row = encode_row(key, record, &enqueued)
    outcome.due_us = record.not_before
    outcome.is_written = outcome.is_new = True
    put_new_job(store, batch, outcome.row, aside, name, job.expires_at)


# An idempotency key that comes again: whether it still stands for the job that has it, and for the same work.
#
# Looks at one job that was found; what is done about it is ops/enqueue.pxd's affair.


cdef inline Status _check_duplicate(
    Store* store, const RecordView* job, Bytes kind, Bytes payload, int64_t now_us
) noexcept nogil:
    """Whether a job has the kind and the payload that its key came with again.

    CODE_IDEMPOTENCY_CONFLICT if not; CODE_NOT_FOUND when it is so old that its key is free again.
    """
    cdef PinnableSlice stored
    cdef Status status
    cdef int64_t kept_us = store.settings.idempotency_us
    cdef bint is_same = equal(job.kind, kind)
    if kept_us > 0 and add_duration_us(<int64_t>job.created_at, kept_us) <= now_us:
        return status_of(CODE_NOT_FOUND)
    if is_same and not _payload_may_have_changed(job):
        if not is_nil(job.payload):
            is_same = equal(job.payload, payload)
        else:
            status = get_value(store, PAYLOADS, Slice(job.job_id.data, JOB_ID_BYTES), &stored)
            if status.code == CODE_NOT_FOUND:
                return status_corrupt(b"its payload row is missing")
            if not status.ok():
                return status
            is_same = equal(bytes_of(stored), payload)
    return Status() if is_same else status_of(CODE_IDEMPOTENCY_CONFLICT)


cdef inline bint _payload_may_have_changed(const RecordView* job) noexcept nogil:
    """Whether a job may have another payload by now than it came with, so that it cannot be compared."""
    return job.events_dropped > 0 or has_event(job[0], b"coalesced")


cdef inline bint _was_coalesced(const Row& row) noexcept nogil:
    """The same of the row of a job that this call has stored."""
    cdef RecordView job
    return decode_row(row.key(), row.value(), &job).ok() and _payload_may_have_changed(&job)


cdef inline bint _is_per_job_error(StatusCode code) noexcept nogil:
    """Whether a fault says something of one new job alone, so that the others of its call may be stored."""
    return (
        code == CODE_CORRUPT
        or code == CODE_UNSUPPORTED_VERSION
        or code == CODE_IDEMPOTENCY_CONFLICT
        or code == CODE_UNIQUE_CONFLICT
        or code == CODE_NOT_FOUND  # what it depends on
    )
