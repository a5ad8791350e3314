"""Print throughput by number of threads as a Markdown table, to compare Python with and without the GIL.

On free-threaded Python, run it once as it is and once with `-X gil=1`.

In the life cycle, each thread enqueues, leases and completes one job at a time. The CPU-bound handlers run about a
millisecond of Python in a Worker. Storage calls release the GIL in any build, so removing it helps only the handlers.
"""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from statistics import median

from bench import report
from bench.conditions import ROCKSDB, describe_run
from bench.load import KIND, SCOPE, Options, fill, payload_for_records, temporary_queue, time_call, time_workload
from bench.workloads import threaded
from telha_queue.worker import Job, Worker, task

THREADS = (1, 2, 4, 8)
ROUNDS = 3


@task(KIND)
def compute(job: Job) -> None:
    """Run about a millisecond of pure Python."""
    sum(n * n for n in range(20_000))


def main() -> None:
    """Print one row of jobs per second for each workload."""
    gil = "on" if getattr(sys, "_is_gil_enabled", lambda: True)() else "off"
    report.FOLDER.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=report.FOLDER) as folder:
        options = Options(quick=False, folder=Path(folder))
        payload, _ = payload_for_records(options)
        workloads: dict[str, Callable[[int], float]] = {
            "life cycle, `os`": lambda threads: _cycle_rate(options, "os", threads, 16_000, payload),
            "life cycle, `sync`": lambda threads: _cycle_rate(options, "sync", threads, 400, payload),
            "CPU-bound handlers": lambda threads: _worker_rate(options, threads, 400),
        }
        print(f"| Workload | GIL | {' | '.join(map(str, THREADS))} |\n|---|---|{'---|' * len(THREADS)}")
        for label, rate in workloads.items():
            rounds = [[rate(threads) for threads in THREADS] for _ in range(ROUNDS)]
            cells = " | ".join(f"{median(column):,.0f}" for column in zip(*rounds, strict=True))
            print(f"| {label} | {gil} | {cells} |", flush=True)
    print(f"\n{describe_run(ROCKSDB)}\n")


def _cycle_rate(options: Options, durability: str, threads: int, n: int, payload: bytes) -> float:
    return n / time_workload(threaded(options, durability, threads, n, payload))


def _worker_rate(options: Options, threads: int, n: int) -> float:
    with temporary_queue(options) as queue:
        fill(queue, n)

        def consume() -> None:
            with Worker(queue, scope=SCOPE, tasks=[compute], concurrency=threads) as worker:
                assert worker.wait_idle(600)

        return n / time_call(consume)


if __name__ == "__main__":
    main()
