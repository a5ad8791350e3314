"""Take one measurement: start a peer in an empty directory, enqueue jobs, then lease and complete them."""

from __future__ import annotations

import gc
import os
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from threading import Barrier

from bench.peers.protocol import Client, Durability, Peer, expect

PAYLOAD_BYTES = 300
WARM_UP_CALLS = 20
POOL_JOBS = 1000  # number of distinct payloads, generated before timing starts


@dataclass(frozen=True)
class Workload:
    """A call pattern; one column of the results table."""

    durability: Durability
    batch: int  # jobs per call
    clients: int

    def applies_to(self, peer: Peer, *, is_subject: bool) -> bool:
        return (self.batch == 1 or peer.batches) and (self.clients == 1 or peer.is_server or is_subject)


@dataclass(frozen=True)
class Timing:
    """Seconds per job in the enqueue phase and in the lease + complete phase."""

    enqueue_s: float
    finish_s: float

    @property
    def total_s(self) -> float:
        return self.enqueue_s + self.finish_s


def measure(peer: Peer, workload: Workload, directory: Path, jobs: int, limit_s: float) -> Timing:
    """Time up to `jobs` jobs. Each phase stops after `limit_s` seconds to bound the run time of slow peers.

    A peer that reaches the limit has fewer jobs in its store than the others, which works in its favour.
    """
    with peer.open(directory, workload.durability) as connect, ExitStack() as closing:
        clients = []
        for _ in range(workload.clients):
            clients.append(connect())
            closing.callback(clients[-1].close)
        for client in clients:
            warm_up(client, workload.batch)
        os.sync()  # flush writes from startup and earlier measurements before timing
        gc.collect()
        calls_per_client = max(1, jobs // workload.clients // workload.batch)
        pool = payloads(POOL_JOBS + workload.batch)
        enqueued, enqueue_s = run_clients(
            clients, lambda client: enqueue(client, pool, calls_per_client, workload.batch, limit_s)
        )
        finished, finish_s = run_clients(clients, lambda client: finish(client, workload.batch, limit_s))
        expect(0 < finished <= enqueued, f"enqueued {enqueued} jobs but completed {finished}")
        remaining = clients[0].remaining()
        expect(
            remaining == enqueued - finished, f"enqueued {enqueued} jobs, completed {finished}, but {remaining} left"
        )
    return Timing(enqueue_s / enqueued, finish_s / finished)


def warm_up(client: Client, batch: int) -> None:
    """Warm up connections, prepared statements and caches."""
    for _ in range(WARM_UP_CALLS):
        client.enqueue(payloads(batch))
        leases = client.lease(batch)
        expect(len(leases) == batch, f"warm-up: enqueued {batch} jobs but leased {len(leases)}")
        client.complete(leases)


def enqueue(client: Client, pool: Sequence[bytes], calls: int, batch: int, limit_s: float) -> int:
    """Make up to `calls` calls; return the number of jobs."""
    deadline = time.perf_counter() + limit_s
    call_count = 0
    while call_count < calls and time.perf_counter() < deadline:
        start = call_count * batch % POOL_JOBS
        client.enqueue(pool[start : start + batch])
        call_count += 1
    return call_count * batch


def finish(client: Client, batch: int, limit_s: float) -> int:
    """Lease and complete until the queue is empty or time runs out; return the number of jobs."""
    deadline = time.perf_counter() + limit_s
    finished = 0
    while time.perf_counter() < deadline:
        leases = client.lease(batch)
        if not leases:
            break
        client.complete(leases)
        finished += len(leases)
    return finished


def run_clients(clients: Sequence[Client], work: Callable[[Client], int]) -> tuple[int, float]:
    """Run `work` with one thread per client; return the total job count and the elapsed seconds."""
    if len(clients) == 1:
        started = time.perf_counter()
        return work(clients[0]), time.perf_counter() - started
    start = Barrier(len(clients) + 1)

    def run(client: Client) -> int:
        start.wait()
        return work(client)

    with ThreadPoolExecutor(len(clients)) as pool:
        running = [pool.submit(run, client) for client in clients]
        start.wait()
        started = time.perf_counter()
        jobs = sum(future.result() for future in running)
        return jobs, time.perf_counter() - started


def payloads(n: int) -> list[bytes]:
    """Return n distinct, incompressible payloads."""
    return [os.urandom(PAYLOAD_BYTES) for _ in range(n)]
