"""Describing and finding Celery tasks, and leaving internal scopes out of totals."""

from unittest.mock import Mock

import pytest

from telha_queue import JobState, Scope
from telha_queue.contrib.celery_messages import job_headers
from telha_queue.facade import framework_tasks
from telha_queue.render import describe, lookup
from telha_queue.render.internal import without_internal
from telha_queue.search import JobFilter
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.testing import memory_queue
from tests.celery_jobs import CELERY, CONTROL, TASK_ID, enqueue_events, enqueue_task

pytestmark = pytest.mark.quick


@pytest.fixture
def queue(clock):
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.mark.parametrize(
    ("args", "kwargs", "shown"),
    [
        ("()", "{}", ""),
        (
            "[1, (2,)]",
            "{'a': {'b': 1}, 'c': \"'d': (\", 'e': 'it\\'s {'}",
            "1, (2,), a={'b': 1}, c=\"'d': (\", e='it\\'s {'",
        ),
        ("(<card>,)", "<hidden>", "<card>, <hidden>"),
        ("('aaa...', ...)", "{'a b': 1, 'c': 'x...', ...}", "'aaa...', ..., 'a b': 1, c='x...', ..."),
        ("('\ud800',)", "{}", "'\\ud800'"),
        (None, 5, "…"),
    ],
)
def test_call(queue, args, kwargs, shown):
    assert framework_tasks.task_of(enqueue_task(queue, argsrepr=args, kwargsrepr=kwargs)).call == f"shop.total({shown})"


@pytest.mark.parametrize(
    "payload",
    [
        b"",
        b'{"body":\xff',
        b'{"body":' + b"[" * 9999,
        b'{"body":1,"headers":{"task":"a"}}',
        b'{"body":1,"properties":1}',
    ],
    ids=range(5),
)
def test_other_payloads_are_not_tasks(queue, payload):
    job = queue.enqueue(CELERY, "a:b", payload, headers={"task_id": "1"})
    assert framework_tasks.task_of(job) is framework_tasks.listed_task(job) is None


def test_list_takes_the_call_of_a_large_message_from_a_header(queue):
    headers = job_headers("i" * 200, {"task": "a", "argsrepr": "\n" + "😀" * 999}, 40_000)
    job = queue.enqueue(CELERY, "q:a", bytes(40_000), headers=headers)
    assert framework_tasks.listed_task(job).call == "a(\\n" + "😀" * 155 + "…"
    assert framework_tasks.listed_task(queue.enqueue(CELERY, "q:a", bytes(40_000), headers={"task_id": "1"})) is None


@pytest.mark.parametrize(
    ("result", "note"),
    [
        (b'{"state": "SUCCESS", "result": "7"}', "succeeded: 7"),
        (b'{"state": "RETRY", "reason": "in 3s"}', "retried in a new job: in 3s"),
        (b'{"state": "REVOKED", "reason": "revoked"}', "revoked"),
        (None, "acknowledged, outcome not recorded"),
    ],
)
def test_note_tells_the_start_and_the_outcome(queue, result, note):
    def note_of(job):
        return dict(describe.fields(job, CELERY, job.payload, queue.now_us()))["state"]

    enqueue_task(queue)
    job = queue.lease_next(CELERY, worker_id="w")
    assert note_of(job).startswith("leased, prefetched, worker w")
    assert note_of(queue.checkpoint(job, framework_tasks.STARTED)).startswith("leased, running, worker w")
    assert note_of(queue.complete(job, result=result)) == f"completed, {note}"


def test_progress_marks_the_start_of_a_task_with_acks_late(queue):
    def rows_of(job):
        return dict(describe.fields(job, CELERY, job.payload, queue.now_us()))

    enqueue_task(queue)
    job = queue.progress(queue.lease_next(CELERY, worker_id="w"), 0, "started")
    assert rows_of(job)["state"].startswith("leased, running")
    queue.release(job)
    job = queue.lease_next(CELERY, worker_id="w")
    assert rows_of(job)["state"].startswith("leased, prefetched")
    assert "progress" not in rows_of(queue.complete(queue.progress(job, 0, "started")))


def test_task_is_found_beyond_the_first_page(queue, clock, monkeypatch):
    monkeypatch.setattr("telha_queue.queue.MAX_SCANNED_JOBS", 2)
    job = enqueue_task(queue)
    for number in range(5):
        clock.advance(1)
        enqueue_task(queue, str(number))
    assert lookup.find_task(queue, None, TASK_ID)[0][::2] == ([job], 6)
    stopped, _ = lookup.find_task(queue, None, TASK_ID, max_scanned=4)
    assert not stopped.jobs
    assert stopped.after


def test_internal_jobs_of_a_shared_kind_are_subtracted(queue, clock):
    enqueue_events(queue)
    clock.advance(1)
    own = queue.enqueue(Scope.named("orders.control"), "celeryev.1:message", b"")
    view = without_internal(queue)
    assert {state: count for state, count in view.counts(None, "celeryev").items() if count} == {JobState.PENDING: 1}
    assert not any(view.counts(None, "other").values())
    assert (view.scopes(), view.ready_count(), view.oldest_ready()) == ([own.scope], 1, own.created_at)
    assert view.counts(CONTROL) == queue.counts(CONTROL)


def test_pages_are_full_and_complete_between_internal_jobs(queue, clock):
    jobs = []
    for _ in range(5):
        jobs.append(enqueue_task(queue))
        clock.advance(1)
        enqueue_events(queue)
    view = without_internal(queue)
    first = view.search(JobFilter(), limit=2)
    assert (first.jobs, view.search(JobFilter(), after=first.after).jobs) == (jobs[:2:-1], jobs[2::-1])
    assert view.list(limit=2, newest=True) == jobs[:2:-1]
    assert view.list(limit=3, after=jobs[0]) == jobs[1:4]


def test_throughput_does_not_fall_when_an_internal_job_ends_between_reads():
    counter, totals = ThroughputCounter(), iter([(5, 0), (2, 0), (5, 0), (3, 0)])
    counter._counting_engine = Mock(throughput=lambda _: next(totals))
    assert counter.totals_without([CONTROL]) == counter.totals_without([CONTROL]) == (3, 0)
