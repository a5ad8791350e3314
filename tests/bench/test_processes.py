"""Tests for the multi-process benchmark's accounting of jobs."""

import subprocess
import sys
from pathlib import Path
from unittest.mock import Mock

import pytest

from bench.peers.adapters.telha import TelhaClient
from bench.peers.adapters.telha_processes import CombiningClient
from telha_queue.testing import memory_queue

LOSES_JOBS = """
import sys
from pathlib import Path
from bench.peers.measure import Workload
from bench.peers.processes import throughput
from tests.bench.test_peers import ListPeer
throughput.check_life_cycle = lambda *_: None
throughput.jobs_per_sec(ListPeer("loses"), Workload("os", 5, 2), Path(sys.argv[1]), 0)
"""


def test_lost_jobs_invalidate_a_measurement(tmp_path):
    command = [sys.executable, "-c", LOSES_JOBS, tmp_path]
    result = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, text=True, check=False)
    assert "PeerFailed: enqueued 20 jobs, completed 16, but 0 left" in result.stderr


@pytest.mark.quick
@pytest.mark.parametrize("batch", [1, 5])
def test_combining_client_makes_one_call_per_turn_and_counts_only_completed_jobs(batch):
    with memory_queue() as queue:
        spy = Mock(wraps=queue)
        client = CombiningClient(spy, "worker")
        client.enqueue([b"payload"] * 2 * batch)
        spy.reset_mock()
        for completed, left in ((0, 2), (1, 1), (1, 0), (0, 0)):
            assert client.work(batch) == completed * batch
            assert TelhaClient(queue, "observer").remaining() == left * batch
        assert len(spy.method_calls) == 4
