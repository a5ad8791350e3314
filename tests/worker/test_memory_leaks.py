"""A worker's memory use does not grow with the number of processed jobs."""

from __future__ import annotations

import gc
from collections import Counter

import pytest

from telha_queue import Scope
from telha_queue.worker import Job, task

ACME = Scope.named("acme")
JOBS = 2000
MAX_RETAINED = 20
"""A thread may still refer to its last job or batch."""


@pytest.mark.parametrize("prefetch", [0, 100])
@pytest.mark.parametrize("limits", [{}, {"timeout_secs": 60}], ids=["unbounded", "bounded"])
@pytest.mark.matrix(keep=["rocks-bounded-100"])
def test_finished_jobs_are_not_retained(queue, start_worker, prefetch, limits):
    @task("x", **limits)
    def x(job: Job) -> None: ...

    def count_worker_objects() -> Counter[type]:
        gc.collect()
        types = (type(obj) for obj in gc.get_objects() if str(type(obj).__module__).startswith("telha_queue.worker"))
        return Counter(types)

    before = count_worker_objects()  # excludes module-level tasks of other tests
    worker = start_worker(x, prefetch=prefetch, concurrency=4)
    for _ in range(2):
        for _ in range(2):
            queue.enqueue_many(ACME, [x.spec()] * (JOBS // 2))
        assert worker.wait_idle()
        assert max((count_worker_objects() - before).values(), default=0) <= MAX_RETAINED
    assert not worker._monitor._jobs
    assert not worker._monitor._ended_early
