"""Batch options: per-job outcomes or atomic=True, and the max_bytes limit of lease_many."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument, InvalidType, JobNotFound, LeaseConflict
from telha_queue.job import JobSpec, JobState, Lease
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


@pytest.fixture
def leases(queue):
    """Three leases of worker "w". The second is stale: its job is now leased to "v"."""
    queue.enqueue_many(ACME, [JobSpec("embed", bytes([n])) for n in range(3)])
    leased = queue.lease_many(ACME, 3, worker_id="w")
    queue.release(leased[1])
    queue.lease_next(ACME, worker_id="v")
    return leased


BATCH_CALLS = {
    "extend_many": lambda queue, leases, **options: queue.extend_many(leases, lease_ttl_secs=600, **options),
    "complete_many": lambda queue, leases, **options: queue.complete_many(leases, **options),
    "fail_many": lambda queue, leases, **options: queue.fail_many([(lease, "boom") for lease in leases], **options),
}


@pytest.fixture(params=BATCH_CALLS)
def batch_call(request):
    return BATCH_CALLS[request.param]


def test_batch_returns_outcome_per_lease(queue, leases, batch_call):
    wrong_scope = Lease(ACME, queue.enqueue(OTHER, "x").job_id, "w", 1)
    outcomes = batch_call(queue, [*leases, wrong_scope])
    assert [type(outcome) for outcome in outcomes[1::2]] == [LeaseConflict, JobNotFound]
    for lease, job in zip(leases[::2], outcomes[::2], strict=True):
        assert job.job_id == lease.job_id
        assert queue.get(ACME, job.job_id).value == job.value != lease.value


def test_atomic_batch_is_all_or_nothing(queue, leases, batch_call, assert_rejected):
    with assert_rejected(queue, LeaseConflict) as caught:
        batch_call(queue, leases, atomic=True)
    assert caught.value.job_id == leases[1].job_id
    with assert_rejected(queue, JobNotFound):
        batch_call(queue, [leases[0], Lease(OTHER, leases[2].job_id, "w", 1)], atomic=True)
    assert [job.job_id for job in batch_call(queue, leases[::2], atomic=True)] == [
        lease.job_id for lease in leases[::2]
    ]


def test_leases_stay_valid_after_aborted_batch(queue, leases, batch_call):
    with pytest.raises(LeaseConflict):
        batch_call(queue, leases, atomic=True)
    assert queue.complete(leases[0]).state == JobState.COMPLETED
    assert queue.lease_next(ACME, worker_id="u") is None


def test_duplicate_lease_in_batch_is_applied_sequentially(queue, leases):
    first, second = queue.complete_many([leases[0], leases[0]])
    assert first.state == JobState.COMPLETED
    assert isinstance(second, LeaseConflict)
    twice = queue.extend_many([leases[2], leases[2]])
    assert [job.events[-1].count for job in twice] == [1, 2]


def test_empty_lease_batch_returns_empty_list(queue, batch_call):
    assert batch_call(queue, []) == []
    assert batch_call(queue, [], atomic=True) == []


def test_extend_many_moves_deadlines(queue, leases, clock):
    clock.advance(secs=1)
    extended = queue.extend_many(leases[::2], lease_ttl_secs=1000)
    assert [job.lease_deadline for job in extended] == [clock() + 10**9] * 2
    default_ttl = queue.extend_many(leases[:1])
    assert default_ttl[0].lease_deadline == extended[0].lease_deadline


def test_fail_many_records_each_error(queue, leases):
    failed = queue.fail_many([(leases[0], "no such file"), (leases[2], "x" * 9000)])
    assert [job.state for job in failed] == [JobState.PENDING] * 2
    assert failed[0].last_error == "no such file"
    assert "[cut here]" in failed[1].last_error
    due_times = [job.not_before for job in failed]
    assert all(due_times)
    assert queue.lease_next(ACME, worker_id="w") is None


def test_fail_many_non_retryable(queue, leases):
    failed = queue.fail_many([(leases[0], "no")], retryable=False)
    assert (failed[0].state, failed[0].dead_reason) == (JobState.DEAD, "not_retryable")


@pytest.mark.parametrize("bad", [None, 5, "ab", [5], ["ab"], [("x", "y")], [(None, "y")], [()], [[1, 2]]], ids=repr)
def test_fail_many_rejects_malformed_items(queue, leases, assert_rejected, bad):
    with assert_rejected(queue, InvalidArgument):
        queue.fail_many(bad)


def test_fail_many_error_names_invalid_item(queue, leases, assert_rejected):
    with assert_rejected(queue, InvalidType) as caught:
        queue.fail_many([(leases[0], "x"), (leases[2], None)])
    assert str(caught.value).startswith("failure 1: error must be a str")


@pytest.mark.parametrize("atomic", [None, 1, "yes"])
def test_atomic_must_be_bool(queue, leases, batch_call, assert_rejected, atomic):
    with assert_rejected(queue, InvalidType):
        batch_call(queue, leases, atomic=atomic)


def test_lease_many_respects_max_bytes(queue):
    queue.enqueue_many(ACME, [JobSpec("x", bytes(n)) for n in (30, 30, 30, 5000, 1)])
    sizes = [
        [job.payload_bytes for job in queue.lease_many(ACME, 9, worker_id="w", max_bytes=bound)]
        for bound in (60, 29, 100, 10**6)
    ]
    assert sizes == [[30, 30], [30], [5000], [1]]  # the first job is leased regardless of its size


def test_job_excluded_by_max_bytes_keeps_its_position(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("x", bytes(10)) for _ in range(6)])
    for _ in range(2):
        leased = queue.lease_many(ACME, 6, worker_id="w", max_bytes=25)
        for lease in leased:
            queue.release(lease)
    order = [queue.lease_next(ACME, worker_id="w").job_id for _ in jobs]
    assert order == [job.job_id for job in jobs]


@pytest.mark.parametrize("bad", [-1, True, 1.5, "1", 2**63])
def test_invalid_max_bytes_is_rejected(queue, assert_rejected, bad):
    with assert_rejected(queue, InvalidArgument):
        queue.lease_many(ACME, 2, worker_id="w", max_bytes=bad)
