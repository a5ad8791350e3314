"""PostgreSQL with SKIP LOCKED, using one prepared statement to lease and one to acknowledge.

The lease picks its rows in an ARRAY sub-select and updates them by ctid. The usual form, UPDATE ... FROM a common table
expression with a LIMIT, is planned as a hash join over the whole table once it is prepared.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from importlib.metadata import version
from pathlib import Path

from bench.peers.protocol import LEASE_SECS, Client, Durability, Lease, Peer, Settings, expect, worker_name
from bench.peers.server import read_version
from tests.postgres.programs import bin_directory

SYNCHRONOUS_COMMIT = {Durability.SYNC: "on", Durability.OS: "off"}
SERVER_SETTINGS = {
    "wal_level": "minimal",  # the smallest crash-safe WAL; there is no replication or archiving
    "max_wal_senders": "0",
    "max_wal_size": "4GB",  # avoid checkpoints during a measurement
    "checkpoint_timeout": "1h",
    "autovacuum_naptime": "5s",  # vacuum often to prevent table bloat
    "autovacuum_vacuum_scale_factor": "0",
    "autovacuum_vacuum_threshold": "5000",
    "autovacuum_vacuum_cost_delay": "0",
}
# Force index plans: planner statistics are always stale for a table that rapidly fills and drains.
DISABLED_PLANS = ("enable_seqscan", "enable_bitmapscan", "enable_hashjoin", "enable_mergejoin")
SCHEMA = """CREATE TABLE job (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, priority smallint NOT NULL DEFAULT 128,
    state smallint NOT NULL DEFAULT 0, generation int NOT NULL DEFAULT 0, created_at timestamptz NOT NULL DEFAULT now(),
    deadline timestamptz, worker text, payload bytea NOT NULL);
CREATE INDEX job_ready ON job (priority, id) WHERE state = 0"""
ENQUEUE = "INSERT INTO job (payload) VALUES (%b)"
ENQUEUE_MANY = "INSERT INTO job (payload) SELECT unnest(%b::bytea[])"
LEASE = f"""UPDATE job
SET state = 1, generation = generation + 1, worker = %b, deadline = now() + interval '{LEASE_SECS} s'
WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM job WHERE state = 0 ORDER BY priority, id LIMIT %b FOR UPDATE SKIP LOCKED))
RETURNING id, generation, payload"""
COMPLETE = "DELETE FROM job WHERE id = %b AND generation = %b AND worker = %b AND state = 1"
COMPLETE_MANY = """DELETE FROM job USING unnest(%b::bigint[], %b::int[]) AS held (id, generation)
WHERE job.id = held.id AND job.generation = held.generation AND job.worker = %b AND job.state = 1"""


class PostgreSQL(Peer):
    name = "PostgreSQL, SKIP LOCKED"
    batches = True
    is_server = True
    settings = Settings(sync="`synchronous_commit = on`", os="`synchronous_commit = off`")
    batch_method = "one statement over 50 rows (`unnest`, `LIMIT 50`)"
    caveats = (
        "completed jobs are deleted. Its `os` setting is weaker than the others: the WAL is written up to "
        "0.6 s after commit, so a server crash loses the newest jobs"
    )

    def version(self) -> str:
        return f"{read_version([str(bin_directory() / 'postgres'), '--version'])}, psycopg {version('psycopg')}"

    @contextmanager
    def open(self, directory: Path, durability: Durability) -> Iterator[Callable[[], Client]]:
        from tests.postgres.servers import Server

        settings = SERVER_SETTINGS | {"synchronous_commit": SYNCHRONOUS_COMMIT[durability]}
        with Server(settings, parent=directory) as server:
            PostgresClient(server.dsn).close()  # creates the table before clients connect concurrently
            yield lambda: PostgresClient(server.dsn)


class PostgresClient(Client):
    def __init__(self, url: str) -> None:
        import psycopg

        options = " ".join(f"-c {name}=off" for name in DISABLED_PLANS)
        self.connection = psycopg.connect(url, autocommit=True, options=options)
        self.worker = worker_name()
        self.cursor = self.connection.cursor(binary=True)
        if self.connection.execute("SELECT to_regclass('job')").fetchone() == (None,):
            self.connection.execute(SCHEMA)

    def enqueue(self, payloads: Sequence[bytes]) -> None:
        if len(payloads) == 1:
            self.cursor.execute(ENQUEUE, (payloads[0],), prepare=True)
        else:
            self.cursor.execute(ENQUEUE_MANY, (list(payloads),), prepare=True)

    def lease(self, n: int) -> Sequence[Lease]:
        rows = self.cursor.execute(LEASE, (self.worker, n), prepare=True).fetchall()
        return [((job_id, generation), payload) for job_id, generation, payload in rows]

    def complete(self, leases: Sequence[Lease]) -> None:
        if len(leases) == 1:
            self.cursor.execute(COMPLETE, (*leases[0][0], self.worker), prepare=True)
        else:
            ids, generations = zip(*(token for token, _ in leases), strict=True)
            self.cursor.execute(COMPLETE_MANY, (list(ids), list(generations), self.worker), prepare=True)
        expect(self.cursor.rowcount == len(leases), f"{len(leases)} leases, {self.cursor.rowcount} acknowledged")

    def remaining(self) -> int:
        return self.connection.execute("SELECT count(*) FROM job").fetchone()[0]

    def close(self) -> None:
        self.connection.close()
