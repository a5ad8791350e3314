"""A `waiting` limit bounds the pending jobs of each key by rejecting new jobs."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, names

from telha_queue import JobSpec, JobState, Unique
from telha_queue.errors import BacklogFull

pytestmark = pytest.mark.quick


def test_full_backlog_rejects_only_its_own_key(queue, assert_rejected):
    add(queue, "a", delay_secs=5)
    queue.set_limit("backlog", by="scope", waiting=2)
    add(queue, "b")
    with assert_rejected(queue, BacklogFull) as caught:
        queue.enqueue(ACME, "sync", idempotency_key="k")
    assert (caught.value.limit, caught.value.waiting) == ("backlog", 2)
    add(queue, "c d", GLOBEX)
    lease_all(queue, ACME)
    assert queue.enqueue(ACME, "sync", idempotency_key="k").is_new


@pytest.mark.parametrize("group", [None, "g"])
def test_batch_is_rejected_per_job_unless_atomic(queue, assert_rejected, group):
    queue.set_limit("backlog", by="kind", waiting=2)
    specs = [JobSpec(kind, group=group) for kind in "aaab"]
    with assert_rejected(queue, BacklogFull):
        queue.enqueue_many(ACME, specs, atomic=True)
    assert [isinstance(item, BacklogFull) for item in queue.enqueue_many(ACME, specs, atomic=False)] == [
        False,
        False,
        True,
        False,
    ]


def test_calls_that_add_no_pending_job_are_accepted(queue):
    queue.set_limit("backlog", waiting=1)
    dead = queue.cancel(ACME, queue.enqueue(ACME, "sync").job_id)
    add(queue, "a", idempotency_key="k", unique=Unique("u"))
    add(queue, "a", idempotency_key="k")
    add(queue, "dies", depends_on=[dead], dependency_policy="cancel")
    for on_conflict in ("return", "coalesce", "replace"):
        add(queue, on_conflict, unique=Unique("u", on_conflict=on_conflict))
    assert names(lease_all(queue)) == "replace"


def test_rejected_replacement_cancels_nothing(queue, rows):
    queue.set_limit("backlog", by="group", waiting=1)
    add(queue, "a", group="g", unique=Unique("u"))
    add(queue, "b", group="h")
    before = rows(queue)
    (outcome,) = queue.enqueue_many(
        ACME, [JobSpec("sync", group="h", unique=Unique("u", on_conflict="replace"))], atomic=False
    )
    assert isinstance(outcome, BacklogFull)
    assert rows(queue) == before


def test_existing_jobs_may_exceed_the_backlog(queue):
    add(queue, "a b c")
    first, second, third = lease_all(queue)
    queue.set_limit("backlog", waiting=1)
    add(queue, "d")
    queue.release(first)
    queue.fail(second, "boom")
    queue.retry(ACME, queue.cancel(ACME, third.job_id).job_id)
    assert queue.counts()[JobState.PENDING] == 4


def test_transaction_counts_its_updates_first(queue, assert_rejected):
    queue.set_limit("backlog", waiting=1)
    add(queue, "a")
    (lease,) = lease_all(queue)
    (pending,) = add(queue, "b")
    with assert_rejected(queue, BacklogFull):
        queue.enqueue_chained(lease, [JobSpec("sync")])
    with queue.transaction() as tx:
        tx.enqueue(GLOBEX, "sync", b"c")
        tx.cancel(ACME, pending.job_id)
    assert names(lease_all(queue)) == "c"


def test_concurrent_producers_fill_the_backlog_exactly(queue, run_concurrently, reopen):
    queue.set_limit("backlog", waiting=25)
    run_concurrently(*[lambda: [queue.enqueue_many(ACME, [JobSpec("sync")] * 2, atomic=False) for _ in range(5)]] * 4)
    assert queue.counts()[JobState.PENDING] == 25
    with pytest.raises(BacklogFull):
        reopen(queue).enqueue(ACME, "sync")
