"""The `soak` harness: days of simulated time, with a reaper pass every 30 seconds.

Workers crash on 5% of the leases and stall on another 5%. The final counts must be exact. Memory and CPU time per lease
(relative to fixed work) are compared with earlier in the run, and disk usage with the live data. A child process
isolates the memory use.
"""

from __future__ import annotations

import ctypes
import sys
import time
from array import array
from collections import Counter, deque
from pathlib import Path
from random import Random
from statistics import median
from typing import Any

from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import LeaseConflict
from telha_queue.testing import ManualClock
from tests.torture import programs
from tests.torture.harness import Harness, Request, Result

TIMEOUT_SECS = 1800
TICK_SECS = 30
DAYS = {"ci": 1, "nightly": 10}
TTL_SECS = 300
PHASES = 10
MEMORY_SAMPLES = 200
"""Memory use rises and falls with the memtables, so it is sampled often and medians are compared."""
ACME = Scope.named("acme")
MEMTABLE_BYTES = {"ci": 1024 * 1024, "nightly": 16 * 1024 * 1024}
"""Small memtables produce many SST files, and each open file costs about 10 KiB."""
CONFIG = QueueConfig(durability="os", block_cache_bytes=4 * 1024 * 1024, backoff_base_secs=60)
MEMORY_SLACK_KIB = 2048
LIMITS = {
    "late/warm memory (permille)": 1050,
    "late/early lease time (permille)": 2000,
    "disk/live bytes (permille)": 3000,
}


