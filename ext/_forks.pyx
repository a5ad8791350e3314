# cython: freethreading_compatible=True
"""Postpones the signal that stops a worker, in a handler's fork, until the worker has stopped. Not built on Windows.

Only a native signal handler can do this. Python's do not learn the sender, and wait for the running native call.
Waiting in a thread would need a blocked signal, which subprocesses inherit, whereas `exec` resets a handler.
The kernel merges a signal with one of the same number that is still pending, and then reports only the first sender.
The parent's signal is thus postponed too if it arrives before the fork has begun to handle the group's.

The `nogil` functions run in the signal handler, and so call only async-signal-safe functions.
"""

from libc.errno cimport errno
from libc.signal cimport SIG_DFL, SIG_IGN, raise_
from libc.stdint cimport int64_t
from libc.string cimport memcpy, memset
from libcpp.atomic cimport atomic
from posix.fcntl cimport F_SETFD, F_SETFL, F_SETOWN, FD_CLOEXEC, fcntl
from posix.signal cimport SA_NODEFER, SA_RESTART, SA_SIGINFO, kill, sigaction, sigaction_t, siginfo_t
from posix.stat cimport fstat, struct_stat
from posix.time cimport CLOCK_MONOTONIC, clock_gettime, timespec
from posix.types cimport ino_t, pid_t
from posix.uio cimport iovec
from posix.unistd cimport close, getpid, getppid, pipe

import os

cdef extern from "<fcntl.h>" nogil:
    enum: O_ASYNC

cdef extern from "<poll.h>" nogil:
    int poll(void* descriptors, unsigned int count, int timeout_ms)

cdef extern from "<signal.h>" nogil:
    enum: SIGIO

cdef extern from "<sys/socket.h>" nogil:
    enum: MSG_DONTWAIT
    enum: MSG_NOSIGNAL
    enum: MSG_PEEK
    enum: SCM_RIGHTS
    enum: SOL_SOCKET
    struct msghdr:
        iovec* msg_iov
        size_t msg_iovlen
        void* msg_control
        size_t msg_controllen
    struct cmsghdr:
        size_t cmsg_len
        int cmsg_level
        int cmsg_type
    unsigned char* CMSG_DATA(cmsghdr* header)
    size_t CMSG_LEN(size_t size)
    size_t CMSG_SPACE(size_t size)
    ssize_t recv(int descriptor, void* buffer, size_t size, int flags)
    ssize_t sendmsg(int descriptor, const msghdr* message, int flags)

ctypedef void (*Handler)(int) noexcept nogil

cdef enum:
    DELAY_MS = 1000
    SIGNAL_LIMIT = 32

cdef sigaction_t _actions[SIGNAL_LIMIT]  # what each guarded signal would have done
cdef atomic[pid_t] _delaying[SIGNAL_LIMIT]  # the process that is delaying it, which a further fork is not
cdef atomic[pid_t] _postponing[SIGNAL_LIMIT]  # likewise
cdef pid_t _handler_pid
cdef int _descriptor
cdef ino_t _inode
cdef object _socket


def guard_signals(numbers, notice):
    """In a new fork, delay these signals by a second, and then for as long as the worker is stopping.

    Those from this process, its parent or the handler's process are not delayed. Further forks inherit the guard, and
    `signal.signal` removes it. Each signal must have an action from `signal.signal`. `notice` is `StopNotice.reader`.
    """
    global _descriptor, _handler_pid, _inode, _socket
    cdef sigaction_t action
    cdef int number
    _handler_pid = getppid()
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
    if not (_is_stop_announced() and _postpone(number)):
        _deliver(number)


cdef void _deliver(int number) noexcept nogil:
    if <void*>_actions[number].sa_handler == <void*>SIG_DFL:
        sigaction(number, &_actions[number], NULL)
        raise_(number)
    else:
        (<Handler><void*>_actions[number].sa_handler)(number)


cdef bint _is_stop_announced() noexcept nogil:
    cdef struct_stat status
    cdef char byte
    if fstat(_descriptor, &status) != 0 or status.st_ino != _inode:  # the fork may have closed all descriptors
        return False
    return recv(_descriptor, &byte, 1, MSG_PEEK | MSG_DONTWAIT) == 1


cdef bint _postpone(int number) noexcept nogil:
    """Arrange for the signal to be repeated when the worker stops or dies. Return False if that is impossible or past.

    The fork must run meanwhile, and a signal handler cannot start a thread. So it sends the writing end of a pipe to
    the worker, which never receives it. The kernel closes it with the worker's socket, and reports that with SIGIO.
    """
    cdef int ends[2]
    cdef bint is_sent
    if _postponing[number].load() == getpid():
        return True
    if not _handle_sigio() or pipe(ends) != 0:
        return False
    fcntl(ends[0], F_SETFD, FD_CLOEXEC)
    fcntl(ends[1], F_SETFD, FD_CLOEXEC)
    is_sent = fcntl(ends[0], F_SETOWN, getpid()) == 0 and fcntl(ends[0], F_SETFL, O_ASYNC) == 0 and _send(ends[1])
    if is_sent:
        _postponing[number].store(getpid())
    else:
        close(ends[0])
    close(ends[1])
    return is_sent


cdef bint _handle_sigio() noexcept nogil:
    """Install `_on_stopped`, unless the program has its own use for SIGIO."""
    cdef sigaction_t action
    sigaction(SIGIO, NULL, &action)
    if <void*>action.sa_handler == <void*>SIG_DFL:
        action.sa_handler = _on_stopped
        action.sa_flags = 0  # Python's handler of the repeated signal needs calls to be interrupted
        sigaction(SIGIO, &action, NULL)
    return <void*>action.sa_handler == <void*>_on_stopped


cdef void _on_stopped(int _sigio) noexcept nogil:
    cdef int number
    for number in range(SIGNAL_LIMIT):
        if _postponing[number].exchange(0) == getpid():
            kill(getpid(), number)


cdef bint _send(int descriptor) noexcept nogil:
    """Send a descriptor to the worker's end of the notice."""
    cdef char byte = 0
    cdef iovec data = iovec(iov_base=&byte, iov_len=1)
    cdef cmsghdr control[2]  # the second is room for the descriptor
    cdef msghdr message
    memset(control, 0, sizeof(control))
    control[0].cmsg_len = CMSG_LEN(sizeof(int))
    control[0].cmsg_level = SOL_SOCKET
    control[0].cmsg_type = SCM_RIGHTS
    memcpy(CMSG_DATA(control), &descriptor, sizeof(int))
    memset(&message, 0, sizeof(message))
    message.msg_iov = &data
    message.msg_iovlen = 1
    message.msg_control = control
    message.msg_controllen = CMSG_SPACE(sizeof(int))
    return sendmsg(_descriptor, &message, MSG_DONTWAIT | MSG_NOSIGNAL) == 1


cdef int64_t _now_ms() noexcept nogil:
    cdef timespec now
    clock_gettime(CLOCK_MONOTONIC, &now)
    return now.tv_sec * 1000 + now.tv_nsec // 1_000_000
