"""Job dependencies: blocking, policies for dead dependencies, graphs, retention and races."""

from __future__ import annotations

from functools import partial
from itertools import pairwise
from uuid import UUID

import pytest
from finished_jobs import ACME, OTHER, completed, dead, run_retention

from telha_queue import Unique
from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.errors import InvalidArgument, InvalidTransition, InvalidType, JobAwaited, JobNotFound
from telha_queue.job import Exact, JobSpec, JobState
from tests.selection import scaled
from tests.stats_checks import assert_stats_match

POLICIES = ("hold", "cancel", "proceed")


def finish(queue, job, **options):
    """Lease the job and complete it."""
    lease = queue.lease_next(job.scope, job.kind, worker_id="w")
    assert lease.job_id == job.job_id
    return queue.complete(lease, **options)


def fail_permanently(queue, job):
    """Lease the job and fail it permanently."""
    lease = queue.lease_next(job.scope, job.kind, worker_id="w")
    assert lease.job_id == job.job_id
    return queue.fail(lease, "boom", retryable=False)


def transitions(job):
    return [event.transition for event in job.events]


@pytest.mark.quick
def test_job_is_blocked_until_all_dependencies_complete(queue):
    first, second = queue.enqueue(ACME, "a"), queue.enqueue(ACME, "b")
    join = queue.enqueue(ACME, "join", depends_on=[first, second.job_id, first])
    assert (join.state, join.is_held, join.dependency_policy) == (JobState.PENDING, True, "hold")
    assert join.depends_on == join.waits_for == (first.job_id, second.job_id)
    assert queue.lease_next(ACME, "join", worker_id="w") is None
    finish(queue, second)
    blocked = queue.find(join.job_id)
    assert (blocked.is_held, blocked.waits_for, blocked.depends_on) == (True, (first.job_id,), join.depends_on)
    finish(queue, first)
    unblocked = queue.lease_next(ACME, "join", worker_id="w")
    assert (unblocked.job_id, unblocked.is_held, unblocked.waits_for) == (join.job_id, False, ())
    assert transitions(unblocked) == ["enqueued", "settled", "settled", "leased"]
    assert [event.detail for event in unblocked.events[1:3]] == [
        f"dependency {job.job_id} completed" for job in (second, first)
    ]
    assert_stats_match(queue)
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_empty_depends_on_creates_ordinary_job(queue):
    for depends_on in (None, [], iter(())):
        job = queue.enqueue(ACME, "a", depends_on=depends_on, dependency_policy="cancel")
        assert (job.is_held, job.depends_on, job.waits_for, job.dependency_policy) == (False, (), (), None)


@pytest.mark.quick
def test_completed_dependency_does_not_block(queue):
    done = completed(queue)
    other = completed(queue)
    queue.archive(ACME, [other.job_id])
    job = queue.enqueue(ACME, "join", depends_on=[done, other])
    assert (job.is_held, job.waits_for, job.depends_on) == (False, (), (done.job_id, other.job_id))
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


@pytest.mark.quick
def test_unknown_and_cross_scope_dependencies_raise_not_found(queue, assert_rejected):
    known, foreign = queue.enqueue(ACME, "a"), queue.enqueue(OTHER, "a")
    for bad in (UUID(int=1), foreign.job_id, foreign):
        with assert_rejected(queue, JobNotFound) as error:
            queue.enqueue(ACME, "join", depends_on=[known, bad])
        assert error.value.job_id == getattr(bad, "job_id", bad)
    specs = [JobSpec("a"), JobSpec("join", depends_on=[UUID(int=1)]), JobSpec("b")]
    with assert_rejected(queue, JobNotFound):
        queue.enqueue_many(ACME, specs, atomic=True)
    outcomes = queue.enqueue_many(ACME, specs, atomic=False)
    assert isinstance(outcomes[1], JobNotFound)
    assert [outcomes[n].kind for n in (0, 2)] == ["a", "b"]
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_not_before_still_applies_after_unblocking(queue, clock):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first], delay_secs=60)
    assert join.not_before == clock() + 60_000_000
    finish(queue, first)
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.find(join.job_id).not_before == join.not_before
    clock.advance(secs=60)
    assert queue.lease_next(ACME, worker_id="w").job_id == join.job_id


