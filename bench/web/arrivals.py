"""An open-loop HTTP load generator: requests are due at a fixed rate, however slowly the server answers."""

from __future__ import annotations

import asyncio
import time
from contextlib import ExitStack
from pathlib import Path
from selectors import SelectSelector

from bench.peers.protocol import expect
from bench.web import LIMIT_SECS

CONNECTIONS = 64


def measure_latencies(socket: Path, rate: int, requests: int) -> list[float]:
    """Return the seconds from when each request was due until its response, including any wait for a connection."""
    # epoll would round each pause up to a millisecond.
    with asyncio.Runner(loop_factory=lambda: asyncio.SelectorEventLoop(SelectSelector())) as runner:
        return runner.run(asyncio.wait_for(_send_all(socket, rate, requests), LIMIT_SECS))


async def _send_all(socket: Path, rate: int, requests: int) -> list[float]:
    latencies, numbers = [0.0] * requests, iter(range(requests))

    async def send(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        for number in numbers:
            due = started + number / rate
            await asyncio.sleep(due - time.monotonic())
            writer.write(b"POST /jobs/%d HTTP/1.1\r\nHost: bench\r\nContent-Length: 0\r\n\r\n" % number)
            response = await reader.readuntil(b"\r\n\r\n")
            latencies[number] = time.monotonic() - due
            expect(response.startswith(b"HTTP/1.1 204"), f"a request failed: {response!r}")

    with ExitStack() as stack:
        connections = [await asyncio.open_unix_connection(socket) for _ in range(CONNECTIONS)]
        for _, writer in connections:
            stack.callback(writer.close)
        started = time.monotonic()
        await asyncio.gather(*(send(*connection) for connection in connections))
    return latencies
