"""Workers under limits: groups, fairness, prefetch and full backlogs."""

from __future__ import annotations

import asyncio
import threading
from contextlib import suppress

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope
from telha_queue.worker import ErrorRules, Job, Worker, periodic, task
from telha_queue.worker.execution.inline import run_due
from telha_queue.worker.leasing import poller

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
MINUTE_US = 60_000_000


@pytest.fixture
def quick_retries(monkeypatch):
    monkeypatch.setattr(poller, "_ERROR_RETRY_SECS", 0.01)
    monkeypatch.setattr(poller, "_LIMITS_REFRESH_SECS", 0)


def minutely(misfire="one"):
    ticks = []

    @periodic("* * * * *", misfire=misfire)
    @task("tidy")
    def tidy(job: Job) -> None:
        ticks.append(int(job.headers["telha-tick"]) // MINUTE_US)

    return tidy, ticks


def test_workers_run_each_group_in_order(queue, start_worker, wait_until):
    runs = {"a": [], "b": []}
    work = task("work")(lambda job: runs[job.group].append(job.payload[0]))
    queue.set_limit("serial", by="group", running=1, ordered=True)
    queue.enqueue_many(ACME, [work.options(group=group).spec(bytes([n])) for n in range(6) for group in runs])
    start_worker(work)
    start_worker(work, prefetch=8)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 12)
    assert runs["a"] == runs["b"] == list(range(6))


@pytest.mark.parametrize("prefetch", [0, 5])
def test_worker_serves_tenants_by_weight(tmp_path, prefetch):
    scopes = []
    work = task("work")(lambda job: scopes.append(job.scope))
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os", fairness="fair")) as queue:
        queue.set_weight(ACME, 3)
        queue.enqueue_many(ACME, [work.spec()] * 12)
        queue.enqueue_many(GLOBEX, [work.spec()] * 4)
        with Worker(queue, tasks=[work], concurrency=1, prefetch=prefetch) as worker:
            assert worker.wait_idle()
    assert [scopes[start : start + 4].count(GLOBEX) for start in range(0, 16, 4)] == [1] * 4


@pytest.mark.usefixtures("quick_retries")
@pytest.mark.parametrize("rule", ["rate", "cost_rate"])
def test_prefetch_is_suspended_while_a_rate_applies(queue, start_worker, wait_until, rule):
    finish = threading.Event()
    work = task("mail:send")(lambda job: finish.wait())
    queue.set_limit("smtp", kinds="mail:", **{rule: (100, 60)})
    queue.set_limit("other kind", kinds="sms", rate=(1, 60))
    queue.set_limit("other scope", scope=GLOBEX, rate=(1, 60))
    queue.enqueue_many(ACME, [work.spec()] * 10)
    try:
        worker = start_worker(work, scope=ACME, concurrency=2, prefetch=4)
        worker._poller.poll_now(60)
        assert queue.counts()[JobState.LEASED] == 2
        queue.remove_limit("smtp")
        worker._poller.poll_now(60)
        assert queue.counts()[JobState.LEASED] == 6
    finally:
        finish.set()


@pytest.mark.quick
def test_idle_worker_wakes_when_the_rate_allows(queue, clock, start_worker, wait_until):
    work = task("work")(lambda job: None)
    queue.set_limit("slow", rate=(2, 60))
    queue.enqueue_many(ACME, [work.spec()] * 4)
    assert start_worker(work).wait_idle()
    assert queue.counts()[JobState.COMPLETED] == 2
    clock.advance(secs=60)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 4)


@pytest.mark.quick
def test_job_is_retried_when_its_follow_up_does_not_fit(queue, clock):
    @task("parent")
    def parent(job: Job) -> None:
        with job.completing() as transaction:
            transaction.enqueue(ACME, "child", b"new")

    queue.set_limit("backlog", kinds="child", waiting=1)
    filler = queue.enqueue(ACME, "child")
    parent.enqueue(queue, ACME)
    [job] = run_due(queue, [parent], rules=ErrorRules(unknown="dead"))
    assert (job.state, job.last_error.partition(":")[0]) == (JobState.PENDING, "BacklogFull")
    queue.cancel(ACME, filler.job_id)
    clock.set_us(job.not_before)
    assert [job.state for job in run_due(queue, [parent])] == [JobState.COMPLETED]
    assert [job.payload for job in queue.list(ACME, state=JobState.PENDING)] == [b"new"]


