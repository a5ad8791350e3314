"""Applies a command to one job, and adds the rows of new and updated jobs to a write batch."""

from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libc.string cimport memcpy
from libcpp.string cimport string

from cache.cache cimport Outcome, is_control_kind
from record.backoff cimport Policy
from record.command cimport APPLIED, CANCEL, LEASE_CONFLICT, Command, TransitionEvent
from record.keys cimport COMPLETED, DEAD, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, key_priority, key_state, put_be64
from record.record cimport (
    Bytes, RecordView, Row, UninitializedView, archived_row_of, encode_row, finished_at_us, is_nil, kind_of,
)
from record.transitions cimport step
from storage.rocksdb cimport ColumnFamilyHandle, Slice, WriteBatch
from storage.storage cimport (
    ARCHIVE, CODE_INVALID_TRANSITION, EXPIRIES, IDEMPOTENCY, IDS, JOBS, LINKS, PAYLOADS, RESULTS, JobSettings, Status,
    status_lease_conflict, status_rejected,
)
from store.lookup cimport ID_ROW_BYTES, encode_id_row
from store.scheduling cimport put_reserved_slot
from store.store cimport (
    Store, decode_row, put_release_marker, slice_of, slice_of_bytes, thread_count_deltas, thread_finished_deltas,
)


cdef inline Status apply_command(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, Outcome* outcome
) noexcept nogil:
    """Apply a command to a row and stage the result. On error, `outcome` and the batch are unchanged.

    CODE_INVALID_TRANSITION also means "not due yet", which only internal commands can encounter.
    A cancellation may take the store mutex, so its caller must not hold it.
    """
    cdef UninitializedView job
    cdef Status status = decode_row(row.key(), row.value(), &job.view)
    if status.ok():
        status = apply_decoded(store, row, &job.view, command, now_us, batch, outcome)
    return status


cdef inline void put_without_event(
    Store* store, const Row& row, const RecordView* job, WriteBatch* batch, Outcome* side_effect
) noexcept nogil:
    """Stage a bookkeeping update that appears in neither the event trail nor the change feed."""
    side_effect.row = encode_row(row.key(), job[0], NULL)
    if row.is_archived():
        side_effect.row = archived_row_of(side_effect.row.key(), side_effect.row.value())
    side_effect.due_us = job.lease_deadline if job.state == LEASED else job.not_before
    side_effect.is_written = True
    batch.PutLogData(Slice(b"amended", 7))
    batch.Put(
        store.database.family(ARCHIVE if row.is_archived() else JOBS),
        Slice(side_effect.row.key(), KEY_BYTES),
        slice_of_bytes(side_effect.row.value()),
    )


cdef inline Status apply_decoded(
    Store* store,
    const Row& row,
    const RecordView* job,
    const Command* command,
    int64_t now_us,
    WriteBatch* batch,
    Outcome* outcome,
) noexcept nogil:
    """Like `apply_command`, for a row that is already decoded."""
    cdef UninitializedView buffer
    cdef RecordView* updated = &buffer.view
    cdef TransitionEvent transition
    cdef Policy policy
    cdef int rejection
    policy_for(store, job.kind, &policy)
    rejection = step(job, command, now_us, &policy, updated, &transition)
    if rejection == LEASE_CONFLICT:
        return status_lease_conflict(job.lease_generation, job.state, slice_of_bytes(job.worker_id))
    if rejection != APPLIED:
        return status_rejected(CODE_INVALID_TRANSITION, job.lease_generation, job.state)
    outcome.row = encode_row(row.key(), updated[0], &transition.event)
    outcome.due_us = updated.lease_deadline if updated.state == LEASED else updated.not_before
    outcome.is_written = True
    if key_priority(row.key()) != updated.priority or row.is_archived():
        outcome.old_row = row
    put_updated_job(store, batch, job.kind, row, outcome.row)
    if job.state == DEAD:  # a retry, the only command that a finished job accepts
        thread_finished_deltas().remove(row.key(), row.is_archived(), <uint64_t>finished_at_us(job[0]))
    if updated.state == COMPLETED or updated.state == DEAD:
        thread_finished_deltas().add(outcome.row.key(), False, <uint64_t>transition.event.at)
        if command.operation == CANCEL and job.state == LEASED:  # must match `reserved_slot` in engines/rules/
            outcome.due_us = max(job.lease_deadline, now_us + min(job.lease_ttl_us, INT64_MAX - now_us))
            if put_reserved_slot(store, batch, row, job[0], outcome.due_us):
                outcome.old_row = row
        if updated.has_dependents >= 0:
            put_release_marker(batch, store.database.family(LINKS), row.job_id(), store.random())
    if job.expires_at >= 0 and job.state == DEAD and updated.state == PENDING:
        # The reaper may have deleted the expiry row while the job was dead. Rewrite it, or delete it if the job no
        # longer expires.
        if updated.expires_at >= 0:
            put_expiry(store, batch, updated.expires_at, row.job_id())
        else:
            delete_expiry(store, batch, job.expires_at, row.job_id())
    return Status()


# Staging rows.
#
# All rows of a job go into the same WriteBatch as its record, so a crash cannot leave them inconsistent. The batch must
# come from reset_thread_batch(), because the deltas for the caches are recorded alongside that batch.


