"""finish_many: completions, failures and the next leases in one call, with the results of the separate calls."""

from __future__ import annotations

import threading
from uuid import UUID

import pytest

from telha_queue import Exact, Failure, JobRecord, JobSpec, JobState, Lease, Queue, QueueConfig, Scope
from telha_queue.errors import InvalidArgument, InvalidType, JobNotFound, LeaseConflict, PayloadTooLarge

ACME = Scope.named("acme")
OTHER = Scope.named("other")
LARGE = b"r" * 5000


def start(queue, leased, pending=0):
    """Enqueue jobs whose payloads are their numbers, and lease the first ones."""
    queue.enqueue_many(ACME, [JobSpec("x", bytes([n])) for n in range(leased + pending)])
    return queue.lease_many(ACME, leased, worker_id="w")


def numbers(jobs):
    return [job.payload[0] for job in jobs]


@pytest.mark.quick
def test_completes_fails_and_leases(queue, clock):
    plain, small, large, lost, retried, dead = start(queue, 6, 3)
    queue.cancel(ACME, lost.job_id)
    missing = Lease(ACME, UUID(int=7), "w", 1)
    outcomes, leased = queue.finish_many(
        [plain, small, lost, large, missing],
        [None, b"", b"lost", LARGE, None],
        [Failure(retried, "later"), Failure(plain, "too late"), Failure(dead, "never", retryable=False)],
        n=2,
        worker_id="next",
        lease_ttl_secs=60,
    )
    assert [type(outcome) for outcome in outcomes] == [
        *(JobRecord, JobRecord, LeaseConflict, JobRecord, JobNotFound),
        *(JobRecord, LeaseConflict, JobRecord),
    ]
    jobs = [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]
    assert [job.state for job in jobs] == [JobState.COMPLETED] * 3 + [JobState.PENDING, JobState.DEAD]
    assert [job.result for job in jobs] == [None, b"", LARGE, None, None]
    assert numbers(leased) == [6, 7]
    assert {(job.worker_id, job.lease_deadline) for job in leased} == {("next", clock() + 60_000_000)}
    assert [queue.get(ACME, job.job_id) for job in jobs + leased] == jobs + leased
    assert queue.get(ACME, lost.job_id).result is None


@pytest.mark.quick
def test_stores_results_of_current_leases(queue):
    results = [b"small", LARGE, None]
    outcomes, leased = queue.finish_many(start(queue, 3, 2), results, n=5, worker_id="w")
    assert [queue.get(ACME, job.job_id).result for job in outcomes] == results
    assert numbers(leased) == [3, 4]


def test_single_result_may_exceed_the_batch_limit(engines, clock):
    config = QueueConfig(durability="os", max_payload_bytes=17 * 2**20)
    queue, result = engines.queue(engines.open(config), config, clock), bytes(config.max_payload_bytes)
    [done], _ = queue.finish_many(start(queue, 1), [result])
    assert done.result == result


@pytest.mark.quick
def test_lease_follows_scope_kinds_and_priority(queue):
    [held] = start(queue, 1, 1)
    queue.enqueue_many(ACME, [JobSpec("mail", b"\2"), JobSpec("mail.bulk", b"\3"), JobSpec("mail", LARGE, priority=0)])
    queue.enqueue(OTHER, "mail", b"\4")
    _, leased = queue.finish_many([held], scope=ACME, n=9, kinds=(Exact("mail"),), worker_id="w")
    assert [job.payload for job in leased] == [LARGE, b"\2"]
    assert numbers(queue.finish_many(leased, n=9, kinds=("mail",), worker_id="w")[1]) == [3, 4]


@pytest.mark.quick
def test_each_part_is_optional(queue):
    first, second = start(queue, 2, 2)
    assert queue.finish_many([]) == queue.finish_many([], [], []) == ([], [])
    assert queue.finish_many([first]) == ([queue.get(ACME, first.job_id)], [])
    assert queue.finish_many([], [], [Failure(second, "no")]) == ([queue.get(ACME, second.job_id)], [])
    outcomes, leased = queue.finish_many([], n=1, worker_id="w")
    assert (outcomes, numbers(leased)) == ([], [2])
    [conflict], leased = queue.finish_many([first], n=1, worker_id="w")
    assert (type(conflict), numbers(leased)) == (LeaseConflict, [3])


