"""Benchmark leases under limits on RocksDB and PostgreSQL. A full run writes docs/reference/performance-limits.md."""

from __future__ import annotations

import argparse
import multiprocessing
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import psycopg

from bench import report
from bench.limits import measure
from bench.limits.scenarios import SCENARIOS, Scenario
from bench.load import Measurement, Options
from bench.peers.server import stop_on_sigterm
from bench.postgres.databases import database
from bench.postgres.lease_cost import SETTINGS
from telha_queue import build_info
from tests.postgres.servers import Server

PAGE = report.PAGE.with_name("performance-limits.md")
ENGINES = ("rocks", "postgres")


def main() -> int:
    """Return 0 if every selected benchmark meets its targets, otherwise 1."""
    arguments = _parse_arguments()
    stop_on_sigterm()
    options = Options(arguments.quick, arguments.folder.resolve())
    scenarios = [SCENARIOS[name] for name in dict.fromkeys(arguments.only or SCENARIOS)]
    lines, versions, met = [], [], []
    for engine in [arguments.engine] if arguments.engine else ENGINES:
        started, results = time.perf_counter(), []
        with ExitStack() as stack:
            version, new_location = _start(engine, options.folder, stack)
            print(version, flush=True)
            for result in _run(engine, scenarios, new_location, options):
                results.append(result if engine == "rocks" else result._replace(target=None))
                print(report.format_line(results[-1]), flush=True)
        print(f"    {engine}: {time.perf_counter() - started:.0f} s", file=sys.stderr, flush=True)
        versions.append(version)
        lines += [f"### {version.split()[0]}", "", *report.table(results), ""]
        met += [result.passes for result in results if result.target is not None]
    summary = f"{sum(met)} of {len(met)} targets met; {report.describe_run(', '.join(versions))}."
    print(summary)
    if not (arguments.quick or arguments.only or arguments.engine):
        report.replace_section(PAGE, "\n".join([*lines, summary, ""]))
    return 0 if all(met) else 1


def _start(engine: str, folder: Path, stack: ExitStack) -> tuple[str, Callable[[], str]]:
    """Return the engine's version, and a function that returns the location for a new queue."""
    if engine == "rocks":
        version = "RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info())
        return version, lambda: stack.enter_context(tempfile.TemporaryDirectory(prefix="telha-bench-", dir=folder))
    server = stack.enter_context(Server(SETTINGS, parent=folder))
    version = server.execute("SHOW server_version")[0][0].split()[0]
    return f"PostgreSQL {version}", lambda: stack.enter_context(database(server))


def _run(
    engine: str, scenarios: list[Scenario], new_location: Callable[[], str], options: Options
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
            leases = measure.compare_leases(scenario, large, empty, new_location(), 0.5 if options.quick else 1.5)
            for result in (*leases, *measure.compare_footprints(*footprints)):
                yield result._replace(label=f"{scenario.label.format(size)}: {result.label}")


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.limits", description=__doc__)
    parser.add_argument("--engine", choices=ENGINES, help="measure one engine; do not update the docs")
    parser.add_argument("--only", nargs="+", choices=SCENARIOS, help="run these scenarios; do not update the docs")
    parser.add_argument("--quick", action="store_true", help="use a twentieth of the sizes; do not update the docs")
    parser.add_argument("--folder", type=Path, default=tempfile.gettempdir(), help="directory for the queues")
    arguments = parser.parse_args()
    if not arguments.folder.is_dir():
        parser.error(f"--folder {arguments.folder} is not a directory; create it first")
    return arguments


if __name__ == "__main__":
    sys.exit(main())