@pytest.mark.quick
def test_rescheduled_job_stays_blocked(queue, clock):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first], delay_secs=60)
    rescheduled = queue.reschedule(ACME, join.job_id, delay_secs=5, priority=1)
    assert (rescheduled.is_held, rescheduled.not_before, rescheduled.priority) == (True, clock() + 5_000_000, 1)
    assert queue.reschedule(ACME, join.job_id, delay_secs=0).not_before is None
    assert queue.lease_next(ACME, "join", worker_id="w") is None
    finish(queue, first)
    assert queue.lease_next(ACME, "join", worker_id="w").job_id == join.job_id


@pytest.mark.quick
def test_hold_policy_blocks_until_dead_dependency_is_retried_and_completed(queue):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first])
    fail_permanently(queue, first)
    assert queue.find(join.job_id) == join
    queue.retry(ACME, first.job_id)
    assert queue.find(join.job_id).is_held
    finish(queue, first)
    assert queue.lease_next(ACME, worker_id="w").job_id == join.job_id


@pytest.mark.quick
def test_cancel_policy_cascades(queue):
    first = queue.enqueue(ACME, "a")
    chain = [first]
    for _ in range(5):
        chain.append(queue.enqueue(ACME, "next", depends_on=[chain[-1]], dependency_policy="cancel"))
    blocked = queue.enqueue(ACME, "holds", depends_on=[chain[-1]])
    fail_permanently(queue, first)
    for before, job in pairwise(chain):
        cancelled = queue.find(job.job_id)
        assert (cancelled.state, cancelled.dead_reason) == (JobState.DEAD, "dependency")
        assert cancelled.events[-1][1:3] == ("dead", f"dependency {before.job_id} dead")
    assert queue.find(blocked.job_id) == blocked
    assert_stats_match(queue)
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_proceed_policy_unblocks_on_dead_dependency(queue):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first], dependency_policy="proceed")
    fail_permanently(queue, first)
    unblocked = queue.lease_next(ACME, worker_id="w")
    assert unblocked.job_id == join.job_id
    assert unblocked.events[-2][1:3] == ("settled", f"dependency {first.job_id} dead")


@pytest.mark.quick
@pytest.mark.parametrize("is_archived", [False, True])
def test_policy_applies_at_enqueue_if_dependency_is_already_dead(queue, is_archived):
    first = dead(queue)
    if is_archived:
        queue.archive(ACME, [first.job_id])
    blocked, cancelled, ready = (
        queue.enqueue(ACME, "join", depends_on=[first], dependency_policy=policy) for policy in POLICIES
    )
    assert (blocked.state, blocked.is_held, cancelled.state, ready.is_held) == (
        JobState.PENDING,
        True,
        JobState.DEAD,
        False,
    )
    assert (cancelled.is_new, cancelled.dead_reason, transitions(cancelled)) == (
        True,
        "dependency",
        ["enqueued", "dead"],
    )
    assert queue.find(first.job_id).is_archived is is_archived
    assert queue.find(cancelled.job_id) == cancelled
    queue.retry(ACME, first.job_id)
    assert queue.lease_next(ACME, "join", worker_id="w").job_id == ready.job_id
    finish(queue, first)
    assert queue.lease_next(ACME, "join", worker_id="w").job_id == blocked.job_id
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_every_terminal_transition_releases_dependents(make_queue, clock):
    queue = make_queue(max_attempts=1, lease_ttl_secs=10)
    operations = {
        "complete_many": lambda job: queue.complete_many([job]),
        "complete_and_lease": queue.complete_and_lease,
        "fail": lambda job: queue.fail(job, "boom"),
        "fail_many": lambda job: queue.fail_many([(job, "boom")]),
        "cancel": lambda job: queue.cancel(ACME, job.job_id),
        "reap": lambda job: (clock.advance(secs=11), queue.reap_expired()),
        "release": lambda job: queue.release(job, delay_secs=9000),
    }
    for name, operation in operations.items():
        first = queue.enqueue(ACME, name, expires_secs=8000)
        join = queue.enqueue(ACME, "join", depends_on=[first], dependency_policy="proceed")
        lease = queue.lease_next(ACME, name, worker_id="w")
        operation(lease)
        assert not queue.find(join.job_id).is_held, name
        queue.cancel(ACME, join.job_id)
    first = queue.enqueue(ACME, "expires", expires_secs=1)
    join = queue.enqueue(ACME, "join", depends_on=[first], dependency_policy="proceed")
    clock.advance(secs=2)
    queue.reap_expired()
    assert not queue.find(join.job_id).is_held


