"""One job among sound ones kills its worker on every attempt, at once or after some work. The worker is restarted.

With the default attempts, that job must die as poison, and all others must complete.
"""

from __future__ import annotations

import os
import sys
import time
from contextlib import ExitStack, closing
from functools import partial

from telha_queue import JobState
from telha_queue.worker.leasing.lock_file import DIRECTORY_VARIABLE
from tests.torture import children
from tests.torture.harness import Harness, Request, Result, total
from tests.torture.process.crashing_worker import STYLES, create_app
from tests.torture.storage import start_storage

JOBS = 16
TIMEOUT_SECS = 180


def run(mode: str, request: Request) -> Result:
    with ExitStack() as stack:
        location, _ = start_storage(mode, request.folder, stack)
        return total(_run_cycle(request, str(location), number) for number in range(request.cycles))


def _run_cycle(request: Request, location: str, number: int) -> Result:
    rng, style = request.rng(number), STYLES[(request.seed + number) % len(STYLES)]
    prefetch, crash_secs = rng.choice(["auto", 0, 32]), rng.choice([0, 0.002, 0.05])
    files = [(crash_secs, True), *((rng.uniform(0.06, 0.12), False) for _ in range(JOBS - 1))]
    rng.shuffle(files)
    env = {DIRECTORY_VARIABLE: str(request.folder), "PYTHONPATH": os.pathsep.join([str(children.ROOT), *sys.path])}
    app, tasks = create_app(location)
    with closing(app):
        handles = [tasks[style].enqueue(file) for file in files]
        deadline = time.monotonic() + TIMEOUT_SECS

        def is_over() -> bool:
            return time.monotonic() > deadline or all(handle.record().ended_at for handle in handles)

        while not is_over():
            with children.start("process.crashing_worker", [location, prefetch], request.folder / "log", env) as worker:
                while worker.poll() is None and not is_over():
                    time.sleep(0.1)  # noqa: TID251  # sleep: polls the worker and the queue
            if worker.returncode >= 0:
                return Result(1, failures=(f"the worker exited: {(request.folder / 'log').read_text()}",))
        jobs = [(handle.record(), is_bad) for handle, (_, is_bad) in zip(handles, files, strict=True)]
    failures = tuple(
        f"cycle {number} ({style}, prefetch {prefetch}, crash after {crash_secs} s): "
        f"a {'bad' if is_bad else 'sound'} job is {job.state} after {job.crashes} crashes"
        for job, is_bad in jobs
        if not (job.dead_reason == "poison" if is_bad else job.state is JobState.COMPLETED)
    )
    suspects = sum(job.crashes >= 2 and not is_bad for job, is_bad in jobs)
    return Result(1, acknowledged=JOBS, counters={"sound suspects": suspects}, failures=failures)


SHARED = Harness(
    name="crashing-jobs",
    description="A job kills its worker on every attempt, beside sound jobs",
    unit="bad jobs",
    ci=1,
    nightly=12,
    run=partial(run, "shared"),
    metrics=("sound suspects",),
)
POSTGRES = Harness(
    name="pg-crashing-jobs",
    description=f"{SHARED.description}, on PostgreSQL",
    unit="bad jobs",
    ci=1,
    nightly=12,
    run=partial(run, "postgres"),
    metrics=SHARED.metrics,
)
