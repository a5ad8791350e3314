"""Helpers for tests that identify jobs by a one-word payload."""

from __future__ import annotations

from telha_queue import JobSpec, Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def add(queue, words, scope=ACME, kind="sync", **options):
    """Enqueue one job per word, and return the jobs."""
    return queue.enqueue_many(scope, [JobSpec(kind, word.encode(), **options) for word in words.split()], atomic=True)


def lease_all(queue, scope=None, kinds=None):
    """Lease every ready job in one batch."""
    return queue.lease_many(scope, 1000, kinds, worker_id="w")


def lease_singly(queue):
    """Lease every ready job, one per call."""
    return list(iter(lambda: queue.lease_next_any(worker_id="w"), None))


def names(jobs):
    """Return the words of these jobs."""
    return " ".join(job.payload.decode() for job in jobs)


def add_priced(queue, words, scope=ACME, kind="sync", **options):
    """Like `add`, for words that are a letter and the job's cost, such as "a30"."""
    specs = [JobSpec(kind, word.encode(), cost=int(word[1:]), **options) for word in words.split()]
    return queue.enqueue_many(scope, specs, atomic=True)


def lease_when_due(queue, clock, scope=None, kinds=None):
    """Move the clock as a waiting worker would sleep. Return the names of the first leases, and the seconds passed."""
    started_us = clock()
    for _ in range(20):
        ticket = queue.ready_ticket(scope)
        if jobs := lease_all(queue, scope, kinds):
            return names(jobs), (clock() - started_us) / 1_000_000
        due_us = queue.next_due(scope, kinds, ticket)
        assert due_us is not None, "a waiter would sleep forever"
        assert due_us > clock(), "a waiter would spin"
        clock.set_us(due_us)
    raise AssertionError("a waiter would wake too often")
