# cython: freethreading_compatible=True
"""The compiled hot path of `Queue`: QueueBase, the clock, new jobs and lease tokens. Does not link RocksDB.

Argument validation here is only a fast path for common valid values. Everything else goes to facade/arguments.py,
which defines the rules, raises the errors and converts subclasses to their base types. A test checks that both agree.
"""

cimport cython
from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize, PyBytes_GET_SIZE
from cpython.object cimport PyObject_GenericGetAttr, PyObject_TypeCheck, PyTypeObject
from libc.stdint cimport INT64_MAX, UINT32_MAX, int64_t, uint64_t
from libcpp.string cimport string

from python.values cimport append_value, checked_bytes, checked_utf8, int_or_none, read_values, text_or_none
from record.keys cimport JOB_ID_BYTES, LEASED, SCOPE_BYTES, key_state
from record.record cimport Bytes, kMaxBatchJobs, kMaxCost, nil, read_lease_owner
from record.simple_values cimport (
    is_simple_batch_bytes, is_simple_cost, is_simple_count, is_simple_group, is_simple_idempotency_key, is_simple_kind,
    is_simple_worker_id, max_lease_bytes,
)
from telha_queue._internal._codec cimport JobRecord

from time import monotonic

from telha_queue.facade.running_jobs import check_enqueue
from telha_queue.facade.running_jobs import running as _running

cdef extern from *:
    bint PyUnicode_IS_COMPACT_ASCII(object text) noexcept
    void* PyUnicode_DATA(object text) noexcept
    Py_ssize_t PyUnicode_GET_LENGTH(object text) noexcept
    int64_t PyLong_AsLongLongAndOverflow(object number, int* overflow) except? -1

cdef extern from "cache/clock.hpp" namespace "telha" nogil:
    int64_t wall_clock_us() noexcept
    void read_system_clocks(int64_t* wall_us, int64_t* monotonic_ns) noexcept

    cdef cppclass MonotonicTime:
        int64_t now_us
        int64_t monotonic_ns
        int64_t at(int64_t wall_us, int64_t monotonic_ns) noexcept
        int64_t advance_time(int64_t seen_us) noexcept

cdef enum:
    SPEC_FIELDS = 15
    MAX_CACHED_FILTERS = 64

cdef object MAX_LEASE_BYTES = max_lease_bytes()
cdef object _running_job = _running.get


cdef class GuardedClock:
    """A clock that never goes backwards: now = max(latest time seen, clock).

    Setting the system clock back therefore cannot reorder jobs, revive an expired lease or expire a lease twice. While
    the wall clock is behind, time advances at the rate of the monotonic clock, so leases still expire and delayed jobs
    still become due. With an injected clock, time advances only when that clock does.

    Safe to call from any thread or signal handler: after the clock is read, the update is atomic.
    """

    cdef object _clock  # None for the system clock
    cdef MonotonicTime _c

    def __init__(self, clock=None, *, int64_t start_us=0):
        cdef int64_t wall_us = 0
        self._clock = clock
        self._c.now_us = start_us
        read_system_clocks(&wall_us, &self._c.monotonic_ns)

    def __call__(self):
        """Return the current time in microseconds, from 0 to 2^63 - 1."""
        return self.read_us()

    cdef int64_t read_us(self) except -1:
        cdef int64_t wall_us = 0
        cdef int64_t monotonic_ns = 0
        if self._clock is None:
            read_system_clocks(&wall_us, &monotonic_ns)
            return self.at(wall_us, monotonic_ns)
        read_us = self._clock()
        wall_us = read_us if _natural(read_us) >= 0 else _checks().clock_us(read_us)
        with cython.critical_section(self):
            return self._c.advance_time(wall_us)

    cpdef int64_t at(self, int64_t wall_us, int64_t monotonic_ns) except -1:
        """Advance and return the time as `__call__` would for these readings of the system clocks."""
        with cython.critical_section(self):
            return self._c.at(wall_us, monotonic_ns)

    def advance_to(self, int64_t at_us):
        """Advance the clock to at least `at_us`, a trusted timestamp, and return the current time."""
        if self._clock is None:
            self.read_us()  # otherwise the time since the last reading would be added to at_us
        with cython.critical_section(self):
            self._c.advance_time(at_us)
        return self()

    def lead_us(self):
        """Return how far this clock is ahead of the system clock. Unaffected by a mock of the `time` module."""
        cdef int64_t now_us = self.read_us()
        return max(now_us - wall_clock_us(), 0)

    def advance_to_lead(self, lead_us):
        """Advance the clock to at least `lead_us` ahead of the system clock."""
        self.advance_to(min(wall_clock_us() + lead_us, INT64_MAX))


