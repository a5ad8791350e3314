"""Runs a benchmark on RocksDB and PostgreSQL. A location is a directory or a PostgreSQL URL."""

from __future__ import annotations

import argparse
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from random import Random

from bench import report, runner
from bench.conditions import ROCKSDB, describe_run
from bench.load import Measurement, Options
from bench.postgres.databases import database
from bench.postgres.lease_cost import SETTINGS
from telha_queue import Queue, QueueConfig, connect
from telha_queue._internal.postgres_url import is_postgres_url
from tests.postgres.servers import Server

ENGINES = ("rocks", "postgres")

Benchmark = Callable[[str, Callable[[], str], Options], Iterator[Measurement]]
"""Takes the engine's name, a function that returns the location for a new queue, and the options."""


def parse_arguments(parser: argparse.ArgumentParser, parts: Iterable[str] = ()) -> argparse.Namespace:
    """Add the common options and parse the command line."""
    parser.add_argument("--engine", choices=ENGINES, help="measure one engine")
    return runner.parse_arguments(parser, parts)


def run(benchmark: Benchmark, arguments: argparse.Namespace, settings: Mapping[str, str] = SETTINGS) -> int:
    """Print the results and check their bounds. Returns the exit code.

    `settings` are PostgreSQL's.
    """
    options = arguments.options
    results, versions = [], []
    for engine in [arguments.engine] if arguments.engine else ENGINES:
        with ExitStack() as stack:
            version, new_location = _start(engine, options.folder, settings, stack)
            print(version, flush=True)
            results += report.collect(engine, partial(benchmark, engine, new_location, options))
        versions.append(version)
    print(describe_run(", ".join(versions)))
    return report.check_bounds(results, quick=options.quick)


def open_queue(location: str, config: QueueConfig) -> Queue:
    if is_postgres_url(location):
        return connect(location, config=config, patience_secs=300)
    return Queue.open(location, config)


def alternate(timers: list[Callable[[], float]], secs: float, max_rounds: int) -> list[list[float]]:
    """Return the samples of each timer. The order varies, because a call warms the CPU's caches for the next."""
    samples: list[list[float]] = [[] for _ in timers]
    order, random, deadline = list(range(len(timers))), Random(0), time.monotonic() + secs
    for _ in range(max_rounds):
        random.shuffle(order)
        for index in order:
            samples[index].append(timers[index]())
        if time.monotonic() > deadline:
            break
    return samples


def _start(engine: str, folder: Path, settings: Mapping[str, str], stack: ExitStack) -> tuple[str, Callable[[], str]]:
    """Return the engine's version, and a function that returns the location for a new queue."""
    if engine == "rocks":
        return ROCKSDB, lambda: stack.enter_context(tempfile.TemporaryDirectory(prefix="telha-bench-", dir=folder))
    server = stack.enter_context(Server(settings, parent=folder))
    version = server.execute("SHOW server_version")[0][0].split()[0]
    return f"PostgreSQL {version}", lambda: stack.enter_context(database(server))
