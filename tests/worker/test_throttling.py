"""`Throttled` and `Job.report_cost`."""

from __future__ import annotations

import logging
import threading

import pytest
from worker_tasks import call_api, call_api_in_process

from telha_queue import JobState, Queue, Scope, Unique
from telha_queue.errors import ConfigError, InvalidArgument, StorageError
from telha_queue.tasks.outcome import Requeued
from telha_queue.tasks.retry_classification import classify_exception
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import ErrorRules, Job, Released, Throttled, periodic, task
from tests.polling import TIMEOUT_SECS

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


async def call_api_async(job: Job) -> None:
    call_api(job)


TASKS = {
    "thread": task("call_api")(call_api),
    "async": task("call_api")(call_api_async),
    "batch": task("call_api", batch=4, batch_wait_secs=0)(lambda jobs: [call_api(job) for job in jobs]),
    "process": call_api_in_process,
}


def raising(error):
    def handle(job):
        raise error

    return task("call_api")(handle)


def reasons(queue, job):
    return [(wait.reason, wait.limit) for wait in queue.why_waiting(job)]


@pytest.mark.parametrize("mode", TASKS)
def test_handler_reports_its_cost_and_is_throttled(queue, clock, run_jobs, mode):
    queue.set_limit("api", by="scope", cost_rate=(1000, 60))
    queue.set_limit("unnamed", rate=(1000, 60))
    job = TASKS[mode].options(cost=600, max_attempts=1).enqueue(queue, ACME, b"429")
    run_jobs(queue, TASKS[mode])

    job, until = queue.find(job.job_id), clock() + 45_000_000
    assert (job.state, job.attempts, job.cost, job.not_before) == (JobState.PENDING, 0, 600, until)
    assert [(usage.scope, usage.cost, usage.cooldown_until) for usage in queue.limit_usage("api")] == [
        (ACME, 300, until)
    ]
    assert reasons(queue, queue.enqueue(ACME, "call_api")) == [("cooldown", "api")]
    assert reasons(queue, queue.enqueue(GLOBEX, "call_api")) == []


@pytest.mark.parametrize("limit", [None, {"by": "scope", "running": 100}], ids=["pause", "cooldown"])
@pytest.mark.parametrize("prefetch", [0, 8])
@pytest.mark.parametrize("is_async", [False, True], ids=["thread", "async"])
def test_worker_starts_no_other_job_of_the_key(
    queue, clock, start_worker, wait_until, caplog, is_async, prefetch, limit
):
    calls = []

    def handle(job):
        calls.append(job.scope)
        if len(calls) == 1:
            raise Throttled

    async def handle_async(job):
        handle(job)

    work = task("work")(handle_async if is_async else handle)
    if limit:
        queue.set_limit("api", **limit)
    for scope in (ACME, ACME, GLOBEX, ACME, GLOBEX):
        work.enqueue(queue, scope)
        clock.advance_us(1)
    caplog.set_level(logging.INFO, "telha_queue.worker")
    worker = start_worker(work, concurrency=1, prefetch=prefetch)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert calls == [ACME, GLOBEX, GLOBEX]
    assert [job.lease_generation for job in queue.list(GLOBEX)] == [1, 1]
    endings = {name: count for name, count in worker.counters.kinds["work"].endings.items() if count}
    assert endings == {"completed": 2, "throttled": 1, **({"released": 2} if prefetch else {})}
    assert [record.levelname for record in caplog.records if "is throttled for 30 s" in record.message] == ["INFO"]
    assert not worker._cooldowns.waiting

    clock.advance(30)
    wait_until(lambda: queue.counts()[JobState.COMPLETED] == 5)


@pytest.mark.quick
def test_worker_leases_nothing_until_the_cooldown_is_stored(queue, start_worker, monkeypatch):
    is_writing, may_write, throttle = threading.Event(), threading.Event(), type(queue).throttle

    def slow_throttle(*args, **kwargs):
        is_writing.set()
        assert may_write.wait(TIMEOUT_SECS)
        return throttle(*args, **kwargs)

    monkeypatch.setattr(type(queue), "throttle", slow_throttle)
    queue.set_limit("api", by="scope", rate=(100, 60))
    TASKS["thread"].enqueue(queue, ACME, b"429")
    worker = start_worker(TASKS["thread"])
    assert is_writing.wait(TIMEOUT_SECS)
    worker._poller.poll_now(TIMEOUT_SECS)  # a lease that began before the throttle may still be in flight
    held, other = (TASKS["thread"].enqueue(queue, scope) for scope in (ACME, GLOBEX))
    worker._poller.poll_now(TIMEOUT_SECS)
    may_write.set()
    assert queue.wait(GLOBEX, other.job_id, TIMEOUT_SECS).state is JobState.COMPLETED
    assert queue.find(held.job_id).lease_generation == 0


