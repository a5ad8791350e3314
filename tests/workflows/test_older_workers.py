"""A worker of release 0.2.0 runs the control jobs of a workflow that uses later calls, but never advances it."""

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.workflows.program_driver import finish, worker_process
from tests.workflows.program_worker import Run

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

CHILDREN = "[child.spec('a', 'x'), child.spec('a', 'dead')]"


@pytest.fixture(scope="module")
def workers(tmp_path_factory):
    directory = tmp_path_factory.mktemp("older")
    with worker_process(build_release("fd8212e4"), directory, 1) as old, worker_process(ROOT, directory, 2) as new:
        yield old, new


@pytest.mark.parametrize(
    "call",
    [
        f"flow.gather('a', {CHILDREN}, partial=True)",
        "flow.gather('a', [child.spec('a', 'x')] * 2, timeout_secs=3600)",
        "flow.first('a', [JobSpec('idle'), child.spec('a', 'x')])",
        "flow.defer('a', idle('a'))",
        f"flow.restart(again()) if again else flow.gather('a', {CHILDREN}[:1])",
    ],
)
def test_old_code_finds_a_mismatch(workers, call):
    old, new = workers
    source = f"see(({call}) if hasattr(Flow, 'first') else flow.gather('a', {CHILDREN}))"
    source += "\nflow.step('end', echo, 'end')"
    expected, run = finish(Run(source, False), new), Run(source, False, interrupts=True, max_attempts=10)
    while not run.resumptions:
        new(run)
    for _ in range(50):
        if not run.error:
            old(run)
    assert "StepMismatch" in run.error
    assert finish(run, new) == expected
