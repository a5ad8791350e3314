"""Database CPU time of a metrics scrape, and of the first lease after a bulk action, with many limited groups."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from pathlib import Path

from bench.load import FILL_BATCH, KIND, SCOPE, WORKER, Measurement, Options, format_secs
from bench.peers.protocol import expect
from bench.postgres.lease_cost import CONFIG, SETTINGS
from telha_queue import JobSpec, Queue, connect
from telha_queue.render.workers import unserved_kinds
from telha_queue.search import JobFilter
from tests.postgres.servers import Server

MAX_CPU_SECS = 0.25
JOBS_PER_GROUP = 2


def run(options: Options) -> Iterator[Measurement]:
    """Cancel and retry a backlog in which each group may run one job."""
    n = options.size(100_000, 4000)
    groups = n // JOBS_PER_GROUP
    with (
        Server(SETTINGS | {"autovacuum": "off"}, parent=options.folder) as server,
        connect(server.dsn, config=CONFIG) as queue,
    ):

        def measure(label: str, work: Callable[[], int], expected: int) -> Measurement:
            cpu_before, started, client_before = _backend_cpu_secs(server), time.perf_counter(), time.process_time()
            result = work()
            elapsed = format_secs(time.perf_counter() - started)
            client = format_secs(time.process_time() - client_before)
            detail = f"{n:,} jobs in {groups:,} groups; {elapsed} elapsed, {client} of client CPU"
            expect(result == expected, f"{label}: {result} jobs instead of {expected}")
            cpu_secs = _backend_cpu_secs(server) - cpu_before
            return Measurement(f"database CPU of {label}", cpu_secs, MAX_CPU_SECS, unit="s", detail=detail)

        def lease() -> int:
            return len(queue.lease_many(SCOPE, 1, worker_id=WORKER))

        queue.set_limit("one", by="group", running=1)
        for start in range(0, n, FILL_BATCH):
            numbers = range(start, start + FILL_BATCH)
            queue.enqueue_many(SCOPE, [JobSpec(KIND, b"", group=str(number % groups)) for number in numbers])
        yield measure("a metrics scrape", lambda: _scrape(queue), groups)
        queue.bulk("cancel", JobFilter(), actor="bench")
        yield measure("the first lease after a bulk cancel", lease, 0)
        queue.bulk("retry", JobFilter(), actor="bench")
        yield measure("the first lease after a bulk retry", lease, 1)
        yield measure("a metrics scrape after a bulk retry", lambda: _scrape(queue), groups - 1)


def _scrape(queue: Queue) -> int:
    """Make the reads of /metrics that depend on the jobs, and return the number of ready ones."""
    queue.counts_by_kind()
    queue.oldest_ready()
    unserved_kinds(queue)
    return queue.ready_count()


def _backend_cpu_secs(server: Server) -> float:
    pids = server.execute("SELECT pid FROM pg_stat_activity WHERE application_name = 'telha'")
    return sum(int(Path(f"/proc/{pid}/schedstat").read_text().split()[0]) for (pid,) in pids) / 1e9
