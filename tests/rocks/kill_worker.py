"""The child process that test_kill.py kills. Its threads run random operations and report each call on stdout.

It prints `opening` and `open` around Queue.open, then the lines below. A thread has at most one call in flight.

    <thread> try <operation> <detail>           before the call
    <thread> ok <operation> [<key> <value>]...  the call returned these job rows, in hex
    <thread> no <operation>                     the call was rejected
"""

from __future__ import annotations

import os
import random
import sys
import threading

from telha_queue import Failure, JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope, Unique
from telha_queue.errors import InvalidTransition, JobNotFound, LeaseConflict, UniqueConflict

# The operations that change jobs, each with the most events of each type that one call can write. kill_ledger.py allows
# that many unacknowledged events per in-flight call, and test_kill.py checks that every operation here gets called.
OPERATIONS: dict[str, dict[str, int]] = {
    "enqueue": {"enqueued": 1},
    "enqueue_many": {"enqueued": 5},
    "lease_next": {"leased": 1},
    "lease_many": {"leased": 4},
    "extend": {"extended": 1},
    "checkpoint": {"checkpoint": 1},
    "progress": {"extended": 1},
    "stats": {"stats": 1},
    "complete": {"completed": 1},
    "complete_many": {"completed": 4},
    "finish_many": {"completed": 4, "failed": 1, "dead": 1, "leased": 4},
    "fail": {"failed": 1, "dead": 1},
    "release": {"released": 1, "dead": 1},
    "reclaim": {"reaped": 1, "dead": 1},
    "retry": {"retried": 1},
    "transaction": {"completed": 1, "enqueued": 1},
    "unique": {"enqueued": 1, "coalesced": 1},
    "cancel": {"cancelled": 1},
    "reschedule": {"rescheduled": 1},
    "reap_expired": {},  # its events are always allowed: see kill_ledger.UNREPORTED_EVENTS
    "archive": {},
    "purge": {},
}
SCOPES = (Scope.SYSTEM, Scope.named("acme"), Scope.named("other"))
MAX_PENDING_JOBS = 400
DOCUMENT_BYTES = 20_000
PREFETCH = {"prefetch": 3, "prefetch_bytes": 2 * DOCUMENT_BYTES}
# Weights by payload size. Five of the largest make an append that mode `sync` writes through the page cache.
BATCH_PAYLOAD_BYTES = {60: 24, 5000: 4, DOCUMENT_BYTES: 3, 110_000: 1}
stdout_lock = threading.Lock()


def emit(*args: object) -> None:
    line = (" ".join(map(str, args)) + "\n").encode()
    with stdout_lock:
        while line:
            line = line[os.write(1, line) :]


def records_in(result: object) -> list[JobRecord]:
    """Return the jobs in a call's result, in order. Skips per-item errors and reports."""
    if isinstance(result, list | tuple):
        return [job for item in result for job in records_in(item)]
    return [result] if isinstance(result, JobRecord) else []


