"""A process that a handler forks exits at the end of the handler, and stores no outcome."""

import asyncio
import os
import signal
from contextlib import contextmanager

import pytest
import worker_tasks

from telha_queue import App, JobState, Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import task
from telha_queue.workflows import AsyncFlow, Flow
from tests.polling import wait_until
from tests.processes import has_exited

pytestmark = pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
ENDINGS = {"return": 0, "exit": 3, "message": 1, "raise": 1}


@pytest.fixture
def queue():
    with memory_queue() as queue:
        yield queue


@pytest.fixture
def fork():
    """fork(ending) ends the child in that way. The parent adds its exit code to `fork.codes`."""

    def fork(ending):
        if (child := os.fork()) == 0:
            return worker_tasks.end_child(ending)
        try:
            wait_until(lambda: has_exited(child))
        finally:
            os.kill(child, signal.SIGKILL)
            fork.codes.append(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        return None

    fork.codes = []
    return fork


@pytest.mark.parametrize("ending", ENDINGS)
@pytest.mark.parametrize("mode", ["thread", "coroutine", "batch", "to_thread", "middleware"])
def test_child_exits_with_its_own_status(queue, run_jobs, fork, tmp_path, mode, ending):
    async def coroutine(job):
        await asyncio.to_thread(fork, ending) if mode == "to_thread" else fork(ending)

    @contextmanager
    def commit(job):
        try:
            yield
        finally:
            (tmp_path / str(os.getpid())).touch()

    handler = coroutine if mode in ("coroutine", "to_thread") else lambda job: fork(ending)
    forking = task("fork", batch=1 if mode == "batch" else None)(handler)
    job, outer = forking.enqueue(queue, Scope.SYSTEM), os.getpid()
    try:
        run_jobs(queue, forking, middleware=[commit] if mode == "middleware" else [])
    finally:
        if os.getpid() != outer:
            os._exit(99)
    assert (fork.codes, queue.find(job.job_id).state) == ([ENDINGS[ending]], JobState.COMPLETED)
    assert os.listdir(tmp_path) == [str(outer)] * (mode == "middleware")


@pytest.mark.parametrize("ending", ["return", "exit", "raise"])
def test_child_of_an_asyncio_task_exits(queue, start_worker, fork, ending):
    async def subtask():
        asyncio.get_running_loop().set_exception_handler(lambda loop, context: None)
        fork(ending)

    @task("fork")
    async def forking(job):
        await asyncio.create_task(subtask())

    forking.enqueue(queue, Scope.SYSTEM)
    assert start_worker(forking).wait_idle()
    assert fork.codes == [ENDINGS[ending]]


@pytest.mark.parametrize("is_async", [False, True])
def test_child_of_a_step_does_not_continue_the_workflow(fork, tmp_path, is_async):
    app = App(tmp_path / "unused")
    (steps := tmp_path / "steps").mkdir()

    async def fork_async() -> None:
        fork("return")

    def run(flow: Flow) -> None:
        flow.step("fork", lambda: fork("return"))
        (steps / str(os.getpid())).touch()

    async def run_async(flow: AsyncFlow) -> None:
        await flow.step("fork", fork_async)
        (steps / str(os.getpid())).touch()

    workflow = app.workflow()(run_async if is_async else run)
    with app.testing():
        workflow.enqueue().result(timeout_secs=0)
    assert (fork.codes, os.listdir(steps)) == ([0], [str(os.getpid())])


def test_child_of_a_process_task_exits_with_its_own_status(queue, start_worker):
    jobs = [worker_tasks.fork_child.enqueue(queue, Scope.SYSTEM, ending) for ending in ENDINGS]
    assert start_worker(worker_tasks.fork_child, processes=1).wait_idle()
    assert [worker_tasks.fork_child.result_of(queue.find(job.job_id)) for job in jobs] == [*ENDINGS.values()]
