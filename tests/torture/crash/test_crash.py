"""Short runs of the crash and disk harnesses. A failure prints the TELHA_SEED that reproduces it."""

from __future__ import annotations

import pytest

from tests.selection import scaled
from tests.torture import runner, shim
from tests.torture.crash import (
    corruption,
    exhaustion,
    failover,
    invalid_paths,
    io_faults,
    kill,
    kill_points,
    mounts,
    power_loss,
)
from tests.torture.harness import Harness

HARNESSES = (
    kill.HARNESS,
    failover.HARNESS,
    kill_points.HARNESS,
    power_loss.HARNESS,
    io_faults.HARNESS,
    exhaustion.DISK,
    exhaustion.DESCRIPTORS,
    invalid_paths.HARNESS,
    corruption.HARNESS,
)
NEED_A_COMPILER = (kill_points.HARNESS, power_loss.HARNESS, io_faults.HARNESS)


@pytest.mark.timeout(600)  # for the harness itself; each child process has its own timeout
@pytest.mark.parametrize("harness", HARNESSES, ids=lambda harness: harness.name)
def test_queue_survives_faults(harness: Harness) -> None:
    if harness in NEED_A_COMPILER and shim.compiler() is None:
        pytest.skip("no C compiler")
    if harness is exhaustion.DISK and not mounts.can_mount():
        pytest.skip("no permission to mount")
    runner.check(harness, cycles=scaled(harness.ci))
