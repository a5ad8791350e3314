"""Time to first lease and memory use of a store with ten million pending jobs.

Each store is opened in a new subprocess running this module, because earlier allocations would inflate the RSS.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from bench.load import SCOPE, WORKER, Measurement, Options, fill, format_secs, memory_bytes
from telha_queue import Queue, QueueConfig

LEASES = 1000
PAYLOAD = b"x" * 150


def run(options: Options) -> list[Measurement]:
    """Measure startup time and memory. These bounds are absolute values, not ratios."""
    n = options.size(10_000_000, 1_000_000)
    with tempfile.TemporaryDirectory(dir=options.folder) as folder:
        full, small = Path(folder) / "full", Path(folder) / "fresh"
        for path, jobs in ((full, n), (small, LEASES + 1)):
            _run_subprocess("fill", path, jobs)
        opened = [_run_subprocess("open", full) for _ in range(3)]
        base = _run_subprocess("open", small)
    median = sorted(opened, key=lambda sample: sample["first_lease_secs"])[1]
    growth_mib = [(sample["rss_bytes"] - base["rss_bytes"]) / 2**20 for sample in opened]
    detail = f"open {format_secs(median['open_secs'])}; CPU time {format_secs(median['cpu_secs'])}; median of 3"
    return [
        Measurement(
            f"{n:,} pending jobs: open to first lease", median["first_lease_secs"], 1.0, unit="s", detail=detail
        ),
        Measurement(
            f"{n:,} pending jobs: memory above a fresh store",
            max(growth_mib),
            300,
            unit="MiB",
            detail=f"after {LEASES:,} leases; a fresh store uses {base['rss_bytes'] / 2**20:,.0f} MiB",
        ),
    ]


def _run_subprocess(*arguments: object) -> dict[str, float]:
    command = [sys.executable, "-m", "bench.backlog", *map(str, arguments)]
    result: dict[str, float] = json.loads(subprocess.run(command, text=True, stdout=subprocess.PIPE, check=True).stdout)
    return result


def _fill(path: str, n: int) -> dict[str, float]:
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        fill(queue, n, payload=PAYLOAD)
    return {}


def _open(path: str) -> dict[str, float]:
    started, cpu = time.perf_counter(), time.process_time()
    with Queue.open(path, QueueConfig(durability="os")) as queue:
        opened = time.perf_counter()
        queue.lease_next(SCOPE, worker_id=WORKER)
        leased, cpu_secs = time.perf_counter(), time.process_time() - cpu
        for _ in range(LEASES):
            assert queue.lease_next(SCOPE, worker_id=WORKER) is not None
        return {
            "open_secs": opened - started,
            "first_lease_secs": leased - started,
            "cpu_secs": cpu_secs,
            "rss_bytes": memory_bytes("VmRSS"),
        }


if __name__ == "__main__":
    action, path, *rest = sys.argv[1:]
    print(json.dumps(_fill(path, int(rest[0])) if action == "fill" else _open(path)))
