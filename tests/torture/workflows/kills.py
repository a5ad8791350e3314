"""Three worker processes run workflows while they, and the queue's owner or the database server, are killed.

The workflows are sync and async. They mix steps that fail, die or lose their lease once, sleeps, waits with and without
a timeout, gathers with nested workflows, partial results or a deadline, and `first`, `start`, `defer` and `restart`.
Some are cancelled and retried, or retried from an earlier step.

Every workflow must complete with the result that the oracle in `ledger.py` predicts: no stored step has run again or
changed its value, no child exists twice, and each signal was received once. A lost wake-up leaves a workflow stuck.
Each started job must exist once, and a deferred one must run only after its workflow. Finally, every job must have
completed unless its plan lets it die, fsck must find nothing, and a purge must leave no row.

The output harnesses run the same workflows with emits, beside tasks that emit. `readers.py` has their pass criteria.
Those of `live_leases.py` apply to all.
"""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from threading import Event
from typing import Any

from telha_queue import JobRecord, JobState, Queue
from telha_queue.config import WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.job import shown_error
from tests.polling import wait_until
from tests.torture import children
from tests.torture.harness import Harness, Request, Result
from tests.torture.live_leases import RECLAIMS, check_live_leases
from tests.torture.storage import start_storage
from tests.torture.workflows.driver import Driver
from tests.torture.workflows.ledger import Ledger, Oracle
from tests.torture.workflows.plans import MAY_DIE
from tests.torture.workflows.readers import ReadingDriver

WORKERS = 3
EVENTS_PER_KILL = {"ci": (30, 70), "nightly": (50, 400)}
"""A workflow and its children make about 30 events."""
POLL_SECS = 0.01


class _Workers:
    """The worker processes of one queue."""

    def __init__(self, stack: ExitStack, request: Request, location: object, module: str) -> None:
        self._stack, self._folder, self._location = stack, request.folder, location
        self._module, self._started = module.removeprefix("tests.torture."), 0
        self.processes = dict(self._spawn() for _ in range(WORKERS))
        """By the name of the file that holds the process's stderr."""

    def replace(self, name: str) -> None:
        victim = self.processes.pop(name)
        victim.kill()
        victim.wait()
        self.processes.update([self._spawn()])

    def exits(self) -> list[str]:
        """Describe the workers that have ended without being killed."""
        return [
            f"a worker exited with {process.returncode}: {(self._folder / name).read_text()[-2000:]}"
            for name, process in self.processes.items()
            if process.poll() is not None
        ]

    def _spawn(self) -> tuple[str, subprocess.Popen[str]]:
        self._started += 1
        name, environment = f"{self._started}.errors", {"PYTHONPATH": os.pathsep.join([str(children.ROOT), *sys.path])}
        child = children.start(self._module, [self._location, self._folder], self._folder / name, environment)
        return name, self._stack.enter_context(child)


def run(mode: str, driver_class: type[Driver], request: Request) -> Result:
    with ExitStack() as stack:
        location, kill_storage = start_storage(mode, request.folder, stack)
        leases = stack.enter_context(check_live_leases(location, request.folder, request.rng("leases")))
        workload, ledger = driver_class.WORKLOAD(str(location), request.folder), Ledger(request.folder / "ledger")
        stack.callback(workload.app.close)
        driver, workers = (
            driver_class(request, workload, ledger),
            _Workers(stack, request, location, workload.__module__),
        )
        stopping = Event()
        with ThreadPoolExecutor(1) as pool:  # the kills stay in this thread, since a server ends with its thread
            driving = pool.submit(_drive, driver, stopping)
            try:
                kills = _kill_until_done(request, driver, driving, workers, kill_storage)
            finally:
                stopping.set()
            driving.result()
        stuck, exits = driver.describe_unfinished(), workers.exits()
        failures = [*exits, *driver.failures, *(stuck or _check_queue(workload.app.queue))]
        ledger.read()
        oracle = Oracle(ledger)
        failures += [*oracle.check_ledger(), *driver.check_results(oracle)]
        failures = failures or _check_purge(workload.app.queue)
    counters = {**kills, **oracle.counters(), **driver.counters}
    result = Result(len(driver.results), aborts=len(exits), hangs=len(stuck), counters=counters, failures=(*failures,))
    return leases.added_to(result)