cdef enum:
    TIME_BYTES = 8
    EXPIRY_BYTES = TIME_BYTES + 16  # expires_at, job id
    # A larger payload or result is stored in a separate row, so that transitions do not copy it.
    MAX_INLINE_BYTES = 4096


cdef inline void encode_expiry(char* out, int64_t expires_at, const char* job_id) noexcept nogil:
    """Encode a key of the `expiries` column family. These rows have empty values."""
    put_be64(out, <uint64_t>expires_at)
    memcpy(out + TIME_BYTES, job_id, JOB_ID_BYTES)


cdef inline void put_expiry(Store* store, WriteBatch* batch, int64_t expires_at, const char* job_id) noexcept nogil:
    cdef char[EXPIRY_BYTES] expiry
    encode_expiry(expiry, expires_at, job_id)
    batch.Put(store.database.family(EXPIRIES), Slice(expiry, EXPIRY_BYTES), Slice())


cdef inline void delete_expiry(Store* store, WriteBatch* batch, int64_t expires_at, const char* job_id) noexcept nogil:
    cdef char[EXPIRY_BYTES] expiry
    encode_expiry(expiry, expires_at, job_id)
    batch.Delete(store.database.family(EXPIRIES), Slice(expiry, EXPIRY_BYTES))


cdef inline void put_new_job(
    Store* store,
    WriteBatch* batch,
    const Row& row,
    Bytes external_payload,
    const string* idempotency_row,
    int64_t expires_at,
) noexcept nogil:
    """Stage a new job and its index rows.

    `external_payload` is nil if the payload is inline. `idempotency_row` is NULL if the job has no idempotency key.
    """
    cdef char[ID_ROW_BYTES] id_row
    cdef Slice job_id = Slice(row.job_id(), JOB_ID_BYTES)
    encode_id_row(id_row, row.key(), row.key())
    batch.Put(store.database.family(JOBS), Slice(row.key(), KEY_BYTES), slice_of_bytes(row.value()))
    batch.Put(store.database.family(IDS), job_id, Slice(id_row, ID_ROW_BYTES))
    if idempotency_row != NULL:
        batch.Put(store.database.family(IDEMPOTENCY), slice_of(idempotency_row[0]), job_id)
    if not is_nil(external_payload):
        batch.Put(store.database.family(PAYLOADS), job_id, slice_of_bytes(external_payload))
    if expires_at >= 0:
        put_expiry(store, batch, expires_at, row.job_id())
    thread_count_deltas().increment(row.key(), kind_of(row.value()), key_state(row.key()))


cdef inline void put_updated_job(
    Store* store, WriteBatch* batch, Bytes kind, const Row& old_row, const Row& row
) noexcept nogil:
    """Stage the replacement of `old_row` by `row`, updating the id row if the priority changed."""
    cdef ColumnFamilyHandle* jobs = store.database.family(JOBS)
    cdef char[ID_ROW_BYTES] id_row
    cdef bint same_priority = key_priority(old_row.key()) == key_priority(row.key())
    if old_row.is_archived():
        batch.Delete(store.database.family(ARCHIVE), Slice(old_row.key(), KEY_BYTES))
        thread_count_deltas().increment(row.key(), kind, key_state(row.key()))
    elif key_state(old_row.key()) != key_state(row.key()) or not same_priority:  # other key fields are fixed
        batch.Delete(jobs, Slice(old_row.key(), KEY_BYTES))
    if key_state(old_row.key()) != key_state(row.key()) and not old_row.is_archived():
        thread_count_deltas().transfer(row.key(), kind, key_state(old_row.key()), key_state(row.key()))
    batch.Put(jobs, Slice(row.key(), KEY_BYTES), slice_of_bytes(row.value()))
    if not same_priority:
        encode_id_row(id_row, row.key(), row.key())
        batch.Put(store.database.family(IDS), Slice(row.job_id(), JOB_ID_BYTES), Slice(id_row, ID_ROW_BYTES))


cdef inline void put_result(Store* store, WriteBatch* batch, const Row& row, Bytes external_result) noexcept nogil:
    """Stage the external result of a job that the same batch completes."""
    if not store.failure.is_set():
        store.database.note_result(slice_of_bytes(external_result))
    batch.Put(store.database.family(RESULTS), Slice(row.job_id(), JOB_ID_BYTES), slice_of_bytes(external_result))


cdef inline void policy_for(Store* store, Bytes kind, Policy* out) noexcept nogil:
    """Fill in the retry policy for a kind. A per-kind backoff base raises the cap to at least that base."""
    cdef const JobSettings* settings = store.job_settings.get()
    cdef int64_t base_secs = settings.kind_base_secs(kind.data, kind.size)
    cdef int64_t cap_secs = settings.backoff_cap_secs
    if base_secs < 0:
        base_secs = settings.backoff_base_secs
    else:
        cap_secs = max(base_secs, cap_secs)
    out.max_attempts = <uint64_t>settings.max_attempts
    out.lease_grace_us = settings.lease_grace_us
    out.backoff_base_secs = <uint64_t>base_secs
    out.backoff_factor = <uint64_t>settings.backoff_factor
    out.backoff_cap_secs = <uint64_t>cap_secs
    out.max_crashes = <uint64_t>settings.max_crashes
    if out.max_crashes > 0 and is_control_kind(kind):  # these jobs run no user code
        out.max_crashes = 0
    out.generation_floor = store.generation_floor
