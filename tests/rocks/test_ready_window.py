"""Leasing through ready windows returns the same jobs as the reference scan, which defines queue order.

The state machine uses the minimum window size to force frequent overflows, evictions and rescans. Regression tests
for the ready windows and the other in-memory indexes follow it.
"""

from __future__ import annotations

import contextlib
import os
import tempfile
import threading
from uuid import UUID

import pytest
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule

from telha_queue import Exact, JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import LeaseConflict
from telha_queue.facade.arguments import kind_filter
from telha_queue.testing import ManualClock
from tests.selection import scaled
from tests.stats_checks import expected_oldest_ready

EXAMPLES = int(os.environ.get("TELHA_WINDOW_EXAMPLES") or scaled(40))
MACHINE_CONFIG = QueueConfig(durability="os", window_jobs=16, backoff_base_secs=2, backoff_factor=2, max_attempts=4)
SCOPES = [
    Scope.SYSTEM,
    Scope.named("acme"),
    *[Scope.tenant(UUID(int=n)) for n in range(1, 10)],
    Scope.tenant(UUID(int=2**128 - 1), UUID(int=2**128 - 1)),
]
KINDS = ["embed", "embed:large", "ingest:pdf", "x"]
FILTERS = [None, "embed", Exact("embed"), ["ingest:", "x"], Exact("nothing")]

scopes = st.sampled_from(SCOPES)
filters = st.sampled_from(FILTERS)
ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
SMALL_WINDOW_CONFIG = OS_CONFIG.replace(window_jobs=16)


def order_key(job: JobRecord | None) -> bytes | None:
    """Return the part of the job key that determines queue order: priority, created_at and id."""
    return None if job is None else job.key[33:]


