# cython: freethreading_compatible=True
"""Pools connections to the shared-mode socket, and resends a call whose connection breaks. Does not link RocksDB.

The subclasses decide how to connect: telha_queue/shared/pool.py starts an owner if there is none, whereas
telha_queue/client/channel_pool.py uses only the server that it has greeted.
"""

cimport cython
from libc.errno cimport EPIPE
from libc.stdint cimport int64_t
from libcpp.string cimport string
from libcpp.vector cimport vector
from posix.unistd cimport getpid

from keeper.keeper cimport Renewer as CoreRenewer
from python.sockets cimport begin_spin, keeps_spinning
from telha_queue._internal._channel cimport Channel
from telha_queue._internal._keeper cimport Renewer

import os
import socket
import threading
from collections import deque
from contextlib import suppress

from telha_queue._internal.green import yielding_library
from telha_queue.errors import InvalidPath, PayloadTooLarge, StorageError, StoreClosed, TooBusy, UnsupportedByEngine

cdef extern from "cache/clock.hpp" namespace "telha" nogil:
    int64_t wall_clock_us() noexcept

cdef extern from "keeper/socket_renewer.hpp" namespace "telha" nogil:
    cdef cppclass SocketRenewer:
        SocketRenewer(string name, int directory, string path, vector[string] command, vector[string] environ) noexcept
        bint is_forked() noexcept
        CoreRenewer callbacks() noexcept

cdef enum:
    MAX_IDLE = 32  # a burst of threads must not keep its descriptors


cdef class Connection:
    """A channel, and the slot under which the store keeps the receipt of its latest write."""

    cdef public object channel
    cdef public bytes slot
    cdef public int pid
    cdef public object thread  # None while idle; other threads read it
    cdef public double probe_time  # 0 until the current call stalls
    cdef public bint is_waiting
    cdef int64_t sequence
    cdef object __weakref__

    def __cinit__(self):
        self.slot = os.urandom(16)
        self.pid = getpid()

    def interrupt(self):
        """End the call in progress. Safe from any thread."""
        channel = self.channel
        if channel is not None and self.pid == getpid():  # in a child, this would also disconnect the parent
            with suppress(OSError):
                channel.sock.shutdown(socket.SHUT_RDWR)

    def disconnect(self):
        self.interrupt()  # closing is not enough if a child still has a copy of the socket
        channel, self.channel = self.channel, None
        if channel is not None:
            channel.close()


cdef class PoolBase:
    """Gives each call a connection to itself. A subclass supplies `_connect` and `_prepare_resend`.

    While calls are made, the subclass's `clock` is advanced to the owner's time every `clock_sync_us`.
    """

    cdef readonly object _idle  # a deque, because a list reallocates whenever it becomes empty
    cdef readonly dict _green_limits  # by OS thread, which also excludes a forked child
    cdef readonly int _writer_pid
    cdef public bint _is_closed
    cdef object _pop_idle, _push_idle
    cdef int64_t _clock_sync_us, _clock_synced_at

    def __init__(self, int64_t clock_sync_us):
        self._idle, self._green_limits = deque(), {}
        self._pop_idle, self._push_idle = self._idle.pop, self._idle.append
        self._clock_sync_us = clock_sync_us

    def call(self, str method, tuple args=(), bint writes=False, source=None):
        """Run a method exactly once, even if owners die meanwhile. Returned records load their data from `source`."""
        return _call_when_admitted(self, method, args, writes, source)

    def begin_write(self, str method, tuple args, source):
        """Start a `call` that writes, without blocking. Return None if it would first have to wait for the owner."""
        cdef BegunWrite write = BegunWrite.__new__(BegunWrite)
        cdef int64_t wall_us = wall_clock_us()
        cdef Connection connection = _acquire(self)
        try:
            if type(connection.channel) is not Channel or self._is_closed or self._green_limits \
                    or _needs_clock(self, wall_us):
                return None
            self._writer_pid = connection.pid
            connection.sequence = max(wall_us, connection.sequence + 1)
            write.pool, write.method, write.args, write.source = self, method, args, source
            write.channel = connection.channel
            write.is_sent = write.channel.begin(method, args, (connection.slot, connection.sequence, False))
            write.is_worth_polling = write.is_sent and begin_spin(&(<Channel>write.channel)._spin)
            write.connection = connection
            return write
        finally:
            if write.connection is None:
                _release(self, connection)

    def _call(self, str method, tuple args, bint writes, source, bint is_final=False):
        return _call(self, method, args, writes, source, is_final)

    def _acquire(self):
        return _acquire(self)

    def _release(self, Connection connection not None):
        _release(self, connection)

    def _new_connection(self):
        return Connection()

    def _discard_idle(self):
        with suppress(IndexError):
            while True:
                self._pop_idle().disconnect()


