"""Socket calls for `_channel` and `_loop`. Transfers never block, so they keep the GIL, which is cheaper."""

from libc.errno cimport errno
from libc.stdint cimport int64_t

cdef extern from "cache/clock.hpp" nogil:
    int64_t monotonic_ns "telha::monotonic_clock_ns"() noexcept

cdef extern from "storage/platform.hpp" namespace "telha::platform" nogil:
    Py_ssize_t send_nonblocking(int descriptor, const void* data, size_t size) noexcept

cdef extern from "<sys/socket.h>" nogil:
    enum:
        MSG_DONTWAIT
        MSG_PEEK
    Py_ssize_t recv(int descriptor, void* data, size_t size, int flags)

cdef extern from "<poll.h>" nogil:
    enum:
        POLLIN
        POLLOUT
    struct pollfd:
        int fd
        short events
    int poll(pollfd* requests, size_t count, int timeout_ms)

cdef extern from "storage/file_id.hpp" namespace "telha" nogil:
    cdef cppclass FileId:
        bint operator==(const FileId&) noexcept
    FileId file_id(int descriptor) noexcept


cdef inline Py_ssize_t send_some(int descriptor, const char* data, size_t size) noexcept:
    """Return the number of bytes sent, or a negated errno."""
    cdef Py_ssize_t count = send_nonblocking(descriptor, data, size)
    return -errno if count < 0 else count


cdef inline Py_ssize_t receive_some(int descriptor, char* data, size_t size) noexcept:
    """Return the number of bytes received, 0 if the peer has disconnected, or a negated errno."""
    cdef Py_ssize_t count = recv(descriptor, data, size, MSG_DONTWAIT)
    return -errno if count < 0 else count


# Waking a sleeping process can take several times as long as a short call, above all in a virtual machine. Polling
# briefly before sleeping avoids that, but wastes CPU time if the other side is slow or has no CPU of its own. Each
# failure therefore doubles the number of waits that sleep at once.

cdef enum:
    SPIN_NS = 100_000
    MAX_SKIPS = 1023

cdef struct Spin:  # zero-initialized
    int64_t skips  # the remaining waits that do not poll
    int64_t penalty  # the skips that followed the last failure, less a part for each success since
    int64_t until_ns
    bint has_waited  # a first poll that succeeds says nothing about the benefit of polling


cdef inline bint begin_spin(Spin* spin) noexcept nogil:
    """Return whether this wait should poll, in which case `keeps_spinning` must follow each poll."""
    if spin.skips > 0:
        spin.skips -= 1
        return False
    spin.until_ns, spin.has_waited = monotonic_ns() + SPIN_NS, False
    return True


cdef inline bint keeps_spinning(Spin* spin, bint is_ready) noexcept nogil:
    if monotonic_ns() > spin.until_ns:
        spin.skips = spin.penalty = min(2 * spin.penalty + 1, <int64_t>MAX_SKIPS)
        return False
    if is_ready and spin.has_waited:
        spin.penalty -= (spin.penalty + 3) // 4
    spin.has_waited = True
    return not is_ready
