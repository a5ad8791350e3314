# cython: freethreading_compatible=True
"""The per-job work of the PostgreSQL engine: decoding rows, applying transitions and packing writes. It does no I/O.

The packed formats must match the types in telha_queue/engines/postgres/migrations/.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from libc.stdint cimport INT64_MAX, int64_t, uint64_t
from libc.string cimport memcmp, memcpy, memset
from libcpp.string cimport string

cimport record.keys as keys
from python.values cimport (
    bytes_or_none, checked_bytes, checked_utf8, int_or_none, make_error, read_command, read_policy, require_length,
)
from record.backoff cimport Policy
from record.command cimport APPLIED, FAIL, LEASE, Command
from record.fences cimport abridged_row, is_only_checked
from record.record cimport (
    Bytes, NewEvent, RecordView, decode, encode_row, equal, is_nil, kOk, row_of, stored_cost, text,
)
from record.transitions cimport step_and_encode
from telha_queue._internal._codec cimport JobRecord
from telha_queue._internal._facade cimport LeaseToken, NewJob

from telha_queue._internal._codec import decode_record

cdef extern from "record/last_move.hpp" namespace "telha::record" nogil:
    uint64_t last_move(const RecordView& view, Bytes* last_transition) noexcept

cdef extern from "python/postgres_binary.hpp" namespace "telha::postgres" nogil:
    cdef cppclass Element:
        void start() noexcept
        void bytea(const char* data, size_t size) noexcept
        void bigint(int64_t value) noexcept
        void optional_bigint(int64_t value) noexcept
        void smallint(int value) noexcept
        void boolean(bint value) noexcept
        Bytes finish() noexcept

cdef enum:
    PLACE_AT = 33  # in a key, after the scope and the state
    PLACE_BYTES = 25
    MIN_PREFETCH_ATTEMPTS = 3
    BYTEA = 17  # type OIDs
    BIGINT = 20

# The states under which `count_delta` keeps running totals of what workers have reported.
COMPLETIONS = -1
FAILURES = -2


cdef struct Derived:  # a time that is not set is -1
    int64_t moved_at
    int64_t not_before
    int64_t expires_at
    bint ready
    Bytes transition


@cython.final
@cython.auto_pickle(False)
cdef class Row:
    """A stored job, with its stamp applied, and the version that a write must present to change it."""

    cdef readonly bytes id
    cdef readonly int64_t version
    cdef readonly int64_t moved_at
    cdef readonly JobRecord job

    def __init__(self):
        raise TypeError("use read_row to create a Row")

    @property
    def scope(self):
        return self.job.key[:keys.SCOPE_BYTES]

    @property
    def size(self):
        """The bytes that the job may retain, including a separately stored payload once it is loaded."""
        cdef const RecordView* view = _view_of(self.job)
        return self.job._row.value().size + (view.payload_bytes if is_nil(view.payload) else 0)

    def attach_payload(self, bytes payload not None):
        with cython.critical_section(self.job):
            self.job._payload = payload


def read_row(values, source):
    """Decode the values of `ROW_COLUMNS`. Raises CorruptRecord, or UnsupportedVersion for a newer format."""
    cdef char[keys.KEY_BYTES] key
    job_id, version, scope, state, place, archived, moved_at, record, worker, ttl_us, floor = values
    cdef Bytes scope_bytes = checked_bytes("scope", scope)
    cdef Bytes place_bytes = checked_bytes("place", place)
    if scope_bytes.size != keys.SCOPE_BYTES or place_bytes.size != PLACE_BYTES or not 0 <= state <= keys.DEAD:
        raise make_error("CorruptRecord", "key: invalid scope, state or place")
    memcpy(key, scope_bytes.data, keys.SCOPE_BYTES)
    keys.patch_state(key, state)
    memcpy(&key[<int>PLACE_AT], place_bytes.data, PLACE_BYTES)
    if worker is not None:
        record = _apply_stamp(record, worker, moved_at, ttl_us, floor)
    cdef Row row = _row(
        JobRecord(PyBytes_FromStringAndSize(key, keys.KEY_BYTES), record, source, archived), version, moved_at
    )
    if row.id != job_id:
        raise make_error("CorruptRecord", "record: stored under the id of another job")
    return row


def pack_elements(bytes header not None, rows, tuple types not None):
    """Return `header`, and then each row as an array element. `types` has the OIDs of bytea, bigint or boolean fields.

    It computes the sizes first, so that a large value is copied only once.
    """
    cdef list elements = [tuple(row) for row in rows]
    cdef list sizes = [_element_size(row, types) for row in elements]
    cdef bytes packed = PyBytes_FromStringAndSize(NULL, len(header) + 4 * len(sizes) + sum(sizes))
    cdef char* at = _put_bytes(PyBytes_AS_STRING(packed), header)
    cdef Py_ssize_t index, size
    cdef int oid
    for row, element_size in zip(elements, sizes):
        at = _put_integer(at, element_size, 4)
        at = _put_integer(at, len(types), 4)
        for index, value in enumerate(<tuple>row):
            oid = types[index]
            size = _field_size(oid, value)
            at = _put_integer(at, oid, 4)
            at = _put_integer(at, -1 if value is None else size, 4)
            if value is not None:
                at = _put_bytes(at, value) if oid == BYTEA else _put_integer(at, value, size)
    return packed


def fields_of(bytes element not None):
    """Split a packed array element into its fields, each of which is a parameter in the binary format."""
    cdef const unsigned char* data = element
    cdef Py_ssize_t at = 16  # after the headers of the element and of its first field, which ends with the size
    cdef Py_ssize_t size
    cdef list fields = []
    while at <= len(element):
        if data[at - 4] >= 0x80:  # NULL
            size = 0
            fields.append(None)
        else:
            size = data[at - 4] << 24 | data[at - 3] << 16 | data[at - 2] << 8 | data[at - 1]
            fields.append(element[at:at + size])
        at += size + 8
    return fields


def derived_columns(JobRecord job not None):
    """Return (ready, moved_at, not_before, expires_at) for a job's row."""
    cdef Derived derived = _derive(job.view())
    return derived.ready, derived.moved_at, int_or_none(derived.not_before), int_or_none(derived.expires_at)