@cython.final
cdef class BegunWrite:
    """A call that holds its connection until it is finished, by any one thread."""

    cdef readonly object channel
    cdef readonly bint is_sent  # otherwise no reply comes before `finish`
    cdef readonly bint is_worth_polling  # rather than sleeping; see python/sockets.pxd
    cdef PoolBase pool
    cdef Connection connection
    cdef str method
    cdef tuple args
    cdef object source

    def has_result(self):
        """Return whether `finish` would return at once."""
        cdef bint is_ready = self.channel.has_result()
        self.is_worth_polling = self.is_worth_polling and keeps_spinning(&(<Channel>self.channel)._spin, is_ready)
        return is_ready

    def finish(self):
        """Return the result, resending the call if necessary. May block, unless `has_result`."""
        cdef Connection connection = self.connection
        if connection is None:
            raise RuntimeError("the write is already finished")
        self.connection = None
        _assign_to_thread(connection)
        return _call(self.pool, self.method, self.args, True, self.source, True, connection)


def is_from_signal_handler(error):
    """Return whether an error caught around a channel call came from the application, not from the channel."""
    traceback = error.__traceback__
    while traceback is not None:
        if not traceback.tb_frame.f_globals.get("__name__", "").startswith("telha_queue."):
            return True
        traceback = traceback.tb_next
    return False


def forwarder(str method, bint writes):
    """Return an engine method that passes its arguments to the `call` of the engine's `_pool`."""
    def forward(engine, *args):
        return _call_when_admitted(<PoolBase?>engine._pool, method, args, writes, engine)

    return forward


cdef object _call_when_admitted(PoolBase pool, str method, tuple args, bint writes, source):
    if pool._green_limits and yielding_library():
        with pool._green_limit():
            return _call(pool, method, args, writes, source, False)
    return _call(pool, method, args, writes, source, False)


cdef object _call(PoolBase pool, str method, tuple args, bint writes, source, bint is_final, Connection begun=None):
    cdef Connection connection = _acquire(pool) if begun is None else begun
    cdef int64_t wall_us = wall_clock_us()
    cdef int sends = 0
    cdef bint may_have_run = False
    cdef bint is_sent
    try:
        if pool._is_closed and not is_final:
            raise StoreClosed
        if writes:
            pool._writer_pid = connection.pid
        if begun is None:
            connection.sequence = max(wall_us, connection.sequence + 1)
        while True:
            channel = connection.channel
            if channel is None:
                channel = pool._connect(connection, may_have_run and writes)
            is_sent = False
            try:
                if begun is not None and sends == 0:
                    is_sent = True
                    return _finish(channel, source)
                if _needs_clock(pool, wall_us):
                    pool.clock.advance_to(channel.call("now_us", ()))
                    pool._clock_synced_at = wall_us
                is_sent = True
                call_id = (connection.slot, connection.sequence, may_have_run) if writes else None
                return _exchange(channel, method, args, call_id, source)
            except (ConnectionError, StoreClosed) as error:  # StoreClosed: the owner is stopping
                if is_from_signal_handler(error):
                    raise
                if is_sent and getattr(error, "errno", None) != EPIPE:
                    may_have_run = True
            except (InvalidPath, PayloadTooLarge, UnsupportedByEngine) as error:
                # These imply that nothing changed. But a snapshot has no receipt, so its resend finds its own
                # directory, and a new owner may have a lower size limit or lack the method.
                if may_have_run and (writes or not isinstance(error, UnsupportedByEngine)):
                    raise StorageError(f"the owner exited during {method}: {error}", outcome="unknown") from None
                raise
            sends += 1
            pool._prepare_resend(connection, method, sends, may_have_run and writes)
    except StorageError as error:
        if may_have_run and writes:
            error.outcome = "unknown"
        raise
    except TooBusy as error:  # raised before the owner looks for the receipt of an earlier attempt
        if may_have_run and writes:
            text = f"the reply to {method} was lost, and resending it failed: {error}"
            raise StorageError(text, outcome="unknown") from None
        raise
    finally:
        _release(pool, connection)


