"""Short runs of the `tombstones`, `gated` and `soak` harnesses."""

from __future__ import annotations

from tests.torture import runner
from tests.torture.load import backlog, soak


def test_lease_does_not_scan_completed_jobs():
    runner.check(backlog.TOMBSTONES)


def test_lease_does_not_scan_delayed_jobs():
    runner.check(backlog.DELAYED)


def test_soak_keeps_resource_use_bounded():
    runner.check(soak.HARNESS)
