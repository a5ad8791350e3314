"""Measure what each feature costs on each engine. A full run writes bench/results/features.json."""

from __future__ import annotations

import argparse
import math
import socket
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

import telha_queue
from bench import report, runner
from bench.conditions import record_run
from bench.features import CASES, ENGINES
from bench.load import Options, open_shared
from bench.peers.__main__ import log
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.server import stop_on_sigterm
from bench.programs import Programs, interpreter, restart
from bench.render.features import costs
from bench.render.text import paragraphs
from tests.polling import wait_until
from tests.postgres.servers import Server

ROUNDS, WINDOW_SECS, LIMIT_SECS, POLL_SECS = 3, 3, 90, 0.01


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m bench features", description=__doc__)
    parser.add_argument("--python", type=interpreter, help="measure the telha-queue installed for this interpreter")
    parser.add_argument("--limit-secs", type=float, default=math.inf, help="skip rounds that would end after this time")
    arguments = runner.parse_arguments(parser, CASES)
    options = Options(arguments.quick, arguments.folder.resolve())
    if arguments.python:
        only = ["--only", *arguments.only] if arguments.only else []
        restart(arguments.python, __package__, options, f"--limit-secs={arguments.limit_secs}", *only)
    stop_on_sigterm()
    log(f"bench: measuring {Path(telha_queue.__file__).parent}")
    software = "RocksDB {rocksdb} {rocksdb_mode}".format_map(telha_queue.build_info())
    software += f", PostgreSQL {PostgreSQL().version()}"
    rates = _run_rounds(["plain", *(arguments.only or CASES)], options, arguments.limit_secs)
    results = {"rates": rates, "run": record_run(software)}
    print(paragraphs(costs(results)))
    if not (arguments.quick or arguments.only):
        report.publish("features", results)


def _run_rounds(names: list[str], options: Options, limit_secs: float) -> dict[str, dict[str, list[int]]]:
    rates = {engine: {name: [] for name in names if CASES[name].target(engine)} for engine in ENGINES}
    started = time.monotonic()
    for done in range(options.size(ROUNDS, 1)):
        if done and (time.monotonic() - started) * (done + 1) / done > limit_secs:
            break
        for engine, cases in rates.items():
            for name, rounds in cases.items():
                rounds.append(round(measure(engine, name, options)))
                log(f"{time.monotonic() - started:4.0f} s  {engine}, {name}: {rounds[-1]:,}/s")
    return rates


def measure(engine: str, name: str, options: Options) -> float:
    """Drain a new queue, and return the units per second."""
    is_timed_whole = CASES[name].units > 1  # the phases of chains and workflows differ in speed
    total = options.size(30_000 if engine == "postgres" else 120_000, 1000) // (5 if is_timed_whole else 1)
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=options.folder)))
        marks = directory / "marks"
        marks.write_bytes(bytes(total))
        programs = Programs(directory, "bench.features.telha", case=name, queue=_start(engine, directory, stack))
        programs.call("{app}")
        stack.enter_context(programs.running("telha_queue.cli worker --processes 2 {app}:app"))
        window = (1, total, math.inf) if is_timed_whole else (options.size(1000, 1), 0.9 * total, WINDOW_SECS)
        return _rate(lambda: marks.read_bytes().count(1), *window)


def _rate(count: Callable[[], int], first: int, last: float, max_secs: float) -> float:
    wait_until(lambda: count() >= first, LIMIT_SECS, POLL_SECS)
    started, before = time.monotonic(), count()
    wait_until(lambda: count() >= last or time.monotonic() - started > max_secs, LIMIT_SECS, POLL_SECS)
    return max(count() - before, 1) / (time.monotonic() - started)  # a quick run can end between two polls


def _start(engine: str, directory: Path, stack: ExitStack) -> str:
    """Start the process that stores a queue, and return the queue's location."""
    if engine == "postgres":
        return stack.enter_context(Server({"fsync": "on"}, parent=directory.parent)).url()
    if engine == "directory":
        stack.enter_context(open_shared(directory / "queue", "sync"))
        return "queue"
    with socket.create_server(("127.0.0.1", 0)) as unused:
        address = f"127.0.0.1:{unused.getsockname()[1]}"
    serve = f"telha_queue.cli serve --path queue --create --grpc {address} --http none"
    programs = Programs(directory)
    stack.enter_context(programs.running(serve, is_ready=lambda: address in programs.log.read_text()))
    return address


if __name__ == "__main__":
    main()
