"""A reader that runs beside a workload and reports what it is told, to be checked after recovery.

Each answer is reduced to *facts*: words that stay true however a job proceeds, as long as no job is purged and no
completed job is retried.

    <job id>:event:<index>:<transition>:<time>    from a listing or a read
    <job id>:generation:<number>                  from a LeaseConflict: the job was leased at least that often
    <job id>:completed                            from a LeaseConflict
    count:<number>                                the queue has at least that many jobs
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from random import Random

from telha_queue import JobRecord, JobState, Lease, Queue
from telha_queue.errors import LeaseConflict, StorageError
from telha_queue.search import JobFilter

RECENT_JOBS = 6
STALE_GENERATION = 2**40


def run_deferred(queue: Queue, function: Callable[[], object]):
    """Make a call as the event loop of a shared queue's owner does: its result counts only after the fsync."""
    queue._engine.defer_sync()
    try:
        return function()
    finally:
        queue._engine.sync_deferred()


def true_facts(jobs: Collection[JobRecord]) -> set[str]:
    """Return every fact that holds for a queue with these jobs."""
    facts = {f"count:{number}" for number in range(len(jobs) + 1)}
    for job in jobs:
        facts.update(_event_facts(job))
        for generation in range(job.lease_generation + 1):
            facts.update(_conflict_facts(job, generation, job.state))
    return facts


def retractions(told: Collection[str], jobs: Collection[JobRecord]) -> list[str]:
    """Return a violation for each fact that the recovered jobs contradict."""
    return [f"retracted: a reader was told {fact}" for fact in sorted(set(told) - true_facts(jobs))]


class Observer:
    """Reads once in its own thread for each `prompt`, and passes the facts that are new to `report`."""

    def __init__(self, queue: Queue, seed: str, report: Callable[..., object], *, may_defer: bool = True) -> None:
        self._queue, self._report, self._may_defer = queue, report, may_defer
        self._random = Random(seed)
        self._prompts = threading.Semaphore(0)
        self._is_stopping = False
        self._recent: list[JobRecord] = []
        self._reported: set[str] = set()

    @contextmanager
    def running(self) -> Iterator[Observer]:
        thread = threading.Thread(target=self._run)
        thread.start()
        try:
            yield self
        finally:
            self._is_stopping = True
            self.prompt()
            thread.join()

    def prompt(self) -> None:
        self._prompts.release()

    def _run(self) -> None:
        while not self._is_stopping:
            self._prompts.acquire()
            self._observe(self._random.choice((self._list, self._count, self._get, self._conflict)))
        for read in (self._list, self._count, self._get, self._conflict):
            self._observe(read)

    def _observe(self, read: Callable[[], list[str]]) -> None:
        defers = self._may_defer and self._random.random() < 0.5
        try:
            facts = run_deferred(self._queue, read) if defers else read()
        except StorageError:
            self._recent = []  # they may come from the answer that was refused
            return
        except Exception as error:  # noqa: BLE001  # no queue satisfies this fact, so the parent reports it
            facts = [f"error:{type(error).__name__}:{'_'.join(str(error).split())}"]
        if new := set(facts) - self._reported:
            self._reported |= new
            self._report(*new)

    def _list(self) -> list[str]:
        jobs = self._queue.search(JobFilter(), limit=RECENT_JOBS).jobs
        return [fact for job in jobs for fact in _event_facts(job)]

    def _count(self) -> list[str]:
        return [f"count:{sum(self._queue.counts().values())}"]

    def _get(self) -> list[str]:
        return [fact for job in self._active_jobs() for fact in _event_facts(self._queue.find(job.job_id))]

    def _conflict(self) -> list[str]:
        facts = []
        for job in self._active_jobs():
            try:
                self._queue.extend(Lease(job.scope, job.job_id, "observer", STALE_GENERATION))
            except LeaseConflict as conflict:
                facts += _conflict_facts(job, conflict.held, conflict.state)
        return facts

    def _active_jobs(self) -> list[JobRecord]:
        """Return the jobs that were leased at the previous call, which are the likeliest to be changing."""
        previous, self._recent = self._recent, self._queue.list(state=JobState.LEASED, limit=RECENT_JOBS)
        return previous


def _event_facts(job: JobRecord) -> list[str]:
    return [f"{job.job_id}:event:{index}:{event.transition}:{event.at}" for index, event in enumerate(job.events)]


def _conflict_facts(job: JobRecord, generation: int, state: JobState) -> list[str]:
    facts = [f"{job.job_id}:generation:{generation}"]
    return [*facts, f"{job.job_id}:completed"] if state == JobState.COMPLETED else facts
