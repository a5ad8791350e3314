"""A worker of release 0.7.0 runs no step of a workflow whose stored order it would ignore."""

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.workflows.program_driver import MAX_TURNS, finish, worker_process
from tests.workflows.program_worker import Run

pytestmark = pytest.mark.timeout(600)


def test_old_code_finds_a_mismatch(tmp_path):
    source = "import asyncio\nsee(await asyncio.gather(flow.step('a', echo, 'x'), flow.step('a', echo, 'y')))"
    source += "\nawait flow.sleep('pause', 1)\nawait flow.step('end', echo, 'end')"
    with worker_process(build_release(), tmp_path, 1) as old, worker_process(ROOT, tmp_path, 2) as new:
        expected, run = finish(Run(source, True), new), Run(source, True, max_attempts=10)
        while not run.resumptions:
            new(run)
        for _ in range(MAX_TURNS):  # the first ones pass during the sleep
            if not (run.error or run.has_ended):
                old(run)
        assert "StepMismatch" in run.error
        assert finish(run, new) == expected


@pytest.mark.parametrize(("is_kept", "error"), [(True, "InvalidStep"), (False, "StepMismatch")])
def test_old_code_refuses_a_gather_that_shares_a_child(tmp_path, is_kept, error):
    """It would take the shared child for a purged one, also if its own code gives no child a unique key."""
    shared = "child.options(unique=telha_queue.Unique('page'))"
    source = "see(len(await flow.gather('pages', [{}.spec('page', 'one')] * 2)))"
    with worker_process(build_release(), tmp_path, 1) as old, worker_process(ROOT, tmp_path, 2) as new:
        run = Run(source.format(shared), False, max_attempts=10)
        while not run.resumptions:
            new(run)
        run.source = source.format(shared if is_kept else "child")
        for _ in range(MAX_TURNS):
            if not (run.error or run.has_ended):
                old(run)
        assert (error in run.error, run.result, run.child_effects) == (True, None, ["page one"])
