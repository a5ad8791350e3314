"""Kind filters with more patterns than a stored limit can have."""

import sys

import pytest

from telha_queue import Exact, JobSpec, JobState, Scope
from telha_queue.config import MAX_FILTER_KINDS, MAX_KIND_BYTES, MAX_KINDS
from telha_queue.errors import InvalidArgument, TooBusy
from telha_queue.reports import WorkerSchedule

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
TASKS = tuple(Exact(f"task.{number}") for number in range(MAX_FILTER_KINDS - 6))
KINDS = ("sync:", Exact("é"), *reversed(TASKS), Exact("sync:a"), "sync:b", Exact("b"), "😀")
WANTED = ["task.7", "😀!", "sync:", "task.1017", "é", "sync:c", "b", "task.0", "sync:a", "task.70"]
OTHERS = ["task.", "task.1018", "a", "ba", "éé", "sync", "task.07", "z", "😁", "task.7x"]


def enqueue_mixed(queue, scope=ACME):
    queue.enqueue_many(scope, [JobSpec(kind) for pair in zip(OTHERS, WANTED, strict=True) for kind in pair])


def lease(queue, scope, n, kinds=KINDS):
    return [job.kind for job in queue.lease_many(scope, n, kinds, worker_id="w")]


@pytest.mark.parametrize("scope", [ACME, None], ids=["scope", "all"])
def test_queries_and_leases_select_the_listed_kinds(queue, scope):
    enqueue_mixed(queue)
    assert queue.counts(scope, KINDS)[JobState.PENDING] == len(WANTED)
    assert queue.ready_counts_by_kind(scope, KINDS) == dict.fromkeys(WANTED, 1)
    assert [job.kind for job in queue.list(scope, kinds=KINDS)] == [kind for kind in WANTED if kind != "😀!"]
    assert queue.oldest_ready(scope, KINDS) is not None
    [first] = queue.lease_many(scope, 1, KINDS, worker_id="w")
    second = queue.complete_and_lease(first, KINDS)
    _, [third] = queue.finish_many([second], scope=scope, n=1, kinds=KINDS, worker_id="w")
    assert [first.kind, second.kind, third.kind, *lease(queue, scope, 3), *lease(queue, scope, 100)] == WANTED
    assert queue.oldest_ready(scope, KINDS) is None
    assert lease(queue, scope, 100, None) == OTHERS


def test_order_survives_many_leases_and_new_kinds(queue):
    """PostgreSQL starts using a scan bound after 32 leases."""
    enqueue_mixed(queue)
    queue.enqueue_many(ACME, [JobSpec(kind) for kind in TASKS[100:200]])
    assert [kind for _ in range(70) for kind in lease(queue, ACME, 1)] == [*WANTED, *TASKS[100:160]]
    queue.enqueue(ACME, "task.5x", priority=255)
    queue.enqueue(ACME, "task.5", priority=255)
    queue.enqueue(ACME, "task.6x", priority=0)
    queue.enqueue(ACME, "task.6", priority=0)
    expected = [job.kind for job in queue.list(ACME, state=JobState.PENDING) if job.kind in TASKS]
    assert len(expected) == 42
    assert lease(queue, ACME, 1) + lease(queue, ACME, 100) == expected


def test_filters_of_equal_length_are_distinct(queue):
    enqueue_mixed(queue)
    assert lease(queue, ACME, 1, (*TASKS[100:200], Exact("a"))) == ["a"]
    assert lease(queue, ACME, 1, (*TASKS[100:200], Exact("b"))) == ["b"]
    assert lease(queue, ACME, 1, (*TASKS[100:200], Exact("b"))) == []
    assert lease(queue, ACME, 1, (*TASKS[100:200], "b")) == ["ba"]


def test_pauses_and_limits_apply(queue):
    enqueue_mixed(queue)
    queue.enqueue(ACME, "b")
    queue.pause(kind="task.7")
    assert lease(queue, ACME, 2) == WANTED[1:3]
    queue.set_limit("one", kinds=Exact("b"), running=1)
    assert lease(queue, ACME, 100) == WANTED[3:]


def test_delayed_job_is_leased_when_due(queue, clock):
    queue.enqueue(ACME, "a", delay_secs=5)
    job = queue.enqueue(ACME, "task.9", delay_secs=10)
    ticket = queue.ready_ticket(ACME)
    assert (lease(queue, ACME, 1), queue.next_due(ACME, KINDS, ticket)) == ([], job.not_before)
    clock.advance(secs=10)
    assert lease(queue, ACME, 2) == ["task.9"]


def test_wait_ends_when_a_job_arrives(queue, run_concurrently):
    leased, _ = run_concurrently(
        lambda: queue.lease_next(ACME, KINDS, worker_id="w", wait_secs=30), lambda: queue.enqueue(ACME, "task.9")
    )
    assert leased.kind == "task.9"


def test_longest_filter_and_announcement(queue):
    kinds = tuple(Exact(f"{number:04}".ljust(MAX_KIND_BYTES, "k")) for number in range(MAX_FILTER_KINDS))
    schedules = tuple(WorkerSchedule(kind, ACME, "s" * 255, (1, 2, 3, 4)) for kind in kinds)
    queue.enqueue(ACME, kinds[-1])
    assert lease(queue, ACME, 1, kinds) == [kinds[-1]]
    for _ in range(2):
        queue.announce_worker(ACME, kinds[::-1], worker_id="w", started_at=1, schedules=schedules)
    [worker] = queue.workers()
    assert (worker.kinds, worker.schedules) == (kinds, schedules)


def test_announced_worker_serves_the_listed_kinds(queue):
    queue.announce_worker(ACME, KINDS, worker_id="w", started_at=1)
    [worker] = queue.workers()
    assert [*filter(worker.serves, OTHERS + WANTED)] == WANTED


def test_large_announcement_counts_as_several_workers(queue, monkeypatch):
    for name in ("rules.workers", "postgres.monitoring"):
        if module := sys.modules.get(f"telha_queue.engines.{name}"):
            monkeypatch.setattr(module, "MAX_WORKERS_PER_SCOPE", 5)
    for worker_id, kinds in (("large", KINDS), ("small", "a"), ("large", KINDS)):
        queue.announce_worker(ACME, kinds, worker_id=worker_id, started_at=1)
    for worker_id, kinds in (("third", "a"), ("small", KINDS)):
        queue.announce_worker(ACME, "a", worker_id="small", started_at=1)
        with pytest.raises(TooBusy):
            queue.announce_worker(ACME, kinds, worker_id=worker_id, started_at=1)
    queue.announce_worker(GLOBEX, KINDS, worker_id="elsewhere", started_at=1)
    queue.withdraw_worker("large", 1)
    queue.announce_worker(ACME, KINDS, worker_id="third", started_at=1)


def test_stored_limit_has_at_most_64_kinds(queue):
    queue.set_limit("limit", kinds=TASKS[:MAX_KINDS], running=1)
    with pytest.raises(InvalidArgument, match="1 to 64 kinds"):
        queue.set_limit("limit", kinds=TASKS[: MAX_KINDS + 1], running=1)
