"""Scenarios of the `schedules` harness: an initial job state, two or three racing calls, and how many may succeed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from telha_queue import JobRecord, Lease, Queue, Scope
from telha_queue.errors import JobError
from telha_queue.testing import ManualClock
from tests.torture.concurrency.history import Recorder

ACME = Scope.named("acme")
TTL_US = 10_000_000
TTL_SECS = TTL_US // 1_000_000


class Race:
    """The calls that can race on one job. Each returns whether it changed the job."""

    def __init__(self, queue: Queue, clock: ManualClock, job: JobRecord, key: str) -> None:
        self.queue = queue
        self.clock = clock
        self.job = job
        self.key = key
        self.duplicates: list[JobRecord] = []
        """The records returned by `enqueue_again`."""

    def lease(self, recorder: Recorder, worker: str = "w2") -> bool:
        options: dict[str, Any] = {"worker_id": worker, "lease_ttl_secs": TTL_SECS}
        return bool(recorder.lease(lambda: self.queue.lease_next(ACME, **options), worker, TTL_US))

    def lease_any(self, recorder: Recorder) -> bool:
        options: dict[str, Any] = {"worker_id": "w3", "lease_ttl_secs": TTL_SECS}
        return bool(recorder.lease(lambda: self.queue.lease_next_any("x", **options), "w3", TTL_US))

    def lease_many(self, recorder: Recorder) -> bool:
        options: dict[str, Any] = {"worker_id": "w4", "lease_ttl_secs": TTL_SECS}
        return bool(recorder.lease(lambda: self.queue.lease_many(ACME, 5, **options), "w4", TTL_US))

    def reap(self, recorder: Recorder) -> bool:
        report = recorder.reap(self.clock)
        return report.reclaimed + report.dead > 0

    def retry(self, recorder: Recorder) -> bool:
        return recorder.record("retry", self.job, lambda: self.queue.retry(ACME, self.job.job_id)) is not None

    def extend(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "extend", lambda lease: self.queue.extend(lease))

    def checkpoint(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "checkpoint", lambda lease: self.queue.checkpoint(lease, b"here"))

    def complete(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "complete", lambda lease: self.queue.complete(lease))

    def complete_many(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "complete", lambda lease: _unwrap(self.queue.complete_many([lease])))

    def complete_late(self, recorder: Recorder) -> bool:
        return self._with_first_lease(
            recorder, "complete late", lambda lease: self.queue.complete(lease, late="accept_if_unclaimed")
        )

    def fail(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "fail", lambda lease: self.queue.fail(lease, "error"))

    def release(self, recorder: Recorder) -> bool:
        return self._with_first_lease(recorder, "release", lambda lease: self.queue.release(lease))

    def enqueue_again(self, recorder: Recorder) -> bool:
        """Enqueue with the existing job's idempotency key."""
        self.duplicates.append(self.queue.enqueue(ACME, "x", idempotency_key=self.key))
        return False

    def tick(self, recorder: Recorder) -> bool:
        """Advance the clock past any lease deadline."""
        self.clock.advance_us(2 * TTL_US)
        return False

    def _with_first_lease(self, recorder: Recorder, operation: str, call: Callable[[Lease], JobRecord]) -> bool:
        """Make a call with the job's first lease, which may be stale by now."""
        lease = Lease(ACME, self.job.job_id, "w1", 1)
        return recorder.record(operation, self.job, lambda: call(lease), "w1", 1, TTL_US) is not None


class Scenario(NamedTuple):
    setup: str
    """A key of SETUPS."""
    actors: tuple[Callable[[Race, Recorder], bool], ...]
    winners: frozenset[int]
    """The allowed numbers of successful calls."""


def pending(race: Race, recorder: Recorder) -> None:
    """Leave the job as enqueued."""


def leased(race: Race, recorder: Recorder) -> None:
    race.lease(recorder, "w1")


def expired(race: Race, recorder: Recorder) -> None:
    leased(race, recorder)
    race.tick(recorder)


def reaped(race: Race, recorder: Recorder) -> None:
    """Reap the first lease and let the backoff elapse."""
    expired(race, recorder)
    race.reap(recorder)
    race.tick(recorder)


def dead(race: Race, recorder: Recorder) -> None:
    leased(race, recorder)
    lease = Lease(ACME, race.job.job_id, "w1", 1)
    recorder.record("fail_permanently", race.job, lambda: race.queue.fail(lease, "no", retryable=False), "w1", 1)


SETUPS = {setup.__name__: setup for setup in (pending, leased, expired, reaped, dead)}


def _scenario(setup: str, winners: set[int], *actors: Callable[[Race, Recorder], bool]) -> Scenario:
    return Scenario(setup, actors, frozenset(winners))


SCENARIOS = (
    _scenario("expired", {1}, Race.reap, Race.complete),
    _scenario("expired", {1}, Race.reap, Race.complete_many),
    _scenario("expired", {1, 2}, Race.reap, Race.complete_late),
    _scenario("expired", {1}, Race.reap, Race.extend),
    _scenario("expired", {1}, Race.reap, Race.checkpoint),
    _scenario("expired", {1}, Race.reap, Race.release),
    _scenario("pending", {1}, Race.lease, Race.lease_any),
    _scenario("pending", {1}, Race.lease, Race.lease_many),
    _scenario("dead", {1, 2}, Race.retry, Race.lease),
    _scenario("dead", {1}, Race.retry, Race.retry),
    _scenario("reaped", {1}, Race.lease, Race.complete_late),
    _scenario("leased", {1}, Race.complete, Race.fail),
    _scenario("leased", {1, 2}, Race.extend, Race.complete),
    _scenario("leased", {1}, Race.complete, Race.complete),
    _scenario("leased", {0, 1, 2}, Race.tick, Race.reap, Race.extend),
    _scenario("expired", {1, 2}, Race.reap, Race.extend, Race.complete),
    _scenario("expired", {1, 2, 3}, Race.reap, Race.complete_late, Race.lease_any),
    _scenario("leased", {1, 2}, Race.release, Race.lease, Race.lease_many),
    _scenario("pending", {1}, Race.lease, Race.lease_any, Race.lease_many),
    _scenario("dead", {1, 2}, Race.retry, Race.lease, Race.complete_late),
    _scenario("dead", {1, 2}, Race.retry, Race.retry, Race.lease_any),
    _scenario("reaped", {1}, Race.lease, Race.complete_late, Race.complete),
    _scenario("leased", {1}, Race.fail, Race.release, Race.complete_many),
    _scenario("pending", {0, 1}, Race.enqueue_again, Race.enqueue_again, Race.lease),
)


def _unwrap(outcomes: Sequence[JobRecord | JobError]) -> JobRecord:
    [outcome] = outcomes
    if isinstance(outcome, Exception):
        raise outcome
    return outcome
