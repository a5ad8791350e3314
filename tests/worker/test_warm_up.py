"""Building a task's validators does not count against its time limit."""

import os
from pathlib import Path

import pytest
from pydantic_core import core_schema

from telha_queue import JobState, Scope
from telha_queue._internal._worker import Phase
from telha_queue.testing import memory_queue
from telha_queue.worker import TYPED, Job, Worker, task
from telha_queue.worker.leasing.lease_monitor import LeaseMonitor

pytestmark = pytest.mark.quick


class Name:
    """Creates a file when its validator is built."""

    @classmethod
    def __get_pydantic_core_schema__(cls, source, handler):
        (Path(os.environ["BUILT"]) / cls.__name__).touch()
        return core_schema.str_schema()


class Greeting(Name):
    pass


def greet(job: Job, name: Name) -> Greeting:
    return name


async def greet_async(job: Job, name: Name) -> Greeting:
    return name


OPTIONS = {"codec": TYPED, "keeps_result": True, "timeout_secs": 600}
in_process = task("greet", process=True, **OPTIONS)(greet)


@pytest.mark.parametrize("mode", ["thread", "async", "process"])
def test_validators_are_built_before_the_timer_starts(monkeypatch, tmp_path, mode):
    built, set_timeouts = [], LeaseMonitor.set_timeouts

    def record(monitor, job, *limits):
        if job.phase is not Phase.STARTING:
            built.append(sorted(os.listdir(tmp_path)))
        set_timeouts(monitor, job, *limits)

    monkeypatch.setattr(LeaseMonitor, "set_timeouts", record)
    monkeypatch.setenv("BUILT", str(tmp_path))
    greeter = in_process if mode == "process" else task("greet", **OPTIONS)(greet if mode == "thread" else greet_async)
    with memory_queue() as queue, Worker(queue, tasks=[greeter]) as worker:
        job = queue.enqueue(Scope.SYSTEM, "greet", b'{"name": "Ada"}')
        assert worker.wait_idle()
        assert (built, queue.find(job.job_id).state) == ([["Greeting", "Name"]], JobState.COMPLETED)


def test_unusable_annotation_fails_the_job_and_not_the_worker():
    @task("broken", **OPTIONS)
    def broken(job: Job, name: "Undefined") -> None: ...  # noqa: F821

    with memory_queue() as queue, Worker(queue, tasks=[broken]) as worker:
        job = queue.enqueue(Scope.SYSTEM, "broken", b'{"name": "Ada"}')
        assert worker.wait_idle()
        assert "Undefined" in queue.find(job.job_id).last_error
