"""Middleware around thread, async and process tasks, and around batches."""

import asyncio
from contextlib import contextmanager, nullcontext, suppress
from contextvars import ContextVar
from queue import SimpleQueue

import hook_tasks
import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, Permanent, Released, Worker, task

ACME = Scope.named("acme")
ACT = hook_tasks.in_every_mode(hook_tasks.act.function, codec=JSON, keeps_result=True)
SHOUT = hook_tasks.in_every_mode(hook_tasks.shout.function, **hook_tasks.SHOUT)
MIDDLEWARE = [hook_tasks.outer, hook_tasks.inner]


def steps(job):
    return [event.detail for event in job.events if event.transition == "stats"]


@pytest.mark.parametrize("mode", ACT)
def test_middleware_nests_and_sees_exceptions_before_the_rules(queue, run_jobs, mode):
    actions = ("return", "raise", "translate", "suppress", "refuse")
    jobs = [ACT[mode].enqueue(queue, ACME, action) for action in actions]
    run_jobs(queue, ACT[mode], middleware=MIDDLEWARE)
    returned, raised, translated, suppressed, refused = (queue.find(job.job_id) for job in jobs)
    assert steps(returned) == ["outer", "inner", "handler", "outer done"]
    assert ACT[mode].result_of(returned)["tenant"] == "acme"
    assert (steps(raised)[-1], raised.state, raised.attempts) == ("outer saw KeyError", JobState.PENDING, 1)
    assert "raise KeyError(action)" in raised.events[-1].detail
    assert (steps(translated)[-1], translated.dead_reason) == ("outer saw Permanent", "not_retryable")
    assert (suppressed.state, suppressed.result) == (JobState.COMPLETED, None)
    assert (steps(refused), refused.attempts) == (["outer", "inner", "outer saw Released"], 0)
    assert hook_tasks.tenant.get() == "nobody"


@pytest.mark.parametrize("mode", SHOUT)
def test_middleware_wraps_each_job_of_a_batch(queue, run_jobs, mode):
    jobs = [SHOUT[mode].enqueue(queue, ACME, word) for word in ("a", "refuse", "transient")]
    run_jobs(queue, SHOUT[mode], middleware=MIDDLEWARE)
    done, refused, failed = (queue.find(job.job_id) for job in jobs)
    assert (steps(done), SHOUT[mode].result_of(done)) == (["outer", "inner", "a", "outer done"], "A of 2")
    assert steps(refused) == ["outer", "inner", "outer saw Released"]
    assert (steps(failed)[-1], failed.attempts) == ("outer saw TimeoutError", 1)


@pytest.mark.quick
def test_jobs_of_a_batch_exit_in_reverse_order():
    order = []

    def record(job):
        order.append(b"enter " + job.payload)
        yield
        order.append(b"exit " + job.payload)
        if job.payload == b"2":
            raise Permanent("commit failed")

    queue = memory_queue()
    for payload in (b"1", b"2"):
        queue.enqueue(ACME, "x", payload)
    jobs = run_due(queue, [task("x", batch=2)(lambda jobs: order.append(b"handler"))], middleware=[record])
    assert order == [b"enter 1", b"enter 2", b"handler", b"exit 2", b"exit 1"]
    assert [job.state for job in jobs] == [JobState.COMPLETED, JobState.DEAD]


@pytest.mark.quick
def test_timeout_unwinds_the_middleware_of_an_async_task(queue, clock, start_worker):
    seen = []

    async def observe(job):
        try:
            yield
        except BaseException as error:
            seen.append((type(error), job.lost.reason))
            raise

    @task("x", timeout_secs=5)
    async def handler(job):
        clock.advance(secs=5)
        await asyncio.Event().wait()

    job = handler.enqueue(queue, ACME)
    assert start_worker(handler, middleware=[observe]).wait_idle()
    assert seen == [(asyncio.CancelledError, "timeout")]
    assert queue.find(job.job_id).events[-1].detail.startswith("timeout")


