"""A short run of the `model` harness, and checks that it detects planted bugs and shrinks the failing sequence."""

from __future__ import annotations

import pytest

from tests.model import driver
from tests.model.machine import Machine
from tests.torture import runner
from tests.torture.model import sequences


def test_rocksdb_matches_reference_across_crashes():
    runner.check(sequences.HARNESS)


PLANTED_BUGS = {
    "fail": lambda original: lambda *args, retryable=True, **kwargs: original(*args, **kwargs),
    "extend": lambda original: lambda lease, lease_ttl_secs: original(lease),
    "reschedule": lambda original: lambda *args, delay_secs, **kwargs: original(*args, delay_secs=0, **kwargs),
    "lease_next": lambda original: lambda scope, kinds, **kwargs: original(scope, None, **kwargs),
}
"""Wrappers that each make one operation ignore one argument."""


@pytest.mark.parametrize("operation", PLANTED_BUGS)
def test_detects_ignored_argument(monkeypatch, tmp_path, operation):
    monkeypatch.setattr(driver, "MAX_SHRINK_RUNS", 45)
    attach_queues = Machine.attach_queues

    def attach_with_bug(machine):
        attach_queues(machine)
        setattr(machine.queue, operation, PLANTED_BUGS[operation](getattr(machine.queue, operation)))

    monkeypatch.setattr(Machine, "attach_queues", attach_with_bug)
    result = runner.run(sequences.HARNESS, "ci", 1, folder=tmp_path)
    [failure] = result.failures
    assert f"{operation} returned" in failure or f"{operation}(" in failure.splitlines()[-1]
    assert len(failure.splitlines()) < 60
