"""Short runs of the harnesses in which a job kills its worker."""

import pytest

from tests.postgres.programs import bin_directory
from tests.torture import runner
from tests.torture.process.crashing_jobs import POSTGRES, SHARED

pytestmark = pytest.mark.timeout(600)


@pytest.mark.parametrize("harness", [SHARED, POSTGRES], ids=lambda harness: harness.name)
def test_job_that_crashes_its_worker_dies_alone(harness):
    if harness is POSTGRES:
        bin_directory()
    runner.check(harness)
