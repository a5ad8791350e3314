"""Tests for the benchmark of crashes and cancellations."""

import pytest

from bench.load import Options
from bench.reaction.__main__ import DIRECTORY, deployed, measure


@pytest.mark.matrix
def test_round_crashes_and_then_cancels_one_job(tmp_path):
    with deployed(DIRECTORY, Options(True, tmp_path)) as waiter:
        waiter.app.queue.configure(backoff_base_secs=1)
        [result] = measure(waiter, 1)
        [job] = waiter.app.queue.list(waiter.app.scope)
    assert (job.crashes, job.dead_reason) == (1, "cancelled")
    assert result["rerun_secs"] >= 1
