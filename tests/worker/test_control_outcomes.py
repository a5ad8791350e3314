"""A control job takes no slot, so a worker does not withhold its outcome under a limit."""

from __future__ import annotations

import threading

import pytest

from telha_queue import Scope
from telha_queue.config import WAKE_KIND
from telha_queue.worker import task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_timeout_of_a_control_job_is_written_at_once(queue, clock, start_worker):
    started, finish = threading.Event(), threading.Event()

    @task(WAKE_KIND, timeout_secs=10, max_attempts=1)
    def stuck(job):
        started.set()
        finish.wait(60)

    queue.set_limit("serial", running=1)
    job = stuck.enqueue(queue, ACME, b"")
    start_worker(stuck)
    try:
        assert started.wait(20)
        clock.advance(secs=10)
        assert queue.wait(ACME, job.job_id, 20).dead_reason == "timeout"
    finally:
        finish.set()
