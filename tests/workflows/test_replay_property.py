"""A random workflow has the same result, effects and output however often, and in whichever process, it is resumed.

Set TELHA_REPLAY_COMMIT to run the first test on another commit.
"""

import os
from random import Random

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.program_driver import finish, worker_process
from tests.workflows.program_worker import Run, app, take_turn
from tests.workflows.programs import generate


@pytest.fixture(scope="module")
def workers(tmp_path_factory):
    commit, directory = os.environ.get("TELHA_REPLAY_COMMIT"), tmp_path_factory.mktemp("replay")
    code = build_release(commit) if commit else ROOT
    with worker_process(code, directory, SEED) as first, worker_process(code, directory, SEED - 1) as second:
        yield first, second


@pytest.fixture(params=range(scaled(30)))
def program(request):
    return {"source": generate(Random(f"{SEED} {request.param}")), "is_async": request.param % 2 == 1, "emits": True}


def test_resuming_after_every_step_changes_nothing(workers, program):
    expected = finish(Run(**program), workers[0])
    assert finish(Run(**program, interrupts=True), *workers) == expected, program["source"]


def test_retries_by_an_operator_change_nothing(workers, program):
    program["source"] = program["source"].replace("flow.defer", "flow.start")  # no retry passes a defer
    operator = Random(program["source"]).choice(["retry", "bulk", "from step", "from step"])
    expected = finish(Run(**program), workers[0])
    assert finish(Run(**program, interrupts=True, operator=operator), *workers) == expected, program["source"]


def test_replay_mode_accepts_a_deterministic_workflow(program):
    def outcome(**options):
        with app.testing(**options) as queue:
            return finish(Run(**program), lambda run: take_turn(run, lambda: queue.advance(60)))

    assert outcome(replay=True) == outcome(), program["source"]
