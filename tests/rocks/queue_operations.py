"""A valid call of every queue operation, for testing that closed queues and forked children reject them all."""

from __future__ import annotations

from collections.abc import Callable
from tempfile import TemporaryDirectory

from telha_queue.bulk import JobFilter
from telha_queue.job import JobRecord, JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope

ACME = Scope.named("acme")


def commit(queue: Queue) -> None:
    with queue.transaction() as tx:
        tx.put("f", b"k", b"v")


def snapshot(queue: Queue) -> None:
    with TemporaryDirectory() as directory:
        queue.snapshot(f"{directory}/snapshot")


def operations(queue: Queue, lease: JobRecord) -> dict[str, Callable[[], object]]:
    """Return the calls by label. The leased job's payload must be large enough to be stored in a separate row."""
    return {
        "enqueue": lambda: queue.enqueue(ACME, "x"),
        "enqueue_many": lambda: queue.enqueue_many(ACME, [JobSpec("x")]),
        "lease_next": lambda: queue.lease_next(ACME, worker_id="w"),
        "lease_next_any": lambda: queue.lease_next_any(worker_id="w"),
        "lease_next and wait": lambda: queue.lease_next(ACME, "none", worker_id="w", wait_secs=3600),
        "lease_many": lambda: queue.lease_many(ACME, 3, worker_id="w"),
        "extend": lambda: queue.extend(lease),
        "extend_any": lambda: queue.extend_any(lease.job_id, "w", 1),
        "checkpoint": lambda: queue.checkpoint(lease, b"here"),
        "durable checkpoint": lambda: queue.checkpoint(lease, b"here", durable=True),
        "progress": lambda: queue.progress(lease, 0.5, "half way"),
        "stats": lambda: queue.stats(lease, "half way"),
        "report_cost": lambda: queue.report_cost(lease, 5),
        "throttle": lambda: queue.throttle(lease, 5),
        "complete": lambda: queue.complete(lease),
        "complete with a result": lambda: queue.complete(lease, result=b"r" * 5000),
        "complete_many": lambda: queue.complete_many([lease]),
        "finish_many": lambda: queue.finish_many([lease], [b"r"], n=1, worker_id="w"),
        "fail": lambda: queue.fail(lease, "error"),
        "release": lambda: queue.release(lease),
        "reclaim": lambda: queue.reclaim(lease),
        "check_leases": lambda: queue.check_leases([lease]),
        "retry": lambda: queue.retry(ACME, lease.job_id),
        "complete then": lambda: queue.complete(lease, then=[JobSpec("x")]),
        "enqueue_chained": lambda: queue.enqueue_chained(lease, [JobSpec("x")]),
        "transaction": lambda: commit(queue),
        "data get": lambda: queue.data("f").get(b"k"),
        "data scan": lambda: queue.data("f").scan(),
        "cancel": lambda: queue.cancel(ACME, lease.job_id),
        "reschedule": lambda: queue.reschedule(ACME, lease.job_id, priority=1),
        "archive": lambda: queue.archive(ACME, [lease.job_id]),
        "purge": lambda: queue.purge(ACME, [lease.job_id]),
        "archived_estimate": lambda: queue.archived_estimate(),
        "operate_many": lambda: queue.operate_many("cancel", [lease]),
        "bulk": lambda: queue.bulk("cancel", JobFilter(ACME), actor="alice"),
        "pause": lambda: queue.pause(ACME),
        "resume": lambda: queue.resume(ACME),
        "paused": lambda: queue.paused(),
        "limits": lambda: queue.limits(),
        "set_limit": lambda: queue.set_limit("llm", by="scope", cost_rate=(10, 1)),
        "set_limit_override": lambda: queue.set_limit_override("llm", scope=ACME, cost_rate=(20, 1)),
        "limit_overrides": lambda: queue.limit_overrides("llm"),
        "cool_down": lambda: queue.cool_down("llm", 5, scope=ACME),
        "announce_worker": lambda: queue.announce_worker(ACME, worker_id="w", started_at=1),
        "withdraw_worker": lambda: queue.withdraw_worker("w", 1),
        "configure": lambda: queue.configure(max_attempts=9),
        "settings": lambda: queue.settings(),
        "workers": lambda: queue.workers(),
        "get": lambda: queue.get(ACME, lease.job_id),
        "find": lambda: queue.find(lease.job_id),
        "find_leased_any": lambda: queue.find_leased_any(lease.job_id),
        "list": lambda: queue.list(),
        "search": lambda: queue.search(JobFilter()),
        "get_by_idempotency_key": lambda: queue.get_by_idempotency_key(ACME, "key"),
        "dependents": lambda: queue.dependents(ACME, lease.job_id),
        "counts": lambda: queue.counts(),
        "counts_by_kind": lambda: queue.counts_by_kind(),
        "oldest_ready": lambda: queue.oldest_ready(),
        "keep_changes": lambda: queue.keep_changes(),
        "changes": lambda: queue.changes(),
        "last_seen_us": lambda: queue.last_seen_us(),
        "scopes": lambda: queue.scopes(),
        "ready_ticket": lambda: queue.ready_ticket(ACME),
        "next_due": lambda: queue.next_due(ACME, None, 0),
        "wait_ready": lambda: queue.wait_ready(ACME, None, 0, 3600),
        "wait": lambda: queue.wait(ACME, lease.job_id, 3600),
        "reap_expired": lambda: queue.reap_expired(),
        "keeper": lambda: queue.keeper(),
        "flush": lambda: queue.flush(),
        "reopen": lambda: queue.reopen(),
        "erase": lambda: queue.erase(lease.scope, dry_run=True),
        "fsck": lambda: queue.fsck(repair=True),
        "snapshot": lambda: snapshot(queue),
        "payload": lambda: lease.payload,
    }