class ReadyWindowMachine(RuleBasedStateMachine):
    """Runs random operations and compares each lease with a scan made just before it."""

    def __init__(self) -> None:
        super().__init__()
        self.directory = tempfile.TemporaryDirectory(prefix="telha-window-")
        self.clock = ManualClock(1_750_000_000_000_000)
        self.queue = Queue.open(self.directory.name + "/queue", MACHINE_CONFIG, self.clock)
        self.leases = []
        self.jobs = 0

    def teardown(self) -> None:
        try:
            self.clock.advance(secs=1000)
            for paused in self.queue.paused():
                self.queue.resume(paused.scope, paused.kind)
            while (job := self.queue.lease_next_any(worker_id="w")) is not None:
                self.queue.complete(job)
            pending = self.queue.list(state=JobState.PENDING, limit=1000)
            assert all(job.expires_at or job.is_held for job in pending), "a ready job is missing from the windows"
        finally:
            self.queue.close()
            self.directory.cleanup()

    def expected(self, scope, kinds) -> bytes | None:
        parsed_kinds, now_us = kind_filter(kinds), self.queue.now_us()
        jobs = [
            self.queue._engine.next_by_scan(each.key, parsed_kinds, now_us) for each in ([scope] if scope else SCOPES)
        ]
        return min((order_key(job) for job in jobs if job is not None), default=None)

    @rule(
        scope=scopes,
        kind=st.sampled_from(KINDS),
        n=st.sampled_from([1, 1, 3, 40]),
        priority=st.sampled_from([0, 128, 128, 255]),
        delay_secs=st.sampled_from([None, None, 1, 5, 60]),
        expires_secs=st.sampled_from([None, None, 2, 15]),
    )
    def enqueue(self, scope, kind, n, priority, delay_secs, expires_secs):
        for _ in range(n):
            self.queue.enqueue(scope, kind, priority=priority, delay_secs=delay_secs, expires_secs=expires_secs)
        self.jobs += n

    @rule(scope=scopes, kind=st.sampled_from(KINDS), n=st.integers(1, 3), delay_secs=st.sampled_from([None, 5]))
    def enqueue_dependent(self, scope, kind, n, delay_secs):
        dependencies = (
            self.queue.list(scope, state=JobState.PENDING)[:n] + self.queue.list(scope, state=JobState.LEASED)[:n]
        )
        for _ in range(n):
            self.queue.enqueue(
                scope, kind, priority=0, delay_secs=delay_secs, depends_on=dependencies, dependency_policy="proceed"
            )
        self.jobs += n

    @rule(scope=st.none() | scopes, kinds=filters, n=st.sampled_from([1, 1, 2, 30]))
    def lease(self, scope, kinds, n):
        for _ in range(n):
            expected = self.expected(scope, kinds)
            if scope is None:
                job = self.queue.lease_next_any(kinds, worker_id="w", lease_ttl_secs=10)
            else:
                job = self.queue.lease_next(scope, kinds, worker_id="w", lease_ttl_secs=10)
            assert order_key(job) == expected
            if job is None:
                return
            self.leases.append(job)

    @rule(scope=st.none() | scopes, kinds=filters)
    def oldest_ready(self, scope, kinds):
        assert self.queue.oldest_ready(scope, kinds) == expected_oldest_ready(self.queue, scope, kinds)

    @rule(scope=scopes, kinds=filters, n=st.integers(2, 50))
    def lease_many(self, scope, kinds, n):
        first = self.expected(scope, kinds)
        jobs = self.queue.lease_many(scope, n, kinds, worker_id="w", lease_ttl_secs=10)
        order_keys = [order_key(job) for job in jobs]
        assert order_keys == sorted(order_keys)
        assert (order_keys[0] if order_keys else None) == first
        assert len(jobs) == n or self.expected(scope, kinds) is None
        self.leases += jobs

    @rule(scope=st.none() | scopes, kinds=filters, n=st.integers(1, 20))
    def lease_and_fail(self, scope, kinds, n):
        for job in self.queue.lease_many(scope, n, kinds, worker_id="w", lease_ttl_secs=10):
            self.queue.fail(job, "error")

    @rule(n=st.integers(1, 4), priority=st.sampled_from([0, 128]))
    def enqueue_in_all_scopes(self, n, priority):
        for scope in SCOPES:
            for _ in range(n):
                self.queue.enqueue(scope, "embed", priority=priority)
        self.jobs += n * len(SCOPES)

    @precondition(lambda self: self.leases)
    @rule(data=st.data(), outcome=st.sampled_from(["complete", "fail", "release", "release later", "fail and retry"]))
    def end_lease(self, data, outcome):
        job = self.leases.pop(data.draw(st.integers(0, len(self.leases) - 1)))
        actions = {
            "complete": lambda: self.queue.complete(job),
            "fail": lambda: self.queue.fail(job, "error"),
            "release": lambda: self.queue.release(job),
            "release later": lambda: self.queue.release(job, delay_secs=3),
            "fail and retry": lambda: self.queue.retry(job.scope, self.queue.fail(job, "no", retryable=False).job_id),
        }
        with contextlib.suppress(LeaseConflict):  # the lease may have been reaped
            actions[outcome]()

    @rule(
        scope=scopes,
        number=st.integers(0, 40),
        n=st.sampled_from([1, 20]),
        priority=st.sampled_from([None, 0, 5, 128, 255]),
        delay_secs=st.sampled_from([None, 0, 3]),
    )
    def reschedule(self, scope, number, n, priority, delay_secs):
        if priority is not None or delay_secs is not None:
            for job in self.queue.list(scope, state=JobState.PENDING)[number : number + n]:
                self.queue.reschedule(scope, job.job_id, priority=priority, delay_secs=delay_secs)

    @rule(scope=scopes, number=st.integers(0, 9))
    def cancel(self, scope, number):
        for job in self.queue.list(scope, state=JobState.PENDING)[number : number + 1]:
            self.queue.cancel(scope, job.job_id)

    @rule(scope=st.none() | scopes, kind=st.sampled_from([None, *KINDS]))
    def pause(self, scope, kind):
        if scope is not None or kind is not None:
            self.queue.pause(scope, kind)

    @rule(number=st.integers(0, 3))
    def resume(self, number):
        for paused in self.queue.paused()[number : number + 1]:
            self.queue.resume(paused.scope, paused.kind)

    @rule(secs=st.sampled_from([1, 3, 20]))
    def advance(self, secs):
        self.clock.advance(secs=secs)

    @rule()
    def reap(self):
        self.queue.reap_expired()

    @rule()
    def reopen(self):
        self.queue.close()
        self.queue = Queue.open(self.directory.name + "/queue", MACHINE_CONFIG, self.clock)

    @invariant()
    def no_job_is_lost(self):
        assert sum(self.queue.counts().values()) == self.jobs


ReadyWindowMachine.TestCase.settings = settings(
    max_examples=EXAMPLES, stateful_step_count=40, deadline=None, suppress_health_check=list(HealthCheck)
)
TestReadyWindow = ReadyWindowMachine.TestCase


@pytest.mark.quick
def test_lease_follows_the_queues_time_when_it_is_ahead_of_the_clock():
    """Jobs enqueued at one instant get increasing times, and a reopened queue continues from the last."""
    machine = ReadyWindowMachine()
    try:
        delayed = machine.queue.enqueue(ACME, "embed", priority=0, not_before=machine.clock() + 5)
        machine.enqueue_in_all_scopes(n=1, priority=0)
        machine.reopen()
        assert machine.clock() < delayed.not_before <= machine.queue.now_us()
        machine.lease(scope=None, kinds=None, n=1)
        assert machine.leases[0].job_id == delayed.job_id
    finally:
        machine.teardown()


def drain(queue, lease) -> int:
    count = 0
    while (job := lease()) is not None:
        queue.complete(job)
        count += 1
    return count


@pytest.mark.quick
@pytest.mark.parametrize(("config", "jobs"), [(SMALL_WINDOW_CONFIG, 40), (OS_CONFIG, 1000)])
def test_job_at_scan_boundary_is_leased_again_after_backoff(path, clock, config, jobs):
    with Queue.open(path, config, clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("k") for _ in range(jobs)])
        while (job := queue.lease_next(ACME, worker_id="w")) is not None:
            queue.fail(job, "error")
        clock.advance(secs=100)
        assert drain(queue, lambda: queue.lease_next(ACME, worker_id="w")) == jobs


