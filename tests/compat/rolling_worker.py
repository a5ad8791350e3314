"""A process for test_rolling_upgrade.py that runs on both releases: `rolling_worker.py URL NAME`.

It enqueues chains and runs jobs until its input closes, and prints what it did as JSON lines.
"""

import json
import select
import sys
from itertools import count

import telha_queue
from telha_queue import JobSpec, QueueConfig, Scope, connect
from telha_queue.engines.postgres import scan_bounds

SCOPE = Scope.named("shop")
CONFIG = QueueConfig(max_attempts=1000, backoff_base_secs=1, backoff_cap_secs=1)


def report(*event):
    sys.stdout.write(json.dumps(event) + "\n")
    sys.stdout.flush()


def run(queue, name):
    for number in count():
        if select.select([sys.stdin], [], [], 0)[0]:
            return
        group = f"group-{number % 3}"
        first = queue.enqueue(SCOPE, "first", group=group, idempotency_key=f"{name}-{number}")
        second = queue.enqueue(SCOPE, "second", group=group, depends_on=[first.job_id])
        report("enqueued", str(first.job_id), str(second.job_id))
        if number % 10 == 0:
            report("enqueued", str(queue.enqueue(SCOPE, "abandoned").job_id))
            queue.lease_next(SCOPE, kinds="abandoned", worker_id=name, lease_ttl_secs=0.001)
            queue.announce_worker(SCOPE, worker_id=name, started_at=0)
            queue.reap_expired()
            queue.counts()
            queue.changes(0, limit=1)
        # These have no limit. They arrive on both sides of the other processes' scan bounds.
        free = [JobSpec("free", priority=number % 5), JobSpec("free", delay_secs=0.001)]
        report("enqueued", *(str(job.job_id) for job in queue.enqueue_many(SCOPE, free, atomic=True)))
        for job in queue.lease_many(None, 1, kinds="free", worker_id=name):
            queue.release(job)
        leased = queue.lease_many(SCOPE, 3, kinds="free", worker_id=name)
        report("ran", *(str(job.job_id) for job in leased))
        terms = {"scope": SCOPE, "kinds": ["free", "first", "second"], "worker_id": name}
        _, leased = queue.finish_many(leased, n=1, prefetch=3, prefetch_bytes=100, **terms)
        assert all(job.kind == "free" for job in leased[1:]), "a limited job was prefetched"
        for job in leased + queue.lease_many(SCOPE, 3, kinds=["first", "second"], worker_id=name):
            report("ran", str(job.job_id))
            queue.complete(job)


if __name__ == "__main__":
    with connect(sys.argv[1], config=CONFIG) as connected:
        scan_bounds.MIN_BUFFERS, scan_bounds.ADVANCE_CLAIMS = 0, 3
        report("started", telha_queue.__file__)
        run(connected, sys.argv[2])
