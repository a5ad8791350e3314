"""Unique keys: who holds one, and what becomes of that job when another comes with the same key.

Nothing is written when a key becomes free: whether it is held is judged when somebody wants it, by the job that its row
names. The caller holds the claim of the key and of that job.
"""

from libc.stdint cimport int64_t, uint8_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport Outcome, PendingChanges, UniqueKeyOwner, append_bytes, assign_bytes
from record.command cimport CANCEL, COALESCE, CoalescedFields, Command
from record.keys cimport DEAD, ID_TEXT_BYTES, JOB_ID_BYTES, LEASED, PENDING, SCOPE_BYTES, format_job_id, key_state
from record.record cimport Bytes, RecordView, Row, equal, is_nil, nil
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport (
    CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, PAYLOADS, UNIQUE, Status, status_corrupt, status_of, status_rejected,
)
from store.apply cimport MAX_INLINE_BYTES, apply_command, apply_decoded
from store.lookup cimport find_locked, get_value
from store.store cimport Store, decode_row, slice_of, slice_of_bytes

# Until when a job holds its key; any greater number is a moment. As in telha_queue/job.py.
cdef enum:
    UNTIL_LEASED = 1
    UNTIL_DONE = 2

# What becomes of a job whose key another one holds. As there.
cdef enum OnConflict:
    CONFLICT_RETURN = 0
    CONFLICT_RAISE = 1
    CONFLICT_REPLACE = 2
    CONFLICT_COALESCE = 3

cdef enum:
    REPLACED_AT = 12  # behind "replaced by "
    REPLACED_BYTES = REPLACED_AT + ID_TEXT_BYTES


# What a new job brings to its key.
cdef struct UniqueRequest:
    Bytes key
    uint8_t on_conflict
    Bytes kind
    Bytes payload
    Bytes headers


cdef inline void encode_unique_row(const char* scope, Bytes key, string* out) noexcept nogil:
    """Write the key of the row that stands for a unique key."""
    assign_bytes(out, scope, SCOPE_BYTES)
    append_bytes(out, key.data, key.size)


cdef inline bint owns_unique_key(const RecordView* job, int64_t now_us) noexcept nogil:
    """Whether a job with a unique key holds it."""
    if job.unique_until == UNTIL_LEASED:
        return job.state == PENDING
    if job.unique_until == UNTIL_DONE:
        return job.state == PENDING or job.state == LEASED
    return job.unique_until > now_us


cdef inline Status find_key_owner(
    Store* store, const char* scope, const string& name, Bytes key, int64_t now_us, PendingChanges* pending, Row* row,
    RecordView* out
) noexcept nogil:
    """The job that holds a unique key, as this call leaves it so far; CODE_NOT_FOUND when the key is free."""
    cdef PinnableSlice job_id
    cdef UniqueKeyOwner* fresh = pending.find_unique_owner(name)
    cdef Status status
    if fresh != NULL:
        row[0] = fresh.row
    else:
        status = get_value(store, UNIQUE, slice_of(name), &job_id)
        if not status.ok():
            return status
        if job_id.size() != JOB_ID_BYTES:
            return status_corrupt(b"the unique row has a wrong length")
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
    const UniqueRequest* wanting,
    const RecordView* holder,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    Outcome* outcome,
    bint* gives_way,
) noexcept nogil:
    """What becomes of a new job whose outcome has the row of the job that holds its key.

    That row is its outcome, or a fault is; or else the holder `gives_way` to it, by `replace_key_owner`.
    """
    if wanting.on_conflict == CONFLICT_RETURN:
        return Status()
    if wanting.on_conflict == CONFLICT_REPLACE:
        gives_way[0] = True
        return Status()
    if wanting.on_conflict == CONFLICT_COALESCE and holder.state == PENDING and equal(holder.kind, wanting.kind):
        return _coalesce(store, wanting, holder, now_us, batch, pending, outcome)
    return status_rejected(CODE_UNIQUE_CONFLICT, 0, holder.state)


cdef inline Status _coalesce(
    Store* store,
    const UniqueRequest* wanting,
    const RecordView* holder,
    int64_t now_us,
    WriteBatch* batch,
    PendingChanges* pending,
    Outcome* outcome,
) noexcept nogil:
    """The holder stays where it is, and takes payload and headers. A payload in a row of its own stays in one."""
    cdef Outcome moved
    cdef Command command
    cdef CoalescedFields brought
    cdef Status status
    cdef bint is_aside = is_nil(holder.payload) or wanting.payload.size > MAX_INLINE_BYTES
    brought.payload = nil() if is_aside else wanting.payload
    brought.payload_bytes = wanting.payload.size
    brought.headers = wanting.headers
    command.operation = COALESCE
    command.coalesced = &brought
    status = apply_decoded(store, outcome.row, holder, &command, now_us, batch, &moved)
    if not status.ok():
        return status
    if is_aside:
        batch.Put(
            store.database.family(PAYLOADS), Slice(moved.row.job_id(), JOB_ID_BYTES), slice_of_bytes(wanting.payload)
        )
    outcome.row = moved.row
    pending.side_effects.add()[0] = moved
    return status


cdef inline Status replace_key_owner(
    Store* store, const Row& row, const char* new_id, int64_t now_us, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Cancel the job that has held a key, for the sake of a new one. One that has ended stays as it is."""
    cdef char[REPLACED_BYTES] detail
    cdef Command command
    cdef Outcome moved
    cdef Status status
    if key_state(row.key()) != PENDING and key_state(row.key()) != LEASED:
        return status
    command.operation = CANCEL
    command.detail.data = detail
    command.detail.size = REPLACED_BYTES
    memcpy(detail, b"replaced by ", REPLACED_AT)
    format_job_id(detail + REPLACED_AT, new_id)
    status = apply_command(store, row, &command, now_us, batch, &moved)
    if status.ok():
        pending.side_effects.add()[0] = moved
    return status


cdef inline Status retry_with_unique_key(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* moved
) noexcept nogil:
    """Put a dead job back, and with it its unique key, if it has one.

    CODE_UNIQUE_CONFLICT, and the row of the job that holds the key, when that is another one.
    """
    cdef RecordView job
    cdef RecordView holder
    cdef Row held
    cdef string name
    cdef bint is_free
    cdef Status status = decode_row(row.key(), row.value(), &job)
    if not status.ok():
        return status
    if is_nil(job.unique_key) or job.state != DEAD:
        return apply_decoded(store, row, &job, command, now_us, batch, moved)
    encode_unique_row(row.key(), job.unique_key, &name)
    status = find_key_owner(store, row.key(), name, job.unique_key, now_us, pending, &held, &holder)
    is_free = status.code == CODE_NOT_FOUND
    if status.ok() and memcmp(held.job_id(), row.job_id(), JOB_ID_BYTES) != 0:
        moved.row = held
        return status_rejected(CODE_UNIQUE_CONFLICT, 0, holder.state)
    if status.ok() or is_free:
        status = apply_decoded(store, row, &job, command, now_us, batch, moved)
    if status.ok() and is_free:
        put_unique_key(store, name, moved.row, batch, pending)
    return status


cdef inline void put_unique_key(
    Store* store, const string& name, const Row& row, WriteBatch* batch, PendingChanges* pending
) noexcept nogil:
    """Make a unique key lead to a job."""
    cdef UniqueKeyOwner* fresh = pending.unique_owners.add()
    batch.Put(store.database.family(UNIQUE), slice_of(name), Slice(row.job_id(), JOB_ID_BYTES))
    fresh.name = name
    fresh.row = row
