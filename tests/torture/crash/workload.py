"""A child process that runs random operations and prints each call and its result.

It extends tests/rocks/kill_worker.py with a step limit, repeated open-to-close sessions, and these output lines:

    <thread> err <operation> <error> <outcome>    a write raised StorageError
    told <fact>...                                a concurrent reader's answers; see observer.py
    failed <phase> <error>                        opening, reading or closing raised
    violation <message>                           the workload itself detected a bug
    done                                          all sessions have finished
"""

from __future__ import annotations

import os
import sys
import threading
from collections.abc import Callable
from contextlib import AbstractContextManager
from functools import partial
from random import Random
from typing import Any
from uuid import UUID

from telha_queue import JobState, Queue, QueueConfig
from telha_queue.errors import InvalidTransition, JobError, LeaseConflict, StorageError
from tests.rocks.kill_worker import SCOPES, Caller, emit, records_in
from tests.torture.crash.observer import Observer, run_deferred

PAYLOAD_BYTES = [int(size) for size in os.environ.get("TORTURE_PAYLOAD_BYTES", "20,60,600,5000").split(",")]
"""The sizes that single enqueues choose from."""


class Worker(Caller):
    """One workload thread. It reports storage errors and continues. Half of its calls defer their fsyncs."""

    def __init__(self, queue: Queue, name: str, seed: str, observer: Observer) -> None:
        super().__init__(queue, name, seed)
        self._observer = observer
        self._deferrals = Random(seed)
        self.acknowledged: dict[bytes, int] = {}
        """The number of events in the newest acknowledged record, by job id."""

    def run_and_report(self, operation: str, detail: str, function: Callable[[], Any]) -> Any:
        emit(self.name, "try", operation, detail)

        def observed() -> Any:
            try:
                return function()
            finally:
                self._observer.prompt()  # before a deferred fsync

        try:
            result = run_deferred(self.queue, observed) if self._deferrals.random() < 0.5 else observed()
        except (LeaseConflict, InvalidTransition):
            emit(self.name, "no", operation)
            return None
        except StorageError as error:
            emit(self.name, "err", operation, type(error).__name__, error.outcome, str(error).replace("\n", " "))
            return None
        jobs = records_in(result)
        emit(self.name, "ok", operation, *(f"{job.key.hex()} {job.value.hex()}" for job in jobs))
        self.acknowledged.update((job.job_id.bytes, len(job.events)) for job in jobs)
        return result

    def steps(self, count: int) -> None:
        """Run `count` random steps of one or a few calls each."""
        try:
            for _ in range(count):
                self.step()
        except StorageError as error:  # from a read; writes report their own errors
            emit("failed", "read", type(error).__name__)
        except BaseException as error:  # noqa: BLE001  # report every exception to the parent
            emit("violation", "untyped", repr(error).replace("\n", " "))

    def step(self) -> None:
        roll = self.random.random()
        self.count += 1
        kind = f"{self.seed}:{self.name}:{self.count}"
        payload = self.random.randbytes(self.random.choice(PAYLOAD_BYTES))
        scope = self.random.choice(SCOPES)
        if roll < 0.4:
            key = kind if self.random.random() < 0.5 else None
            priority = self.random.choice((0, 128, 255))
            expires_secs = self.random.choice((None, None, 0.01, 3600))
            self.call(
                "enqueue",
                scope,
                kind,
                payload,
                detail=kind,
                priority=priority,
                idempotency_key=key,
                expires_secs=expires_secs,
            )
        elif roll < 0.5:
            self.enqueue_batch(scope, kind)
        elif roll < 0.92:
            self.work_once()
        else:
            self.operate_once()

    def operate_once(self) -> None:
        self.call("reap_expired")
        for dead in self.queue.list(state=JobState.DEAD, limit=5):
            self.call("retry", dead.scope, dead.job_id)
        for job in self.queue.list(state=JobState.PENDING, limit=2):
            self.call("reschedule", job.scope, job.job_id, priority=self.random.choice((0, 128, 200)))
        for state in (JobState.PENDING, JobState.LEASED):
            for job in self.queue.list(state=state, limit=1):
                self.call("cancel", job.scope, job.job_id, "enough")

    def check_reads(self) -> None:
        """Even after write errors, a read must return the acknowledged data or raise StorageError."""
        for job_id, events in self.acknowledged.items():
            try:
                found = self.queue.find(UUID(bytes=job_id))
            except StorageError as error:
                emit("failed", "find", type(error).__name__)
                return
            if len(found.events) < events:
                emit("violation", "read", f"{job_id.hex()} has lost events")
        try:
            total = sum(self.queue.counts().values())
        except StorageError as error:
            emit("failed", "counts", type(error).__name__)
            return
        if total < len(self.acknowledged):
            emit("violation", "counts", total, "of", len(self.acknowledged))


def observing(queue: Queue, seed: str) -> AbstractContextManager[Observer]:
    return Observer(queue, seed, partial(emit, "told")).running()


def session(path: str, config: QueueConfig, seed: str, threads: int, steps: int) -> None:
    """Open the queue, run the workers, check their reads and close it."""
    emit("opening")
    queue = Queue.open(path, config)
    emit("open")
    with observing(queue, seed) as observer:
        workers = [Worker(queue, f"t{n}", f"{seed}.{n}", observer) for n in range(threads)]
        running = [threading.Thread(target=worker.steps, args=(steps,)) for worker in workers[1:]]
        for thread in running:
            thread.start()
        workers[0].steps(steps)
        for thread in running:
            thread.join()
    for worker in workers:
        worker.check_reads()
    emit("closing")
    queue.close()
    emit("closed")


def main(path: str, durability: str, memtable_bytes: str, seed: str, threads: str, steps: str, sessions: str) -> None:
    config = QueueConfig(
        durability=durability,
        memtable_bytes=int(memtable_bytes),
        group_sync_ms=2,
        backoff_base_secs=0,
        max_attempts=3,
    )
    for n in range(int(sessions)):
        try:
            session(path, config, f"{seed}.{n}", int(threads), int(steps))
        except JobError as error:
            emit("failed", "session", type(error).__name__)
        except BaseException as error:  # noqa: BLE001  # report every exception to the parent
            emit("violation", "untyped", repr(error).replace("\n", " "))
    emit("done")


if __name__ == "__main__":
    main(*sys.argv[1:])