class Caller:
    """One workload thread."""

    def __init__(self, queue: Queue, name: str, seed: str) -> None:
        self.queue = queue
        self.name = name
        self.random = random.Random(seed)
        self.seed = seed
        self.count = 0

    def call(self, operation, *args, detail="-", **kwargs):
        return self.run_and_report(operation, detail, lambda: getattr(self.queue, operation)(*args, **kwargs))

    def run_and_report(self, operation, detail, action):
        """Run `action` and report it as a call of `operation`. Return its result, or None if it is rejected."""
        emit(self.name, "try", operation, detail)
        try:
            result = action()
        except (LeaseConflict, InvalidTransition, JobNotFound, UniqueConflict):
            emit(self.name, "no", operation)
            return None
        jobs = records_in(result)
        emit(self.name, "ok", operation, *(f"{job.key.hex()} {job.value.hex()}" for job in jobs))
        return result

    def complete_in_transaction(self, lease: JobRecord) -> None:
        """Store a result, complete the job and enqueue a successor. kill_ledger.py checks that this is atomic."""
        payload = self.random.randbytes(self.random.choice((9, 5000)))

        def commit() -> list[JobRecord]:
            with self.queue.transaction() as tx:
                tx.put("results", lease.job_id.bytes, lease.kind.encode())
                tx.complete(lease)
                tx.enqueue(lease.scope, f"then:{lease.job_id.hex}", payload)
            return tx.jobs

        self.run_and_report("transaction", "-", commit)

    def enqueue_unique(self) -> None:
        """Enqueue a job with a contended unique key and a random conflict policy."""
        payload = self.random.randbytes(self.random.choice((9, 5000)))
        until = self.random.choice(("leased", "done", 0.05))
        policy = self.random.choice(("return", "replace", "replace", "coalesce"))
        unique = Unique(f"key {self.random.randrange(4)}", until, policy)
        emit(self.name, "try", "unique", "-")
        try:
            job = self.queue.enqueue(self.random.choice(SCOPES), "unique", payload, unique=unique)
        except UniqueConflict:
            emit(self.name, "no", "unique")
            return
        emit(self.name, "ok", "unique", f"{job.key.hex()} {job.value.hex()}")

    def enqueue_batch(self, scope: Scope, kind: str) -> None:
        (size,) = self.random.choices(list(BATCH_PAYLOAD_BYTES), list(BATCH_PAYLOAD_BYTES.values()))
        self.call("enqueue_many", scope, [JobSpec(kind, self.random.randbytes(size))] * 5, detail=kind)

    def produce(self) -> None:
        while True:
            self.count += 1
            if self.count % 6 == 0:
                self.enqueue_unique()
            scope, kind = self.random.choice(SCOPES), f"{self.seed}:{self.name}:{self.count}"
            payload = self.random.randbytes(5000 if self.count % 9 == 0 else 60)
            if self.count % 8 == 0:
                self.enqueue_batch(scope, kind)
                continue
            self.call(
                "enqueue",
                scope,
                kind,
                payload,
                detail=kind,
                priority=self.random.choice((0, 128, 255)),
                delay_secs=0.001 if self.count % 7 == 0 else None,
                idempotency_key=kind if self.count % 2 else None,
                expires_secs=0.05 if self.count % 11 == 0 else 3600 if self.count % 5 == 0 else None,
                depends_on=self.queue.list(scope, limit=2) if self.count % 4 == 1 else None,
                dependency_policy=self.random.choice(("hold", "cancel", "proceed")),
            )
            while self.count % 16 == 0 and self.pending_jobs() > MAX_PENDING_JOBS:
                self.work_once()

    def pending_jobs(self) -> int:
        return self.queue.counts()[JobState.PENDING]

    def work(self) -> None:
        while True:
            self.work_once()

    def work_once(self) -> None:
        ttl_secs = self.random.choice((0.001, 300, 300))
        scope = self.random.choice(SCOPES)
        if self.random.random() < 0.2:
            leases = self.call("lease_many", scope, 4, worker_id=self.name, lease_ttl_secs=300)
            if leases and self.random.random() < 0.6:
                failed = [Failure(leases.pop(), "error")] if self.random.random() < 0.5 else []
                results = [self.random.choice((None, b"done", self.random.randbytes(5000))) for _ in leases]
                refill = self.random.choice(({"n": 2}, {"n": 1, **PREFETCH}))
                finished = self.call("finish_many", leases, results, failed, scope=scope, worker_id=self.name, **refill)
                leases = finished and finished[1]
            self.call("complete_many", leases) if leases else None
            return
        lease = self.call("lease_next", scope, worker_id=self.name, lease_ttl_secs=ttl_secs, wait_secs=0.01)
        if lease is None:
            return
        for _ in range(self.random.randrange(4)):
            operation = self.random.choice(("extend", "extend", "checkpoint", "durable", "progress", "stats"))
            continuation = self.random.randbytes(50)
            args = {
                "checkpoint": (continuation,),
                "durable": (continuation,),
                "progress": (0.5, "half"),
                "stats": ("half way",),
            }
            kwargs = {"durable": True} if operation == "durable" else {}
            self.call("checkpoint" if operation == "durable" else operation, lease, *args.get(operation, ()), **kwargs)
        outcome = self.random.choice(
            ("complete", "complete", "transaction", "fail", "fail permanently", "release", "reclaim", "abandon")
        )
        if outcome == "fail permanently":
            self.call("fail", lease, "permanent error", retryable=False)
        elif outcome == "transaction":
            self.complete_in_transaction(lease)
        elif outcome == "complete":
            result = self.random.choice((None, b"done", self.random.randbytes(5000)))
            self.call("complete", lease, result=result)
        elif outcome != "abandon":
            self.call(outcome, lease, *(("error",) if outcome == "fail" else ()))

    def operate(self) -> None:
        while True:
            self.count += 1
            self.call("reopen" if self.count % 40 == 0 else "flush" if self.count % 10 == 0 else "reap_expired")
            for dead in self.queue.list(state=JobState.DEAD, limit=5):
                self.call("retry", dead.scope, dead.job_id)
            self.clean_up()
            for job in self.queue.list(state=JobState.PENDING, limit=3):
                self.call("reschedule", job.scope, job.job_id, priority=self.random.choice((0, 128, 200)))
            for state in (JobState.PENDING, JobState.LEASED):
                for job in self.queue.list(state=state, limit=1):
                    self.call("cancel", job.scope, job.job_id, "obsolete")

    def clean_up(self) -> None:
        """Archive, purge and retry some finished jobs. The reaper archives others."""
        for done in self.queue.list(state=JobState.COMPLETED, limit=2):
            self.call("archive", done.scope, [done.job_id])
        for dead in self.queue.list(state=JobState.DEAD, limit=3, archived=self.count % 2 == 0):
            if self.count % 3 == 0:
                self.call("retry", dead.scope, dead.job_id)
            elif dead.idempotency_key is not None:  # excludes successors and replacements, which the ledger looks up
                self.call("purge", dead.scope, [dead.job_id], detail=dead.job_id.hex)


def main(path: str, durability: str, seed: str) -> None:
    emit("opening")
    config = QueueConfig(durability=durability, memtable_bytes=65536, backoff_base_secs=0, max_attempts=3,
                           archive_after_secs=0.2)  # fmt: skip
    queue = Queue.open(path, config)
    queue.keep_changes()
    emit("open")
    for n in range(6):
        caller = Caller(queue, f"t{n}", f"{seed}.{n}")
        target = (caller.produce, caller.produce, caller.work, caller.work, caller.work, caller.operate)[n]
        threading.Thread(target=target).start()


if __name__ == "__main__":
    main(*sys.argv[1:])
