"""Throughput of enqueue + lease + complete from Python, relative to the baseline (bare RocksDB)."""

from __future__ import annotations

import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median
from typing import Any

from bench import baseline
from bench.load import KIND, SCOPE, WORKER, Measurement, Options, payload_for_records, temporary_queue, wait_until_idle
from telha_queue import JobSpec, Queue

BATCH = 50
OPERATIONS = ("enqueue", "lease", "complete")
Times = dict[str, tuple[float, float]]
"""Wall-clock and thread CPU seconds per phase. CPU time excludes time lost to other processes."""


def run(options: Options) -> list[Measurement]:
    """Measure single and batched calls, both in phases (one operation at a time on all jobs) and interleaved."""
    payload, sizes = payload_for_records(options)
    baseline.executable()
    measurements = []
    for batch, target in ((1, 0.70), (BATCH, 0.80)):
        n = options.size(100_000, 10_000 if batch == 1 else 20_000)
        for order in ("phases", "cycle"):
            measurements.append(_measure(options, n, batch, order, target, payload, sizes))
    return measurements


def _measure(
    options: Options, n: int, batch: int, order: str, target: float, payload: bytes, sizes: tuple[int, int, int]
) -> Measurement:
    runs: list[tuple[Times, Times]] = []
    for _ in range(options.size(7, 5)):
        runs.append((_time_baseline(options, n, batch, order, sizes), _time_queue(options, n, batch, order, payload)))
    names = OPERATIONS if order == "phases" else ("cycle",)
    wall = median(_total(base, 0) / _total(queue, 0) for base, queue in runs)
    cpu = median(_total(base, 1) / _total(queue, 1) for base, queue in runs)
    rate = n / median(_total(queue, 0) for _, queue in runs)
    baseline_rate = n / median(_total(base, 0) for base, _ in runs)
    detail = f"{rate:,.0f} vs {baseline_rate:,.0f} jobs/s; CPU time ratio {cpu:.2f}"
    if order == "phases":
        parts = (f"{name} {median(base[name][1] / queue[name][1] for base, queue in runs):.2f}" for name in names)
        detail += f" ({', '.join(parts)})"
    size_label = "one at a time" if batch == 1 else f"in batches of {batch}"
    order_label = "in phases" if order == "phases" else "interleaved"
    return Measurement(
        f"enqueue + lease + complete, {size_label}, {order_label}", wall, target, True, "of baseline", detail
    )


def _total(times: Times, clock: int) -> float:
    return sum(phase[clock] for phase in times.values())


def _time_baseline(options: Options, n: int, batch: int, order: str, sizes: tuple[int, int, int]) -> Times:
    with tempfile.TemporaryDirectory(dir=options.folder) as path:
        result = baseline.run(Path(path) / "baseline", n, sizes, batch=batch, order=order)
    return {name: (times["wall_s"], times["cpu_s"]) for name, times in result.items() if name != "rocksdb"}


def _time_queue(options: Options, n: int, batch: int, order: str, payload: bytes) -> Times:
    with temporary_queue(options) as queue:
        wait_until_idle()
        return (_one_by_one if batch == 1 else _in_batches)(queue, n, batch, order, payload)


def _one_by_one(queue: Queue, n: int, batch: int, order: str, payload: bytes) -> Times:
    enqueue, lease_next, complete = queue.enqueue, queue.lease_next, queue.complete
    leases: list[Any] = []

    def cycle() -> None:
        for _ in range(n):
            enqueue(SCOPE, KIND, payload)
            complete(lease_next(SCOPE, worker_id=WORKER))  # type: ignore[arg-type]

    def phase_enqueue() -> None:
        for _ in range(n):
            enqueue(SCOPE, KIND, payload)

    def phase_lease() -> None:
        for _ in range(n):
            leases.append(lease_next(SCOPE, worker_id=WORKER))

    def phase_complete() -> None:
        for lease in leases:
            complete(lease)

    return _time_phases(cycle, phase_enqueue, phase_lease, phase_complete, order)


def _in_batches(queue: Queue, n: int, batch: int, order: str, payload: bytes) -> Times:
    specs = [JobSpec(KIND, payload)] * batch
    enqueue_many, lease_many, complete_many = queue.enqueue_many, queue.lease_many, queue.complete_many
    leases: list[Any] = []

    def cycle() -> None:
        for _ in range(n // batch):
            enqueue_many(SCOPE, specs)
            complete_many(lease_many(SCOPE, batch, worker_id=WORKER))

    def phase_enqueue() -> None:
        for _ in range(n // batch):
            enqueue_many(SCOPE, specs)

    def phase_lease() -> None:
        for _ in range(n // batch):
            leases.append(lease_many(SCOPE, batch, worker_id=WORKER))

    def phase_complete() -> None:
        for lease_batch in leases:
            complete_many(lease_batch)

    return _time_phases(cycle, phase_enqueue, phase_lease, phase_complete, order)


def _time_phases(cycle: Callable[[], None], *phases_and_order: object) -> Times:
    *phases, order = phases_and_order
    calls = dict(zip(OPERATIONS, phases, strict=True)) if order == "phases" else {"cycle": cycle}
    return {name: _wall_and_cpu_secs(call) for name, call in calls.items()}  # type: ignore[arg-type]


def _wall_and_cpu_secs(call: Callable[[], None]) -> tuple[float, float]:
    wall, cpu = time.perf_counter(), time.thread_time()
    call()
    return time.perf_counter() - wall, time.thread_time() - cpu