@pytest.mark.quick
@pytest.mark.usefixtures("quick_retries")
def test_worker_drains_the_backlog_that_refuses_its_tick(queue, start_worker, wait_until):
    work = task("work")(lambda job: None)
    queue.set_limit("backlog", waiting=2)
    queue.enqueue_many(ACME, [work.spec()] * 2)
    worker = start_worker(work, minutely()[0])
    wait_until(lambda: [job.kind for job in queue.list(None, state=JobState.PENDING)] == ["tidy"])
    assert worker.is_ready


@pytest.mark.usefixtures("quick_retries")
@pytest.mark.parametrize(("misfire", "count"), [("all", 5), ("one", 2)])
def test_refused_tick_runs_once_there_is_room(queue, clock, start_worker, wait_until, misfire, count):
    tidy, ticks = minutely(misfire)
    worker = start_worker(tidy)
    assert worker.wait_idle()
    queue.enqueue(ACME, "other")
    queue.set_limit("backlog", waiting=1)
    clock.advance(secs=60)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 1)
    clock.advance(secs=240)
    queue.remove_limit("backlog")
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == count)
    assert sorted(ticks) == list(range(ticks[0], ticks[0] + count))


class Stuck:
    """A task whose first job ignores its timeout until `finish` is set."""

    def __init__(self, queue, clock, mode):
        self.started, self.finish, self.jobs, self.runs = threading.Event(), threading.Event(), [], []

        def handle(job):
            self.runs.append(job.payload)
            if not self.jobs:
                self.jobs.append(job)
                self.started.set()
                self.finish.wait(20)

        async def handle_async(job):
            call = asyncio.ensure_future(asyncio.to_thread(handle, job))
            while not call.done():
                with suppress(asyncio.CancelledError):
                    await asyncio.shield(call)

        function = {"thread": handle, "async": handle_async, "batch": lambda jobs: handle(jobs[0])}[mode]
        settings = {"batch": 2, "batch_wait_secs": 0} if mode == "batch" else {}
        self.task = task("step", timeout_secs=10, max_attempts=1, **settings)(function).options(group="order")
        self.first, self.second = (self.task.enqueue(queue, ACME, payload) for payload in (b"charge", b"ship"))


@pytest.mark.parametrize("limit", [{"running": 1}, {"running": 1, "ordered": True}], ids=["running", "ordered"])
@pytest.mark.parametrize("mode", ["thread", "async", "batch"])
def test_timed_out_handler_keeps_its_place_until_it_returns(queue, clock, start_worker, mode, limit):
    queue.set_limit("serial", by="group", **limit)
    stuck = Stuck(queue, clock, mode)
    worker = start_worker(stuck.task)
    assert stuck.started.wait(20)
    clock.advance(secs=10)
    assert stuck.jobs[0].lost.wait(20)
    assert not worker.wait_idle(0.02)
    assert (queue.find(stuck.first.job_id).state, stuck.runs) == (JobState.LEASED, [b"charge"])
    stuck.finish.set()
    assert queue.wait(ACME, stuck.first.job_id, 20).dead_reason == "timeout"
    assert queue.wait(ACME, stuck.second.job_id, 20).state == JobState.COMPLETED


@pytest.mark.parametrize(("kinds", "held_secs"), [("step", 100), ("other", 0)])
def test_hung_handler_keeps_its_place_for_one_ttl(queue, clock, start_worker, caplog, kinds, held_secs):
    queue.set_limit("serial", kinds=kinds, running=1)
    stuck = Stuck(queue, clock, "thread")
    worker = start_worker(stuck.task, lease_ttl_secs=100, reaper=False, concurrency=1)
    assert stuck.started.wait(20)
    clock.advance(secs=10)
    assert stuck.jobs[0].lost.wait(20)
    clock.advance(secs=held_secs)
    assert worker.wait_idle(20)
    assert (queue.find(stuck.first.job_id).dead_reason, stuck.runs) == ("timeout", [b"charge", b"ship"])
    assert ("although its handler still runs" in caplog.text) == bool(held_secs)
    stuck.finish.set()


@pytest.mark.parametrize("returns", [True, False])
def test_shutdown_waits_briefly_for_a_handler_under_a_limit(queue, clock, start_worker, monkeypatch, returns):
    monkeypatch.setattr("telha_queue.worker.lifecycle.stop_sequence._LIMITED_WAIT_SECS", 20 if returns else 0.02)
    queue.set_limit("serial", running=1)
    stuck, states = Stuck(queue, clock, "thread"), []
    worker = start_worker(stuck.task)
    assert stuck.started.wait(20)
    stuck.jobs[0].lost.on_set(lambda: (states.append(queue.list()[-1].state), returns and stuck.finish.set()))
    assert not worker.stop(0)
    job = queue.find(stuck.first.job_id)
    assert (states, job.attempts, job.events[-1].transition) == ([JobState.LEASED], 0, "released")
    stuck.finish.set()