@pytest.mark.quick
def test_late_completion_releases_dependents(queue, clock):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first])
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance(secs=301)
    queue.reap_expired()
    assert queue.find(join.job_id).is_held
    queue.complete(lease, late="accept_if_unclaimed")
    assert not queue.find(join.job_id).is_held


@pytest.mark.quick
def test_complete_and_lease_can_return_released_dependent(queue):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first])
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.complete_and_lease(lease).job_id == join.job_id


@pytest.mark.quick
def test_blocked_job_can_expire_or_be_cancelled(queue, clock):
    first = queue.enqueue(ACME, "a")
    late = queue.enqueue(ACME, "join", depends_on=[first], expires_secs=5)
    cancelled = queue.enqueue(ACME, "join", depends_on=[first], delay_secs=7)
    assert queue.cancel(ACME, cancelled.job_id).not_before == clock() + 7_000_000
    clock.advance(secs=6)
    assert queue.reap_expired().expired == 1
    assert queue.find(late.job_id).dead_reason == "expired"
    finish(queue, first)
    assert queue.counts(ACME)[JobState.PENDING] == 0
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_retried_dependent_waits_for_incomplete_dependencies(queue):
    jobs = [queue.enqueue(ACME, kind) for kind in "abc"]
    join = queue.enqueue(ACME, "join", depends_on=jobs, dependency_policy="cancel")
    fail_permanently(queue, jobs[1])
    finish(queue, jobs[0])
    retried = queue.retry(ACME, join.job_id)
    assert (retried.is_held, retried.waits_for) == (True, (jobs[1].job_id, jobs[2].job_id))
    assert transitions(retried) == ["enqueued", "dead", "retried"]
    queue.retry(ACME, jobs[1].job_id)
    finish(queue, jobs[1])
    finish(queue, jobs[2])
    assert queue.lease_next(ACME, worker_id="w").job_id == join.job_id
    with pytest.raises(InvalidTransition):
        queue.retry(ACME, join.job_id)


# Graphs, listing dependents and retention


def lease_all(queue):
    """Lease every ready job."""
    return queue.lease_many(ACME, 1000, worker_id="w")


@pytest.mark.quick
def test_graph_is_enqueued_atomically(queue):
    split = JobSpec("split")
    pages = [JobSpec("page", bytes([n]), depends_on=[split]) for n in range(3)]
    jobs = queue.enqueue_many(ACME, [split, *pages, JobSpec("join", depends_on=[*pages, split])], atomic=True)
    assert [job.is_held for job in jobs] == [False, True, True, True, True]
    assert jobs[4].waits_for == tuple(job.job_id for job in (*jobs[1:4], jobs[0]))
    for kinds in (["split"], ["page"] * 3, ["join"], []):
        leased = lease_all(queue)
        assert [job.kind for job in leased] == kinds
        queue.complete_many(leased)
    assert_stats_match(queue)
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_dependency_on_repeated_spec_covers_all_its_jobs(queue):
    pages = [JobSpec("page")] * 3
    jobs = queue.enqueue_many(ACME, [*pages, JobSpec("join", depends_on=pages)], atomic=True)
    assert jobs[3].depends_on == tuple(job.job_id for job in jobs[:3])


