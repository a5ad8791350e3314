"""Unique keys: ownership, and resolving a conflict between a new job and the key's owner.

Nothing is written when a key becomes free. Ownership is evaluated on demand, from the job that the key's row points to.
The caller must hold the locks of both the key and that job.
"""

from libc.stdint cimport int64_t, uint8_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport Outcome, PendingChanges, UniqueKeyOwner, append_bytes, assign_bytes
from record.command cimport CANCEL, COALESCE, EXPIRE, RECORD_OUTCOME, CoalescedFields, Command, make_command
from record.keys cimport (
    COMPLETED, DEAD, ID_TEXT_BYTES, JOB_ID_BYTES, LEASED, PENDING, SCOPE_BYTES, format_job_id, key_state,
)
from record.record cimport Bytes, RecordView, Row, equal, is_nil, nil
from record.transitions cimport UNTIL_DONE, UNTIL_LEASED, is_expired
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, PAYLOADS, UNIQUE, Status, status_corrupt, status_of, status_rejected,
)
from store.apply cimport MAX_INLINE_BYTES, apply_command, apply_decoded, put_without_event
from store.lookup cimport find_locked, get_value
from store.store cimport Store, decode_row, slice_of, slice_of_bytes

# What to do when another job owns the key. Must match telha_queue/job.py.
cdef enum OnConflict:
    CONFLICT_RETURN = 0
    CONFLICT_RAISE = 1
    CONFLICT_REPLACE = 2
    CONFLICT_COALESCE = 3
    CONFLICT_DEBOUNCE = 4

cdef enum:
    REPLACED_AT = 12  # len("replaced by ")
    REPLACED_BYTES = REPLACED_AT + ID_TEXT_BYTES


# The fields of a new job that conflict resolution needs.
cdef struct UniqueRequest:
    Bytes key
    uint8_t on_conflict
    Bytes kind
    Bytes payload
    Bytes headers
    int64_t cost
    int64_t not_before
    int64_t max_wait_us


cdef inline void encode_unique_row(const char* scope, Bytes key, string* out) noexcept nogil:
    """Encode a row key of the `unique` column family."""
    assign_bytes(out, scope, SCOPE_BYTES)
    append_bytes(out, key.data, key.size)


cdef inline bint owns_unique_key(const RecordView* job, int64_t now_us) noexcept nogil:
    """Whether a job's unique key is still in force."""
    if job.unique_until == UNTIL_LEASED:
        return job.state == PENDING
    if job.unique_until == UNTIL_DONE:
        return job.state == PENDING or job.state == LEASED
    return job.unique_until > now_us


cdef inline Status find_key_owner(
    Store* store, const char* scope, const string& row_key, Bytes key, int64_t now_us, PendingChanges* pending,
    Row* row, RecordView* out
) noexcept nogil:
    """Read the job that owns a unique key, including staged changes. Returns CODE_NOT_FOUND if the key is free.

    `row` is then the job that last owned the key, or null if there is none.
    """
    cdef PinnableSlice job_id
    cdef UniqueKeyOwner* staged_owner = pending.find_unique_owner(row_key)
    cdef Status status
    if staged_owner != NULL:
        row[0] = staged_owner.row
    else:
        status = get_value(store, UNIQUE, slice_of(row_key), &job_id)
        if not status.ok():
            return status
        if job_id.size() != JOB_ID_BYTES:
            return status_corrupt(b"the unique row has an invalid length (expected 16 bytes)")
        status = find_locked(store, scope, job_id.data(), NULL, PENDING, row)
        if not status.ok():
            return status
    row[0] = pending.latest(row[0])
    status = decode_row(row.key(), row.value(), out)
    if status.ok() and not (equal(out.unique_key, key) and owns_unique_key(out, now_us)):
        return status_of(CODE_NOT_FOUND)
    return status


cdef inline Status resolve_conflict(
    Store* store,
    const UniqueRequest* request,
    const RecordView* owner,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    Outcome* outcome,
    bint* replaces_owner,
) noexcept nogil:
    """Apply a new job's conflict policy. On entry, `outcome.row` is the owner's row.

    The result is the owner (possibly coalesced) or an error. If the owner must give way, this only sets
    `replaces_owner`, and the caller must stage the new job and call `supersede`.
    """
    cdef bint is_same_kind = equal(owner.kind, request.kind)
    if request.on_conflict == CONFLICT_RETURN and is_same_kind:
        return Status()
    if request.on_conflict == CONFLICT_REPLACE:
        replaces_owner[0] = True
        return Status()
    if request.on_conflict == CONFLICT_RAISE or owner.state != PENDING or not is_same_kind:
        return status_rejected(CODE_UNIQUE_CONFLICT, 0, owner.state)
    if is_expired(owner, now_us):  # it would never run the new payload
        replaces_owner[0] = True
        return Status()
    return _coalesce(store, request, owner, now_us, batch, pending, outcome)


