"""The cost of a lease behind a large backlog, under an old snapshot or between vacuums, and the client's memory."""

from __future__ import annotations

import multiprocessing
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from statistics import mean, median

import psycopg

from bench.load import BATCH, FILL_BATCH, KIND, SCOPE, WORKER, Measurement, Options, fill, format_secs, memory_bytes
from bench.peers.protocol import expect
from bench.postgres.databases import database
from telha_queue import Queue, QueueConfig, connect
from tests.postgres.servers import FAST_SETTINGS, Server

SETTINGS = FAST_SETTINGS | {"max_wal_size": "1GB"}  # without fsync, whose constant cost would hide a slower query
CONFIG = QueueConfig()
BACKLOGS = {"delayed": {"delay_secs": 86_400}, "other-kind": {"kind": "other"}}
LEASES = {
    "lease of 1": (1, 1),
    f"lease of {BATCH}": (BATCH, BATCH),
    "partial lease": (1, BATCH),
    "empty poll": (0, BATCH),
}
"""The numbers of jobs that are ready and requested. A worker that keeps up with its producers makes partial leases."""
MAX_RATIO = 1.5
MAX_EXTRA_MIB = 2


def backlog(options: Options) -> Iterator[Measurement]:
    """Lease behind jobs that have a higher priority but cannot be leased."""
    n = options.size(1_000_000, 50_000)
    with (
        ProcessPoolExecutor(2, multiprocessing.get_context("spawn"), max_tasks_per_child=1) as processes,
        Server(SETTINGS, parent=options.folder) as server,
        database(server) as delayed,
        database(server) as other_kind,
    ):
        urls = dict(zip(BACKLOGS, (delayed, other_kind), strict=True))
        for filling in [processes.submit(_fill_backlog, url, name, n) for name, url in urls.items()]:
            filling.result()
        for name, url in urls.items():
            label = f"behind {n:,} {name} jobs"
            with database(server) as empty:
                with connect(url, config=CONFIG) as subject, connect(empty, config=CONFIG) as base:
                    yield from _compare(label, subject, base, options)
                used, expected = processes.map(_peak_memory_mib, (url, empty))
            detail = f"peak {used:.1f} vs {expected:.1f} MiB"
            yield Measurement(f"extra client memory {label}", used - expected, MAX_EXTRA_MIB, unit="MiB", detail=detail)


def snapshot(options: Options) -> Iterator[Measurement]:
    """Lease while an open transaction prevents the removal of dead row versions, and compare with a new queue."""
    n = options.size(60_000, 20_000)
    with (
        Server(SETTINGS, parent=options.folder) as server,
        database(server) as pinned,
        database(server) as unpinned,
        connect(pinned, config=CONFIG) as subject,
        connect(unpinned, config=CONFIG) as base,
        psycopg.connect(pinned) as reader,
    ):
        reader.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
        reader.execute("SELECT 1")
        for _ in range(n // BATCH):
            _time_lease(subject, BATCH)
        yield from _compare(f"under a snapshot held for {n:,} jobs", subject, base, options)


def between_vacuums(options: Options) -> Iterator[Measurement]:
    """Lease after many jobs have run since the last vacuum, and compare with a new queue."""
    n = options.size(200_000, 20_000)
    with (
        Server(SETTINGS | {"autovacuum": "off"}, parent=options.folder) as server,
        database(server) as used,
        database(server) as new,
        connect(used, config=CONFIG) as subject,
        connect(new, config=CONFIG) as base,
    ):
        for _ in range(n // FILL_BATCH):
            _time_lease(subject, FILL_BATCH, FILL_BATCH)
        yield from _compare(f"after {n:,} jobs without a vacuum", subject, base, options)


def _fill_backlog(url: str, name: str, n: int) -> None:
    with connect(url, config=CONFIG) as queue:
        fill(queue, n, priority=0, **BACKLOGS[name])
        expect(sum(queue.counts(SCOPE).values()) == n, f"the {name} backlog does not have {n} jobs")
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute("VACUUM ANALYZE")  # so that autovacuum does not start on the backlog during the timing


def _compare(label: str, subject: Queue, base: Queue, options: Options) -> Iterator[Measurement]:
    """Alternate between the queues for a few seconds. The ratio of means includes rare slow calls."""
    for name, sizes in LEASES.items():
        pairs = []
        deadline = time.monotonic() + options.size(2, 1)
        while len(pairs) < 10 or time.monotonic() < deadline:
            pairs.append((_time_lease(subject, *sizes), _time_lease(base, *sizes)))
        ours, theirs = zip(*pairs, strict=True)
        detail = (
            f"{format_secs(mean(ours))} vs {format_secs(mean(theirs))} over {len(pairs):,} leases; "
            f"ratio of medians {median(ours) / median(theirs):.2f}"
        )
        yield Measurement(f"{name} {label}", mean(ours) / mean(theirs), MAX_RATIO, detail=detail)


def _time_lease(queue: Queue, ready: int, requested: int = BATCH) -> float:
    """Enqueue, lease and complete a batch, and return the duration of the lease in seconds."""
    fill(queue, ready)
    started = time.perf_counter()
    jobs = queue.lease_many(SCOPE, requested, KIND, worker_id=WORKER)
    elapsed = time.perf_counter() - started
    expect(len(jobs) == ready, f"leased {len(jobs)} of {ready} ready jobs")
    queue.complete_many(jobs, atomic=True)
    return elapsed


def _peak_memory_mib(url: str) -> float:
    """Return the peak resident memory of a new process that makes a worker's calls."""
    with connect(url, config=CONFIG) as queue:
        for _ in range(20):
            _time_lease(queue, BATCH)
        queue.counts(SCOPE)
        queue.reap_expired()
    return memory_bytes("VmHWM") / 2**20
