"""The same done to many jobs: which are meant, what is told of it, where it goes on, and that it harms no other."""

from __future__ import annotations

import threading
from contextlib import suppress

import pytest

from telha_queue.bulk import ACTIONS, JobFilter
from telha_queue.errors import InvalidArgument, LeaseConflict, StoreClosed
from telha_queue.job import Exact, JobSpec, JobState
from telha_queue.model.transitions import Verb
from telha_queue.scope import Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def bury(queue, scope, kind, n=1, error="boom"):
    """Dead jobs, by an error."""
    queue.enqueue_many(scope, [JobSpec(kind)] * n)
    leases = queue.lease_many(scope, n, Exact(kind), worker_id="w")
    return [queue.fail(lease, error, retryable=False) for lease in leases]


def states(queue, jobs):
    return [queue.find(job.job_id).state for job in jobs]


def test_dead_jobs_are_retried_and_the_trail_of_each_says_who_did_it(queue):
    dead = bury(queue, ACME, "embed", 3) + bury(queue, GLOBEX, "index", 2)
    report = queue.bulk("retry", JobFilter(), actor="alice")
    assert report[:4] == (5, 5, 0, None)
    assert report.groups == {(ACME, "embed"): 3, (GLOBEX, "index"): 2}
    assert sorted(job.job_id for job in report.first) == sorted(job.job_id for job in dead)
    for job in dead:
        again = queue.find(job.job_id)
        assert (again.state, again.attempts, again.dead_reason) == (JobState.PENDING, 0, None)
        assert again.events[-1][1:3] == ("retried", "by alice")
    assert len(queue.lease_many(None, 10, worker_id="w")) == 5


def test_jobs_that_have_not_ended_are_cancelled_whether_they_wait_or_run(queue):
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


def test_a_single_job_is_changed_with_the_same_words(queue):
    [job] = bury(queue, ACME, "embed")
    assert queue.retry(ACME, job.job_id, actor="alice").events[-1].detail == "by alice"
    dead = queue.cancel(ACME, job.job_id, "a typo", actor="bob")
    assert dead.events[-1].detail == "by bob: a typo"
    assert queue.retry(ACME, job.job_id).events[-1].detail is None


def test_only_what_the_filter_means_is_changed(queue, clock):
    old = bury(queue, ACME, "embed", error="TimeoutError: no answer")
    clock.advance(secs=100)
    [large] = bury(queue, ACME, "embed:large", error="TimeoutError: no answer")
    [other] = bury(queue, GLOBEX, "embed", error="KeyError")
    job = queue.enqueue(ACME, "index")
    gone = queue.cancel(ACME, job.job_id)
    dead = [*old, large, other, gone]
    for which, meant in (
        (JobFilter(ACME), [*old, large, gone]),
        (JobFilter(kinds="embed"), [*old, large, other]),
        (JobFilter(kinds=Exact("embed")), [*old, other]),
        (JobFilter(kinds=("index", "embed:")), [large, gone]),
        (JobFilter(state=JobState.DEAD), dead),
        (JobFilter(older_than_secs=100), old),
        (JobFilter(older_than_secs=101), []),
        (JobFilter(before=large.created_at), old),
        (JobFilter(error="no answer"), [*old, large]),
        (JobFilter(error="Error"), [*old, large, other]),
        (JobFilter(error="cancelled"), [gone]),
        (JobFilter(error="not_retry"), [*old, large, other]),
        (JobFilter(error="not retryable"), [*old, large, other]),
        (JobFilter(GLOBEX, error="Timeout"), []),
    ):
        report = queue.bulk("retry", which, actor="alice", dry_run=True)
        assert sorted(job.job_id for job in report.first) == sorted(job.job_id for job in meant), which
        assert report.matched == len(meant)
    assert queue.bulk("retry", JobFilter(ACME, error="no answer"), actor="a").done == 2
    assert states(queue, dead) == [JobState.PENDING, JobState.PENDING, JobState.DEAD, JobState.DEAD]


