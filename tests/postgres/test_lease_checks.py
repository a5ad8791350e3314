"""`check_leases` reads a record only if the status of its lease may have changed, and few records at a time."""

from __future__ import annotations

import os

import pytest

from telha_queue import JobSpec, Lease, Scope, connect
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.engines.postgres import lease_checks
from tests.postgres.traffic import reply_sizes

ACME = Scope.named("acme")
RECORD_BYTES = 20_000


@pytest.fixture
def holder(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


@pytest.fixture
def other(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


def large_leases(queue, count):
    queue.enqueue_many(ACME, [JobSpec("job")] * count)
    return [queue.checkpoint(lease, os.urandom(RECORD_BYTES)) for lease in queue.lease_many(ACME, count, worker_id="w")]


def check(queue, leases):
    """Return the statuses, and how many large records were read."""
    with reply_sizes() as sizes:
        return queue.check_leases(leases), sum(sizes) // RECORD_BYTES


def test_record_is_read_again_only_when_its_lease_ends(holder, other):
    first, second = leases = large_leases(holder, 2)
    assert (check(holder, leases), check(other, leases)) == ((["held"] * 2, 0), (["held"] * 2, 2))
    for writer in holder, other:
        writer.extend(first)
        writer.stats(second, "working")
        writer.checkpoint(first, os.urandom(RECORD_BYTES), durable=True)
        assert check(holder, leases) == check(other, leases) == (["held"] * 2, 0)
    other.cancel(ACME, first.job_id)
    for queue in holder, other:
        assert (check(queue, leases), check(queue, leases)) == ((["cancelled", "held"], 1), (["cancelled", "held"], 0))


def test_cached_claim_is_held_after_the_heartbeat_of_another_process(holder, other):
    holder.enqueue(ACME, "job")
    lease = holder.lease_next(ACME, worker_id="w")
    other.checkpoint(lease, os.urandom(RECORD_BYTES))
    assert check(holder, [lease]) == (["held"], 0)


@pytest.mark.quick
def test_later_claim_of_the_same_worker_is_another_lease(holder, other):
    [first] = large_leases(holder, 1)
    future = Lease(ACME, first.job_id, "w", first.lease_generation + 1)
    assert holder.check_leases([first, future]) == ["held", "lost"]
    other.release(first)
    other.lease_next(ACME, worker_id="w")
    assert holder.check_leases([first, future]) == ["lost", "held"]


def test_records_are_read_once_and_in_pages(holder, other, monkeypatch):
    monkeypatch.setattr(lease_checks, "PAGE_BYTES", 2 * RECORD_BYTES)
    leases = large_leases(holder, 8)
    holder.complete(leases[3])
    repeats = MAX_CHECKED_LEASES // len(leases)
    with reply_sizes() as sizes:
        assert other.check_leases(leases * repeats) == [*["held"] * 3, "lost", *["held"] * 4] * repeats
    assert (sum(sizes) // RECORD_BYTES, max(sizes) // RECORD_BYTES) == (7, 2)


def test_findings_are_bounded(holder, monkeypatch):
    monkeypatch.setattr(lease_checks, "MAX_CHECKED_LEASES", 4)
    [lease] = large_leases(holder, 1)
    assert holder.check_leases([Lease(ACME, lease.job_id, f"v{n}", 1) for n in range(20)]) == ["lost"] * 20
    assert len(holder._engine._findings._recent | holder._engine._findings._older) == 8
