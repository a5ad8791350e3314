"""Short runs of the partition harnesses."""

from __future__ import annotations

import pytest

from tests.seed import SEED
from tests.torture import runner
from tests.torture.postgres import partitions


@pytest.mark.timeout(300)
@pytest.mark.parametrize("harness", [partitions.DIRECT, partitions.POOLED], ids=["direct", "pgbouncer"])
def test_partitions_lose_nothing_and_block_no_other_client(harness):
    result = runner.run(harness, "ci", SEED)
    if result.skipped:
        pytest.skip(result.skipped)
    assert result.passed, runner.summarize(harness, result, SEED)
    assert result.counters["stalled clients"] >= 2
    assert result.counters["undelivered leases"] == partitions.IMPATIENT_JOBS
