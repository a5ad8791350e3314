"""The C layout of Channel for `_pool`, and the frame functions for `_loop`."""

cimport cython
from libcpp.string cimport string

from python.packed cimport Input
from python.reply_area cimport AreaReader
from python.sockets cimport FileId, Spin
from record.record cimport Bytes


cdef enum:
    HEADER_BYTES = 4
    MAX_REQUEST_BYTES = 128 << 20  # twice the largest payload
    READ_BYTES = 1 << 16


@cython.final
cdef class Channel:
    cdef readonly object sock
    cdef readonly bint is_usable  # False during a call, and after one that did not read its reply
    cdef public object greeting
    cdef public object source  # from which the returned records load scope names, large payloads and large results
    cdef public object wait
    cdef public int poll_ms
    cdef public size_t max_request_bytes
    cdef object _fileno
    cdef FileId _file
    cdef Spin _spin
    cdef string _request
    cdef string _reply  # its size is the capacity for reading
    cdef AreaReader _area  # not unmapped by `close`, which may interrupt a call that is reading it
    cdef object __weakref__

    cpdef call(self, str method, tuple args, tuple call_id=*)
    cpdef receive(self)
    cdef int _descriptor(self) except -1
    cdef int _verified_descriptor(self, int error) except -1
    cdef int _send(self) except -1
    cdef size_t _read_frame(self) except 0
    cdef int _wait_for(self, short events) except -1


cdef size_t frame_bytes(const char* data, size_t size) noexcept
cdef int write_frame(string* out, value) except -1
cdef str read_method(const char* frame, size_t size, Bytes* name, Input* rest)
cdef object read_request(const char* frame, size_t size)
cdef void recycle(string* buffer, size_t kept_bytes) noexcept
