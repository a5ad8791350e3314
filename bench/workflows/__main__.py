"""Benchmark durable workflows. A full run with the bundled RocksDB writes bench/results/workflows.json."""

from __future__ import annotations

import argparse
import sqlite3
import sys
from collections.abc import Iterator
from functools import partial
from importlib.metadata import version

from bench import runner
from bench.load import Measurement, Options
from bench.peers.adapters.postgresql import PostgreSQL
from bench.workflows import comparison, gather, resumption, sleeping
from bench.workflows.stores import DIRECTORY, POSTGRES

BENCHMARKS = {"dbos": comparison.run, "sleeping": sleeping.run, "gather": gather.run, "resumption": resumption.run}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench workflows", description=__doc__)
    parser.add_argument(
        "--postgres", action="store_true", help="run every part on PostgreSQL too, not only dbos (slow)"
    )
    arguments = runner.parse_arguments(parser, BENCHMARKS)

    def measure(name: str, options: Options) -> Iterator[Measurement]:
        for engine in (DIRECTORY, POSTGRES) if name == "dbos" or arguments.postgres else (DIRECTORY,):
            yield from BENCHMARKS[name](options, engine)

    def versions() -> list[str]:
        if arguments.only and "dbos" not in arguments.only:
            return []
        return [f"DBOS {version('dbos')}", f"SQLite {sqlite3.sqlite_version}", f"PostgreSQL {PostgreSQL().version()}"]

    return runner.run("workflows", {name: partial(measure, name) for name in BENCHMARKS}, arguments, versions)


if __name__ == "__main__":
    sys.exit(main())
