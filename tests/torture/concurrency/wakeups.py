"""The `wakeups` harness: none of 16 waiting threads stays asleep while a job that it accepts is ready.

The long waiters block for an hour, so a lost wake-up leaves a job unleased until the harness times out. In every second
phase, short waiters also run, so that timeouts race with notifications.
"""

from __future__ import annotations

import threading
import time
from collections import Counter
from collections.abc import Callable
from queue import Empty, SimpleQueue
from random import Random
from typing import Any
from uuid import UUID

from telha_queue import Exact, JobSpec, Queue, QueueConfig, Scope
from telha_queue.errors import LeaseConflict, StoreClosed
from tests.torture.concurrency.threads import frequent_thread_switches
from tests.torture.harness import Harness, Request, Result

TIMEOUT_SECS = 20
SLOW_NS = 50_000_000
JOBS_PER_PHASE = 200
LONG_SECS = 3600.0
ACME, OTHER = Scope.named("acme"), Scope.named("other")
KINDS = ("a", "ab", "b", "c")
LONG_WAITERS: tuple[tuple[Scope | None, object], ...] = (
    (ACME, None), (ACME, "a"), (ACME, Exact("a")), (ACME, ("ab", "c")), (ACME, "b"),
    (OTHER, None), (OTHER, Exact("ab")), (OTHER, ("a", "b")), (None, "c"), (None, None),
)  # fmt: skip
"""(scope, kinds) of each long waiter. Every job matches at least one."""
SHORT_WAITERS: tuple[tuple[Scope | None, object], ...] = (
    (ACME, "nothing"), (ACME, None), (ACME, "a"), (OTHER, "b"), (None, ("a", "c")), (None, Exact("nothing")),
)  # fmt: skip
CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024, backoff_base_secs=0, max_attempts=100, window_jobs=16)


class Waiter(threading.Thread):
    """Leases with a blocking call and completes the job, until the queue is closed."""

    def __init__(self, pool: WaiterPool, scope: Scope | None, kinds: object, rng: Random | None) -> None:
        super().__init__(daemon=True)
        self.pool = pool
        self.scope = scope
        self.kinds = kinds
        self.rng = rng
        """Draws the timeouts of a short waiter. None for a long waiter."""

    def run(self) -> None:
        pool = self.pool
        try:
            while True:
                wait_secs = LONG_SECS
                if self.rng is not None:
                    pool.short_waiters_enabled.wait()
                    wait_secs = self.rng.choice((0.0, 0.0001, 0.001, 0.005))
                self._lease_one(wait_secs)
        except StoreClosed:
            pass
        except Exception as error:  # noqa: BLE001  # any other exception is a failure
            pool.failures.append(f"a waiter raised {type(error).__name__}: {error}")

    def _lease_one(self, wait_secs: float) -> None:
        queue = self.pool.queue
        options: dict[str, Any] = {"worker_id": "waiter", "wait_secs": wait_secs}
        if self.scope is None:
            job = queue.lease_next_any(self.kinds, **options)
        elif self.kinds is None:
            job = next(iter(queue.lease_many(self.scope, 1, **options)), None)
        else:
            job = queue.lease_next(self.scope, self.kinds, **options)
        if job is not None:
            self.pool.leased.put((job.job_id, time.monotonic_ns()))
            queue.complete(job)
        elif wait_secs == LONG_SECS:
            self.pool.failures.append("a one-hour wait returned early without a job")


class WaiterPool:
    """The queue and its waiting threads."""

    def __init__(self, request: Request) -> None:
        self.queue = Queue.open(request.folder / "queue", CONFIG)
        self.leased: SimpleQueue[tuple[UUID, int]] = SimpleQueue()
        self.short_waiters_enabled = threading.Event()
        self.failures: list[str] = []
        self.counters = Counter[str]()
        self.waiters = [Waiter(self, *selector, None) for selector in LONG_WAITERS]
        self.waiters += [Waiter(self, *selector, request.rng("waiter", n)) for n, selector in enumerate(SHORT_WAITERS)]
        for waiter in self.waiters:
            waiter.start()

    def close(self) -> None:
        """Close the queue, which ends every wait."""
        self.queue.close()
        self.short_waiters_enabled.set()
        for waiter in self.waiters:
            waiter.join(TIMEOUT_SECS)
        if any(waiter.is_alive() for waiter in self.waiters):
            self.failures.append("a waiter is still blocked after close")

    def expect(self, method: str, ready: dict[UUID, int]) -> int:
        """Wait until all jobs are leased and return their number. `ready` maps ids to the time they became ready."""
        missing = dict(ready)
        while missing:
            try:
                job_id, at_ns = self.leased.get(timeout=TIMEOUT_SECS)
            except Empty:
                unleased = [self.queue.find(job_id) for job_id in missing]
                listing = ", ".join(f"{job.kind} of {job.scope}, {job.state}" for job in unleased)
                self.failures.append(f"{method}: no waiter leased {listing}")
                return len(ready)
            since_ns = missing.pop(job_id, None)
            if since_ns is None:
                self.failures.append(f"{method}: {job_id} was leased twice or unexpectedly")
                return len(ready)
            self.counters["later than 50 ms"] += at_ns - since_ns > SLOW_NS
        self.counters[method] += len(ready)
        return len(ready)


