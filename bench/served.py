"""Batch throughput of a server with eight client processes, relative to an embedded queue.

`python -m bench.served ADDRESS JOBS call|stream` runs one client, which starts when it reads a line from stdin.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from typing import NamedTuple

from bench.load import (
    BATCH,
    KIND,
    SCOPE,
    WORKER,
    Measurement,
    Options,
    fill,
    format_secs,
    payload_for_records,
    temporary_queue,
    time_call,
    wait_until_idle,
)
from bench.usage import cpu_secs
from bench.workloads import interleaved
from telha_queue import JobSpec, Queue, connect
from telha_queue.client import LeaseStream

CLIENTS = 8
SERVE = ("-m", "telha_queue.cli", "serve", "--create", "--http", "none")


class Timing(NamedTuple):
    """Wall-clock and CPU seconds of one run."""

    wall: float
    owner: float
    """CPU time of the process that owns the store."""
    clients: float = 0


def run(options: Options) -> list[Measurement]:
    """Run interleaved batches embedded, through lease calls to a server, and through lease streams."""
    n = options.size(100_000, 20_000)
    payload, _ = payload_for_records(options)
    rounds = [
        (_time_embedded(options, n, payload), *(_time_served(options, n, mode) for mode in MODES))
        for _ in range(options.size(7, 3))
    ]
    embedded, *served_by_mode = zip(*rounds, strict=True)
    return [_summarize(n, mode, embedded, served) for mode, served in zip(MODES, served_by_mode, strict=True)]


def _summarize(n: int, mode: str, embedded: Sequence[Timing], served: Sequence[Timing]) -> Measurement:
    ratio = median(local.wall / remote.wall for local, remote in zip(embedded, served, strict=True))
    local, remote = (Timing(*map(median, zip(*times, strict=True))) for times in (embedded, served))
    detail = (
        f"{n / remote.wall:,.0f} vs {n / local.wall:,.0f} jobs/s; "
        f"CPU time per job: {format_secs(local.owner / n)} embedded, "
        f"{format_secs(remote.owner / n)} server, {format_secs(remote.clients / n)} clients"
    )
    label = f"{CLIENTS} server clients, in batches of {BATCH}, leased by {mode}"
    return Measurement(label, ratio, unit="of embedded", detail=detail)


def _time_embedded(options: Options, n: int, payload: bytes) -> Timing:
    with temporary_queue(options) as queue:
        wait_until_idle()
        before = time.process_time()
        return Timing(time_call(lambda: cycle(queue, n, payload)), time.process_time() - before)


def _time_served(options: Options, n: int, mode: str) -> Timing:
    environment = {**os.environ, "TELHA_JOBS_DURABILITY": "os"}
    with ExitStack() as stack:
        path = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=options.folder))) / "queue"
        server = _start(stack, *SERVE, "--path", str(path), stderr=subprocess.PIPE, env=environment)
        assert server.stderr is not None
        address = server.stderr.readline().split()[-1]
        clients = [_start(stack, "-m", "bench.served", address, str(n // CLIENTS), mode) for _ in range(CLIENTS)]
        for client in clients:
            assert client.stdout is not None
            client.stdout.readline()

        client_cpu_secs: list[float] = []

        def work() -> None:
            for client in clients:
                assert client.stdin is not None
                client.stdin.write("go\n")
                client.stdin.flush()
            for client in clients:
                assert client.stdout is not None
                client_cpu_secs.append(float(client.stdout.readline()))

        before = cpu_secs(server.pid)
        return Timing(time_call(work), cpu_secs(server.pid) - before, sum(client_cpu_secs))


def _start(stack: ExitStack, *command: str, **popen_options: object) -> subprocess.Popen[str]:
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, **popen_options}
    process: subprocess.Popen[str] = subprocess.Popen([sys.executable, *command], **pipes)
    stack.callback(process.wait)
    stack.callback(process.terminate)
    return process


def cycle(queue: Queue, n: int, payload: bytes) -> None:
    """Enqueue, lease and complete n jobs, one batch at a time."""
    interleaved(queue, n, BATCH, payload)()


def cycle_with_stream(queue: Queue, n: int, payload: bytes) -> None:
    """Complete n jobs from a lease stream, enqueueing a replacement for each."""
    specs = [JobSpec(KIND, payload)] * BATCH
    for leases in LeaseStream(queue, SCOPE, worker_id=WORKER, n=BATCH):
        queue.enqueue_many(SCOPE, specs[: len(leases)])
        queue.complete_many(leases)
        n -= len(leases)
        if n <= 0:
            break


MODES = {"call": cycle, "stream": cycle_with_stream}


def client(address: str, n: int, mode: str) -> None:
    """Warm up, wait for the start signal, process n jobs and print the CPU time used."""
    payload, _ = payload_for_records(Options(quick=True, folder=Path(tempfile.gettempdir())))
    with connect(address) as queue:
        if mode == "stream":  # a stream prefetches, so it needs a backlog
            fill(queue, 10 * BATCH, payload=payload)
        MODES[mode](queue, 10 * BATCH, payload)
        print("ready", flush=True)
        sys.stdin.readline()
        before = time.process_time()
        MODES[mode](queue, n, payload)
        print(time.process_time() - before, flush=True)


if __name__ == "__main__":
    client(sys.argv[1], int(sys.argv[2]), sys.argv[3])
