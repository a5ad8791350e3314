"""Check that a worker's memory stays level over five million jobs.

One process enqueues and runs them in 100 steps, with a default Worker: 90% JSON, 5% JSON async and 5% `TYPED` with
results. Its resident memory is sampled after each step, and the peak of the last ten samples is compared with that of
the second ten. The queue is shared, so RocksDB's caches are not counted; bench/sustained.py covers those.
"""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from bench.load import FILL_BATCH, SCOPE, Measurement, Options, memory_bytes, open_shared
from bench.peers.protocol import expect
from bench.peers.rounds import scratch_directory
from bench.report import ROOT
from bench.tasks import DOCUMENT
from bench.tasks.overhead import CASES, DRAIN_SECS
from bench.workloads import check_counts
from telha_queue.worker import Worker

SHARES = {"JSON": 18, "JSON async": 1, "TYPED with results": 1}
STEPS = 100
LEVEL = 1.1


def run(options: Options) -> list[Measurement]:
    """Run the worker in a new process, because memory that earlier benchmarks freed would hide a leak."""
    jobs = options.size(5_000_000, 2000)
    with scratch_directory(options.folder) as directory:
        command = [sys.executable, "-m", __name__, str(directory / "queue"), str(jobs)]
        return [summarize(jobs, json.loads(subprocess.check_output(command, cwd=ROOT)))]


def summarize(jobs: int, samples_bytes: list[int]) -> Measurement:
    """Compare the peak of the last tenth with that of the second. The first tenth is the warm-up."""
    tenth = len(samples_bytes) // 10
    late, early = max(samples_bytes[-tenth:]), max(samples_bytes[tenth : 2 * tenth])
    detail = f"{late / 1e6:.1f} vs {early / 1e6:.1f} MB"
    return Measurement(f"worker memory over {jobs:,} jobs, late vs early peak", late / early, LEVEL, detail=detail)


def _sample(path: Path, jobs: int) -> list[int]:
    """Return the resident memory after each step. The queue is shared, so RocksDB's caches are in another process."""
    tasks = {CASES[name]: share for name, share in SHARES.items()}
    mix = [each.spec(0, DOCUMENT) for each, share in tasks.items() for _ in range(share)]
    step = mix * (jobs // STEPS // len(mix))
    samples = []
    with open_shared(path, "os") as queue:
        with Worker(queue, tasks=list(tasks)) as worker:
            for _ in range(STEPS):
                for first in range(0, len(step), FILL_BATCH):
                    queue.enqueue_many(SCOPE, step[first : first + FILL_BATCH])
                expect(worker.wait_idle(DRAIN_SECS), f"the worker did not finish in {DRAIN_SECS} s")
                samples.append(memory_bytes("VmRSS"))
        check_counts(queue, completed=jobs)
    return samples


if __name__ == "__main__":
    print(json.dumps(_sample(Path(sys.argv[1]), int(sys.argv[2]))))
