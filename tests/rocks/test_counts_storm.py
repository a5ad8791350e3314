"""Counts equal a scan whenever nobody is at work: after storms of every verb, clean closes and kills.

TELHA_KILL_CYCLES sets the number of kills.
"""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from test_kill import CYCLES

from telha_queue import Queue, QueueConfig
from tests.counted import agree
from tests.seed import SEED

WORKER = Path(__file__).with_name("counts_worker.py")


@pytest.mark.timeout(60 + 10 * CYCLES)
def test_counts_match_scan_after_random_operations_and_kills(path, run_and_kill):
    rng = random.Random(SEED)
    for cycle in range(CYCLES):
        durability = rng.choice(("sync", "group", "os"))
        output = run_and_kill([WORKER, path, durability, f"{SEED}.{cycle}"], rng.randrange(1, 6))
        assert set(output) == {"consistent\n"}
        if rng.random() < 0.5:  # otherwise the next worker performs the crash recovery
            with Queue.open(path, QueueConfig(durability="os")) as queue:
                agree(queue)
                assert queue.fsck().is_clean
