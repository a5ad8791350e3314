"""Benchmark tasks and workers. A full run with the bundled RocksDB writes bench/results/tasks.md."""

from __future__ import annotations

import argparse
import sys
import time
from importlib.metadata import PackageNotFoundError, version

from bench import report
from bench.load import Options, parse_with_folder
from bench.peers.__main__ import log, require_disk
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.protocol import PeerFailed
from bench.peers.server import stop_on_sigterm
from bench.tasks import app_overhead, comparison, memory, overhead
from bench.tasks.systems import PEERS
from telha_queue import build_info

PAGE = report.PAGE.with_name("tasks.md")
BENCHMARKS = {"peers": comparison.run, "overhead": overhead.run, "app": app_overhead.run, "memory": memory.run}


def main() -> int:
    """Return 1 if a target is missed, except in a smoke run, and otherwise 0."""
    arguments = _parse_arguments()
    options = Options(arguments.smoke, arguments.folder.resolve())
    versions = ["RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info())]
    publishes = not (arguments.smoke or arguments.only) and build_info()["rocksdb_mode"] == "bundled"
    if not publishes:
        log("bench: this run updates no page; only a full run with the bundled RocksDB does")
    stop_on_sigterm()
    results = []
    try:
        if arguments.only in (None, "peers"):
            versions += [f"{peer.name} {version(peer.name)}" for peer in PEERS] + [f"Redis {RedisStreams().version()}"]
        for name in [arguments.only] if arguments.only else BENCHMARKS:
            started = time.perf_counter()
            for result in BENCHMARKS[name](options):
                print(report.format_line(result), flush=True)
                results.append(result)
            log(f"    {name}: {time.perf_counter() - started:.0f} s")
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-tasks" installs it')
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
    if arguments.smoke:
        print("The smoke run passed. It is too short for its figures to mean anything.")
        return 0
    summary, exit_code = report.conclude(results, ", ".join(versions))
    print(summary)
    if publishes:
        report.replace_section(PAGE, "\n".join([*report.table(results), "", summary, ""]))
    return exit_code


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.tasks", description=__doc__)
    parser.add_argument("--only", choices=BENCHMARKS, help="run one benchmark; do not update the docs")
    parser.add_argument("--smoke", action="store_true", help="only check that the benchmarks run")
    arguments = parse_with_folder(parser, "directory for the queues, on the disk to measure")
    if not arguments.smoke:
        require_disk(parser, arguments.folder)
    return arguments


if __name__ == "__main__":
    sys.exit(main())
