"""Applies a command to one job, and adds the rows of new and updated jobs to a write batch."""

from libc.stdint cimport int64_t, uint64_t
from libc.string cimport memcpy
from libcpp.string cimport string

from cache.cache cimport Outcome
from record.backoff cimport Policy
from record.command cimport APPLIED, LEASE_CONFLICT, Command, TransitionEvent
from record.keys cimport COMPLETED, DEAD, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, key_priority, key_state, put_be64
from record.record cimport Bytes, RecordView, Row, UninitializedView, encode_row, is_nil, kind_of
from record.transitions cimport step
from storage.rocksdb cimport ColumnFamilyHandle, Slice, WriteBatch
from storage.storage cimport (
    ARCHIVE, CODE_INVALID_TRANSITION, CODE_LEASE_CONFLICT, EXPIRIES, IDEMPOTENCY, IDS, JOBS, LINKS, PAYLOADS, RESULTS,
    Status, status_rejected,
)
from store.lookup cimport ID_ROW_BYTES, encode_id_row
from store.store cimport Store, decode_row, put_release_marker, slice_of, slice_of_bytes, thread_count_deltas


cdef inline Status apply_command(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, Outcome* moved
) noexcept nogil:
    """Apply a command to a row. On a fault `moved` and the batch are left as they are.

    CODE_INVALID_TRANSITION also stands for "not due": no verb that a user calls can be refused for that.
    """
    cdef UninitializedView job
    cdef Status status = decode_row(row.key(), row.value(), &job.view)
    if status.ok():
        status = apply_decoded(store, row, &job.view, command, now_us, batch, moved)
    return status


cdef inline Status apply_decoded(
    Store* store,
    const Row& row,
    const RecordView* job,
    const Command* command,
    int64_t now_us,
    WriteBatch* batch,
    Outcome* moved,
) noexcept nogil:
    """The same for a row that has been taken apart already."""
    cdef UninitializedView blank
    cdef RecordView* after = &blank.view
    cdef TransitionEvent made
    cdef Policy policy
    cdef int refusal
    policy_for(store, job.kind, &policy)
    refusal = step(job, command, now_us, &policy, after, &made)
    if refusal != APPLIED:
        return status_rejected(
            CODE_LEASE_CONFLICT if refusal == LEASE_CONFLICT else CODE_INVALID_TRANSITION,
            job.lease_generation,
            job.state,
        )
    moved.row = encode_row(row.key(), after[0], &made.event)
    moved.due_us = after.lease_deadline if after.state == LEASED else after.not_before
    moved.is_written = True
    if key_priority(row.key()) != after.priority or row.is_archived():
        moved.old_row = row
    put_updated_job(store, batch, job.kind, row, moved.row)
    if after.has_dependents >= 0 and (after.state == COMPLETED or after.state == DEAD):
        put_release_marker(batch, store.database.family(LINKS), row.job_id(), store.random())
    if job.expires_at >= 0 and job.state == DEAD and after.state == PENDING:
        # The row of a job that was dead at its time may be gone; that of one that expires no more has to go.
        if after.expires_at >= 0:
            put_expiry(store, batch, after.expires_at, row.job_id())
        else:
            delete_expiry(store, batch, job.expires_at, row.job_id())
    return Status()


# One transition is one WriteBatch: what a new job and a moved job are made of on disk.
#
# Every row that belongs to a job is written in the batch that writes the job, so that no crash can part them. The batch
# is a fresh one of the calling thread: what becomes of the numbers of jobs is gathered beside it.


cdef enum:
    TIME_BYTES = 8
    EXPIRY_BYTES = TIME_BYTES + 16  # and a job id
    # A longer payload or result stands in a row of its own, so that no transition has to copy it.
    MAX_INLINE_BYTES = 4096


cdef inline void encode_expiry(char* out, int64_t expires_at, const char* job_id) noexcept nogil:
    """Write the key of a job's row in the expiries family, which has no value."""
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
    Bytes payload_aside,
    const string* idempotency_name,
    int64_t expires_at,
) noexcept nogil:
    """Add a job with its side rows. A payload of nil stands in the record; a NULL name means no idempotency key."""
    cdef char[ID_ROW_BYTES] id_row
    cdef Slice job_id = Slice(row.job_id(), JOB_ID_BYTES)
    encode_id_row(id_row, row.key(), row.key())
    batch.Put(store.database.family(JOBS), Slice(row.key(), KEY_BYTES), slice_of_bytes(row.value()))
    batch.Put(store.database.family(IDS), job_id, Slice(id_row, ID_ROW_BYTES))
    if idempotency_name != NULL:
        batch.Put(store.database.family(IDEMPOTENCY), slice_of(idempotency_name[0]), job_id)
    if not is_nil(payload_aside):
        batch.Put(store.database.family(PAYLOADS), job_id, slice_of_bytes(payload_aside))
    if expires_at >= 0:
        put_expiry(store, batch, expires_at, row.job_id())
    thread_count_deltas().increment(row.key(), kind_of(row.value()), key_state(row.key()))


cdef inline void put_updated_job(
    Store* store, WriteBatch* batch, Bytes kind, const Row& old, const Row& row
) noexcept nogil:
    """Add a transition: the old row goes, the new one comes; the id row follows a new priority. See put_result."""
    cdef ColumnFamilyHandle* jobs = store.database.family(JOBS)
    cdef char[ID_ROW_BYTES] id_row
    cdef bint has_place = key_priority(old.key()) == key_priority(row.key())
    if old.is_archived():
        batch.Delete(store.database.family(ARCHIVE), Slice(old.key(), KEY_BYTES))
        thread_count_deltas().increment(row.key(), kind, key_state(row.key()))
    elif key_state(old.key()) != key_state(row.key()) or not has_place:  # the rest of a key never changes
        batch.Delete(jobs, Slice(old.key(), KEY_BYTES))
    if key_state(old.key()) != key_state(row.key()) and not old.is_archived():
        thread_count_deltas().transfer(row.key(), kind, key_state(old.key()), key_state(row.key()))
    batch.Put(jobs, Slice(row.key(), KEY_BYTES), slice_of_bytes(row.value()))
    if not has_place:
        encode_id_row(id_row, row.key(), row.key())
        batch.Put(store.database.family(IDS), Slice(row.job_id(), JOB_ID_BYTES), Slice(id_row, ID_ROW_BYTES))


cdef inline void put_result(Store* store, WriteBatch* batch, const Row& row, Bytes external_result) noexcept nogil:
    """Add the result of a job that is completed in the same batch."""
    batch.Put(store.database.family(RESULTS), Slice(row.job_id(), JOB_ID_BYTES), slice_of_bytes(external_result))


cdef inline void policy_for(Store* store, Bytes kind, Policy* out) noexcept nogil:
    """What the settings say for a job of this kind; a kind with a base of its own has it as floor of its cap."""
    cdef int64_t base_secs = store.settings.kind_base_secs(kind.data, kind.size)
    cdef int64_t cap_secs = store.settings.backoff_cap_secs
    if base_secs < 0:
        base_secs = store.settings.backoff_base_secs
    else:
        cap_secs = max(base_secs, cap_secs)
    out.max_attempts = <uint64_t>store.settings.max_attempts
    out.lease_grace_us = store.settings.lease_grace_us
    out.backoff_base_secs = <uint64_t>base_secs
    out.backoff_factor = <uint64_t>store.settings.backoff_factor
    out.backoff_cap_secs = <uint64_t>cap_secs
    out.max_crashes = <uint64_t>store.settings.max_crashes
    out.generation_floor = store.generation_floor
