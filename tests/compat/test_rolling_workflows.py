"""Workers of this release and of an earlier one run the same workflows on a shared directory."""

from itertools import count
from random import Random

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.seed import SEED
from tests.workflows.program_driver import finish, worker_process
from tests.workflows.program_worker import Run
from tests.workflows.programs import FULL, PORTABLE, generate

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

CAUGHT_ERRORS = """
for item in ('declined', 'key', 'file'):
    try:
        await flow.step('reserve', flaky, 'reserve')
        await flow.step('charge', fail, item, item)
    except (Declined, KeyError, FileNotFoundError) as error:
        see((type(error).__name__, str(error), getattr(error, 'errno', None)))
    finally:
        await flow.step('release', echo, 'release')
"""
GATHERS = """
try:
    await flow.gather('first', [child.spec('first', item) for item in ('x', 'dead', 'y')])
except ChildFailed:
    see(await flow.gather('second', [child.spec('second', item) for item in 'xyx']))
"""
SHARED = {
    "caught errors": CAUGHT_ERRORS,
    "gathers": GATHERS,
    "resent signals": "for _ in range(3): see(await flow.wait('review'))",
    **{f"random {number}": generate(Random(f"{SEED} {number}"), PORTABLE) for number in range(4)},
}
SETS = {
    "set value": "for item in await flow.step('list', numbers): see((item, await flow.step('bill', echo, item)))",
    "set argument": "for item in ids: see((item, await flow.step('bill', echo, item)))",
    "set of children": "see([*zip(ids, await flow.gather('bill', [child.spec('bill', str(item)) for item in ids]))])",
}
"""0.2.0 iterates in native order and this release in sorted order. A workflow must keep to one of them."""
ANSWERS = {
    "added": "price = 80 if flow.added('discount') else 100\nfor name in 'abc': await flow.step(name, echo, price)",
    "removed": "flow.removed('a')\nfor item in range(3): see(await flow.step('a', echo, item))",
}
"""0.2.0 changes its answer when it resumes one of these."""
GRAMMAR_0_3 = FULL._replace(simple=[each for each in FULL.simple if "load" not in each])
"""0.3.0 gives the checkpoint of one step to the next."""
SHARED_WITH_0_3 = {
    "checkpoint": "await flow.step('a', echo, 'a')\nsee(await flow.step('b', load, 'b'))",
    "large arguments": "for item in 1, 2, 1, 3: see(await flow.step('a', sum, [item] * 5000))",
    "signal defaults": "for _ in range(2): see(await flow.wait('review', Review))",
    **{f"random full {number}": generate(Random(f"{SEED} {number}"), GRAMMAR_0_3) for number in range(3)},
}
PROGRAMS = SHARED | SETS | ANSWERS | SHARED_WITH_0_3


@pytest.fixture(scope="module")
def workers(tmp_path_factory):
    directory = tmp_path_factory.mktemp("rolling")
    with worker_process(build_release("fd8212e4"), directory, 1) as old, worker_process(ROOT, directory, 2) as new:
        yield old, new


@pytest.fixture(params=["sync", "async"])
def make_run(request, name):
    # Each StepMismatch uses up an attempt.
    return lambda **options: Run(PROGRAMS[name], request.param == "async", max_attempts=10, **options)


@pytest.mark.parametrize("name", SHARED | SETS)
def test_a_workflow_finishes_wherever_the_old_release_left_it(workers, make_run, name):
    old, new = workers
    correct = [finish(make_run(), worker) for worker in workers]
    assert name in SETS or correct[0] == correct[1]
    for turns in count(1, 7 if name.startswith("random") else 1):
        run = make_run(interrupts=True)
        for _ in range(turns):
            old(run)
        if run.has_ended:
            break
        assert finish(run, new) in correct, f"after {turns} turns of\n{run.source}"


@pytest.mark.parametrize("name", SHARED | SETS)
@pytest.mark.parametrize("order", [1, -1], ids=["old first", "new first"])
def test_releases_take_turns(workers, make_run, name, order):
    correct = [finish(make_run(), worker) for worker in workers]
    run = make_run(interrupts=True, repeats_signals=False)  # a 0.2.0 sender does not find the keys of this release
    assert finish(run, *workers[::order]) in correct, run.source
    assert name in SETS or "StepMismatch" not in (run.error or ""), run.source


@pytest.mark.parametrize("name", ["set value", "set argument", *ANSWERS])
def test_the_old_release_refuses_a_workflow_that_it_would_replay_differently(workers, make_run):
    old, new = workers
    expected, run = finish(make_run(), new), make_run(interrupts=True)
    while not run.effects and not run.has_ended:
        new(run)
    effects = run.effects
    while not run.error and not run.has_ended:
        old(run)
    error, later_effects = run.error, run.effects
    assert finish(run, new) == expected
    assert "StepMismatch" in error
    assert later_effects == effects


@pytest.fixture(scope="module", params=["edc7009c", "144b3ad6"], ids=["0.3.0", "0.4.0"])
def recent_workers(request, tmp_path_factory):
    directory = tmp_path_factory.mktemp("rolling")
    with worker_process(build_release(request.param), directory, 1) as old, worker_process(ROOT, directory, 2) as new:
        yield old, new


@pytest.mark.parametrize("name", [*SHARED_WITH_0_3, "caught errors", "gathers"])
def test_a_workflow_passes_between_a_recent_release_and_this_one(recent_workers, make_run, name):
    old, new = recent_workers
    expected = finish(make_run(emits=True), old)
    for order in (old, new), (new, old):
        run = make_run(emits=True, interrupts=True)
        assert finish(run, *order) == expected, run.source
        assert "StepMismatch" not in (run.error or ""), run.source
    for turns in 1, 2, 3, 5, 13:
        run = make_run(emits=True, interrupts=True)
        for _ in range(turns):
            if not run.has_ended:
                old(run)
        assert finish(run, new) == expected, f"after {turns} turns of\n{run.source}"