def test_a_filter_of_a_state_leaves_the_others_alone(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    lease = queue.lease_next(ACME, worker_id="w")
    assert queue.bulk("cancel", JobFilter(state=JobState.PENDING), actor="alice").done == 2
    assert queue.extend(lease).state == JobState.LEASED
    assert queue.bulk("cancel", JobFilter(state=JobState.LEASED), actor="alice").done == 1


def test_a_dry_run_tells_what_it_would_be_and_changes_nothing(queue, rows):
    bury(queue, ACME, "embed", 12)
    before = rows(queue)
    report = queue.bulk("retry", JobFilter(), actor="alice", dry_run=True)
    assert (report.matched, report.done, report.refused, report.after) == (12, 0, 0, None)
    assert (report.groups, len(report.first)) == ({(ACME, "embed"): 12}, 10)
    assert rows(queue) == before


def test_more_jobs_than_one_write_takes_are_changed_all(queue):
    for _ in range(3):
        bury(queue, ACME, "embed", 801)
    assert queue.bulk("retry", JobFilter(), actor="alice")[:3] == (2403, 2403, 0)
    assert queue.counts()[JobState.PENDING] == 2403


def test_a_limit_ends_it_and_the_next_call_goes_on_behind(queue, reopen, engine):
    dead = bury(queue, ACME, "embed", 5)
    dead += bury(queue, GLOBEX, "embed", 4)
    report = queue.bulk("retry", JobFilter(), actor="alice", limit=4)
    assert (report.matched, report.done) == (4, 4)
    if engine.capabilities.durable:
        queue = reopen(queue)
    again = queue.lease_many(None, 4, worker_id="w")
    for lease in again:
        queue.fail(lease, "again", retryable=False)  # behind the place where it goes on: not retried twice
    report = queue.bulk("retry", JobFilter(), actor="alice", after=report.after)
    assert (report.matched, report.done, report.after) == (5, 5, None)
    assert sorted(states(queue, dead)) == [JobState.PENDING] * 5 + [JobState.DEAD] * 4


def test_pages_of_one_job_come_to_all_of_them_in_every_state(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    queue.lease_many(ACME, 2, worker_id="w")
    after, pages = None, 0
    while True:
        report = queue.bulk("cancel", JobFilter(), actor="alice", limit=1, after=after)
        after, pages = report.after, pages + report.done
        if after is None:
            break
    assert pages == 4


def test_jobs_that_come_after_it_began_are_left_alone(queue, clock):
    bury(queue, ACME, "embed", 2)
    first = queue.bulk("retry", JobFilter(), actor="alice", limit=1)
    clock.advance(secs=1)
    [late] = bury(queue, ACME, "later")
    rest = queue.bulk("retry", JobFilter(), actor="alice", after=first.after)
    assert (rest.matched, rest.after) == (1, None)
    assert queue.find(late.job_id).state == JobState.DEAD


def test_it_is_paced_by_the_clock_of_the_queue(queue, clock, together):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 10)
    over = threading.Event()

    def cancel():
        try:
            return queue.bulk("cancel", JobFilter(), actor="alice", per_second=4)
        finally:
            over.set()

    def turn():
        while not over.wait(0.001):
            clock.advance(secs=0.25)

    assert together(cancel, turn)[0].done == 10
    at = sorted(job.events[-1].at for job in queue.list(state=JobState.DEAD))
    assert [at[0]] * 4 + [at[4]] * 4 + [at[8]] * 2 == at
    assert at[4] - at[0] >= 1_000_000
    assert at[8] - at[4] >= 1_000_000


def test_a_queue_that_is_closed_ends_a_slow_one(queue, together):
    first, *_ = queue.enqueue_many(ACME, [JobSpec("embed")] * 3)

    def cancel():
        with pytest.raises(StoreClosed):
            queue.bulk("cancel", JobFilter(), actor="alice", per_second=0.001)

    def close():
        queue.wait(ACME, first.job_id, 30)
        queue.close()

    together(cancel, close)


def test_a_job_that_moved_on_since_it_was_seen_is_left_alone(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    lease = queue.lease_next(ACME, worker_id="w")
    queue.cancel(ACME, jobs[1].job_id)
    queue.reschedule(ACME, jobs[2].job_id, priority=1)
    told = queue._engine.operate_many(jobs, Verb.CANCEL, "by alice", queue.now_us())
    assert [job.job_id for job in told] == [jobs[3].job_id]
    assert states(queue, jobs) == [JobState.LEASED, JobState.DEAD, JobState.PENDING, JobState.DEAD]
    assert queue.complete(lease).state == JobState.COMPLETED
    assert queue._engine.operate_many(jobs, Verb.RETRY, None, queue.now_us()) == []


@pytest.mark.parametrize("text", ["", "\udcff", "a\0b", "x" * 5000])
def test_a_text_that_no_error_can_have_is_refused_and_not_made_to_fit(queue, text):
    with pytest.raises(InvalidArgument, match="error "):
        queue.bulk("purge", JobFilter(error=text), actor="alice")


def test_jobs_that_were_listed_are_changed_together_and_one_that_moved_on_is_not(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 3)
    queue.cancel(ACME, jobs[1].job_id)
    done = queue.operate_many("cancel", [*jobs, jobs[2]], actor="alice", reason="why")
    assert [job.job_id for job in done] == [jobs[0].job_id, jobs[2].job_id]
    assert done[0].events[-1].detail == "by alice: why"
    assert [job.state for job in queue.operate_many("retry", done)] == [JobState.PENDING] * 2
    for wrong in ("fail", None):
        with pytest.raises(InvalidArgument):
            queue.operate_many(wrong, jobs)
    for wrong in ([jobs[0].key], [jobs[0].job_id], "jobs", [jobs[0]] * 1001):
        with pytest.raises(InvalidArgument):
            queue.operate_many("cancel", wrong)


def test_beside_workers_each_job_ends_one_way(queue, together):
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

    done, also_done, _ = together(work, work, cancel)
    counts = queue.counts()
    assert counts[JobState.COMPLETED] == done + also_done
    assert counts[JobState.DEAD] == sum(report.done for report in reports)
    assert counts[JobState.COMPLETED] + counts[JobState.DEAD] == jobs


def test_every_action_names_states_that_jobs_are_in():
    assert set(ACTIONS) == {"retry", "cancel", "archive", "purge"}
    assert all(action.states for action in ACTIONS.values())