@pytest.mark.quick
def test_transactions_and_chains_accept_graphs(queue):
    queue.enqueue(ACME, "first")
    first = JobSpec("a", idempotency_key="one")
    [lease] = lease_all(queue)
    queue.complete(lease, then=[first, JobSpec("join", depends_on=[first, lease])])
    with queue.transaction() as tx:
        tx.enqueue(OTHER, "x")
        for _ in range(2):
            again = JobSpec("a", idempotency_key="one")
            tx.enqueue_many(ACME, [JobSpec("more"), again, JobSpec("join", depends_on=[again])])
    a = queue.enqueue(ACME, "a", idempotency_key="one")
    joins = queue.list(ACME, kinds="join")
    assert [job.waits_for for job in joins] == [(a.job_id,)] * 3
    assert queue.dependents(ACME, a.job_id) == joins


@pytest.mark.quick
def test_transaction_can_complete_dependency_of_new_job(queue):
    queue.enqueue(ACME, "a")
    [lease] = lease_all(queue)
    with queue.transaction() as tx:
        tx.enqueue(ACME, "join", depends_on=[lease])
        tx.complete(lease)
    assert not tx.jobs[0].is_held


@pytest.mark.quick
def test_self_and_forward_dependencies_are_rejected(queue, assert_rejected):
    later = JobSpec("later")
    cyclic = []
    cyclic.append(JobSpec("a", depends_on=cyclic))
    for jobs in ([JobSpec("a", depends_on=[later]), later], cyclic):
        with assert_rejected(queue, InvalidArgument) as error:
            queue.enqueue_many(ACME, jobs, atomic=True)
        assert "cycle" in str(error.value)
    with assert_rejected(queue, InvalidArgument, case="not in the call"):
        queue.enqueue_many(ACME, [JobSpec("a", depends_on=[later])], atomic=True)
    with assert_rejected(queue, InvalidArgument, case="single enqueue"):
        queue.enqueue(ACME, "a", depends_on=[later])
    stored, rejection = queue.enqueue_many(ACME, [later, JobSpec("a", depends_on=[later])], atomic=False)
    assert stored.is_new
    assert isinstance(rejection, InvalidArgument)


@pytest.mark.quick
def test_deduplicated_job_keeps_original_dependencies(queue, assert_rejected):
    first, second = queue.enqueue(ACME, "a"), queue.enqueue(ACME, "b")
    join = queue.enqueue(ACME, "join", depends_on=[first], idempotency_key="k", unique=Unique("u"))
    assert queue.enqueue(ACME, "join", depends_on=[second], idempotency_key="k") == join
    assert queue.enqueue(ACME, "join", depends_on=[join], unique=Unique("u")) == join
    coalesced = queue.enqueue(ACME, "join", b"new", depends_on=[second], unique=Unique("u", on_conflict="coalesce"))
    assert (coalesced.depends_on, coalesced.payload) == ((first.job_id,), b"new")
    assert queue.dependents(ACME, second.job_id) == []


@pytest.mark.quick
def test_idempotent_enqueue_succeeds_after_dependency_is_purged(queue):
    done = completed(queue)
    job = queue.enqueue(ACME, "join", depends_on=[done], idempotency_key="k")
    queue.purge(ACME, [done.job_id])
    assert queue.enqueue(ACME, "join", depends_on=[done], idempotency_key="k") == job


