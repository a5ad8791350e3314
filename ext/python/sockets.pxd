"""Socket calls for `_channel` and `_loop`. Transfers never block, so they keep the GIL, which is cheaper."""

from libc.errno cimport errno
from libc.stdint cimport int64_t
from posix.types cimport sigset_t
from posix.time cimport CLOCK_MONOTONIC, clock_gettime, timespec

cdef extern from "<sys/socket.h>" nogil:
    enum:
        MSG_DONTWAIT
        MSG_NOSIGNAL
    Py_ssize_t send(int descriptor, const void* data, size_t size, int flags)
    Py_ssize_t recv(int descriptor, void* data, size_t size, int flags)

cdef extern from "<poll.h>" nogil:
    enum:
        POLLIN
        POLLOUT
    struct pollfd:
        int fd
        short events
    int poll(pollfd* requests, size_t count, int timeout_ms)
    int ppoll(pollfd* requests, size_t count, const timespec* timeout, const sigset_t* signals)

cdef extern from "keeper/file_id.hpp" namespace "telha" nogil:
    cdef cppclass FileId:
        bint operator==(const FileId&) noexcept
    FileId file_id(int descriptor) noexcept


cdef inline Py_ssize_t send_some(int descriptor, const char* data, size_t size) noexcept:
    """Return the number of bytes sent, or a negated errno."""
    cdef Py_ssize_t count = send(descriptor, data, size, MSG_DONTWAIT | MSG_NOSIGNAL)
    return -errno if count < 0 else count


cdef inline Py_ssize_t receive_some(int descriptor, char* data, size_t size) noexcept:
    """Return the number of bytes received, 0 if the peer has disconnected, or a negated errno."""
    cdef Py_ssize_t count = recv(descriptor, data, size, MSG_DONTWAIT)
    return -errno if count < 0 else count


cdef inline int64_t monotonic_ns() noexcept nogil:
    cdef timespec now
    clock_gettime(CLOCK_MONOTONIC, &now)
    return now.tv_sec * 1_000_000_000 + now.tv_nsec
