"""Runs each call on the engine under test and on the in-memory reference, and compares results and stored state."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any
from unittest.mock import patch
from uuid import UUID

from telha_queue import JobRecord, JobState, Lease, Queue, QueueConfig, Scope
from telha_queue.bulk import BulkReport
from telha_queue.engines.memory import MemoryEngine
from telha_queue.engines.rules.limits import Backlog
from telha_queue.errors import BacklogFull, IdempotencyConflict, JobError, JobNotFound, LeaseConflict, UniqueConflict
from telha_queue.job import ReapReport
from telha_queue.testing import ManualClock
from tests.model import invariants
from tests.model.limit_oracle import LimitOracle
from tests.stats_checks import assert_stats_match, changes_by_job

MAX_UUID = UUID(int=2**128 - 1)
SCOPES = (Scope.SYSTEM, Scope.named("acme"), Scope.named("other"), Scope.tenant(MAX_UUID, MAX_UUID))
FAMILIES = ("f", "g")
"""The families of application data that transactions write to."""
RANDOM_ID_MASK = 2**62 - 1
PAGE_JOBS = 1000
LEASE_CALLS = ("lease_next", "lease_next_any", "lease_many", "complete_and_lease")
REPORTED_BEFORE_BACKLOG = (IdempotencyConflict, UniqueConflict, JobNotFound)


class ObservedClock(ManualClock):
    """Remembers the latest time that it returned. A queue stays at that time when the clock is set back."""

    latest_us = 0

    def __call__(self) -> int:
        now_us = super().__call__()
        self.latest_us = max(self.latest_us, now_us)
        return now_us


class Machine:
    """The queue under test and the reference queue, on one clock.

    `engines` provides `open(config)`, `reopen(engine)` and optionally `crash(engine)`. Unless `all_features` is set,
    the change feed and oldest-ready tracking stay off, so that the write path is also tested without them.
    """

    def __init__(self, engines: Any, config: QueueConfig, *, all_features: bool) -> None:
        self.all_features = all_features
        self.clock = ObservedClock()
        self.jobs: dict[UUID, JobRecord] = {}
        """Every job as of the end of the previous step."""
        self.leases: list[Lease] = []
        """Every lease so far, including stale and forged ones."""
        self.limits = LimitOracle()
        self.calls: list[tuple[str, tuple, dict]] = []
        self.acknowledged = 0
        self._engines = engines
        self._config = config
        self._steps = 0
        self._lease_conflict = False
        self._id_bits: list[int] = []
        self._engine = engines.open(config)
        self._is_postgres = self._engine.capabilities.networked and not self._engine.capabilities.remote
        # The engine must not refer to `self`. Its records would complete a cycle that the collector cannot see.
        id_bits = self._id_bits
        self._memory = MemoryEngine(config, id_bits=lambda _: id_bits.pop(0) if id_bits else 0)
        self.attach_queues()
        if all_features:
            self.queue.keep_changes()
            self.reference.keep_changes()

    def attach_queues(self) -> None:
        self.queue = Queue(self._engine, self._config, self.clock)
        self.reference = Queue(self._memory, self._config, self.clock)

    def close(self) -> None:
        self.queue.close()
        self.reference.close()

    def call(self, operation: str | Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        """Run an operation on both queues, assert that they agree, and return the result or the JobError.

        `operation` is the name of a `Queue` method, or a function whose first argument is the queue.
        """
        name = getattr(operation, "__name__", operation)
        self.calls.append((name, args, kwargs))
        actual = _invoke(self.queue, operation, args, kwargs)
        # The reference reuses the random bits of the new job ids, so that records can be compared byte for byte.
        new_ids = {job.created_at: job.job_id for job in _records(actual) if job.job_id not in self.jobs}
        self._id_bits[:] = [job_id.int & RANDOM_ID_MASK for _, job_id in sorted(new_ids.items())]
        expected = _invoke(self.reference, operation, args, kwargs)
        if isinstance(expected, BacklogFull) and isinstance(actual, REPORTED_BEFORE_BACKLOG) and self._is_postgres:
            # PostgreSQL checks the backlog last. Without it, the reference must reject the call for the same reason.
            with patch.object(Backlog, "require_room"):
                expected = _invoke(self.reference, operation, args, kwargs)
        if isinstance(actual, (IdempotencyConflict, UniqueConflict)) and actual.job_id not in self.jobs:
            # The conflict is with a job of the same call. That job was not stored, so its ids differ.
            _assert_equal(f"error of {name}", type(actual), type(expected))
        else:
            assert _comparable(actual) == _comparable(expected), f"{name} returned {actual!r}, expected {expected!r}"
            assert not self._id_bits, f"{name} created fewer jobs in the reference"
        # A call with nothing to do does not read the clock. `now_us` would, and so would advance `latest_us`.
        if name in LEASE_CALLS:
            self.limits.record_starts(_records(actual), self.clock.latest_us)
        elif name == "finish_many" and not isinstance(actual, JobError):
            self.limits.record_starts(actual[1], self.clock.latest_us)
        self.acknowledged += not isinstance(actual, JobError)
        self._lease_conflict = isinstance(actual, LeaseConflict)
        return actual

    def record_leases(self, result: Any, scope: Scope | None, kinds: object, limit: int = 1) -> None:
        """Assert that a lease call returned the first ready jobs, and keep the leases for later steps."""
        assert not isinstance(result, JobError), f"the lease call raised {result!r}"
        jobs = _records(result)
        if scope is not None or self._config.fairness == "priority":  # turns are compared only with the reference
            _assert_equal("lease order", [job.job_id for job in jobs], self.ready_ids(scope, kinds)[:limit])
        self.keep_leases(jobs)

    def keep_leases(self, jobs: list[JobRecord]) -> None:
        self.leases += [Lease(job.scope, job.job_id, job.worker_id, job.lease_generation) for job in jobs]

    def ready_ids(self, scope: Scope | None, kinds: object) -> list[UUID]:
        """Return the jobs that were ready when this step began, in priority order."""
        jobs, now_us = list(self.jobs.values()), self.now_us()
        paused = {(pause.scope, pause.kind) for pause in self.reference.paused()}
        due = invariants.lease_order(jobs, paused, now_us)
        wanted = [job for job in due if scope in (None, job.scope) and invariants.matches_kind(job.kind, kinds)]
        return [job.job_id for job in self.limits.allowed(wanted, due, jobs, scope is not None, now_us)]

    def now_us(self) -> int:
        """Return the time that a call made now must use. The caller must then make such a call."""
        return max(self.clock(), self.clock.latest_us)

    def move_clock(self, delta_us: int) -> None:
        self.calls.append(("move_clock", (delta_us,), {}))
        self.clock.advance_us(delta_us)

    def restart(self, how: str) -> None:
        """Restart by "reopen" or, if `engines` supports it, by "crash". A volatile engine only gets a new `Queue`."""
        self.calls.append((how, (), {}))
        seen_us = max(self.now_us(), self._engine.last_seen_us(), self._memory.last_seen_us())
        newest_us = max((job.created_at for job in self.jobs.values()), default=0)
        if self._engine.capabilities.durable:
            self._engine = getattr(self._engines, how, self._engines.reopen)(self._engine)
            if not self._engine.capabilities.has_database:  # only PostgreSQL stores turns
                self._memory._round_robin._turns.clear()
        assert self._engine.last_seen_us() >= newest_us, "the restored clock is behind the newest job"
        # A restart forgets timestamps at which nothing was stored, including those used up by a rejected call, so
        # continue from one that neither queue has used. If the newest job has the latest timestamp, none is forgotten.
        self.clock.set_us(seen_us + (seen_us > newest_us))
        self.attach_queues()
        self.call("lease_next", SCOPES[0], "nothing", worker_id="reads the clock")

    def check_step(self, max_transitions: int | None, *, may_purge: bool) -> None:
        """Compare all stored state after a step, and check the invariants on what changed."""
        self._steps += 1
        self.limits.end_step()
        jobs, expected = _all_jobs(self.queue), _all_jobs(self.reference)
        _assert_equal("number of jobs", len(jobs), len(expected))
        for job, other in zip(jobs, expected, strict=True):
            assert _comparable(job) == _comparable(other), (
                f"stored {invariants.describe(job)}, expected {invariants.describe(other)}"
            )
        for family in FAMILIES:
            _assert_equal("application data", self.queue.data(family).scan(), self.reference.data(family).scan())
        self._check_counts(jobs)
        self._check_changes(jobs, 0 if self._lease_conflict else max_transitions)
        previous, self.jobs = self.jobs, {job.job_id: job for job in expected}
        known = {
            job.job_id.bytes: job for job in (*(job for _, job in self.limits.reserved), *previous.values(), *jobs)
        }
        self.limits.reserved = [(slot, known[slot.lease[1]]) for slot in self._memory._limits.reserved.values()]
        if not (may_purge and self.all_features):
            _assert_equal("missing jobs", previous.keys() - self.jobs.keys(), set())
        self._lease_conflict = False

    def check_end(self) -> None:
        """Run the checks that are too slow for every step."""
        assert_stats_match(self.queue)
        assert_stats_match(self.reference)  # advances queue time; keep both in step
        _assert_equal("fsck findings", self.queue.fsck().found, {})
        if self.all_features:
            # Per job, because engines may process the jobs of a bulk operation in different orders.
            _assert_equal("change feed", changes_by_job(self.queue), changes_by_job(self.reference))

    def _check_counts(self, jobs: list[JobRecord]) -> None:
        queue, reference = self.queue, self.reference
        scopes = [(scope.key, scope.name) for scope in queue.scopes()]
        _assert_equal("scopes", scopes, [(scope.key, scope.name) for scope in reference.scopes()])
        _assert_equal("scopes by scan", [key for key, _ in scopes], sorted({job.key[:32] for job in jobs}))
        live = [job for job in jobs if not job.is_archived]
        for scope in (None, *SCOPES):
            counts = queue.counts(scope)
            scan = Counter(job.state for job in live if scope is None or job.key[:32] == scope.key)
            _assert_equal("counts", counts, reference.counts(scope))
            _assert_equal("counts by scan", counts, {state: scan[state] for state in JobState})
        scope = (None, *SCOPES)[self._steps % (1 + len(SCOPES))]
        _assert_equal("counts of one kind", queue.counts(scope, "a"), reference.counts(scope, "a"))
        _assert_equal("counts_by_kind", queue.counts_by_kind(scope), reference.counts_by_kind(scope))
        if self.limits.by_name:
            _assert_equal("ready counts", queue.ready_counts_by_kind(scope), reference.ready_counts_by_kind(scope))
        if self.all_features:
            _assert_equal("oldest_ready", queue.oldest_ready(scope), reference.oldest_ready(scope))

    def _check_changes(self, jobs: list[JobRecord], max_transitions: int | None) -> None:
        newest_us = max((job.created_at for job in self.jobs.values()), default=-1)
        violations: list[str] = []
        changed = 0
        for job in jobs:
            old = self.jobs.get(job.job_id)
            if old == job:
                continue
            if old is None and job.created_at <= newest_us:
                violations.append(f"a new job sorts after older ones: {invariants.describe(job)}")
            if old is not None and job.lease_generation < old.lease_generation:
                violations.append(f"the generation never decreases: {invariants.describe(job)}")
            if invariants.is_standalone(job) and (old is None or invariants.is_standalone(old)):
                changed += 1
                violations += invariants.record_violations(job, self._config)
                if old is not None:
                    violations += invariants.change_violations(old, job, single_transition=max_transitions == 1)
        if max_transitions is not None and changed > max_transitions:
            violations.append(f"at most {max_transitions} jobs change, not {changed}")
        keys = [(job.scope, job.idempotency_key) for job in jobs if job.idempotency_key and not job.is_archived]
        if len(set(keys)) < len(keys):
            violations.append("idempotency keys are unique within a scope")
        assert not violations, f"violated: {'; '.join(violations)}"


def _invoke(queue: Queue, operation: str | Callable[..., Any], args: tuple, kwargs: dict) -> Any:
    try:
        if isinstance(operation, str):
            return getattr(queue, operation)(*args, **kwargs)
        return operation(queue, *args, **kwargs)
    except JobError as error:
        return error


def _records(result: Any) -> list[JobRecord]:
    return [item for item in (result if isinstance(result, list) else [result]) if isinstance(item, JobRecord)]


def _comparable(result: Any) -> Any:
    """Reduce a result to the values on which the two queues must agree."""
    if type(result) in (list, tuple):
        return [_comparable(item) for item in result]
    if isinstance(result, JobRecord):
        return result.key, result.value, result.is_archived, result.payload, result.result, result.is_new
    if isinstance(result, JobError):
        return type(result), str(result), vars(result)
    if isinstance(result, BulkReport) and result.after:
        # A cursor begins with an upper bound of the creation times, which a rejected enqueue may or may not raise.
        return result._replace(after=result.after.partition(".")[2])
    if isinstance(result, ReapReport):
        return result._replace(dead_jobs=tuple(sorted(result.dead_jobs, key=lambda job: job.job_id)))
    return result


def _all_jobs(queue: Queue) -> list[JobRecord]:
    live, archived = queue.list(limit=PAGE_JOBS), queue.list(limit=PAGE_JOBS, archived=True)
    assert max(len(live), len(archived)) < PAGE_JOBS, "the jobs must fit in one page; shorten the sequence"
    return live + archived


def _assert_equal(subject: str, actual: object, expected: object) -> None:
    assert actual == expected, f"{subject}: got {actual!r}, expected {expected!r}"