@cython.auto_pickle(False)
cdef class JobWrites:
    """The job rows of one write, as packed array elements. Only one thread may use it."""

    cdef readonly int64_t version
    cdef readonly list inserted
    cdef readonly list updated
    cdef readonly list deleted
    cdef readonly list checked
    cdef readonly list leased
    cdef readonly list unleased_ids
    cdef readonly dict releases
    cdef readonly bint has_pending
    cdef readonly bint has_finished
    cdef list _replaced
    cdef dict _counts
    cdef bint _has_moved
    cdef Element _element

    def __cinit__(self):
        self.inserted, self.updated, self.deleted, self.checked = [], [], [], []
        self.leased, self.unleased_ids, self._replaced, self._counts = [], [], [], {}
        self.releases = {}

    def __init__(self, int64_t version):
        self.version = version

    cpdef insert(self, JobRecord job):
        self.inserted.append(self._store(job, _prefetch_mark(_view_of(job))))

    cpdef update(self, Row before, JobRecord job, bint has_failed=False):
        cdef const RecordView* old = _view_of(_job_of(before))
        cdef const RecordView* view = _view_of(job)
        self.updated.append(self._store(job, before.version))
        self._replaced.append(before)
        self._count_job(before.job, -1)
        if view.state != keys.LEASED:
            self.unleased_ids.append(before.id)
        if view.state == keys.COMPLETED and old.state != keys.COMPLETED:
            self._count(job, bytes_or_none(view.kind), COMPLETIONS, 1)
        elif has_failed:  # `attempts` cannot tell, because the same write may have reset it
            self._count(job, bytes_or_none(view.kind), FAILURES, 1)

    def delete(self, Row before not None):
        self.deleted.append(self._pack_version(before))
        self._count_job(before.job, -1)

    def check(self, Row before not None):
        self.checked.append(self._pack_version(before))

    def insert_new(
        self, bytes scope not None, jobs, random_bits, uint64_t created_at, int64_t now_us, size_t max_inline_bytes,
        source,
    ):
        cdef RecordView view
        cdef NewEvent event
        cdef char[keys.KEY_BYTES] key
        cdef char[keys.JOB_ID_BYTES] job_id
        cdef NewJob job
        cdef JobRecord record
        cdef list records = []
        require_length("scope", scope, keys.SCOPE_BYTES)
        event.at, event.transition = now_us, text(b"enqueued")
        view.job_id.data, view.job_id.size = job_id, keys.JOB_ID_BYTES
        for item, bits in zip(jobs, random_bits, strict=True):
            job = <NewJob?>item
            kind = job.kind.encode()
            view.created_at = min(created_at + <uint64_t>len(records), <uint64_t>INT64_MAX)
            view.kind = checked_bytes("kind", kind)
            view.payload_bytes = <uint64_t>len(job.payload)
            view.payload = _optional(None if view.payload_bytes > max_inline_bytes else job.payload)
            view.headers = _optional(job.headers_value)
            view.group = checked_utf8("group", job.group)
            view.cost = stored_cost(job.cost)
            view.priority, view.max_attempts = job.priority, job.attempt_limit
            view.not_before, view.expires_at = job.not_before_us, job.expires_at_us
            keys.make_job_id(job_id, view.created_at, bits)
            keys.encode_key(key, PyBytes_AS_STRING(scope), keys.PENDING, job.priority, view.created_at, job_id)
            record = JobRecord.__new__(JobRecord)
            record._row, record._source, record._is_new = encode_row(key, view, &event), source, True
            JobWrites.insert(self, record)
            records.append(record)
        return records

    def update_leased(
        self, dict rows not None, tokens, commands, results, size_t max_inline_bytes, int64_t now_us, policy_of
    ):
        cdef Command parsed, c_command
        cdef Policy policy
        cdef RecordView after
        cdef string value
        cdef const char* reason = NULL
        cdef const RecordView* view
        cdef char[keys.KEY_BYTES] key
        cdef LeaseToken token
        cdef Row row
        cdef Row previous = None
        cdef JobRecord record
        cdef dict records = {}
        last_command = self
        for item, command, result in zip(tokens, commands, results or [None] * len(tokens), strict=True):
            token = <LeaseToken?>item
            row = rows.get(item.job_id)
            if row is None or row.id in records:
                return None
            view = _view_of(row.job)
            memcpy(key, row.job._row.key(), keys.KEY_BYTES)
            if token.scope_key != NULL and memcmp(token.scope_key, key, keys.SCOPE_BYTES):
                return None
            if command is not last_command:
                read_command(command, &parsed)
            c_command = parsed
            if result is not None:  # as in `with_result`
                c_command.result_bytes = len(result)
                c_command.result = _optional(None if <size_t>len(result) > max_inline_bytes else result)
            if previous is None or not equal(_view_of(previous.job).kind, view.kind):
                policy = read_policy(policy_of(row.job.kind))
            last_command, previous = command, row
            c_command.worker_id, c_command.lease_generation = token.worker, token.lease_generation
            record = JobRecord.__new__(JobRecord)
            record._source = row.job._source
            records[row.id] = record
            if is_only_checked(view, &c_command, now_us):
                record._row = abridged_row(key, view)
                self.checked.append(self._pack_version(row))
                continue
            value.clear()
            if step_and_encode(view, &c_command, max(now_us, row.moved_at), &policy, &value) != APPLIED:
                return None
            if decode(value.data(), value.size(), &after, &reason) != kOk:
                return None
            keys.patch_state(key, after.state)
            record._row = row_of(key, _span(value.data(), value.size()))
            JobWrites.update(self, row, record, c_command.operation == FAIL)
            if after.has_dependents > 0 and (after.state == keys.COMPLETED or after.state == keys.DEAD):
                self.releases[row.id] = now_us
        return list(records.values())

    def versions(self):
        return self.checked + self.deleted + [self._pack_version(row) for row in self._replaced]

    def counts(self):
        cdef list elements = []
        for (scope, kind, state), delta in self._counts.items():
            # A difference of zero only records the time, which is not worth a row for each heartbeat.
            if delta or self._has_moved:
                self._element.start()
                self._element.bytea(<bytes>scope, keys.SCOPE_BYTES)
                self._element.bytea(<bytes>kind, <size_t>len(kind))
                self._element.smallint(state)
                self._element.bigint(delta)
                elements.append(bytes_or_none(self._element.finish()))
        return elements

    cdef bytes _store(self, JobRecord job, int64_t expected_version):
        """Account for a job's new row, and return it as an element of type `job_v1`."""
        cdef const RecordView* view = _view_of(job)
        cdef const char* place = job._row.key() + <int>PLACE_AT
        cdef Derived derived = _derive(view)
        cdef Bytes group = text(b"") if is_nil(view.group) else view.group
        self._count_job(job, 1)
        self._has_moved |= not equal(derived.transition, text(b"extended"))
        if view.state == keys.LEASED:
            self.leased.append(_row(job, self.version, derived.moved_at))
        elif view.state != keys.PENDING:
            self.has_finished = True
        else:
            self.has_pending = True
        self._element.start()
        self._element.bytea(job._row.job_id(), keys.JOB_ID_BYTES)
        self._element.bigint(expected_version)
        self._element.bytea(job._row.key(), keys.SCOPE_BYTES)
        self._element.bytea(place, PLACE_BYTES)
        self._element.smallint(view.state)
        self._element.boolean(job._row.is_archived())
        self._element.boolean(derived.ready)
        self._element.bigint(derived.moved_at)
        self._element.bigint(<int64_t>view.payload_bytes)
        self._element.optional_bigint(derived.not_before)
        self._element.optional_bigint(derived.expires_at)
        self._element.optional_bigint(view.lease_deadline)
        self._element.bytea(view.kind.data, view.kind.size)
        self._element.bytea(derived.transition.data, derived.transition.size)
        self._element.bytea(job._row.value().data, job._row.value().size)
        self._element.bytea(group.data, group.size)
        self._element.boolean(view.state == keys.PENDING and view.lease_generation > 0)
        return bytes_or_none(self._element.finish())

    cdef bytes _pack_version(self, Row row):
        cdef const RecordView* view = _view_of(row.job)
        self._element.start()
        self._element.bytea(view.job_id.data, keys.JOB_ID_BYTES)
        self._element.bigint(row.version)
        return bytes_or_none(self._element.finish())

    cdef _count_job(self, JobRecord job, int delta):
        if not job._row.is_archived():
            self._count(job, bytes_or_none(job.view().kind), job.view().state, delta)

    cdef _count(self, JobRecord job, kind, state, int delta):
        group = PyBytes_FromStringAndSize(job._row.key(), keys.SCOPE_BYTES), kind, state
        self._counts[group] = self._counts.get(group, 0) + delta


