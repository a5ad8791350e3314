"""An override replaces the numbers of a limit for one key."""

from __future__ import annotations

from contextlib import suppress

import pytest
from named_jobs import ACME, GLOBEX, add, add_priced, lease_all, lease_when_due, names

from telha_queue.engines.interface import OverrideSpec
from telha_queue.errors import BacklogFull, InvalidArgument
from telha_queue.limits import LimitOverride, LimitUsage, WaitReason


@pytest.mark.parametrize(
    ("default", "override"),
    [
        pytest.param({"running": 2}, {"running": 3}, id="running"),
        pytest.param({"rate": (2, 60)}, {"rate": (3, 60)}, id="rate"),
        pytest.param({"cost_rate": (2, 60)}, {"cost_rate": (3, 60)}, id="cost_rate"),
    ],
)
@pytest.mark.parametrize(
    ("by", "key"),
    [("scope", {"scope": ACME}), ("group", {"scope": ACME, "group": "g"}), ("kind", {"kind": "sync"})],
    ids=["scope", "group", "kind"],
)
def test_override_applies_to_its_key_only(queue, assert_wakes, by, key, default, override):
    queue.set_limit("api", by=by, **default)
    add(queue, "a b c d", group="g")
    add(queue, "x y z", GLOBEX, "mail", group="g")
    assert names(lease_all(queue)) == "a b x y"
    assert names(assert_wakes(None, None, lambda: queue.set_limit_override("api", **key, **override))) == "c"


def test_ready_jobs_follow_an_override_above_the_default(queue):
    queue.set_limit("api", by="group", running=1)
    queue.set_limit_override("api", scope=ACME, group="g", running=3)
    add(queue, "a b c d", group="g")
    add(queue, "e f", group="h")
    assert queue.ready_count() == 4
    assert names(queue.list(ready=True)) == names(lease_all(queue)) == "a b c e"


def test_removing_a_lower_override_wakes_waiters(queue, assert_wakes):
    queue.set_limit("api", by="scope", running=2)
    queue.set_limit_override("api", scope=ACME, running=1)
    add(queue, "a b c")
    assert names(lease_all(queue)) == "a"
    assert names(assert_wakes(ACME, None, lambda: queue.remove_limit_override("api", scope=ACME))) == "b"
    assert queue.remove_limit_override("api", scope=ACME) is False


@pytest.mark.parametrize("rule", ["rate", "cost_rate"])
@pytest.mark.parametrize("secs", [10, 600])
def test_override_has_its_own_window(queue, clock, rule, secs):
    queue.set_limit("api", by="scope", **{rule: (1, 60)})
    queue.set_limit_override("api", scope=ACME, **{rule: (1, secs)})
    add(queue, "a b")
    assert names(lease_all(queue)) == "a"
    clock.advance(secs=secs - 1)
    add(queue, "x", GLOBEX)
    assert names(lease_all(queue)) == "x"  # may trim old starts
    assert lease_when_due(queue, clock) == ("b", 1)


def test_omitted_numbers_are_inherited(queue, clock):
    queue.set_limit("api", by="scope", running=1, rate=(2, 60))
    queue.set_limit_override("api", scope=ACME, running=5, rate=(5, 60))
    queue.set_limit_override("api", scope=ACME, running=9)
    *_, last = add(queue, "a b c d")
    assert names(lease_all(queue)) == "a b"
    queue.set_limit("api", by="scope", running=1, rate=(3, 60))
    assert names(lease_all(queue)) == "c"
    assert queue.why_waiting(last) == [WaitReason("rate", "api", clock() + 60_000_000)]
    assert queue.limit_usage("api") == [LimitUsage(ACME, None, 3, 3, override=LimitOverride(ACME, None, running=9))]


def test_override_decides_which_jobs_are_oversized(queue, assert_wakes):
    queue.set_limit("api", by="scope", cost_rate=(100, 60))
    queue.set_limit_override("api", scope=GLOBEX, cost_rate=(10, 60))
    add_priced(queue, "a200")
    add_priced(queue, "x11 y10", GLOBEX)
    assert names(lease_all(queue)) == "y10"
    raised = assert_wakes(None, None, lambda: queue.set_limit_override("api", scope=ACME, cost_rate=(200, 60)))
    assert names(raised) == "a200"


@pytest.mark.parametrize("capacity", [1, 3])
def test_override_bounds_the_backlog(queue, capacity):
    queue.set_limit("api", by="scope", waiting=2)
    queue.set_limit_override("api", scope=ACME, waiting=capacity)
    for scope, expected in ((ACME, capacity), (GLOBEX, 2)):
        add(queue, "job " * expected, scope)
        with pytest.raises(BacklogFull) as caught:
            queue.enqueue(scope, "sync")
        assert caught.value.waiting == expected
    assert {usage.scope: usage.waiting for usage in queue.limit_usage("api")} == {ACME: capacity, GLOBEX: 2}


