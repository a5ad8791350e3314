"""Helpers that create finished jobs and apply retention to them."""

from __future__ import annotations

from telha_queue.scope import Scope

ACME = Scope.named("acme")
OTHER = Scope.named("other")
LARGE = b"y" * 5000
"""Too large to be stored inline in the job record."""


def completed(queue, scope=ACME, kind="embed", payload=b"", result=None, **options):
    queue.enqueue(scope, kind, payload, **options)
    return queue.complete(queue.lease_next(scope, kind, worker_id="w"), result=result)


def dead(queue, scope=ACME, kind="embed", **options):
    queue.enqueue(scope, kind, **options)
    return queue.fail(queue.lease_next(scope, kind, worker_id="w"), "boom", retryable=False)


def run_retention(queue):
    """Run one reaper pass and return the numbers of jobs archived and purged."""
    report = queue.reap_expired()
    return report.archived, report.purged
