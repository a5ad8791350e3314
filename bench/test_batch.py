"""Construction of one write batch, by its number of jobs. The time includes applying it, without an fsync."""

from __future__ import annotations

import pytest

from bench.load import KIND, SCOPE, WORKER, fill
from bench.workloads import check_counts
from telha_queue import JobSpec

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")
pytestmark = [pytest.mark.benchmark(group="batch construction"), pytest.mark.parametrize("jobs", [1, 50, 1000])]


def test_batch_of_new_jobs(benchmark, queue, options, records, jobs):
    payload, _ = records
    specs = [JobSpec(KIND, payload)] * jobs
    assert len(benchmark.pedantic(queue.enqueue_many, (SCOPE, specs), rounds=options.size(100, 3))) == jobs


def test_batch_of_transitions(benchmark, queue, options, records, jobs):
    """Each job moves to the key range of its new state."""
    payload, _ = records
    leased = 0

    def setup():
        nonlocal leased
        leased += jobs
        fill(queue, jobs, payload=payload)
        return (queue.lease_many(SCOPE, jobs, worker_id=WORKER),), {}

    benchmark.pedantic(queue.complete_many, setup=setup, rounds=options.size(100, 3))
    check_counts(queue, completed=leased)
