"""Jobs per second through `Queue`, compared with bare SKIP LOCKED and pgqueuer on the same server."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from functools import partial
from itertools import product

import telha_queue
from bench.load import BATCH, Measurement, Options, advantage
from bench.peers.adapters.postgresql import SERVER_SETTINGS, PostgresClient, PostgreSQL
from bench.peers.adapters.telha import TelhaClient
from bench.peers.measure import Workload
from bench.peers.processes.throughput import measure_clients
from bench.peers.protocol import LEASE_SECS, Client, Durability, worker_name
from bench.postgres.databases import database
from tests.postgres.servers import Server

SUBJECT, BARE, PGQUEUER = "telha-queue", "bare SKIP LOCKED", "pgqueuer"
PROCESSES = (1, 4)
ROUND_SECS = 0.8


class QueueClient(TelhaClient):
    def __init__(self, url: str) -> None:
        config = telha_queue.QueueConfig(lease_ttl_secs=LEASE_SECS)
        super().__init__(telha_queue.connect(url, config=config), worker_name())

    def close(self) -> None:
        self.queue.close()


def run(options: Options) -> Iterator[Measurement]:
    """Measure each queue once per round, in shuffled order and in a new database."""
    from bench.postgres.pgqueuer_client import PgqueuerClient  # only in the `peers` extra

    clients: dict[str, Callable[[str], Client]] = {SUBJECT: QueueClient, BARE: PostgresClient, PGQUEUER: PgqueuerClient}
    order = random.Random(0)
    with Server(SERVER_SETTINGS, parent=options.folder) as server:
        for batch, processes in product((1, BATCH), PROCESSES):
            workload = Workload(Durability.SYNC, batch, processes)
            rates: dict[str, list[float]] = {name: [] for name in clients}
            for _ in range(options.size(5, 1)):
                for name in order.sample(list(clients), len(clients)):
                    with database(server) as url:
                        connect = partial(clients[name], url)
                        rates[name].append(measure_clients(connect, PostgreSQL(), workload, ROUND_SECS))
            yield from summarize(workload, rates)


def summarize(workload: Workload, rates: dict[str, list[float]]) -> Iterator[Measurement]:
    """Compare the subject with each other queue."""
    calls = "single jobs" if workload.batch == 1 else f"batches of {workload.batch}"
    processes = "1 process" if workload.clients == 1 else f"{workload.clients} processes"
    for name in (BARE, PGQUEUER):
        yield advantage(f"{calls}, {processes}", name, rates[SUBJECT], rates[name])
