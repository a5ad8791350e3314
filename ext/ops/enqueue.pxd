"""Enqueues one or many jobs in a single write, deduplicating them by idempotency key."""

from libc.stdint cimport int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, MutexLock, Outcome, PendingChanges, lock_id_of
from ops.admission cimport Admission, admit_constrained, may_need_admission
from ops.dependencies cimport Dependencies, fill_constraints, find_dependencies, link_dependencies
from ops.new_job cimport NewJobView, collect_idempotency_rows, has_constraints
from ops.unique cimport (
    UniqueRequest, encode_unique_row, find_key_owner, put_unique_key, resolve_conflict, supersede,
)
from record.backoff cimport add_duration_us
from record.keys cimport JOB_ID_BYTES, KEY_BYTES, PENDING, encode_key, make_job_id
from record.record cimport Bytes, NewEvent, RecordView, Row, encode_row, equal, has_event, is_nil, nil, text
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    CODE_BACKLOG_FULL, CODE_CORRUPT, CODE_IDEMPOTENCY_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT,
    CODE_UNSUPPORTED_VERSION, IDEMPOTENCY, PAYLOADS, Status, StatusCode, status_corrupt, status_of,
)
from store.apply cimport MAX_INLINE_BYTES, put_new_job
from store.lookup cimport find_locked, find_row, get_value
from store.notify cimport notify_enqueued
from store.receipts cimport ENQUEUE_RECEIPT, is_replay, put_receipt, replay
from store.store cimport CallGuard, Store, bytes_of, decode_row, reset_thread_batch, slice_of, thread_repeats


