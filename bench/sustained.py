"""Full load with retention on: the longest call, and whether throughput, stored jobs, disk and memory stay level."""

from __future__ import annotations

import contextlib
import json
import random
import subprocess
import sys
import tempfile
import time
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from statistics import fmean

from bench.load import BATCH, KIND, SCOPE, WORKER, Measurement, Options, latency, memory_bytes
from telha_queue import JobSpec, Queue, QueueConfig

PURGE_AFTER_SECS = 10
CONFIG = QueueConfig(durability="os", purge_after_secs=PURGE_AFTER_SECS)
PAYLOAD_BYTES = 200
PERIODS = 10
SAMPLE_SECS = 1
PURGE_WINDOW_SECS = 15
LEVEL = 1.2
"""Growth that still counts as level, because purging and compaction come in bursts. Linear growth gives 2.5."""


@dataclass
class Period:
    """Throughput and peak sizes in a tenth of the run."""

    jobs_per_sec: float = 0
    stored_jobs: int = 0
    disk_bytes: int = 0


@dataclass
class Timings:
    """Durations and progress over the whole run."""

    calls: Counter[float] = field(default_factory=Counter)  # a list would add to the memory being measured
    longest_cycle_secs: float = 0
    jobs_by_second: Counter[int] = field(default_factory=Counter)
    started: float = field(default_factory=time.perf_counter)


def run(options: Options) -> list[Measurement]:
    """Run the load in a subprocess, because earlier allocations would inflate the RSS."""
    with tempfile.TemporaryDirectory(dir=options.folder) as folder:
        command = [sys.executable, "-m", "bench.sustained", f"{folder}/queue", str(options.sustained_secs)]
        return [Measurement(*fields) for fields in json.loads(subprocess.check_output(command))]


def summarize(secs: int, periods: list[Period], timings: Timings, peak_rss_bytes: int) -> list[Measurement]:
    """Compare the end of the run with its start, leaving out the first period, in which the store fills."""
    label = f"{secs} s at full load"

    def growth(name: str, peaks: list[float], unit: str) -> Measurement:
        late, early = max(peaks[-3:]), max(peaks[1:4])
        detail = f"{late:,.0f} vs {early:,.0f} {unit}"
        return Measurement(f"{label}: {name}, late vs early peak", late / early, LEVEL, detail=detail)

    last, second = periods[-1].jobs_per_sec, periods[1].jobs_per_sec
    rates = f"{last:,.0f} vs {second:,.0f} jobs/s"
    return [
        Measurement(f"{label}: longest call", max(timings.calls), unit="s"),
        Measurement(f"{label}: longest cycle of three calls", timings.longest_cycle_secs, unit="s"),
        latency(f"{label}: call latency", timings.calls),
        *_while_purging(label, [timings.jobs_by_second[second] for second in range(secs)]),
        Measurement(f"{label}: throughput, last vs second tenth", last / second, detail=rates),
        growth("stored jobs", [period.stored_jobs for period in periods], "jobs"),
        growth("disk", [period.disk_bytes / 1e6 for period in periods], "MB"),
        Measurement(f"{label}: peak memory", peak_rss_bytes / 1e6, 400, unit="MB"),
    ]


def _while_purging(label: str, rates: list[int]) -> list[Measurement]:
    """Compare the slowest window with the time before the first job is due. A short run has no such window."""
    starts = range(PURGE_AFTER_SECS, len(rates) - PURGE_WINDOW_SECS + 1, PURGE_WINDOW_SECS)
    if not starts:
        return []
    before = fmean(rates[:PURGE_AFTER_SECS])
    slowest = min(fmean(rates[start : start + PURGE_WINDOW_SECS]) for start in starts)
    name = f"{label}: throughput, slowest {PURGE_WINDOW_SECS} s of purging vs before"
    return [Measurement(name, slowest / before, detail=f"{slowest:,.0f} vs {before:,.0f} jobs/s")]


def _measure(path: Path, secs: int) -> list[Measurement]:
    periods = []
    with Queue.open(path, CONFIG) as queue:
        queue.start_reaper()
        timings = Timings()
        for i in range(PERIODS):
            period = _run_period(queue, path, secs / PERIODS, timings, random.Random(i))
            periods.append(period)
            sizes = f"up to {period.stored_jobs:,} jobs and {period.disk_bytes / 1e6:,.0f} MB stored"
            print(f"    {i + 1}/{PERIODS}: {period.jobs_per_sec:,.0f} jobs/s, {sizes}", file=sys.stderr)
    return summarize(secs, periods, timings, memory_bytes("VmHWM"))


def _run_period(queue: Queue, path: Path, secs: float, timings: Timings, rng: random.Random) -> Period:
    def timed(call, *arguments, **keywords):
        before = time.perf_counter()
        result = call(*arguments, **keywords)
        timings.calls[round(time.perf_counter() - before, 6)] += 1
        return result

    period, jobs = Period(), 0
    started = now = next_sample = time.perf_counter()
    while now < started + secs:
        cycle_started = time.perf_counter()
        timed(queue.enqueue_many, SCOPE, [JobSpec(KIND, rng.randbytes(PAYLOAD_BYTES))] * BATCH)
        completed = len(timed(queue.complete_many, timed(queue.lease_many, SCOPE, BATCH, worker_id=WORKER)))
        now = time.perf_counter()
        jobs += completed
        timings.jobs_by_second[int(now - timings.started)] += completed
        timings.longest_cycle_secs = max(timings.longest_cycle_secs, now - cycle_started)
        if now >= next_sample:
            period.stored_jobs = max(period.stored_jobs, sum(timed(queue.counts).values()))
            period.disk_bytes = max(period.disk_bytes, _disk_bytes(path))
            next_sample = now + SAMPLE_SECS
    period.jobs_per_sec = jobs / (now - started)
    return period


def _disk_bytes(path: Path) -> int:
    total = 0
    for file in path.rglob("*"):
        with contextlib.suppress(FileNotFoundError):  # deleted by a flush or compaction
            total += file.stat().st_size
    return total


if __name__ == "__main__":
    print(json.dumps(_measure(Path(sys.argv[1]), int(sys.argv[2]))))
