"""Short runs of the agent harnesses, and the repeats that their oracle must report."""

from __future__ import annotations

import pytest

from tests.postgres.programs import bin_directory
from tests.torture import runner
from tests.torture.agents import kills
from tests.torture.agents.chat import Execution
from tests.torture.agents.kills import Kill


@pytest.mark.timeout(300)
@pytest.mark.parametrize("harness", [kills.SHARED, kills.POSTGRES], ids=["shared", "postgres"])
def test_chat_is_exact_across_kills_and_a_redeploy(harness):
    if harness is kills.POSTGRES:
        bin_directory()  # skips the test without PostgreSQL
    counters = runner.check(harness).counters
    assert min(counters["kills"], counters["graceful stops"], counters["approvals"]) > 0


@pytest.mark.parametrize(
    ("kill", "failures"), [(Kill(3, b"other"), 0), (Kill(3, b'"first"'), 1), (Kill(4, b""), 1), (None, 1)]
)
def test_oracle_allows_only_a_repeat_that_a_kill_lost(kill, failures):
    executions = [Execution(0, 3, "refund", "first"), Execution(1, 3, "refund", "second")]
    assert len([*kills.wrong_repeats(executions, {0: kill} if kill else {})]) == failures
