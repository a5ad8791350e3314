"""Compare a default App with queues that batch their calls. A full run writes bench/results/batching.json."""

from __future__ import annotations

import argparse
import math
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import telha_queue
from bench import report
from bench.batching import comparison, memory
from bench.conditions import record_run
from bench.load import Options, parse_with_folder
from bench.peers.__main__ import log, require_disk
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.protocol import PeerFailed
from bench.peers.server import find_program, read_version, stop_on_sigterm
from bench.programs import interpreter, restart
from bench.render import batching, text


def main() -> None:
    arguments = _parse_arguments()
    options = Options(arguments.quick, arguments.folder.resolve())
    if arguments.python:
        flags = f"--peers-python={arguments.peers_python}", f"--limit-secs={arguments.limit_secs}"
        restart(arguments.python, __package__, options, *flags)
    stop_on_sigterm()
    log(f"bench: measuring {Path(telha_queue.__file__).parent}")
    try:
        results = _measure(options, arguments.peers_python, time.monotonic() + arguments.limit_secs)
    except (PeerFailed, subprocess.TimeoutExpired) as error:
        sys.exit(f"bench: {error}")
    if not options.quick:
        report.publish("batching", results)
    print(text.paragraphs(batching.summary(results)))


def _measure(options: Options, peers_python: str, deadline: float) -> dict[str, Any]:
    interpreters = comparison.probe_interpreters(options, peers_python)
    if not options.quick:
        comparison.check_interpreters(interpreters)
    is_in_place = Path(telha_queue.__file__).resolve().parents[1] == report.ROOT
    versions = [
        "built in place" if is_in_place else "installed from a wheel",
        "RocksDB {rocksdb} {rocksdb_mode}".format_map(telha_queue.build_info()),
        *interpreters["peers"]["packages"],
        f"Redis {read_version([find_program('redis-server'), '--version'])}",
        f"PostgreSQL {PostgreSQL().version()}",
    ]
    return {
        "interpreters": interpreters,
        "memory_bytes": memory.run(options),
        "rates": comparison.run(options, peers_python, deadline, comparison.ALL_CASES),
        "run": record_run(", ".join(versions)),
    }


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench batching", description=__doc__)
    parser.add_argument("--python", type=interpreter, help="measure the telha-queue installed for this interpreter")
    parser.add_argument(
        "--peers-python", type=interpreter, default=sys.executable, help="3.12 or newer, with the peers"
    )
    parser.add_argument("--limit-secs", type=float, default=math.inf, help="skip rounds that would end after this time")
    parser.add_argument("--quick", action="store_true", help="run a few tasks once; do not update the docs")
    arguments = parse_with_folder(parser, "directory for the queues, on the disk to measure")
    if not arguments.quick:
        require_disk(parser, arguments.folder)
    return arguments


if __name__ == "__main__":
    main()
