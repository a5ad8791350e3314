"""`task.enqueue` and a default Worker, relative to minimal loops that only use JSON and call the queue.

`task.enqueue` adds 10,000 jobs to an exclusive queue, and the worker drains them; its time includes starting and
stopping. A result is the median ratio of 5 rounds, in which each phase follows its minimal loop.

The loops are the same for all three tasks. One encodes the arguments and calls `Queue.enqueue`. The other leases 16
jobs, decodes each, calls the function in a new `contextvars` context, and completes the batch. They do not validate
arguments, store results, renew leases or enforce timeouts, so they are an upper bound.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextvars import Context
from functools import partial

from bench.load import SCOPE, WORKER, Measurement, Options, PairedTimings, temporary_queue, time_call
from bench.peers.protocol import expect
from bench.tasks import DOCUMENT
from bench.workloads import check_counts
from telha_queue import Queue
from telha_queue.worker import JSON, TYPED, Job, Task, Worker, task

SLOTS = 16
"""A worker's default concurrency, and so the most jobs that it leases in one call."""
DRAIN_SECS = 120


def echo(job: Job, number: int, document: str) -> int:
    return number


async def async_echo(job: Job, number: int, document: str) -> int:
    return number


CASES = {
    "JSON": task("plain", codec=JSON)(echo),
    "JSON async": task("async", codec=JSON)(async_echo),
    "TYPED with results": task("typed", codec=TYPED, keeps_result=True)(echo),
}


def run(options: Options) -> Iterator[Measurement]:
    jobs = options.size(10_000, 200)
    for name, subject in CASES.items():
        timings = PairedTimings([], []), PairedTimings([], [])
        for _ in range(options.size(5, 1)):
            with temporary_queue(options) as base, temporary_queue(options) as queue:
                minimal = partial(_enqueue_loop, base, subject.kind, jobs), partial(_work_loop, base, subject.kind)
                full = partial(_enqueue_tasks, queue, subject, jobs), partial(_run_worker, queue, subject)
                for pair, minimal_phase, full_phase in zip(timings, minimal, full, strict=True):
                    pair.base.append(time_call(minimal_phase))
                    pair.subject.append(time_call(full_phase))
                check_counts(base, completed=jobs)
                check_counts(queue, completed=jobs)
        for phase, pair in zip(("task.enqueue", "Worker"), timings, strict=True):
            yield pair.throughput(f"{phase}, {name}", jobs, "of minimal loop")


def _enqueue_loop(queue: Queue, kind: str, jobs: int) -> None:
    encoder = json.JSONEncoder(separators=(",", ":"))
    for number in range(jobs):
        queue.enqueue(SCOPE, kind, encoder.encode({"number": number, "document": DOCUMENT}).encode())


def _work_loop(queue: Queue, kind: str) -> None:
    for batch in iter(partial(queue.lease_many, SCOPE, SLOTS, kind, worker_id=WORKER), []):
        for record in batch:
            Context().run(echo, record, **json.loads(record.payload))
        queue.complete_many(batch)


def _enqueue_tasks(queue: Queue, subject: Task, jobs: int) -> None:
    for number in range(jobs):
        subject.enqueue(queue, SCOPE, number, DOCUMENT)


def _run_worker(queue: Queue, subject: Task) -> None:
    with Worker(queue, tasks=[subject]) as worker:
        expect(worker.wait_idle(DRAIN_SECS), f"the worker did not finish in {DRAIN_SECS} s")