@pytest.mark.quick
@pytest.mark.parametrize("error", [StopIteration, SystemExit])
def test_unusual_exceptions_reach_the_rules_unchanged(error):
    def handler(job):
        raise error("odd")

    queue = memory_queue()
    queue.enqueue(ACME, "x")
    [job] = run_due(queue, [task("x")(handler)], middleware=MIDDLEWARE)
    assert job.events[-1].detail.startswith(f"{error.__name__}: odd")


def test_middleware_without_a_context_manager_fails_the_job():
    queue = memory_queue()
    queue.enqueue(ACME, "x")
    [job] = run_due(queue, [task("x")(pytest.fail)], middleware=[lambda job: None])
    assert "must yield once or return a context manager, not NoneType" in job.events[-1].detail


async def forgets_to_yield(job): ...


@pytest.mark.parametrize(
    ("middleware", "message"),
    [
        (hook_tasks.outer, "middleware must be a list"),
        ([lambda job, call_next: None], r"must be a function f\(job\) .* 'call_next'"),
        ([forgets_to_yield], "an async function without yield"),
        ([nullcontext()], "not an object of type nullcontext"),
        ([contextmanager(lambda job: iter([1]))], "middleware and lifespan functions must be defined at module level"),
    ],
)
def test_invalid_middleware(middleware, message):
    with pytest.raises(ConfigError, match=message):
        Worker(memory_queue(), tasks=[hook_tasks.act], middleware=middleware)


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(("batch", "expected"), [(None, [ACME]), (2, [None])])
def test_handler_never_sees_the_context_of_another_job(batch, expected, is_async):
    tenant, seen = ContextVar("tenant", default=None), []

    def admit_acme(job):
        token = tenant.set(job.scope)
        if job.scope != ACME:
            raise Permanent("unknown tenant")
        yield
        tenant.reset(token)

    def handle(jobs):
        seen.append(tenant.get())

    async def handle_async(jobs):
        handle(jobs)

    queue = memory_queue()
    jobs = [queue.enqueue(scope, "x") for scope in (ACME, Scope.named("other"))]
    run_due(queue, [task("x", batch=batch)(handle_async if is_async else handle)], middleware=[admit_acme])
    assert seen == expected
    assert [queue.find(job.job_id).state for job in jobs] == [JobState.COMPLETED, JobState.DEAD]


@pytest.mark.parametrize("batch", [None, 2])
def test_handler_is_skipped_if_the_job_times_out_in_middleware(queue, clock, start_worker, batch):
    calls, seen = [], SimpleQueue()

    def wait_for_timeout(job):
        clock.advance(secs=6)
        assert job.lost.wait(20)
        try:
            yield
        except Released as error:
            seen.put(error)
            raise

    job = queue.enqueue(ACME, "x")
    worker = start_worker(task("x", batch=batch, timeout_secs=5)(calls.append), middleware=[wait_for_timeout])
    assert "lease ended" in str(seen.get(timeout=20))
    assert worker.wait_idle()
    assert (calls, queue.find(job.job_id).attempts) == ([], 1)


@pytest.mark.parametrize(("yields", "message"), [(0, "generator didn't yield"), (2, "generator didn't stop")])
def test_generator_that_does_not_yield_once_fails_the_job(queue, start_worker, yields, message):
    def around(job):
        yield from range(yields)

    x = task("x")(lambda job: None)
    job = x.enqueue(queue, ACME)
    assert start_worker(x, middleware=[around]).wait_idle()
    assert message in queue.find(job.job_id).last_error


def test_result_survives_a_suppressed_error_of_inner_middleware(queue, start_worker):
    def inner(job):
        yield
        raise KeyError

    x = task("x", keeps_result=True)(lambda job: b"kept")
    job = x.enqueue(queue, ACME)
    assert start_worker(x, middleware=[lambda job: suppress(KeyError), inner]).wait_idle()
    assert queue.find(job.job_id).result == b"kept"
