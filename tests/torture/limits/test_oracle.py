"""The oracle agrees with the memory engine, and the harnesses detect a queue that breaks its limits."""

from __future__ import annotations

import pytest

from telha_queue import Queue, Scope
from telha_queue.testing import ManualClock, memory_queue
from tests.seed import SEED
from tests.torture.harness import Request
from tests.torture.limits import properties
from tests.torture.limits.audit import audit
from tests.torture.limits.oracle import Limit, Oracle
from tests.torture.limits.sequence import Sequence


def test_memory_engine_matches_oracle(tmp_path):
    assert properties.run(Request("ci", 2, SEED, tmp_path), properties.in_memory).failures == ()


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        (lambda _: {"running": 99, "ordered": False}, "limit exceeded"),
        (lambda _: {"running": 1}, "idle slot"),
        (lambda budget: {"cost_rate": budget and (budget[0], budget[1] - 2)}, "limit exceeded"),
        (lambda budget: {"cost_rate": budget and (budget[0], budget[1] + 9)}, "wrong order"),
    ],
)
def test_sequences_detect_wrong_limit(tmp_path, monkeypatch, fault, message):
    set_limit = Queue.set_limit

    def set_wrong_limit(queue, name, **rules):
        set_limit(queue, name, **rules | fault(rules["cost_rate"]))

    monkeypatch.setattr(Queue, "set_limit", set_wrong_limit)
    monkeypatch.setattr(Sequence, "_count_ready", lambda _: None)
    assert message in "".join(properties.run(Request("ci", 6, 2, tmp_path), properties.in_memory).failures)


@pytest.mark.parametrize(
    ("enforced", "expected", "message"),
    [
        ({"running": 3}, {"running": 2}, "limit exceeded (limit: running)"),
        ({"rate": (3, 60)}, {"rate": (2, 60)}, "limit exceeded (limit: rate)"),
        ({"running": 1}, {"running": 1, "ordered": True}, "limit exceeded (limit: ordered)"),
        ({"waiting": 4}, {"waiting": 3}, "limit exceeded (waiting)"),
        ({"cost_rate": (9, 60)}, {"cost_rate": (8, 60)}, "limit exceeded (limit: cost_rate)"),
        ({"cost_rate": (8, 60)}, {"cost_rate": (9, 60)}, "idle slot"),
        ({"running": 2}, {"running": 3}, "idle slot"),
        ({"rate": (3, 60)}, {"rate": (4, 60)}, "idle slot"),
    ],
)
def test_audit_detects_wrong_limit(enforced, expected, message):
    queue = memory_queue(clock=ManualClock())
    queue.keep_changes()
    queue.set_limit("limit", by="group", **enforced)
    for _ in range(4):
        queue.enqueue(Scope.SYSTEM, "job", group="g", cost=3)
    queue.fail(queue.lease_next(Scope.SYSTEM, worker_id="w"), "error")
    queue.lease_many(None, 4, worker_id="w")
    assert audit(queue, Oracle({"limit": Limit("group", **enforced)}))[0] == []
    [failure], _ = audit(queue, Oracle({"limit": Limit("group", **expected)}))
    assert failure.startswith(message)