@pytest.mark.quick
def test_job_that_is_due_at_once_keeps_its_place(queue):
    due, delayed = start(queue, 2, 1)
    failed = [Failure(due, "again", delay_secs=0), Failure(delayed, "later", delay_secs=5)]
    outcomes, leased = queue.finish_many([], failed=failed, n=3, worker_id="w")
    assert [job.state for job in outcomes] == [JobState.PENDING] * 2
    assert numbers(leased) == [0, 2]


@pytest.mark.quick
def test_late_completion_is_not_leased_again(queue, clock):
    queue.enqueue(ACME, "x", b"\0")
    reaped = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    clock.advance(secs=3600)
    queue.reap_expired()
    clock.advance(secs=3600)
    queue.enqueue_many(ACME, [JobSpec("x", b"\1", priority=0), JobSpec("x", b"\2"), JobSpec("x", b"\3")])
    assert type(queue.finish_many([reaped])[0][0]) is LeaseConflict
    [done], leased = queue.finish_many([reaped], [b"late"], late="accept_if_unclaimed", n=2, worker_id="w")
    assert (done.state, done.result, numbers(leased)) == (JobState.COMPLETED, b"late", [1, 2])


@pytest.mark.quick
def test_leases_released_dependents(queue):
    parents = start(queue, 2, 1)
    queue.enqueue(ACME, "x", b"\3", priority=0, depends_on=parents)
    assert numbers(queue.finish_many(parents, n=2, worker_id="w")[1]) == [3, 2]


@pytest.mark.quick
def test_uses_exactly_the_slots_that_it_frees(queue):
    queue.set_limit("three", running=3)
    done, failed, _ = start(queue, 3, 5)
    assert numbers(queue.finish_many([done], None, [Failure(failed, "no")], n=5, worker_id="w")[1]) == [3, 4]
    assert queue.finish_many([done], n=5, worker_id="w")[1] == []


@pytest.mark.quick
def test_scopes_take_turns(engines, clock):
    config = QueueConfig(durability="os", fairness="fair")
    queue = engines.queue(engines.open(config), config, clock)
    held = start(queue, 1, 3)
    queue.enqueue_many(OTHER, [JobSpec("x")] * 3)
    scopes = [job.scope for job in queue.finish_many(held, n=4, worker_id="w")[1]]
    assert scopes in ([ACME, OTHER] * 2, [OTHER, ACME] * 2)


@pytest.mark.quick
def test_invalid_arguments_change_nothing(queue, assert_rejected):
    first, second = start(queue, 2, 1)
    largest = bytes(queue.config.max_payload_bytes)
    too_many = 16 * 2**20 // len(largest) + 1
    for error, completed, options in [
        (PayloadTooLarge, [first, second], {"results": [b"", largest + b"!"]}),
        (PayloadTooLarge, [first] * too_many, {"results": [largest] * too_many}),
        (InvalidArgument, [first, second], {"results": [b""]}),
        (InvalidType, [first], {"results": ["text"]}),
        (InvalidType, [first], {"results": b"r"}),
        (InvalidType, first, {}),
        (InvalidType, [first], {"failed": [second]}),
        (InvalidType, [first], {"failed": None}),
        (InvalidArgument, [first] * 1000, {"failed": [Failure(second, "no")]}),
        (InvalidArgument, [first], {"late": "maybe"}),
        (InvalidArgument, [first], {"n": -1}),
        (InvalidArgument, [first], {"n": 1001, "worker_id": "w"}),
        (InvalidType, [first], {"n": 1}),
        (InvalidArgument, [first], {"n": 1, "worker_id": "w", "kinds": ()}),
        (InvalidArgument, [first], {"n": 1, "worker_id": "w", "lease_ttl_secs": 0}),
    ]:
        with assert_rejected(queue, error):
            queue.finish_many(completed, **options)


def test_concurrent_workers_finish_each_job_once(engine):
    queue = Queue(engine)
    queue.enqueue_many(ACME, [JobSpec("x", bytes([n])) for n in range(200)])
    finished = []

    def work():
        leased = queue.lease_many(ACME, 7, worker_id="w")
        while leased:
            retried = [Failure(job, "again", delay_secs=0) for job in leased[:1] if not job.attempts]
            outcomes, leased = queue.finish_many(leased[len(retried) :], None, retried, n=7, worker_id="w")
            finished.extend(numbers(job for job in outcomes if job.state == JobState.COMPLETED))

    threads = [threading.Thread(target=work) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert sorted(finished) == [*range(200)]
