"""Worker throughput with no-op handlers, relative to a bare loop of lease_next and complete."""

from __future__ import annotations

import contextlib
import tempfile
from functools import partial

import pytest

from bench.load import KIND, SCOPE, WORKER, fill, open_shared, temporary_queue, time_workload
from bench.workloads import check_counts
from telha_queue.worker import Job, Worker, task

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")
pytestmark = [pytest.mark.timeout(1800), pytest.mark.benchmark(group="worker")]

JOBS = (50_000, 1000)
"""Jobs per round in a full and a quick run."""
PREFETCH = 200


@task(KIND)
def noop(job: Job) -> None:
    pass


@task(KIND)
async def async_noop(job: Job) -> None:
    pass


def bare_loop(queue):
    while (job := queue.lease_next(SCOPE, KIND, worker_id=WORKER)) is not None:
        queue.complete(job)


def run_worker(queue, handler=noop, **settings):
    with Worker(queue, scope=SCOPE, tasks=[handler], **settings) as worker:
        assert worker.wait_idle(600)


@contextlib.contextmanager
def shared_queue(options):
    with tempfile.TemporaryDirectory(dir=options.folder) as path, open_shared(path, "os") as queue:
        yield queue


@contextlib.contextmanager
def draining(options, n, consume, open_queue=temporary_queue):
    with open_queue(options) as queue:
        fill(queue, n)
        yield partial(consume, queue)
        check_counts(queue, completed=n)


@pytest.mark.parametrize(
    ("label", "consume", "target"),
    [
        pytest.param("default worker, threads", run_worker, 0.5, id="threads"),
        pytest.param("default worker, async", partial(run_worker, handler=async_noop), 0.35, id="async"),
        pytest.param(f"worker with prefetch={PREFETCH}", partial(run_worker, prefetch=PREFETCH), 0.4, id="prefetch"),
    ],
)
def test_worker(alternate, record, options, label, consume, target):
    n = options.size(*JOBS)
    timings = alternate(lambda: draining(options, n, consume), lambda: time_workload(draining(options, n, bare_loop)))
    record(timings.throughput(label, n, target, "of bare loop"))


def test_sync_worker(alternate, record, options):
    n = options.size(5000, 200)
    workload = partial(draining, options, n, open_queue=partial(temporary_queue, durability="sync"))
    timings = alternate(lambda: workload(run_worker), lambda: time_workload(workload(bare_loop)))
    record(timings.throughput("default worker, threads, sync", n, 2, "of bare loop"))


@pytest.mark.parametrize(("prefetch", "target"), [(0, 0.4), (PREFETCH, 0.5)], ids=["default", "prefetch"])
def test_shared_worker(alternate, record, options, prefetch, target):
    n = options.size(*JOBS)
    workload = partial(draining, options, n, partial(run_worker, prefetch=prefetch))
    timings = alternate(lambda: workload(shared_queue), lambda: time_workload(workload()))
    record(timings.throughput(f"shared worker with prefetch={prefetch}", n, target, "of embedded"))
