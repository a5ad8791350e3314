# cython: freethreading_compatible=True
"""Packed binary encoding for batches of records, lease tokens and new jobs. Does not link RocksDB.

The bundled client and server use it to avoid per-job Python overhead; other clients use the equivalent messages in
`jobs.proto`. Integers are little-endian. Input is untrusted, so every length is checked against the remaining bytes.
"""

from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from cpython.ref cimport Py_INCREF
from cpython.tuple cimport PyTuple_SET_ITEM
from cpython.unicode cimport PyUnicode_DecodeUTF8
from libc.stdint cimport uint32_t, uint64_t, uint8_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from record.keys cimport JOB_ID_BYTES, KEY_BYTES, LEASED, SCOPE_BYTES, key_state
from record.record cimport Bytes, archived_row_of, kind_of, row_of
from telha_queue._codec cimport JobRecord
from telha_queue._facade cimport NewJob, LeaseToken

cdef extern from "Python.h":
    """
    #if PY_VERSION_HEX >= 0x030E0000
    #define reset_tuple_hash(tuple) (reinterpret_cast<PyTupleObject*>(tuple)->ob_hash = -1)
    #else
    #define reset_tuple_hash(tuple)
    #endif
    """
    object PyType_GenericAlloc(type cls, Py_ssize_t size)
    void reset_tuple_hash(object value) noexcept

cdef enum:
    IS_ARCHIVED = 1
    IS_NEW = 2
    NIL = 0xC0  # MessagePack nil
    KIND = 0  # KIND through IDEMPOTENCY_KEY are field indexes in JobSpec
    PAYLOAD = 1
    PRIORITY = 2
    IDEMPOTENCY_KEY = 5


cdef struct Input:
    const char* pos
    const char* end


cdef inline void _put_bytes(string* out, const char* data, size_t size) noexcept:
    out.append(data, size)


cdef inline void _put_u32(string* out, uint32_t number) noexcept:
    out.append(<const char*>&number, sizeof(number))


cdef inline const char* _read_bytes(Input* packed, uint64_t size) except NULL:
    """Consume `size` bytes and return a pointer to them."""
    cdef const char* pos = packed.pos
    if size > <uint64_t>(packed.end - pos):
        raise ValueError("packed data is truncated")
    packed.pos += size
    return pos


cdef inline uint32_t _read_u32(Input* packed) except? 0xFFFFFFFF:
    cdef uint32_t number
    memcpy(&number, _read_bytes(packed, sizeof(number)), sizeof(number))
    return number


cdef inline str _decode_cached(const char* pos, uint32_t size, Input* last, str text):
    """Decode UTF-8, or reuse `text` if the bytes equal `last`. Most items in a batch repeat the same string."""
    if last.pos == NULL or last.end - last.pos != <Py_ssize_t>size or memcmp(last.pos, pos, size) != 0:
        text = PyUnicode_DecodeUTF8(pos, <Py_ssize_t>size, NULL)
        last.pos, last.end = pos, pos + size
    return text


cdef inline Input _input_of(bytes data) noexcept:
    cdef Input packed
    packed.pos = PyBytes_AS_STRING(data)
    packed.end = packed.pos + PyBytes_GET_SIZE(data)
    return packed


def pack_jobs(list records not None, bint require_payloads=False):
    """Pack records as their stored rows.

    Returns None if an item is not a JobRecord, or if `require_payloads` is set and a payload is stored separately.
    """
    cdef string out
    cdef JobRecord record
    cdef Bytes value
    cdef uint8_t flags
    for item in records:
        if type(item) is not JobRecord:
            return None
        record = <JobRecord>item
        if record._row.is_null():
            record.view()  # raises the error for an uninitialized record
        if require_payloads and _has_external_payload(record._row.value()):
            return None
        value = record._row.value()
        flags = <uint8_t>(record._row.is_archived() * IS_ARCHIVED + record._is_new * IS_NEW)
        _put_bytes(&out, <const char*>&flags, 1)
        _put_u32(&out, <uint32_t>value.size)
        _put_bytes(&out, record._row.key(), KEY_BYTES)
        _put_bytes(&out, value.data, value.size)
    return PyBytes_FromStringAndSize(out.data(), <Py_ssize_t>out.size())


cdef inline bint _has_external_payload(Bytes record) noexcept:
    """Return whether the payload field, which follows the kind, is nil. Even an empty payload has a header byte."""
    cdef Bytes kind = kind_of(record)
    return <uint8_t>(kind.data + kind.size)[0] == NIL


def unpack_jobs(bytes data not None, source, bint is_trusted=False):
    """Reverse `pack_jobs`. Raises CorruptRecord; `is_trusted` defers that check to first access for unleased jobs."""
    cdef Input packed = _input_of(data)
    cdef list records = []
    cdef JobRecord record
    cdef Bytes value
    cdef uint8_t flags
    cdef const char* key
    while packed.pos != packed.end:
        flags = <uint8_t>_read_bytes(&packed, 1)[0]
        value.size = _read_u32(&packed)
        key = _read_bytes(&packed, KEY_BYTES)
        value.data = _read_bytes(&packed, value.size)
        record = JobRecord.__new__(JobRecord)
        record._row = archived_row_of(key, value) if flags & IS_ARCHIVED else row_of(key, value)
        record._is_new = (flags & IS_NEW) != 0
        record._source = source
        if not is_trusted or key_state(key) == LEASED:
            record.view()  # validate now: lease operations read the row without checking it
        records.append(record)
    return records


