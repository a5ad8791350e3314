"""`finish_many` leases beyond `n` only while the next job loses nothing by it."""

import pytest

from telha_queue import Exact, Failure, JobSpec, JobState, Scope, Unique
from telha_queue.errors import InvalidArgument

pytestmark = pytest.mark.quick

SCOPE = Scope.named("acme")
PLAIN = JobSpec("mail", b"1234")
LIMITED = JobSpec("api")
RULES = [{"running": 100}, {"rate": (100, 1)}, {"cost_rate": (100, 1)}, {"waiting": 100}]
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


def kinds_of(jobs):
    return [job.kind for job in jobs]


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


@pytest.mark.parametrize("rule", RULES, ids=str)
def test_limit_turns_prefetch_off_only_for_its_kinds(queue, rule):
    queue.set_limit("api", kinds="api", **rule)
    assert refill(queue, [PLAIN] * 20) == 11
    assert refill(queue, [PLAIN] * 20, kinds=[Exact("mail"), Exact("api")], prefetch_bytes=12, scope=SCOPE) == 4
    assert refill(queue, [PLAIN, PLAIN, OTHERS["unique"], PLAIN]) == 2
    assert refill(queue, [LIMITED] * 3, prefetch_kinds=None) == 1


def test_new_limit_counts_the_prefetched_jobs_and_ends_prefetching(queue):
    queue.set_limit("api", kinds="api", running=1)
    queue.enqueue_many(SCOPE, [PLAIN] * 20)
    options = {"n": 1, "worker_id": "w", "prefetch": 3, "prefetch_bytes": 99}
    held = queue.finish_many([queue.lease_next(SCOPE, worker_id="w")], **options)[1]
    queue.set_limit("mail", kinds="mail", running=2)
    assert [len(queue.finish_many([job], **options)[1]) for job in held] == [0, 0, 1, 1]


def test_prefetch_beside_a_limit_keeps_the_order_of_priorities(queue):
    queue.set_limit("api", kinds="api", running=1)
    specs = [JobSpec(f"kind {n % 3}", priority=n * 7 % 5, group="eu" if n % 2 else None) for n in range(20)]
    assert refill(queue, specs, prefetch_kinds=None) == 11


@pytest.mark.parametrize("selection", [{}, {"kinds": "ma"}, {"by": "group"}, {"scope": Scope.named("other")}], ids=str)
def test_kind_is_limited_in_every_scope_and_group(queue, selection):
    queue.set_limit("any", running=100, **selection)
    assert refill(queue, [PLAIN] * 3) == 1


@pytest.mark.parametrize("rule", RULES, ids=str)
@pytest.mark.parametrize("position", [0, 1, 3])
def test_nothing_is_prefetched_beside_a_ready_limited_job(queue, rule, position):
    queue.set_limit("api", kinds="api", **rule)
    assert refill(queue, [PLAIN] * position + [LIMITED] + [PLAIN] * (3 - position), prefetch_kinds=None) == 1
    assert refill(queue, [PLAIN] * 3) == 3


@pytest.mark.parametrize("by", ["all", "scope", "group"])
def test_prefetched_jobs_do_not_overtake_one_that_its_limit_holds_back(queue, by):
    queue.set_limit("api", kinds="api", running=1, by=by)
    _, urgent = queue.enqueue_many(SCOPE, [LIMITED._replace(priority=0, group="eu")] * 2)
    queue.enqueue_many(SCOPE, [PLAIN] * 20)
    running, plain = queue.lease_many(SCOPE, 2, worker_id="w")
    options = {"n": 1, "worker_id": "w", "prefetch": 10, "prefetch_bytes": 10_000}
    assert kinds_of(queue.finish_many([plain], **options)[1]) == ["mail"]
    [leased] = queue.finish_many([running], **options)[1]
    assert leased.job_id == urgent.job_id
    assert kinds_of(queue.finish_many([leased], **options)[1]) == ["mail"] * 11


def test_limited_job_that_the_lease_could_not_take_changes_nothing(queue, clock):
    queue.set_limit("api", kinds="api", running=100)

    def count(**options):
        queue.enqueue_many(SCOPE, [PLAIN] * 5)
        lease = queue.lease_next(SCOPE, "mail", worker_id="w")
        return len(queue.finish_many([lease], n=1, worker_id="w", prefetch=3, prefetch_bytes=99, **options)[1])

    queue.enqueue(other := Scope.named("other"), "api", priority=255, delay_secs=60)
    assert count() == 4
    clock.advance(60)
    assert (count(), count(scope=SCOPE), count(kinds="mail")) == (1, 4, 4)
    queue.pause(other)
    assert count() == 4
    queue.resume(other)
    queue.pause(kind="api")
    assert count() == 4


def test_refill_prefetches_after_a_retry_that_is_due_at_once(queue):
    queue.enqueue(SCOPE, "first")
    queue.enqueue_many(SCOPE, [PLAIN] * 3)
    failure = Failure(queue.lease_next(SCOPE, worker_id="w"), "error", delay_secs=0)
    _, leased = queue.finish_many([], failed=[failure], n=1, worker_id="w", prefetch=10, prefetch_bytes=99)
    assert kinds_of(leased) == ["first", "mail", "mail", "mail"]


def test_invalid_prefetch_changes_nothing(queue, assert_rejected):
    queue.enqueue(SCOPE, "mail")
    lease = queue.lease_next(SCOPE, worker_id="w")
    for options in {"prefetch": -1}, {"prefetch": 1000}, {"prefetch": "auto"}, {"prefetch": 1, "prefetch_bytes": -1}:
        with assert_rejected(queue, InvalidArgument):
            queue.finish_many([lease], n=1, worker_id="w", **options)