cdef Py_ssize_t _element_size(tuple row, tuple types) except -1:
    cdef Py_ssize_t index, size = 4
    if len(row) != len(types):
        raise ValueError(f"a row has {len(row)} fields instead of {len(types)}")
    for index, value in enumerate(row):
        size += 8 + _field_size(types[index], value)
    return size


cdef Py_ssize_t _field_size(int oid, value) except -1:
    if value is None:
        return 0
    if oid == BYTEA:
        return len(<bytes?>value)
    return 8 if oid == BIGINT else 1


cdef char* _put_bytes(char* at, bytes value) noexcept:
    memcpy(at, PyBytes_AS_STRING(value), <size_t>PyBytes_GET_SIZE(value))
    return at + PyBytes_GET_SIZE(value)


cdef char* _put_integer(char* at, int64_t value, Py_ssize_t size) noexcept:
    """Write the low `size` bytes in big-endian order, and return their end."""
    cdef Py_ssize_t index
    for index in range(size):
        at[index] = <char>(value >> 8 * (size - 1 - index))
    return at + size


cdef Derived _derive(const RecordView* view) noexcept:
    cdef Derived out
    cdef bint is_unblocked = view.state == keys.PENDING and is_nil(view.waits_for)
    out.transition = text(b"")
    out.moved_at = <int64_t>last_move(view[0], &out.transition)
    out.not_before = view.not_before if is_unblocked else -1
    out.expires_at = view.expires_at if view.state == keys.PENDING else -1
    out.ready = is_unblocked and out.not_before <= out.moved_at
    return out


