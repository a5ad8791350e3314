"""Workers of this release and of the previous one run the same workflows on a shared directory."""

from random import Random

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.seed import SEED
from tests.workflows.program_driver import finish, worker_process
from tests.workflows.program_worker import Run
from tests.workflows.programs import FULL, generate

pytestmark = pytest.mark.timeout(600)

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
PROGRAMS = {
    "caught errors": CAUGHT_ERRORS,
    "gathers": GATHERS,
    "resent signals": "for _ in range(3): see(await flow.wait('review'))",
    "set value": "for item in await flow.step('list', numbers): see((item, await flow.step('bill', echo, item)))",
    "added": "price = 80 if flow.added('discount') else 100\nfor name in 'abc': await flow.step(name, echo, price)",
    "checkpoint": "await flow.step('a', echo, 'a')\nsee(await flow.step('b', load, 'b'))",
    "large arguments": "for item in 1, 2, 1, 3: see(await flow.step('a', sum, [item] * 5000))",
    "signal defaults": "for _ in range(2): see(await flow.wait('review', Review))",
    **{f"random {number}": generate(Random(f"{SEED} {number}"), FULL) for number in range(3)},
}


@pytest.fixture(scope="module")
def workers(tmp_path_factory):
    directory = tmp_path_factory.mktemp("rolling")
    with worker_process(build_release(), directory, 1) as old, worker_process(ROOT, directory, 2) as new:
        yield old, new


@pytest.fixture(params=["sync", "async"])
def make_run(request, name):
    # Each StepMismatch uses up an attempt.
    return lambda **options: Run(PROGRAMS[name], request.param == "async", max_attempts=10, **options)


@pytest.mark.parametrize("name", PROGRAMS)
def test_a_workflow_passes_between_the_previous_release_and_this_one(workers, make_run, name):
    old, new = workers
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