def test_number_is_ignored_once_the_limit_lacks_its_rule_or_is_ordered(queue):
    queue.set_limit("api", by="scope", running=1, cost_rate=(9, 60))
    queue.set_limit_override("api", scope=ACME, running=3, cost_rate=(1, 60))
    add_priced(queue, "a5 b5 c5 d5")
    queue.set_limit("api", by="scope", running=1, ordered=True)
    assert names(lease_all(queue)) == "a5"
    queue.set_limit("api", by="scope", running=1)
    assert names(lease_all(queue)) == "b5 c5"


def test_overrides_last_until_the_limit_is_removed_or_counts_by_another_key(queue):
    for reset in (lambda: queue.remove_limit("api"), lambda: queue.set_limit("api", by="kind", running=1)):
        queue.set_limit("api", by="scope", running=1)
        queue.set_limit_override("api", scope=ACME, running=2)
        queue.set_limit("api", by="scope", kinds="sync", running=5)
        assert queue.limit_overrides("api") == [LimitOverride(ACME, None, running=2)]
        reset()
        assert queue.limit_overrides("api") == []
        queue.set_limit("api", by="scope", running=1)
        assert queue.limit_overrides("api") == []
    add(queue, "a b")
    assert names(lease_all(queue)) == "a"


def test_overrides_are_listed_in_key_order(queue):
    expected = [
        LimitOverride(scope, group, rate=(2, 0.5))
        for scope in sorted((ACME, GLOBEX), key=lambda scope: scope.key)
        for group in ("a", "aa", "b", "é")
    ]
    for name in ("ap", "api", "api2"):
        queue.set_limit(name, by="group", rate=(1, 60))
    for name in ("ap", "api2"):
        queue.set_limit_override(name, scope=ACME, group="other", rate=(1, 1))
    for override in reversed(expected):
        queue.set_limit_override("api", scope=override.scope, group=override.key, rate=(2, 0.5))
    assert queue.limit_overrides("api") == expected
    assert queue.limit_overrides("api", limit=3, after=expected[1]) == expected[2:5]
    assert queue.limit_overrides("api", after=expected[-1]) == queue.limit_overrides("unknown") == []


def test_overrides_survive_restart(queue, clock, reopen):
    queue.set_limit("api", scope=ACME, by="group", cost_rate=(10, 60))
    for group in ("g", "removed"):
        queue.set_limit_override("api", group=group, cost_rate=(30, 600))
    queue.remove_limit_override("api", group="removed")
    add_priced(queue, "a20 b20", group="g")
    lease_all(queue)
    clock.advance(secs=100)
    queue = reopen(queue)
    assert queue.limit_overrides("api") == [LimitOverride(ACME, "g", cost_rate=(30, 600))]
    assert lease_when_due(queue, clock) == ("b20", 500)


def test_invalid_override_is_rejected(queue):
    queue.set_limit("api", scope=ACME, by="group", running=1, ordered=True, rate=(5, 60))
    queue.set_limit("single", running=1)
    for name, arguments, message in (
        ("unknown", {"group": "g", "rate": (1, 1)}, "no limit named"),
        ("single", {"running": 2}, "single key"),
        ("api", {"rate": (1, 1)}, "is by group"),
        ("api", {"group": "g", "kind": "sync", "rate": (1, 1)}, "is by group"),
        ("api", {"scope": GLOBEX, "group": "g", "rate": (1, 1)}, "another scope"),
        ("api", {"group": "g"}, "nothing to override"),
        ("api", {"group": "g", "cost_rate": (1, 1)}, "no cost_rate"),
        ("api", {"group": "g", "running": 2}, "ordered"),
        ("api", {"group": "g", "rate": (0, 1)}, "rate"),
    ):
        with pytest.raises(InvalidArgument, match=message):
            queue.set_limit_override(name, **arguments)
    assert queue.limit_overrides("api") == queue.limit_overrides("single") == []


def test_engine_stores_nothing_for_a_limit_that_changed_meanwhile(queue, engine, clock):
    queue.set_limit("api", by="kind", running=1)
    for name, scope, key in (("api", ACME.key, None), ("api", ACME.key, "sync"), ("removed", None, "sync")):
        with suppress(InvalidArgument):  # a server validates the call again
            assert engine.set_override(OverrideSpec(name, scope, key, running=2), clock()) is False
        with suppress(InvalidArgument):
            assert engine.cool_down(name, scope, key, clock() + 10**6, False, clock()) is False
    assert queue.limit_overrides("api") == queue.limit_usage("api") == []
