"""`Worker(max_memory_bytes=...)`, with simulated sizes. tests/cli/test_worker_recycling.py uses real ones."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobState, Scope
from telha_queue._internal.text import parse_size
from telha_queue.errors import ConfigError
from telha_queue.worker import Worker, task
from telha_queue.worker.processes import memory_limit
from tests.polling import TIMEOUT_SECS, wait_until

pytestmark = pytest.mark.quick

ACME, MIB = Scope.named("acme"), 2**20
noop = task("noop")(lambda job: None)


@pytest.fixture
def sizes(monkeypatch):
    sizes = {"self": 50 * MIB}
    monkeypatch.setattr(memory_limit, "resident_bytes", sizes.get)
    monkeypatch.setattr("telha_queue.worker.lifecycle.run_loop._HEALTH_CHECK_SECS", 0.01)
    monkeypatch.setattr(memory_limit, "CHECK_INTERVAL_SECS", 0)
    return sizes


@pytest.mark.parametrize(
    ("prefetch", "options"), [(0, {}), (2, {}), (0, {"until_idle": True})], ids=["plain", "prefetch", "until-idle"]
)
@pytest.mark.linux
def test_worker_finishes_its_jobs_and_leases_no_more(queue, sizes, caplog, prefetch, options):
    finish = threading.Event()

    @task("leak")
    def leak(job):
        sizes["self"] = 101 * MIB
        assert finish.wait(TIMEOUT_SECS)

    for _ in range(5):
        queue.enqueue(ACME, "leak")
    worker = Worker(queue, tasks=[leak], concurrency=1, prefetch=prefetch, grace_secs=0, max_memory_bytes=100 * MIB)
    with ThreadPoolExecutor() as pool:
        code = pool.submit(worker.run, **options)
        try:
            wait_until(lambda: "uses 101.0 MiB of memory, over its limit of 100.0 MiB" in caplog.text)
            assert (worker.is_ready, worker.is_healthy) == (False, True)
            finish.set()
            assert code.result(TIMEOUT_SECS) == 10
        finally:
            worker.stop()
    counts = queue.counts()
    assert (counts[JobState.COMPLETED], counts[JobState.PENDING]) == (1 + prefetch, 4 - prefetch)


@pytest.mark.linux
def test_partial_batch_runs_without_waiting(queue, sizes):
    worker = Worker(
        queue, tasks=[task("rows", batch=10, batch_wait_secs=600)(lambda jobs: None)], max_memory_bytes=100 * MIB
    )
    queue.enqueue(ACME, "rows")
    with ThreadPoolExecutor() as pool:
        code = pool.submit(worker.run)
        try:
            wait_until(lambda: queue.counts()[JobState.LEASED])
            sizes["self"] = 101 * MIB
            assert code.result(TIMEOUT_SECS) == 10
        finally:
            worker.stop()
    assert queue.counts()[JobState.COMPLETED] == 1


@pytest.mark.linux
def test_unusable_limits_are_rejected(queue, sizes):
    queue.enqueue(ACME, "noop")
    for value in (0, "2GiB", True):
        with pytest.raises(ConfigError, match="must be a positive integer"):
            Worker(queue, tasks=[noop], max_memory_bytes=value)
    with pytest.raises(ConfigError, match=r"limit of 65.0 MiB is too low: the worker starts at 50.0 MiB"):
        Worker(queue, tasks=[noop], max_memory_bytes=65 * MIB).run(until_idle=True)
    worker = Worker(queue, tasks=[noop], max_memory_bytes=66 * MIB)
    with pytest.raises(ConfigError, match=r"requires Worker\.run"):
        worker.start()
    assert queue.counts()[JobState.PENDING] == 1
    assert worker.run(until_idle=True) == 0


@pytest.mark.linux
def test_warning_if_task_processes_cannot_fit(sizes, caplog):
    limit = memory_limit.MemoryLimit(150 * MIB, list)
    limit.check_startup(2)
    assert not caplog.text
    limit.check_startup(3)
    assert "up to 3 task processes of about 50.0 MiB each" in caplog.text


def test_sizes():
    assert {parse_size(text) for text in ("512M", "512m", "512Mi", " 512 MiB", "0.5G", "536870912")} == {512 * MIB}
    assert [parse_size(text) for text in ("2GiB", "2Gi", "2GB", "3kB", "7B")] == [2**31, 2**31, 2 * 10**9, 3000, 7]
    for text in ("", "M", "-1G", "2X", "1e9", "2iB", "nan", "9" * 400):
        with pytest.raises(ValueError, match="is not a size such as"):
            parse_size(text)
