"""Print the calls per second of each workload as JSON: python -m bench.web.callers APP SECS WORKLOAD..."""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module
from types import ModuleType

from bench.peers.protocol import expect
from bench.web import CALLERS


async def from_coroutines(call: Callable[[int], Awaitable[object]], deadline: float) -> int:
    """Return the number of calls. Each caller makes at least one, and passes its own number."""

    async def repeat(caller: int) -> int:
        calls = 0
        while not calls or time.monotonic() < deadline:
            await call(caller)
            calls += 1
        return calls

    return sum(await asyncio.gather(*map(repeat, range(CALLERS))))


async def from_threads(call: Callable[[int], object], deadline: float) -> int:
    """Like `from_coroutines`, but blocks the loop."""

    def repeat(caller: int) -> int:
        calls = 0
        while not calls or time.monotonic() < deadline:
            call(caller)
            calls += 1
        return calls

    with ThreadPoolExecutor(CALLERS) as pool:
        return sum(pool.map(repeat, range(CALLERS)))


async def measure(app: ModuleType, secs: float, names: list[str]) -> dict[str, float]:
    async def check_result(number: int) -> None:
        expect(await app.round_trip(number) == number, "a caller received a wrong result")

    workloads = {
        "results": lambda deadline: from_coroutines(check_result, deadline),
        "coroutines": lambda deadline: from_coroutines(app.send, deadline),
        "scopes": lambda deadline: from_coroutines(app.send_scoped, deadline),
        "threads": lambda deadline: from_threads(app.send_blocking, deadline),
    }
    await app.connect()
    rates = {}
    for name in names:
        run = workloads[name]
        await run(0)  # waits for connections and the worker
        await run(time.monotonic() + secs / 4)
        before, started = await app.count_waiting(), time.monotonic()
        calls = await run(started + secs)
        rates[name] = calls / (time.monotonic() - started)
        stored = await app.count_waiting() - before
        expect(name == "results" or stored == calls, f"{calls} calls stored {stored} jobs")
    return rates


def main(app_name: str, secs: str, *names: str) -> None:
    app = import_module(app_name)
    print(json.dumps(asyncio.run(measure(app, float(secs), [*names]))))


if __name__ == "__main__":
    main(*sys.argv[1:])
