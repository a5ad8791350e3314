"""What goes through the seam at every call, compiled: the time, new jobs, and the tokens of leases. Links nothing.

Each function takes what is plainly right the short way and leaves the rest to telha_queue/_arguments.py, which defines
what is right, says what is wrong, and turns subclasses into what they are taken for. A test holds the two together.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from cpython.object cimport PyObject_GenericGetAttr
from libc.stdint cimport INT64_MAX, UINT32_MAX, int64_t, uint64_t
from libcpp.string cimport string

from python.values cimport append_value, checked_bytes, checked_utf8, int_or_none, read_values, text_or_none
from record.keys cimport JOB_ID_BYTES, LEASED, SCOPE_BYTES, key_state
from record.record cimport Bytes, is_printable_ascii, kMaxKindBytes, read_lease_owner
from telha_queue._codec cimport JobRecord

cdef extern from *:
    bint PyUnicode_IS_COMPACT_ASCII(object text) noexcept
    void* PyUnicode_DATA(object text) noexcept
    Py_ssize_t PyUnicode_GET_LENGTH(object text) noexcept
    int64_t PyLong_AsLongLongAndOverflow(object number, int* overflow) except? -1

cdef extern from "cache/clock.hpp" namespace "telha" nogil:
    void read_system_clocks(int64_t* wall_us, int64_t* monotonic_ns) noexcept

    cdef cppclass MonotonicTime:
        int64_t now_us
        int64_t monotonic_ns
        int64_t at(int64_t wall_us, int64_t monotonic_ns) noexcept
        int64_t advance_time(int64_t seen_us) noexcept

cdef enum:
    MAX_WORKER_ID_BYTES = 128
    MAX_IDEMPOTENCY_KEY_BYTES = 255
    MAX_BATCH_JOBS = 1000
    SPEC_FIELDS = 13
    MAX_BATCH_BYTES = 16 << 20


cdef class GuardedClock:
    """now = max(latest time seen, clock), so a step back reorders, un-expires and double-expires nothing.

    While the wall clock is behind the latest time seen, time goes on at the pace of the monotonic clock: leases still
    run out and gates still open after somebody has set the clock back by a day. An injected clock is taken as it is,
    without a pace of its own. Safe to call from many threads, and from a signal handler whatever it interrupts: once
    the clock is read nothing but the store of the time happens, and the GIL is held for it.
    """

    cdef object _clock  # None: the system's
    cdef MonotonicTime _c

    def __init__(self, clock=None, *, int64_t start_us=0):
        cdef int64_t wall_us = 0
        self._clock = clock
        self._c.now_us = start_us
        read_system_clocks(&wall_us, &self._c.monotonic_ns)

    def __call__(self):
        """The time now, in microseconds, from 0 to 2^63 - 1."""
        return self.read_us()

    cdef int64_t read_us(self) except -1:
        cdef int64_t wall_us = 0
        cdef int64_t monotonic_ns = 0
        if self._clock is None:
            read_system_clocks(&wall_us, &monotonic_ns)
            return self.at(wall_us, monotonic_ns)
        read_us = self._clock()
        wall_us = read_us if _is_simple_int(read_us, 0, INT64_MAX) else _checks().clock_us(read_us)
        return self._c.advance_time(wall_us)

    cpdef int64_t at(self, int64_t wall_us, int64_t monotonic_ns) except -1:
        """The time when the system's clocks read so; how `__call__` tells it."""
        return self._c.at(wall_us, monotonic_ns)

    def advance_to(self, int64_t at_us):
        """Take a time that somebody vouches for as seen; returns the time now, which is not earlier."""
        self._c.advance_time(at_us)
        return self()


@cython.final
@cython.freelist(256)
cdef class NewJob:
    """One job to be stored: `JobSpec` with its defaults filled and its arguments checked."""

    def __init__(self, str kind not None, bytes payload not None, uint8_t priority, not_before, str idempotency_key,
                 max_attempts, tuple headers=None, expires_at=None, tuple unique=None, bytes depends_on=None,
                 uint8_t dependency_policy=0):
        cdef string value
        if self.kind is not None:
            raise TypeError("a job is made once")
        self.kind = kind
        self.payload = payload
        self.priority = priority
        self.not_before_us = -1 if not_before is None else not_before
        self.idempotency_key = idempotency_key
        self.attempt_limit = -1 if max_attempts is None else max_attempts
        self.expires_at_us = -1 if expires_at is None else expires_at
        if unique is not None:
            self.unique_key, self.unique_until, self.on_conflict = unique
        self.depends_on = depends_on
        self.dependency_policy = dependency_policy
        if headers is not None:
            append_value(&value, headers, 1)
            self.headers_value = PyBytes_FromStringAndSize(value.data(), <Py_ssize_t>value.size())

    @property
    def not_before(self):
        """The time before which it is not leased, or None."""
        return int_or_none(self.not_before_us)

    @property
    def max_attempts(self):
        """Its own ceiling, or None."""
        return int_or_none(self.attempt_limit)

    @property
    def expires_at(self):
        """The time from which on it is leased no more, or None."""
        return int_or_none(self.expires_at_us)

    @property
    def unique(self):
        """Its unique key, until when it holds it, and what becomes of another job; or None."""
        return None if self.unique_key is None else (self.unique_key, self.unique_until, self.on_conflict)

    @property
    def headers(self):
        """Names and values of what travels with it, in turn, or None."""
        return None if self.headers_value is None else read_values(checked_bytes("headers", self.headers_value), 1)[0]


