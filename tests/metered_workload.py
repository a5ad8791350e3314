"""A queue in which each kind of limit status occurs, for tests of what operators see."""

from __future__ import annotations

from telha_queue import JobRecord, Queue, Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def metered_workload(queue: Queue) -> dict[str, JobRecord]:
    """Return a pending job for each wait reason. Acme has an override and a cooldown, and Globex a full backlog."""
    queue.set_limit("llm", kinds="embed", by="scope", cost_rate=(90_000, 60), waiting=2)
    queue.set_limit_override("llm", scope=ACME, cost_rate=(500_000, 60))
    for scope, cost in ((ACME, 100_000), (GLOBEX, 81_000)):
        queue.enqueue(scope, "embed", cost=cost)
        assert queue.lease_next(scope, worker_id="w")
    queue.cool_down("llm", 30, scope=ACME)
    queue.pause(kind="mail", duration_secs=600)
    return {
        "cooldown": queue.enqueue(ACME, "embed"),
        "cost": queue.enqueue(GLOBEX, "embed", cost=10_000),
        "oversized": queue.enqueue(GLOBEX, "embed", cost=90_001),
        "pause": queue.enqueue(ACME, "mail"),
    }
