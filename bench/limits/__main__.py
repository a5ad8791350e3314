"""Check how the cost of a lease under a limit grows with the queue, on RocksDB and PostgreSQL.

A result compares a large queue with an empty one that has the same limit, `running=1`. "x unlimited" compares it with
an empty queue that has neither limits nor fairness. These bounds apply to RocksDB only. Concurrent workers are not
measured. The modules `scenarios`, `measure` and `budgets` describe the queues, the timing and the rows for budgets.
"""

from __future__ import annotations

import argparse
import multiprocessing
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from functools import partial

import psycopg

from bench import both_engines
from bench.limits import budgets, measure
from bench.limits.scenarios import SCENARIOS, Scenario
from bench.load import Measurement, Options

NAMES = (*SCENARIOS, "budgets")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench limits", description=__doc__)
    arguments = both_engines.parse_arguments(parser, NAMES)
    names = list(dict.fromkeys(arguments.only or NAMES))
    return both_engines.run(partial(_run, names), arguments)


def _run(names: list[str], engine: str, new_location: Callable[[], str], options: Options) -> Iterator[Measurement]:
    secs = 0.5 if options.quick else 1.5
    yield from _run_scenarios(
        [SCENARIOS[name] for name in names if name in SCENARIOS], engine, new_location, options, secs
    )
    for case in budgets.CASES if "budgets" in names else ():
        scaled = case._replace(groups=case.groups // options.size(1, 20))
        yield from budgets.compare(scaled, engine, new_location(), new_location(), secs if options.quick else 4 * secs)


def _run_scenarios(
    scenarios: list[Scenario], engine: str, new_location: Callable[[], str], options: Options, secs: float
) -> Iterator[Measurement]:
    """Fill all queues in parallel, then measure one at a time."""
    queues = [(new_location(), scenario, scenario.size // options.size(1, 20)) for scenario in scenarios]
    with ProcessPoolExecutor(2, multiprocessing.get_context("spawn"), max_tasks_per_child=1) as processes:
        for filling in [processes.submit(measure.build, *queue) for queue in queues]:
            filling.result()
        for large, scenario, size in queues:
            empty = new_location()
            measure.build(empty, scenario, 0)
            footprints = [
                processes.submit(measure.footprint, location, scenario, location == large).result()
                for location in (large, empty)
            ]
            if engine == "postgres":
                with psycopg.connect(large, autocommit=True) as connection:
                    connection.execute("VACUUM ANALYZE")  # so that autovacuum does not start during the timing
            leases = measure.compare_leases(scenario, large, empty, new_location(), secs)
            for result in (*leases, *measure.compare_footprints(*footprints)):
                label = f"{scenario.label.format(size)}: {result.label}"
                yield result._replace(label=label, bound=result.bound if engine == "rocks" else None)


if __name__ == "__main__":
    sys.exit(main())
