# What every job goes through, a part of _facade.pyx: the verbs of a `Queue` that are called once for each job.
#
# Interpreted, they cost more than the checks that they make. Arguments are not typed here: what is wrong with one is
# said by telha_queue/_arguments.py. Editors read signatures and docstrings in telha_queue/_facade.pyi, `help` reads them
# here; stubtest and a test hold the two together.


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
            following = _many().listed_specs("then", then, MAX_BATCH_JOBS - 1)  # the write finishes this one too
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
        if not is_plain_int(wait_secs, 0, 0):
            leased = self._lease(scope, 1, 0, kinds, worker_id, ttl_secs, wait_secs)  # one is leased, however long
            return leased[0] if leased else None
        wanted = None if kinds is None else _checks().kind_filter(kinds)
        ttl_us = self._lease_ttl_us if ttl_secs is None else _checks().ttl_us(ttl_secs)
        return self._engine.lease_next(scope, wanted, worker(worker_id), ttl_us, self._time_us())

    cdef object _time_us(self):
        """The time now; the clock of a forked child raises."""
        clock = self._now_us
        return (<GuardedClock>clock).read_us() if type(clock) is GuardedClock else clock()
