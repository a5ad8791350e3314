"""The command line, the main loop and the end of a benchmark."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from importlib.metadata import PackageNotFoundError

from bench import report
from bench.conditions import ROCKSDB, record_run
from bench.load import Measurement, Options, parse_with_folder
from bench.peers.__main__ import require_disk
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.protocol import PeerFailed
from bench.peers.server import stop_on_sigterm
from bench.published import Data
from bench.render.text import paragraphs
from bench.turns import log
from telha_queue import build_info


def parse_arguments(parser: argparse.ArgumentParser, parts: Iterable[str] = ()) -> argparse.Namespace:
    """Add the common options and parse the command line, also into `options`. `parts` are the choices of --only."""
    parser.set_defaults(only=None)
    if parts:
        parser.add_argument("--only", nargs="+", choices=list(parts), help="run these parts; publish nothing")
    parser.add_argument("--quick", "--smoke", action="store_true", help="only check that it runs; publish nothing")
    arguments = parse_with_folder(parser, "directory for the queues, on the disk to measure")
    if not arguments.quick:
        require_disk(parser, arguments.folder)
    arguments.options = Options(arguments.quick, arguments.folder.resolve())
    stop_on_sigterm()
    return arguments


def record_conditions(*software: str) -> Data:
    """Return the conditions of a run on both engines. See `record_run`."""
    return record_run(", ".join([ROCKSDB, *software, f"PostgreSQL {PostgreSQL().version()}"]))


def conclude(
    name: str, results: Data, tables: Callable[[Data], list[str]], arguments: argparse.Namespace, *software: str
) -> int:
    """End a benchmark that has its own tables: publish a full run, print them and return the exit code."""
    results["run"] = record_conditions(*software)
    if not (arguments.quick or arguments.only):
        report.publish(name, results)
    print(paragraphs(tables(results)))
    return 1 if results.get("failures") else 0


def run(
    name: str,
    parts: Mapping[str, Callable[[Options], Iterable[Measurement]]],
    arguments: argparse.Namespace,
    versions: Callable[[], list[str]] = list,
    *,
    uses_rocksdb: bool = True,
    publishes: bool = True,
) -> int:
    """Measure the selected parts, publish a full run and return the exit code. `versions` names the other software."""
    options = arguments.options
    has_right_build = not uses_rocksdb or build_info()["rocksdb_mode"] == "bundled"
    if publishes and not has_right_build:
        log("bench: this run publishes nothing, because it does not use the bundled RocksDB")
    software = [ROCKSDB] if uses_rocksdb else []
    results = []
    try:
        software += versions()
        for part in arguments.only or parts:
            results += report.collect(part, partial(parts[part], options))
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-{name}" installs it')
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
    publishes = publishes and has_right_build and not (arguments.quick or arguments.only)
    conditions = record_run(", ".join(software))
    return report.conclude(name, {"all": results}, conditions, publishes=publishes, quick=options.quick)
