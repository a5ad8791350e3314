# cython: freethreading_compatible=True
"""JobRecord, and Python bindings for keys, records and transitions. Does not link RocksDB.

`telha_queue.job` imports this module, so this module imports the rest of the package lazily.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from libc.stdint cimport INT64_MAX, UINT32_MAX, UINT64_MAX, int64_t, uint32_t, uint64_t, uint8_t
from libcpp.string cimport string

cimport record.backoff as backoff
cimport record.keys as keys
cimport record.transitions as transitions
from python.kind_keys cimport kind_key
from python.values cimport (
    append_record, append_value, bytes_or_none, checked_bytes, checked_uint, headers_of, ids_of, int_or_none,
    make_error, read_command, read_policy, read_values, require_length, text_or_none,
)
from record.command cimport APPLIED, COALESCE, CoalescedFields, Command, make_command
from record.record cimport (
    Bytes, RecordView, Row, archived_row_of, cost_of, decode, finished_at_us, is_nil, kMaxCost, kOk, kProgressScale,
    kUnsupportedVersion, matches_key, nil, row_of,
)

cdef extern from "storage/platform.hpp":
    const bint TELHA_LINUX

IS_LINUX_BUILD = TELHA_LINUX

cdef enum:
    EVENT_FIELDS = 5

cdef tuple _POLICIES = ("hold", "cancel", "proceed")  # indexed by the stored value; must match telha_queue/job.py


@cython.final
@cython.freelist(256)
@cython.no_gc  # records cannot form reference cycles, and fetching 1,000 of them must not trigger a collection
cdef class JobRecord:
    """An immutable snapshot of a job, as returned by a queue operation.

    A record does not reflect later changes to the job; call `Queue.get` for its current state. The record of a leased
    job also identifies the lease: pass it to `extend`, `checkpoint`, `complete` or `fail`.

    Timestamps are in microseconds since the Unix epoch. Fields are decoded on access. Two records are equal if their
    keys and stored bytes are equal. Records cannot be pickled; to pass a lease to another process, use `Lease`.
    """

    # _row must be set only once, because _view points into it. It is set here, or directly by `_rocks` (which has
    # validated the row) or `_wire`. While it is null, reading a stored field raises.
    def __init__(
        self, bytes key not None, bytes value not None, source=None, bint is_archived=False, bint is_new=False
    ):
        if not self._row.is_null():
            raise TypeError("JobRecord is already initialized")
        if PyBytes_GET_SIZE(key) != keys.KEY_BYTES:
            raise make_error("CorruptRecord", f"key: {len(key)} bytes instead of {keys.KEY_BYTES}")
        if is_archived:
            self._row = archived_row_of(PyBytes_AS_STRING(key), checked_bytes("value", value))
        else:
            self._row = row_of(PyBytes_AS_STRING(key), checked_bytes("value", value))
        try:
            self.view()
        except BaseException:
            self._row = Row()
            raise
        self._source = source
        self._is_new = is_new

    def __dealloc__(self):
        del self._view

    cdef const RecordView* view(self) except NULL:
        cdef RecordView* view
        with cython.critical_section(self):
            if self._view == NULL:
                if self._row.is_null():
                    raise make_error("InvalidType", "JobRecord is not initialized; use a record returned by a queue")
                view = new RecordView()
                try:
                    _decode(self._row.value(), view)
                    if not matches_key(view[0], self._row.key()):
                        raise make_error("CorruptRecord", "record: stored under the key of another job or state")
                except BaseException:
                    del view
                    raise
                self._view = view
            return self._view

    @property
    def is_new(self):
        """True if the call that returned this record created the job; False if the job already existed."""
        return self._is_new

    @property
    def key(self):
        """The 58-byte storage key. Its format (docs/internals/format.md) is internal and may change."""
        self.view()
        return PyBytes_FromStringAndSize(self._row.key(), keys.KEY_BYTES)

    @property
    def value(self):
        """The encoded record. Its format is internal and may change."""
        self.view()
        return bytes_or_none(self._row.value())

    @property
    def is_archived(self):
        """Whether the job is in the archive. Ignored when records are compared."""
        self.view()
        return self._row.is_archived()

    @property
    def scope(self):
        """The scope that the job belongs to, including its name if the queue has stored one."""
        cdef bytes scope = self.key[:keys.SCOPE_BYTES]
        return _types().Scope(scope) if self._source is None else self._source.scope_of(scope)

    @property
    def job_id(self):
        """The job's id, a UUIDv7. Ids sort in enqueue order."""
        return _types().UUID(bytes=bytes_or_none(self.view().job_id))

    @property
    def kind(self):
        """The type of work, which workers use to select jobs and handlers."""
        return text_or_none(self.view().kind)

    @property
    def payload(self):
        """The job's input. A large payload is loaded on first access, which raises StoreClosed after `close`."""
        with cython.critical_section(self):
            if self._payload is not None:
                return self._payload
        if not is_nil(self.view().payload):
            payload = bytes_or_none(self.view().payload)
        elif self._source is not None:
            payload = self._source.load_payload(bytes_or_none(self.view().job_id))
        else:
            raise make_error("StorageError", "the payload is stored separately; read the job with Queue.get")
        with cython.critical_section(self):
            self._payload = payload
        return payload

    @property
    def payload_bytes(self):
        """The payload's length in bytes. Does not load the payload."""
        return self.view().payload_bytes

    @property
    def priority(self):
        """The priority, from 0 to 255. Lower numbers are leased first."""
        return self.view().priority

    @property
    def created_at(self):
        """When the job was enqueued, in microseconds since the epoch. Unique within a queue."""
        return self.view().created_at

    @property
    def ended_at(self):
        """When the job was completed or died, in microseconds since the epoch, or None if it is unfinished."""
        cdef const RecordView* job = self.view()
        return finished_at_us(job[0]) if job.state == keys.COMPLETED or job.state == keys.DEAD else None

    @property
    def state(self):
        """The job's state when this record was returned."""
        return _types().states[self.view().state]

    @property
    def attempts(self):
        """The number of leases that failed or expired since the job was enqueued or last passed to `retry`."""
        return self.view().attempts

    @property
    def lease_generation(self):
        """The fencing token. It increases with every lease and never decreases."""
        return self.view().lease_generation

    @property
    def worker_id(self):
        """The worker that holds the lease, or None if the job is not leased."""
        return text_or_none(self.view().worker_id)

    @property
    def lease_deadline(self):
        """When the lease expires, in microseconds since the epoch, or None if the job is not leased."""
        return int_or_none(self.view().lease_deadline)

    @property
    def not_before(self):
        """The earliest lease time, in microseconds since the epoch, or None. Dependencies may delay the job further."""
        return int_or_none(self.view().held_not_before if self.is_held else self.view().not_before)

    @property
    def idempotency_key(self):
        """The idempotency key, or None. Enqueueing with the same key returns this job instead of a new one."""
        return text_or_none(self.view().idempotency_key)

    @property
    def max_attempts(self):
        """The job's attempt limit, or None if `QueueConfig.max_attempts` applies."""
        return int_or_none(self.view().max_attempts)

    @property
    def continuation(self):
        """The data last saved with `checkpoint` under the current lease, or None."""
        return bytes_or_none(self.view().continuation)

    @property
    def events(self):
        """The event trail, oldest first. Only the first event and the latest 256 are retained."""
        return _events(self.view())

    @property
    def events_dropped(self):
        """The number of events that were dropped from `events`."""
        return self.view().events_dropped

    @property
    def dead_reason(self):
        """A short code for why the job is dead, or None if it is not dead."""
        return text_or_none(self.view().dead_reason)

    @property
    def reaped_worker_id(self):
        """The worker whose expired lease the reaper reclaimed, or None. Kept until the next lease at most."""
        return text_or_none(self.view().reaped_worker_id)

    @property
    def crashes(self):
        """How many of `attempts` were crashes: the lease expired, or `fail` reported a crash."""
        return self.view().crashes

    @property
    def lease_ttl_us(self):
        """The current lease's duration in microseconds, or None. Heartbeats use it as their default TTL."""
        return int_or_none(self.view().lease_ttl_us)

    @property
    def headers(self):
        """Metadata such as a trace context, as a read-only mapping from str to str. May be empty."""
        return headers_of(self.view().headers)

    @property
    def expires_at(self):
        """When the job expires and can no longer be leased, in microseconds since the epoch, or None."""
        return int_or_none(self.view().expires_at)

    @property
    def progress(self):
        """The fraction of the work done, from 0 to 1, as reported under the latest lease, or None."""
        return None if self.view().progress < 0 else self.view().progress / <double>kProgressScale

    @property
    def progress_text(self):
        """The progress message reported under the latest lease, or None."""
        return text_or_none(self.view().progress_text)

    @property
    def durable_continuation(self):
        """The data last saved with `checkpoint(durable=True)` under any lease, or None. Cleared on completion."""
        return bytes_or_none(self.view().durable_continuation)

    @property
    def result(self):
        """The result passed to `complete`, or None.

        A large result is loaded on first access, which raises StoreClosed after `close`.
        """
        with cython.critical_section(self):
            if self._result is not None:
                return self._result
        if self.view().result_bytes < 0:
            return None
        if not is_nil(self.view().result):
            result = bytes_or_none(self.view().result)
        elif self._source is not None:
            result = self._source.load_result(bytes_or_none(self.view().job_id))
        else:
            raise make_error("StorageError", "the result is stored separately; read the job with Queue.get")
        with cython.critical_section(self):
            self._result = result
        return result

    @property
    def result_bytes(self):
        """The result's length in bytes, or None if there is no result. Does not load the result."""
        return int_or_none(self.view().result_bytes)

    @property
    def group(self):
        """The job's group within its scope, such as a customer, or None. Limits can apply per group."""
        return text_or_none(self.view().group)

    @property
    def cost(self):
        """The amount that each lease of the job takes from a limit's `cost_rate`. The default is 1."""
        return cost_of(self.view()[0])

    @property
    def unique_key(self):
        """The key of the job's `Unique` constraint, or None. Only one job per scope holds a key at a time."""
        return text_or_none(self.view().unique_key)

    @property
    def unique_until(self):
        """When the unique key is released: 1 when leased, 2 when finished, else a timestamp. None without a key."""
        return int_or_none(self.view().unique_until)

    @property
    def replaced_by(self):
        """The id of the newer job that has superseded this one through its unique key, or None. See `Unique`."""
        text = text_or_none(self.view().replaced_by)
        return None if text is None else _types().UUID(text)

    @property
    def depends_on(self):
        """The ids of all the job's dependencies."""
        return ids_of(self.view().depends_on)

    @property
    def dependency_policy(self):
        """What happens if a dependency dies: "hold", "cancel" or "proceed". None if there are no dependencies."""
        cdef int64_t policy = self.view().dependency_policy
        return None if policy < 0 else _POLICIES[policy] if policy < len(_POLICIES) else str(policy)

    @property
    def waits_for(self):
        """The ids of the dependencies that the job is still waiting for."""
        return ids_of(self.view().waits_for)

    @property
    def is_held(self):
        """Whether the job is pending but blocked by its dependencies."""
        return self.view().state == keys.PENDING and not is_nil(self.view().waits_for)

    @property
    def has_dependents(self):
        """Whether any other job waits, or has waited, for this one."""
        return self.view().has_dependents >= 0

    @property
    def last_error(self):
        """The message of the latest failure or lease expiry in `events`, or None. `Queue.retry` clears it."""
        for event in reversed(self.events):
            if event.transition in ("failed", "dead") and event.detail is not None:  # an expiry has no message
                return event.detail
            if event.transition == "reaped":
                return f"lease of {event.detail} expired"
            if event.transition == "retried":
                break
        return None

    def __eq__(self, other):
        if not isinstance(other, JobRecord):
            return NotImplemented
        return self.key == other.key and self.value == other.value

    def __hash__(self):
        return hash((self.key, self.value))

    def __repr__(self):
        kind = self.kind if self.kind.isprintable() else ascii(self.kind)  # escape terminal control characters
        return f"<JobRecord {self.job_id} {kind} {self.state.name.lower()} attempts={self.attempts}>"

    def __reduce__(self):
        raise TypeError("a JobRecord cannot be pickled; send a Lease, or the fields you need")