@cython.final
@cython.freelist(256)
@cython.no_gc
cdef class Token:
    """A lease as the seam sees it. `scope` is None when only the id is known."""

    def __init__(self, bytes scope, bytes job_id not None, str worker_id not None, uint64_t lease_generation):
        if self.id_bytes != NULL:  # a call may be using what it points to
            raise TypeError("a token is made once")
        if scope is not None and PyBytes_GET_SIZE(scope) != SCOPE_BYTES or PyBytes_GET_SIZE(job_id) != JOB_ID_BYTES:
            raise ValueError(f"a token has a scope of {SCOPE_BYTES} bytes and an id of {JOB_ID_BYTES}")
        self._scope = scope
        self._job_id = job_id
        self._worker_id = worker_id
        self.scope_key = NULL
        if scope is not None:
            self.scope_key = PyBytes_AS_STRING(scope)
        self.id_bytes = PyBytes_AS_STRING(job_id)
        self.worker = checked_utf8("worker_id", worker_id)
        self.lease_generation = lease_generation

    @property
    def scope(self):
        """The key of the job's scope, or None."""
        return None if self.scope_key == NULL else PyBytes_FromStringAndSize(self.scope_key, SCOPE_BYTES)

    @property
    def job_id(self):
        """The 16 bytes of the job's id."""
        if self.id_bytes == NULL:
            raise TypeError("a token is made of a lease")
        return PyBytes_FromStringAndSize(self.id_bytes, JOB_ID_BYTES)

    @property
    def worker_id(self):
        """Who presents it."""
        return text_or_none(self.worker)


# Defaults of dependency_policy and late. Python keeps one such text, so it is known by identity.
cdef str HOLD = "hold"
cdef str REFUSE = "refuse"


# Each as the function of the same name in telha_queue/_arguments.py.


cpdef object scope_key(scope):
    if type(scope) is _scope_type():
        try:
            return PyObject_GenericGetAttr(scope, "key")  # not by the class's __getattr__, which costs more than this
        except AttributeError:
            pass  # it has none: the long way says so
    return _checks().scope_key(scope)


cdef inline object _scope_name(scope):
    """The name of a scope whose key was read, or None."""
    try:
        return PyObject_GenericGetAttr(scope, "name")
    except AttributeError:
        return scope.name  # raises what a scope without one says


cpdef object worker(worker_id):
    return worker_id if _is_simple_text(worker_id, MAX_WORKER_ID_BYTES) else _checks().worker(worker_id)


cpdef object new_job(
    kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at, expires_secs,
    unique, depends_on, dependency_policy, int64_t max_payload_bytes, now_us
):
    job = None
    if expires_at is None and expires_secs is None and unique is None and depends_on is None \
            and dependency_policy is HOLD:
        job = _fast_new_job(
            kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, max_payload_bytes
        )
    if job is not None:
        return job
    return _checks().new_job(
        kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at,
        expires_secs, unique, depends_on, dependency_policy, max_payload_bytes, now_us
    )


def new_jobs(specs, int64_t max_payload_bytes, now_us, bint atomic, first=0):
    cdef list jobs = []
    cdef int64_t left_bytes = MAX_BATCH_BYTES
    cdef tuple spec
    if (type(specs) is list or type(specs) is tuple) and len(specs) <= MAX_BATCH_JOBS:
        specs = list(specs)  # nobody else can change this one, and generators are left to the other way
        for item in specs:
            if type(item) is not _spec_type() or len(<tuple>item) != SPEC_FIELDS:
                break
            spec = <tuple>item
            if spec[8] is not None or spec[9] is not None or spec[10] is not None or spec[11] is not None \
                    or spec[12] is not HOLD:
                break
            job = _fast_new_job(
                spec[0], spec[1], spec[2], spec[3], spec[4], spec[5], spec[6], spec[7], max_payload_bytes
            )
            if job is None:
                break
            left_bytes -= PyBytes_GET_SIZE((<NewJob>job).payload)
            jobs.append(job)
        else:
            if left_bytes >= 0:
                return jobs
    return _checks().new_jobs(specs, max_payload_bytes, now_us, atomic, first)


