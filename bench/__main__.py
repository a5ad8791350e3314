"""Run the benchmarks and compare the results with their targets.

A full run writes docs/reference/performance.md and its plot; benchmarks that are not selected keep their cached
results. A quick run uses about a tenth of the jobs and only prints its results.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from bench import backlog, contention, lifecycle, payloads, report, scale, served, wakeup, worker
from bench.load import Measurement, Options
from telha_queue.engines.rocks import build_info

BENCHMARKS: dict[str, Callable[[Options], list[Measurement]]] = {
    "lifecycle": lifecycle.run,
    "threads": contention.run,
    "flat": scale.flat,
    "poll": scale.empty_poll,
    "payload": payloads.run,
    "heartbeats": scale.heartbeats,
    "backlog": backlog.run,
    "wakeup": wakeup.run,
    "worker": worker.run,
    "served": served.run,
}


def main() -> int:
    """Return 0 if every selected benchmark meets its targets, otherwise 1."""
    arguments = _parse_arguments()
    info = build_info()
    if info["rocksdb_mode"] != "bundled" and not arguments.any_rocksdb:
        sys.exit(
            f"bench: this build links the system RocksDB {info['rocksdb']}, but benchmarks need the bundled one; "
            'run "make bench", or pass --any-rocksdb to measure without updating the docs'
        )
    arguments.folder.mkdir(parents=True, exist_ok=True)
    names = arguments.only or list(BENCHMARKS)
    results: dict[str, list[Measurement]] = {}
    with tempfile.TemporaryDirectory(prefix="telha-bench-", dir=arguments.folder) as folder:
        options = Options(arguments.quick, Path(folder))
        for name in names:
            started = time.perf_counter()
            results[name] = BENCHMARKS[name](options)
            for measurement in results[name]:
                print(report.format_line(measurement), flush=True)
            print(f"    {name}: {time.perf_counter() - started:.0f} s", file=sys.stderr, flush=True)
    if not arguments.quick and info["rocksdb_mode"] == "bundled":
        report.write(results, list(BENCHMARKS), str(info["rocksdb"]))
    missed = sum(not measurement.passes for measurements in results.values() for measurement in measurements)
    total = sum(map(len, results.values()))
    print(f"{total - missed} of {total} targets met; {report.describe_machine()}")
    return 1 if missed else 0


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__.partition("\n")[0])
    parser.add_argument("--only", type=_parse_names, help=f"comma-separated benchmarks to run: {', '.join(BENCHMARKS)}")
    parser.add_argument("--quick", action="store_true", help="use fewer jobs and rounds; do not update the docs")
    parser.add_argument("--any-rocksdb", action="store_true", help="allow the system RocksDB; its results aren't saved")
    parser.add_argument(
        "--folder", type=Path, default=Path("build/bench"), help="directory for the stores, on the disk to measure"
    )
    return parser.parse_args()


def _parse_names(text: str) -> list[str]:
    names = text.split(",")
    if unknown := set(names) - set(BENCHMARKS):
        raise argparse.ArgumentTypeError(f"unknown benchmark {', '.join(sorted(unknown))}; see --help for the names")
    return names


if __name__ == "__main__":
    sys.exit(main())