@cython.final
@cython.freelist(256)
cdef class NewJob:
    """A job to enqueue: a validated `JobSpec` with its defaults filled in."""

    def __init__(self, str kind not None, bytes payload not None, uint8_t priority, not_before, str idempotency_key,
                 max_attempts, tuple headers=None, expires_at=None, tuple unique=None, bytes depends_on=None,
                 uint8_t dependency_policy=0, str group=None, int64_t cost=1, int64_t max_wait_us=0,
                 tuple timing=None):
        cdef string value
        if self.kind is not None:
            raise TypeError("NewJob is already initialized")
        if not is_simple_cost(cost) or max_wait_us < 0:  # a record with such a cost would not decode
            raise ValueError(f"cost must be from 0 to {kMaxCost}, and max_wait_us must not be negative")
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
        self.group = group
        self.cost = cost
        self.max_wait_us = max_wait_us
        self.timing = timing
        if headers is not None:
            append_value(&value, headers, 1)
            self.headers_value = PyBytes_FromStringAndSize(value.data(), <Py_ssize_t>value.size())

    def count_from(self, now_us):
        """Derive the job's times from its `timing`, for an enqueue at `now_us`."""
        if self.timing is None:
            return
        not_before, delay_us, expires_us, unique_us = self.timing
        if delay_us is not None:
            not_before = now_us + delay_us
        if not_before is not None:
            if self.max_wait_us:
                not_before = min(not_before, now_us + self.max_wait_us)
            self.not_before_us = min(not_before, INT64_MAX)
        if expires_us is not None:
            self.expires_at_us = min(now_us + expires_us, INT64_MAX)
        if unique_us is not None:
            self.unique_until = min(now_us + unique_us, INT64_MAX)

    @property
    def not_before(self):
        """The earliest lease time in microseconds, or None."""
        return int_or_none(self.not_before_us)

    @property
    def max_attempts(self):
        """The job's attempt limit, or None for the queue's default."""
        return int_or_none(self.attempt_limit)

    @property
    def expires_at(self):
        """The expiry time in microseconds, or None."""
        return int_or_none(self.expires_at_us)

    @property
    def unique(self):
        """The uniqueness constraint as (key, until, on_conflict), or None."""
        return None if self.unique_key is None else (self.unique_key, self.unique_until, self.on_conflict)

    @property
    def headers(self):
        """The headers as a tuple of alternating names and values, or None."""
        return None if self.headers_value is None else read_values(checked_bytes("headers", self.headers_value), 1)[0]


@cython.final
@cython.freelist(256)
@cython.no_gc
cdef class LeaseToken:
    """Identifies a lease in the engine interface. `scope` is None if only the job id is known."""

    def __init__(self, bytes scope, bytes job_id not None, str worker_id not None, uint64_t lease_generation):
        if self.id_bytes != NULL:  # a running call may be using the current pointers
            raise TypeError("LeaseToken is already initialized")
        if scope is not None and PyBytes_GET_SIZE(scope) != SCOPE_BYTES or PyBytes_GET_SIZE(job_id) != JOB_ID_BYTES:
            raise ValueError(f"scope must be {SCOPE_BYTES} bytes and job_id must be {JOB_ID_BYTES} bytes")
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
            raise TypeError("LeaseToken is not initialized")
        return PyBytes_FromStringAndSize(self.id_bytes, JOB_ID_BYTES)

    @property
    def worker_id(self):
        """The worker that claims to hold the lease."""
        return text_or_none(self.worker)


# The defaults of `cost`, `dependency_policy` and `late`. Python shares these objects, so fast paths compare identities.
cdef object DEFAULT_COST = 1
cdef str HOLD = "hold"
cdef str REFUSE = "refuse"


# Fast paths for the functions of the same names in telha_queue/facade/arguments.py.


cpdef object scope_key(scope):
    if type(scope) is _scope_type():
        try:
            return PyObject_GenericGetAttr(scope, "key")  # avoids the overhead of the class's __getattr__ hook
        except AttributeError:
            pass  # an uninitialized Scope; the slow path raises the error
    return _checks().scope_key(scope)


