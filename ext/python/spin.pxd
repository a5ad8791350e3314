"""Decides when to poll a socket briefly before sleeping on it.

Waking a sleeping process can take several times as long as a short call, above all in a virtual machine. Polling
avoids that, but wastes CPU time if the other side is slow or has no CPU of its own. Each failure therefore doubles the
number of waits that sleep at once.
"""

from libc.stdint cimport int64_t

from python.sockets cimport monotonic_ns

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
