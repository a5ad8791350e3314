"""Prometheus metrics for a worker. Requires the `metrics` extra."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from telha_queue._internal._worker import Histogram
from telha_queue._internal.extras import import_extra
from telha_queue.worker.monitoring.counters import BOUNDS_SECS, ENDINGS
from telha_queue.worker.monitoring.group_status import GroupStatus
from telha_queue.worker.monitoring.status import WorkerView


class WorkerCollector:
    """A Prometheus collector that reads a `Worker`'s counters on every scrape.

    Register it with `prometheus_client.REGISTRY.register(WorkerCollector(worker))`. It exports
    `telha_worker_jobs_total{kind, ending}`, `telha_worker_run_seconds{kind}`, `telha_worker_wait_seconds{kind}`,
    `telha_worker_permits{lane}`, `telha_worker_permits_used{lane}`, `telha_worker_jobs_waiting{lane}`,
    `telha_worker_threads_abandoned`, `telha_worker_store_up`. Names and labels are stable.
    """

    def __init__(self, worker: WorkerView) -> None:
        self._worker = worker
        self._core: Any = import_extra("prometheus_client.core", "metrics")

    def collect(self) -> Iterator[Any]:
        core, worker = self._core, self._worker
        jobs = core.CounterMetricFamily("telha_worker_jobs", "Job attempts by outcome.", labels=["kind", "ending"])
        runs = core.HistogramMetricFamily("telha_worker_run_seconds", "Handler run time.", labels=["kind"])
        waits = core.HistogramMetricFamily(
            "telha_worker_wait_seconds", "Time from enqueue to the first lease.", labels=["kind"]
        )
        for kind, counters in worker.counters.kinds.items():
            for ending in ENDINGS:
                jobs.add_metric([kind, ending], counters.endings[ending])
            runs.add_metric([kind], _cumulative_buckets(counters.run), counters.run.sum_secs)
            waits.add_metric([kind], _cumulative_buckets(counters.wait), counters.wait.sum_secs)
        yield from (jobs, runs, waits)
        permits = core.GaugeMetricFamily("telha_worker_permits", "Maximum concurrent jobs.", labels=["lane"])
        used = core.GaugeMetricFamily("telha_worker_permits_used", "Running jobs.", labels=["lane"])
        prefetched = core.GaugeMetricFamily("telha_worker_jobs_waiting", "Prefetched jobs.", labels=["lane"])
        for lane, load in worker.load().items():
            permits.add_metric([lane], load.permits)
            used.add_metric([lane], load.used)
            prefetched.add_metric([lane], load.waiting)
        yield from (permits, used, prefetched)
        yield core.GaugeMetricFamily(
            "telha_worker_threads_abandoned", "Hung handlers that were abandoned.", value=worker.abandoned
        )
        yield core.GaugeMetricFamily(
            "telha_worker_store_up", "1 if jobs can be leased.", value=int(worker.store_error is None)
        )
        if isinstance(worker, GroupStatus):
            yield core.GaugeMetricFamily(
                "telha_worker_processes_ready", "Worker processes that accept jobs.", value=worker.ready_processes
            )
            yield core.CounterMetricFamily("telha_worker_restarts", "Worker process restarts.", value=worker.restarts)
            yield core.CounterMetricFamily(
                "telha_worker_recycles", "Worker processes replaced at the memory limit.", value=worker.recycles
            )


def exposition(worker: WorkerView) -> bytes:
    """Return a `Worker`'s metrics in the Prometheus text format."""
    client = import_extra("prometheus_client", "metrics")
    registry = client.CollectorRegistry()
    registry.register(WorkerCollector(worker))
    text: bytes = client.generate_latest(registry)
    return text


def _cumulative_buckets(histogram: Histogram) -> list[tuple[str, int]]:
    count, buckets = 0, []
    for bound, n in zip((*map(str, map(float, BOUNDS_SECS)), "+Inf"), list(histogram.buckets), strict=True):
        count += n
        buckets.append((bound, count))
    return buckets