def test_one_of_many_delayed_jobs_becomes_ready_on_time(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        for start in range(0, 20_001, 1000):
            specs = [
                JobSpec("k", delay_secs=10 if n == 19_999 else 1000) for n in range(start, min(start + 1000, 20_001))
            ]
            queue.enqueue_many(ACME, specs)
        assert queue.lease_next(ACME, worker_id="w") is None
        clock.advance(secs=11)
        assert queue.lease_next(ACME, worker_id="w") is not None


@pytest.mark.quick
@pytest.mark.parametrize(("config", "jobs_per_scope"), [(SMALL_WINDOW_CONFIG, 2), (OS_CONFIG, 512)])
def test_window_overflow_does_not_skip_later_scope(path, config, jobs_per_scope):
    with Queue.open(path, config) as queue:
        scopes = [Scope.tenant(UUID(int=n + 1)) for n in range(12)]
        for scope in scopes[:-1]:
            queue.enqueue_many(scope, [JobSpec("k") for _ in range(jobs_per_scope)])
        first = queue.enqueue(scopes[-1], "k", priority=0)
        leased = queue.lease_next_any(worker_id="w")
        assert leased.job_id == first.job_id
        queue.complete(leased)
        assert drain(queue, lambda: queue.lease_next_any(worker_id="w")) == 11 * jobs_per_scope


@pytest.mark.parametrize("exact", [False, True])
def test_scope_key_does_not_collide_with_kind_filter_key(path, exact):
    text = "embed:" + "x" * 24
    colliding_scope = Scope(bytes([30]) + (b"=" if exact else b"^") + text.encode())
    kind = Exact(text) if exact else text
    with Queue.open(path, OS_CONFIG) as queue:
        job = queue.enqueue(ACME, text, b"secret")
        assert queue.lease_next(colliding_scope, worker_id="other") is None
        assert queue.lease_next_any(kind, worker_id="w").job_id == job.job_id
        queue.enqueue(ACME, text, b"secret")
        assert queue.lease_next(colliding_scope, worker_id="other") is None


def test_idempotent_enqueue_does_not_revive_stale_lease(path):
    rounds = scaled(1500)
    with Queue.open(path, OS_CONFIG) as queue:
        job = queue.enqueue(ACME, "k", idempotency_key="a")
        stop = threading.Event()

        def repeat():
            while not stop.is_set():
                queue.enqueue(ACME, "k", idempotency_key="a")

        threads = [threading.Thread(target=repeat) for _ in range(3)]
        for thread in threads:
            thread.start()
        try:
            for _ in range(rounds):
                lease = queue.lease_next(ACME, worker_id="w")
                queue.release(lease)
                with pytest.raises(LeaseConflict):
                    queue.complete(lease)
        finally:
            stop.set()
            for thread in threads:
                thread.join()
        assert queue.counts()[JobState.PENDING] == 1
        assert sum(queue.counts().values()) == 1
        assert queue.get(ACME, job.job_id).lease_generation == rounds


def test_concurrent_reaper_passes_reap_each_lease_once(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("k") for _ in range(1000)])
        queue.lease_many(ACME, 1000, worker_id="w")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        clock.advance(secs=301)
        reports = []
        threads = [threading.Thread(target=lambda: reports.append(queue.reap_expired())) for _ in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        assert sum(report.reclaimed for report in reports) == 1000
        assert queue.reap_expired().reclaimed == 0


@pytest.mark.parametrize("fairness", ["priority", "fair"])
@pytest.mark.parametrize("change", ["cancelled", "postponed", "expired"])
def test_former_due_time_does_not_end_every_wait(path, clock, change, fairness):
    with Queue.open(path, OS_CONFIG.replace(fairness=fairness), clock) as queue:
        job = queue.enqueue(ACME, "x", delay_secs=10, expires_secs=15 if change == "expired" else None)
        assert queue.lease_next_any(worker_id="w") is None
        due_us = queue.reschedule(ACME, job.job_id, delay_secs=60).not_before if change == "postponed" else None
        if change == "cancelled":
            queue.cancel(ACME, job.job_id)
        clock.advance(secs=20)
        assert queue.oldest_ready(None) is None
        assert queue.next_due(None, None, queue.ready_ticket(None)) == due_us
        clock.advance(secs=41)
        assert (queue.lease_next_any(worker_id="w") is not None) == (change == "postponed")


def test_old_ticket_does_not_delay_a_ready_job_again(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        jobs = [queue.enqueue(ACME, "x", delay_secs=10) for _ in range(2)]
        ticket = queue.ready_ticket(None)
        clock.advance(secs=20)
        assert queue.lease_next_any(worker_id="w") is not None
        assert queue.next_due(None, None, ticket) < jobs[1].not_before