def single(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    job = pool.queue.enqueue(rng.choice((ACME, OTHER)), rng.choice(KINDS))
    return {job.job_id: time.monotonic_ns()}


def batch(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    """Enqueue several jobs in one write, which must wake several waiters."""
    specs = [JobSpec(rng.choice(KINDS)) for _ in range(rng.randint(2, 12))]
    jobs = pool.queue.enqueue_many(rng.choice((ACME, OTHER)), specs)
    return {job.job_id: time.monotonic_ns() for job in jobs}


def burst(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    """Enqueue several jobs in quick succession."""
    ready: dict[UUID, int] = {}
    for _ in range(rng.randint(2, 6)):
        ready |= single(pool, rng)
    return ready


def delayed(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    """Enqueue a job that becomes ready while the queue is idle."""
    delay_secs = rng.choice((0.0002, 0.001, 0.003, 0.01))
    job = pool.queue.enqueue(rng.choice((ACME, OTHER)), rng.choice(KINDS), delay_secs=delay_secs)
    return {job.job_id: time.monotonic_ns() + round(delay_secs * 1e9)}


def spurious_wakeup(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    """Enqueue a job that a woken waiter cannot lease yet, then one that it can."""
    pool.queue.enqueue(OTHER, "nothing else", delay_secs=3600)
    return single(pool, rng)


def requeue(pool: WaiterPool, rng: Random) -> dict[UUID, int]:
    """Make a leased job pending again by release, fail, retry or reap."""
    queue = pool.queue
    job = queue.enqueue(Scope.SYSTEM, "back")  # in this scope the producer races only the any-scope waiters
    lease = queue.lease_next(Scope.SYSTEM, Exact("back"), worker_id="producer", lease_ttl_secs=0.000001)
    if lease is None:
        return {job.job_id: time.monotonic_ns()}
    method = rng.choice(("release", "fail", "retry", "reap"))
    try:
        if method == "release":
            queue.release(lease)
        elif method == "fail":
            queue.fail(lease, "error")
        elif method == "retry":
            queue.retry(Scope.SYSTEM, queue.fail(lease, "no", retryable=False).job_id)
        else:
            queue.reap_expired()
    except LeaseConflict as error:
        pool.failures.append(f"requeue: {error}")
    return {job.job_id: time.monotonic_ns()}


PATTERNS: tuple[Callable[[WaiterPool, Random], dict[UUID, int]], ...] = (
    single,
    single,
    batch,
    burst,
    delayed,
    spurious_wakeup,
    requeue,
)


def run(request: Request) -> Result:
    """Produce jobs in random patterns, waiting after each pattern until its jobs are leased."""
    pool, rng, done, phase = WaiterPool(request), request.rng("producer"), 0, -1
    with frequent_thread_switches():
        while done < request.cycles and not pool.failures:
            if done // JOBS_PER_PHASE > phase:
                phase = done // JOBS_PER_PHASE
                (pool.short_waiters_enabled.set if phase % 2 else pool.short_waiters_enabled.clear)()
            pattern = rng.choice(PATTERNS)
            done += pool.expect(pattern.__name__.replace("_", " "), pattern(pool, rng))
        pool.close()
    return Result(done, 2 * done, counters=dict(pool.counters), failures=tuple(pool.failures))


HARNESS = Harness(
    name="wakeups",
    description="Looks for lost wake-ups among 16 waiters",
    unit="jobs",
    ci=2_000,
    nightly=200_000,
    run=run,
)
