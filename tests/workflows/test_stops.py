"""Graceful stops, and the children of a workflow that has ended."""

import threading

import pytest

from telha_queue import JobSpec, JobState
from telha_queue.testing import run_due
from telha_queue.worker import Worker, task
from telha_queue.workflows import CONTROL_TASKS
from tests.polling import TIMEOUT_SECS, wait_until
from tests.workflows.harness import ACME, Calls, Run, workflow_task

pytestmark = pytest.mark.quick


def renders(flow):
    flow.gather("all", [JobSpec("render")] * 3)


def cancelled(queue):
    return [job.dead_reason for job in queue.list(ACME, kinds="render")].count("cancelled")


def test_purged_workflow_still_cancels_the_children_of_its_last_gather(queue):
    run = Run(queue, lambda flow: [flow.gather("first", [JobSpec("quick")]), renders(flow)], task("quick")(id))
    run.run()
    queue.cancel(ACME, run.job_id)
    queue.purge(ACME, [run.job_id])
    run_due(queue, CONTROL_TASKS)
    assert cancelled(queue) == 3


def test_second_cancellation_before_the_workflow_has_run_again(queue):
    run = Run(queue, renders)
    run.run()
    queue.cancel(ACME, run.job_id)
    run.retry()
    run_due(queue, CONTROL_TASKS)
    queue.cancel(ACME, run.job_id)
    run_due(queue, CONTROL_TASKS)
    assert cancelled(queue) == 3


@pytest.mark.parametrize("goes_on", [False, True])
def test_removed_gather_cancels_its_children(queue, goes_on):
    run = Run(queue, renders)
    run.run()
    run.function = lambda flow: [flow.removed("all"), goes_on and flow.wait("go")]
    queue.reschedule(ACME, run.job_id, delay_secs=0)
    run.run()
    assert cancelled(queue) == 3


@pytest.mark.parametrize("prefetch", [0, 8])
def test_children_in_every_slot_are_cancelled(queue, prefetch):
    started, over = threading.Event(), threading.Event()
    run = Run(queue, renders)
    run.run()
    render = task("render")(lambda job: started.set() or over.wait(TIMEOUT_SECS * 2))
    with Worker(queue, tasks=[render, *CONTROL_TASKS], scope=ACME, concurrency=1, prefetch=prefetch):
        assert started.wait(TIMEOUT_SECS)
        queue.cancel(ACME, run.job_id)
        wait_until(lambda: cancelled(queue) == 3)
        over.set()


def test_graceful_stop_releases_the_workflow_at_its_next_step(queue):
    calls, started = Calls(), threading.Event()

    def flow_function(flow):
        flow.step("a", lambda: started.set() or wait_until(lambda: flow.job._task.limits.is_stopping))
        flow.step("b", calls, "b")

    run, worker = Run(queue, flow_function), Worker(queue, tasks=[workflow_task(flow_function)], scope=ACME)
    worker.start()
    assert started.wait(TIMEOUT_SECS)
    assert worker.stop()
    assert (run.record.state, run.record.attempts, len(run.steps), calls) == (JobState.PENDING, 0, 1, [])
    run.result()
    assert calls == ["b"]
