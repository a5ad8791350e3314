"""Worker overhead per job: threaded no-op handlers compared with a plain loop of lease_next and complete."""

from __future__ import annotations

import tempfile
from statistics import median

from bench.load import KIND, SCOPE, WORKER, Measurement, Options, fill, format_secs, temporary_queue, time_call
from telha_queue import Queue, QueueConfig
from telha_queue.worker import Job, Worker, task

CONCURRENCY, PREFETCH = 4, 200


@task(KIND)
def noop(job: Job) -> None:
    """Do nothing, so that only overhead is measured."""


def run(options: Options) -> list[Measurement]:
    """Alternate between the plain loop and a worker with and without prefetching, embedded and shared."""
    n = options.size(50_000, 5_000)
    prefetch: list[float] = []
    no_prefetch: list[float] = []
    loop: list[float] = []
    shared: dict[int, list[float]] = {PREFETCH: [], 0: []}
    for _ in range(options.size(7, 3)):
        for times, consume in ((loop, _plain_loop), (prefetch, _with_prefetch), (no_prefetch, _without_prefetch)):
            with temporary_queue(options) as queue:
                fill(queue, n)
                times.append(time_call(lambda consume=consume, queue=queue: consume(queue)) / n)
        for count, times in shared.items():
            times.append(_time_shared(options, n, count) / n)
    return [
        _summarize(f"worker with prefetch={PREFETCH} vs a lease_next + complete loop", prefetch, loop, 2.5),
        _summarize("worker with prefetch=0 vs a lease_next + complete loop", no_prefetch, loop, 10),
        _summarize(f"worker with prefetch={PREFETCH}, shared vs embedded", shared[PREFETCH], prefetch, 2),
        _summarize("worker with prefetch=0, shared vs embedded", shared[0], no_prefetch, 2.5),
    ]


def _time_shared(options: Options, n: int, prefetch: int) -> float:
    with tempfile.TemporaryDirectory(dir=options.folder) as path:
        with Queue.open(path, QueueConfig(durability="os"), shared=True) as queue:
            fill(queue, n)
            secs = time_call(lambda: _run_worker(queue, prefetch))
        Queue.open(path).close()  # stops the idle owner before its directory is deleted
    return secs


def _summarize(label: str, worker: list[float], loop: list[float], target: float) -> Measurement:
    ratio = median(a / b for a, b in zip(worker, loop, strict=True))
    detail = f"{format_secs(median(worker))} vs {format_secs(median(loop))} per job, {1 / median(worker):,.0f} jobs/s"
    return Measurement(label, ratio, target, detail=detail)


def _plain_loop(queue: Queue) -> None:
    while (job := queue.lease_next(SCOPE, KIND, worker_id=WORKER)) is not None:
        queue.complete(job)


def _with_prefetch(queue: Queue) -> None:
    _run_worker(queue, PREFETCH)


def _without_prefetch(queue: Queue) -> None:
    _run_worker(queue, 0)


def _run_worker(queue: Queue, prefetch: int) -> None:
    with Worker(queue, scope=SCOPE, tasks=[noop], concurrency=CONCURRENCY, prefetch=prefetch) as worker:
        assert worker.wait_idle(600)