cdef inline object _scope_name(scope):
    """Return the name, or None, of a scope that `scope_key` has accepted."""
    try:
        return PyObject_GenericGetAttr(scope, "name")
    except AttributeError:
        return scope.name  # let Scope raise its own error


cpdef object worker(worker_id):
    return worker_id if is_simple_worker_id(_ascii(worker_id)) else _checks().worker(worker_id)


cpdef object new_job(
    kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at, expires_secs,
    unique, depends_on, dependency_policy, group, cost, int64_t max_payload_bytes, now_us, exact_now_us=None
):
    job = None
    if expires_at is None and expires_secs is None and unique is None and depends_on is None \
            and dependency_policy is HOLD:
        job = _fast_new_job(
            kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, group, cost,
            max_payload_bytes
        )
    if job is not None:
        return job
    return _checks().new_job(
        kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at,
        expires_secs, unique, depends_on, dependency_policy, group, cost, max_payload_bytes, now_us, exact_now_us
    )


def new_jobs(specs, int64_t max_payload_bytes, now_us, bint atomic, first=0, exact_now_us=None):
    cdef list jobs = []
    cdef int64_t total_bytes = 0
    cdef tuple spec
    if (type(specs) is list or type(specs) is tuple) and is_simple_count(len(specs)):
        specs = list(specs)  # copy, so that other threads cannot modify it; generators take the slow path
        spec_type = _spec_type()
        for item in specs:  # as in the slow path, the methods of a subclass, such as TaskSpec, are not called
            if not PyObject_TypeCheck(item, <PyTypeObject*>spec_type) or len(<tuple>item) != SPEC_FIELDS:
                break
            spec = <tuple>item
            if spec[8] is not None or spec[9] is not None or spec[10] is not None or spec[11] is not None \
                    or spec[12] is not HOLD:
                break
            job = _fast_new_job(
                spec[0], spec[1], spec[2], spec[3], spec[4], spec[5], spec[6], spec[7], spec[13], spec[14],
                max_payload_bytes
            )
            if job is None:
                break
            total_bytes += PyBytes_GET_SIZE((<NewJob>job).payload)
            jobs.append(job)
        else:
            if is_simple_batch_bytes(total_bytes) and is_simple_count(len(jobs)):  # the list may have grown meanwhile
                return jobs
    return _checks().new_jobs(specs, max_payload_bytes, now_us, atomic, first, exact_now_us)


cpdef object token(lease):
    return _fast_token(<JobRecord>lease) if _is_lease(lease) else _checks().token(lease)


cpdef list tokens(leases):
    cdef list lease_tokens = []
    if (type(leases) is list or type(leases) is tuple) and is_simple_count(len(leases)):
        leases = list(leases)
        for lease in leases:
            if type(lease) is LeaseToken and (<LeaseToken>lease).scope_key != NULL:
                lease_tokens.append(lease)
            elif _is_lease(lease):
                lease_tokens.append(_fast_token(<JobRecord>lease))
            else:
                break
        else:
            if is_simple_count(len(lease_tokens)):
                return lease_tokens
    return _checks().tokens(leases)


cpdef object results_of(results, Py_ssize_t count, int64_t max_payload_bytes):
    cdef int64_t total_bytes = 0
    if type(results) is list or type(results) is tuple:
        results = list(results)
        for result in <list>results:
            if result is not None:
                if not _is_simple_bytes(result, max_payload_bytes):
                    break
                total_bytes += PyBytes_GET_SIZE(result)
        else:
            if len(results) == count and is_simple_batch_bytes(total_bytes):
                return results
    return _checks().results_of(results, count, max_payload_bytes)


cdef dict _filters = {}  # (kinds, filter) by id(kinds); the entry keeps that id in use


cpdef object kind_filter(kinds):
    """Workers pass the same tuple to every lease. It is immutable, so it needs validating only once."""
    if is_simple_kind(_ascii(kinds)):
        return ((kinds, False),)
    if type(kinds) is not tuple:
        return None if kinds is None else _checks().kind_filter(kinds)
    key = <size_t><void*>kinds
    entry = _filters.get(key)
    if entry is None:
        entry = kinds, _checks().kind_filter(kinds)
        if len(_filters) >= MAX_CACHED_FILTERS:
            _filters.clear()
        _filters[key] = entry
    return (<tuple>entry)[1]


