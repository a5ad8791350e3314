"""Validates Python arguments and converts record values to and from Python objects. Requires the GIL."""

from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from cpython.long cimport PyLong_Check
from cpython.unicode cimport PyUnicode_AsUTF8AndSize, PyUnicode_DecodeUTF8
from libc.stdint cimport INT64_MAX, UINT32_MAX, UINT64_MAX, UINT8_MAX, int16_t, int64_t, uint64_t
from libcpp.string cimport string

from record.backoff cimport Policy
from record.command cimport CAUSE_CRASH, OPERATION_END, Cause, Command, Operation
from record.keys cimport JOB_ID_BYTES
from record.record cimport Bytes, is_nil, kProgressScale, nil


cdef inline uint64_t checked_uint(str name, value, uint64_t limit) except? 0:
    """Validate an int from 0 to `limit`. Rejects bools and objects that are merely convertible to int."""
    if not PyLong_Check(value) or isinstance(value, bool):
        raise make_error("InvalidType", f"{name} must be an int, not {type(value).__name__}")
    if not 0 <= value <= limit:
        raise make_error("InvalidArgument", f"{name} must be from 0 to {limit}")
    return value


cdef inline Bytes checked_utf8(str name, value) except *:
    """Validate a str and borrow its UTF-8 encoding, which lives as long as the str. Returns nil for None."""
    cdef Bytes span
    cdef Py_ssize_t size = 0
    span.data = NULL
    if value is not None:
        if not isinstance(value, str):
            raise make_error("InvalidType", f"{name} must be a str, not {type(value).__name__}")
        try:
            span.data = PyUnicode_AsUTF8AndSize(value, &size)
        except UnicodeEncodeError:
            raise make_error("InvalidArgument", f"{name} must be encodable as UTF-8") from None
    span.size = <size_t>size
    return span


cdef inline Bytes checked_bytes(str name, value) except *:
    cdef Bytes span
    if not isinstance(value, bytes):
        raise make_error("InvalidType", f"{name} must be bytes, not {type(value).__name__}")
    span.data = PyBytes_AS_STRING(value)
    span.size = <size_t>PyBytes_GET_SIZE(value)
    return span


cdef inline int require_length(str name, bytes value, Py_ssize_t size) except -1:
    if PyBytes_GET_SIZE(value) != size:
        raise make_error("InvalidArgument", f"{name} must be {size} bytes, not {PyBytes_GET_SIZE(value)}")
    return 0


cdef inline int64_t checked_time(str name, value) except -1:
    return <int64_t>checked_uint(name, value, INT64_MAX)


cdef inline int read_command(command, Command* out) except -1:
    """Read a telha_queue.model.transitions.Command. `out` borrows its strings, so the caller must keep it alive."""
    out.operation = <Operation><int>checked_uint("operation", command.operation, <int>OPERATION_END - 1)
    out.worker_id = checked_utf8("worker_id", command.worker_id)
    out.lease_generation = checked_uint("lease_generation", command.lease_generation, UINT64_MAX)
    out.ttl_us = checked_time("ttl_us", command.ttl_us)
    out.detail = checked_utf8("detail", command.detail)
    out.continuation = checked_bytes("continuation", command.continuation)
    out.retryable = bool(command.retryable)
    out.accept_late = bool(command.accept_late)
    out.delay_us = -1 if command.delay_us is None else checked_time("delay_us", command.delay_us)
    out.cause = <Cause><int>checked_uint("cause", command.cause, CAUSE_CRASH)
    attempts = command.default_max_attempts
    out.default_max_attempts = -1 if attempts is None else <int64_t>checked_uint("attempts", attempts, UINT32_MAX)
    out.not_before = -1 if command.not_before is None else checked_time("not_before", command.not_before)
    out.priority = -1 if command.priority is None else <int16_t>checked_uint("priority", command.priority, UINT8_MAX)
    out.durable = bool(command.durable)
    out.progress = <int64_t>checked_uint("progress", command.progress, kProgressScale)
    out.result = nil() if command.result is None else checked_bytes("result", command.result)
    out.result_bytes = -1 if command.result_bytes is None else checked_time("result_bytes", command.result_bytes)
    out.external_result = nil()
    out.coalesced = NULL
    out.waits_for = nil() if command.waits_for is None else checked_bytes("waits_for", command.waits_for)
    out.is_dead = bool(command.is_dead)
    return 0


cdef inline Policy read_policy(policy) except *:
    """Read a telha_queue.model.transitions.Policy."""
    cdef Policy out
    out.max_attempts = checked_uint("max_attempts", policy.max_attempts, UINT64_MAX)
    out.lease_grace_us = checked_time("lease_grace_us", policy.lease_grace_us)
    out.backoff_base_secs = checked_uint("backoff_base_secs", policy.backoff_base_secs, UINT64_MAX)
    out.backoff_factor = checked_uint("backoff_factor", policy.backoff_factor, UINT64_MAX)
    out.backoff_cap_secs = checked_uint("backoff_cap_secs", policy.backoff_cap_secs, UINT64_MAX)
    out.max_crashes = checked_uint("max_crashes", policy.max_crashes, UINT64_MAX)
    out.generation_floor = checked_uint("generation_floor", policy.generation_floor, UINT64_MAX)
    return out


cdef inline object make_error(str name, str message):
    from telha_queue import errors

    return getattr(errors, name)(message)


# Conversion between MessagePack record fields and Python objects.


cdef enum:
    EVENTS_AT = 14

cdef extern from "record/record.hpp" namespace "telha::record" nogil:
    enum:
        kWrittenFields
        kKnownFields

