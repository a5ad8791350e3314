"""One call of every operation that writes a receipt, and the jobs that those calls need."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from uuid import UUID

from telha_queue import JobRecord, JobSpec, Queue, Scope, Unique

ACME = Scope.named("acme")
MISSING = UUID(int=7)


def leased(queue: Queue, kind: str = "x", **options: Any) -> JobRecord:
    queue.enqueue(ACME, kind, **options)
    return queue.lease_many(ACME, 1, kind, worker_id="w")[0]


class Jobs:
    """Fills a queue with jobs in every state."""

    def __init__(self, queue: Queue, *, limited: bool = False) -> None:
        queue.keep_changes()
        if limited:
            queue.set_limit("old", by="kind", running=100, cost_rate=(1000, 60))
            queue.set_limit_override("old", kind="x", running=50)
        self.done = queue.complete(leased(queue))
        self.dead = queue.fail(leased(queue), "error", retryable=False)
        self.held, self.parent = leased(queue), leased(queue)
        self.stale = leased(queue)
        queue.release(self.stale)
        self.leases = [self.held, self.stale, self.parent, self.held]
        self.pending = queue.enqueue(ACME, "x", idempotency_key="key", unique=Unique("key"))
        self.ids = [self.done.job_id, self.pending.job_id, MISSING, self.dead.job_id]
        queue.enqueue(ACME, "child", depends_on=[self.parent])
        queue.pause(ACME, "paused")


def transact(queue: Queue, jobs: Jobs) -> object:
    with queue.transaction() as tx:
        tx.checkpoint(jobs.held, b"half")
        tx.complete(jobs.held)
        tx.retry(ACME, jobs.dead.job_id)
        tx.enqueue_many(ACME, [JobSpec("a"), JobSpec("x", idempotency_key="key")])
        tx.enqueue(Scope.named("other"), "b")
        tx.put("family", b"key", b"value")
    return tx.jobs


KEYED = [JobSpec("new"), JobSpec("x", idempotency_key="key"), JobSpec("differs", idempotency_key="key")]
CONSTRAINED = [
    JobSpec("x", unique=Unique("key", on_conflict="raise")),
    JobSpec("x", unique=Unique("free", on_conflict="raise")),
    JobSpec("x", depends_on=[MISSING]),
]
WRITES: dict[str, Callable[[Queue, Jobs], object]] = {
    "enqueue": lambda q, _: q.enqueue(ACME, "x", b"p" * 5000),
    "replace": lambda q, _: q.enqueue(ACME, "x", unique=Unique("key", on_conflict="replace")),
    "coalesce": lambda q, _: q.enqueue(ACME, "x", b"new", unique=Unique("key", on_conflict="coalesce")),
    "enqueue_many": lambda q, _: q.enqueue_many(ACME, KEYED, atomic=False),
    "constrained": lambda q, _: q.enqueue_many(ACME, CONSTRAINED, atomic=False),
    "lease_next": lambda q, _: q.lease_next_any(worker_id="w"),
    "lease_many": lambda q, _: q.lease_many(ACME, 5, worker_id="w"),
    "complete_and_lease": lambda q, j: q.complete_and_lease(j.held),
    "complete_and_lease_nothing": lambda q, j: q.complete_and_lease(j.held, "none"),
    "complete_and_lease_dependent": lambda q, j: q.complete_and_lease(j.parent, "child"),
    "extend": lambda q, j: q.extend(j.held),
    "checkpoint": lambda q, j: q.checkpoint(j.held, b"half"),
    "progress": lambda q, j: q.progress(j.held, 0.5),
    "stats": lambda q, j: q.stats(j.held, "detail"),
    "complete": lambda q, j: q.complete(j.parent, result=b"r" * 5000),
    "fail": lambda q, j: q.fail(j.held, "error"),
    "release": lambda q, j: q.release(j.held),
    "reclaim": lambda q, j: q.reclaim(j.held),
    "extend_many": lambda q, j: q.extend_many(j.leases),
    "complete_many": lambda q, j: q.complete_many(j.leases),
    "fail_many": lambda q, j: q.fail_many([(lease, "error") for lease in j.leases]),
    "finish_many": lambda q, j: q.finish_many([j.held, j.stale], [b"r" * 5000, None], n=5, worker_id="w"),
    "finish_many_failure": lambda q, j: q.finish_many([j.stale], None, [(j.held, "error")], n=1, worker_id="w"),
    "finish_many_dependent": lambda q, j: q.finish_many(j.leases, n=5, worker_id="w"),
    "finish_many_rejected": lambda q, j: q.finish_many([j.stale], n=1, worker_id="w"),
    "finish_many_only": lambda q, j: q.finish_many(j.leases),
    "transact": transact,
    "retry": lambda q, j: q.retry(ACME, j.dead.job_id),
    "cancel": lambda q, j: q.cancel(ACME, j.held.job_id),
    "reschedule": lambda q, j: q.reschedule(ACME, j.pending.job_id, priority=1),
    "operate_many": lambda q, j: q.operate_many("cancel", [j.done, j.pending]),
    "retry_many": lambda q, j: q.operate_many("retry", [j.done, j.dead]),
    "archive_many": lambda q, j: q.archive(ACME, j.ids, actor="alice"),
    "purge_many": lambda q, j: q.purge(ACME, j.ids),
    "pause": lambda q, _: q.pause(ACME),
    "resume": lambda q, _: q.resume(ACME, "paused"),
    "keep_changes": lambda q, _: q.keep_changes(5000),
    "set_limit": lambda q, _: q.set_limit("new", running=1),
    "remove_limit": lambda q, _: q.remove_limit("old"),
    "pause_for": lambda q, _: q.pause(ACME, duration_secs=60),
    "configure": lambda q, _: q.configure(max_attempts=9),
    "set_weight": lambda q, _: q.set_weight(ACME, 3),
}
METERED_WRITES: dict[str, Callable[[Queue, Jobs], object]] = {
    "report_cost": lambda q, j: q.report_cost(j.held, 70),
    "set_override": lambda q, _: q.set_limit_override("old", kind="y", cost_rate=(5, 1)),
    "remove_override": lambda q, _: q.remove_limit_override("old", kind="x"),
    "cool_down": lambda q, _: q.cool_down("old", 60, kind="x"),
}
"""These need `Jobs(limited=True)`."""


def comparable(result: object) -> object:
    if isinstance(result, list | tuple):
        return [comparable(item) for item in result]
    if isinstance(result, JobRecord):
        return result, result.is_new, result.is_archived
    return (type(result), str(result), vars(result)) if isinstance(result, Exception) else result


def contents(queue: Queue) -> object:
    limits = [(limit, queue.limit_overrides(limit.name), queue.limit_usage(limit.name)) for limit in queue.limits()]
    return queue.list(), queue.list(archived=True), queue.paused(), limits, queue.weights(), queue.changes()
