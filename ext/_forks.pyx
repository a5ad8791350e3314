# cython: freethreading_compatible=True
"""Lets a handler's fork outlast the signal that stops its worker. Not built on Windows.

Only a native signal handler can do this. Python's do not learn the sender, and wait for the running native call.
Waiting in a thread would need a blocked signal, which subprocesses inherit, whereas `exec` resets a handler.
The kernel merges a signal with one of the same number that is still pending, and then reports only the first sender.

The `nogil` functions run in the signal handler, and so call only async-signal-safe functions.
"""

from libc.errno cimport ESRCH, errno
from libc.signal cimport SIG_DFL, SIG_IGN, raise_
from libc.stdint cimport int64_t
from libcpp.atomic cimport atomic
from posix.signal cimport SA_NODEFER, SA_RESTART, SA_SIGINFO, kill, sigaction, sigaction_t, siginfo_t
from posix.stat cimport fstat, struct_stat
from posix.time cimport CLOCK_MONOTONIC, clock_gettime, timespec
from posix.types cimport ino_t, pid_t
from posix.unistd cimport getpid, getppid

import os

cdef extern from "<poll.h>" nogil:
    int poll(void* descriptors, unsigned int count, int timeout_ms)

cdef extern from "<sys/socket.h>" nogil:
    enum: MSG_DONTWAIT
    enum: MSG_PEEK
    ssize_t recv(int descriptor, void* buffer, size_t size, int flags)

ctypedef void (*Handler)(int) noexcept nogil

cdef enum:
    DELAY_MS = 1000
    # On a busy machine, an idle worker can finish stopping before its fork gets to handle the same signal.
    LATENCY_MS = 250
    MAX_NOTICES = 8
    SIGNAL_LIMIT = 32

cdef sigaction_t _actions[SIGNAL_LIMIT]  # what each guarded signal would have done
cdef atomic[pid_t] _delaying[SIGNAL_LIMIT]  # the process that is delaying it, which a further fork is not
cdef pid_t _handler_pid, _first_fork_pid
cdef int _descriptor
cdef ino_t _inode
cdef object _socket


def guard_signals(numbers, notice):
    """In a new fork, delay these signals by a second, and then drop them if the worker is stopping.

    Those from this process, its parent or the handler's process are not delayed. Further forks inherit the guard, and
    `signal.signal` removes it. Each signal must have an action from `signal.signal`. `notice` is `StopNotice.reader`.
    """
    global _descriptor, _first_fork_pid, _handler_pid, _inode, _socket
    cdef sigaction_t action
    cdef int number
    _handler_pid, _first_fork_pid = getppid(), getpid()
    _socket = notice  # keeps the descriptor open
    _descriptor = notice.fileno()
    _inode = os.fstat(_descriptor).st_ino
    for number in numbers:
        if not 0 < number < SIGNAL_LIMIT or sigaction(number, NULL, &action) != 0:
            raise ValueError(f"{number} is not a standard signal")
        if <void*>action.sa_handler == <void*>SIG_IGN:
            continue
        _actions[number] = action
        if <void*>action.sa_handler == <void*>SIG_DFL:  # Python's handler instead needs calls to be interrupted
            action.sa_flags |= SA_RESTART
        action.sa_flags |= SA_SIGINFO | SA_NODEFER  # the parent's signal must get through during a delay
        action.sa_sigaction = _on_signal
        sigaction(number, &action, NULL)


cdef void _on_signal(int number, siginfo_t* info, void* _context) noexcept nogil:
    cdef int* error = &errno  # belongs to the interrupted code
    cdef int saved_error = errno
    cdef pid_t sender = info.si_pid
    if sender == getppid() or sender == getpid() or sender == _handler_pid:
        _deliver(number)
    elif _delaying[number].exchange(getpid()) != getpid():  # otherwise it merges with the signal that is delayed
        _delay(number)
    error[0] = saved_error


cdef void _delay(int number) noexcept nogil:
    """Pause the interrupted thread, because a timer would take one of the program's signals."""
    cdef int64_t arrived_ms = _now_ms()
    cdef int64_t remaining_ms = DELAY_MS
    while remaining_ms > 0:
        poll(NULL, 0, <int>remaining_ms)
        remaining_ms = arrived_ms + DELAY_MS - _now_ms()
    _delaying[number].store(0)
    if _stopping_until_ms() < arrived_ms - LATENCY_MS or not _is_handler_alive():
        _deliver(number)


cdef void _deliver(int number) noexcept nogil:
    if <void*>_actions[number].sa_handler == <void*>SIG_DFL:
        sigaction(number, &_actions[number], NULL)
        raise_(number)
    else:
        (<Handler><void*>_actions[number].sa_handler)(number)


cdef int64_t _stopping_until_ms() noexcept nogil:
    """Return the latest time that the `StopNotice` has sent, or a time long past. It stays there for other forks."""
    cdef struct_stat status
    cdef int64_t times[MAX_NOTICES]
    cdef ssize_t count = 0
    if fstat(_descriptor, &status) == 0 and status.st_ino == _inode:  # the fork may have closed all descriptors
        count = recv(_descriptor, times, sizeof(times), MSG_PEEK | MSG_DONTWAIT) // <ssize_t>sizeof(int64_t)
    return times[count - 1] if count > 0 else -DELAY_MS


cdef bint _is_handler_alive() noexcept nogil:
    if getpid() == _first_fork_pid:  # unlike `kill`, this does not count a zombie
        return getppid() == _handler_pid
    return kill(_handler_pid, 0) == 0 or errno != ESRCH


cdef int64_t _now_ms() noexcept nogil:
    cdef timespec now
    clock_gettime(CLOCK_MONOTONIC, &now)
    return now.tv_sec * 1000 + now.tv_nsec // 1_000_000
