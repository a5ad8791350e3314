"""Tests for the multi-process benchmark: job accounting, ratios and its part of the page."""

import subprocess
import sys
from pathlib import Path

import pytest

from bench.peers.processes.section import SUBJECTS, TARGETS, ratios_table
from bench.peers.report import PROCESSES_HEADING, replace_part

LOSES_JOBS = """
import sys
from pathlib import Path
from bench.peers.measure import Workload
from bench.peers.processes import throughput
from tests.bench.test_peers import ListPeer
throughput.check_life_cycle = lambda *_: None
throughput.jobs_per_sec(ListPeer("loses"), Workload("os", 5, 2), Path(sys.argv[1]), 0)
"""


@pytest.mark.matrix
def test_lost_jobs_invalidate_a_measurement(tmp_path):
    command = [sys.executable, "-c", LOSES_JOBS, tmp_path]
    result = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, text=True, check=False)
    assert "PeerFailed: enqueued 20 jobs, completed 16, but 0 left" in result.stderr


def test_ratio_is_to_the_fastest_peer_in_the_same_round():
    shared, served = (subject.name for subject in SUBJECTS)
    rates = {shared: [12, 22, 39], served: [90, 90, 90], "slow": [1, 1, 99], "fast": [10, 20, 30]}
    lines = ratios_table({name: dict.fromkeys(TARGETS, rounds) for name, rounds in rates.items()}).splitlines()
    assert lines[2] == "| Fastest peer | fast | fast | fast | fast |"
    assert lines[4].split(" | ")[1:3] == ["**1.20** (1.10 to 1.30): met", "**1.20** (1.10 to 1.30): not met"]


def test_each_part_of_the_page_is_replaced_alone(tmp_path):
    page = tmp_path / "page.md"
    replace_part(page, processes=f"{PROCESSES_HEADING}\nold\n")
    replace_part(page, embedded="first\n")
    assert page.read_text() == f"first\n\n{PROCESSES_HEADING}\nold\n"
    replace_part(page, processes=f"{PROCESSES_HEADING}\nnew\n")
    assert page.read_text() == f"first\n\n{PROCESSES_HEADING}\nnew\n"
