"""Training workload for profile-guided optimization. Run it with a build made with TELHA_PROFILE=generate.

The compiler optimizes branches that this workload never takes as rare, so it covers more than the plain life cycle.
"""

from itertools import product
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

from telha_queue import JobSpec, Queue, QueueConfig, Scope

SCOPE = Scope.named("training")
KIND = "email"
WORKER = "worker-1"
PAYLOAD = Random(1).randbytes(150)
BATCH = [JobSpec(KIND, PAYLOAD)] * 50


def run_life_cycles(queue: Queue, kinds: list[str] | None) -> None:
    """Process jobs one at a time, then as a batch, then as a worker does."""
    for _ in BATCH:
        queue.enqueue(SCOPE, KIND, PAYLOAD)
        lease = queue.lease_next(SCOPE, kinds, worker_id=WORKER)
        assert lease is not None
        queue.complete(lease)
    queue.enqueue_many(SCOPE, BATCH)
    queue.complete_many(queue.lease_many(SCOPE, len(BATCH), kinds, worker_id=WORKER))
    queue.enqueue_many(SCOPE, BATCH)
    leases = queue.lease_many(SCOPE, 16, kinds, worker_id=WORKER)
    while leases:
        results = None if kinds is None else [b"null"] * len(leases)
        _, leases = queue.finish_many(leases, results, scope=SCOPE, n=16, kinds=kinds, worker_id=WORKER)


def run_other_operations(queue: Queue, key: str) -> None:
    """Use the common job options, transitions and reads once."""
    queue.enqueue(SCOPE, "report", PAYLOAD, priority=0, idempotency_key=key, headers={"request": key}, max_attempts=2)
    for _ in range(2):
        for lease in queue.lease_many(SCOPE, 1, ["report"], worker_id=WORKER):
            queue.fail(queue.extend(lease), "timed out", delay_secs=0)
    job = queue.enqueue(SCOPE, "report", PAYLOAD, delay_secs=3600)
    queue.get(SCOPE, job.job_id)
    queue.cancel(SCOPE, job.job_id)
    queue.purge(SCOPE, [job.job_id])
    queue.list(SCOPE, kinds=KIND, limit=20)
    queue.counts(SCOPE)


def main() -> None:
    """Train in both durability modes, with and without a backlog."""
    modes = [(QueueConfig(durability="os"), 400), (QueueConfig(durability="sync"), 10)]
    for (config, rounds), backlog in product(modes, (False, True)):
        with TemporaryDirectory(prefix="telha-train-") as name, Queue.open(Path(name, "queue"), config) as queue:
            for _ in range(rounds if backlog else 0):
                queue.enqueue_many(SCOPE, BATCH)
            for i in range(rounds):
                run_life_cycles(queue, None if i < rounds // 2 else [KIND])
                run_other_operations(queue, str(i))


if __name__ == "__main__":
    main()