def pack_tokens(tokens not None):
    """Pack lease tokens. Each must have a scope."""
    cdef string out
    cdef LeaseToken token
    for item in tokens:
        token = <LeaseToken?>item
        if token.scope_key == NULL or token.worker.size > 255:
            raise ValueError("a packed token must have a scope and a worker_id of at most 255 bytes")
        _put_bytes(&out, token.scope_key, SCOPE_BYTES)
        _put_bytes(&out, token.id_bytes, JOB_ID_BYTES)
        _put_bytes(&out, <const char*>&token.lease_generation, sizeof(uint64_t))
        _put_u32(&out, <uint32_t>token.worker.size)
        _put_bytes(&out, token.worker.data, token.worker.size)
    return PyBytes_FromStringAndSize(out.data(), <Py_ssize_t>out.size())


def unpack_tokens(bytes data not None):
    """Reverse `pack_tokens`."""
    cdef Input packed = _input_of(data)
    cdef list tokens = []
    cdef bytes scope = None
    cdef str worker = None
    cdef Input last_worker
    cdef const char* scope_key
    cdef const char* job_id
    cdef uint32_t size
    cdef uint64_t generation
    last_worker.pos = last_worker.end = NULL
    while packed.pos != packed.end:
        scope_key = _read_bytes(&packed, SCOPE_BYTES)
        job_id = _read_bytes(&packed, JOB_ID_BYTES)
        memcpy(&generation, _read_bytes(&packed, sizeof(generation)), sizeof(generation))
        size = _read_u32(&packed)
        worker = _decode_cached(_read_bytes(&packed, size), size, &last_worker, worker)
        if scope is None or memcmp(PyBytes_AS_STRING(scope), scope_key, SCOPE_BYTES) != 0:
            scope = PyBytes_FromStringAndSize(scope_key, SCOPE_BYTES)
        tokens.append(LeaseToken(scope, PyBytes_FromStringAndSize(job_id, JOB_ID_BYTES), worker, generation))
    return tokens


def pack_new_jobs(jobs not None):
    """Pack NewJobs. Returns None if any sets a field other than kind, payload, priority and idempotency key."""
    cdef string out
    cdef NewJob job
    cdef bytes kind, key
    cdef uint8_t sizes[3]
    for item in jobs:
        job = <NewJob?>item
        if (
            job.not_before_us != -1
            or job.attempt_limit != -1
            or job.expires_at_us != -1
            or job.headers_value is not None
            or job.unique_key is not None
            or job.depends_on is not None
        ):
            return None
        kind = job.kind.encode()
        key = b"" if job.idempotency_key is None else job.idempotency_key.encode()
        sizes[0], sizes[1], sizes[2] = job.priority, <uint8_t>PyBytes_GET_SIZE(kind), <uint8_t>PyBytes_GET_SIZE(key)
        _put_bytes(&out, <const char*>sizes, 3)
        _put_u32(&out, <uint32_t>PyBytes_GET_SIZE(job.payload))
        _put_bytes(&out, PyBytes_AS_STRING(kind), PyBytes_GET_SIZE(kind))
        _put_bytes(&out, PyBytes_AS_STRING(key), PyBytes_GET_SIZE(key))
        _put_bytes(&out, PyBytes_AS_STRING(job.payload), PyBytes_GET_SIZE(job.payload))
    return PyBytes_FromStringAndSize(out.data(), <Py_ssize_t>out.size())


def unpack_new_jobs(bytes data not None, defaults not None):
    """Unpack the output of `pack_new_jobs` into JobSpecs, which the caller must validate like any other input.

    `defaults` supplies the class of the results and the fields that are not packed.
    """
    cdef list fields = list(defaults)
    cdef Input packed = _input_of(data)
    cdef list specs = []
    cdef str kind = None
    cdef Input last_kind
    cdef const char* sizes
    cdef uint8_t kind_size, key_size
    cdef uint32_t payload_size
    last_kind.pos = last_kind.end = NULL
    while packed.pos != packed.end:
        sizes = _read_bytes(&packed, 3)
        kind_size, key_size = <uint8_t>sizes[1], <uint8_t>sizes[2]
        payload_size = _read_u32(&packed)
        fields[KIND] = kind = _decode_cached(_read_bytes(&packed, kind_size), kind_size, &last_kind, kind)
        fields[IDEMPOTENCY_KEY] = (
            PyUnicode_DecodeUTF8(_read_bytes(&packed, key_size), key_size, NULL) if key_size else None
        )
        fields[PAYLOAD] = PyBytes_FromStringAndSize(_read_bytes(&packed, payload_size), payload_size)
        fields[PRIORITY] = <uint8_t>sizes[0]
        specs.append(_make_named_tuple(type(defaults), fields))
    return specs


cdef object _make_named_tuple(type cls, list fields):
    """Build a named tuple without calling its constructor, which is ten times slower."""
    cdef Py_ssize_t i
    result = PyType_GenericAlloc(cls, len(fields))
    reset_tuple_hash(result)  # from Python 3.14, zeroed memory would mean a cached hash of 0
    for i in range(len(fields)):
        value = fields[i]
        Py_INCREF(value)
        PyTuple_SET_ITEM(result, i, value)
    return result
