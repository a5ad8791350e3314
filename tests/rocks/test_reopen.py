"""Calls concurrent with reopen() take effect exactly once and do not deadlock."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope
from telha_queue.errors import LeaseConflict
from tests.selection import scaled

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
SYNC_CONFIG = QueueConfig(memtable_bytes=65536)
ROUNDS = scaled(60)


def test_reopen_during_late_completion_and_lease_does_not_deadlock(path, clock, run_concurrently):
    def complete_late(lease):
        try:
            return queue.complete(lease, late="accept_if_unclaimed")
        except LeaseConflict:  # the other worker leased the job first
            return None

    with Queue.open(path, SYNC_CONFIG, clock) as queue:
        for number in range(ROUNDS):
            queue.enqueue(ACME, "current")
            current = queue.lease_next(ACME, "current", worker_id="w", lease_ttl_secs=1000)
            queue.enqueue(ACME, "late", max_attempts=9)
            late = queue.lease_next(ACME, "late", worker_id="old", lease_ttl_secs=1)
            clock.advance(secs=100)
            queue.reap_expired()
            clock.advance(secs=100)
            completed, next_lease, _ = run_concurrently(
                lambda lease=late: complete_late(lease),
                lambda lease=current: queue.complete_and_lease(lease, "late"),
                queue.reopen,
            )
            assert (completed is None) != (next_lease is None)
            if next_lease is not None:
                queue.complete(next_lease)
            assert queue.counts()[JobState.COMPLETED] == 2 * number + 2