@pytest.mark.quick
def test_dependents_are_paginated(queue):
    first = queue.enqueue(ACME, "a")
    joins = queue.enqueue_many(ACME, [JobSpec("join", priority=9 - n, depends_on=[first]) for n in range(5)])
    assert queue.dependents(ACME, first.job_id) == joins
    assert queue.dependents(ACME, first.job_id, limit=2) == joins[:2]
    assert queue.dependents(ACME, first.job_id, limit=2, after=joins[1]) == joins[2:4]
    assert queue.dependents(ACME, first.job_id, limit=2, after=joins[1].key) == joins[2:4]
    assert queue.dependents(ACME, first.job_id, after=joins[4]) == []
    assert queue.dependents(ACME, joins[0].job_id) == []
    for scope, job_id in ((OTHER, first.job_id), (ACME, dead(queue, OTHER).job_id)):
        with pytest.raises(JobNotFound):
            queue.dependents(scope, job_id)
    with pytest.raises(InvalidType):
        queue.dependents(ACME, first.job_id, after=joins[0].job_id)
    queue.cancel(ACME, joins[0].job_id)
    queue.archive(ACME, [joins[0].job_id])
    assert [job.job_id for job in queue.dependents(ACME, first.job_id)] == [job.job_id for job in joins]
    queue.purge(ACME, [joins[0].job_id])
    assert queue.dependents(ACME, first.job_id) == joins[1:]
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_awaited_dead_job_is_not_purged(make_queue, clock):
    queue = make_queue(archive_after_secs=5, purge_after_secs=10)
    failed = dead(queue)
    join = queue.enqueue(ACME, "join", depends_on=[failed])
    clock.advance(secs=6)
    assert run_retention(queue) == (1, 0)
    clock.advance(secs=6)
    assert run_retention(queue) == (0, 0)
    [outcome] = queue.purge(ACME, [failed.job_id])
    assert (type(outcome), outcome.job_id) == (JobAwaited, failed.job_id)
    queue.cancel(ACME, join.job_id)
    assert run_retention(queue) == (0, 1)
    retried = queue.retry(ACME, join.job_id)
    assert (retried.is_held, retried.depends_on) == (False, (failed.job_id,))
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_operate_many_retries_job_that_gained_dependents_since_listing(queue):
    listed = dead(queue)
    join = queue.enqueue(ACME, "join", depends_on=[listed])
    assert [job.job_id for job in queue.operate_many("retry", [listed])] == [listed.job_id]
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert queue.lease_next(ACME, worker_id="w").job_id == join.job_id


@pytest.mark.quick
def test_dependencies_survive_archive_and_restart(queue, reopen):
    failed, done = dead(queue), completed(queue)
    join = queue.enqueue(ACME, "join", depends_on=[failed, done])
    queue.archive(ACME, [failed.job_id, done.job_id])
    queue = reopen(queue)
    assert queue.find(join.job_id) == join
    assert lease_all(queue) == []
    queue.retry(ACME, failed.job_id)
    queue.complete_many(lease_all(queue))
    assert [job.job_id for job in lease_all(queue)] == [join.job_id]
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_blocked_job_is_pending_but_never_due(queue, engine, clock):
    first = queue.enqueue(ACME, "a")
    queue.enqueue(ACME, "join", depends_on=[first], delay_secs=1)
    queue.lease_next(ACME, "a", worker_id="w")
    assert queue.counts(ACME)[JobState.PENDING] == 1
    assert queue.oldest_ready(ACME) is None
    assert engine.next_due_us(ACME.key, None, clock()) is None


@pytest.mark.quick
def test_completing_last_dependency_wakes_waiter(queue, run_concurrently):
    first = queue.enqueue(ACME, "a")
    join = queue.enqueue(ACME, "join", depends_on=[first])
    lease = queue.lease_next(ACME, "a", worker_id="w")
    leased, _ = run_concurrently(
        lambda: queue.lease_next(ACME, "join", worker_id="v", wait_secs=20), lambda: queue.complete(lease)
    )
    assert leased.job_id == join.job_id


@pytest.mark.quick
def test_unblocked_job_respects_pause(queue):
    first = queue.enqueue(ACME, "a")
    queue.enqueue(ACME, "join", depends_on=[first])
    queue.pause(ACME, "join")
    queue.complete_many(lease_all(queue))
    assert lease_all(queue) == []
    queue.resume(ACME, "join")
    assert [job.kind for job in lease_all(queue)] == ["join"]


def test_large_fan_out_and_fan_in(queue):
    split, pages = JobSpec("split"), [JobSpec("page")] * 998
    queue.enqueue_many(ACME, [split, *pages, JobSpec("join", depends_on=pages)], atomic=True)
    [first] = queue.lease_many(ACME, 1, "split", worker_id="w")
    wide = queue.enqueue_many(ACME, [JobSpec("wide", depends_on=[first])] * 1000, atomic=True)
    queue.enqueue_many(ACME, [JobSpec("wide", depends_on=[first], dependency_policy="cancel")] * 500)
    assert all(job.is_held for job in wide)
    queue.complete(first)
    assert not any(job.is_held for job in queue.list(ACME, kinds="wide", limit=1000))
    queue.complete_many(queue.lease_many(ACME, 998, "page", worker_id="w"))
    assert queue.lease_next(ACME, Exact("join"), worker_id="w").kind == "join"
    with pytest.raises(InvalidArgument):
        queue.enqueue(ACME, "a", depends_on=[first] * 1001)


