"""Measure what fleets of workers cost a PostgreSQL server. A full run writes bench/results/fleet.json."""

from __future__ import annotations

import argparse
import asyncio
import random
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from statistics import median
from typing import Any

from bench import runner
from bench.fleet.application import Application
from bench.load import Options, pause, time_call
from bench.peers.server import accepts
from bench.postgres.databases import server_cpu_secs
from bench.programs import Programs
from bench.render.workers import fleet
from telha_queue import JobState
from tests.polling import wait_until
from tests.postgres.proxy import SOCKET_NAME
from tests.postgres.servers import Server, url_of

FLEETS = (2, 8, 24)
QUIET_RATE, BATCH, ARGUMENT = 40, 500, "reports/q3.pdf"
LIMIT_SECS, POLL_SECS = 60, 0.05
USAGE = """
SELECT (pg_current_wal_insert_lsn() - '0/0')::bigint, count(*) FROM pg_stat_activity WHERE application_name = 'worker'
"""


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m bench fleet", description=__doc__)
    arguments = runner.parse_arguments(parser)
    runner.conclude("fleet", {"fleets": [measure(workers, arguments.options) for workers in FLEETS]}, fleet, arguments)


def measure(workers: int, options: Options) -> dict[str, Any]:
    """Run both loads on a new server."""
    with (
        Server({"fsync": "on", "max_connections": "400"}, parent=options.folder) as server,
        _deployed(server, workers) as producer,
    ):
        database = producer.app.queue._engine.database
        round_trip_secs = median(time_call(lambda: database.read("SELECT 1")) for _ in range(50))
        _trickle(producer, options.size(80, 5))  # lets the workers adapt
        return {
            "workers": workers,
            "round_trip_ms": 1000 * round_trip_secs,
            "quiet": _cost(server, producer, _trickle, options.size(160, 10)),
            "backlog": _cost(server, producer, _backlog, options.size(20_000, BATCH)),
        }


@contextmanager
def _deployed(server: Server, workers: int) -> Iterator[Application]:
    """Yield a producer once the workers are running. All connect through the proxy."""
    directory = server.directory / "fleet"
    directory.mkdir()
    programs = Programs(directory, queue=url_of(directory, application_name="worker"))
    producer = Application(url_of(directory))
    proxy = f"bench.fleet.network {SOCKET_NAME} ../{SOCKET_NAME}"
    with programs.running(proxy, is_ready=lambda: accepts(directory / SOCKET_NAME)), closing(producer.app):
        queue = producer.app.queue  # creates the schema
        with programs.running(f"{Application.__module__} {workers}"):
            wait_until(lambda: len(queue.workers()) == workers, LIMIT_SECS, POLL_SECS)
            yield producer


def _cost(
    server: Server, producer: Application, load: Callable[[Application, int], float], jobs: int
) -> dict[str, float]:
    """`load` runs the jobs, and returns the seconds that the workers took."""
    [(wal_before, _)], secs_before = server.execute(USAGE), server_cpu_secs(server)
    rate = jobs / load(producer, jobs)
    cpu_us = 1e6 * (server_cpu_secs(server) - secs_before) / jobs
    [(wal, connections)] = server.execute(USAGE)
    return {"rate": rate, "cpu_us": cpu_us, "wal_bytes": (wal - wal_before) / jobs, "connections": connections}


def _trickle(producer: Application, jobs: int) -> float:
    def enqueue() -> None:
        started, moments = time.monotonic(), random.Random(1)
        for secs in sorted(moments.uniform(0, jobs / QUIET_RATE) for _ in range(jobs)):
            pause(max(started + secs - time.monotonic(), 0))
            producer.task.enqueue(ARGUMENT)

    return _time_completion(producer, jobs, enqueue)


def _backlog(producer: Application, jobs: int) -> float:
    async def fill() -> None:
        for _ in range(jobs // BATCH):
            await asyncio.gather(*(producer.task.enqueue_async(ARGUMENT) for _ in range(BATCH)))

    producer.app.queue.pause(kind="work")
    asyncio.run(fill())
    return _time_completion(producer, jobs, lambda: producer.app.queue.resume(kind="work"))


def _time_completion(producer: Application, jobs: int, start: Callable[[], object]) -> float:
    counts = producer.app.queue.counts
    expected, started = counts()[JobState.COMPLETED] + jobs, time.monotonic()
    start()
    wait_until(lambda: counts()[JobState.COMPLETED] == expected, LIMIT_SECS, POLL_SECS)
    return time.monotonic() - started


if __name__ == "__main__":
    main()
