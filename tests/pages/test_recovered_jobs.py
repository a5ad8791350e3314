"""Pages, tables and causes show an error only while it applies. Its history stays available."""

import pytest

from telha_queue import JobState, Scope
from telha_queue.causes import cause_of
from telha_queue.render import describe, schedules
from telha_queue.search import JobFilter

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
ERROR = "ConnectionError: overloaded"


def retried(queue, **options):
    """Return the lease of a job's second attempt."""
    queue.enqueue(ACME, "agent", **options)
    queue.fail(queue.lease_next(ACME, worker_id="w"), ERROR, delay_secs=0)
    return queue.lease_next(ACME, worker_id="w")


def finish_step(queue, lease):
    with queue.transaction() as tx:
        tx.extend(lease, resets_attempts=True)


def shown(client, queue, job):
    """Return whether each report shows the error. They must agree."""
    job = queue.get(ACME, job.job_id)
    page, trail = client.text_of(f"/jobs/{job.job_id}").split("Event trail")
    assert ERROR in trail
    run = schedules.run_json(schedules.run_of(job))
    texts = page, client.text_of("/jobs"), client.text_of("/"), describe.error_line(job), run["error"] or ""
    found = bool(queue.search(JobFilter(ACME, text="overloaded")).jobs)
    [answer] = {found, *(ERROR in text for text in texts)}
    assert ("Last attempt failed" in page) == (answer and job.state != JobState.DEAD)
    return answer


@pytest.mark.parametrize("recover", [finish_step, lambda queue, lease: queue.release(lease)], ids=["step", "release"])
def test_error_is_shown_until_the_job_recovers(client, queue, recover):
    lease = retried(queue)
    assert shown(client, queue, lease)
    recover(queue, lease)
    assert not shown(client, queue, lease)
    assert schedules.run_of(queue.get(ACME, lease.job_id)).outcome == "running"
    [item] = client.get("/v1/work-items?error=overloaded").json()["items"]
    assert item["last_error"] == ERROR
    queue.fail(queue.lease_next(ACME, worker_id="w") or lease, ERROR)
    assert shown(client, queue, lease)
    assert schedules.run_of(queue.get(ACME, lease.job_id)).outcome == "retrying"


@pytest.mark.parametrize("has_recovered", [False, True])
@pytest.mark.parametrize("reason", ["cancelled", "expired"])
def test_job_that_ends_otherwise_is_not_blamed_on_an_old_error(client, queue, clock, reason, has_recovered):
    lease = retried(queue, expires_at=clock() + 100_000_000)
    if has_recovered:
        queue.release(lease)
    else:
        queue.fail(lease, ERROR, delay_secs=0)
    if reason == "cancelled":
        queue.cancel(ACME, lease.job_id)
    else:
        clock.advance(101)
        queue.reap_expired()
    job = queue.get(ACME, lease.job_id)
    assert job.dead_reason == reason
    assert shown(client, queue, job) != has_recovered
    assert cause_of(job) == (reason if has_recovered else ERROR)
    assert len(queue.search(JobFilter(ACME, cause=ERROR)).jobs) == (not has_recovered)


def test_reasons_that_follow_a_recovery_are_shown(queue):
    queue.release(retried(queue))
    dead = queue.fail(queue.lease_next(ACME, worker_id="w"), "no such order", retryable=False)
    queue.release(lease := retried(queue))
    cancelled = queue.cancel(ACME, lease.job_id, "not needed")
    assert [describe.error_line(job) for job in (dead, cancelled)] == ["no such order", "not needed"]