cpdef object token(lease):
    return _fast_token(<JobRecord>lease) if _is_lease(lease) else _checks().token(lease)


def tokens(leases):
    cdef list checked = []
    if (type(leases) is list or type(leases) is tuple) and len(leases) <= MAX_BATCH_JOBS:
        leases = list(leases)
        for lease in leases:
            if type(lease) is Token and (<Token>lease).scope_key != NULL:
                checked.append(lease)
            elif _is_lease(lease):
                checked.append(_fast_token(<JobRecord>lease))
            else:
                break
        else:
            return checked
    return _checks().tokens(leases)


# Interpreted, they cost more than the checks that they make. Arguments are not typed here: what is wrong with one is
# said by telha_queue/_arguments.py. Editors read signatures and docstrings in telha_queue/_facade.pyi, `help` reads
# them here; stubtest and a test hold the two together.


@cython.annotation_typing(False)
cdef class QueueBase:
    """The verbs of a `Queue` that every job goes through, and what they read at every call."""

    cdef public object _engine
    cdef public object _now_us
    cdef public object _lease_ttl_us
    cdef public int64_t _max_payload_bytes
    cdef public set _named

    def enqueue(
        self,
        scope: Scope,
        kind: str,
        payload: bytes = b"",
        *,
        priority: int = 128,
        not_before: int | None = None,
        delay_secs: float | None = None,
        idempotency_key: str | None = None,
        max_attempts: int | None = None,
        headers: Mapping[str, str] | None = None,
        expires_at: int | None = None,
        expires_secs: float | None = None,
        unique: Unique | None = None,
        depends_on: Iterable[UUID | JobRecord] | None = None,
        dependency_policy: str = "hold",
        durability: str | None = None,
    ) -> JobRecord:
        """Store a job. Lower priority numbers are leased first; jobs of one priority in the order they came.

        With an idempotency key that a job of this scope already has, that job is returned and nothing is stored;
        IdempotencyConflict if that one has another kind or payload. `unique` makes it the only one, see `Unique`, or
        raises UniqueConflict. `is_new` of the record says whether it was stored.
        `not_before` (µs) or `delay_secs` keeps the job from being leased earlier, `expires_at` (µs, later than now) or
        `expires_secs` from being leased at that time or later. `max_attempts` is its own ceiling.
        `headers` travel with the job, such as a trace context: up to 16, of 1 KiB in all, printable text.
        It is held until the jobs of `depends_on`, up to 1,000 of its scope, are completed. When one of them dies, it
        stays held until that one is retried and completed; or, by `dependency_policy`, is dead too ("cancel") or goes
        on as if that one were completed ("proceed"). Raises JobNotFound for one that is not there.
        """
        cdef bint to_disk = durability is not None and _checks().stronger(durability)
        key = scope_key(scope)
        now_us = self._time_us()
        job = new_job(
            kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at,
            expires_secs, unique, depends_on, dependency_policy, self._max_payload_bytes, now_us
        )
        if key not in self._named and _scope_name(scope) is not None:
            self._keep_name(key, scope.name)
        record = self._engine.enqueue(key, job, now_us)
        if to_disk:
            self._take_to_disk()
        return record

    def lease_next(
        self,
        scope: Scope,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Lease the first job that is due and of a wanted kind; None when there is none.

        A plain string in `kinds` is a prefix, `Exact("embed")` a whole kind. With `wait_secs`, sleeps until there is
        such a job or the time is over; Ctrl-C ends the wait within 50 ms. The returned record is the lease: pass it
        to `extend`, `checkpoint`, `complete` and `fail`.
        """
        return self._lease_one(scope_key(scope), kinds, worker_id, lease_ttl_secs, wait_secs)

    def lease_next_any(
        self,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        wait_secs: float = 0,
    ) -> JobRecord | None:
        """Like `lease_next`, over all scopes: the lowest priority number first, then the job that came first."""
        return self._lease_one(None, kinds, worker_id, lease_ttl_secs, wait_secs)

    def complete(
        self,
        lease: JobRecord | Lease,
        *,
        result: bytes | None = None,
        late: str = "refuse",
        then: Iterable[JobSpec] = (),
        durability: str | None = None,
    ) -> JobRecord:
        """Finish the job. Raises LeaseConflict when the lease is lost.

        A `result`, as long as a payload may be, is kept with the job. `late="accept_if_unclaimed"` also accepts all
        this after the reaper ended the lease, while nobody has leased the job since. The jobs of `then`, up to 999, are
        stored in its scope by the same write: they are there if and only if this one is completed.
        """
        cdef bint to_disk
        if type(then) is not tuple or <tuple>then:
            following = _checks().listed_specs("then", then, MAX_BATCH_JOBS - 1)  # the write finishes this one too
            if following:
                return self._chain(lease, result, late, following, durability)[0]
        to_disk = durability is not None and _checks().stronger(durability)
        kept = None if result is None else _checks().blob("result", result, self._max_payload_bytes)
        held = token(lease)
        accept_late = late != REFUSE and _checks().late(late)
        record = self._engine.complete(held, accept_late, kept, self._time_us())
        if to_disk:
            self._take_to_disk()
        return record

    cdef object _lease_one(self, scope, kinds, worker_id, ttl_secs, wait_secs):
        if not _is_simple_int(wait_secs, 0, 0):
            leased = self._lease(scope, 1, 0, kinds, worker_id, ttl_secs, wait_secs)  # one is leased, however long
            return leased[0] if leased else None
        wanted = None if kinds is None else _checks().kind_filter(kinds)
        ttl_us = self._lease_ttl_us if ttl_secs is None else _checks().ttl_us(ttl_secs)
        return self._engine.lease_next(scope, wanted, worker(worker_id), ttl_us, self._time_us())

    cdef object _time_us(self):
        """The time now; the clock of a forked child raises."""
        clock = self._now_us
        return (<GuardedClock>clock).read_us() if type(clock) is GuardedClock else clock()


# What the above are made of.


cdef NewJob _fast_new_job(
    kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, int64_t max_payload_bytes
):
    """The job, or None for arguments that have to be looked at more closely."""
    cdef NewJob job
    if (
        not_before is not None
        or delay_secs is not None
        or headers is not None
        or not _is_simple_text(kind, kMaxKindBytes)
        or not _is_simple_bytes(payload, max_payload_bytes)
        or not _is_simple_int(priority, 0, 255)
        or (idempotency_key is not None and not _is_simple_text(idempotency_key, MAX_IDEMPOTENCY_KEY_BYTES))
        or (max_attempts is not None and not _is_simple_int(max_attempts, 1, UINT32_MAX))
    ):
        return None
    job = NewJob.__new__(NewJob)
    job.kind = kind
    job.payload = payload
    job.priority = priority
    job.not_before_us = -1
    job.idempotency_key = idempotency_key
    job.attempt_limit = -1 if max_attempts is None else max_attempts
    job.expires_at_us = -1
    return job


cdef bint _is_lease(lease):
    """Whether it is a record that holds a lease."""
    return type(lease) is JobRecord and not (<JobRecord>lease)._row.is_null() \
        and key_state((<JobRecord>lease)._row.key()) == LEASED


cdef Token _fast_token(JobRecord lease):
    cdef Token token = Token.__new__(Token)
    token._row = lease._row
    token.scope_key = lease._row.key()
    token.id_bytes = lease._row.job_id()
    read_lease_owner(lease._row.value(), &token.worker, &token.lease_generation)
    return token


# Whether a Python value is plainly of a type and within bounds: exactly the type, no subclass. Needs the GIL.
#
# A value that is not may still be right: who asks then asks telha_queue/_arguments.py.


cdef inline bint _is_simple_text(value, Py_ssize_t limit) noexcept:
    """A str of 1 to `limit` characters, all of them printable ASCII."""
    cdef Bytes text
    if type(value) is not str or not PyUnicode_IS_COMPACT_ASCII(value):
        return False
    text.data = <const char*>PyUnicode_DATA(value)
    text.size = <size_t>PyUnicode_GET_LENGTH(value)
    return 0 < PyUnicode_GET_LENGTH(value) <= limit and is_printable_ascii(text)


cdef inline bint _is_simple_bytes(value, int64_t limit) noexcept:
    """Bytes, not more than `limit`."""
    return type(value) is bytes and PyBytes_GET_SIZE(value) <= limit


cdef inline bint _is_simple_int(value, int64_t low, int64_t high) except -1:
    """An int, not a bool, within bounds."""
    cdef int overflow = 0
    cdef int64_t number
    if type(value) is not int:
        return False
    number = PyLong_AsLongLongAndOverflow(value, &overflow)
    return overflow == 0 and low <= number <= high


# Modules that are built on this one, and therefore loaded after it.
cdef object _arguments = None
cdef object _scope = None
cdef object _spec = None


cdef inline object _checks():
    return _arguments if _arguments is not None else _import_modules()


cdef inline object _scope_type():
    if _scope is None:
        _import_modules()
    return _scope


cdef inline object _spec_type():
    if _spec is None:
        _import_modules()
    return _spec


cdef object _import_modules():
    global _arguments, _scope, _spec
    from telha_queue import _arguments as arguments
    from telha_queue.job import JobSpec

    _arguments, _scope, _spec = arguments, arguments.Scope, JobSpec
    return arguments
