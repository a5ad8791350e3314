"""Whether the queue keeps its speed over ten minutes at full load, with PostgreSQL's default autovacuum."""

from __future__ import annotations

import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from multiprocessing.connection import Connection
from typing import NamedTuple

from bench.load import BATCH, Measurement, Options, format_secs
from bench.peers.measure import payloads
from bench.peers.processes.throughput import REPLY_SECS, children, gather
from bench.peers.protocol import expect
from bench.postgres.throughput import QueueClient
from tests.postgres.servers import Server

SETTINGS = {"max_wal_size": "2GB"}
PROCESSES = 2
PERIODS = 10
MIN_RATIO = 0.8
RESERVED_BYTES = 2 * 2**30
"""The run stops before it fills the disk."""
VACUUMS = "SELECT autovacuum_count FROM pg_stat_user_tables WHERE relname = 'job'"


class Period(NamedTuple):
    jobs: int
    leases: int
    lease_secs: float

    @property
    def mean_lease_secs(self) -> float:
        return self.lease_secs / self.leases


def run(options: Options) -> Iterator[Measurement]:
    """Enqueue, lease and complete batches without retention, and compare the last period with the first."""
    secs = options.size(options.sustained_secs, 60) / PERIODS
    periods: list[Period] = []
    with Server(SETTINGS, parent=options.folder) as server, children(PROCESSES, partial(_work, server.dsn)) as pipes:
        gather(pipes)
        for _ in range(PERIODS):
            expect(shutil.disk_usage(options.folder).free > RESERVED_BYTES, "the disk is nearly full; use --folder")
            for pipe in pipes:
                pipe.send(time.monotonic() + secs)
            pipes[0].poll(secs + REPLY_SECS)
            periods.append(period := Period(*map(sum, zip(*gather(pipes), strict=True))))
            print(f"    {period.jobs / secs:,.0f} jobs/s, lease {format_secs(period.mean_lease_secs)}", file=sys.stderr)
        [(vacuums,)] = server.execute(VACUUMS)
    first, last = periods[0], periods[-1]
    label = f"in the last {secs:g} s of {secs * PERIODS:g} s at full load, vs the first"
    rates = ", ".join(f"{period.jobs / secs:,.0f}" for period in periods)
    detail = f"{rates} jobs/s; {vacuums} vacuums"
    yield Measurement(f"throughput {label}", last.jobs / first.jobs, MIN_RATIO, at_least=True, detail=detail)
    detail = f"{format_secs(last.mean_lease_secs)} vs {format_secs(first.mean_lease_secs)} per lease of {BATCH}"
    speed = first.mean_lease_secs / last.mean_lease_secs
    yield Measurement(f"lease speed {label}", speed, MIN_RATIO, at_least=True, detail=detail)


def _work(url: str, pipe: Connection) -> None:
    """Work until each deadline received, and reply with a `Period`."""
    batch = payloads(BATCH)
    with closing(QueueClient(url)) as client:
        pipe.send(None)
        while deadline := pipe.recv():
            jobs, leases, lease_secs = 0, 0, 0.0
            while time.monotonic() < deadline:
                client.enqueue(batch)
                started = time.perf_counter()
                leased = client.lease(BATCH)
                jobs, leases, lease_secs = jobs + len(leased), leases + 1, lease_secs + time.perf_counter() - started
                client.complete(leased)
            pipe.send(Period(jobs, leases, lease_secs))
