"""Transactions: job operations and application data in one atomic write, with leases validated at commit."""

from __future__ import annotations

from functools import partial
from uuid import UUID

import pytest

from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound, LeaseConflict, PayloadTooLarge
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope
from tests.selection import scaled

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")


def lease_new_jobs(queue, n=1, **options):
    queue.enqueue_many(ACME, [JobSpec("embed")] * n)
    return queue.lease_many(ACME, n, worker_id="w", **options)


def test_transaction_commits_data_completion_and_successors(queue, clock):
    [lease] = lease_new_jobs(queue)
    clock.advance(secs=1)
    with queue.transaction() as tx:
        tx.put("vectors", b"doc-7", b"\1\2\3")
        tx.complete(lease)
        tx.enqueue(ACME, "index", b"doc-7", priority=3)
        tx.enqueue(OTHER, "report", delay_secs=5)
    done, index, report = tx.jobs
    assert (done.job_id, done.state) == (lease.job_id, JobState.COMPLETED)
    assert (index.kind, index.payload, index.priority, index.scope) == ("index", b"doc-7", 3, ACME)
    assert (report.scope, report.scope.name, report.not_before) == (OTHER, "other", clock() + 5_000_000)
    assert [queue.find(job.job_id) for job in tx.jobs] == tx.jobs
    assert queue.data("vectors").get(b"doc-7") == b"\1\2\3"
    assert [scope.name for scope in queue.scopes()] == sorted(["acme", "other"], key=lambda name: Scope.named(name).key)
    assert queue.lease_next(ACME, worker_id="w").job_id == index.job_id


def test_stale_lease_aborts_transaction(queue, assert_rejected):
    active, lost = lease_new_jobs(queue, 2)
    queue.release(lost, delay_secs=60)
    with assert_rejected(queue, LeaseConflict) as conflict, queue.transaction() as tx:
        tx.complete(active)
        tx.put("vectors", b"k", b"v")
        tx.fail(lost, "too late")
        tx.enqueue(ACME, "next", idempotency_key="k")
    assert conflict.value.job_id == lost.job_id
    assert queue.data("vectors").get(b"k") is None
    assert queue.enqueue(ACME, "free", idempotency_key="k").kind == "free"
    assert queue.complete(active).state == JobState.COMPLETED
    with pytest.raises(InvalidArgument, match="not committed"):
        _ = tx.jobs


def test_transaction_raises_same_errors_as_direct_calls(queue, assert_rejected):
    [lease] = lease_new_jobs(queue)
    pending = queue.enqueue(ACME, "pending")
    for scope, job_id in ((ACME, pending.job_id), (OTHER, pending.job_id), (ACME, UUID(int=1))):
        with assert_rejected(queue, InvalidTransition, JobNotFound) as direct:
            queue.retry(scope, job_id)
        with assert_rejected(queue, InvalidTransition, JobNotFound) as in_tx, queue.transaction() as tx:
            tx.complete(lease)
            tx.retry(scope, job_id)
        assert (type(in_tx.value), str(in_tx.value)) == (type(direct.value), str(direct.value))


def test_operations_on_one_job_apply_in_order(queue):
    [lease] = lease_new_jobs(queue)
    with queue.transaction() as tx:
        tx.checkpoint(lease, b"page 7")
        tx.fail(lease, "hopeless", retryable=False)
        tx.retry(ACME, lease.job_id)
    assert [job.state for job in tx.jobs] == [JobState.LEASED, JobState.DEAD, JobState.PENDING]
    assert tx.jobs[0].continuation == b"page 7"
    assert queue.get(ACME, lease.job_id) == tx.jobs[2]
    assert queue.lease_next(ACME, worker_id="v").lease_generation == 2


def test_lease_released_in_transaction_is_stale_for_later_operations(queue, assert_rejected):
    [lease] = lease_new_jobs(queue)
    with assert_rejected(queue, LeaseConflict), queue.transaction() as tx:
        tx.release(lease)
        tx.complete(lease)
    assert queue.get(ACME, lease.job_id) == lease


