# cython: freethreading_compatible=True
"""The TYPED codec's fast path for plain values: those that have a `Shape`, without subclasses. Does not link RocksDB.

It rejects nothing. Whatever it does not recognize goes to the general path in tasks/codecs/typed_format.py, which
defines the format. Both must give the same bytes, because idempotency keys and workflow steps compare payloads;
tests/worker/test_typed_plain.py and test_typed_shapes.py check that.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize
from cpython.float cimport PyFloat_AS_DOUBLE
from cpython.mem cimport PyMem_Free, PyMem_Realloc
from libc.math cimport isfinite
from libc.stdint cimport int64_t, uint8_t, uint16_t, uint32_t
from libc.string cimport memcmp, memcpy, memset

from pydantic_core import to_json

cdef extern from *:
    bint PyUnicode_IS_COMPACT(object text) noexcept
    unsigned PyUnicode_KIND(object text) noexcept
    void* PyUnicode_DATA(object text) noexcept
    object PyUnicode_New(Py_ssize_t length, uint32_t max_code)
    int64_t PyLong_AsLongLongAndOverflow(object number, int* overflow) except? -1

cdef extern from "python/json_numbers.hpp" namespace "telha::json" nogil:
    const size_t kNumberBytes
    uint8_t* write_integer(int64_t number, uint8_t* out) noexcept
    uint8_t* write_float(double number, uint8_t* out) noexcept
    const uint8_t* read_integer(const uint8_t* start, const uint8_t* end, int64_t& number) noexcept

cdef extern from "python/json_text.hpp" namespace "telha::json" nogil:
    const size_t kBlock, kChunk, kMaxEscapeBytes
    struct Extent:
        size_t length
        uint32_t max_code
    uint8_t* escape[Char](Char* text, size_t length, uint8_t* out) noexcept
    const uint8_t* unescape(const uint8_t* start, const uint8_t* end, uint8_t*& out) noexcept
    Extent measure_utf8(const uint8_t* start, size_t size) noexcept
    bint decode_utf8[Char](const uint8_t* start, size_t size, Char* out) noexcept

cdef enum:
    MAX_DEPTH = 32  # far below pydantic's limits; it also ends a cycle
    FIRST_BYTES = 496  # within the range of Python's small-object allocator

cdef struct Output:
    uint8_t* start
    uint8_t* pos
    uint8_t* end

cdef struct Input:
    const uint8_t* pos
    const uint8_t* end

cdef object UNREAD = object()


@cython.final
cdef class Shape:
    """The exact types that an annotation accepts unchanged. A container has `items`, or by default this shape.

    `convert` returns the string or number to write for a value, or None to leave it to the general path. A model has
    `fields`, each a name, a JSON key and a shape; `may_omit(model, name)` decides about those that are unset.
    """

    cdef readonly frozenset types
    cdef readonly Shape items
    cdef readonly object convert, fields, may_omit
    cdef list labeled_fields  # with each key as JSON and a colon
    cdef bint has_none, has_bool, has_int, has_float, has_str, has_list, has_tuple, has_dict

    def __cinit__(self, types, Shape items=None, convert=None, fields=None, may_omit=None):
        self.types = frozenset(types)
        self.items = items
        self.convert = convert
        self.fields = fields
        self.may_omit = may_omit
        if fields is not None:
            self.labeled_fields = [(name, to_json(key) + b":", <Shape?>each) for name, key, each in fields]
        self.has_none = type(None) in self.types
        if convert is None:
            self.has_bool = bool in self.types
            self.has_int = int in self.types
            self.has_float = float in self.types
            self.has_str = str in self.types
            self.has_list = list in self.types
            self.has_tuple = tuple in self.types
            self.has_dict = dict in self.types

    def __reduce__(self):
        return Shape, (self.types, self.items, self.convert, self.fields, self.may_omit)


cdef Shape CONVERTED = Shape([str, int, float])


@cython.final
cdef class PlainFormat:
    """Converts a value of one shape, or a map of arguments with a shape for each name. Immutable."""

    cdef object _shape
    cdef list _fields  # (name, its JSON and a colon, shape), or None for a single value
    cdef object _encode_other, _decode_other

    def __cinit__(self, shape, encode_other, decode_other):
        self._shape = shape
        self._encode_other = encode_other
        self._decode_other = decode_other
        if type(shape) is not Shape:
            self._fields = [(name, to_json(name) + b":", <Shape?>each) for name, each in shape.items()]

    def __reduce__(self):
        return PlainFormat, (self._shape, self._encode_other, self._decode_other)

    def encode(self, value):
        """Return what `encode_other` would."""
        cdef Output out = Output(NULL, NULL, NULL)
        cdef bint is_written
        try:
            if self._fields is None:
                is_written = _write(&out, value, <Shape>self._shape, 0)
            else:
                is_written = type(value) is dict and _write_arguments(&out, <dict>value, self._fields)
            if is_written:
                return PyBytes_FromStringAndSize(<char*>out.start, out.pos - out.start)
        finally:
            PyMem_Free(out.start)
        return self._encode_other(value)

    def decode(self, encoded):
        """Return what `decode_other` would. It still reads containers and floats, at which it is fast."""
        cdef Input source
        if type(encoded) is bytes:
            source.pos = <const uint8_t*>PyBytes_AS_STRING(encoded)
            source.end = source.pos + len(<bytes>encoded)
            value = _read(&source, <Shape>self._shape) if self._fields is None else self._read_arguments(&source)
            if value is not UNREAD and source.pos == source.end:
                return value
        return self._decode_other(encoded)

    cdef object _read_arguments(self, Input* source):
        """Read the leading scalars, and pass any further arguments to `decode_other` as a map of their own."""
        cdef dict arguments = {}
        cdef Input ahead
        if not _skip(source, b"{"):
            return UNREAD
        for name, label, shape in self._fields:
            ahead = source[0]
            if not _skip(&ahead, <bytes>label):
                continue
            value = _read(&ahead, <Shape>shape)
            if value is UNREAD or ahead.pos == ahead.end or ahead.pos[0] not in b",}":
                break
            arguments[name] = value
            source.pos = ahead.pos + 1
            if ahead.pos[0] == c"}":
                return arguments
        if not arguments or not _skip(source, b'"'):
            return UNREAD
        try:
            arguments.update(self._decode_other(b'{"' + source.pos[:source.end - source.pos]))
        except ValueError:  # the error must describe the whole payload
            return UNREAD
        source.pos = source.end
        return arguments


# Encoding. A function returns False, leaving the output unusable, if the value is not plain or has another shape.


cdef bint _write_arguments(Output* out, dict arguments, list fields) except -1:
    cdef Py_ssize_t count = 0
    _put(out, c"{")
    for name, label, shape in fields:
        value = arguments.get(name, UNREAD)
        if value is not UNREAD:
            _append(out, <bytes>label)
            if not _write(out, value, <Shape>shape, 0):
                return False
            _put(out, c",")
            count += 1
    return count == len(arguments) and _close(out, c"}")


cdef inline bint _write(Output* out, value, Shape shape, int depth) except -1:
    if type(value) is float and shape.has_float:
        return _write_float(out, value)
    if type(value) is str and shape.has_str:
        return _write_text(out, <str>value)
    if type(value) is int and shape.has_int:
        return _write_integer(out, value)
    if value is None:
        return shape.has_none and _append(out, b"null")
    if value is True or value is False:
        return shape.has_bool and _append(out, b"true" if value is True else b"false")
    return depth < MAX_DEPTH and _write_object(out, value, shape, depth + 1)


cdef bint _write_object(Output* out, value, Shape shape, int depth) except -1:
    if shape.convert is not None:
        return type(value) in shape.types and _write(out, shape.convert(value), CONVERTED, depth)
    if shape.fields is not None:
        return type(value) in shape.types and _write_model(out, value, shape, depth)
    return _write_container(out, value, shape, depth)


cdef bint _write_model(Output* out, model, Shape shape, int depth) except -1:
    cdef dict members = dict(model.__dict__)  # another thread may change the original
    cdef Py_ssize_t index = 0
    cdef Py_ssize_t field_start
    set_names = getattr(model, "__pydantic_fields_set__", None)
    if set_names is None or len(members) != len(shape.labeled_fields):
        return False
    if getattr(model, "__pydantic_extra__", UNREAD) is not None or getattr(model, "__pydantic_private__", UNREAD):
        return False
    _put(out, c"{")
    for stored_name, value in members.items():
        name, label, field_shape = shape.labeled_fields[index]
        index += 1
        field_start = out.pos - out.start
        _append(out, <bytes>label)
        if stored_name != name or not _write(out, value, <Shape>field_shape, depth):
            return False
        _put(out, c",")
        # The general path also serializes the fields that it omits, and rejects the model if that fails.
        if name not in set_names and shape.may_omit(model, name):
            out.pos = out.start + field_start
    return _close(out, c"}")


cdef bint _write_container(Output* out, value, Shape shape, int depth) except -1:
    cdef Shape items = shape if shape.items is None else shape.items
    with cython.critical_section(value):
        if (type(value) is list and shape.has_list) or (type(value) is tuple and shape.has_tuple):
            _put(out, c"[")
            for item in value:
                if not _write(out, item, items, depth):
                    return False
                _put(out, c",")
            return _close(out, c"]")
        if type(value) is dict and shape.has_dict:
            _put(out, c"{")
            for key, item in (<dict>value).items():
                if type(key) is not str or not _write_text(out, <str>key):
                    return False
                _put(out, c":")
                if not _write(out, item, items, depth):
                    return False
                _put(out, c",")
            return _close(out, c"}")
        return False


cdef bint _write_integer(Output* out, value) except -1:
    cdef int overflow = 0
    _reserve(out, kNumberBytes)
    out.pos = write_integer(PyLong_AsLongLongAndOverflow(value, &overflow), out.pos)
    return not overflow


cdef inline bint _write_float(Output* out, value) except -1:
    _reserve(out, kNumberBytes)
    cdef uint8_t* end = write_float(PyFloat_AS_DOUBLE(value), out.pos)
    if end == NULL:  # the form of an exponent depends on pydantic's version
        return isfinite(PyFloat_AS_DOUBLE(value)) and _append(out, to_json(value))
    out.pos = end
    return True


cdef bint _write_text(Output* out, str text) except -1:
    cdef size_t done = 0
    cdef size_t length, count
    if not PyUnicode_IS_COMPACT(text):
        return False
    length = <size_t>len(text)
    _put(out, c'"')
    while done < length:
        count = min(length - done, <size_t>kChunk)
        _reserve(out, length - done + count * kMaxEscapeBytes + kBlock)
        if PyUnicode_KIND(text) == 1:
            out.pos = escape(<uint8_t*>PyUnicode_DATA(text) + done, count, out.pos)
        elif PyUnicode_KIND(text) == 2:
            out.pos = escape(<uint16_t*>PyUnicode_DATA(text) + done, count, out.pos)
        else:
            out.pos = escape(<uint32_t*>PyUnicode_DATA(text) + done, count, out.pos)
        if out.pos == NULL:
            return False
        done += count
    return _put(out, c'"')


cdef inline bint _close(Output* out, uint8_t bracket) except -1:
    if (out.pos - 1)[0] == c",":
        out.pos -= 1
    return _put(out, bracket)


cdef inline bint _put(Output* out, uint8_t character) except -1:
    _reserve(out, 1)
    out.pos[0] = character
    out.pos += 1
    return True


cdef inline bint _append(Output* out, bytes text) except -1:
    _reserve(out, <size_t>len(text))
    memcpy(out.pos, PyBytes_AS_STRING(text), <size_t>len(text))
    out.pos += len(text)
    return True


cdef inline int _reserve(Output* out, size_t size) except -1:
    return 0 if size <= <size_t>(out.end - out.pos) else _grow(out, size)


cdef int _grow(Output* out, size_t size) except -1:
    cdef size_t used = <size_t>(out.pos - out.start)
    cdef size_t capacity = max(2 * used + size + size // 4, <size_t>FIRST_BYTES)
    cdef uint8_t* start = <uint8_t*>PyMem_Realloc(out.start, capacity)
    if start == NULL:
        raise MemoryError
    out[0] = Output(start, start + used, start + capacity)
    return 0


# Decoding. A function returns UNREAD, leaving the input unusable, unless it finds a scalar of the given shape.


cdef object _read(Input* source, Shape shape):
    cdef int64_t number = 0
    if shape.has_str and _skip(source, b'"'):
        return _read_text(source)
    if shape.has_none and _skip(source, b"null"):
        return None
    if shape.has_bool and _skip(source, b"true"):
        return True
    if shape.has_bool and _skip(source, b"false"):
        return False
    if shape.has_int:
        source.pos = read_integer(source.pos, source.end, number)
        if source.pos != NULL:
            return number
    return UNREAD


cdef object _read_text(Input* source):
    cdef Output utf8 = Output(NULL, NULL, NULL)
    cdef Extent extent
    cdef size_t size
    cdef bint is_valid
    _reserve(&utf8, <size_t>(source.end - source.pos) + kBlock)
    try:
        source.pos = unescape(source.pos, source.end, utf8.pos)
        if source.pos == NULL:
            return UNREAD
        memset(utf8.pos, 0, kBlock)
        size = <size_t>(utf8.pos - utf8.start)
        extent = measure_utf8(utf8.start, size)
        text = PyUnicode_New(<Py_ssize_t>extent.length, extent.max_code)
        if PyUnicode_KIND(text) == 1:
            is_valid = decode_utf8(utf8.start, size, <uint8_t*>PyUnicode_DATA(text))
        elif PyUnicode_KIND(text) == 2:
            is_valid = decode_utf8(utf8.start, size, <uint16_t*>PyUnicode_DATA(text))
        else:
            is_valid = decode_utf8(utf8.start, size, <uint32_t*>PyUnicode_DATA(text))
        return text if is_valid else UNREAD
    finally:
        PyMem_Free(utf8.start)


cdef inline bint _skip(Input* source, bytes text) except -1:
    if source.end - source.pos < len(text) or memcmp(source.pos, PyBytes_AS_STRING(text), <size_t>len(text)) != 0:
        return False
    source.pos += len(text)
    return True
