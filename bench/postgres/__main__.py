"""Benchmark the PostgreSQL engine. A full run writes bench/results/postgres.md."""

from __future__ import annotations

import argparse
import sys
import time
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

from bench import report
from bench.load import Measurement, Options, parse_with_folder
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.server import stop_on_sigterm
from bench.postgres import groups, lease_cost, storage, sustained, throughput

PAGE = report.PAGE.with_name("postgres.md")
BENCHMARKS = {
    "throughput": throughput.run,
    "backlog": lease_cost.backlog,
    "snapshot": lease_cost.snapshot,
    "vacuum": lease_cost.between_vacuums,
    "groups": groups.run,
    "storage": storage.run,
}
ON_REQUEST = {"sustained": sustained.run}
"""Too slow for a full run."""


def main() -> int:
    """Return 0 if every selected benchmark meets its targets, otherwise 1."""
    arguments = _parse_arguments()
    try:
        versions = f"PostgreSQL {PostgreSQL().version()}, pgqueuer {version('pgqueuer')}, asyncpg {version('asyncpg')}"
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-postgres" installs it')
    stop_on_sigterm()
    results = []
    for name in arguments.only or BENCHMARKS:
        started = time.perf_counter()
        for result in (BENCHMARKS | ON_REQUEST)[name](Options(arguments.quick, arguments.folder.resolve())):
            print(report.format_line(result), flush=True)
            results.append(result)
        print(f"    {name}: {time.perf_counter() - started:.0f} s", file=sys.stderr, flush=True)
    summary, exit_code = report.conclude(results, versions)
    print(summary)
    if not arguments.quick and not arguments.only:
        publish(PAGE, results, summary)
    return exit_code


def publish(page: Path, results: list[Measurement], summary: str) -> None:
    """Replace the results on the page."""
    report.replace_section(page, "\n".join([*report.table(results), "", summary, ""]))


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.postgres", description=__doc__)
    names = [*BENCHMARKS, *ON_REQUEST]
    parser.add_argument("--only", nargs="+", choices=names, help="run these benchmarks; do not update the docs")
    parser.add_argument("--quick", action="store_true", help="use fewer jobs and rounds; do not update the docs")
    return parse_with_folder(parser, "directory for the servers, on the disk to measure")


if __name__ == "__main__":
    sys.exit(main())
