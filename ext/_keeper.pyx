# cython: freethreading_compatible=True
"""Python bindings for the native lease keeper, which telha_queue/keeper.py wraps. Does not link RocksDB."""

cimport cython
from cpython.exc cimport PyErr_CheckSignals
from cpython.weakref cimport PyWeakref_NewRef
from libc.stdint cimport int64_t
from libcpp.string cimport string
from libcpp.vector cimport vector

from keeper.keeper cimport KEEPER_CLOSED, HoldPtr, Keeper as CoreKeeper, Renewal, Renewer as CoreRenewer, make_hold
from record.record cimport Bytes
from telha_queue._internal._codec cimport JobRecord
from telha_queue._internal._facade cimport LeaseToken

import threading
from os import strerror

from telha_queue._internal._facade import tokens
from telha_queue.errors import InvalidArgument, StorageError, StoreClosed, StoreForked

cdef extern from "keeper/packed_renewals.hpp" namespace "telha" nogil:
    bint answer_renewals(const CoreRenewer& renewer, Bytes request, int64_t now_us, string* reply) noexcept

cdef extern from *:
    const bint IS_FREE_THREADED "CYTHON_COMPILING_IN_CPYTHON_FREETHREADING"

# The main thread waits in slices of this length, and checks for signals such as Ctrl-C between them.
cdef enum:
    SIGNAL_SLICE_US = 50_000

cdef tuple STOP_REASONS = (None, "lost", "timeout", "stalled", "ended")
cdef object _wrapper_lock = object()  # guards the `wrapper` field of every hold that a keeper has received


@cython.final
@cython.no_gc_clear  # a keeper in the same garbage cycle uses `owner` until it is deallocated
cdef class Renewer:
    """The callbacks through which a Keeper renews leases. Created by `Store.renewer` or `_pool.socket_renewer`."""

    def renew_packed(self, bytes request not None, int64_t now_us):
        """Answer the request of a `socket_renewer` in another process. Raises InvalidArgument if it is malformed."""
        cdef Bytes packed
        cdef string reply
        cdef bint is_valid
        if self.core.store == NULL:
            raise TypeError("Renewer is not initialized")
        packed.data = request
        packed.size = <size_t>len(request)
        with nogil:
            is_valid = answer_renewals(self.core, packed, now_us, &reply)
        if not is_valid:
            raise InvalidArgument("a renewal request must consist of 1 to 1,000 complete leases")
        return <bytes>reply


@cython.final
@cython.freelist(256)
@cython.no_gc
cdef class Held:
    """A handle to one lease in a Keeper. Each native hold has at most one handle at a time."""

    cdef HoldPtr _c
    cdef object _weak_self
    cdef object __weakref__

    def __dealloc__(self):
        if self._c.get() != NULL:
            with cython.critical_section(_wrapper_lock):
                self._c.get().wrapper = NULL

    cdef int _register(self) except -1:
        """Store a borrowed reference in the hold, through which `_wrap_hold` finds this handle."""
        if IS_FREE_THREADED:  # a plain pointer could revive a handle that another thread has started to deallocate
            self._weak_self = PyWeakref_NewRef(self, None)
            self._c.get().wrapper = <void*>self._weak_self
        else:
            self._c.get().wrapper = <void*>self
        return 0

    @property
    def over(self):
        """The reason that renewal stopped, or None while the lease is being renewed."""
        return None if self._c.get() == NULL else STOP_REASONS[<int>self._c.get().stop_reason()]

    def progress(self):
        """Report that the job is making progress, which restarts the stall timeout."""
        if self._c.get() != NULL:
            self._c.get().progress()


