"""Setting, listing and removing limits."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, names

from telha_queue import Exact, Scope
from telha_queue.errors import BacklogFull, InvalidArgument, StoreClosed
from telha_queue.limits import MAX_LIMITS, Limit, LimitUsage, WaitReason

pytestmark = pytest.mark.quick


def test_limits_are_listed_by_name_and_survive_restart(queue, reopen):
    expected = [
        Limit("Z", by="scope", waiting=2**31 - 1),
        Limit("crm", ACME, (Exact("mail"), "sync:"), "group", 1, (1_000_000, 0.25), True, 7),
        Limit("é" * 64, Scope.SYSTEM, by="kind", running=2**31 - 1),
    ]
    for limit in (*reversed(expected), Limit("removed", running=1)):
        queue.set_limit(**limit._asdict())
    assert queue.remove_limit("removed")
    assert not queue.remove_limit("removed")
    assert queue.limits() == expected
    limits = reopen(queue).limits()
    assert limits == expected
    assert limits[1].scope.name == "acme"
    assert [type(kind) for kind in limits[1].kinds] == [Exact, str]


def test_all_rules_apply_together(queue, clock):
    queue.set_limit("crm", by="group", running=1, rate=(1, 5), ordered=True, waiting=2)
    first, second = add(queue, "a b", group="g")
    with pytest.raises(BacklogFull):
        add(queue, "c", group="g")
    assert queue.ready_count() == 1
    (lease,) = lease_all(queue)
    assert queue.limit_usage("crm") == [LimitUsage(ACME, "g", 1, 1, waiting=1)]
    rate = WaitReason("rate", "crm", clock() + 5_000_000)
    assert queue.why_waiting(second) == [WaitReason("running", "crm"), rate]
    queue.release(lease)
    assert queue.why_waiting(second) == [rate, WaitReason("ordered", "crm", jobs=(first.job_id,))]
    clock.advance(secs=5)
    assert names(queue.list(ready=True, group="g")) == names(lease_all(queue)) == "a"


def test_setting_a_limit_again_replaces_every_field(queue):
    queue.set_limit("crm", scope=ACME, by="group", running=1, ordered=True)
    queue.set_limit("crm", waiting=5)
    assert queue.limits() == [Limit("crm", waiting=5)]


def test_invalid_limit_changes_nothing(queue):
    queue.set_limit("crm", running=3)
    invalid = {
        "name": ("", "x" * 129, "a\0", None),
        "scope": ("acme",),
        "kinds": ("", [], b"sync"),
        "by": ("tenant", None),
        "running": (None, 0, -1, 2**31, 1.0, True),
        "rate": (5, "12", (5,), (0, 1), (1.5, 1), (1_000_001, 1), (1, 0), (1, 1e-9), (1, float("nan"))),
        "ordered": (True, 0),
        "waiting": (0, 2**31, "5"),
    }
    for field, values in invalid.items():
        for value in values:
            with pytest.raises(InvalidArgument, match=field.removesuffix("s")):
                queue.set_limit(**{"name": "crm", "running": 2, field: value})
    assert queue.limits() == [Limit("crm", running=3)]


def test_number_of_limits_is_bounded(queue):
    for n in range(MAX_LIMITS):
        queue.set_limit(f"{n:02}", running=2)
    with pytest.raises(InvalidArgument, match="at most 64 limits"):
        queue.set_limit("extra", running=1)
    queue.set_limit("63", running=1)
    add(queue, "a b")
    assert names(lease_all(queue)) == "a"
    assert len(queue.limits()) == MAX_LIMITS


def test_usage_lists_busiest_keys_first(queue):
    for by in ("group", "scope", "kind", "all"):
        queue.set_limit(by, by=by, running=9, rate=(9, 60) if by == "group" else None)
    add(queue, "a b", group="done")
    queue.complete_many(lease_all(queue))
    add(queue, "c d", group="g")
    add(queue, "e", GLOBEX, "mail", group="g")
    lease_all(queue)
    add(queue, "f", group="idle")
    assert queue.limit_usage("group") == [
        LimitUsage(ACME, "g", 2, 2),
        LimitUsage(GLOBEX, "g", 1, 1),
        LimitUsage(ACME, "done", 0, 2),
    ]
    assert queue.limit_usage("scope", max_keys=1) == [LimitUsage(ACME, None, 2, 0)]
    assert queue.limit_usage("kind") == [LimitUsage(None, "sync", 2, 0), LimitUsage(None, "mail", 1, 0)]
    assert queue.limit_usage("all") == [LimitUsage(None, None, 3, 0)]
    assert queue.limit_usage("unknown") == []


def test_closed_queue_rejects_limit_calls(queue):
    queue.close()
    for call in (
        queue.limits,
        queue.weights,
        queue.ready_count,
        lambda: queue.set_limit("crm", running=1),
        lambda: queue.remove_limit("crm"),
        lambda: queue.limit_usage("crm"),
        lambda: queue.set_weight(Scope.SYSTEM, 2),
    ):
        with pytest.raises(StoreClosed):
            call()
