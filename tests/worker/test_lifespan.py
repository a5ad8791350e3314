"""Resources that a worker opens once per process."""

import asyncio
import os
import threading
from pathlib import Path

import hook_tasks
import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError, PermissionDenied
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, ErrorRules, Worker, hooks, task

ACME = Scope.named("acme")
ACT = hook_tasks.in_every_mode(hook_tasks.act.function, codec=JSON, keeps_result=True)
LIFESPAN = {"pool": hook_tasks.pool, "client": hook_tasks.client}
STEPS = ["open pool", "open client", "close client", "close pool"]


def steps(caplog, pid=None):
    return [line.message for line in caplog.records if line.name == "hooks" and line.process == (pid or os.getpid())]


@pytest.mark.parametrize("mode", ACT)
def test_resources_open_once_per_process(queue, run_jobs, caplog, mode):
    jobs = [ACT[mode].enqueue(queue, ACME, "return") for _ in range(3)]
    run_jobs(queue, ACT[mode], lifespan=LIFESPAN)
    for result in (ACT[mode].result_of(queue.find(job.job_id)) for job in jobs):
        assert result["pool"] == result["client"] == result["pid"]
        assert steps(caplog, result["pid"]) == STEPS
    assert steps(caplog) == STEPS


def test_resources_enclose_every_lease_and_outcome(queue, run_jobs):
    states = []

    def observe():
        states.append(queue.find(job.job_id).state)
        yield
        states.append(queue.find(job.job_id).state)

    job = queue.enqueue(ACME, "x")
    run_jobs(queue, task("x")(lambda job: None), lifespan={"observe": observe})
    assert states == [JobState.PENDING, JobState.COMPLETED]


def test_async_resources_share_the_loop_of_async_handlers(queue, run_jobs):
    loops = []

    class Session:
        def __init__(self):
            loops.append(asyncio.get_running_loop())

        async def __aenter__(self):
            return self

        async def __aexit__(self, *error):
            loops.append(asyncio.get_running_loop())

    @task("x")
    async def handler(job):
        assert isinstance(job.resources["session"], Session)
        loops.append(asyncio.get_running_loop())

    queue.enqueue_many(ACME, [handler.spec()] * 2)
    run_jobs(queue, handler, lifespan={"session": Session})
    assert loops == [loops[0]] * 4


@pytest.mark.quick
def test_cancelled_handlers_unwind_before_resources_close(queue, start_worker):
    order, started = [], threading.Event()

    def resource():
        yield
        order.append("closed")

    @task("x")
    async def handler(job):
        try:
            started.set()
            await asyncio.Event().wait()
        finally:
            await asyncio.to_thread(threading.Event().wait, 0.05)
            order.append("unwound")

    handler.enqueue(queue, ACME)
    worker = start_worker(handler, lifespan={"resource": resource})
    assert started.wait(20)
    assert not worker.stop(grace_secs=0)
    assert order == ["unwound", "closed"]


def broken():
    raise OSError("connection refused")
    yield


async def broken_async():
    raise OSError("connection refused")
    yield


@pytest.mark.parametrize("factory", [broken, broken_async])
def test_failure_to_open_stops_the_start(queue, run_jobs, caplog, factory):
    job = queue.enqueue(ACME, "act")
    with pytest.raises(ConfigError, match="cannot open lifespan resource 'db': OSError: connection refused"):
        run_jobs(queue, ACT["thread"], lifespan={**LIFESPAN, "db": factory})
    assert steps(caplog) == STEPS
    assert len(queue.find(job.job_id).events) == 1


@pytest.mark.quick
def test_rejected_start_closes_the_resources(monkeypatch, caplog):
    def deny(scope):
        raise PermissionDenied("no lease permission")

    queue = memory_queue()
    monkeypatch.setattr(queue, "ready_ticket", deny)
    worker = Worker(queue, tasks=[ACT["thread"]], lifespan=LIFESPAN)
    with pytest.raises(ConfigError, match="no lease permission"):
        worker.start()
    assert steps(caplog) == STEPS
    worker.stop()


def test_failure_to_open_in_a_child_is_retried(queue, clock, start_worker, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (marker := Path(f"no-pool-for-children-of-{os.getpid()}")).touch()
    job = hook_tasks.act.enqueue(queue, ACME, "return")
    worker = start_worker(hook_tasks.act, lifespan=LIFESPAN, rules=ErrorRules(unknown="dead"))
    assert worker.wait_idle()
    assert "cannot open lifespan resource 'pool': OSError: too many" in queue.find(job.job_id).events[-1].detail
    marker.unlink()
    clock.advance(secs=10)
    assert worker.wait_idle()
    assert queue.find(job.job_id).state is JobState.COMPLETED


@pytest.mark.quick
def test_failure_to_close_is_logged_and_the_others_still_close(caplog, monkeypatch):
    def raises():
        yield
        raise OSError("flush failed")

    async def hangs():
        yield
        await asyncio.Event().wait()

    monkeypatch.setattr(hooks, "CLOSE_TIMEOUT_SECS", 0.01)
    with Worker(memory_queue(), tasks=[ACT["thread"]], lifespan={"p": hook_tasks.pool, "a": raises, "b": hangs}):
        pass
    errors = [(line.message, line.exc_info[0]) for line in caplog.records if line.exc_info]
    assert errors == [
        ("cannot close lifespan resource 'b'", TimeoutError),
        ("cannot close lifespan resource 'a'", OSError),
    ]
    assert steps(caplog) == ["open pool", "close pool"]


def test_missing_resource_names_the_available_ones():
    queue = memory_queue()
    queue.enqueue(ACME, "x")
    [job] = run_due(queue, [task("x")(lambda job: job.resources["db"])], lifespan={"pool": hook_tasks.pool})
    assert "no resource 'db'; the worker's lifespan has ['pool']" in job.events[-1].detail


@pytest.mark.parametrize(
    ("value", "message"),
    [
        (hook_tasks.pool, "lifespan must map names to functions"),
        ({"client": hook_tasks.client()}, r"resource 'client' must be a function f\(\)"),
        ({"db": lambda app: None}, "missing a required argument: 'app'"),
    ],
)
def test_invalid_lifespan(value, message):
    with pytest.raises(ConfigError, match=message):
        Worker(memory_queue(), tasks=[ACT["thread"]], lifespan=value)


def test_resource_that_closes_by_itself_stops_the_worker(caplog):
    async def lose_connection():
        raise OSError("keepalive failed")

    async def client():
        async with asyncio.TaskGroup() as group:
            group.create_task(lose_connection())
            yield

    assert Worker(memory_queue(), tasks=[task("x")(print)], lifespan={"client": client}).run() == 7
    assert "lifespan resource 'client' closed while in use" in caplog.text
