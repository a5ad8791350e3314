"""Retries and removals of jobs beside those who wait for them, and the end of time: nobody waits for what is gone."""

from __future__ import annotations

from functools import partial

import pytest
from finished import ACME, dead

from telha_queue._clock import MAX_TIME_US
from telha_queue.errors import InvalidTransition, JobAwaited, JobNotFound
from telha_queue.job import JobState

ROUNDS = 30


def test_a_job_that_is_retried_while_the_other_is_removed_is_not_left_waiting(queue, together):
    for _ in range(ROUNDS):
        root = dead(queue)
        join = queue.enqueue(ACME, "join", depends_on=[root])
        queue.cancel(ACME, join.job_id)
        [purged], _ = together(partial(queue.purge, ACME, [root.job_id]), partial(queue.retry, ACME, join.job_id))
        is_kept = isinstance(purged, JobAwaited)
        assert queue.find(join.job_id).is_held == is_kept
        if not is_kept:
            with pytest.raises(JobNotFound):
                queue.find(root.job_id)
    assert queue.fsck().found == {}


def test_a_job_that_changes_its_priority_is_waiting_still_for_the_other_that_is_to_be_removed(queue, together):
    root = dead(queue)
    join = queue.enqueue(ACME, "join", depends_on=[root])
    for priority in range(ROUNDS):
        [purged], _ = together(
            partial(queue.purge, ACME, [root.job_id]),
            partial(queue.reschedule, ACME, join.job_id, priority=priority),
        )
        assert isinstance(purged, JobAwaited)
    assert queue.find(join.job_id).waits_for == (root.job_id,)


def test_a_dead_job_that_is_retried_at_once_is_waited_for_by_those_that_do_not_die_of_it(queue, together):
    def retry(job_id):
        while True:
            try:
                return queue.retry(ACME, job_id)
            except InvalidTransition:
                continue

    for _ in range(ROUNDS):
        queue.enqueue(ACME, "root")
        root = queue.lease_next(ACME, "root", worker_id="w")
        joins = [queue.enqueue(ACME, "join", depends_on=[root], dependency_policy="cancel") for _ in range(5)]
        together(partial(queue.fail, root, "boom", retryable=False), partial(retry, root.job_id))
        found = [queue.find(job.job_id) for job in joins]
        assert all(job.is_held or job.dead_reason == "dependency" for job in found)
        queue.complete(queue.lease_next(ACME, "root", worker_id="w"))
        alive = {job.job_id for job in found if job.state == JobState.PENDING}
        assert {job.job_id for job in queue.lease_many(ACME, 10, "join", worker_id="w")} == alive


def test_a_held_job_is_not_leased_at_the_end_of_time_either(queue, clock):
    root = queue.enqueue(ACME, "root")
    join = queue.enqueue(ACME, "join", depends_on=[root])
    clock.set_us(MAX_TIME_US)
    assert queue.lease_next(ACME, "join", worker_id="w") is None
    assert queue.lease_next(ACME, worker_id="w").job_id == root.job_id
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.find(join.job_id).is_held
