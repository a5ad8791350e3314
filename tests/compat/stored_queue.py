"""Record a queue that uses every stored feature: `python -m tests.compat.stored_queue NAME`.

Run this once per on-disk format, with the release that introduces the format. Never regenerate a recording: it is the
evidence of what that release wrote. `stored/format_1` was written by commit 77ce2e4.
"""

import hashlib
import json
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import UUID

from telha_queue import Exact, JobRecord, Queue, QueueConfig, Scope, Unique, restore
from telha_queue.errors import ChangesLost
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import START_US, ManualClock

STORED = Path(__file__).with_name("stored")
ACME, PAUSED, TENANT = Scope.named("acme"), Scope.named("paused"), Scope.tenant(UUID(int=7), UUID(int=9))
CONFIG = QueueConfig(memtable_bytes=1024 * 1024)
LARGE = bytes(range(256)) * 20  # above the limit for inline payloads and results


def lease(queue, kind, ttl_secs=600):
    return queue.lease_next(ACME, Exact(kind), worker_id="worker", lease_ttl_secs=ttl_secs)


def start(queue, kind, ttl_secs=600, **options):
    queue.enqueue(ACME, kind, **options)
    return lease(queue, kind, ttl_secs)


def add_finished_jobs(queue, clock):
    verbose = start(queue, "small result")
    for step in range(260):  # overflows the event trail
        queue.stats(verbose, str(step))
    queue.complete(verbose, result=b"done")
    queue.complete(start(queue, "large result"), result=LARGE)
    queue.fail(start(queue, "exhausted", max_attempts=1), "connection reset")
    queue.fail(start(queue, "timed out", max_attempts=1), "too slow", cause="timeout")
    rejected = start(queue, "rejected")
    queue.enqueue(ACME, "cancelled dependent", depends_on=[rejected], dependency_policy="cancel")
    queue.fail(rejected, "bad input", retryable=False)
    queue.cancel(ACME, queue.enqueue(ACME, "cancelled").job_id, "not needed", actor="operator")
    queue.enqueue(ACME, "expired", expires_secs=1)
    start(queue, "poison", ttl_secs=1, max_attempts=1)
    start(queue, "reaped", ttl_secs=1)
    clock.advance(secs=2)
    queue.reap_expired()
    archived = queue.fail(start(queue, "archived", payload=LARGE), "bad input", retryable=False)
    queue.archive(ACME, [archived.job_id], actor="operator")
    queue.purge(ACME, [queue.complete(start(queue, "purged")).job_id])


def add_pending_jobs(queue):
    queue.enqueue(ACME, "idempotent", LARGE, idempotency_key="order 7", headers={"city": "São Paulo"})
    queue.enqueue(ACME, "delayed", delay_secs=3600, priority=0)
    queue.enqueue(ACME, "expiring", expires_secs=3600)
    for until in ("done", "leased", 3600):
        queue.enqueue(ACME, f"unique {until}", unique=Unique(str(until), until=until))
    queue.reschedule(TENANT, queue.enqueue(TENANT, "relatório").job_id, priority=3)
    queue.enqueue(Scope.SYSTEM, "system", priority=255)
    queue.enqueue(PAUSED, "paused")
    queue.pause(PAUSED, actor="operator")
    queue.pause(kind="mail")
    queue.pause(ACME, "export")
    with queue.transaction() as transaction:
        transaction.put("accounts", b"7", b"balance")


def add_leased_job(queue, clock):
    running = start(queue, "running")
    for _ in range(3):  # consecutive heartbeats merge into one event
        clock.advance(secs=1)
        queue.extend(running)
    queue.checkpoint(running, b"page 7", durable=True)
    queue.checkpoint(running, b"page 8")
    queue.progress(running, 0.5, "half")
    queue.enqueue(ACME, "dependent", depends_on=[running], delay_secs=5)
    queue.enqueue(ACME, "proceeding dependent", depends_on=[running], dependency_policy="proceed")


def as_json(value):
    if isinstance(value, bytes):
        return value.hex() if len(value) <= 64 else f"sha256:{hashlib.sha256(value).hexdigest()}"
    if isinstance(value, Scope):
        return value.key.hex()
    if isinstance(value, Mapping):
        return {str(key): as_json(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [as_json(item) for item in value]
    return str(value) if isinstance(value, UUID) else value


def retained_changes(queue):
    try:
        return queue.changes().changes
    except ChangesLost as lost:
        return queue.changes(lost.oldest).changes


def contents(queue, fields):
    """Everything that the queue stores, as JSON values, with the given attributes of each job."""
    jobs = queue.list() + queue.list(archived=True)
    return as_json(
        {
            **{f"job {job.kind}": {field: getattr(job, field) for field in fields} for job in jobs},
            "scopes": [(scope, scope.name) for scope in queue.scopes()],
            "counts": queue.counts_by_kind(),
            "pauses": [pause[:-1] if pause.until is None else pause for pause in queue.paused()],
            "changes": retained_changes(queue),
            "data": queue.data("accounts").scan(),
            "clock": queue.last_seen_us(),
        }
    )


def save_contents(queue, target):
    fields = [name for name in dir(JobRecord) if not name.startswith("_")]
    lines = [f"{json.dumps(key)}: {json.dumps(value)}" for key, value in contents(queue, fields).items()]
    (target / "contents.json").write_text("{\n" + ",\n".join(lines) + "\n}\n")


def record(target, scratch):
    clock = ManualClock(START_US)
    target.mkdir(parents=True)
    with Queue.open(scratch / "original", CONFIG, clock) as queue:
        add_finished_jobs(queue, clock)
        add_pending_jobs(queue)
        start(queue, "restored")
        queue.snapshot(target / "snapshot")
    # Restoring stores a generation floor and flushes to SST files. Later writes remain in the WAL.
    restore(target / "snapshot", target / "queue", clock=clock)
    with Queue.open(target / "queue", CONFIG, clock) as queue:
        add_leased_job(queue, clock)
        queue.keep_changes()
        queue.fail(start(queue, "in backoff"), "connection reset")
    Tokens(target / "queue").create("reader", [ACME], [Permission.READ])  # only a hash is stored
    with Queue.open(shutil.copytree(target / "queue", scratch / "copy"), CONFIG, clock) as queue:
        save_contents(queue, target)
    for path in target.glob("*/OPTIONS-*"):  # large, and never read
        path.unlink()


def write_recording(target, record):
    """Create `target` with a queue that `record` has filled."""
    target.mkdir()
    with Queue.open(target / "queue", CONFIG, ManualClock(START_US)) as recorded:
        record(recorded)
    for path in target.glob("queue/OPTIONS-*"):  # large, and never read
        path.unlink()
    (target / "queue/telha.lock").write_bytes(b"")  # it identifies the recording process


if __name__ == "__main__":
    with TemporaryDirectory() as directory:
        record(STORED / sys.argv[1], Path(directory))
