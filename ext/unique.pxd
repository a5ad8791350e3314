"""Unique keys: who holds one, and what becomes of that job when another comes with the same key.

Nothing is written when a key becomes free: whether it is held is judged when somebody wants it, by the job that its row
names. The caller holds the claim of the key and of that job.
"""

from libc.stdint cimport int64_t, uint8_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from batch cimport MAX_INLINE_BYTES
from command cimport CANCEL, COALESCE, Coalesced, Command
from keys cimport DEAD, ID_TEXT_BYTES, JOB_ID_BYTES, LEASED, PENDING, SCOPE_BYTES, key_state, write_id
from lookup cimport find_claimed, get
from outcome cimport (
    CODE_NOT_FOUND,
    CODE_UNIQUE_CONFLICT,
    Fault,
    Fresh,
    Met,
    Outcome,
    append_text,
    fault_corrupt,
    fault_of,
    fault_refused,
    set_text,
)
from record cimport Bytes, View, is_nil, nil, same
from rocksdb cimport PinnableSlice, Slice, WriteBatch
from row cimport Row
from store cimport PAYLOADS, UNIQUE, Store, slice_of, slice_of_bytes, view_row
from transit cimport transit, transit_viewed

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
cdef struct Wanting:
    Bytes key
    uint8_t on_conflict
    Bytes kind
    Bytes payload
    Bytes headers


cdef inline void name_unique(const char* scope, Bytes key, string* out) noexcept nogil:
    """Write the key of the row that stands for a unique key."""
    set_text(out, scope, SCOPE_BYTES)
    append_text(out, key.data, key.size)


cdef inline bint is_holding(const View* job, int64_t now_us) noexcept nogil:
    """Whether a job with a unique key holds it."""
    if job.unique_until == UNTIL_LEASED:
        return job.state == PENDING
    if job.unique_until == UNTIL_DONE:
        return job.state == PENDING or job.state == LEASED
    return job.unique_until > now_us


cdef inline Fault find_holder(
    Store* store, const char* scope, const string& name, Bytes key, int64_t now_us, Met* met, Row* row, View* out
) noexcept nogil:
    """The job that holds a unique key, as this call leaves it so far; CODE_NOT_FOUND when the key is free."""
    cdef PinnableSlice job_id
    cdef Fresh* fresh = met.fresh_of(name)
    cdef Fault fault
    if fresh != NULL:
        row[0] = fresh.row
    else:
        fault = get(store, UNIQUE, slice_of(name), &job_id)
        if not fault.ok():
            return fault
        if job_id.size() != JOB_ID_BYTES:
            return fault_corrupt(b"the unique row has a wrong length")
        fault = find_claimed(store, scope, job_id.data(), NULL, PENDING, row)
        if not fault.ok():
            return fault
    row[0] = met.latest(row[0])
    fault = view_row(row.key(), row.value(), out)
    if fault.ok() and not (same(out.unique_key, key) and is_holding(out, now_us)):
        return fault_of(CODE_NOT_FOUND)
    return fault


cdef inline Fault settle_conflict(
    Store* store,
    const Wanting* wanting,
    const View* holder,
    int64_t now_us,
    WriteBatch* batch,
    Met* met,
    Outcome* outcome,
    bint* gives_way,
) noexcept nogil:
    """What becomes of a new job whose outcome has the row of the job that holds its key.

    That row is its outcome, or a fault is; or else the holder `gives_way` to it, by `replace_holder`.
    """
    if wanting.on_conflict == CONFLICT_RETURN:
        return Fault()
    if wanting.on_conflict == CONFLICT_REPLACE:
        gives_way[0] = True
        return Fault()
    if wanting.on_conflict == CONFLICT_COALESCE and holder.state == PENDING and same(holder.kind, wanting.kind):
        return _coalesce(store, wanting, holder, now_us, batch, met, outcome)
    return fault_refused(CODE_UNIQUE_CONFLICT, 0, holder.state)


cdef inline Fault _coalesce(
    Store* store,
    const Wanting* wanting,
    const View* holder,
    int64_t now_us,
    WriteBatch* batch,
    Met* met,
    Outcome* outcome,
) noexcept nogil:
    """The holder stays where it is, and takes payload and headers. A payload in a row of its own stays in one."""
    cdef Outcome moved
    cdef Command command
    cdef Coalesced brought
    cdef Fault fault
    cdef bint is_aside = is_nil(holder.payload) or wanting.payload.size > MAX_INLINE_BYTES
    brought.payload = nil() if is_aside else wanting.payload
    brought.payload_bytes = wanting.payload.size
    brought.headers = wanting.headers
    command.verb = COALESCE
    command.coalesced = &brought
    fault = transit_viewed(store, outcome.row, holder, &command, now_us, batch, &moved)
    if not fault.ok():
        return fault
    if is_aside:
        batch.Put(
            store.database.family(PAYLOADS), Slice(moved.row.job_id(), JOB_ID_BYTES), slice_of_bytes(wanting.payload)
        )
    outcome.row = moved.row
    met.changed.add()[0] = moved
    return fault


cdef inline Fault replace_holder(
    Store* store, const Row& row, const char* new_id, int64_t now_us, WriteBatch* batch, Met* met
) noexcept nogil:
    """Cancel the job that has held a key, for the sake of a new one. One that has ended stays as it is."""
    cdef char[REPLACED_BYTES] detail
    cdef Command command
    cdef Outcome moved
    cdef Fault fault
    if key_state(row.key()) != PENDING and key_state(row.key()) != LEASED:
        return fault
    command.verb = CANCEL
    command.detail.data = detail
    command.detail.size = REPLACED_BYTES
    memcpy(detail, b"replaced by ", REPLACED_AT)
    write_id(detail + REPLACED_AT, new_id)
    fault = transit(store, row, &command, now_us, batch, &moved)
    if fault.ok():
        met.changed.add()[0] = moved
    return fault


cdef inline Fault retry_keyed(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, Met* met, Outcome* moved
) noexcept nogil:
    """Put a dead job back, and with it its unique key, if it has one.

    CODE_UNIQUE_CONFLICT, and the row of the job that holds the key, when that is another one.
    """
    cdef View job
    cdef View holder
    cdef Row held
    cdef string name
    cdef bint is_free
    cdef Fault fault = view_row(row.key(), row.value(), &job)
    if not fault.ok():
        return fault
    if is_nil(job.unique_key) or job.state != DEAD:
        return transit_viewed(store, row, &job, command, now_us, batch, moved)
    name_unique(row.key(), job.unique_key, &name)
    fault = find_holder(store, row.key(), name, job.unique_key, now_us, met, &held, &holder)
    is_free = fault.code == CODE_NOT_FOUND
    if fault.ok() and memcmp(held.job_id(), row.job_id(), JOB_ID_BYTES) != 0:
        moved.row = held
        return fault_refused(CODE_UNIQUE_CONFLICT, 0, holder.state)
    if fault.ok() or is_free:
        fault = transit_viewed(store, row, &job, command, now_us, batch, moved)
    if fault.ok() and is_free:
        take_key(store, name, moved.row, batch, met)
    return fault


cdef inline void take_key(
    Store* store, const string& name, const Row& row, WriteBatch* batch, Met* met
) noexcept nogil:
    """Make a unique key lead to a job."""
    cdef Fresh* fresh = met.fresh.add()
    batch.Put(store.database.family(UNIQUE), slice_of(name), Slice(row.job_id(), JOB_ID_BYTES))
    fresh.name = name
    fresh.row = row
