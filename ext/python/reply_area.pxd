"""Declares python/reply_area.hpp, and writes the reply that refers to an area. Requires the GIL."""

from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_GET_SIZE
from libc.stdint cimport uint32_t
from libc.string cimport memcpy
from libcpp.string cimport string

from python.packed cimport put_u32

cdef extern from "python/reply_area.hpp" namespace "telha" nogil:
    const size_t AREA_BYTES "telha::kReplyAreaBytes"

    cdef cppclass AreaWriter:
        char* data() noexcept
        void create() noexcept
        void close() noexcept
        Py_ssize_t send_some(int socket, const char* data, size_t size) noexcept

    cdef cppclass AreaReader:
        const char* data() noexcept
        Py_ssize_t receive_some(int socket, char* data, size_t size) noexcept

cdef enum:
    MIN_FIRST_USE_BYTES = 64 << 10  # a connection with only smaller replies is not worth an area


cdef inline int write_area_frame(string* frame, list payloads, AreaWriter* area) except -1:
    """Write the frame for (True, payloads). Those that fit go into the area, one after another from its start."""
    cdef size_t size, used_bytes = 0
    cdef uint32_t body_bytes
    cdef char* memory
    cdef bytes payload
    if area.data() == NULL and sum(map(len, payloads)) >= MIN_FIRST_USE_BYTES:
        area.create()
    memory = area.data()
    frame.assign(b"\0\0\0\0(\2\0\0\0T[", 11)  # room for the size, a tuple of two, True, a list
    put_u32(frame, <uint32_t>len(payloads))
    for payload in payloads:
        size = <size_t>PyBytes_GET_SIZE(payload)
        if memory != NULL and size <= AREA_BYTES - used_bytes:
            frame.push_back(c"m")
            put_u32(frame, <uint32_t>size)
            memcpy(memory + used_bytes, PyBytes_AS_STRING(payload), size)
            used_bytes += size
        else:
            frame.push_back(c"b")
            put_u32(frame, <uint32_t>size)
            frame.append(PyBytes_AS_STRING(payload), size)
    body_bytes = <uint32_t>(frame.size() - sizeof(body_bytes))
    memcpy(&frame[0][0], &body_bytes, sizeof(body_bytes))
    return 0