cdef object _exchange(channel, str method, tuple args, tuple call_id, source):
    """Make one call. `source` is then cleared, so that an idle channel does not keep an unreferenced queue alive.

    The two branches differ only in speed: a Channel is called through C, and a proxy for one through Python.
    """
    if type(channel) is not Channel:
        channel.source = source
        try:
            return channel.call(method, args, call_id)
        finally:
            channel.source = None
    (<Channel>channel).source = source
    try:
        return (<Channel>channel).call(method, args, call_id)
    finally:
        (<Channel>channel).source = None


cdef object _finish(Channel channel, source):
    channel.source = source
    try:
        return channel.finish()
    finally:
        channel.source = None


cdef inline bint _needs_clock(PoolBase pool, int64_t wall_us) noexcept:
    return not 0 <= wall_us - pool._clock_synced_at < pool._clock_sync_us


cdef inline bint _is_usable(channel) except -1:
    return (<Channel>channel).is_usable if type(channel) is Channel else channel is not None and channel.is_usable


cdef Connection _acquire(PoolBase pool):
    cdef Connection connection
    while True:
        try:
            connection = pool._pop_idle()
        except IndexError:
            connection = pool._new_connection()
        if connection.pid == getpid():  # also covers forks from C that skip Python's fork handlers
            _assign_to_thread(connection)
            return connection
        connection.disconnect()


cdef inline _assign_to_thread(Connection connection):
    thread = threading.get_ident()
    with cython.critical_section(connection):
        connection.thread, connection.probe_time = thread, 0


cdef _release(PoolBase pool, Connection connection):
    with cython.critical_section(connection):
        connection.thread = None
    if _is_usable(connection.channel) and len(pool._idle) < MAX_IDLE:
        pool._push_idle(connection)
        if pool._is_closed:
            pool._discard_idle()
    else:  # an interrupted call may still be running, so its slot cannot be reused either
        connection.disconnect()


@cython.final
@cython.internal
cdef class _RenewerConnection:
    cdef SocketRenewer* _c
    cdef object _directory  # keeps its descriptor open

    def __dealloc__(self):
        if self._c != NULL and not self._c.is_forked():  # the parent's thread may have been changing it
            del self._c


def socket_renewer(string name, directory, vector[string] command, vector[string] environment):
    """Return a renewer for one Keeper that calls the owner at the socket `name` in a DirectoryHandle.

    While no owner listens, it runs `command` with the directory as a further argument.
    """
    cdef _RenewerConnection connection = _RenewerConnection.__new__(_RenewerConnection)
    cdef Renewer renewer = Renewer.__new__(Renewer)
    cdef string path = os.fsencode(directory.current_path())
    connection._c = new SocketRenewer(name, directory.fileno(), path, command, environment)
    connection._directory = directory
    renewer.owner, renewer.core = connection, connection._c.callbacks()
    return renewer