# Keys.


def encode_key(bytes scope not None, state, priority, created_at, bytes job_id not None):
    """Build the 58-byte key of a job."""
    cdef char[keys.KEY_BYTES] key
    require_length("scope", scope, keys.SCOPE_BYTES)
    require_length("job_id", job_id, keys.JOB_ID_BYTES)
    keys.encode_key(
        key, PyBytes_AS_STRING(scope),
        <uint8_t>checked_uint("state", state, keys.DEAD), <uint8_t>checked_uint("priority", priority, 255),
        checked_uint("created_at", created_at, INT64_MAX), PyBytes_AS_STRING(job_id),
    )
    return PyBytes_FromStringAndSize(key, keys.KEY_BYTES)


def decode_key(bytes key not None):
    """Split a key into (scope, state, priority, created_at, job_id)."""
    require_length("key", key, keys.KEY_BYTES)
    cdef const char* c_key = PyBytes_AS_STRING(key)
    return (
        key[:keys.SCOPE_BYTES],
        keys.key_state(c_key),
        keys.key_priority(c_key),
        keys.key_created_at_us(c_key),
        PyBytes_FromStringAndSize(keys.key_job_id(c_key), keys.JOB_ID_BYTES),
    )


def patch_state(bytes key not None, state):
    """Return the key of the same job in another state."""
    require_length("key", key, keys.KEY_BYTES)
    cdef bytes patched = PyBytes_FromStringAndSize(PyBytes_AS_STRING(key), keys.KEY_BYTES)
    keys.patch_state(PyBytes_AS_STRING(patched), <uint8_t>checked_uint("state", state, keys.DEAD))
    return patched