cdef extern from "record/msgpack.hpp" namespace "telha::msgpack" nogil:
    enum:
        kMaxDepth

    ctypedef enum Type:
        kNil
        kBool
        kInt
        kStr
        kBin
        kArray

    ctypedef struct Value:
        Type type
        bint is_negative
        uint64_t number
        Bytes bytes

    cppclass Reader:
        Reader() noexcept
        Reader(const char* data, size_t size) noexcept
        bint read(Value* out) noexcept

    enum:
        kMaxHeaderBytes

    cppclass Writer:
        Writer() noexcept
        Writer(char* out) noexcept
        char* at() noexcept
        void nil() noexcept
        void boolean(bint value) noexcept
        void uint(uint64_t number) noexcept
        void negative(int64_t number) noexcept
        void array(uint64_t count) noexcept
        void text_header(uint64_t size) noexcept
        void binary_header(uint64_t size) noexcept


cdef inline object bytes_or_none(const Bytes& span):
    return None if is_nil(span) else PyBytes_FromStringAndSize(span.data, <Py_ssize_t>span.size)


cdef inline object text_or_none(const Bytes& span):
    return None if is_nil(span) else PyUnicode_DecodeUTF8(span.data, <Py_ssize_t>span.size, NULL)


cdef inline object int_or_none(int64_t number):
    return None if number < 0 else number


cdef inline tuple ids_of(const Bytes& span):
    """Split concatenated job ids into UUIDs. Nil gives an empty tuple."""
    from uuid import UUID

    cdef bytes ids = b"" if is_nil(span) else PyBytes_FromStringAndSize(span.data, <Py_ssize_t>span.size)
    return tuple([UUID(bytes=ids[at : at + JOB_ID_BYTES]) for at in range(0, len(ids), JOB_ID_BYTES)])


cdef inline object headers_of(const Bytes& span):
    """Decode an array of alternating names and values into a read-only mapping. Nil gives an empty mapping."""
    from types import MappingProxyType

    cdef tuple flat = () if is_nil(span) else read_values(span, 1)[0]
    return MappingProxyType(dict(zip(flat[::2], flat[1::2])))


cdef inline tuple read_values(const Bytes& span, uint64_t count):
    """Decode `count` values. Errors are not checked, so `span` must already have been validated."""
    cdef Reader reader = Reader(span.data, span.size)
    return _read_many(&reader, count)


cdef inline tuple _read_many(Reader* reader, uint64_t count):
    cdef list values = []
    for _ in range(count):
        values.append(_read(reader))
    return tuple(values)


cdef inline object _read(Reader* reader):
    cdef Value value
    reader.read(&value)
    if value.type == kNil:
        return None
    if value.type == kBool:
        return value.number == 1
    if value.type == kInt:
        return <int64_t>value.number if value.is_negative else value.number
    if value.type == kArray:
        return _read_many(reader, value.number)
    return bytes_or_none(value.bytes) if value.type == kBin else text_or_none(value.bytes)


cdef inline int append_record(string* out, tuple row) except -1:
    """Append the fields of a telha_queue.model.record.RecordFields as one array."""
    cdef Py_ssize_t field_count = kKnownFields
    if len(row) != kKnownFields + 1:
        raise make_error("InvalidType", "fields must be a RecordFields")
    while not row[kKnownFields] and field_count > kWrittenFields and row[field_count - 1] is None:
        field_count -= 1
    append_array_header(out, len(row[kKnownFields]) + field_count)
    for i, field in enumerate(row[:field_count] + row[kKnownFields]):
        if i == EVENTS_AT:
            append_events(out, field)
        else:
            append_value(out, field, 1)
    return 0


cdef inline int append_events(string* out, events) except -1:
    append_array_header(out, len(events))
    for event in events:
        values = tuple(event) + getattr(event, "extra", ())
        if values[3:] == (1, None):  # only merged heartbeats are written with a count
            values = values[:3]
        append_value(out, values, 2)
    return 0


cdef inline int append_array_header(string* out, size_t count) except -1:
    cdef char[kMaxHeaderBytes] header
    cdef Writer writer = Writer(header)
    writer.array(count)
    out.append(header, <size_t>(writer.at() - header))
    return 0


cdef inline int append_value(string* out, value, int depth) except -1:
    """Append one value that is nested in `depth` arrays."""
    cdef char[kMaxHeaderBytes] header
    cdef Writer writer = Writer(header)
    cdef Bytes span = nil()
    if value is None:
        writer.nil()
    elif value is True or value is False:
        writer.boolean(value is True)
    elif PyLong_Check(value):
        _write_int(&writer, value)
    elif isinstance(value, str):
        span = checked_utf8("text", value)
        writer.text_header(span.size)
    elif isinstance(value, bytes):
        span = checked_bytes("bytes", value)
        writer.binary_header(span.size)
    elif isinstance(value, (tuple, list)):
        if depth >= kMaxDepth:
            raise make_error("InvalidArgument", f"not a record: arrays are nested more than {kMaxDepth} levels deep")
        append_array_header(out, len(value))
        for item in value:
            append_value(out, item, depth + 1)
        return 0
    else:
        raise make_error("InvalidType", f"not a record: unsupported type {type(value).__name__}")
    out.append(header, <size_t>(writer.at() - header))
    if span.size:
        out.append(span.data, span.size)
    return 0


cdef inline int _write_int(Writer* writer, value) except -1:
    try:
        if value < 0:
            writer.negative(<int64_t>value)
        else:
            writer.uint(<uint64_t>value)
    except OverflowError:
        raise make_error("InvalidArgument", "not a record: an integer does not fit in 64 bits") from None
    return 0
