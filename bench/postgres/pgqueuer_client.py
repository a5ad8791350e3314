"""pgqueuer's query layer on asyncpg and uvloop, without its worker."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from uuid import uuid4

import asyncpg
import uvloop
from pgqueuer.db import AsyncpgDriver
from pgqueuer.queries import EntrypointExecutionParameter, Queries

from bench.peers.protocol import LEASE_SECS, Client, Lease

KIND = "job"
ENTRYPOINTS = {KIND: EntrypointExecutionParameter(concurrency_limit=0)}
HEARTBEAT_TIMEOUT = timedelta(seconds=LEASE_SECS)


class PgqueuerClient(Client):
    def __init__(self, url: str) -> None:
        self.loop = uvloop.new_event_loop()
        self.run = self.loop.run_until_complete
        self.connection = self.run(asyncpg.connect(url))
        self.queries = Queries(AsyncpgDriver(self.connection))
        self.manager = uuid4()
        if not self.run(self.queries.schema_is_installed()):
            self.run(self.queries.install())

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        self.run(self.queries.enqueue([KIND] * len(payloads), list(payloads), [0] * len(payloads)))

    def lease(self, n: int) -> Sequence[Lease]:
        jobs = self.run(self.queries.dequeue(n, ENTRYPOINTS, self.manager, None, HEARTBEAT_TIMEOUT))
        return [(job, job.payload) for job in jobs]

    def complete(self, leases: Sequence[Lease]) -> None:
        self.run(self.queries.log_jobs([(job, "successful", None) for job, _ in leases]))

    def remaining(self) -> int:
        return sum(row.count for row in self.run(self.queries.queue_size()))

    def close(self) -> None:
        self.run(self.connection.close())
        self.loop.close()
