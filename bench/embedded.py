"""Benchmark the embedded queue: against bare RocksDB, with many jobs, served and under sustained load.

A full run writes bench/results/embedded.json; benchmarks that are not selected keep their published
results. A quick run uses far fewer jobs and only prints its results.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from bench import backlog, payloads, published, report, scale, served, sustained, wakeup
from bench.conditions import ROCKSDB, record_run
from bench.load import Measurement, Options
from telha_queue.engines.rocks import build_info


def _run_pytest(file: str, options: Options) -> list[Measurement]:
    """Run one file of `pytest bench` and return the measurements that it recorded."""
    output = options.folder / f"{file}.json"
    command = [sys.executable, "-m", "pytest", f"bench/{file}", f"--benchmark-json={output}"]
    command += [f"--bench-folder={options.folder}", *(["--bench-quick"] if options.quick else [])]
    process = subprocess.run(command, cwd=report.ROOT, text=True, stdout=subprocess.PIPE, check=False)
    if process.returncode != 0:
        sys.exit(f'{process.stdout}bench: {file} failed; if pytest-benchmark is missing, "make bench" installs it')
    return [Measurement(**entry["extra_info"]["measurement"]) for entry in json.loads(output.read_text())["benchmarks"]]


BENCHMARKS: dict[str, Callable[[Options], list[Measurement]]] = {
    "lifecycle": partial(_run_pytest, "test_lifecycle.py"),
    "latency": partial(_run_pytest, "test_latency.py"),
    "threads": partial(_run_pytest, "test_threads.py"),
    "flat": scale.flat,
    "poll": scale.empty_poll,
    "payload": payloads.run,
    "heartbeats": scale.heartbeats,
    "backlog": backlog.run,
    "wakeup": wakeup.run,
    "served": served.run,
    "sustained": sustained.run,
}


def main() -> int:
    """Return 1 if a result is outside its bound, otherwise 0."""
    arguments = _parse_arguments()
    info = build_info()
    if info["rocksdb_mode"] != "bundled" and not arguments.any_rocksdb:
        sys.exit(
            f"bench: this build links the system RocksDB {info['rocksdb']}, but benchmarks need the bundled one; "
            'run "make bench", or pass --any-rocksdb to measure without updating the docs'
        )
    publish = not arguments.quick and info["rocksdb_mode"] == "bundled"
    if publish:
        published.read("embedded")  # fail before measuring
    arguments.folder.mkdir(parents=True, exist_ok=True)
    sustained_secs = arguments.sustained_secs or (10 if arguments.quick else 600)
    results: dict[str, list[Measurement]] = {}
    try:
        with tempfile.TemporaryDirectory(prefix="telha-bench-", dir=arguments.folder.resolve()) as folder:
            options = Options(arguments.quick, Path(folder), sustained_secs)
            for name in arguments.only or BENCHMARKS:
                results[name] = report.collect(name, partial(BENCHMARKS[name], options))
    finally:  # an interrupted run keeps the benchmarks that finished
        run = record_run(ROCKSDB)
        exit_code = report.conclude("embedded", results, run, publishes=publish, quick=arguments.quick)
    return exit_code


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench embedded", description=__doc__.partition("\n")[0])
    parser.add_argument("--only", type=_parse_names, help=f"comma-separated benchmarks to run: {', '.join(BENCHMARKS)}")
    parser.add_argument("--quick", action="store_true", help="use fewer jobs and rounds; do not update the docs")
    parser.add_argument("--any-rocksdb", action="store_true", help="allow the system RocksDB; its results aren't saved")
    parser.add_argument(
        "--folder", type=Path, default=report.FOLDER, help="directory for the stores, on the disk to measure"
    )
    parser.add_argument(
        "--sustained-secs", type=_parse_secs, help="duration of the sustained load (default: 600, or 10 with --quick)"
    )
    return parser.parse_args()


def _parse_secs(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"invalid duration {text!r}; give a whole number of seconds, at least 1")
    return int(text)


def _parse_names(text: str) -> list[str]:
    names = text.split(",")
    if unknown := set(names) - set(BENCHMARKS):
        raise argparse.ArgumentTypeError(f"unknown benchmark {', '.join(sorted(unknown))}; see --help for the names")
    return names


if __name__ == "__main__":
    sys.exit(main())
