"""Retention keeps a dead job until its guard has completed or is purged."""

import pytest

from telha_queue import JobState, Scope
from telha_queue.config import GUARD_KIND, WAKE_KIND
from telha_queue.model.postponed_rows import JOBS_FAMILY, PostponedKey

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def job_with_dependents(queue, *kinds):
    job = queue.enqueue(ACME, "parse")
    for kind in kinds:
        queue.enqueue(ACME, kind, depends_on=[job], dependency_policy="proceed")
    return queue.lease_next(ACME, "parse", worker_id="w")


@pytest.mark.parametrize("archive_secs", [0, 50])
@pytest.mark.parametrize("ending", ["complete", "die"])
def test_dead_job_stays_while_its_guard_may_run(queue, clock, archive_secs, ending):
    queue.configure(archive_after_secs=archive_secs, purge_after_secs=100)
    dead = queue.fail(job_with_dependents(queue, WAKE_KIND, GUARD_KIND, WAKE_KIND), "down", retryable=False)
    clock.advance(101)
    assert queue.reap_expired().purged == 0
    queue.release(queue.lease_next(ACME, GUARD_KIND, worker_id="w"), delay_secs=10)
    assert queue.reap_expired().purged == 0
    clock.advance(10)
    guard = queue.lease_next(ACME, GUARD_KIND, worker_id="w")
    assert queue.reap_expired().purged == 0
    assert queue.get(ACME, dead.job_id).is_archived == bool(archive_secs)
    if ending == "complete":
        queue.complete(guard)
        assert queue.reap_expired().purged == 1
    else:
        queue.fail(guard, "the backlog is full", retryable=False)
        for secs in 60, 39:
            clock.advance(secs)
            assert queue.reap_expired().purged == 0
        clock.advance(1)
        assert queue.reap_expired().purged + queue.reap_expired().purged == 2
    assert queue.fsck().is_clean


@pytest.mark.parametrize("archive_secs", [0, 50])
@pytest.mark.parametrize("count", [1, 40])
def test_crashed_job_stays_while_its_guard_is_postponed(queue, clock, archive_secs, count):
    queue.configure(archive_after_secs=archive_secs, purge_after_secs=100, max_attempts=1)
    _unguarded, *guarded = (job_with_dependents(queue).job_id for _ in range(1 + count))
    keys = [PostponedKey(ACME, GUARD_KIND, job_id, number).encode() for number, job_id in enumerate(guarded)]
    with queue.transaction() as tx:
        for key in keys:
            tx.put(JOBS_FAMILY, key, b"{}")

    def purged_an_hour_later():
        clock.advance(3600)
        return queue.reap_expired().purged

    assert [purged_an_hour_later() for _ in range(3)] == [0, 1, 0]
    assert {queue.get(ACME, job_id).state for job_id in guarded} == {JobState.DEAD}
    with queue.transaction() as tx:
        for key in keys:
            tx.delete(JOBS_FAMILY, key)
    assert purged_an_hour_later() == count


def test_other_dependents_keep_a_dead_job_and_a_guard_keeps_a_completed_one(queue, clock):
    queue.configure(purge_after_secs=100)
    dead = queue.fail(job_with_dependents(queue, "mail"), "down", retryable=False)
    queue.enqueue(ACME, "late", depends_on=[dead], dependency_policy="proceed")
    queue.complete(job_with_dependents(queue, GUARD_KIND))
    clock.advance(101)
    purged = [queue.reap_expired().purged]
    for kind in GUARD_KIND, "mail", "late":
        queue.complete(queue.lease_next(ACME, kind, worker_id="w"))
        purged.append(queue.reap_expired().purged)
    assert purged == [0, 1, 0, 1]


def test_guard_does_not_prevent_a_purge_by_id(queue):
    dead = queue.fail(job_with_dependents(queue, GUARD_KIND), "down", retryable=False)
    queue.purge(ACME, [dead.job_id])
    assert queue.list(ACME, state=JobState.DEAD) == []
