"""The costs of shared mode's background owner: its start-up time, and its memory with idle clients."""

from __future__ import annotations

import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from multiprocessing.connection import Connection
from pathlib import Path

from bench.peers.adapters.telha import KIND, SCOPE
from bench.peers.adapters.telha_processes import background_owner
from bench.peers.processes.throughput import REPLY_SECS, children, gather
from bench.peers.protocol import expect, worker_name
from telha_queue import JobSpec, Queue

IDLE_CLIENTS = 500
IDLE_PROCESSES = 10
IDLE_SECS = 2
COLD_START = """
import sys, time
started = time.perf_counter()
from telha_queue import Queue, Scope
with Queue.open(sys.argv[1], shared=True) as queue:
    queue.enqueue(Scope.named("peers"), "job")
    print(time.perf_counter() - started)
"""


def cold_start_ms(directory: Path) -> float:
    """Time a new process from its import of the package to its first enqueue, with no queue and no owner yet."""
    path = directory / "queue"
    secs = float(subprocess.check_output([sys.executable, "-c", COLD_START, path], timeout=REPLY_SECS))
    with background_owner(path):
        return secs * 1000


def idle_memory_mb(directory: Path) -> float:
    """Return the owner's peak resident memory while each client, with its own `Queue`, waits for a job."""
    path = directory / "queue"
    with background_owner(path) as pid, children(IDLE_PROCESSES, partial(_wait_for_jobs, path)) as pipes:
        gather(pipes)
        time.sleep(IDLE_SECS)  # noqa: TID251  idle time is what is measured
        (peak_kib,) = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
        with Queue.open(path, shared=True) as queue:
            queue.enqueue_many(SCOPE, [JobSpec(KIND)] * IDLE_CLIENTS)
        served = sum(gather(pipes))
    expect(served == IDLE_CLIENTS, f"only {served} of {IDLE_CLIENTS} waiting clients received a job")
    return int(peak_kib) * 1024 / 1e6


def _wait_for_jobs(path: Path, pipe: Connection) -> None:
    queues = [Queue.open(path, shared=True) for _ in range(IDLE_CLIENTS // IDLE_PROCESSES)]
    with ThreadPoolExecutor(len(queues)) as pool:
        jobs = pool.map(lambda queue: queue.lease_next(SCOPE, worker_id=worker_name(), wait_secs=REPLY_SECS), queues)
        pipe.send(None)
        pipe.send(sum(job is not None for job in jobs))
