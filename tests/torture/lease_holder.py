"""A worker process for live_leases.py. Each handler prints its job's id and lease generation, and never returns."""

from __future__ import annotations

import ctypes
import os
import signal
import sys
from threading import Event

from telha_queue import Queue, QueueConfig, connect
from telha_queue.worker import Job, Worker, task

KIND, SLOTS = "hold", 2
CONFIG = QueueConfig(lease_ttl_secs=86_400, backoff_base_secs=0, max_attempts=100_000, max_crashes=100_000)
PR_SET_PDEATHSIG = 1


def open_queue(location: str) -> Queue:
    if os.path.isabs(location):
        return Queue.open(location, CONFIG, shared=True)
    return connect(location, config=CONFIG, patience_secs=120)


@task(KIND, timeout_secs=CONFIG.lease_ttl_secs)
def hold(job: Job) -> None:
    os.write(1, f"{job.job_id} {job.record.lease_generation}\n".encode())
    Event().wait()


if __name__ == "__main__":
    if sys.platform == "linux":  # a suspended process would not notice that the harness has been killed
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    Worker(open_queue(sys.argv[1]), tasks=[hold], concurrency=SLOTS, prefetch=0, worker_id="same").start()
    sys.stdin.read()
    os._exit(0)
