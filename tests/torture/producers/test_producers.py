"""Short runs of the harnesses with concurrent producers, and a test of their checks."""

from __future__ import annotations

import pytest

from telha_queue.errors import StorageError
from tests.owners import end_owners
from tests.postgres.programs import bin_directory
from tests.torture import runner
from tests.torture.crash import mounts
from tests.torture.harness import Request
from tests.torture.producers import faults
from tests.torture.producers.workload import Producers

pytestmark = pytest.mark.timeout(600)


@pytest.mark.parametrize("harness", [faults.KILLS, faults.DISK, faults.FAILOVER], ids=lambda harness: harness.name)
def test_each_call_keeps_its_guarantees(harness):
    if harness is faults.DISK and not mounts.can_mount():
        pytest.skip("no permission to mount")
    if harness is faults.FAILOVER:
        bin_directory()
    assert runner.check(harness).counters["rejected"] > 0


def test_workload_detects_each_violation(tmp_path, request):
    request.addfinalizer(lambda: end_owners(tmp_path))
    producers = Producers(str(tmp_path / "queue"), Request("ci", 0, 1, tmp_path))
    with producers.running():
        producers.advance(3)
    swapped, rejected, doubled = producers.calls[2][:3]
    swapped.outcome, rejected.outcome = rejected.outcome, StorageError("full", outcome="none")
    doubled.task.enqueue(doubled.tag)
    producers.calls[3].reverse()
    result = producers.verify(0, {})
    assert (result.lost, result.phantom) == (1, 2)
    assert {failure.partition(":")[0] for failure in result.failures} == {"lost", "phantom", "reordered", "unexpected"}
