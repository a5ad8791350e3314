"""The `backoff` harness: retry delays saturate instead of overflowing, and out-of-range settings are rejected.

Expected delays are computed with Python's arbitrary-precision integers.
"""

from __future__ import annotations

from itertools import product
from pathlib import Path
from typing import Any

from telha_queue import JobRecord, JobState, Lease, Queue, QueueConfig, Scope
from telha_queue.errors import ConfigError, InvalidArgument, LeaseConflict
from telha_queue.testing import START_US, ManualClock, memory_queue
from tests.torture.concurrency.job_model import MAX_TIME_US
from tests.torture.harness import Harness, Request, Result

ACME = Scope.named("acme")
TEN_YEARS_SECS = 315_360_000
BASES = (0, 1, 10, 3600, TEN_YEARS_SECS)
FACTORS = (1, 2, 4, 2**16, 2**32 - 1)
CAPS = (0, 1, 59, 3600, TEN_YEARS_SECS)
STARTS_US = (0, START_US, MAX_TIME_US - 5_000_000)
SETTINGS = tuple(product(BASES, FACTORS, CAPS, STARTS_US))
MAX_ATTEMPTS = 70
NAN, INFINITE = float("nan"), float("inf")
INVALID_NUMBERS: tuple[Any, ...] = (-1, 2**63, 2**64, 10**30, NAN, INFINITE, -INFINITE, True, "1", b"1", None, 1j)
INVALID_SETTINGS: dict[str, tuple[Any, ...]] = {
    "backoff_base_secs": (*INVALID_NUMBERS, 1.5, TEN_YEARS_SECS + 1),
    "backoff_factor": (*INVALID_NUMBERS, 0, 2.0, 2**32),
    "backoff_cap_secs": (*INVALID_NUMBERS, 1.5, TEN_YEARS_SECS + 1),
    "max_attempts": (*INVALID_NUMBERS, 0, 3.0, 2**32),
    "lease_ttl_secs": (*INVALID_NUMBERS, 0, 0.0009, TEN_YEARS_SECS + 1),
    "lease_grace_secs": (*INVALID_NUMBERS, -0.1, TEN_YEARS_SECS + 1),
    "reaper_interval_secs": (*INVALID_NUMBERS, 0, TEN_YEARS_SECS + 1),
    "max_payload_bytes": (*INVALID_NUMBERS, 1.0, 2**26 + 1),
    "memtable_bytes": (*INVALID_NUMBERS, 0, 65_535, 2**34 + 1),
    "block_cache_bytes": (*INVALID_NUMBERS, 2**40 + 1),
    "window_jobs": (*INVALID_NUMBERS, 15, 2**20 + 1),
    "archive_after_secs": (*INVALID_NUMBERS, -0.1, TEN_YEARS_SECS + 1),
    "purge_after_secs": (*INVALID_NUMBERS, -0.1, TEN_YEARS_SECS + 1),
    "group_sync_ms": (*INVALID_NUMBERS, 0, 60_001),
    "durability": ("", "SYNC", "none", 1, None, b"sync"),
    "backoff_base_secs_by_kind": (
        *({"x": base} for base in (*INVALID_NUMBERS, 1.5)),
        7,
        [("x", 1)],
        {"": 1},
        {"\0": 1},
    ),
}


def run(request: Request) -> Result:
    """Check combinations of extreme settings, on disk and in memory; then invalid settings and argument limits."""
    failures: list[str] = []
    order = list(SETTINGS)
    request.rng("settings").shuffle(order)
    failed_attempts = 0
    for number in range(request.cycles):
        base, factor, cap, start_us = order[number % len(order)]
        config = QueueConfig(
            durability="os", memtable_bytes=65_536, max_attempts=MAX_ATTEMPTS, backoff_base_secs=base,
            backoff_factor=factor, backoff_cap_secs=cap, backoff_base_secs_by_kind={"own": 77},
        )  # fmt: skip
        clock = ManualClock(start_us)
        on_disk = number % 4 == 0
        folder = request.folder / f"queue{number}"
        with Queue.open(folder, config, clock) if on_disk else memory_queue(config, clock) as queue:
            for kind, base_and_cap in (("usual", (base, cap)), ("own", (77, max(77, cap)))):
                found = check_delays(queue, clock, kind, *base_and_cap, factor)
                failures += [f"{order[number % len(order)]}, {kind}: {text}" for text in found]
                failed_attempts += MAX_ATTEMPTS
    failures += check_invalid_settings() + check_argument_limits(request.folder)
    invalid_count = sum(map(len, INVALID_SETTINGS.values()))
    return Result(
        request.cycles, failed_attempts, counters={"invalid settings": invalid_count}, failures=tuple(failures[:20])
    )


