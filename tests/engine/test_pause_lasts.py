"""How long a pause lasts, over restarts and reopenings, and how many there may be."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.job import JobSpec
from telha_queue.reports import MAX_PAUSES
from telha_queue.scope import Scope

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def test_a_pause_survives_a_restart_and_so_does_its_end(queue, reopen, clock):
    queue.enqueue_many(ACME, [JobSpec("embed"), JobSpec("index")])
    queue.pause(ACME, "embed", actor="alice")
    queue.pause(kind="index")
    told = queue.paused()
    queue = reopen(queue)
    assert queue.paused() == told
    assert queue.paused()[1].scope.name == "acme"
    assert queue.lease_next_any(worker_id="w") is None
    assert queue.resume(kind="index")
    queue = reopen(queue)
    assert queue.paused() == told[1:]
    assert queue.lease_next_any(worker_id="w").kind == "index"
    assert queue.lease_next_any(worker_id="w") is None


def test_a_pause_that_nobody_has_looked_at_since_a_restart_can_be_ended(queue, reopen):
    queue.enqueue(ACME, "embed")
    queue.pause(ACME)
    queue = reopen(queue)
    assert queue.resume(ACME)
    assert queue.lease_next(ACME, worker_id="w")


def test_a_pause_survives_that_the_store_is_opened_again(queue):
    queue.enqueue(ACME, "embed")
    queue.pause(ACME)
    queue._engine.reopen()
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.pause(GLOBEX)
    assert len(queue.paused()) == 2
    queue.resume(ACME)
    assert queue.lease_next(ACME, worker_id="w")


def test_so_many_may_be_paused_and_no_more(queue):
    queue.enqueue(ACME, "k7")
    for n in range(MAX_PAUSES):
        queue.pause(kind=f"k{n}")
    with pytest.raises(InvalidArgument, match="4096"):
        queue.pause(ACME)
    assert len(queue.paused()) == MAX_PAUSES
    queue.pause(kind="k0")  # which is paused
    assert queue.lease_next(ACME, worker_id="w") is None
    queue.resume(kind="k7")
    queue.pause(GLOBEX)
    assert queue.lease_next(ACME, worker_id="w")