cdef int _prefetch_mark(const RecordView* job) noexcept:
    """Return the mark of functions/prefetch.sql for a new row, or 0. It follows `may_prefetch`."""
    cdef Bytes child = text(b"child ")
    if job.state != keys.PENDING or job.lease_generation or job.attempts:
        return 0
    if not is_nil(job.unique_key) or job.expires_at >= 0:
        return 0
    if equal(_span(job.idempotency_key.data, min(job.idempotency_key.size, child.size)), child):
        return 0
    if job.max_attempts < 0:
        return 1
    return 2 if job.max_attempts >= MIN_PREFETCH_ATTEMPTS else 0


cdef bytes _apply_stamp(record, worker, int64_t leased_at, ttl_us, floor):
    cdef RecordView view
    cdef Command command
    cdef Policy policy
    cdef string leased
    cdef const char* reason = NULL
    cdef Bytes value = checked_bytes("record", record)
    if decode(value.data, value.size, &view, &reason) != kOk:
        decode_record(record)  # raises the specific error
    if ttl_us is None or floor is None or ttl_us < 0 or floor < 0 or leased_at < 0:
        raise make_error("CorruptRecord", "record: marked as leased without a valid time, TTL and generation floor")
    memset(<void*>&command, 0, sizeof(command))
    memset(<void*>&policy, 0, sizeof(policy))
    command.operation, command.worker_id, command.ttl_us = LEASE, checked_bytes("worker", worker), ttl_us
    policy.generation_floor = floor
    if step_and_encode(&view, &command, leased_at, &policy, &leased) != APPLIED:
        raise make_error("CorruptRecord", "record: marked as leased, but cannot be leased")
    return PyBytes_FromStringAndSize(leased.data(), <Py_ssize_t>leased.size())


cdef Row _row(JobRecord job, int64_t version, int64_t moved_at):
    cdef Row row = Row.__new__(Row)
    row.id, row.version, row.moved_at, row.job = bytes_or_none(job.view().job_id), version, moved_at, job
    return row


cdef JobRecord _job_of(Row row):
    return None if row is None else row.job


cdef const RecordView* _view_of(JobRecord job) except NULL:
    if job is None:
        raise TypeError("expected a job, not None")
    return job.view()


cdef Bytes _span(const char* data, size_t size) noexcept:
    cdef Bytes span
    span.data, span.size = data, size
    return span


cdef Bytes _optional(bytes value) except *:
    return _span(NULL, 0) if value is None else checked_bytes("value", value)