# These methods are compiled because interpreter overhead would exceed the cost of their validation. Annotation typing
# is off so that facade/arguments.py reports wrong types, not Cython. Signatures and docstrings are repeated in
# telha_queue/_internal/_facade.pyi for editors; stubtest and a unit test check that the copies match.


@cython.annotation_typing(False)
cdef class QueueBase:
    """The compiled base class of `Queue`: the methods that run for every job, and the attributes that they use."""

    # The methods read these without a lock. While other threads use the queue, a replaced value must stay alive.
    cdef public object _engine
    cdef public object _now_us
    cdef public object _lease_ttl_us
    cdef public int64_t _max_payload_bytes
    cdef public set _named_scopes
    cdef public double _refresh_time  # when a lease next reads the settings, by time.monotonic(); 0 means never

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
        group: str | None = None,
        cost: int = 1,
        durability: str | None = None,
    ) -> JobRecord:
        """Add a job to the queue and return its record.

        If `idempotency_key` or `unique` resolves to an existing job, that job is returned and its `is_new` is False.

        Args:
            scope: The scope that the job belongs to, such as a tenant.
            kind: The type of work, which workers use to select jobs and handlers.
            payload: The job's input, at most `QueueConfig.max_payload_bytes` long.
            priority: 0 to 255. Lower numbers are leased first; jobs of equal priority are leased in enqueue order.
            not_before: The earliest time at which the job may be leased, in microseconds since the epoch.
            delay_secs: An alternative to `not_before`, in seconds from now.
            idempotency_key: If a job in this scope already has this key, return that job and store nothing.
            max_attempts: The job's attempt limit. Defaults to `QueueConfig.max_attempts`.
            headers: Metadata such as a trace context: up to 16 entries of printable text, 1 KiB in total.
            expires_at: A future time, in microseconds since the epoch, from which the job can no longer be leased.
            expires_secs: An alternative to `expires_at`, in seconds from now.
            unique: Allow only one job with a given key in this scope. See `Unique`.
            depends_on: Up to 1,000 jobs in this scope that must complete before this job can be leased.
            dependency_policy: What happens if a dependency dies. "hold" waits until it is retried and completes,
                "cancel" makes this job dead too, and "proceed" treats the dependency as completed.
            group: Up to 255 bytes that name related jobs in this scope, such as a customer's. See `set_limit`.
            cost: What each lease of the job takes from a limit's `cost_rate`, such as API tokens: 0 to 10^12.
            durability: "sync" waits until the write is on disk, whatever the queue's durability mode.

        Raises:
            IdempotencyConflict: The job that has this idempotency key has a different kind or payload.
            UniqueConflict: Another job holds the unique key, and `unique.on_conflict` does not resolve the conflict.
            JobNotFound: A job in `depends_on` does not exist in this scope, or the calling handler's job was erased.
            BacklogFull: The job would exceed the `waiting` bound of a limit.

        """
        cdef bint needs_fsync = durability is not None and _checks().requires_sync(durability)
        key = scope_key(scope)
        now_us = self._time_us()
        job = new_job(
            kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, expires_at,
            expires_secs, unique, depends_on, dependency_policy, group, cost, self._max_payload_bytes, now_us,
            None if unique is None else self._exact_now_us
        )
        if _running_job(None) is not None:
            check_enqueue(self, scope, (job,))
        if key not in self._named_scopes and _scope_name(scope) is not None:
            self._store_scope_name(key, scope.name)
        record = self._engine.enqueue(key, job, now_us)
        if needs_fsync:
            self._fsync()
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
        """Lease the next ready job in a scope and return its record, or None if no job is ready.

        Jobs are leased by priority, lowest number first, and then in enqueue order. The returned record identifies
        the lease: pass it to `extend`, `checkpoint`, `complete` or `fail`.

        Args:
            scope: The scope to lease from.
            kinds: One or more kinds to accept, or None for all. A plain string matches as a prefix;
                `Exact("embed")` matches only that kind.
            worker_id: The name of the worker that will hold the lease.
            lease_ttl_secs: How long the lease lasts unless it is extended. Defaults to `QueueConfig.lease_ttl_secs`.
            wait_secs: How long to block if no job is ready. Ctrl-C interrupts the wait within 50 ms.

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
        """Like `lease_next`, but across all scopes: the lowest priority number first, then the oldest job."""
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
        """Mark a leased job as completed and return its updated record.

        Args:
            lease: The record returned when the job was leased, or a `Lease`.
            result: Output to store with the job, at most `QueueConfig.max_payload_bytes` long.
            late: What happens if the reaper has already reclaimed the lease. "refuse" raises LeaseConflict;
                "accept_if_unclaimed" accepts the call as long as the job has not been leased again.
            then: Up to 999 follow-up jobs to enqueue in the same scope. The write is atomic: they are enqueued if and
                only if this job is completed.
            durability: "sync" waits until the write is on disk, whatever the queue's durability mode.

        Raises:
            LeaseConflict: The caller no longer holds the lease.

        """
        cdef bint needs_fsync
        if type(then) is not tuple or <tuple>then:
            follow_ups = _checks().spec_list("then", then, kMaxBatchJobs - 1)  # the completed job takes one slot
            if follow_ups:
                return self._chain(lease, result, late, follow_ups, durability)[0]
        needs_fsync = durability is not None and _checks().requires_sync(durability)
        result_data = None if result is None else _checks().blob("result", result, self._max_payload_bytes)
        lease_token = token(lease)
        accept_late = late != REFUSE and _checks().late(late)
        record = self._engine.complete(lease_token, accept_late, result_data, self._time_us())
        if needs_fsync:
            self._fsync()
        return record

    def finish_many(
        self,
        completed: Iterable[JobRecord | Lease],
        results: Iterable[bytes | None] | None = None,
        failed: Failures = (),
        *,
        late: str = "refuse",
        scope: Scope | None = None,
        n: int = 0,
        kinds: KindArgument = None,
        worker_id: str | None = None,
        lease_ttl_secs: float | None = None,
        prefetch: int = 0,
        prefetch_bytes: int = 0,
        prefetch_kinds: KindArgument = None,
    ) -> tuple[Outcomes, JobRecords]:
        """Complete and fail up to 1,000 jobs, and lease up to `n` more, in one write.

        Returns the outcomes and the leased jobs. There is a JobRecord or an error for each completed job and then for
        each failed one; a lost lease or a corrupt row affects only its own item. The call does not wait for jobs. Once
        the outcomes are stored, an error that concerns only the lease is not raised, and fewer jobs or none are leased.

        Args:
            completed: The leases of the jobs to complete.
            results: A result or None for each of those jobs. The results of several jobs may total 16 MiB.
            failed: The failed attempts, as for `fail_many`.
            late: As for `complete`.
            scope: The scope to lease from, or None for any scope.
            n: The most jobs to lease, from 0 to 1,000. With 0, the other arguments of the lease are ignored.
            kinds: As for `lease_next`.
            worker_id: The name of the worker that will hold the new leases. Required unless `n` is 0.
            lease_ttl_secs: As for `lease_next`.
            prefetch: The most jobs to lease after the first `n`, up to 1,000 in all. The lease stops at the first job
                that has been leased before, is allowed fewer than three attempts, has a unique key or an expiry, or is
                a workflow's child. It may stop sooner. Nothing is prefetched without an outcome, under fair scheduling
                or `max_crashes`, or while `scope` and `kinds` match a ready job of a kind that any limit applies to.
            prefetch_bytes: The total size that the payloads of those jobs may have.
            prefetch_kinds: Prefetching also stops at the first job that is not of these kinds.

        """
        cdef list lease_tokens = tokens(completed)
        if results is not None:
            results = results_of(results, len(lease_tokens), self._max_payload_bytes)
        failures = []
        if (type(failed) is not tuple and type(failed) is not list) or failed:
            failed_tokens, failures = _checks().failures(failed, True)
            lease_tokens += failed_tokens
            _checks().outcome_count(len(lease_tokens))
        accept_late = late != REFUSE and _checks().late(late)
        if not is_simple_count(_natural(n)):
            n = _checks().integer("n", n, 0, kMaxBatchJobs)
        terms = None
        if n:
            self._refresh_if_due()
            ttl_us = self._lease_ttl_us if lease_ttl_secs is None else _checks().ttl_us(lease_ttl_secs)
            ahead = None
            if _natural(prefetch) != 0:
                ahead = (
                    _checks().integer("prefetch", prefetch, 0, kMaxBatchJobs - n),
                    _checks().integer("prefetch_bytes", prefetch_bytes, 0, MAX_LEASE_BYTES),
                    kind_filter(prefetch_kinds),
                )
            terms = None if scope is None else scope_key(scope), kind_filter(kinds), worker(worker_id), ttl_us, ahead
        if lease_tokens:
            return self._engine.finish_many(lease_tokens, results, failures, accept_late, n, terms, self._time_us())
        if terms is None:
            return [], []
        return [], self._engine.lease_many(terms[0], n, MAX_LEASE_BYTES, *terms[1:4], self._time_us())

    cdef object _lease_one(self, scope, kinds, worker_id, ttl_secs, wait_secs):
        if _natural(wait_secs) != 0:
            # A byte limit of 0 is enough: the first job is always leased, whatever its size.
            records = self._lease(scope, 1, 0, kinds, worker_id, ttl_secs, wait_secs)
            return records[0] if records else None
        pairs = kind_filter(kinds)
        self._refresh_if_due()
        ttl_us = self._lease_ttl_us if ttl_secs is None else _checks().ttl_us(ttl_secs)
        return self._engine.lease_next(scope, pairs, worker(worker_id), ttl_us, self._time_us())

    def _refresh_settings_if_due(self):
        self._refresh_if_due()

    cdef inline int _refresh_if_due(self) except -1:
        if self._refresh_time != 0 and <double>monotonic() >= self._refresh_time:
            self._refresh_settings()
        return 0

    cdef object _time_us(self):
        """Return the current time. In a forked child, the clock raises StoreForked."""
        clock = self._now_us
        return (<GuardedClock>clock).read_us() if type(clock) is GuardedClock else clock()


# Helpers.


cdef NewJob _fast_new_job(
    kind, payload, priority, not_before, delay_secs, idempotency_key, max_attempts, headers, group, cost,
    int64_t max_payload_bytes
):
    """Build a NewJob, or return None if the arguments need full validation."""
    cdef NewJob job
    if (
        not_before is not None
        or delay_secs is not None
        or headers is not None
        or not is_simple_kind(_ascii(kind))
        or not _is_simple_bytes(payload, max_payload_bytes)
        or not 0 <= _natural(priority) <= 255
        or (idempotency_key is not None and not is_simple_idempotency_key(_ascii(idempotency_key)))
        or (max_attempts is not None and not 1 <= _natural(max_attempts) <= UINT32_MAX)
        or (group is not None and not is_simple_group(_ascii(group)))
        or (cost is not DEFAULT_COST and not is_simple_cost(_natural(cost)))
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
    job.cost = 1 if cost is DEFAULT_COST else <int64_t>cost
    if group is not None:
        job.group = group
    return job


cdef bint _is_lease(lease):
    """Return whether `lease` is a JobRecord in the Leased state."""
    return type(lease) is JobRecord and not (<JobRecord>lease)._row.is_null() \
        and key_state((<JobRecord>lease)._row.key()) == LEASED


cdef LeaseToken _fast_token(JobRecord lease):
    cdef LeaseToken token = LeaseToken.__new__(LeaseToken)
    token._row = lease._row
    token.scope_key = lease._row.key()
    token.id_bytes = lease._row.job_id()
    read_lease_owner(lease._row.value(), &token.worker, &token.lease_generation)
    return token


# Fast-path predicates, which require the GIL and accept exact types only. False does not mean invalid: the caller must
# fall back to telha_queue/facade/arguments.py.


cdef inline Bytes _ascii(value) noexcept:
    """Borrow the characters of an ASCII str, for the predicates of record/simple_values.pxd. Otherwise return nil."""
    cdef Bytes text = nil()
    if type(value) is str and PyUnicode_IS_COMPACT_ASCII(value):
        text.data = <const char*>PyUnicode_DATA(value)
        text.size = <size_t>PyUnicode_GET_LENGTH(value)
    return text


cdef inline bint _is_simple_bytes(value, int64_t limit) noexcept:
    return type(value) is bytes and PyBytes_GET_SIZE(value) <= limit


cdef inline int64_t _natural(value) except -2:
    """Return the value of an int from 0 to 2^63 - 1, or else -1."""
    cdef int overflow = 0
    cdef int64_t number
    if type(value) is not int:
        return -1
    number = PyLong_AsLongLongAndOverflow(value, &overflow)  # -1 on overflow
    return max(number, -1)


# Imported lazily, because their modules import this one.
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
    from telha_queue.facade import arguments
    from telha_queue.job import JobSpec

    scope_type = arguments.Scope
    with cython.critical_section(arguments):
        if _arguments is None:  # never replace them: readers take no lock
            _arguments, _scope, _spec = arguments, scope_type, JobSpec
    return arguments