def prefix_successor(bytes prefix not None):
    """Return the smallest byte string greater than every string that starts with `prefix`, or None if none exists."""
    cdef bytes successor = PyBytes_FromStringAndSize(PyBytes_AS_STRING(prefix), PyBytes_GET_SIZE(prefix))
    if PyBytes_GET_SIZE(prefix) < 2:  # CPython shares bytes objects this short, so they must not be modified
        return bytes([prefix[0] + 1]) if prefix and prefix[0] != 0xFF else None
    cdef size_t size = keys.prefix_successor(PyBytes_AS_STRING(successor), <size_t>len(successor))
    return successor[:size] if size else None


def make_job_id(created_at, random):
    """Return the bytes of a UUIDv7 that sorts by `created_at` and ends in 62 bits of `random`."""
    cdef char[keys.JOB_ID_BYTES] job_id
    cdef uint64_t created_at_us = checked_uint("created_at", created_at, INT64_MAX)
    keys.make_job_id(job_id, created_at_us, checked_uint("random", random, UINT64_MAX))
    return PyBytes_FromStringAndSize(job_id, keys.JOB_ID_BYTES)


# Records.


def encode_record(fields):
    """Encode a record in canonical form. Raises InvalidArgument if the result would not decode."""
    cdef string out
    cdef RecordView view
    cdef const char* reason = NULL
    out.push_back(1)
    append_record(&out, tuple(fields))
    if decode(out.data(), out.size(), &view, &reason) != kOk:
        raise make_error("InvalidArgument", f"not a record: {(<bytes>reason).decode()}")
    return PyBytes_FromStringAndSize(out.data(), <Py_ssize_t>out.size())


