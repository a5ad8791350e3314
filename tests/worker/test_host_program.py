"""Workers in programs that are not a plain script: another thread, a notebook or a zipapp."""

import os
import resource
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from importlib.machinery import ModuleSpec
from types import ModuleType

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task

pytestmark = pytest.mark.quick


def handle(job):
    pass


def test_run_in_another_thread():
    queue = memory_queue()
    job, worker = queue.enqueue(Scope.SYSTEM, "x"), Worker(queue, tasks=[task("x")(handle)])
    with ThreadPoolExecutor() as threads:
        exit_code = threads.submit(worker.run)
        assert queue.wait(Scope.SYSTEM, job.job_id, 20).state == JobState.COMPLETED
        worker.stop()
    assert exit_code.result() == 0


@pytest.mark.parametrize(
    ("module_name", "attributes", "is_importable"),
    [
        ("__main__", {}, False),
        ("__main__", {"__file__": "<stdin>"}, False),
        ("__main__", {"__spec__": ModuleSpec("app.__main__", None), "__file__": __file__}, False),
        ("generated", {}, False),
        ("__main__", {"__spec__": ModuleSpec("app.tasks", None)}, True),
        ("__main__", {"__file__": __file__}, True),
    ],
)
def test_process_task_must_be_importable(monkeypatch, module_name, attributes, is_importable):
    monkeypatch.setitem(sys.modules, module_name, ModuleType(module_name))
    vars(sys.modules[module_name]).update(attributes)
    monkeypatch.setattr(handle, "__module__", module_name)
    tasks = [task("x", process=True)(handle)]
    if is_importable:
        assert Worker(memory_queue(), tasks=tasks).stop()
    else:
        with pytest.raises(ConfigError, match="task 'x' must be defined in a module that another process can import"):
            Worker(memory_queue(), tasks=tasks)


def test_run_works_with_more_than_1024_descriptors():
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    if limits[1] < 2048:
        pytest.skip("the limit on open files is too low")
    with ExitStack() as stack, memory_queue() as queue:
        resource.setrlimit(resource.RLIMIT_NOFILE, (limits[1], limits[1]))
        stack.callback(resource.setrlimit, resource.RLIMIT_NOFILE, limits)
        for _ in range(1024):
            stack.callback(os.close, os.open(os.devnull, os.O_RDONLY))
        assert Worker(queue, tasks=[task("idle")(lambda job: None)]).run(until_idle=True) == 0