class Soak:
    """One simulation and its measurements."""

    def __init__(self, folder: Path, jobs: int, ticks: int, seed: int, memtable_bytes: int) -> None:
        self.folder = folder
        self.clock = ManualClock()
        self.config = CONFIG.replace(memtable_bytes=memtable_bytes)
        self.queue = Queue.open(folder, self.config, self.clock)
        self.jobs, self.ticks = jobs, ticks
        self.rng = Random(seed)
        self.stalled: deque[tuple[int, JobRecord]] = deque()
        self.counters = Counter[str]()
        self.lease_ns: list[int] = []
        self.relative_times = array("f")  # compact, because it counts toward the measured memory
        self.phases: list[dict[str, float]] = []
        self.memory: list[int] = []

    def run(self) -> None:
        """Run all ticks, then continue until the queue is drained."""
        for tick in range(self.ticks):
            due = self.jobs * (tick + 1) // self.ticks - self.counters["enqueued"]
            self._tick(tick, due)
            if (tick + 1) % (self.ticks // MEMORY_SAMPLES) == 0:
                self.memory.append(anonymous_rss_kib())
            if (tick + 1) % (self.ticks // PHASES) == 0:
                self._measure()
        for tick in range(self.ticks, self.ticks + 10_000):
            counts = self.queue.counts()
            if not counts[JobState.PENDING] and not counts[JobState.LEASED]:
                return
            for _ in range(100):
                self._tick(tick, 0)

    def _tick(self, tick: int, due: int) -> None:
        self.clock.advance(secs=TICK_SECS)
        report = self.queue.reap_expired()
        self.counters["reaped"] += report.reclaimed
        self.counters["dead"] += report.dead
        for start in range(0, due, 1000):
            specs = [JobSpec(f"kind:{n % 5}", b"p" * self.rng.randrange(200)) for n in range(min(1000, due - start))]
            self.counters["enqueued"] += len(self.queue.enqueue_many(ACME, specs))
        while (job := self._lease()) is not None:
            self._work(tick, job)
        while self.stalled and self.stalled[0][0] <= tick:
            self._complete_late(self.stalled.popleft()[1])

    def _lease(self) -> JobRecord | None:
        start_ns = time.thread_time_ns()
        job = self.queue.lease_next(ACME, worker_id="w", lease_ttl_secs=TTL_SECS)
        self.lease_ns.append(time.thread_time_ns() - start_ns)
        self.relative_times.append(self.lease_ns[-1] / time_reference_work())
        return job

    def _work(self, tick: int, job: JobRecord) -> None:
        roll = self.rng.random()
        if roll < 0.05:
            self.counters["crashed"] += 1
        elif roll < 0.10:
            self.counters["stalled"] += 1
            self.stalled.append((tick + 2 * TTL_SECS // TICK_SECS, job))
        elif roll < 0.12:
            self.counters["dead"] += self.queue.fail(job, "error").state == JobState.DEAD
        else:
            self.queue.complete(job)
            self.counters["completed"] += 1

    def _complete_late(self, job: JobRecord) -> None:
        """Complete after the lease deadline, which may succeed only if the job has not been leased again."""
        before = self.queue.get(ACME, job.job_id)
        try:
            done = self.queue.complete(job, late=self.rng.choice(("refuse", "accept_if_unclaimed")))
        except LeaseConflict:
            self.counters["rejected"] += 1
            return
        self.counters["completed"] += 1
        self.counters["dead"] -= before.state == JobState.DEAD
        assert (before.lease_generation, before.reaped_worker_id) == (done.lease_generation, "w"), "stale lease won"

    def _measure(self) -> None:
        ordered = sorted(self.lease_ns)
        relative = median(self.relative_times)
        self.phases.append({"lease": median(ordered), "p99": ordered[len(ordered) * 99 // 100], "relative": relative})
        self.lease_ns = []
        self.relative_times = array("f")

    def result(self) -> Result:
        """Close the queue and compare the measurements with their limits."""
        counts = self.queue.counts()
        live = sum(len(job.key) + len(job.value) for job in iter_jobs(self.queue))
        self.queue.close()
        Queue.open(self.folder, self.config, self.clock).close()  # flushes the WAL to SST files
        on_disk = sum(file.stat().st_size for file in self.folder.iterdir())
        last = self.phases[-1]
        warm, late = (
            round(median(self.memory[MEMORY_SAMPLES * at // 10 : MEMORY_SAMPLES * (at + 3) // 10])) for at in (3, 7)
        )
        late_less_slack = late - MEMORY_SLACK_KIB
        metrics = {
            "late/warm memory (permille)": round(1000 * max(late_less_slack, 0) / warm),
            "late/early lease time (permille)": round(1000 * last["relative"] / self.phases[1]["relative"]),
            "disk/live bytes (permille)": round(1000 * on_disk / live),
        }
        failures = [
            f"{name} is {value}, limit {LIMITS[name]}" for name, value in metrics.items() if value > LIMITS[name]
        ]
        expected = dict.fromkeys(JobState, 0)
        expected |= {JobState.COMPLETED: self.counters["completed"], JobState.DEAD: self.counters["dead"]}
        if counts != expected or sum(counts.values()) != self.jobs:
            failures.append(f"the counts of {self.jobs} jobs are {counts}, expected {expected}")
        latencies = {"median lease (ns)": int(last["lease"]), "p99 lease (ns)": int(last["p99"])}
        memory = {"late memory (KiB)": late, "warm memory (KiB)": warm}
        counters = {**self.counters, **metrics, **latencies, **memory}
        done = counters.pop("enqueued")
        return Result(done, counters["completed"] + counters["reaped"], counters=counters, failures=tuple(failures))


def time_reference_work() -> int:
    """Return the CPU time of a fixed computation, in nanoseconds.

    The speed of a shared core varies by more than the limit on lease time, so each lease is measured in this unit.
    """
    start_ns = time.thread_time_ns()
    repr(CONFIG)  # takes about as long as a lease, and does not depend on the queue
    return max(1, time.thread_time_ns() - start_ns)  # The clock of a virtual machine can stand still.


def anonymous_rss_kib() -> int:
    """Return this process's anonymous resident memory, after the allocator has released freed pages."""
    ctypes.CDLL(None).malloc_trim(0)
    status = dict(line.split(":", 1) for line in Path("/proc/self/status").read_text().splitlines())
    return int(status["RssAnon"].split()[0])


def iter_jobs(queue: Queue) -> Any:
    page = queue.list(limit=1000)
    while page:
        yield from page
        page = queue.list(limit=1000, after=page[-1])


def run(request: Request) -> Result:
    ticks = DAYS[request.scale] * 24 * 3600 // TICK_SECS
    args = [request.folder / "queue", request.cycles, ticks, request.seed, MEMTABLE_BYTES[request.scale]]
    return programs.run_module("tests.torture.load.soak", args, TIMEOUT_SECS)


HARNESS = Harness(
    name="soak",
    description="Simulates ten days with failing workers",
    unit="jobs",
    ci=20_000,
    nightly=1_000_000,
    metrics=("median lease (ns)", "p99 lease (ns)", "warm memory (KiB)", "late memory (KiB)"),
    run=run,
)

if __name__ == "__main__":
    soak = Soak(Path(sys.argv[1]), *map(int, sys.argv[2:]))
    soak.run()
    programs.print_result(soak.result())