@pytest.mark.quick
def test_concurrent_complete_enqueue_and_retry_release_all_dependents(queue, run_concurrently):
    for _ in range(15):
        _race(queue, run_concurrently)
    assert queue.fsck().found == {}
    assert_stats_match(queue)


def _race(queue, run_concurrently):
    queue.enqueue_many(ACME, [JobSpec("a")] * 3)
    leases = lease_all(queue)
    early = queue.enqueue(ACME, "join", depends_on=leases)
    queue.cancel(ACME, early.job_id)
    *_, late, _ = run_concurrently(
        *[lambda lease=lease: queue.complete(lease) for lease in leases],
        lambda: queue.enqueue(ACME, "join", depends_on=leases),
        lambda: queue.retry(ACME, early.job_id),
    )
    unblocked = lease_all(queue)
    assert {job.job_id for job in unblocked} == {early.job_id, late.job_id}
    queue.complete_many(unblocked)


# Races with retry and purge


RACE_ROUNDS = scaled(30)


@pytest.mark.quick
def test_retry_racing_purge_never_blocks_on_missing_dependency(queue, run_concurrently):
    for _ in range(RACE_ROUNDS):
        root = dead(queue)
        join = queue.enqueue(ACME, "join", depends_on=[root])
        queue.cancel(ACME, join.job_id)
        [purged], _ = run_concurrently(
            partial(queue.purge, ACME, [root.job_id]), partial(queue.retry, ACME, join.job_id)
        )
        is_retained = isinstance(purged, JobAwaited)
        assert queue.find(join.job_id).is_held == is_retained
        if not is_retained:
            with pytest.raises(JobNotFound):
                queue.find(root.job_id)
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_reschedule_racing_purge_keeps_dependency_protected(queue, run_concurrently):
    root = dead(queue)
    join = queue.enqueue(ACME, "join", depends_on=[root])
    for priority in range(RACE_ROUNDS):
        [purged], _ = run_concurrently(
            partial(queue.purge, ACME, [root.job_id]),
            partial(queue.reschedule, ACME, join.job_id, priority=priority),
        )
        assert isinstance(purged, JobAwaited)
    assert queue.find(join.job_id).waits_for == (root.job_id,)


def test_retry_racing_cancel_cascade_keeps_survivors_blocked(queue, run_concurrently):
    def retry(job_id):
        while True:
            try:
                return queue.retry(ACME, job_id)
            except InvalidTransition:
                continue

    for _ in range(RACE_ROUNDS):
        queue.enqueue(ACME, "root")
        root = queue.lease_next(ACME, "root", worker_id="w")
        joins = [queue.enqueue(ACME, "join", depends_on=[root], dependency_policy="cancel") for _ in range(5)]
        run_concurrently(partial(queue.fail, root, "boom", retryable=False), partial(retry, root.job_id))
        found = [queue.find(job.job_id) for job in joins]
        assert all(job.is_held or job.dead_reason == "dependency" for job in found)
        queue.complete(queue.lease_next(ACME, "root", worker_id="w"))
        alive = {job.job_id for job in found if job.state == JobState.PENDING}
        assert {job.job_id for job in queue.lease_many(ACME, 10, "join", worker_id="w")} == alive


@pytest.mark.quick
def test_blocked_job_is_not_leased_at_max_timestamp(queue, clock):
    root = queue.enqueue(ACME, "root")
    join = queue.enqueue(ACME, "join", depends_on=[root])
    clock.set_us(MAX_TIME_US)
    assert queue.lease_next(ACME, "join", worker_id="w") is None
    assert queue.lease_next(ACME, worker_id="w").job_id == root.job_id
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.find(join.job_id).is_held
