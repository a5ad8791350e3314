"""Per-scope counts of completed and failed attempts, from both sessions and in-process workers."""

from __future__ import annotations

import pytest

from telha_queue.errors import LeaseConflict
from telha_queue.job import Failure, JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server import throughput
from telha_queue.server.access import OWNER
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter, Totals

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def test_counts_only_accepted_outcomes(queue: Queue) -> None:
    counter = ThroughputCounter()
    ThroughputCounter().watch(queue)  # Simulates an earlier server on the same queue.
    counter.watch(queue)
    session = Session(queue, OWNER, counter)
    session.enqueue_many(ACME, [JobSpec("mail")] * 6)
    session.enqueue(GLOBEX, "mail")
    first, second, third, fourth, fifth = session.lease_many(ACME, 5, worker_id="w")
    queue.complete(first)  # Simulates an in-process worker.
    sixth = session.complete_and_lease(second)
    assert sixth is not None
    session.complete_many([third, first])
    session.fail(fourth, "no")
    session.fail_many([Failure(fifth, "no"), Failure(fourth, "twice")])
    with pytest.raises(LeaseConflict):
        session.complete(first)
    assert counter.totals(ACME) == counter.totals(None) == Totals(completed=3, failed=2)
    lease = session.lease_next(GLOBEX, worker_id="w")
    assert lease is not None
    with session.transaction() as txn:
        txn.complete(lease)
        txn.fail(sixth, "no")
    assert counter.totals(GLOBEX) == Totals(completed=1, failed=0)
    assert counter.totals(None) == Totals(completed=4, failed=3)
    session.enqueue_many(GLOBEX, [JobSpec("mail")] * 4)
    *done, failed = session.lease_many(GLOBEX, 3, worker_id="w")
    session.finish_many([*done, first], None, [Failure(second, "lost"), Failure(failed, "no")], n=1, worker_id="w")
    assert counter.totals(GLOBEX) == Totals(completed=3, failed=1)
    assert counter.totals(None) == Totals(completed=6, failed=4)
    assert counter.by_kind() == {ACME.key + b"mail": (3, 3), GLOBEX.key + b"mail": (3, 1)}


def test_scopes_over_limit_count_in_total(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(throughput, "MAX_SCOPES", 1)
    counter = ThroughputCounter()
    for scopes in ([ACME], [GLOBEX], [ACME, GLOBEX]):
        counter.completed([scope.key for scope in scopes])
    assert [counter.totals(scope).completed for scope in (None, ACME, GLOBEX)] == [4, 2, 0]


def test_kinds_over_limit_count_in_their_scope(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(throughput, "MAX_KIND_KEYS", 1)
    counter = ThroughputCounter()
    counter.completed([ACME.key + kind for kind in (b"mail", b"index", b"mail", b"sms")])
    assert counter.by_kind() == {ACME.key + b"mail": (2, 0), ACME.key: (2, 0)}
