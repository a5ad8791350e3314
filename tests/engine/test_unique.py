"""Unique keys: lifetimes and conflict policies in single enqueues, batches, transactions and retries."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from itertools import product

import pytest

from telha_queue import Unique
from telha_queue.bulk import JobFilter
from telha_queue.errors import InvalidArgument, InvalidTransition, InvalidType, LeaseConflict, UniqueConflict
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

ACME = Scope.named("acme")
OTHER = Scope.named("other")
LARGE = b"p" * 5000


def enqueue_unique(queue, until="done", on_conflict="return", payload=b"", **options):
    return queue.enqueue(ACME, "embed", payload, unique=Unique("doc 5", until, on_conflict), **options)


def lease(queue):
    return queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_duplicate_unique_key_returns_holder(queue, rows):
    job = enqueue_unique(queue, payload=b"first")
    before = rows(queue)
    again = enqueue_unique(queue, payload=b"second")
    assert (job.is_new, again.is_new) == (True, False)
    assert again == job
    assert rows(queue) == before
    assert (job.unique_key, job.unique_until) == ("doc 5", 2)


@pytest.mark.quick
def test_different_key_or_scope_does_not_conflict(queue):
    jobs = [
        enqueue_unique(queue),
        queue.enqueue(OTHER, "embed", unique=Unique("doc 5")),
        queue.enqueue(ACME, "embed", unique=Unique("doc 6")),
        queue.enqueue(ACME, "embed", idempotency_key="doc 5"),
        queue.enqueue(ACME, "embed"),
    ]
    assert all(job.is_new for job in jobs)


@pytest.mark.quick
def test_until_done_holds_key_while_pending_or_leased(queue):
    job = enqueue_unique(queue)
    leased = lease(queue)
    assert enqueue_unique(queue) == leased
    queue.release(leased)
    assert enqueue_unique(queue).job_id == job.job_id
    queue.complete(lease(queue))
    assert enqueue_unique(queue).is_new


@pytest.mark.quick
def test_until_done_frees_key_when_job_is_dead(queue):
    job = enqueue_unique(queue)
    queue.cancel(ACME, job.job_id)
    assert enqueue_unique(queue).is_new


@pytest.mark.quick
def test_until_leased_frees_key_on_lease(queue):
    first = enqueue_unique(queue, "leased")
    leased = lease(queue)
    second = queue.enqueue(ACME, "embed", unique=Unique.one_waiting("doc 5"))
    assert second.is_new
    assert queue.enqueue(ACME, "embed", unique=Unique.one_waiting("doc 5")) == second
    assert queue.complete(leased).job_id == first.job_id
    assert lease(queue).job_id == second.job_id


@pytest.mark.quick
def test_timed_key_is_held_regardless_of_job_state(queue, clock):
    job = enqueue_unique(queue, 60)
    assert job.unique_until == clock() + 60_000_000
    done = queue.complete(lease(queue))
    clock.advance(secs=59.999999)
    assert enqueue_unique(queue, 1) == done
    clock.advance_us(1)
    assert enqueue_unique(queue, 60).is_new


@pytest.mark.quick
def test_holder_determines_key_lifetime(queue):
    enqueue_unique(queue, "done")
    lease(queue)
    assert not enqueue_unique(queue, "leased").is_new


@pytest.mark.quick
@pytest.mark.parametrize("until", ["leased", "done", 1e6])
def test_job_never_conflicts_with_itself(make_queue, clock, until):
    queue = make_queue(max_attempts=3)
    job = enqueue_unique(queue, until, "raise")
    queue.fail(lease(queue), "error", delay_secs=0)
    lease(queue)
    clock.advance(secs=301)
    assert queue.reap_expired().reclaimed == 1
    clock.advance(secs=3600)
    dead = queue.fail(lease(queue), "error")
    assert dead.state == JobState.DEAD
    retried = queue.retry(ACME, job.job_id)
    assert (retried.state, retried.unique_key) == (JobState.PENDING, "doc 5")
    with pytest.raises(UniqueConflict):
        enqueue_unique(queue, until, "raise")
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_requeued_job_does_not_displace_new_holder(queue):
    enqueue_unique(queue, "leased")
    leased = lease(queue)
    second = enqueue_unique(queue, "leased")
    queue.fail(leased, "error", delay_secs=0)
    assert queue.counts(ACME)[JobState.PENDING] == 2
    assert enqueue_unique(queue, "leased") == second
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_unique_conflict_identifies_holder(queue, assert_rejected):
    job = enqueue_unique(queue)
    with assert_rejected(queue, UniqueConflict) as conflict:
        enqueue_unique(queue, on_conflict="raise")
    assert (conflict.value.job_id, conflict.value.state) == (job.job_id, JobState.PENDING)
    lease(queue)
    with assert_rejected(queue, UniqueConflict, case="leased") as conflict:
        enqueue_unique(queue, on_conflict="raise")
    assert conflict.value.state == JobState.LEASED


@pytest.mark.quick
def test_replace_cancels_holder(queue):
    job = enqueue_unique(queue, payload=b"first")
    new = enqueue_unique(queue, on_conflict="replace", payload=b"second")
    old = queue.get(ACME, job.job_id)
    assert new.is_new
    assert (old.state, old.dead_reason) == (JobState.DEAD, "cancelled")
    assert old.events[-1][1:3] == ("cancelled", f"replaced by {new.job_id}")
    assert lease(queue).job_id == new.job_id
    assert lease(queue) is None


@pytest.mark.quick
def test_replace_invalidates_lease(queue):
    enqueue_unique(queue)
    leased = lease(queue)
    new = enqueue_unique(queue, on_conflict="replace")
    with pytest.raises(LeaseConflict):
        queue.complete(leased)
    assert lease(queue).job_id == new.job_id
    assert queue.reap_expired()[:2] == (0, 0)


@pytest.mark.quick
def test_replace_leaves_finished_holder_unchanged(queue):
    enqueue_unique(queue, 60)
    done = queue.complete(lease(queue))
    new = enqueue_unique(queue, 60, "replace")
    assert new.is_new
    assert queue.get(ACME, done.job_id) == done
    assert enqueue_unique(queue, 60) == new


@pytest.mark.quick
def test_coalesce_updates_payload_and_headers(queue):
    for before, after in product((b"", b"first", LARGE), (b"", b"second", LARGE[1:])):
        job = enqueue_unique(queue, payload=before, priority=7, delay_secs=5, headers={"a": "1"}, max_attempts=2)
        coalesced = enqueue_unique(queue, on_conflict="coalesce", payload=after, priority=9, headers={"b": "2"})
        assert not coalesced.is_new
        assert (coalesced.job_id, coalesced.priority, coalesced.not_before) == (job.job_id, 7, job.not_before)
        assert (coalesced.payload, coalesced.payload_bytes, dict(coalesced.headers)) == (after, len(after), {"b": "2"})
        assert [event.transition for event in coalesced.events] == ["enqueued", "coalesced"]
        assert queue.list(state=JobState.PENDING) == [coalesced]
        assert queue.get(ACME, job.job_id).payload == after
        assert queue.fsck().found == {}
        queue.cancel(ACME, job.job_id)


@pytest.mark.quick
def test_lease_returns_latest_coalesced_payload(queue):
    enqueue_unique(queue, payload=b"first")
    queue.lease_next(ACME, "nothing", worker_id="fills a window")
    for payload in (b"second", LARGE, b"third"):
        enqueue_unique(queue, on_conflict="coalesce", payload=payload)
        assert lease(queue).payload == payload
        queue.release(queue.find_leased_any(queue.list()[0].job_id))


@pytest.mark.quick
def test_coalesce_rejects_leased_holder_or_different_kind(queue, assert_rejected):
    enqueue_unique(queue)
    with assert_rejected(queue, UniqueConflict, case="kind"):
        queue.enqueue(ACME, "other", unique=Unique("doc 5", on_conflict="coalesce"))
    lease(queue)
    with assert_rejected(queue, UniqueConflict, case="leased"):
        enqueue_unique(queue, on_conflict="coalesce", payload=b"new")


@pytest.mark.quick
def test_idempotency_key_still_matches_after_coalesce(queue):
    job = enqueue_unique(queue, payload=b"first", idempotency_key="call 1")
    enqueue_unique(queue, on_conflict="coalesce", payload=b"second", idempotency_key="call 2")
    again = enqueue_unique(queue, payload=b"first", idempotency_key="call 1")
    assert (again.job_id, again.payload) == (job.job_id, b"second")
    queue.complete(lease(queue))
    assert not enqueue_unique(queue, payload=b"first", idempotency_key="call 1").is_new
    assert enqueue_unique(queue, payload=b"second", idempotency_key="call 2").is_new


@pytest.mark.quick
def test_unique_key_survives_restart(queue, reopen):
    job = enqueue_unique(queue)
    queue = reopen(queue)
    assert enqueue_unique(queue) == job


@pytest.mark.quick
@pytest.mark.parametrize("on_conflict", ["return", "raise", "replace", "coalesce"])
def test_concurrent_unique_enqueues_leave_one_pending_job(queue, run_concurrently, on_conflict):
    def call(number):
        try:
            return enqueue_unique(queue, on_conflict=on_conflict, payload=bytes([number]))
        except UniqueConflict as conflict:
            return conflict

    for _ in range(10):
        outcomes = run_concurrently(*[lambda n=n: call(n) for n in range(6)])
        stored = [job for job in outcomes if getattr(job, "is_new", False)]
        [pending] = queue.list(ACME, state=JobState.PENDING)
        assert len(stored) == (6 if on_conflict == "replace" else 1)
        assert pending.job_id in {job.job_id for job in stored}
        queue.complete(lease(queue))
    assert queue.fsck().found == {}


INVALID_OPTIONS = {
    "plain str": ("doc 5", InvalidType),
    "empty": (Unique(""), InvalidArgument),
    "long": (Unique("k" * 256), InvalidArgument),
    "int key": (Unique(5), InvalidType),
    "control": (Unique("a\0"), InvalidArgument),
    "until": (Unique("k", "completed"), InvalidArgument),
    "until zero": (Unique("k", 0), InvalidArgument),
    "until negative": (Unique("k", -1), InvalidArgument),
    "until None": (Unique("k", None), InvalidType),
    "until too large": (Unique("k", 1e12), InvalidArgument),
    "until bool": (Unique("k", True), InvalidType),
    "on_conflict": (Unique("k", "done", "ignore"), InvalidArgument),
    "on_conflict int": (Unique("k", "done", 1), InvalidArgument),
}


@pytest.mark.quick
def test_invalid_unique_option_is_rejected(queue, assert_rejected):
    for case, (unique, error) in INVALID_OPTIONS.items():
        with assert_rejected(queue, error, case=case):
            queue.enqueue(ACME, "embed", unique=unique)
        [outcome] = queue.enqueue_many(ACME, [JobSpec("embed", unique=unique)], atomic=False)
        assert isinstance(outcome, error)
    assert queue.enqueue(ACME, "embed", unique=Unique("k" * 255, 315_360_000)).is_new


# Batches, transactions and chains


def spec(payload=b"", on_conflict="return", until="done", key="k", **options):
    return JobSpec("embed", payload, unique=Unique(key, until, on_conflict), **options)


def trail(job):
    return [event.transition for event in job.events]


@pytest.mark.quick
def test_unique_key_deduplicates_within_batch(queue):
    first, second = queue.enqueue_many(ACME, [spec(b"1"), spec(b"2")])
    assert first == second
    assert (first.is_new, second.is_new) == (True, False)
    assert queue.list() == [first]


@pytest.mark.quick
def test_unique_conflict_in_batch_fails_only_that_job(queue, assert_rejected):
    specs = [spec(b"1"), JobSpec("embed"), spec(b"2", "raise"), spec(b"3", key="other")]
    with assert_rejected(queue, UniqueConflict):
        queue.enqueue_many(ACME, specs, atomic=True)
    first, plain, rejection, other = queue.enqueue_many(ACME, specs, atomic=False)
    assert isinstance(rejection, UniqueConflict)
    assert rejection.job_id == first.job_id
    assert queue.list() == [first, plain, other]
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_aborted_batch_rolls_back_replace_and_coalesce(queue, assert_rejected):
    leased, small, large = queue.enqueue_many(ACME, [spec(key="a"), spec(b"first", key="b"), spec(LARGE, key="c")])
    assert lease(queue).job_id == leased.job_id
    specs = [
        spec(b"n", "replace", key="a"),
        spec(LARGE, "coalesce", key="b"),
        spec(b"short", "coalesce", key="c"),
        spec(b"n", key="d", idempotency_key="i"),
        spec(b"n", "raise", key="b"),
    ]
    with assert_rejected(queue, UniqueConflict):
        queue.enqueue_many(ACME, specs, atomic=True)
    assert queue.enqueue(ACME, "embed", b"other", idempotency_key="i").is_new
    assert [job.payload for job in (queue.find(small.job_id), queue.find(large.job_id))] == [b"first", LARGE]


@pytest.mark.quick
def test_replace_applies_sequentially_in_batch(queue):
    old = queue.enqueue(ACME, "embed", unique=Unique("k"))
    lease(queue)
    jobs = queue.enqueue_many(ACME, [spec(bytes([n]), "replace") for n in range(3)])
    assert all(job.is_new for job in jobs)
    assert [queue.find(job.job_id).state for job in (old, *jobs)] == [JobState.DEAD] * 3 + [JobState.PENDING]
    assert queue.find(jobs[0].job_id).events[-1].detail == f"replaced by {jobs[1].job_id}"
    assert lease(queue).job_id == jobs[2].job_id
    assert lease(queue) is None
    assert queue.fsck().found == {}


@pytest.mark.quick
@pytest.mark.parametrize("exists", [False, True])
def test_coalesce_applies_sequentially_in_batch(queue, exists):
    queue.lease_next(ACME, "embed", worker_id="opens a window")
    if exists:
        queue.enqueue(ACME, "embed", b"0", unique=Unique("k"))
    outcomes = queue.enqueue_many(ACME, [spec(payload, "coalesce") for payload in (b"1", LARGE, b"3")])
    assert [job.is_new for job in outcomes] == [not exists, False, False]
    assert len({job.job_id for job in outcomes}) == 1
    leased = lease(queue)
    assert leased.payload == b"3"
    assert trail(leased) == ["enqueued", *["coalesced"] * (2 + exists), "leased"]
    assert lease(queue) is None
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_idempotency_lookup_sees_earlier_changes_in_batch(queue):
    outcomes = queue.enqueue_many(
        ACME,
        [
            spec(b"1", idempotency_key="i"),
            spec(b"2", "coalesce"),
            JobSpec("embed", b"1", idempotency_key="i"),
            spec(b"3", "replace"),
            JobSpec("embed", b"1", idempotency_key="i"),
        ],
    )
    assert [job.state for job in outcomes] == [JobState.PENDING] * 4 + [JobState.DEAD]
    assert outcomes[0].job_id == outcomes[2].job_id == outcomes[4].job_id
    assert [job.payload_bytes for job in outcomes] == [1] * 5
    assert [job.is_new for job in outcomes] == [True, False, False, True, False]


@pytest.mark.quick
def test_successor_can_reuse_unique_key(queue):
    queue.enqueue(ACME, "embed", unique=Unique("k"))
    for _ in range(3):
        [successor] = queue.enqueue_chained(lease(queue), [spec(on_conflict="raise")])
        assert successor.is_new
    assert queue.counts(ACME)[JobState.COMPLETED] == 3


@pytest.mark.quick
def test_unique_check_sees_earlier_operations_in_transaction(queue, assert_rejected):
    job = queue.enqueue(ACME, "embed", unique=Unique("k"))
    leased = lease(queue)
    with queue.transaction() as tx:
        tx.checkpoint(leased, b"here")
        tx.enqueue(ACME, "embed", unique=Unique("k", on_conflict="replace"))
    checkpointed, new = tx.jobs
    assert (checkpointed.state, new.is_new) == (JobState.LEASED, True)
    assert trail(queue.find(job.job_id))[-2:] == ["checkpoint", "cancelled"]
    with pytest.raises(LeaseConflict):
        queue.complete(leased)
    leased = lease(queue)
    with queue.transaction() as tx:
        tx.release(leased)
        tx.enqueue(ACME, "embed", b"2", unique=Unique("k", on_conflict="coalesce"))
    assert tx.jobs[1].job_id == leased.job_id
    assert lease(queue).payload == b"2"
    with assert_rejected(queue, UniqueConflict), queue.transaction() as tx:
        tx.complete(queue.find(leased.job_id))
        tx.enqueue(ACME, "embed", unique=Unique("other"))
        tx.enqueue(ACME, "embed", unique=Unique("other", on_conflict="raise"))


@pytest.mark.quick
def test_archive_keeps_unique_key_and_purge_frees_it(queue):
    job = queue.enqueue(ACME, "embed", idempotency_key="i", unique=Unique("k", 3600))
    queue.complete(lease(queue))
    [done] = queue.archive(ACME, [job.job_id])
    for keys in ({"unique": Unique("k")}, {"idempotency_key": "i"}):
        found = queue.enqueue(ACME, "embed", **keys)
        assert (found.job_id, found.is_archived, found.is_new) == (job.job_id, True, False)
    later = queue.enqueue(ACME, "embed", unique=Unique("k", 3600, "replace"))
    queue.purge(ACME, [done.job_id])
    assert queue.fsck().found == {}
    assert queue.enqueue(ACME, "embed", unique=Unique("k")) == later
    queue.complete(lease(queue))
    queue.purge(ACME, [later.job_id])
    assert queue.fsck().found == {}
    assert queue.enqueue(ACME, "embed", unique=Unique("k")).is_new


def test_key_and_job_locks_do_not_deadlock(queue, run_concurrently):
    """Threads reach the same jobs by unique key, idempotency key and job id, in opposite orders."""
    for name in "ab":
        queue.enqueue(ACME, "embed", unique=Unique(name), idempotency_key=name)

    def by_keys(first, second):
        for number in range(60):
            policy = ("return", "coalesce", "replace")[number % 3]
            specs = [spec(on_conflict=policy, key=first), spec(key=second, idempotency_key=first)]
            queue.enqueue_many(ACME, specs, atomic=False)

    def by_id():
        for _ in range(60):
            for job in queue.lease_many(ACME, 2, worker_id="w"):
                with suppress(InvalidTransition):  # replaced since it was leased
                    queue.cancel(ACME, job.job_id)

    run_concurrently(lambda: by_keys("a", "b"), lambda: by_keys("b", "a"), by_id)
    assert len(queue.list(ACME, state=JobState.PENDING)) <= 4
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_transaction_applies_enqueues_after_other_operations(queue):
    queue.enqueue(ACME, "embed", unique=Unique("k"))
    with queue.transaction() as tx:
        tx.enqueue(ACME, "embed", unique=Unique("k", on_conflict="raise"))
        tx.complete(lease(queue))
    new, done = tx.jobs
    assert (new.is_new, new.state, done.state) == (True, JobState.PENDING, JobState.COMPLETED)


# Retrying dead jobs


def enqueue_with_key(queue, key="k", on_conflict="return", until="done"):
    return queue.enqueue(ACME, "embed", unique=Unique(key, until, on_conflict))


def dead_jobs(queue, n=1, key="k"):
    """Create n dead jobs with the same unique key, oldest first."""
    return [queue.cancel(ACME, enqueue_with_key(queue, key).job_id) for _ in range(n)]


def states(queue, jobs):
    return [queue.find(job.job_id).state for job in jobs]


@pytest.mark.parametrize("is_leased", [False, True])
@pytest.mark.parametrize("until", ["done", 3600])
def test_retry_conflicts_with_current_key_holder(queue, assert_rejected, until, is_leased):
    [job] = dead_jobs(queue)
    holder = enqueue_with_key(queue, until=until)
    if is_leased:
        holder = queue.lease_next(ACME, worker_id="w")
    with assert_rejected(queue, UniqueConflict) as conflict:
        queue.retry(ACME, job.job_id)
    assert (conflict.value.job_id, conflict.value.state) == (holder.job_id, holder.state)
    with assert_rejected(queue, UniqueConflict) as conflict, queue.transaction() as tx:
        tx.put("f", b"k", b"v")
        tx.retry(ACME, job.job_id)
    assert conflict.value.job_id == holder.job_id


@pytest.mark.quick
def test_retry_reacquires_free_unique_key(queue):
    [job] = dead_jobs(queue)
    queue.cancel(ACME, enqueue_with_key(queue).job_id)
    retried = queue.retry(ACME, job.job_id)
    assert retried.state == JobState.PENDING
    assert enqueue_with_key(queue) == retried
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_replaced_job_cannot_be_retried_while_replacement_holds_key(queue, assert_rejected):
    job = enqueue_with_key(queue)
    new = enqueue_with_key(queue, on_conflict="replace")
    with assert_rejected(queue, UniqueConflict):
        queue.retry(ACME, job.job_id)
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert queue.find(new.job_id).state == JobState.COMPLETED
    assert queue.retry(ACME, job.job_id).state == JobState.PENDING


@pytest.mark.quick
def test_bulk_retry_restores_one_job_per_unique_key(queue):
    jobs = [*dead_jobs(queue, 3), *dead_jobs(queue, key="other"), *dead_jobs(queue, key="taken")]
    enqueue_with_key(queue, "taken")
    plain = queue.cancel(ACME, queue.enqueue(ACME, "embed").job_id)
    report = queue.bulk("retry", JobFilter(ACME), actor="alice")
    assert (report.matched, report.done, report.refused) == (6, 3, 3)
    pending, dead = JobState.PENDING, JobState.DEAD
    assert states(queue, [*jobs, plain]) == [pending, dead, dead, pending, dead, pending]
    assert enqueue_with_key(queue).job_id == jobs[0].job_id
    assert queue.fsck().found == {}


@pytest.mark.quick
def test_retry_in_transaction_sees_earlier_operations(queue, assert_rejected):
    first, second = dead_jobs(queue, 2)
    holder = enqueue_with_key(queue)
    with queue.transaction() as tx:
        tx.cancel(ACME, holder.job_id)
        tx.retry(ACME, first.job_id)
        tx.cancel(ACME, first.job_id)
        tx.retry(ACME, second.job_id)
        tx.enqueue(ACME, "embed", unique=Unique("k"))
    assert tx.jobs[-1] == tx.jobs[-2] == enqueue_with_key(queue)
    assert states(queue, [holder, first, second]) == [JobState.DEAD, JobState.DEAD, JobState.PENDING]
    with assert_rejected(queue, UniqueConflict) as conflict, queue.transaction() as tx:
        tx.cancel(ACME, second.job_id)
        tx.retry(ACME, first.job_id)
        tx.retry(ACME, second.job_id)
    assert conflict.value.job_id == first.job_id
    assert queue.fsck().found == {}


def test_retry_racing_enqueue_leaves_one_key_holder(queue, run_concurrently):
    def retry(job):
        with suppress(UniqueConflict, InvalidTransition):
            queue.retry(ACME, job.job_id)

    for _ in range(30):
        first, second = dead_jobs(queue, 2)
        run_concurrently(partial(retry, first), lambda: enqueue_with_key(queue), partial(retry, second))
        [holder] = queue.list(ACME, state=JobState.PENDING)
        assert enqueue_with_key(queue) == holder
        queue.cancel(ACME, holder.job_id)
    assert queue.fsck().found == {}
