"""Compare what one caller waits for on an idle system, with the peers in each of their set-ups."""

from __future__ import annotations

from collections.abc import Sequence

from bench.load import Options
from bench.published import Data
from bench.turns import take_turns
from bench.workflows import DELAYS, IN_CALLER, IN_WORKER, first_word
from bench.workflows.comparison import ROUNDS, find_comparable
from bench.workflows.systems import SYSTEMS, WITH_WORKERS, run_workload, started
from bench.workflows.workloads import QUICK, Size

COMPARED = {name: SYSTEMS[name] for name in ("def", "async", "restate", "unhinged", "dbos", "absurd")} | WITH_WORKERS
FIRST_WORD = "first-word"
"""The name of the turn that measures our live output."""


def run(engines: Sequence[str], names: Sequence[str], options: Options, peers_python: str) -> Data:
    """Return the rounds by store, set-up and system, and those of the first word by store.

    The other keys are as in `comparison.run`.
    """

    def turn(engine: str, name: str) -> Data:
        if name == FIRST_WORD:
            return first_word.measure(engine, options)
        return measure(engine, name, options, peers_python)

    selected = {name: each for name, each in COMPARED.items() if name in names and set(each.stores) & set(engines)}
    installed, notes = find_comparable(selected, options, peers_python)
    own = [FIRST_WORD] if "def" in installed else []
    cases = {engine: [name for name in installed if engine in COMPARED[name].stores] + own for engine in engines}
    results, failures = take_turns(
        {engine: each for engine, each in cases.items() if each}, turn, options.size(ROUNDS, 1)
    )
    return {
        "rounds": {engine: _by_setup(each) for engine, each in results.items()},
        "first_word": {engine: each[FIRST_WORD] for engine, each in results.items() if FIRST_WORD in each},
        "failures": failures,
        **notes,
    }


def measure(engine: str, name: str, options: Options, peers_python: str) -> dict[str, float]:
    """Return a system's median delays on a new store, in milliseconds."""
    system = COMPARED[name]._replace(clients=1)
    size = QUICK if options.quick else Size(secs=1, pause_secs=system.poll_secs)
    with started(engine, name, system, options, peers_python) as drivers:
        run_workload(drivers, "latency", size)  # warms up
        return {each: round(run_workload(drivers, f"idle_{each}", size), 3) for each in DELAYS}


def _by_setup(rounds: dict[str, list[Data]]) -> Data:
    setups: Data = {IN_WORKER: {}, IN_CALLER: {}}
    for name, system in COMPARED.items():
        if name in rounds:
            setups[IN_WORKER if system.servers else IN_CALLER][system.label] = rounds[name]
    return setups
