"""Check that the cost of leases, empty polls and heartbeats stays constant as jobs and history accumulate."""

from __future__ import annotations

import contextlib
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from bench.load import (
    KIND,
    SCOPE,
    WORKER,
    Measurement,
    Options,
    PairedTimings,
    drain,
    fill,
    format_secs,
    lease,
    temporary_queue,
    time_call,
    wait_until_idle,
)
from telha_queue import JobState, Queue, QueueConfig

LEASES_PER_ROUND = 100
POLLS_PER_ROUND = 200
LIMIT_SECS = 20
TOP_PRIORITY = 0
"""Jobs with this priority sort ahead of the jobs being leased."""


def flat(options: Options) -> list[Measurement]:
    """Measure lease latency behind each type of job that a naive scan would have to skip."""
    n = options.size(1_000_000, 100_000)
    cases: dict[str, Callable[[Queue], None]] = {
        "delayed": lambda queue: fill(queue, n, priority=TOP_PRIORITY, delay_secs=24 * 3600),
        "other-kind": lambda queue: fill(queue, n, "other", priority=TOP_PRIORITY),
        "drained": lambda queue: _fill_and_drain(queue, n),
        "archived": lambda queue: _fill_and_archive(queue, n),
    }
    measurements = [_measure_leases(options, name, n, prepare) for name, prepare in cases.items()]
    return [*measurements, _measure_leases(options, "completed", n, cases["drained"], reopen=True)]


def _fill_and_drain(queue: Queue, n: int) -> None:
    fill(queue, n, priority=TOP_PRIORITY)
    drain(queue, n)


def _fill_and_archive(queue: Queue, n: int) -> None:
    _fill_and_drain(queue, n)
    after = None
    while page := queue.list(SCOPE, state=JobState.COMPLETED, limit=1000, after=after):
        after = page[-1]
        queue.archive(SCOPE, [job.job_id for job in page])


def _measure_leases(
    options: Options, name: str, n: int, prepare: Callable[[Queue], object], reopen: bool = False
) -> Measurement:
    """Compare leases on a prepared store and an empty one. `reopen` discards in-memory state left by `prepare`."""
    kinds = KIND if name == "other-kind" else None
    rounds = options.size(100, 20)
    with _prepared_queue(options, prepare, reopen) as full, temporary_queue(options) as empty:
        for queue in (empty, full):
            fill(queue, rounds * LEASES_PER_ROUND + 1)
        wait_until_idle()
        first_empty, first = (time_call(_leases(queue, 1, kinds)) for queue in (empty, full))
        # Shorten the rounds if leases are slow, to bound the run time.
        per_round = max(1, min(LEASES_PER_ROUND, int(0.5 / first)))
        pair = PairedTimings.measure(
            _leases(full, per_round, kinds), _leases(empty, per_round, kinds), rounds, LIMIT_SECS
        )
    lease_count = len(pair.base) * per_round
    detail = (
        f"{format_secs(sum(pair.subject) / lease_count)} vs {format_secs(sum(pair.base) / lease_count)} "
        f"over {lease_count:,} leases; first lease {format_secs(first)} vs {format_secs(first_empty)}"
    )
    return Measurement(f"lease behind {n:,} {name} jobs vs an empty store", pair.ratio, 1.2, detail=detail)


@contextlib.contextmanager
def _prepared_queue(options: Options, prepare: Callable[[Queue], object], reopen: bool) -> Iterator[Queue]:
    config = QueueConfig(durability="os")
    with tempfile.TemporaryDirectory(dir=options.folder) as path:
        queue_path = Path(path) / "queue"
        with Queue.open(queue_path, config) as queue:
            prepare(queue)
            if not reopen:
                yield queue
        if reopen:
            with Queue.open(queue_path, config) as queue:
                yield queue


def _leases(queue: Queue, n: int, kinds: str | None) -> Callable[[], None]:
    def call() -> None:
        for _ in range(n):
            lease(queue, kinds)

    return call


def empty_poll(options: Options) -> list[Measurement]:
    """Compare an empty poll on a drained store with one on a store that has never held a job."""
    n = options.size(1_000_000, 100_000)
    with temporary_queue(options) as drained, temporary_queue(options) as empty:
        fill(drained, n)
        drain(drained, n)
        wait_until_idle()
        for queue in (drained, empty):
            assert queue.lease_next(SCOPE, worker_id=WORKER) is None
        probe = time_call(lambda: drained.lease_next(SCOPE, worker_id=WORKER))
        per_round = max(1, min(POLLS_PER_ROUND, int(0.2 / probe)))
        pair = PairedTimings.measure(
            _polls(drained, per_round), _polls(empty, per_round), options.size(100, 30), LIMIT_SECS
        )
    polls = len(pair.base) * per_round
    detail = f"{format_secs(sum(pair.subject) / polls)} vs {format_secs(sum(pair.base) / polls)}"
    return [Measurement(f"empty poll after draining {n:,} jobs vs an empty store", pair.ratio, 1.5, detail=detail)]


def _polls(queue: Queue, n: int) -> Callable[[], None]:
    def call() -> None:
        for _ in range(n):
            queue.lease_next(SCOPE, worker_id=WORKER)

    return call


def heartbeats(options: Options) -> list[Measurement]:
    """Check that 10,000 heartbeats on one job neither bloat its record nor get slower."""
    n, sample = 10_000, 500
    times = []
    with temporary_queue(options) as queue:
        queue.enqueue(SCOPE, KIND, b"x" * 100)
        job = lease(queue)
        for _ in range(20):  # warm up caches and allocators
            queue.extend(job)
        for _ in range(n):
            started = time.perf_counter()
            record = queue.extend(job)
            times.append(time.perf_counter() - started)
    size_bytes = len(record.value) - record.payload_bytes
    first, last = (sorted(part)[sample // 2] for part in (times[:sample], times[-sample:]))
    detail = f"{format_secs(last)} vs {format_secs(first)}, medians of {sample}"
    return [
        Measurement(f"record size after {n:,} heartbeats, excluding payload", size_bytes, 4095, unit="bytes"),
        # The 20% margin allows for timing noise.
        Measurement(f"last vs first of {n:,} heartbeats", last / first, 1.2, detail=detail),
    ]
