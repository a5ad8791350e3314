"""Checks, during another harness's faults, that dead workers' leases end early and live workers' leases never do.

Three `Worker` processes with one worker id hold leases of a day, which fill a running limit. Each round suspends one
and replaces another. The replacement must get the victim's jobs, and every other lease must be unchanged.

The harnesses account for every job of their queue, so these workers have a second one that suffers the same faults: a
schema of the same database, or a directory whose owner is killed along with the first.
"""

from __future__ import annotations

import os
import select
import signal
import sys
import traceback
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from random import Random
from threading import Event
from uuid import UUID

from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.worker.leasing.lock_file import DIRECTORY_VARIABLE
from telha_queue.worker.leasing.reclaimer import INTERVAL_SECS
from tests.torture import children
from tests.torture.harness import Result
from tests.torture.lease_holder import KIND, SLOTS, open_queue

WORKERS = 3
QUEUE_NAME = "leases"
RECLAIMS = "early reclaims"


class Verdict:
    """The findings of `check_live_leases`, which are complete when its block has ended."""

    def __init__(self) -> None:
        self.reclaims = 0
        self.failures: list[str] = []

    def added_to(self, result: Result) -> Result:
        counters = {**result.counters, RECLAIMS: self.reclaims}
        return result._replace(counters=counters, failures=(*result.failures, *self.failures))


@contextmanager
def check_live_leases(location: object, folder: Path, rng: Random) -> Iterator[Verdict]:
    """Run rounds, at least one, until the block ends. `location` is the Path or URL of the harness's queue."""
    own = str(folder.absolute() / QUEUE_NAME) if isinstance(location, Path) else f"{location}&schema={QUEUE_NAME}"
    verdict, stopping = Verdict(), Event()
    # A worker ends with the thread that started it, so the pool must outlive the last check.
    with open_queue(own) as queue, ThreadPoolExecutor(1) as pool, ExitStack() as stack:
        queue.set_limit("slots", running=WORKERS * SLOTS)
        # Repeated crashes make these jobs suspects. With an expiry, they do not wait for each other.
        job = JobSpec(KIND, expires_at=queue.now_us() + 365 * 86_400 * 1_000_000)
        queue.enqueue_many(Scope.SYSTEM, [job] * WORKERS * SLOTS, atomic=True)
        holders = [stack.enter_context(_Holder(own, folder / f"holder-{n}.errors")) for n in range(WORKERS)]
        for holder in holders:
            holder.read_leases()
        rounds = pool.submit(_run_rounds, queue, holders, rng, stopping)
        try:
            yield verdict
        finally:
            stopping.set()
            if error := rounds.exception():
                verdict.failures.append("".join(traceback.format_exception(error)))
            else:
                verdict.reclaims = rounds.result()


class _Holder(ExitStack):
    """A worker process, and the generation of each lease that it has reported."""

    def __init__(self, location: str, errors: Path) -> None:
        super().__init__()
        self._location, self._errors = location, errors
        self.leases: dict[UUID, int] = {}
        self.restart()

    def restart(self) -> None:
        self.close()
        path = os.pathsep.join([str(children.ROOT), *sys.path])
        environment = {"PYTHONPATH": path, DIRECTORY_VARIABLE: str(self._errors.parent)}
        self.process = self.enter_context(children.start("lease_holder", [self._location], self._errors, environment))

    def read_leases(self) -> None:
        output, poll = "", select.poll()
        poll.register(self.process.stdout, select.POLLIN)
        while output.count("\n") < SLOTS:
            data = poll.poll(children.TIMEOUT_SECS * 1000) and os.read(self.process.stdout.fileno(), 4096)
            assert data, f"a new worker got no job: {self._errors.read_text()[-2000:]}"
            output += data.decode()
        self.leases = {UUID(job_id): int(generation) for job_id, generation in map(str.split, output.splitlines())}


def _run_rounds(queue: Queue, holders: list[_Holder], rng: Random, stopping: Event) -> int:
    """Return the number of reclaimed leases, or raise AssertionError."""
    reclaims = 0
    while True:
        suspended, victim = rng.sample(holders, 2)
        suspended.process.send_signal(signal.SIGSTOP)
        victim.restart()
        victim.read_leases()
        reclaims += SLOTS
        is_last = stopping.wait(2 * INTERVAL_SECS)  # meanwhile, the others look for dead workers again
        suspended.process.send_signal(signal.SIGCONT)
        jobs = {job.job_id: job for job in queue.list()}
        for holder in holders:
            for job_id, generation in holder.leases.items():
                job = jobs[job_id]
                is_held = (job.state, job.lease_generation) == (JobState.LEASED, generation)
                assert is_held, f"a live worker's lease ended early: {job.events[-5:]}"
        attempts = sum(job.attempts for job in jobs.values())
        assert attempts == reclaims, f"{reclaims} leases of dead workers used {attempts} attempts"
        if is_last:
            return reclaims