@cython.final
@cython.no_gc_clear  # _renewer must keep the store alive until __dealloc__ has stopped the thread
cdef class Keeper:
    """Renews leases in a native thread, which starts on the first call to `hold`. Thread-safe."""

    cdef CoreKeeper* _c
    cdef Renewer _renewer
    cdef int64_t _default_ttl_us

    def __init__(self, Renewer renewer not None, int64_t now_us, int64_t default_ttl_us):
        if self._c != NULL or renewer.core.store == NULL:
            raise TypeError("Keeper must be initialized only once, with a renewer from Store.renewer()")
        self._renewer = renewer
        self._default_ttl_us = default_ttl_us
        self._c = new CoreKeeper(renewer.core, now_us)

    def __dealloc__(self):
        # A forked child leaks the keeper on purpose: its thread and locks belong to the parent.
        if self._c == NULL or self._c.is_forked():
            return
        with nogil:
            del self._c

    def hold(self, leases, int64_t timeout_us, progress_us):
        cdef int64_t c_progress_us = -1 if progress_us is None else progress_us
        cdef vector[HoldPtr] holds
        cdef list handles = []
        cdef Held handle
        cdef LeaseToken token
        cdef int error
        self._check_usable()
        leases = tuple(leases)  # copy, so that other threads cannot modify it
        for token, lease in zip(tokens(leases), leases):
            handle = Held.__new__(Held)
            handle._c = self._new_hold(token, lease, timeout_us, c_progress_us)
            handle._register()
            holds.push_back(handle._c)
            handles.append(handle)
        # Here and in `end`, the mutex is held only briefly, so releasing the GIL would just cause a thread switch.
        error = self._c.hold(holds.data(), holds.size())
        if error == KEEPER_CLOSED:
            raise _closed_error()
        if error != 0:
            raise StorageError(f"cannot start the lease keeper thread: {strerror(error)}")
        return handles

    cdef HoldPtr _new_hold(self, LeaseToken token, lease, int64_t timeout_us, int64_t progress_us) except *:
        cdef Renewal renewal
        renewal.scope = token.scope_key
        renewal.job_id = token.id_bytes
        renewal.known_key = NULL
        renewal.worker_id = token.worker
        renewal.lease_generation = token.lease_generation
        renewal.ttl_us = self._default_ttl_us
        renewal.deadline_us = -1
        if not token._row.is_null():
            renewal.known_key = token._row.key()
            renewal.deadline_us = (<JobRecord>lease).view().lease_deadline
            if (<JobRecord>lease).view().lease_ttl_us > 0:
                renewal.ttl_us = (<JobRecord>lease).view().lease_ttl_us
        return make_hold(renewal, timeout_us, progress_us)

    def end(self, holds):
        cdef vector[HoldPtr] c_holds
        cdef size_t i
        for handle in holds:
            if type(handle) is not Held or (<Held>handle)._c.get() == NULL:
                raise TypeError(f"not {type(handle).__name__}")
            c_holds.push_back((<Held>handle)._c)
        self._check_usable()
        for i in range(c_holds.size()):
            self._c.end(c_holds[i])

    def wait(self, int64_t wait_us):
        cdef bint is_main = threading.current_thread() is threading.main_thread()
        cdef vector[HoldPtr] stopped_holds
        cdef bint is_open = True
        cdef int64_t slice_us = 0
        self._check_usable()
        while True:
            slice_us = min(wait_us, <int64_t>SIGNAL_SLICE_US) if is_main else wait_us
            with nogil:
                is_open = self._c.wait(slice_us, &stopped_holds)
            if not is_open:
                raise _closed_error()
            wait_us -= slice_us
            if not stopped_holds.empty() or wait_us <= 0:
                return [_wrap_hold(stopped_holds[i]) for i in range(stopped_holds.size())]
            PyErr_CheckSignals()

    def close(self):
        if self._c == NULL or self._c.is_forked():
            return
        with nogil:
            self._c.close()

    cdef int _check_usable(self) except -1:
        if self._c == NULL:
            raise TypeError("Keeper is not initialized")
        if self._c.is_forked():
            raise StoreForked
        return 0


cdef Held _wrap_hold(const HoldPtr& hold):
    """Return the existing handle of a hold, or a new one. A hold is reported once, so that one is not registered."""
    cdef Held handle
    wrapper = None
    with cython.critical_section(_wrapper_lock):
        if hold.get().wrapper != NULL:
            wrapper = <object>hold.get().wrapper
    handle = wrapper() if IS_FREE_THREADED and wrapper is not None else wrapper
    if handle is None:
        handle = Held.__new__(Held)
        handle._c = hold
    return handle


cdef object _closed_error():
    return StoreClosed("this keeper is closed")