cdef inline Status _coalesce(
    Store* store,
    const UniqueRequest* request,
    const RecordView* owner,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    Outcome* outcome,
) noexcept nogil:
    """Replace the owner's payload, headers and cost, keeping its position. An external payload stays external."""
    cdef Outcome updated
    cdef Command command = make_command(COALESCE)
    cdef CoalescedFields fields
    cdef Status status
    cdef bint is_external = is_nil(owner.payload) or request.payload.size > MAX_INLINE_BYTES
    fields.payload = nil() if is_external else request.payload
    fields.payload_bytes = request.payload.size
    fields.headers = request.headers
    fields.cost = request.cost
    if request.on_conflict == CONFLICT_DEBOUNCE:
        command.not_before, command.delay_us = request.not_before, request.max_wait_us
    command.coalesced = &fields
    status = apply_decoded(store, outcome.row, owner, &command, now_us, batch, &updated)
    if not status.ok():
        return status
    if is_external:
        batch.Put(
            store.database.family(PAYLOADS), Slice(updated.row.job_id(), JOB_ID_BYTES), slice_of_bytes(request.payload)
        )
    outcome.row = updated.row
    pending.side_effects.add()[0] = updated
    return status


cdef inline Status supersede(
    Store* store, const Row& row, bint is_owner, const UniqueRequest* request, const char* new_id, int64_t now_us,
    WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Mark a key's previous owner as replaced by the job `new_id`, if that makes its work stale.

    A job that still owns the key is also cancelled or expired, unless it has finished.
    """
    cdef char[REPLACED_BYTES] detail
    cdef Command command
    cdef RecordView job
    cdef Outcome updated
    cdef Status status = decode_row(row.key(), row.value(), &job)
    if not status.ok() or not _supersedes(request, &job, is_owner):
        return status
    memcpy(detail, b"replaced by ", REPLACED_AT)
    format_job_id(detail + REPLACED_AT, new_id)
    job.replaced_by.data = detail + REPLACED_AT
    job.replaced_by.size = ID_TEXT_BYTES
    if is_owner and job.state != DEAD:
        command.operation = CANCEL if request.on_conflict == CONFLICT_REPLACE else EXPIRE
        command.detail.data = detail
        command.detail.size = REPLACED_BYTES
        status = apply_decoded(store, row, &job, &command, now_us, batch, &updated)
    else:
        put_without_event(store, row, &job, batch, &updated)
    if status.ok():
        pending.side_effects.add()[0] = updated
    return status


cdef inline bint _supersedes(const UniqueRequest* request, const RecordView* previous, bint is_owner) noexcept nogil:
    # Must match _supersedes in telha_queue/engines/rules/enqueue.py.
    if request.on_conflict == CONFLICT_RETURN or request.on_conflict == CONFLICT_RAISE or previous.state == COMPLETED:
        return False
    if not is_owner and previous.unique_until != UNTIL_LEASED and previous.unique_until != UNTIL_DONE:
        return False  # the key's time has lapsed
    return request.on_conflict == CONFLICT_REPLACE or equal(previous.kind, request.kind)


cdef inline Status retry_with_unique_key(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* updated
) noexcept nogil:
    """Retry a dead job and reacquire its unique key, if it has one.

    If another job owns the key, returns CODE_UNIQUE_CONFLICT with that job's row in `updated`.
    """
    cdef RecordView job
    cdef RecordView owner
    cdef Row owner_row
    cdef string row_key
    cdef bint is_free
    cdef Status status = decode_row(row.key(), row.value(), &job)
    if not status.ok():
        return status
    if is_nil(job.unique_key) or job.state != DEAD:
        return apply_decoded(store, row, &job, command, now_us, batch, updated)
    encode_unique_row(row.key(), job.unique_key, &row_key)
    status = find_key_owner(store, row.key(), row_key, job.unique_key, now_us, pending, &owner_row, &owner)
    is_free = status.code == CODE_NOT_FOUND
    if status.ok() and memcmp(owner_row.job_id(), row.job_id(), JOB_ID_BYTES) != 0:
        updated.row = owner_row
        return status_rejected(CODE_UNIQUE_CONFLICT, 0, owner.state)
    if status.ok() or is_free:
        status = apply_decoded(store, row, &job, command, now_us, batch, updated)
    if status.ok() and is_free:
        put_unique_key(store, row_key, updated.row, batch, pending)
    return status


cdef inline bint records_unique_key(const Command* command) noexcept nogil:
    """Whether a command gives a unique key to a job that it records as dead."""
    return command.operation == RECORD_OUTCOME and command.worker_id.size > 0 and command.continuation.size > 0


cdef inline Status record_with_unique_key(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* updated
) noexcept nogil:
    """Apply such a command. Must match `become_last_owner` in telha_queue/engines/rules/keys.py."""
    cdef RecordView owner
    cdef Row owner_row
    cdef string row_key
    cdef bint is_free
    cdef Status status
    encode_unique_row(row.key(), command.worker_id, &row_key)
    status = find_key_owner(store, row.key(), row_key, command.worker_id, now_us, pending, &owner_row, &owner)
    is_free = status.code == CODE_NOT_FOUND
    if status.ok() or is_free:
        status = apply_command(store, row, command, now_us, batch, updated)
    if status.ok() and is_free and (owner_row.is_null() or key_state(owner_row.key()) in (COMPLETED, DEAD)):
        put_unique_key(store, row_key, updated.row, batch, pending)
    return status


cdef inline void put_unique_key(
    Store* store, const string& row_key, const Row& row, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Stage the row that points a unique key to this job."""
    cdef UniqueKeyOwner* staged_owner = pending.unique_owners.add()
    batch.Put(store.database.family(UNIQUE), slice_of(row_key), Slice(row.job_id(), JOB_ID_BYTES))
    staged_owner.name = row_key
    staged_owner.row = row