def _drive(driver: Driver, stopping: Event) -> None:
    """Run the driver until it is done, or nothing new has happened for the timeout."""
    progress, deadline = -1, 0.0
    while not driver.is_done and not stopping.wait(POLL_SECS):
        driver.advance()
        if driver.progress != progress:
            progress, deadline = driver.progress, time.monotonic() + children.TIMEOUT_SECS
        elif time.monotonic() > deadline:
            return


def _kill_until_done(
    request: Request, driver: Driver, driving: Future[None], workers: _Workers, kill_storage: Callable[[], None]
) -> Counter[str]:
    """Pace the kills by progress, so that their number does not depend on the machine's speed."""
    rng, kills = request.rng("kills"), Counter[str]()
    while True:
        for victim in rng.sample(["worker", "worker", "storage"], 3):
            due = driver.progress + rng.randint(*EVENTS_PER_KILL[request.scale]) // driver.KILL_RATE
            while driver.progress < due or not (
                active := [name for name, process in workers.processes.items() if process.pid in driver.pids]
            ):
                with suppress(TimeoutError):
                    driving.exception(POLL_SECS)
                    return kills
            if victim == "worker":
                workers.replace(rng.choice(active))
            else:
                kill_storage()
            kills[f"{victim} kills"] += 1


def _check_queue(queue: Queue) -> list[str]:
    with suppress(AssertionError):  # reported below
        wait_until(lambda: not (counts := queue.counts())[JobState.PENDING] + counts[JobState.LEASED])
    _purge(queue, state=JobState.DEAD, kinds=[*MAY_DIE])
    failures = [
        f"a job of kind {job.kind} is {state.name}: {job.payload!r}, {shown_error(job)}"
        for state in (JobState.PENDING, JobState.LEASED, JobState.DEAD)
        for job in queue.list(state=state)
        if not _is_replaced_wake_job(job)
    ]
    return [*failures, f"fsck found {found}"] if (found := queue.fsck().found) else failures


def _is_replaced_wake_job(job: JobRecord) -> bool:
    """Its worker was killed, and the workflow was retried meanwhile, which has enqueued a wake job with its duties."""
    return job.kind == WAKE_KIND and job.state is JobState.DEAD and job.replaced_by is not None


def _purge(queue: Queue, **filters: Any) -> None:
    after = None
    while jobs := queue.list(after=after, **filters):
        queue.purge((after := jobs[-1]).scope, [job.job_id for job in jobs])


def _check_purge(queue: Queue) -> list[str]:
    _purge(queue)
    return [f"a purge left the row {key!r}" for key, _ in queue.data(STEPS_FAMILY).scan(b"")]


METRICS = ("worker kills", "storage kills", "signals", "steps and tasks", "repeated before being stored", RECLAIMS)
SHARED = Harness(
    name="workflow-kills",
    description="Kills the owner and the workers of a shared queue that runs workflows",
    unit="workflows",
    ci=12,
    nightly=1000,
    run=partial(run, "shared", Driver),
    metrics=METRICS,
)
POSTGRES = Harness(
    name="pg-workflow-kills",
    description="Crashes PostgreSQL and kills the workers that run workflows on it",
    unit="workflows",
    ci=12,
    nightly=1000,
    run=partial(run, "postgres", Driver),
    metrics=METRICS,
)
OUTPUT_METRICS = ("worker kills", "storage kills", "items", "resets", RECLAIMS)
SHARED_OUTPUT = Harness(
    name="output-kills",
    description="Kills the owner and the workers of a shared queue while readers follow live output",
    unit="streams",
    ci=10,
    nightly=1000,
    run=partial(run, "shared", ReadingDriver),
    metrics=OUTPUT_METRICS,
)
POSTGRES_OUTPUT = Harness(
    name="pg-output-kills",
    description="Crashes PostgreSQL and kills its workers while readers follow live output",
    unit="streams",
    ci=10,
    nightly=1000,
    run=partial(run, "postgres", ReadingDriver),
    metrics=OUTPUT_METRICS,
)
