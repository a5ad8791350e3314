"""What has ended in a queue that is served, counted by scope, whoever did it."""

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

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def test_what_ended_is_counted_and_nothing_that_was_refused(queue: Queue) -> None:
    counted = ThroughputCounter()
    ThroughputCounter().watch(queue)  # of a server before this one
    counted.watch(queue)
    session = Session(queue, OWNER, counted)
    session.enqueue_many(ACME, [JobSpec("mail")] * 6)
    session.enqueue(GLOBEX, "mail")
    first, second, third, fourth, fifth = session.lease_many(ACME, 5, worker_id="w")
    queue.complete(first)  # by a worker beside the server
    sixth = session.complete_and_lease(second)
    assert sixth is not None
    session.complete_many([third, first])
    session.fail(fourth, "no")
    session.fail_many([Failure(fifth, "no"), Failure(fourth, "twice")])
    with pytest.raises(LeaseConflict):
        session.complete(first)
    assert counted.totals(ACME) == counted.totals(None) == Totals(completed=3, failed=2)
    lease = session.lease_next(GLOBEX, worker_id="w")
    assert lease is not None
    with session.transaction() as together:
        together.complete(lease)
        together.fail(sixth, "no")
    assert counted.totals(GLOBEX) == Totals(completed=1, failed=0)
    assert counted.totals(None) == Totals(completed=4, failed=3)


def test_scopes_beyond_the_bound_count_in_the_sum(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(throughput, "MAX_SCOPES", 1)
    counted = ThroughputCounter()
    for scopes in ([ACME], [GLOBEX], [ACME, GLOBEX]):
        counted.completed([scope.key for scope in scopes])
    assert [counted.totals(scope).completed for scope in (None, ACME, GLOBEX)] == [4, 2, 0]
