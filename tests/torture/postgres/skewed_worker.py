"""One process of the clock skew harness: `skewed_worker URL NUMBER WORKERS JOBS`. Prints its wall clock's error."""

from __future__ import annotations

import sys
import time

from telha_queue import JobSpec, QueueConfig, Scope, connect
from telha_queue.worker import Job, Worker, periodic, task

SCOPE = Scope.named("acme")
LONG_SECS = 1800
"""Longer than the run and shorter than the skew."""
SHORT_SECS = 0.2
TICK_SECS = 60
TIMEOUT_SECS = 90
CONFIG = QueueConfig(lease_ttl_secs=LONG_SECS, reaper_interval_secs=0.1, backoff_base_secs=1)


def main(url: str, number: int, workers: int, count: int) -> None:
    @task(f"work.{number}")
    def work(job: Job) -> None:
        if job.payload == b"retried" and job.attempt == 1:
            raise ConnectionError

    @periodic(every_secs=TICK_SECS)
    @task("tick")
    def tick(job: Job) -> None:
        pass

    with connect(url, config=CONFIG) as queue:
        for kind, payload, ttl_secs in (("held", b"held", LONG_SECS), (work.kind, b"abandoned", SHORT_SECS)):
            private = Scope.named(f"{payload.decode()}-{number}")
            queue.enqueue(private, kind, payload)
            jobs = [queue.lease_next(private, worker_id="gone", lease_ttl_secs=ttl_secs)]
        for kind in (f"work.{other}" for other in range(workers)):
            queue.enqueue(SCOPE, kind, b"not due", delay_secs=LONG_SECS)
            jobs += queue.enqueue_many(SCOPE, [JobSpec(kind, b"expiring", expires_secs=LONG_SECS)] * count)
            jobs += [
                queue.enqueue(SCOPE, kind, b"delayed", delay_secs=SHORT_SECS),
                queue.enqueue(SCOPE, kind, b"retried"),
            ]
        with Worker(queue, tasks=[work, tick], concurrency=2):
            for job in jobs:
                queue.wait(job.scope, job.job_id, timeout_secs=TIMEOUT_SECS)
            queue.reap_expired()
            sys.stdout.write(f"{time.time() - queue.now_us() / 1e6}\n")
            sys.stdout.flush()
            sys.stdin.read()  # keep working until the others have finished too


if __name__ == "__main__":
    main(sys.argv[1], *map(int, sys.argv[2:]))
