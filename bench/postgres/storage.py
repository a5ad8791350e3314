"""Disk space and WAL per job, for sizing a server."""

from __future__ import annotations

from collections.abc import Iterator

from bench.load import BATCH, Measurement, Options, drain, fill, random_bytes
from bench.peers.measure import PAYLOAD_BYTES
from telha_queue import QueueConfig, connect
from tests.postgres.servers import Server

USAGE = "SELECT pg_database_size(current_database()), (pg_current_wal_insert_lsn() - '0/0')::bigint"


def run(options: Options) -> Iterator[Measurement]:
    """Enqueue a backlog and then complete it, in batches and without vacuuming."""
    n, payload = options.size(20_000, 1000), random_bytes(PAYLOAD_BYTES)
    with (
        Server({"fsync": "off", "autovacuum": "off"}, parent=options.folder) as server,
        connect(server.dsn, config=QueueConfig()) as queue,
    ):
        [(empty, wal_start)] = server.execute(USAGE)
        for _ in range(n // BATCH):
            fill(queue, BATCH, payload=payload)
        [(pending, _)] = server.execute(USAGE)
        for _ in range(n // BATCH):
            drain(queue, BATCH)
        [(completed, wal_end)] = server.execute(USAGE)
    for label, size in (
        ("disk per pending job", pending - empty),
        ("disk per completed job, before vacuum", completed - empty),
        ("WAL per completed job", wal_end - wal_start),
    ):
        yield Measurement(label, size / n, unit="bytes", detail=f"{n:,} jobs, {PAYLOAD_BYTES}-byte payloads")
