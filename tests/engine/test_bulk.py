"""Bulk actions: filters, reports, cursors, rate limits, archived jobs and concurrent changes."""

from __future__ import annotations

import threading
from contextlib import suppress

import pytest

from telha_queue.bulk import ACTIONS, JobFilter
from telha_queue.errors import InvalidArgument, JobNotFound, LeaseConflict, StoreClosed
from telha_queue.job import Exact, JobSpec, JobState
from telha_queue.model.transitions import Operation
from telha_queue.scope import Scope
from tests.stats_checks import assert_stats_match

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def dead_jobs(queue, scope, kind, n=1, error="boom"):
    """Create n dead jobs that failed with the given error."""
    queue.enqueue_many(scope, [JobSpec(kind)] * n)
    leases = queue.lease_many(scope, n, Exact(kind), worker_id="w")
    return [queue.fail(lease, error, retryable=False) for lease in leases]


def states(queue, jobs):
    return [queue.find(job.job_id).state for job in jobs]


@pytest.mark.quick
def test_bulk_retry_records_actor(queue):
    dead = dead_jobs(queue, ACME, "embed", 3) + dead_jobs(queue, GLOBEX, "index", 2)
    report = queue.bulk("retry", JobFilter(), actor="alice")
    assert report[:4] == (5, 5, 0, None)
    assert report.groups == {(ACME, "embed"): 3, (GLOBEX, "index"): 2}
    assert sorted(job.job_id for job in report.first) == sorted(job.job_id for job in dead)
    for job in dead:
        again = queue.find(job.job_id)
        assert (again.state, again.attempts, again.dead_reason) == (JobState.PENDING, 0, None)
        assert again.events[-1][1:3] == ("retried", "by alice")
    assert len(queue.lease_many(None, 10, worker_id="w")) == 5


@pytest.mark.quick
def test_bulk_cancel_covers_pending_and_leased_jobs(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 5)
    queue.enqueue(ACME, "embed", delay_secs=60)
    lease, done = queue.lease_many(ACME, 2, worker_id="w")
    queue.complete(done)
    report = queue.bulk("cancel", JobFilter(ACME), actor="alice", reason="the customer has left")
    assert (report.matched, report.done) == (5, 5)
    dead = queue.get(ACME, lease.job_id)
    assert (dead.dead_reason, dead.events[-1].detail) == ("cancelled", "by alice: the customer has left")
    assert queue.counts(ACME)[JobState.DEAD] == 5
    assert queue.get(ACME, done.job_id).state == JobState.COMPLETED


@pytest.mark.quick
def test_single_job_operations_use_same_actor_format(queue):
    [job] = dead_jobs(queue, ACME, "embed")
    assert queue.retry(ACME, job.job_id, actor="alice").events[-1].detail == "by alice"
    dead = queue.cancel(ACME, job.job_id, "a typo", actor="bob")
    assert dead.events[-1].detail == "by bob: a typo"
    assert queue.retry(ACME, job.job_id).events[-1].detail is None


@pytest.mark.quick
def test_bulk_changes_only_matching_jobs(queue, clock):
    old = dead_jobs(queue, ACME, "embed", error="TimeoutError: no answer")
    clock.advance(secs=100)
    [large] = dead_jobs(queue, ACME, "embed:large", error="TimeoutError: no answer")
    [other] = dead_jobs(queue, GLOBEX, "embed", error="KeyError")
    job = queue.enqueue(ACME, "index")
    cancelled = queue.cancel(ACME, job.job_id)
    dead = [*old, large, other, cancelled]
    for job_filter, expected in (
        (JobFilter(ACME), [*old, large, cancelled]),
        (JobFilter(kinds="embed"), [*old, other]),
        (JobFilter(kinds=Exact("embed")), [*old, other]),
        (JobFilter(kinds=("index", "embed:")), [large, cancelled]),
        (JobFilter(state=JobState.DEAD), dead),
        (JobFilter(older_than_secs=100), old),
        (JobFilter(older_than_secs=101), []),
        (JobFilter(before=large.created_at), old),
        (JobFilter(error="no answer"), [*old, large]),
        (JobFilter(error="Error"), [*old, large, other]),
        (JobFilter(error="cancelled"), [cancelled]),
        (JobFilter(error="not_retry"), [*old, large, other]),
        (JobFilter(error="not retryable"), [*old, large, other]),
        (JobFilter(GLOBEX, error="Timeout"), []),
    ):
        report = queue.bulk("retry", job_filter, actor="alice", dry_run=True)
        assert sorted(job.job_id for job in report.first) == sorted(job.job_id for job in expected), job_filter
        assert report.matched == len(expected)
    assert queue.bulk("retry", JobFilter(ACME, error="no answer"), actor="a").done == 2
    assert states(queue, dead) == [JobState.PENDING, JobState.PENDING, JobState.DEAD, JobState.DEAD]


