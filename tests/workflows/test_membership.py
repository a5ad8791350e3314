"""Bulk actions skip only the jobs that a workflow needs left alone."""

from functools import partial

import pytest

from telha_queue import JobState, membership
from telha_queue.search import JobFilter
from telha_queue.testing import run_due
from telha_queue.worker import JSON, Permanent, task
from telha_queue.workflows import CONTROL_TASKS, retry_from
from tests.workflows.harness import ACME, Calls, Run, child


@pytest.fixture
def calls():
    return Calls(bad=[Permanent("down")])


@pytest.fixture
def send(calls):
    return task("send", codec=JSON, keeps_result=True)(lambda job, name: calls(name))


def bulk(queue, action, dry_run=False, limit=None, **fields):
    report = queue.bulk(action, JobFilter(ACME, **fields), actor="operator", dry_run=dry_run, limit=limit)
    assert report.refused == sum(report.reasons.values())
    return report.done, report.reasons


@pytest.mark.quick
def test_retry_skips_the_losers_of_a_race_unless_named(queue, send, calls):
    specs = [child(send, "bad"), child(send, "sms"), child(send.options(delay_secs=600), "call")]
    Run(queue, lambda flow: flow.first("race", specs), send).result()
    queue.cancel(ACME, send.enqueue(queue, ACME, "mail").job_id)
    assert bulk(queue, "retry", dry_run=True) == (0, {membership.SUPERSEDED: 2})
    assert bulk(queue, "retry") == (1, {membership.SUPERSEDED: 2})
    assert bulk(queue, "retry", id_prefix=str(queue.list(ACME, state=JobState.DEAD)[0].job_id)) == (1, {})


@pytest.mark.quick
def test_retry_skips_a_replaced_child(queue, send):
    run = Run(queue, lambda flow: flow.gather("all", [child(send, "bad")]), send)
    run.run()
    retry_from(queue, ACME, run.job_id, 1)
    assert bulk(queue, "retry") == (0, {membership.SUPERSEDED: 1})
    assert run.result() == ["bad"]
    assert bulk(queue, "retry") == (0, {membership.SUPERSEDED: 1})


@pytest.mark.quick
@pytest.mark.parametrize("step", ["start", "defer", "partial", "restart"])
def test_retry_runs_a_failed_job_that_nothing_replaced(queue, send, step):
    rounds = []

    def function(flow):
        if step == "partial":
            flow.gather("all", [child(send, "bad")], partial=True)
        elif not rounds:
            rounds.append((flow.defer if step == "defer" else flow.start)("one", child(send, "bad")))
            if step == "restart":
                flow.restart(send.spec("")._replace(kind="flow", payload=flow.job.record.payload))
        return 1

    Run(queue, function, send).result()
    assert bulk(queue, "retry") == (1, {})


def test_cancelling_children_can_be_undone_and_spares_the_clean_up(queue, send, calls):
    def function(flow):
        flow.defer("undo", child(send, "refund"))
        return flow.gather("all", [child(send, "pay")])

    run = Run(queue, function, send)
    run.run(tasks=CONTROL_TASKS)
    done, reasons = bulk(queue, "cancel", kinds=["send", "telha."])
    assert (done, {*reasons}) == (1, {membership.CLEANS_UP, membership.WAKES})
    assert bulk(queue, "retry") == (1, {})
    assert (run.result(), calls) == (["pay"], ["pay", "refund"])


@pytest.mark.parametrize("is_cancelled", [False, True])
def test_purge_keeps_uncollected_results(queue, send, calls, is_cancelled):
    run = Run(queue, lambda flow: flow.gather("all", [child(send, "pay")]), send)
    run.run(tasks=[])
    run_due(queue, [send], scope=ACME)
    if is_cancelled:
        queue.cancel(ACME, run.job_id)
    assert bulk(queue, "purge", kinds="send") == (0, {membership.UNCOLLECTED: 1})
    bulk(queue, "retry")
    assert run.result() == calls == ["pay"]
    assert bulk(queue, "purge", kinds="send") == (1, {})


@pytest.fixture
def waiting_run(queue, send):
    """A workflow with a deferred job and an uncollected result."""

    def function(flow):
        flow.defer("undo", child(send, "refund"))
        return flow.gather("all", [child(send, "pay")])

    run = Run(queue, function, send)
    run.run(tasks=[])
    run_due(queue, [send], scope=ACME)
    return run


@pytest.mark.parametrize("limit", [None, 100])
def test_tenant_can_be_purged(queue, waiting_run, limit):
    assert bulk(queue, "cancel", limit=limit)[1] == bulk(queue, "purge", limit=limit)[1] == {}
    assert queue.list(ACME) == []


def test_cancelling_part_of_a_tenant_spares_the_clean_up(queue, waiting_run, calls):
    assert bulk(queue, "cancel", text="refund") == (0, {membership.CLEANS_UP: 1})
    assert bulk(queue, "cancel", kinds=["flow", "send"]) == (1, {membership.CLEANS_UP: 1})
    assert bulk(queue, "cancel", text="refund") == (0, {membership.CLEANS_UP: 1})
    waiting_run.run()
    assert calls == ["pay", "refund"]


@pytest.mark.parametrize("limit", [1, 2, 3])
def test_skipped_jobs_do_not_count_against_the_limit(queue, send, limit):
    losers = [child(send.options(delay_secs=600), "call")] * 4
    Run(queue, lambda flow: flow.first("race", [child(send, "sms"), *losers]), send).result()
    for _ in range(limit + 1):
        queue.cancel(ACME, send.enqueue(queue, ACME, "mail").job_id)
    reports = [queue.bulk("retry", JobFilter(ACME), actor="operator", limit=limit) for _ in range(3)]
    assert [report.done for report in reports] == [limit, 1, 0]
    for report in reports:
        assert (report.refused, report.uncounted, sum(report.reasons.values())) == (0, 4, 4)


@pytest.mark.parametrize("dry_run", [False, True])
@pytest.mark.parametrize("limit", range(1, 9))
def test_matched_equals_the_limit_until_the_last_page(queue, send, limit, dry_run):
    losers = [child(send.options(delay_secs=600), "call")] * 4
    Run(queue, lambda flow: flow.first("race", [child(send, "sms"), *losers]), send).result()
    for _ in range(3):
        queue.cancel(ACME, send.enqueue(queue, ACME, "mail").job_id)
    retry = partial(queue.bulk, "retry", JobFilter(ACME), actor="operator", limit=limit, dry_run=dry_run)
    pages = [retry()]
    while pages[-1].after is not None:
        assert pages[-1].matched == limit
        pages.append(retry(after=pages[-1].after))
    assert pages[-1].matched < limit
    assert sum(page.matched - page.refused for page in pages) == 3
    assert sum(page.matched + page.uncounted for page in pages) == 7


@pytest.mark.parametrize("limit", [1, 2, 3, 4])
def test_limited_dry_run_skips_the_same_jobs_as_the_action(queue, waiting_run, limit):
    preview = queue.bulk("cancel", JobFilter(ACME), actor="operator", limit=limit, dry_run=True)
    report = queue.bulk("cancel", JobFilter(ACME), actor="operator", limit=limit)
    assert (report.matched, report.reasons) == (preview.matched, preview.reasons)
    assert 0 < report.done == preview.matched - preview.refused <= limit