cdef inline Status enqueue(
    Store* store, const char* scope, const NewJobView* jobs, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Enqueue `n` jobs that have no unique keys or dependencies in one write, with one outcome per job, in order.

    If an idempotency key is in use, the outcome is the existing job, or an error if that job is undecodable or has a
    different kind or payload. With `atomic`, such an error fails the call and nothing is written. Idempotency keys are
    locked from lookup to commit, which serializes callers that use the same key.
    """
    cdef CallGuard guard
    cdef Admission admission
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[string] row_keys
    cdef List[JobId] lock_ids
    cdef MutexLock lock
    cdef size_t i
    cdef size_t distinct = 0
    cdef uint64_t start_version = store.cache_version.load()
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    if is_replay(store):
        return replay(ENQUEUE_RECEIPT, n, out)
    store.advance_time(now_us)
    if may_need_admission(store):
        status = admission.begin(store)
        if not status.ok():
            return status
    out.reserve(n)
    collect_idempotency_rows(scope, jobs, n, &row_keys)
    if row_keys.size() > 0:
        for i in range(row_keys.size()):
            lock_ids.add()[0] = lock_id_of(row_keys.at(i)[0])
        lock = MutexLock(store.mutex)
        distinct = store.locks.acquire_all(lock, lock_ids.items())
        lock.unlock()
    status = stage_new_jobs(
        store, scope, jobs, n, atomic, now_us, &row_keys, distinct < row_keys.size(), NULL, &admission, batch, out
    )
    if admission.is_active():
        admission.end_staging(status.ok())
    if status.ok() and batch.Count() > 0:
        put_receipt(store, batch, ENQUEUE_RECEIPT, out, NULL)
        status = store.commit(batch)
    lock = MutexLock(store.mutex)
    for i in range(lock_ids.size()):
        store.locks.release(lock_ids.at(i)[0])
    if status.ok():
        for i in range(n):
            if out.at(i).is_written:
                notify_enqueued(store, out.at(i), start_version)
    if admission.is_active():
        admission.release()
    return status


cdef inline Status stage_new_jobs(
    Store* store,
    const char* scope,
    const NewJobView* jobs,
    size_t n,
    bint atomic,
    int64_t now_us,
    List[string]* row_keys,
    bint has_duplicates,
    PendingChanges* pending,
    Admission* admission,
    WriteBatch* batch,
    List[Outcome]* out,
) noexcept nogil:
    """Stage the jobs that are not duplicates, and append an outcome for every job.

    `row_keys` are the jobs' idempotency rows and must be locked. `pending` is non-NULL only if the caller has also
    locked the jobs that own the keys. Jobs with unique keys or dependencies require it.
    """
    cdef size_t i
    cdef size_t key_index = 0
    cdef string* row_key
    cdef Outcome* outcome
    cdef Status status
    for i in range(n):
        if has_duplicates:  # settle the previous outcome before reading another row
            status = thread_repeats().add_enqueue(out)
            if not status.ok():
                return status
        outcome = out.add()
        row_key = NULL
        if not is_nil(jobs[i].idempotency_key):
            row_key = row_keys.at(key_index)
            key_index += 1
            if has_duplicates and _find_duplicate_in_batch(jobs, i, out, row_keys, row_key[0], pending, outcome):
                if atomic and not outcome.status.ok():
                    return outcome.status
                continue
            status = _check_idempotency_key(store, scope, &jobs[i], now_us, row_key, pending, &outcome.row)
            if status.code == CODE_IDEMPOTENCY_CONFLICT and pending == NULL:
                # The existing job is not locked, so it may have been coalesced between the reads of its record and its
                # payload. Check again.
                status = _check_idempotency_key(store, scope, &jobs[i], now_us, row_key, pending, &outcome.row)
            if status.ok():
                continue
            if status.code != CODE_NOT_FOUND:
                outcome.status = status
                if not atomic and _is_per_job_error(status.code):
                    continue
                return status
        if has_constraints(&jobs[i]):
            outcome.status = _stage_constrained(store, scope, &jobs[i], now_us, row_key, batch, pending, admission, out)
        else:
            if admission.is_active():
                outcome.status = admission.admit(scope, jobs[i].kind, jobs[i].group, jobs[i].headers)
            if outcome.status.ok():
                _stage_job(store, scope, &jobs[i], NULL, now_us, row_key, batch, outcome)
        if not outcome.status.ok() and (atomic or not _is_per_job_error(outcome.status.code)):
            return outcome.status
    return thread_repeats().add_enqueue(out) if has_duplicates else Status()


cdef inline Status _stage_constrained(
    Store* store,
    const char* scope,
    const NewJobView* job,
    int64_t now_us,
    const string* row_key,
    WriteBatch* batch,
    PendingChanges* pending,
    Admission* admission,
    List[Outcome]* out,
) noexcept nogil:
    """Stage a job that has a unique key or dependencies, resolving any key conflict. Its outcome is last in `out`."""
    cdef Outcome* outcome = out.at(out.size() - 1)
    cdef UniqueRequest request
    cdef RecordView owner
    cdef Dependencies dependencies
    cdef Row owner_row
    cdef string key
    cdef bint replaces_owner = False
    cdef Status status
    if not is_nil(job.unique_key):
        encode_unique_row(scope, job.unique_key, &key)
        request.key, request.on_conflict = job.unique_key, job.on_conflict
        request.kind, request.payload, request.headers = job.kind, job.payload, job.headers
        request.cost, request.not_before, request.max_wait_us = job.cost, job.not_before, job.max_wait_us
        status = find_key_owner(store, scope, key, job.unique_key, now_us, pending, &owner_row, &owner)
        if status.ok():
            outcome.row = owner_row
            status = resolve_conflict(store, &request, &owner, now_us, batch, pending, outcome, &replaces_owner)
            if not replaces_owner:
                return status
        elif status.code != CODE_NOT_FOUND:
            return status
    status = find_dependencies(store, scope, job, out, pending, &dependencies)
    if status.ok() and admission.is_active():
        status = admit_constrained(admission, scope, job, &dependencies, &owner_row if replaces_owner else NULL)
    if not status.ok():
        return status
    _stage_job(store, scope, job, &dependencies, now_us, row_key, batch, outcome)
    link_dependencies(store, &dependencies, now_us, batch, pending, outcome)
    if not owner_row.is_null():
        status = supersede(
            store, pending.latest(owner_row), replaces_owner, &request, outcome.row.job_id(), now_us, batch, pending
        )
    if not is_nil(job.unique_key):
        put_unique_key(store, key, outcome.row, batch, pending)
    return status


cdef inline bint _find_duplicate_in_batch(
    const NewJobView* jobs, size_t i, List[Outcome]* out, List[string]* row_keys, const string& row_key,
    PendingChanges* pending, Outcome* outcome
) noexcept nogil:
    """Whether this call has already staged a job with the idempotency key of job `i`.

    If so, `outcome` gets that job's row, and a conflict status if the kind or payload differs.
    """
    cdef size_t j
    cdef size_t key_index = 0
    for j in range(i):
        if not is_nil(jobs[j].idempotency_key):
            if row_keys.at(key_index)[0] == row_key and out.at(j).is_new:
                outcome.row = out.at(j).row if pending == NULL else pending.latest(out.at(j).row)
                if not equal(jobs[j].kind, jobs[i].kind) or (
                    not equal(jobs[j].payload, jobs[i].payload) and not _was_coalesced(outcome.row)
                ):
                    outcome.status = status_of(CODE_IDEMPOTENCY_CONFLICT)
                return True
            key_index += 1
    return False


cdef inline Status _check_idempotency_key(
    Store* store, const char* scope, const NewJobView* job, int64_t now_us, const string* row_key,
    PendingChanges* pending, Row* out
) noexcept nogil:
    """Find the job that owns a new job's idempotency key and compare the two. CODE_NOT_FOUND means the key is free.

    The row is decoded here so that corruption is reported before anything is written.
    """
    cdef RecordView existing
    cdef Status status = _find_by_idempotency_key(store, scope, row_key, pending, out)
    if status.ok():
        status = decode_row(out.key(), out.value(), &existing)
    if status.ok():
        status = _check_duplicate(store, &existing, job.kind, job.payload, now_us)
    return status


cdef inline Status _find_by_idempotency_key(
    Store* store, const char* scope, const string* row_key, PendingChanges* pending, Row* out
) noexcept nogil:
    """Read the job that owns an idempotency key, including staged changes. Returns CODE_NOT_FOUND if none does."""
    cdef PinnableSlice job_id
    cdef Status status = get_value(store, IDEMPOTENCY, slice_of(row_key[0]), &job_id)
    if not status.ok():
        return status
    if job_id.size() != JOB_ID_BYTES:
        return status_corrupt(b"the idempotency row has an invalid length (expected 16 bytes)")
    if pending != NULL:
        status = find_locked(store, scope, job_id.data(), NULL, PENDING, out)
        if status.ok():
            out[0] = pending.latest(out[0])
    else:
        status = find_row(store, scope, job_id.data(), out)
    if status.code == CODE_NOT_FOUND:
        return status_corrupt(b"the idempotency row refers to a job that does not exist")
    return status


cdef inline void _stage_job(
    Store* store,
    const char* scope,
    const NewJobView* job,
    const Dependencies* dependencies,
    int64_t now_us,
    const string* row_key,
    WriteBatch* batch,
    Outcome* outcome,
) noexcept nogil:
    cdef RecordView record
    cdef NewEvent event
    cdef char[KEY_BYTES] key
    cdef char[JOB_ID_BYTES] job_id
    cdef Bytes external_payload = nil()
    record.created_at = store.next_created_at(now_us)
    make_job_id(job_id, record.created_at, store.random())
    encode_key(key, scope, PENDING, job.priority, record.created_at, job_id)
    record.job_id.data = job_id
    record.job_id.size = JOB_ID_BYTES
    record.kind = job.kind
    record.payload_bytes = job.payload.size
    if job.payload.size > MAX_INLINE_BYTES:
        external_payload = job.payload
    else:
        record.payload = job.payload
    record.priority = job.priority
    record.not_before = job.not_before
    record.idempotency_key = job.idempotency_key
    record.max_attempts = job.max_attempts
    record.headers = job.headers
    record.group = job.group
    record.cost = job.cost
    record.expires_at = job.expires_at
    if dependencies != NULL:
        fill_constraints(job, dependencies, &record)
    event.at = now_us
    event.transition = text(b"enqueued")
    outcome.row = encode_row(key, record, &event)
    outcome.due_us = record.not_before
    outcome.is_written = outcome.is_new = True
    put_new_job(store, batch, outcome.row, external_payload, row_key, job.expires_at)


cdef inline Status _check_duplicate(
    Store* store, const RecordView* job, Bytes kind, Bytes payload, int64_t now_us
) noexcept nogil:
    """Check that a repeated enqueue has the same kind and payload as the existing `job`.

    Returns CODE_IDEMPOTENCY_CONFLICT if it differs, or CODE_NOT_FOUND if the idempotency key has expired.
    """
    cdef PinnableSlice stored
    cdef Status status
    cdef int64_t ttl_us = store.job_settings.get().idempotency_us
    cdef bint is_same = equal(job.kind, kind)
    if ttl_us > 0 and add_duration_us(<int64_t>job.created_at, ttl_us) <= now_us:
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
    """Whether coalescing may have replaced the original payload, which makes a comparison meaningless."""
    return job.events_dropped > 0 or has_event(job[0], b"coalesced")


cdef inline bint _was_coalesced(const Row& row) noexcept nogil:
    """Like `_payload_may_have_changed`, for a row staged by this call."""
    cdef RecordView job
    return decode_row(row.key(), row.value(), &job).ok() and _payload_may_have_changed(&job)


cdef inline bint _is_per_job_error(StatusCode code) noexcept nogil:
    """Whether an error affects only one job, so that the rest of a non-atomic call can proceed."""
    return (
        code == CODE_CORRUPT
        or code == CODE_UNSUPPORTED_VERSION
        or code == CODE_IDEMPOTENCY_CONFLICT
        or code == CODE_UNIQUE_CONFLICT
        or code == CODE_BACKLOG_FULL
        or code == CODE_NOT_FOUND  # missing dependency
    )
