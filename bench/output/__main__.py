"""Measure the cost of an emit and the lag of its readers, and check that readers share threads and connections.

One worker with 100 slots serves a shared directory or a local PostgreSQL server. Both fsync every write. The readers
are in another process on the same machine, and must receive every item.

Emit: a task emits 50,000 short strings in a loop. The result is its elapsed time per call, as the median of five jobs.
It includes validation and the writes during the loop, but not the last write. The row at 100 items/s is the median of
calls that each follow a sleep, and so find cold CPU caches.

Lag: a coroutine emits the current time for ten seconds. The lag is an item's age when `handle.output()` yields it.

100 readers: one event loop follows 100 such jobs with `handle.output_async()`. The threads and sockets of its process
are counted before the readers start, and then every 0.1 s; the result is the largest increase.
"""

from __future__ import annotations

import argparse
import asyncio
import os
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import median

from bench import both_engines
from bench.load import Measurement, Options, format_secs, latency
from bench.output.application import Emitters
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.protocol import expect
from bench.peers.rounds import scratch_directory
from bench.workflows.application import running_worker
from telha_queue.app import Handle

READERS, MAX_ADDED = 100, 4
LIMIT_SECS = 60


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench output", description=__doc__)
    return both_engines.run(run, both_engines.parse_arguments(parser), SERVER_SETTINGS)


def run(engine: str, new_location: Callable[[], str], options: Options) -> Iterator[Measurement]:
    location = Path(new_location()) if engine == "rocks" else new_location()
    emitters, arguments = Emitters(location), (f"--concurrency={READERS}", f"{Emitters.__module__}:app")
    with scratch_directory(options.folder) as logs, running_worker(emitters.app, location, logs, *arguments):
        yield from _emit_costs(emitters, options.size(50_000, 2500), options.size(5, 1))
        yield from _one_reader(emitters, 100, options.size(10, 1))
        yield from asyncio.run(_many_readers(emitters, 10, options.size(10, 2)))


def _emit_costs(emitters: Emitters, items: int, rounds: int) -> Iterator[Measurement]:
    for kind, task in emitters.bursts.items():
        task.enqueue(1).result(LIMIT_SECS)
        samples = [(handle := task.enqueue(items)).result(LIMIT_SECS) for _ in range(rounds)]
        expect(sum(1 for _ in handle.output()) == items, "some items were not stored")
        detail = f"{format_secs(min(samples))} to {format_secs(max(samples))}"
        yield Measurement(f"emit in a {kind}", median(samples) * 1e6, unit="us", detail=detail)


def _one_reader(emitters: Emitters, per_sec: int, secs: int) -> Iterator[Measurement]:
    handle = emitters.paced.enqueue(per_sec, secs)
    lags = [time.monotonic() - item.value for item in handle.output(timeout_secs=LIMIT_SECS)]
    yield Measurement(f"emit in a coroutine, {per_sec} items/s", handle.result(0) * 1e6, unit="us")
    yield _lag(f"one reader, lag at {per_sec} items/s", lags, per_sec * secs)


async def _many_readers(emitters: Emitters, per_sec: int, secs: int) -> list[Measurement]:
    async def read(handle: Handle[float]) -> list[float]:
        return [time.monotonic() - item.value async for item in handle.output_async(timeout_secs=LIMIT_SECS)]

    handles = [emitters.paced.enqueue(per_sec, secs) for _ in range(READERS)]
    before = peak = _resources()
    reading = asyncio.gather(*map(read, handles))
    while not reading.done():
        await asyncio.wait([reading], timeout=0.1)
        peak = peak | _resources()
    label, lags = f"{READERS} async readers", [lag for each in reading.result() for lag in each]
    return [
        *(
            Measurement(f"{label}, added {name}", most - before[name], MAX_ADDED, unit=name, detail=f"{most} in all")
            for name, most in peak.items()
        ),
        _lag(f"{label}, lag at {per_sec} items/s each", lags, READERS * per_sec * secs),
    ]


def _resources() -> Counter[str]:
    """Count this process's threads and sockets. Each connection to an owner or a database is a socket."""
    sockets = sum(path.is_socket() for path in Path("/proc/self/fd").iterdir())
    return Counter(threads=len(os.listdir("/proc/self/task")), sockets=sockets)


def _lag(label: str, lags: list[float], items: int) -> Measurement:
    expect(len(lags) == items, f"{len(lags)} of {items} items were read")
    result = latency(label, Counter(lags))
    return result._replace(value=result.value / 1000, unit="ms (p50)")


if __name__ == "__main__":
    sys.exit(main())
