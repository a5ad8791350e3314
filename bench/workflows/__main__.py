"""Benchmark durable workflows. A full run with the bundled RocksDB writes bench/results/workflows.md."""

from __future__ import annotations

import argparse
import sqlite3
import sys
import time
from importlib.metadata import PackageNotFoundError, version

from bench import report
from bench.load import Options, parse_with_folder
from bench.peers.__main__ import log, require_disk
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.protocol import PeerFailed
from bench.peers.server import stop_on_sigterm
from bench.workflows import comparison, gather, resumption, sleeping
from bench.workflows.stores import DIRECTORY, POSTGRES
from telha_queue import build_info

PAGE = report.PAGE.with_name("workflows.md")
BENCHMARKS = {"dbos": comparison.run, "sleeping": sleeping.run, "gather": gather.run, "resumption": resumption.run}


def main() -> int:
    """Return 1 if a target is missed, except in a quick run, and otherwise 0."""
    arguments = _parse_arguments()
    options = Options(arguments.quick, arguments.folder.resolve())
    versions = ["RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info())]
    publishes = not (arguments.quick or arguments.only) and build_info()["rocksdb_mode"] == "bundled"
    if not publishes:
        log("bench: this run updates no page; only a full run with the bundled RocksDB does")
    stop_on_sigterm()
    results = []
    try:
        if arguments.only in (None, "dbos"):
            versions += [
                f"DBOS {version('dbos')}, SQLite {sqlite3.sqlite_version}, PostgreSQL {PostgreSQL().version()}"
            ]
        for name in [arguments.only] if arguments.only else BENCHMARKS:
            for engine in (DIRECTORY, POSTGRES) if name == "dbos" or arguments.postgres else (DIRECTORY,):
                started = time.perf_counter()
                for result in BENCHMARKS[name](options, engine):
                    print(report.format_line(result), flush=True)
                    results.append(result)
                log(f"    {name}, {engine}: {time.perf_counter() - started:.0f} s")
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-workflows" installs it')
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
    summary, exit_code = report.conclude(results, ", ".join(versions))
    print(summary)
    if publishes:
        report.replace_section(PAGE, "\n".join([*report.table(results), "", summary, ""]))
    return 0 if arguments.quick else exit_code


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.workflows", description=__doc__)
    parser.add_argument("--only", choices=BENCHMARKS, help="run one benchmark; do not update the docs")
    parser.add_argument("--quick", action="store_true", help="only check that the benchmarks run")
    parser.add_argument("--postgres", action="store_true", help="also run the others on PostgreSQL (slow)")
    arguments = parse_with_folder(parser, "directory for the queues, on the disk to measure")
    if not arguments.quick:
        require_disk(parser, arguments.folder)
    return arguments


if __name__ == "__main__":
    sys.exit(main())
