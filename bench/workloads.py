"""Life-cycle workloads. Each context manager prepares a queue, yields the call to time and checks its effect."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from bench.load import KIND, SCOPE, WORKER, Options, fill, temporary_queue, wait_until_idle
from telha_queue import JobSpec, JobState, Queue

BACKLOG = 50_000


def interleaved(queue: Queue, n: int, batch: int, payload: bytes, worker_id: str = WORKER) -> Callable[[], None]:
    """Return a call that enqueues, leases and completes `n` jobs, one batch after another."""
    specs = [JobSpec(KIND, payload)] * batch
    enqueue, lease_next, complete = queue.enqueue, queue.lease_next, queue.complete

    def single() -> None:
        for _ in range(n):
            enqueue(SCOPE, KIND, payload)
            complete(lease_next(SCOPE, worker_id=worker_id))

    def batched() -> None:
        for _ in range(n // batch):
            queue.enqueue_many(SCOPE, specs)
            queue.complete_many(queue.lease_many(SCOPE, batch, worker_id=worker_id))

    return single if batch == 1 else batched


def in_phases(queue: Queue, n: int, batch: int, payload: bytes) -> Callable[[], None]:
    """Return a call that enqueues `n` jobs, then leases all, then completes all. Call it once."""
    specs = [JobSpec(KIND, payload)] * batch
    enqueue, lease_next, complete = queue.enqueue, queue.lease_next, queue.complete
    leases = []

    def single() -> None:
        for _ in range(n):
            enqueue(SCOPE, KIND, payload)
        for _ in range(n):
            leases.append(lease_next(SCOPE, worker_id=WORKER))
        for lease in leases:
            complete(lease)

    def batched() -> None:
        for _ in range(n // batch):
            queue.enqueue_many(SCOPE, specs)
        for _ in range(n // batch):
            leases.append(queue.lease_many(SCOPE, batch, worker_id=WORKER))
        for lease_batch in leases:
            queue.complete_many(lease_batch)

    return single if batch == 1 else batched


@contextlib.contextmanager
def life_cycle(
    options: Options, n: int, payload: bytes, *, batch: int, durability: str, order: str, backlog: int
) -> Iterator[Callable[[], None]]:
    """Process `n` jobs in one thread. The keyword arguments are those of `baseline.run`."""
    with temporary_queue(options, durability) as queue:
        fill(queue, backlog, payload=payload)
        wait_until_idle()
        yield (in_phases if order == "phases" else interleaved)(queue, n, batch, payload)
        check_counts(queue, completed=n, pending=backlog)


@contextlib.contextmanager
def threaded(options: Options, durability: str, threads: int, n: int, payload: bytes) -> Iterator[Callable[[], None]]:
    """Process `n` jobs in total, one at a time in each of `threads` threads."""
    start = threading.Barrier(threads + 1)
    with temporary_queue(options, durability) as queue, ThreadPoolExecutor(threads) as pool:

        def work(worker_id: str) -> None:
            start.wait()
            interleaved(queue, n // threads, 1, payload, worker_id)()

        def run() -> None:
            start.wait()
            for future in futures:
                future.result()

        try:
            futures = [pool.submit(work, f"worker-{i}") for i in range(threads)]
            yield run
        finally:
            start.abort()  # releases the threads if the call was never made
        check_counts(queue, completed=n)


def check_counts(queue: Queue, completed: int, pending: int = 0) -> None:
    """Assert that a workload did all the work that its rate is computed from."""
    counts = queue.counts()
    assert (counts[JobState.COMPLETED], counts[JobState.PENDING]) == (completed, pending), counts


def describe(batch: int, durability: str, order: str, backlog: int) -> str:
    """Name a life-cycle workload in the results."""
    size = "one at a time" if batch == 1 else f"in batches of {batch}"
    shape = f"backlog of {backlog:,}" if backlog else "in phases" if order == "phases" else "interleaved"
    return f"{size}, {shape if durability == 'os' else durability}"
