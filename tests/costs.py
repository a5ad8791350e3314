"""The CPU time of test cases, from which the quick suite is chosen. `pytest --quick --record-costs [PATH]` updates it.

costs.json has milliseconds on a 2 GHz Xeon, including child processes and servers. A faster machine records lower
costs, which lengthens the quick suite. A case without a record counts as free, so a new test runs until it is measured.
"""

from __future__ import annotations

import json
import time
from collections.abc import Generator, Mapping
from pathlib import Path

import pytest

from tests.processes import descendants_cpu_secs

COSTS_PATH = Path(__file__).with_suffix(".json")
MIN_RECORDED_MS = 20


def read_costs(path: Path = COSTS_PATH) -> dict[str, int]:
    """Return the milliseconds of each recorded case, by node id."""
    files = json.loads(path.read_text())
    return {f"{file}::{case}": cost_ms for file, cases in files.items() for case, cost_ms in cases.items()}


def write_costs(costs: Mapping[str, int], path: Path = COSTS_PATH) -> None:
    files: dict[str, dict[str, int]] = {}
    for node_id, cost_ms in sorted(costs.items()):
        if cost_ms >= MIN_RECORDED_MS:
            file, _, case = node_id.partition("::")
            files.setdefault(file, {})[case] = cost_ms
    path.write_text(json.dumps(files, indent=1) + "\n")


class CostRecorder:
    """A pytest plugin that replaces the records of the cases that run. Requires Linux."""

    def __init__(self, path: Path = COSTS_PATH) -> None:
        self._path = path
        self._costs = read_costs(path)
        self._measuring_secs = 0.0
        self._start_secs = 0.0

    def pytest_runtest_logstart(self) -> None:
        self._start_secs = self._cpu_secs()

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[object]) -> Generator[None, object, object]:
        """Do not charge a shared fixture to the first test that uses it."""
        if fixturedef.scope == "function":
            return (yield)
        used_secs = self._cpu_secs() - self._start_secs
        try:
            return (yield)
        finally:
            self._start_secs = self._cpu_secs() - used_secs

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> None:
        """Put the cost into the report, which pytest-xdist sends to the main process."""
        if call.when == "teardown":
            item.user_properties.append(("cost_ms", round(1000 * (self._cpu_secs() - self._start_secs))))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "teardown":
            self._costs[report.nodeid] = dict(report.user_properties)["cost_ms"]

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if not hasattr(session.config, "workerinput"):
            write_costs(self._costs, self._path)

    def _cpu_secs(self) -> float:
        """Exclude the time of these calls, each of which costs as much as a small test."""
        own_secs = time.process_time()
        total_secs = own_secs - self._measuring_secs + descendants_cpu_secs()
        self._measuring_secs += time.process_time() - own_secs
        return total_secs
