"""The scheduler's index agrees with the stored jobs at scale, while it loads, and when calls overlap."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from random import Random

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.engines.rocks.limit_rows import START_PREFIX
from telha_queue.errors import InvalidTransition, JobNotFound, LeaseConflict

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os")


def drain(queue):
    """Lease and complete every ready job, and return their ids in lease order."""
    ids = []
    while jobs := queue.lease_many(ACME, 500, worker_id="w"):
        ids += [job.job_id for job in jobs]
        queue.complete_many(jobs, atomic=True)
    return ids


@pytest.mark.parametrize("reopens", [False, True])
def test_large_backlog_keeps_lease_order(path, clock, reopens):
    random = Random(1)
    with Queue.open(path, CONFIG, clock) as queue:
        queue.set_limit("wide", by="group", running=1000)
        assert queue.ready_count() == 0
        specs = [
            JobSpec(
                "work", bytes(900), priority=random.randrange(4), group=random.choice("aaab"), delay_secs=i % 3 or None
            )
            for i in range(1000)
        ]
        jobs = [job for _ in range(7) for job in queue.enqueue_many(ACME, specs, atomic=True)]
        random.shuffle(jobs)
        for _ in range(300):
            queue.cancel(ACME, jobs.pop().job_id)
        jobs[:300] = [queue.reschedule(ACME, job.job_id, priority=random.randrange(4)) for job in jobs[:300]]
        if reopens:
            queue.reopen()
        clock.advance(secs=3)
        assert queue.ready_count() == 2000
        assert drain(queue) == [job.job_id for job in sorted(jobs, key=lambda job: (job.priority, job.created_at))]
        assert queue.limit_usage("wide") == []


def test_start_rows_are_deleted_when_they_no_longer_count(path, clock):
    with Queue.open(path, CONFIG, clock) as queue:

        def stored_starts():
            return len(queue._engine.list_meta_rows(START_PREFIX, START_PREFIX, 1000))

        queue.set_limit("rate", by="group", rate=(5, 10))
        for group in "abc":
            queue.enqueue_many(ACME, [JobSpec("work", group=group)] * 5)
            assert len(drain(queue)) == stored_starts() == 5
            queue.reopen()
            clock.advance(secs=10)
        queue.remove_limit("rate")
        assert stored_starts() == 0


@pytest.mark.parametrize("durability", ["os", "sync"])
def test_no_job_or_slot_is_lost_while_the_index_is_rebuilt(path, clock, durability):
    leased = []

    def act(step):
        queue.enqueue_many(ACME, [JobSpec("work", group=str(step % 3))] * 3)
        if step % 5 == 0:
            queue.set_limit("toggled", by="group", running=2)
        elif step % 5 == 3:
            queue.remove_limit("toggled")
        with suppress(InvalidTransition, LeaseConflict):
            for job in queue.list(ACME, ready=True, limit=1):
                queue.cancel(ACME, job.job_id) if step % 2 else queue.reschedule(ACME, job.job_id, priority=step % 7)
        for job in queue.lease_many(ACME, 2, worker_id="w"):
            leased.append(job.job_id)
            with suppress(InvalidTransition, LeaseConflict):
                queue.complete(job)

    with Queue.open(path, QueueConfig(durability=durability), clock) as queue:
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(act, range(201)))
        queue.set_limit("toggled", by="group", running=1000)
        pending = [job.job_id for job in queue.list(ACME, state=JobState.PENDING, limit=1000)]
        assert queue.limit_usage("toggled") == []
        assert queue.ready_count() == len(pending)
        assert drain(queue) == pending
        assert len(set(leased)) == len(leased)


@pytest.mark.parametrize("is_reported", [False, True])
def test_reserved_slot_survives_a_restart(path, clock, is_reported):
    with Queue.open(path, CONFIG, clock) as queue:
        queue.set_limit("crm", by="group", running=1)
        queue.enqueue_many(ACME, [JobSpec("work", group="ann")] * 2)
        lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=60)
    with Queue.open(path, CONFIG, clock) as queue:
        queue.cancel(ACME, lease.job_id)
        queue.purge(ACME, [lease.job_id])
    with Queue.open(path, CONFIG, clock) as queue:
        assert queue.lease_next(ACME, worker_id="w") is None
        queue.reopen()
        if is_reported:
            with pytest.raises(JobNotFound):
                queue.complete(lease)
        else:
            clock.advance(secs=61)
    with Queue.open(path, CONFIG, clock) as queue:
        assert queue.lease_next(ACME, worker_id="w") is not None
        assert queue._engine.list_meta_rows(b"slot:", b"slot:", 10) == []


@pytest.mark.quick
@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.parametrize("fairness", ["priority", "fair"])
def test_slots_match_their_rows_after_racing_a_limit_change(path, clock, run_concurrently, is_removed, fairness):
    with Queue.open(path, QueueConfig(fairness=fairness), clock) as queue:  # syncing makes the calls overlap
        set_limit, remove_limit = partial(queue.set_limit, "crm", running=100), partial(queue.remove_limit, "crm")
        prepare, change = (set_limit, remove_limit) if is_removed else (remove_limit, set_limit)
        queue.enqueue_many(ACME, [JobSpec("work")] * 30)
        for lease in queue.lease_many(ACME, 30, worker_id="w"):
            prepare()
            run_concurrently(change, partial(queue.cancel, ACME, lease.job_id))
        set_limit()
        usage = queue.limit_usage("crm")
    with Queue.open(path, CONFIG, clock) as queue:
        assert queue.limit_usage("crm") == usage