@pytest.mark.quick
def test_bulk_filters_by_state(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.bulk("cancel", JobFilter(state=JobState.PENDING), actor="alice").done == 2
    assert queue.extend(lease).state == JobState.LEASED
    assert queue.bulk("cancel", JobFilter(state=JobState.LEASED), actor="alice").done == 1


@pytest.mark.quick
def test_bulk_dry_run_reports_without_changing_jobs(queue, rows):
    dead_jobs(queue, ACME, "embed", 12)
    before = rows(queue)
    report = queue.bulk("retry", JobFilter(), actor="alice", dry_run=True)
    assert (report.matched, report.done, report.refused, report.after) == (12, 0, 0, None)
    assert (report.groups, len(report.first)) == ({(ACME, "embed"): 12}, 10)
    assert rows(queue) == before


def test_bulk_spans_multiple_writes(queue):
    for _ in range(3):
        dead_jobs(queue, ACME, "embed", 801)
    assert queue.bulk("retry", JobFilter(), actor="alice")[:3] == (2403, 2403, 0)
    assert queue.counts()[JobState.PENDING] == 2403


@pytest.mark.quick
def test_bulk_stops_at_limit_and_resumes_from_cursor(queue, reopen, engine):
    dead = dead_jobs(queue, ACME, "embed", 5)
    dead += dead_jobs(queue, GLOBEX, "embed", 4)
    report = queue.bulk("retry", JobFilter(), actor="alice", limit=4)
    assert (report.matched, report.done) == (4, 4)
    if engine.capabilities.durable:
        queue = reopen(queue)
    again = queue.lease_many(None, 4, worker_id="w")
    for lease in again:
        queue.fail(lease, "again", retryable=False)  # sorts before the cursor, so it is not retried again
    report = queue.bulk("retry", JobFilter(), actor="alice", after=report.after)
    assert (report.matched, report.done, report.after) == (5, 5, None)
    assert sorted(states(queue, dead)) == [JobState.PENDING] * 5 + [JobState.DEAD] * 4


@pytest.mark.parametrize("order", ["key", "time", "id"])
def test_bulk_ends_at_the_cursor_of_its_dry_run(queue, clock, order):
    for scope in (ACME, GLOBEX):  # in key order, the first scope's leased job follows the second scope's pending jobs
        jobs = queue.enqueue_many(scope, [JobSpec("embed")] * 3)
        queue.lease_next(scope, worker_id="w")
    fields = {"key": {}, "time": {"since": queue.now_us()}, "id": {"id_prefix": jobs[0].job_id.hex[:8]}}[order]
    clock.advance(1)
    which = JobFilter(as_of=queue.now_us(), **fields)
    preview = queue.bulk("cancel", which, actor="alice", dry_run=True, limit=4)
    clock.advance(1)
    assert [queue.bulk("cancel", which, actor="alice", through=preview.after).done for _ in range(2)] == [4, 0]
    assert {job.job_id for job in queue.list(state=JobState.DEAD)} == {job.job_id for job in preview.first}
    with pytest.raises(InvalidArgument, match="through must come from a BulkReport"):
        queue.bulk("cancel", which, actor="alice", through="x")


@pytest.mark.quick
def test_bulk_pagination_covers_every_state(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    queue.lease_many(ACME, 2, worker_id="w")
    after, pages = None, 0
    while True:
        report = queue.bulk("cancel", JobFilter(), actor="alice", limit=1, after=after)
        after, pages = report.after, pages + report.done
        if after is None:
            break
    assert pages == 4


@pytest.mark.quick
def test_bulk_skips_jobs_enqueued_after_start(queue, clock):
    dead_jobs(queue, ACME, "embed", 2)
    first = queue.bulk("retry", JobFilter(), actor="alice", limit=1)
    clock.advance(secs=1)
    [late] = dead_jobs(queue, ACME, "later")
    rest = queue.bulk("retry", JobFilter(), actor="alice", after=first.after)
    assert (rest.matched, rest.after) == (1, None)
    assert queue.find(late.job_id).state == JobState.DEAD


@pytest.mark.quick
def test_bulk_rate_limit_uses_queue_clock(queue, clock, run_concurrently):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 10)
    stop = threading.Event()

    def cancel():
        try:
            return queue.bulk("cancel", JobFilter(), actor="alice", per_second=4)
        finally:
            stop.set()

    def advance_clock():
        while not stop.wait(0.001):
            clock.advance(secs=0.25)

    assert run_concurrently(cancel, advance_clock)[0].done == 10
    at = sorted(job.events[-1].at for job in queue.list(state=JobState.DEAD))
    assert [at[0]] * 4 + [at[4]] * 4 + [at[8]] * 2 == at
    assert at[4] - at[0] >= 1_000_000
    assert at[8] - at[4] >= 1_000_000


@pytest.mark.quick
def test_close_interrupts_rate_limited_bulk(queue, run_concurrently):
    first, *_ = queue.enqueue_many(ACME, [JobSpec("embed")] * 3)

    def cancel():
        with pytest.raises(StoreClosed):
            queue.bulk("cancel", JobFilter(), actor="alice", per_second=0.001)

    def close():
        queue.wait(ACME, first.job_id, 30)
        queue.close()

    run_concurrently(cancel, close)


@pytest.mark.quick
def test_engine_operate_many_skips_jobs_changed_since_listing(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    lease = queue.lease_next(ACME, worker_id="w")
    queue.cancel(ACME, jobs[1].job_id)
    queue.reschedule(ACME, jobs[2].job_id, priority=1)
    changed = queue._engine.operate_many(jobs, Operation.CANCEL, "by alice", queue.now_us())
    assert [job.job_id for job in changed] == [jobs[3].job_id]
    assert states(queue, jobs) == [JobState.LEASED, JobState.DEAD, JobState.PENDING, JobState.DEAD]
    assert queue.complete(lease).state == JobState.COMPLETED
    assert queue._engine.operate_many(jobs, Operation.RETRY, None, queue.now_us()) == []


@pytest.mark.parametrize("text", ["", "\udcff", "a\0b", "x" * 5000])
def test_invalid_error_filter_is_rejected_not_sanitized(queue, text):
    with pytest.raises(InvalidArgument, match="error "):
        queue.bulk("purge", JobFilter(error=text), actor="alice")


@pytest.mark.quick
def test_operate_many_skips_stale_records_and_validates_arguments(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    queue.cancel(ACME, jobs[1].job_id)
    done = queue.operate_many("cancel", [*jobs, jobs[2]], actor="alice", reason="why")
    assert [job.job_id for job in done] == [jobs[0].job_id, jobs[2].job_id]
    assert done[0].events[-1].detail == "by alice: why"
    assert [job.state for job in queue.operate_many("retry", done)] == [JobState.PENDING] * 2
    for invalid in ("fail", None):
        with pytest.raises(InvalidArgument):
            queue.operate_many(invalid, jobs)
    for invalid in ([jobs[0].key], [jobs[0].job_id], "jobs", [jobs[0]] * 1001):
        with pytest.raises(InvalidArgument):
            queue.operate_many("cancel", invalid)


@pytest.mark.quick
def test_bulk_cancel_racing_workers_finishes_each_job_once(queue, run_concurrently):
    jobs = 600
    queue.enqueue_many(ACME, [JobSpec("embed")] * jobs)
    reports = []

    def work():
        done = 0
        while lease := queue.lease_next(ACME, worker_id="w"):
            with suppress(LeaseConflict):
                queue.complete(lease)
                done += 1
        return done

    def cancel():
        for _ in range(5):
            reports.append(queue.bulk("cancel", JobFilter(state=JobState.PENDING), actor="alice", limit=60))

    done, also_done, _ = run_concurrently(work, work, cancel)
    counts = queue.counts()
    assert counts[JobState.COMPLETED] == done + also_done
    assert counts[JobState.DEAD] == sum(report.done for report in reports)
    assert counts[JobState.COMPLETED] + counts[JobState.DEAD] == jobs


@pytest.mark.quick
def test_every_bulk_action_declares_source_states():
    assert set(ACTIONS) == {"retry", "cancel", "archive", "purge"}
    assert all(action.states for action in ACTIONS.values())


# Finished and archived jobs


HOUR = 3600


@pytest.mark.parametrize("action", ["purge", "archive", "retry"])
def test_rate_limited_bulk_skips_concurrently_retried_jobs(queue, clock, run_concurrently, action):
    _, done, failed_again, _ = dead_jobs(queue, ACME, "embed", 4)
    stop = threading.Event()

    def run_bulk():
        try:
            return queue.bulk(action, JobFilter(ACME, error="boom"), actor="alice", per_second=1)
        finally:
            stop.set()

    def retry_others():
        while not queue.changes(start_seq).changes:  # wait for the first write; the second blocks on the clock
            stop.wait(0.001)
        for job in (done, failed_again):
            queue.retry(ACME, job.job_id)
        leases = {lease.job_id: lease for lease in queue.lease_many(ACME, 3, worker_id="w")}
        queue.complete(leases[done.job_id], result=b"precious")
        queue.fail(leases[failed_again.job_id], "another error", retryable=False)
        while not stop.wait(0.001):
            clock.advance(secs=0.5)

    start_seq = queue.keep_changes()
    report, _ = run_concurrently(run_bulk, retry_others)
    assert report[:3] == (4, 2, 2)
    assert queue.find(done.job_id).result == b"precious"
    assert queue.find(failed_again.job_id).events[-1].detail == "another error"
    assert not queue.find(done.job_id).is_archived
    assert_stats_match(queue)


@pytest.mark.quick
def test_archive_records_actor_without_resetting_purge_age(make_queue, clock):
    queue = make_queue(purge_after_secs=10 * HOUR)
    dead = dead_jobs(queue, ACME, "embed", 2)
    clock.advance(secs=5 * HOUR)
    assert queue.bulk("archive", JobFilter(ACME), actor="alice", reason="old").done == 2
    for job in dead:
        found = queue.get(ACME, job.job_id)
        assert (found.is_archived, found.events[:-1]) == (True, job.events)
        assert found.events[-1][1:3] == ("archived", "by alice: old")
    [single] = dead_jobs(queue, GLOBEX, "embed", 1)
    [archived] = queue.archive(GLOBEX, [single.job_id], actor="bob")
    assert archived == queue.archive(GLOBEX, [single.job_id], actor="carol")[0] == queue.find(single.job_id)
    assert archived.events[-1].detail == "by bob"
    clock.advance(secs=5 * HOUR)
    assert queue.reap_expired().purged == 2
    assert queue.retry(GLOBEX, single.job_id).events[-1].transition == "retried"


@pytest.mark.quick
def test_bulk_includes_archived_jobs_only_on_request(queue, reopen, engine):
    dead = dead_jobs(queue, ACME, "embed", 3) + dead_jobs(queue, GLOBEX, "embed", 2)
    queue.bulk("archive", JobFilter(), actor="alice")
    live = dead_jobs(queue, ACME, "embed", 1)
    assert queue.bulk("retry", JobFilter(ACME), actor="alice", dry_run=True).matched == 1
    report = queue.bulk("retry", JobFilter(ACME, archived=True), actor="alice", limit=2)
    assert (report.matched, report.done) == (2, 2)
    if engine.capabilities.durable:
        queue = reopen(queue)
    rest = queue.bulk("retry", JobFilter(ACME, archived=True), actor="alice", after=report.after)
    assert (rest.matched, rest.done, rest.after) == (1, 1, None)
    assert len(queue.lease_many(ACME, 10, worker_id="w")) == 3
    assert queue.bulk("purge", JobFilter(archived=True, error="boom"), actor="alice")[:2] == (2, 2)
    with pytest.raises(JobNotFound):
        queue.find(dead[-1].job_id)
    assert queue.find(live[0].job_id).state == JobState.DEAD
    assert queue.list(archived=True) == []
    assert_stats_match(queue)


@pytest.mark.quick
@pytest.mark.parametrize("action", ["cancel", "archive"])
def test_bulk_rejects_actions_unsupported_on_archived_jobs(queue, action):
    with pytest.raises(InvalidArgument, match=f"{action} does not apply to archived jobs"):
        queue.bulk(action, JobFilter(archived=True), actor="alice")
