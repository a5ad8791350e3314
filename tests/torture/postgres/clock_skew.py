"""Runs three workers whose wall clocks are an hour behind, correct and an hour ahead. Each enqueues for all three.

Pass criteria: no job runs early, expires early or loses a valid lease; due jobs run and abandoned leases are reaped;
each periodic tick has one job; and all stored times are the database's.
"""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

from telha_queue import JobRecord, connect
from tests.postgres.servers import Server
from tests.torture import children, shim
from tests.torture.harness import Harness, Request, Result
from tests.torture.postgres.skewed_worker import TICK_SECS

SKEWS_HOURS = (-1, 0, 1)
WORKERS = len(SKEWS_HOURS)
SLACK_SECS = 2 * TICK_SECS


def run(request: Request) -> Result:
    count, started = -(-request.cycles // WORKERS**2), time.time()
    with Server() as server:
        failures = list(_run_workers(server.dsn, count, request.folder))
        with connect(server.dsn) as queue:
            jobs, page = [], [None]
            while page := queue.list(limit=1000, after=page[-1]):
                jobs += page
            failures += [*_check_outcomes(jobs, count), *_check_times(jobs, started), *map(str, queue.fsck().findings)]
    return Result(len(jobs), failures=tuple(failures))


def _run_workers(url: str, count: int, folder: Path) -> Iterator[str]:
    with ExitStack() as stack:
        workers = []
        for number, hours in enumerate(SKEWS_HOURS):
            library, errors = folder / f"skew{number}.so", folder / f"errors{number}"
            options = ["-shared", "-fPIC", f"-DSKEW_SECS={hours * 3600}", "-o", library]
            subprocess.run([shim.compiler(), *options, Path(__file__).with_name("skew.c")], check=True)
            environment = {
                "LD_PRELOAD": shim.preload(library),
                "PYTHONPATH": os.pathsep.join([str(children.ROOT), *sys.path]),
            }
            child = children.start("postgres.skewed_worker", [url, number, WORKERS, count], errors, environment)
            workers.append((stack.enter_context(child), hours, errors))
        for worker, hours, errors in workers:
            if not (skew_secs := worker.stdout.readline()):
                yield f"the worker at {hours:+} h failed: {errors.read_text()}"
            elif round(float(skew_secs) / 3600) != hours:
                yield f"the wall clock at {hours:+} h differs from the queue's clock by {skew_secs.strip()} s"


def _check_outcomes(jobs: list[JobRecord], count: int) -> Iterator[str]:
    expected = {
        (b"held", "leased", 1): WORKERS,
        (b"abandoned", "completed", 2): WORKERS,
        (b"not due", "pending", 0): WORKERS**2,
        (b"delayed", "completed", 1): WORKERS**2,
        (b"retried", "completed", 2): WORKERS**2,
        (b"expiring", "completed", 1): WORKERS**2 * count,
    }
    outcomes = Counter((job.payload, str(job.state), job.lease_generation) for job in jobs if job.kind != "tick")
    if outcomes != expected:
        yield f"jobs by payload, state and number of leases: {outcomes} instead of {expected}"


def _check_times(jobs: list[JobRecord], started: float) -> Iterator[str]:
    ticks = [int(job.headers["telha-tick"]) for job in jobs if job.kind == "tick"]
    if not ticks or len(set(ticks)) < len(ticks):
        yield f"missing or repeated ticks: {ticks}"
    for at_us in ticks + [event.at for job in jobs for event in job.events]:
        if not started - SLACK_SECS < at_us / 1e6 < time.time() + SLACK_SECS:
            yield f"a stored time is {at_us / 1e6 - started:+.0f} s from the start of the run"


HARNESS = Harness(
    name="pg-clocks",
    description="Runs PostgreSQL workers whose clocks are an hour apart",
    unit="jobs",
    ci=45,
    nightly=5000,
    run=run,
)
