"""Short runs of the limit harnesses."""

from __future__ import annotations

import pytest

from tests.postgres.programs import bin_directory
from tests.torture import runner
from tests.torture.harness import Harness, Result
from tests.torture.limits import kills, properties


def check(harness: Harness) -> Result:
    if harness.name.startswith("pg-"):
        bin_directory()  # skips the test without PostgreSQL
    return runner.check(harness)


@pytest.mark.parametrize("harness", [properties.ROCKS, properties.POSTGRES], ids=["rocks", "postgres"])
def test_leases_match_oracle_across_restarts_and_clock_steps(harness):
    assert check(harness).counters["leases"] > 0


@pytest.mark.timeout(600)  # for the harness itself; each call to a client has its own timeout
@pytest.mark.parametrize("harness", [kills.EMBEDDED, kills.SHARED, kills.POSTGRES], ids=["rocks", "shared", "postgres"])
def test_limits_hold_among_eight_workers_across_kills(harness):
    counters = check(harness).counters
    assert counters["leases that reached a limit"] > counters["leases that reached a budget"] > 0
