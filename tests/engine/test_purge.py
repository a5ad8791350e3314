"""Archiving and purging jobs on request, regardless of their age."""

from __future__ import annotations

import pytest
from finished_jobs import ACME, LARGE, OTHER, completed, dead

from telha_queue.bulk import JobFilter
from telha_queue.errors import InvalidTransition, JobNotFound, NotEnded
from tests.stats_checks import assert_stats_match

pytestmark = pytest.mark.quick


def test_archive_by_id(queue):
    done, failed = completed(queue, idempotency_key="k"), dead(queue)
    pending = queue.enqueue(ACME, "x")
    assert_stats_match(queue)  # loads the counts, which are maintained incrementally from here on
    outcomes = queue.archive(ACME, [done.job_id, pending.job_id, failed.job_id, done.job_id])
    assert outcomes[0] == outcomes[3] == done
    assert outcomes[2] == failed
    assert [outcomes[n].is_archived for n in (0, 2, 3)] == [True] * 3
    assert isinstance(outcomes[1], InvalidTransition)
    assert str(outcomes[1]) == f"job {pending.job_id}: cannot archive a job that is pending"
    [again] = queue.archive(ACME, [done.job_id])
    assert (again, again.is_archived) == (done, True)
    [wrong_scope] = queue.archive(OTHER, [done.job_id])
    assert isinstance(wrong_scope, JobNotFound)
    assert [job.job_id for job in queue.list()] == [pending.job_id]
    assert_stats_match(queue)
    queue.retry(ACME, failed.job_id)
    assert_stats_match(queue)
    assert queue.archive(ACME, []) == []


def test_purge_by_id_removes_live_and_archived_jobs(queue):
    done, failed = completed(queue, idempotency_key="k", payload=LARGE), dead(queue)
    queue.archive(ACME, [done.job_id])
    pending = queue.enqueue(ACME, "x")
    assert_stats_match(queue)
    outcomes = queue.purge(ACME, [done.job_id, failed.job_id, pending.job_id, failed.job_id])
    assert [outcomes[0], outcomes[1], outcomes[3]] == [done, failed, failed]
    assert isinstance(outcomes[2], InvalidTransition)
    assert [type(outcome) for outcome in queue.purge(ACME, [done.job_id, failed.job_id])] == [JobNotFound] * 2
    assert queue.list() == [pending]
    assert queue.list(archived=True) == []
    assert_stats_match(queue)
    assert queue.enqueue(ACME, "embed", idempotency_key="k").job_id != done.job_id
    assert queue.fsck().is_clean


def test_purge_keeps_idempotency_key_of_another_job(queue):
    first = completed(queue, idempotency_key="k")
    queue.purge(ACME, [first.job_id])
    second = queue.enqueue(ACME, "embed", idempotency_key="k")
    other = completed(queue, OTHER, idempotency_key="k")
    queue.purge(OTHER, [other.job_id])
    assert queue.enqueue(ACME, "embed", idempotency_key="k").job_id == second.job_id


def test_created_at_increases_after_purging_newest_job(queue):
    jobs = [completed(queue) for _ in range(3)]
    queue.purge(ACME, [job.job_id for job in jobs])
    assert queue.enqueue(ACME, "x").created_at > jobs[-1].created_at


def test_wait_on_purged_job_raises_not_found(queue):
    job = queue.enqueue(ACME, "x")
    with pytest.raises(NotEnded):
        queue.wait(ACME, job.job_id, 0)
    queue.cancel(ACME, job.job_id)
    queue.purge(ACME, [job.job_id])
    with pytest.raises(JobNotFound):
        queue.wait(ACME, job.job_id, 0)


def test_concurrent_archive_purge_and_retry_stay_consistent(queue, run_concurrently):
    for _ in range(20):
        _race(queue, run_concurrently, dead(queue, idempotency_key="k", payload=LARGE))
        queue.cancel(ACME, queue.enqueue(ACME, "embed", LARGE, idempotency_key="k").job_id)
        queue.purge(ACME, [found.job_id for found in queue.list()])


def _race(queue, run_concurrently, job):
    retried, archived, purged = run_concurrently(
        lambda: _outcome(queue.retry, ACME, job.job_id),
        lambda: queue.archive(ACME, [job.job_id])[0],
        lambda: queue.purge(ACME, [job.job_id])[0],
    )
    assert isinstance(retried, JobNotFound) or isinstance(purged, InvalidTransition)
    assert archived == job or isinstance(archived, (JobNotFound, InvalidTransition))
    assert queue.fsck().is_clean
    if purged == job:
        assert queue.enqueue(ACME, "embed", LARGE, idempotency_key="k").job_id != job.job_id


def _outcome(operation, *args):
    try:
        return operation(*args)
    except (JobNotFound, InvalidTransition) as error:
        return error


def test_bulk_archive_and_purge_span_scopes(queue):
    jobs = [completed(queue, scope, kind) for scope in (ACME, OTHER) for kind in ("a", "b")] + [dead(queue, kind="a")]
    pending = queue.enqueue(ACME, "a")
    report = queue.bulk("archive", JobFilter(kinds="a"), actor="alice")
    assert (report.matched, report.done, report.refused, report.after) == (3, 3, 0, None)
    assert {job.job_id for job in queue.list(archived=True)} == {jobs[n].job_id for n in (0, 2, 4)}
    assert queue.find(jobs[0].job_id).events[-1][1:3] == ("archived", "by alice")
    report = queue.bulk("purge", JobFilter(), actor="alice")
    assert (report.matched, report.done) == (2, 2)
    assert queue.list() == [pending]
    assert_stats_match(queue)