def decode_record(bytes value not None):
    """Decode and validate a record. Raises CorruptRecord, or UnsupportedVersion for a newer format."""
    cdef RecordView view
    _decode(checked_bytes("value", value), &view)
    from telha_queue.model.record import RecordFields

    return RecordFields(
        job_id=bytes_or_none(view.job_id),
        kind=text_or_none(view.kind),
        payload=bytes_or_none(view.payload),
        priority=view.priority,
        created_at=view.created_at,
        state=view.state,
        attempts=view.attempts,
        lease_generation=view.lease_generation,
        worker_id=text_or_none(view.worker_id),
        lease_deadline=int_or_none(view.lease_deadline),
        not_before=int_or_none(view.not_before),
        idempotency_key=text_or_none(view.idempotency_key),
        max_attempts=int_or_none(view.max_attempts),
        continuation=bytes_or_none(view.continuation),
        events=_events(&view),
        payload_bytes=view.payload_bytes,
        dead_reason=text_or_none(view.dead_reason),
        reaped_worker_id=text_or_none(view.reaped_worker_id),
        events_dropped=view.events_dropped,
        crashes=view.crashes,
        lease_ttl_us=int_or_none(view.lease_ttl_us),
        headers=None if is_nil(view.headers) else read_values(view.headers, 1)[0],
        expires_at=int_or_none(view.expires_at),
        progress=int_or_none(view.progress),
        progress_text=text_or_none(view.progress_text),
        durable_continuation=bytes_or_none(view.durable_continuation),
        result=bytes_or_none(view.result),
        result_bytes=int_or_none(view.result_bytes),
        unique_key=text_or_none(view.unique_key),
        unique_until=int_or_none(view.unique_until),
        depends_on=bytes_or_none(view.depends_on),
        dependency_policy=int_or_none(view.dependency_policy),
        waits_for=bytes_or_none(view.waits_for),
        held_not_before=int_or_none(view.held_not_before),
        has_dependents=int_or_none(view.has_dependents),
        group=text_or_none(view.group),
        cost=int_or_none(view.cost),
        replaced_by=text_or_none(view.replaced_by),
        extra=read_values(view.extra, view.extra_count),
    )


