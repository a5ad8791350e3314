"""Measure what each feature costs on each engine. A full run writes bench/results/features.json."""

from __future__ import annotations

import argparse
import math
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from bench import runner
from bench.conditions import ROCKSDB, describe_run
from bench.features import CASES, ENGINES
from bench.load import Options, open_shared
from bench.peers.server import unused_port
from bench.programs import Programs
from bench.render import text
from bench.render.features import by_slots, costs
from bench.turns import take_turns
from tests.polling import wait_until
from tests.postgres.servers import Server

ROUNDS, WINDOW_SECS, LIMIT_SECS, POLL_SECS = 3, 3, 90, 0.01
UNITS = {"directory": (300_000, 36_000), "postgres": (70_000, 10_000), "server": (180_000, 14_000)}
"""The backlog of a case that is timed in a window, and of one that is timed whole."""


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench features", description=__doc__)
    parser.add_argument("--limit-secs", type=float, default=math.inf, help="skip rounds that would end after this time")
    parser.add_argument("--slots", nargs="+", type=int, help="compare these slots per worker process; publish nothing")
    arguments = runner.parse_arguments(parser, CASES)
    if arguments.slots:
        return compare_slots(arguments)
    names = dict.fromkeys(["plain", *(arguments.only or CASES)])
    cases = {engine: [name for name in names if engine in CASES[name].engines] for engine in ENGINES}
    turn = partial(measure, options=arguments.options)
    rates, failures = take_turns(cases, turn, arguments.options.size(ROUNDS, 1), arguments.limit_secs)
    return runner.conclude("features", {"rates": rates, "failures": failures}, costs, arguments)


def compare_slots(arguments: argparse.Namespace) -> int:
    """Print the rate of each selected case with each number of slots, and return the exit code."""
    options, slots = arguments.options, [str(each) for each in arguments.slots]
    cases = {(engine, name): slots for name in arguments.only or CASES for engine in CASES[name].engines}
    rates, failures = take_turns(
        cases, lambda case, count: measure(*case, options, int(count)), options.size(ROUNDS, 1), arguments.limit_secs
    )
    rows = ([f"`{name}`, {ENGINES[engine]}", *by_slots(each, slots)] for (engine, name), each in rates.items())
    print(text.table(["units per second, by slots", *slots], *rows))
    print(describe_run(ROCKSDB))
    return 1 if failures else 0


def measure(engine: str, name: str, options: Options, slots: int | None = None) -> int:
    """Drain a new queue, and return the units per second. `slots` replaces each worker process's default."""
    worker = "telha_queue.cli worker --processes 2 {app}:app" + ("" if slots is None else f" --concurrency {slots}")
    is_timed_whole = CASES[name].units > 1  # the phases of chains and workflows differ in speed
    is_slow = not is_timed_whole and not CASES[name].is_fast
    total = options.size(UNITS[engine][is_timed_whole] // (2 if is_slow else 1), 200 if is_timed_whole else 1000)
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=options.folder)))
        marks = directory / "marks"
        marks.write_bytes(bytes(total))
        programs = Programs(directory, "bench.features.telha", case=name, queue=_start(engine, directory, stack))
        programs.call("{app}")
        stack.enter_context(programs.running(worker, kills=False))
        window = (1, total, math.inf) if is_timed_whole else (options.size(1000, 1), 0.9 * total, WINDOW_SECS)
        return round(_rate(lambda: marks.read_bytes().count(1), *window))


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
    address = f"127.0.0.1:{unused_port()}"
    serve = f"telha_queue.cli serve --path queue --create --grpc {address} --http none --anonymous"
    programs = Programs(directory)
    stack.enter_context(programs.running(serve, is_ready=lambda: address in programs.log.read_text()))
    return address


if __name__ == "__main__":
    sys.exit(main())
