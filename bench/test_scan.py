"""Kind-filtered scans that must pass over the jobs of another kind."""

from __future__ import annotations

from itertools import count

import pytest

from bench.load import KIND, SCOPE, WORKER, fill, lease, wait_until_idle

pytest.importorskip("pytest_benchmark", reason="the bench extra is not installed")
pytestmark = pytest.mark.benchmark(group="filtered scan")

MATCHES = 1000


@pytest.fixture
def mixed(queue, options, records):
    payload, _ = records
    fill(queue, options.size(50_000, 2500), "other", payload, priority=0)
    fill(queue, 2 * MATCHES, payload=payload)
    wait_until_idle()
    return queue


def test_filtered_list(benchmark, mixed):
    jobs = benchmark.pedantic(lambda: mixed.list(SCOPE, kinds=KIND, limit=100), rounds=50)
    assert [job.kind for job in jobs] == [KIND] * 100


def test_first_filtered_lease(benchmark, mixed):
    """Each round uses a new filter, which has no ready window yet."""
    filters = ([KIND, f"absent-{i}"] for i in count())
    job = benchmark.pedantic(lambda: mixed.lease_next(SCOPE, next(filters), worker_id=WORKER), rounds=50)
    assert job.kind == KIND


def test_repeated_filtered_lease(benchmark, mixed):
    assert benchmark.pedantic(lease, (mixed, KIND), rounds=MATCHES, warmup_rounds=1).kind == KIND