# Transitions.


def step(bytes value not None, command, now_us, policy):
    """Apply a command to an encoded record. Returns the new encoded record, or the rejection code as an int.

    The reference implementation is telha_queue/model/transitions.py.
    """
    cdef RecordView before
    cdef Command c_command = make_command(COALESCE)  # read_command() replaces every field
    cdef backoff.Policy c_policy = read_policy(policy)
    cdef CoalescedFields coalesced
    cdef string headers
    cdef string after
    _decode(checked_bytes("value", value), &before)
    read_command(command, &c_command)
    if c_command.operation == COALESCE:
        coalesced.payload = nil() if command.payload is None else checked_bytes("payload", command.payload)
        coalesced.payload_bytes = checked_uint("payload_bytes", command.payload_bytes, UINT64_MAX)
        coalesced.cost = -1 if command.cost is None else <int64_t>checked_uint("cost", command.cost, kMaxCost)
        coalesced.headers = nil()
        if command.headers is not None:
            append_value(&headers, command.headers, 1)
            coalesced.headers.data, coalesced.headers.size = headers.data(), headers.size()
        c_command.coalesced = &coalesced
    cdef int rejection = transitions.step_and_encode(
        &before, &c_command, <int64_t>checked_uint("now_us", now_us, INT64_MAX), &c_policy, &after
    )
    if rejection != APPLIED:
        return rejection
    return PyBytes_FromStringAndSize(after.data(), <Py_ssize_t>after.size())


def backoff_us(policy, attempts):
    """Return the delay in microseconds before attempt number `attempts` + 1."""
    cdef backoff.Policy c_policy = read_policy(policy)
    return backoff.backoff_us(&c_policy, <uint32_t>checked_uint("attempts", attempts, UINT32_MAX))


# Helpers.


cdef int _decode(Bytes value, RecordView* view) except -1:
    cdef const char* reason = NULL
    cdef int code = decode(value.data, value.size, view, &reason)
    if code == kOk:
        return 0
    name = "UnsupportedVersion" if code == kUnsupportedVersion else "CorruptRecord"
    raise make_error(name, f"record: {(<bytes>reason).decode()}")


cdef tuple _events(const RecordView* view):
    types = _types()
    cdef list events = []
    for values in read_values(view.events, 0 if is_nil(view.events) else 1)[0]:
        events.append(types.JobEvent(*values) if len(values) <= EVENT_FIELDS else types.ExtendedEvent.of(values))
    return tuple(events)


@cython.final
cdef class _Types:
    """The lazily imported Python classes of field values."""

    cdef readonly object UUID
    cdef readonly object Scope
    cdef readonly object JobEvent
    cdef readonly object ExtendedEvent
    cdef readonly tuple states


cdef _Types _cached_types = None
cdef object _types_lock = object()


cdef _Types _types():
    global _cached_types
    if _cached_types is None:
        from uuid import UUID

        from telha_queue.job import JobEvent, JobState
        from telha_queue.model.record import ExtendedEvent
        from telha_queue.scope import Scope

        types = _Types()
        types.UUID, types.Scope, types.JobEvent, types.ExtendedEvent = UUID, Scope, JobEvent, ExtendedEvent
        types.states = tuple(JobState)
        with cython.critical_section(_types_lock):
            if _cached_types is None:  # never replace it: readers take no lock
                _cached_types = types
    return _cached_types


def kind_keys(outcomes):
    """Return the scope key followed by the kind, for each outcome that is a job and not an error."""
    cdef list found = []
    cdef bytes key = None
    for outcome in outcomes:
        if type(outcome) is JobRecord and not (<JobRecord>outcome)._row.is_null():
            key = kind_key(&(<JobRecord>outcome)._row, key)
            found.append(key)
    return found