def test_exception_rolls_back_transaction(queue, assert_rejected):
    [lease] = lease_new_jobs(queue)
    with assert_rejected(queue, ZeroDivisionError), queue.transaction() as tx:
        tx.complete(lease)
        tx.put("vectors", b"k", b"v")
        _ = 1 / 0
    assert queue.data("vectors").scan() == []


def test_duplicate_key_in_transaction_returns_final_job_state(queue):
    first = queue.enqueue(ACME, "embed", idempotency_key="k")
    lease = queue.lease_next(ACME, worker_id="w")
    with queue.transaction() as tx:
        tx.enqueue(ACME, "embed", idempotency_key="k")
        tx.enqueue(ACME, "new", idempotency_key="n")
        tx.enqueue(ACME, "new", idempotency_key="n")
        tx.enqueue(OTHER, "elsewhere", idempotency_key="k")
        tx.complete(lease)
    again, new, same, elsewhere, done = tx.jobs
    assert again == done == queue.get(ACME, first.job_id)
    assert new == same
    assert elsewhere.kind == "elsewhere"
    assert sum(queue.counts().values()) == 3


def test_empty_transaction_is_noop(queue):
    with queue.transaction() as tx:
        pass
    assert tx.jobs == []
    assert sum(queue.counts().values()) == 0


def test_transaction_is_single_use_and_requires_with_block(queue):
    tx = queue.transaction()
    with pytest.raises(InvalidArgument, match="inside"):
        tx.enqueue(ACME, "x")
    with tx:
        tx.enqueue(ACME, "x")
        with pytest.raises(InvalidArgument, match="once"), tx:
            pass
    for late in (lambda: tx.put("f", b"k", b"v"), lambda: tx.delete("f", b"k"), lambda: tx.enqueue(ACME, "y")):
        with pytest.raises(InvalidArgument, match="inside"):
            late()
    with pytest.raises(InvalidArgument, match="once"), tx:
        pass
    assert sum(queue.counts().values()) == 1


def test_transaction_limits(make_queue):
    queue = make_queue(max_payload_bytes=10 << 20)
    with queue.transaction() as tx:
        tx.enqueue_many(ACME, [JobSpec("x")] * 999)
        tx.enqueue(ACME, "x")
        with pytest.raises(InvalidArgument, match="1000 job operations"):
            tx.retry(ACME, UUID(int=1))
        for n in range(1000):
            tx.put("f", n.to_bytes(2), b"")
        with pytest.raises(InvalidArgument, match="1000 rows"):
            tx.delete("f", b"k")
    assert len(tx.jobs) == 1000
    with queue.transaction() as tx:
        tx.put("f", b"k", bytes(10 << 20))
        with pytest.raises(PayloadTooLarge, match="the transaction"):
            tx.enqueue(ACME, "x", bytes(7 << 20))
    assert len(queue.data("f").get(b"k")) == 10 << 20


@pytest.mark.parametrize(
    "invalid_call",
    [
        lambda tx, lease: tx.complete("lease"),
        lambda tx, lease: tx.complete(lease, late="maybe"),
        lambda tx, lease: tx.fail(lease, 7),
        lambda tx, lease: tx.release(lease, delay_secs=-1),
        lambda tx, lease: tx.checkpoint(lease, "text"),
        lambda tx, lease: tx.enqueue(ACME, ""),
        lambda tx, lease: tx.enqueue("acme", "x"),
        lambda tx, lease: tx.enqueue_many(ACME, [JobSpec("x"), JobSpec("")]),
        lambda tx, lease: tx.put("", b"k", b"v"),
        lambda tx, lease: tx.put("f", b"", b"v"),
        lambda tx, lease: tx.put("f", b"k" * 1025, b"v"),
        lambda tx, lease: tx.put("f", b"k", None),
        lambda tx, lease: tx.put("f" * 65, b"k", b"v"),
        lambda tx, lease: tx.delete("f", "k"),
        lambda tx, lease: tx.retry(ACME, "id"),
    ],
)
def test_invalid_argument_raises_immediately_without_aborting_transaction(queue, invalid_call):
    [lease] = lease_new_jobs(queue)
    with queue.transaction() as tx:
        with pytest.raises(InvalidArgument):
            invalid_call(tx, lease)
        tx.complete(lease)
    assert [job.state for job in tx.jobs] == [JobState.COMPLETED]


