"""A short run of every profile on every engine.

TELHA_SEED reproduces a failure. TELHA_ORACLE_EXAMPLES scales the length of the run; the default is 100.
"""

from __future__ import annotations

import gc
import os
import weakref
from contextlib import closing

import pytest

from tests.model import driver
from tests.model.machine import Machine
from tests.model.rules import ACME, RULES
from tests.seed import SEED
from tests.selection import quick_for, scaled

EXAMPLES = int(os.environ.get("TELHA_ORACLE_EXAMPLES") or scaled(100))
STEPS_PER_EXAMPLE = {
    "core": 25,
    "full": 50,
    "graph": 25,
    "joins": 4,
    "limits": 10,
    "fair": 10,
    "budgets": 10,
    "fair_budgets": 10,
}


@pytest.mark.timeout(300)
@pytest.mark.parametrize("profile", quick_for(driver.PROFILES, "core", "full", "fair"))
def test_engine_matches_reference(engines, profile):
    _, failure = driver.explore(engines, profile, SEED, EXAMPLES * STEPS_PER_EXAMPLE[profile] // engines.slowdown)
    assert failure is None, failure


@pytest.mark.quick
def test_oracle_ignores_a_time_that_no_queue_has_read(engines):
    with closing(Machine(engines, driver.CONFIG, all_features=False)) as machine:
        machine.call("finish_many", [], n=0)
        machine.move_clock(-10_000_000)
        machine.call("enqueue", ACME, "a", delay_secs=1)
        machine.check_step(1, may_purge=False)
        assert machine.ready_ids(ACME, None) == machine.call("lease_many", ACME, n=1, worker_id="w") == []


def test_closed_machine_is_freed(engines):
    with closing(Machine(engines, driver.CONFIG, all_features=False)) as machine:
        machine.call("enqueue", ACME, "a")
        machine.check_step(1, may_purge=False)
    reference = weakref.ref(machine)
    del machine
    gc.collect()
    assert reference() is None


@pytest.mark.quick
def test_every_rule_belongs_to_a_profile():
    groups = {group for profile in driver.PROFILES.values() for group in profile.groups}
    assert {rule.group for rule in RULES.values()} == groups
