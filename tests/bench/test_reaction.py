"""Tests for the benchmark of crashes and cancellations."""

from bench.load import Options
from bench.reaction.__main__ import DIRECTORY, deployed, measure, measure_busy
from telha_queue import JobState


def test_round_crashes_and_then_cancels_one_job(tmp_path):
    with deployed(DIRECTORY, Options(True, tmp_path)) as waiter:
        waiter.app.queue.configure(backoff_base_secs=1)
        [result] = measure(waiter, 1)
        [job] = waiter.app.queue.list(waiter.app.scope)
    assert (job.crashes, job.dead_reason) == (1, "cancelled")
    assert result["rerun_secs"] >= 1


def test_busy_round_waits_for_the_jobs_of_the_killed_worker(tmp_path):
    with deployed(DIRECTORY, Options(True, tmp_path)) as waiter:
        queue = waiter.app.queue
        queue.configure(backoff_base_secs=1)
        assert measure_busy(waiter) >= 1
        assert not any(queue.list(state=state) for state in (JobState.PENDING, JobState.LEASED, JobState.DEAD))