def test_conflicting_transactions_have_one_winner(queue, run_concurrently):
    def finish(lease, n, name):
        try:
            with queue.transaction() as tx:
                tx.complete(lease)
                tx.enqueue(ACME, f"after:{name}", priority=255)
                tx.put("winner", n.to_bytes(2), name)
        except LeaseConflict:
            return None
        return name

    for n in range(30):
        [lease] = lease_new_jobs(queue)
        winners = list(filter(None, run_concurrently(partial(finish, lease, n, b"a"), partial(finish, lease, n, b"b"))))
        assert queue.data("winner").get(n.to_bytes(2)) == winners[0]
        assert len(winners) == 1
    assert queue.counts()[JobState.PENDING] == queue.counts()[JobState.COMPLETED] == 30


def test_transactions_with_opposite_lock_order_do_not_deadlock(queue, run_concurrently):
    first, second = (queue.enqueue(ACME, "x", idempotency_key=key) for key in "ab")
    leases = {lease.job_id: lease for lease in queue.lease_many(ACME, 2, worker_id="w")}

    def work(job, other_key):
        for _ in range(scaled(200)):
            with queue.transaction() as tx:
                tx.checkpoint(leases[job.job_id], b"here")
                tx.enqueue(ACME, "x", idempotency_key=other_key)
        return tx.jobs[1].job_id

    found = run_concurrently(partial(work, first, "b"), partial(work, second, "a"))
    assert found == [second.job_id, first.job_id]


@pytest.mark.parametrize("size", [0, 1, 4096, 4097])
def test_result_is_atomic_with_completion(queue, assert_rejected, size):
    lease, lost = lease_new_jobs(queue, 2)
    queue.cancel(ACME, lost.job_id)
    with assert_rejected(queue, LeaseConflict), queue.transaction() as tx:
        tx.complete(lease, result=bytes(size))
        tx.complete(lost)
    with queue.transaction() as tx:
        tx.complete(lease, result=bytes(size))
    assert tx.jobs[0].result == queue.get(ACME, lease.job_id).result == bytes(size)
    assert queue.fsck().is_clean


def test_cancel_and_replacement_commit_together(queue):
    [lease] = lease_new_jobs(queue)
    with queue.transaction() as tx:
        tx.cancel(ACME, lease.job_id, "a typo")
        tx.enqueue(ACME, "embed", b"right")
    assert [job.state for job in tx.jobs] == [JobState.DEAD, JobState.PENDING]
    assert tx.jobs[0].events[-1].detail == "a typo"
    with pytest.raises(LeaseConflict):
        queue.complete(lease)


def test_rejected_call_does_not_count_toward_transaction_size(queue):
    [lease] = lease_new_jobs(queue)
    with queue.transaction() as tx:
        for _ in range(20):
            with pytest.raises(InvalidArgument):
                tx.complete("no lease", result=bytes(1 << 20))
        tx.complete(lease, result=bytes(1 << 20))
    assert tx.jobs[0].result_bytes == 1 << 20


def test_durations_count_from_the_commit(queue, clock):
    with queue.transaction() as tx:
        tx.enqueue(ACME, "embed", delay_secs=60, expires_secs=90)
        clock.advance(secs=100)
    [job] = tx.jobs
    assert (job.not_before, job.expires_at) == (clock() + 60_000_000, clock() + 90_000_000)
