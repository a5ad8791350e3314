"""`finish_many` leases beyond `n` only while the next job loses nothing by it."""

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope, Unique
from telha_queue.errors import InvalidArgument

pytestmark = pytest.mark.quick

SCOPE = Scope.named("acme")
PLAIN = JobSpec("mail", b"1234")
OTHERS = {
    "two-attempts": PLAIN._replace(max_attempts=2),
    "unique": PLAIN._replace(unique=Unique("key")),
    "expiring": PLAIN._replace(expires_secs=60),
    "child": PLAIN._replace(idempotency_key="child 0 of a workflow"),
    "kind": JobSpec("mail:batch"),
    "large": JobSpec("mail", bytes(10_000)),
}


def refill(queue, specs=(), **options):
    """Enqueue jobs, and return how many a refill of one slot leases. Checks that they are the first ones."""
    queue.enqueue(SCOPE, "first")
    lease = queue.lease_next(SCOPE, "first", worker_id="w")
    queue.enqueue_many(SCOPE, specs, atomic=True)
    ready = [job.job_id for job in queue.list(SCOPE, state=JobState.PENDING)]
    options = {"prefetch": 10, "prefetch_bytes": 10_000, "prefetch_kinds": [Exact("mail")], **options}
    _, leased = queue.finish_many([lease], n=1, worker_id="w", **options)
    assert [job.job_id for job in leased] == ready[: len(leased)]
    assert [job.job_id for job in queue.lease_many(SCOPE, 100, worker_id="other")] == ready[len(leased) :]
    return len(leased)


def test_prefetch_is_bounded_in_jobs_and_bytes(queue):
    assert refill(queue, [PLAIN] * 20) == 11
    assert refill(queue, [PLAIN] * 20, prefetch_bytes=12, scope=SCOPE) == 4
    assert refill(queue, [PLAIN] * 3, prefetch_kinds=None, kinds="ma") == 3
    assert refill(queue, [JobSpec("mail", bytes(5000))] * 5) == 3
    assert refill(queue, [PLAIN] * 3, prefetch_kinds=["mail", *(f"other {n}." for n in range(100))]) == 3


def test_harmless_options_are_prefetched(queue):
    options = {"max_attempts": 3, "idempotency_key": "order 7", "headers": {"traceparent": "x"}, "group": "eu"}
    assert refill(queue, [PLAIN, *(PLAIN._replace(**{name: value}) for name, value in options.items())]) == 5


@pytest.mark.parametrize("other", OTHERS.values(), ids=OTHERS)
def test_prefetch_stops_at_the_first_other_job(queue, other):
    assert refill(queue, [PLAIN, PLAIN, other, PLAIN]) == 2


@pytest.mark.parametrize("other", OTHERS.values(), ids=OTHERS)
def test_free_slot_takes_any_job(queue, other):
    assert refill(queue, [other, PLAIN]) == 2


def test_job_is_not_prefetched_after_a_lease(queue):
    for end in queue.release, lambda lease: queue.fail(lease, "error", delay_secs=0):
        queue.enqueue_many(SCOPE, [PLAIN] * 2)
        for lease in queue.lease_many(SCOPE, 2, worker_id="w"):
            end(lease)
        assert refill(queue, [PLAIN]) == 1


@pytest.mark.parametrize("settings", [{"max_attempts": 2}, {"max_crashes": 3}, {"fairness": "fair"}], ids=str)
def test_settings_turn_prefetch_off(make_queue, settings):
    assert refill(make_queue(**settings), [PLAIN] * 3) == 1


def test_limit_turns_prefetch_off(queue):
    queue.set_limit("mail", kinds="mail", running=100)
    assert refill(queue, [PLAIN] * 3) == 1


def test_invalid_prefetch_changes_nothing(queue, assert_rejected):
    queue.enqueue(SCOPE, "mail")
    lease = queue.lease_next(SCOPE, worker_id="w")
    for options in {"prefetch": -1}, {"prefetch": 1000}, {"prefetch": "auto"}, {"prefetch": 1, "prefetch_bytes": -1}:
        with assert_rejected(queue, InvalidArgument):
            queue.finish_many([lease], n=1, worker_id="w", **options)