def check_delays(queue: Queue, clock: ManualClock, kind: str, base: int, cap: int, factor: int) -> list[str]:
    """Fail a job until it is dead, comparing each delay with the backoff formula."""
    queue.enqueue(ACME, kind)
    for attempts in range(1, MAX_ATTEMPTS + 1):
        lease = queue.lease_next(ACME, kind, worker_id="w")
        if lease is None:
            return [f"not due after {attempts - 1} attempts"]
        now_us = lease.events[-1].at
        failed = queue.fail(lease, "error")
        if failed.attempts != attempts:
            return [f"{failed.attempts} attempts, should be {attempts}"]
        if attempts == MAX_ATTEMPTS:
            return [] if failed.state == JobState.DEAD else ["not dead after its last attempt"]
        expected_us = min(now_us + min(base * factor ** (attempts - 1), cap) * 1_000_000, MAX_TIME_US)
        if failed.not_before != expected_us:
            return [f"not_before is {failed.not_before} after {attempts} attempts, expected {expected_us}"]
        clock.set_us(max(clock(), expected_us))
    return []


def check_invalid_settings() -> list[str]:
    """QueueConfig must reject each invalid value, both as an argument and from the environment."""
    failures = []
    for field, values in INVALID_SETTINGS.items():
        for value in values:
            try:
                QueueConfig(**{field: value})
                failures.append(f"{field}={value!r} was accepted")
            except ConfigError:
                pass
            text = str(value)
            try:
                QueueConfig.from_env({f"TELHA_JOBS_{field.upper()}": text})
                if text not in ("1", "SYNC"):  # environment values are strings and ignore case
                    failures.append(f"{field}={text!r} was accepted from the environment")
            except ConfigError:
                pass
    return failures


def check_argument_limits(folder: Path) -> list[str]:
    """Arguments at their limits are accepted, and those just beyond are rejected."""
    clock = ManualClock()
    failures: list[str] = []
    with Queue.open(folder / "edges", QueueConfig(durability="os"), clock) as queue:
        job = queue.enqueue(ACME, "x", max_attempts=2**32 - 1, priority=255)
        lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=0.000001)
        assert isinstance(lease, JobRecord)
        if lease.lease_deadline != clock() + 1 or lease.max_attempts != 2**32 - 1:
            failures.append("the minimum lease TTL or the maximum max_attempts was not stored")
        if queue.extend(lease, lease_ttl_secs=TEN_YEARS_SECS).lease_deadline != clock() + TEN_YEARS_SECS * 1_000_000:
            failures.append("the maximum lease TTL was not stored")
        for generation in (0, 2, 2**63, 2**64 - 1):
            try:
                queue.complete(Lease(ACME, job.job_id, "w", generation))
                failures.append(f"generation {generation} was accepted for a lease of generation 1")
            except LeaseConflict:
                pass
        out_of_range = {
            "generation": lambda: queue.complete(Lease(ACME, job.job_id, "w", 2**64)),
            "ttl": lambda: queue.extend(lease, lease_ttl_secs=TEN_YEARS_SECS + 1),
            "no ttl": lambda: queue.extend(lease, lease_ttl_secs=4e-7),
            "delay": lambda: queue.release(lease, delay_secs=TEN_YEARS_SECS + 1),
            "wait": lambda: queue.lease_next(ACME, worker_id="w", wait_secs=TEN_YEARS_SECS + 1),
            "not_before": lambda: queue.enqueue(ACME, "x", not_before=clock() + TEN_YEARS_SECS * 1_000_000 + 1),
            "max_attempts": lambda: queue.enqueue(ACME, "x", max_attempts=2**32),
            "zero max_attempts": lambda: queue.enqueue(ACME, "x", max_attempts=0),
            "priority": lambda: queue.enqueue(ACME, "x", priority=256),
            "limit": lambda: queue.list(limit=1001),
            "jobs": lambda: queue.lease_many(ACME, 1001, worker_id="w"),
        }
        for label, call in out_of_range.items():
            try:
                call()
                failures.append(f"{label}: an out-of-range value was accepted")
            except InvalidArgument:
                pass
    return failures


HARNESS = Harness(
    name="backoff",
    description="Checks delays at extreme settings",
    unit="settings",
    ci=len(SETTINGS) // 3,
    nightly=len(SETTINGS) * 2,
    run=run,
)