@pytest.mark.quick
def test_filling_batch_drops_the_jobs_of_a_throttled_key(queue, start_worker, wait_until):
    batches = []
    embed = task("embed", batch=3, batch_wait_secs=3600)(lambda jobs: batches.append([job.scope for job in jobs]))
    queue.set_limit("api", by="scope", rate=(100, 60))
    held = embed.enqueue(queue, ACME)
    worker = start_worker(embed, TASKS["thread"])
    wait_until(lambda: worker.load()["general"].used)
    TASKS["thread"].enqueue(queue, ACME, b"429")
    wait_until(lambda: worker.counters.total("throttled"))
    queue.enqueue_many(GLOBEX, [embed.spec()] * 2)
    assert worker.wait_idle(TIMEOUT_SECS)
    assert (batches, reasons(queue, held)) == ([[GLOBEX, GLOBEX]], [("cooldown", "api")])


@pytest.mark.quick
def test_unknown_limit_is_logged_and_ignored(queue, run_jobs, caplog):
    queue.set_limit("api", rate=(100, 60))
    job = queue.enqueue(ACME, "call_api")
    run_jobs(queue, raising(Throttled(limit="removed")))
    assert reasons(queue, job) == [("delay", None), ("cooldown", "api")]
    assert "ignoring the limit of Throttled: no limit 'removed'" in caplog.text


def test_report_cost_raises_only_for_a_bad_argument(monkeypatch, caplog):
    def fail(*args):
        raise StorageError("disk failure")

    queue = memory_queue()
    queue.enqueue(ACME, "call_api")
    job = Job(queue.lease_next(ACME, worker_id="w"), queue)
    for cost in (-1, 1.5, None, 10**12 + 1):
        with pytest.raises(InvalidArgument, match="cost must be"):
            job.report_cost(cost)
    queue.cancel(ACME, job.job_id)
    job.report_cost(5)
    monkeypatch.setattr(Queue, "report_cost", fail)
    job.report_cost(5)
    assert caplog.messages == [f"job {job.job_id}: could not report its cost: disk failure"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"delay_secs": [30]}, "delay_secs must be a number from 0 to 86400"),
        ({"limit": ""}, "a limit name"),
        ({"limit": 5}, "a limit name"),
    ],
)
def test_throttled_rejects_bad_arguments(arguments, message):
    with pytest.raises((TypeError, ValueError), match=message):
        Throttled(**arguments)


@pytest.mark.parametrize(
    ("members", "outcome"),
    [
        ([Throttled(delay_secs=5, limit="a"), Released(delay_secs=10**6)], Requeued(5, True, "a")),
        ([Throttled(delay_secs=5, limit="a"), Throttled(delay_secs=9, limit="b")], Requeued(9, True, None)),
    ],
)
def test_group_of_releases_is_throttled_if_one_member_is(members, outcome):
    assert classify_exception(ExceptionGroup("calls", members), ErrorRules()) == outcome


def test_periodic_task_has_its_cost_and_cannot_debounce(clock):
    queue, tidy = memory_queue(clock=clock), task("tidy", cost=70)(lambda job: None)
    run_due(queue, [periodic(every_secs=60)(tidy)])
    assert [job.cost for job in queue.list()] == [70]
    with pytest.raises(ConfigError, match="cannot debounce"):
        periodic(every_secs=60)(tidy.options(unique=Unique.debounce("tidy", 5)))


@pytest.mark.parametrize("cost", [-1, True, 1.0, len])
def test_task_rejects_a_bad_cost(cost):
    with pytest.raises(ConfigError, match="cost must be"):
        task("work", cost=cost)


def test_lease_in_flight_starts_no_released_job(queue, start_worker, monkeypatch):
    calls, leases = [], []
    is_leasing, is_throttling, has_leased = (threading.Event() for _ in range(3))
    lease_many, throttle = type(queue).lease_many, type(queue).throttle

    def slow_lease(*args, **kwargs):
        leases.append(None)
        if len(leases) != 2:
            return lease_many(*args, **kwargs)
        is_leasing.set()
        assert is_throttling.wait(TIMEOUT_SECS)
        jobs = lease_many(*args, **kwargs)
        has_leased.set()
        return jobs

    def slow_throttle(*args, **kwargs):
        is_throttling.set()
        assert has_leased.wait(TIMEOUT_SECS)
        return throttle(*args, **kwargs)

    @task("work")
    def work(job):
        calls.append(job.scope)
        if len(calls) == 1:
            assert is_leasing.wait(TIMEOUT_SECS)
            raise Throttled

    monkeypatch.setattr(type(queue), "lease_many", slow_lease)
    monkeypatch.setattr(type(queue), "throttle", slow_throttle)
    monkeypatch.setattr("telha_queue.worker.leasing.outcome_writer._LINGER_SECS", 0.2)  # one batch
    for _ in range(3):
        work.enqueue(queue, ACME)
    assert start_worker(work, concurrency=1, prefetch=8).wait_idle(TIMEOUT_SECS)
    assert calls == [ACME]
