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
