"""The frame functions of `_channel` that `_loop` calls."""

from libcpp.string cimport string


cdef enum:
    HEADER_BYTES = 4
    MAX_REQUEST_BYTES = 128 << 20  # twice the largest payload
    READ_BYTES = 1 << 16


cdef size_t frame_bytes(const char* data, size_t size) noexcept
cdef int write_frame(string* out, value) except -1
cdef object read_request(const char* frame, size_t size)
cdef void recycle(string* buffer, size_t kept_bytes) noexcept
