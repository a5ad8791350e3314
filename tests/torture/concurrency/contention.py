"""The `contention` harness: up to 32 threads operate on the same jobs while a reaper runs.

Each job must be completed exactly once, and its history must be linearizable.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import count
from typing import Any, NamedTuple

from telha_queue import JobRecord, JobState, Queue, QueueConfig
from telha_queue.testing import ManualClock
from tests.torture.concurrency.contention_workload import POLICY, Producer, Progress, Ticker, Worker
from tests.torture.concurrency.history import Entry, Observation, ReaperPass, Rejection, merge_histories, observe
from tests.torture.concurrency.linearizability import Checker
from tests.torture.concurrency.threads import frequent_thread_switches, run_concurrently
from tests.torture.harness import Harness, Request, Result

STEP_US = 20_000
ROUND_JOBS = {"ci": 5_000, "nightly": 20_000}
THREADS = {"ci": (8,), "nightly": (1, 2, 4, 8, 16, 32)}
HISTORIES_PER_ROUND = 2_000
"""How many histories per round are checked for linearizability. For the rest, only the final state is checked."""
CONFIG = QueueConfig(
    durability="os",
    memtable_bytes=256 * 1024,
    max_attempts=POLICY.max_attempts,
    backoff_base_secs=POLICY.base_us // 1_000_000,
    backoff_factor=POLICY.factor,
    backoff_cap_secs=POLICY.cap_us // 1_000_000,
    window_jobs=64,
)


class Round(NamedTuple):
    histories: dict[bytes, list[Entry]]
    """By job id. Each history ends with a read of the job's final state."""
    passes: list[ReaperPass]
    acknowledged: int
    failures: list[str]


def run(request: Request) -> Result:
    """Run rounds, cycling through the thread counts, until enough jobs are processed."""
    total, rounds = Counter[str](), 0
    failures: list[str] = []
    while total["jobs"] < request.cycles and not failures:
        threads = THREADS[request.scale][rounds % len(THREADS[request.scale])]
        jobs = min(ROUND_JOBS[request.scale], request.cycles - total["jobs"])
        outcome = run_round(request, rounds, threads, jobs)
        findings = check_histories(outcome)
        failures += [
            f"round {rounds} with {threads} threads: {text}" for text in [*outcome.failures, *findings.pop("failures")]
        ]
        total.update(findings)
        total.update(jobs=jobs, acknowledged=outcome.acknowledged, passes=len(outcome.passes))
        rounds += 1
    cycles, acknowledged = total.pop("jobs"), total.pop("acknowledged")
    return Result(cycles, acknowledged, counters=dict(total), failures=tuple(failures))


def run_round(request: Request, number: int, threads: int, jobs: int) -> Round:
    """Run one round with a producer, a reaper and workers. With `threads == 1` they take turns on one thread."""
    clock, logical_clock, progress = ManualClock(), count(), Progress(jobs)
    with Queue.open(request.folder / f"round{number}", CONFIG, clock) as queue:
        names = [f"w{n}" for n in range(max(threads - 1, 1))]
        workers = [Worker(queue, logical_clock, request.rng(number, name), name, progress) for name in names]
        producer, ticker = (
            Producer(queue, logical_clock, jobs),
            Ticker(queue, logical_clock, clock, STEP_US // threads, progress),
        )
        if threads == 1:
            failures = run_concurrently([lambda: run_single_threaded(producer, workers[0], ticker)])
        else:
            with frequent_thread_switches():
                failures = run_concurrently([producer.run, ticker.run, *[worker.run for worker in workers]])
        if failures:
            progress.done.set()
            return Round({}, [], 0, failures)
        recorders = [producer.recorder, ticker.recorder, *[worker.recorder for worker in workers]]
        histories, final_jobs = merge_histories(recorders), list(iter_jobs(queue))
        failures = check_final_state(
            queue, final_jobs, histories, jobs, sum(each.reaped for each in ticker.recorder.passes)
        )
    end = next(logical_clock)
    for job in final_jobs:
        histories.setdefault(job.key[42:], []).append(Entry(end, end, "get", "", 0, 0, observe(job)))
    return Round(histories, ticker.recorder.passes, sum(each.acknowledged for each in recorders), failures)


def check_histories(outcome: Round) -> dict[str, Any]:
    """Check the linearizability of the histories with the most rejected calls."""
    checker = Checker(POLICY, outcome.passes)
    contested = sorted(outcome.histories.values(), key=lambda history: -count_rejections(history))[:HISTORIES_PER_ROUND]
    failures = [failure for failure in map(checker.check, contested) if failure is not None]
    reaped = sum(each.reaped for each in outcome.passes)
    return {
        "histories": len(contested),
        "rejections": sum(map(count_rejections, contested)),
        "reaped": reaped,
        "failures": failures,
    }


def count_rejections(history: list[Entry]) -> int:
    return sum(isinstance(entry.result, Rejection) for entry in history)


def run_single_threaded(producer: Producer, worker: Worker, ticker: Ticker) -> None:
    producer.run()
    while not worker.progress.done.is_set():
        worker.step()
        ticker.step()


def check_final_state(
    queue: Queue, final_jobs: list[JobRecord], histories: dict[bytes, list[Entry]], jobs: int, reaped_count: int
) -> list[str]:
    """Check that exactly the enqueued jobs exist, each was completed once, and the reaper's counts are exact."""
    failures = []
    counts = queue.counts()
    if counts != {state: jobs if state == JobState.COMPLETED else 0 for state in JobState}:
        failures.append(f"expected {jobs} completed jobs, got {counts}")
    if {job.key[42:] for job in final_jobs} != histories.keys():
        failures.append("the stored jobs differ from the enqueued jobs")
    for history in histories.values():
        completions = [
            entry
            for entry in history
            if entry.operation.startswith("complete") and isinstance(entry.result, Observation)
        ]
        if len(completions) != 1:
            failures.append(f"completed {len(completions)} times: {[entry.describe() for entry in completions]}")
    by_reaper = sum(
        event.transition == "reaped" or (event.transition == "dead" and "expired" in (event.detail or ""))
        for job in final_jobs
        for event in job.events
    )
    if by_reaper != reaped_count:
        failures.append(f"the reaper reported {reaped_count} reaped leases, but the event trails show {by_reaper}")
    return failures


def iter_jobs(queue: Queue) -> Iterator[JobRecord]:
    page = queue.list(limit=1000)
    while page:
        yield from page
        page = queue.list(limit=1000, after=page[-1])


HARNESS = Harness(
    name="contention",
    description="Checks linearizability with up to 32 threads",
    unit="jobs",
    ci=5_000,
    nightly=1_200_000,
    run=run,
)
