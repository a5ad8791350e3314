"""A cooldown closes one key of a limit for a time. `throttle` starts one on behalf of a leased job."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, lease_all, lease_when_due, names
from wait_spy import LONG_SECS, SOON_SECS

from telha_queue import JobState, Queue
from telha_queue.config import WAKE_KIND
from telha_queue.errors import InvalidArgument, LeaseConflict
from telha_queue.limits import MAX_THROTTLE_SECS, LimitUsage, WaitReason
from telha_queue.reports import Pause


def cooling(queue):
    """Return the seconds that remain of the cooldown of each limit that has one."""
    usages = ((limit.name, usage) for limit in queue.limits() for usage in queue.limit_usage(limit.name))
    return {name: (usage.cooldown_until - queue.now_us()) / 1e6 for name, usage in usages if usage.cooldown_until}


@pytest.mark.parametrize(
    ("by", "key", "unaffected"),
    [
        ("scope", {"scope": ACME}, "x w"),
        ("group", {"scope": ACME, "group": "g"}, "b x w"),
        ("kind", {"kind": "sync"}, "b w"),
        ("all", {}, "w"),
    ],
    ids=["scope", "group", "kind", "all"],
)
def test_cooldown_closes_its_key_until_it_ends(queue, clock, by, key, unaffected):
    queue.set_limit("api", by=by, running=9)
    queue.cool_down("api", 30, **key)
    (job,) = add(queue, "a", group="g")
    add(queue, "b", kind="mail")
    add(queue, "x", GLOBEX, group="g")
    add(queue, "w", kind=WAKE_KIND, group="g")
    assert names(lease_all(queue)) == unaffected
    assert (queue.ready_count(), queue.oldest_ready()) == (0, None)
    assert queue.why_waiting(job) == [WaitReason("cooldown", "api", clock() + 30_000_000)]
    clock.advance_us(30_000_000 - 1)
    assert lease_when_due(queue, clock, ACME, "sync") == ("a", 0.000001)
    assert cooling(queue) == {}


def test_operator_shortens_or_ends_a_cooldown(queue, clock, assert_wakes):
    queue.set_limit("api", by="scope", rate=(9, 60))
    add(queue, "a")
    queue.cool_down("api", 600, scope=ACME)
    assert lease_all(queue) == []
    queue.cool_down("api", 5, scope=ACME)
    assert lease_when_due(queue, clock) == ("a", 5)
    add(queue, "b")
    queue.cool_down("api", 600, scope=ACME)
    assert names(assert_wakes(ACME, None, lambda: queue.cool_down("api", 0, scope=ACME))) == "b"


def test_cooldown_lasts_until_the_limit_is_removed_or_counts_by_another_key(queue):
    for reset in (lambda: queue.remove_limit("api"), lambda: queue.set_limit("api", by="kind", running=9)):
        queue.set_limit("api", by="scope", running=9)
        queue.cool_down("api", 30, scope=ACME)
        add(queue, "a")
        queue.set_limit("api", by="scope", kinds="sync", cost_rate=(9, 60))
        assert lease_all(queue) == []
        reset()
        queue.set_limit("api", by="scope", running=9)
        assert names(lease_all(queue)) == "a"


def test_cooldown_is_ignored_while_the_limit_only_bounds_a_backlog(queue):
    queue.set_limit("api", running=9)
    queue.cool_down("api", 30)
    queue.set_limit("api", waiting=9)
    add(queue, "a")
    assert (names(lease_all(queue)), cooling(queue)) == ("a", {})


def test_cooldown_survives_restart(queue, clock, reopen):
    queue.set_limit("api", by="scope", running=9)
    for scope in (ACME, GLOBEX):
        queue.cool_down("api", 30, scope=scope)
    queue.cool_down("api", 0, scope=GLOBEX)
    queue = reopen(queue)
    assert queue.limit_usage("api") == [LimitUsage(ACME, None, 0, 0, cooldown_until=clock() + 30_000_000)]
    add(queue, "a")
    assert lease_when_due(queue, clock) == ("a", 30)


@pytest.mark.timeout(3 * SOON_SECS)
def test_waiter_wakes_when_the_cooldown_ends(engine):
    queue = Queue(engine)
    queue.set_limit("api", running=9)
    (job,) = add(queue, "a")
    queue.cool_down("api", 0.05)
    assert queue.lease_next(ACME, worker_id="w", wait_secs=LONG_SECS).events[-1].at >= job.events[0].at + 50_000


def test_invalid_cooldown_is_rejected(queue):
    queue.set_limit("api", by="scope", running=1)
    queue.set_limit("backlog", waiting=1)
    for name, secs, key, message in (
        ("unknown", 1, {}, "no limit named"),
        ("backlog", 1, {}, "only bounds a backlog"),
        ("api", 1, {}, "is by scope"),
        ("api", 1, {"scope": ACME, "group": "g"}, "is by scope"),
        ("api", -1, {"scope": ACME}, "secs"),
        ("api", float("nan"), {"scope": ACME}, "secs"),
    ):
        with pytest.raises(InvalidArgument, match=message):
            queue.cool_down(name, secs, **key)
    assert cooling(queue) == {}


# Throttling


def test_throttle_uses_no_attempt_and_holds_back_the_key(queue, clock):
    queue.set_limit("api", by="scope", running=1)
    add(queue, "a b")
    job = queue.throttle(*lease_all(queue), 30)
    assert (job.state, job.attempts, job.not_before) == (JobState.PENDING, 0, clock() + 30_000_000)
    assert job.events[-2].detail == "throttled for 30 s"
    add(queue, "x", GLOBEX)
    assert names(lease_all(queue)) == "x"
    assert lease_when_due(queue, clock) == ("a", 30)


@pytest.mark.parametrize(
    ("limits", "name", "expected"),
    [
        ("slots starts tokens", None, "starts tokens"),
        ("slots starts tokens", "slots", "slots"),
        ("slots mail", None, "slots"),
        ("backlog mail", None, ""),
        ("tenant starts slots", None, "tenant"),
        ("pinned starts", None, "pinned"),
        ("tenant starts", "starts", "starts"),
    ],
)
def test_throttle_prefers_metered_limits_and_falls_back_to_a_pause(queue, clock, limits, name, expected):
    rules = {
        "slots": {"running": 9},
        "starts": {"rate": (9, 60)},
        "tokens": {"cost_rate": (9, 60)},
        "tenant": {"by": "scope", "running": 9},
        "pinned": {"scope": ACME, "running": 9},
        "backlog": {"waiting": 9},
        "mail": {"kinds": "mail", "rate": (9, 60)},
    }
    for each in limits.split():
        queue.set_limit(each, **rules[each])
    add(queue, "a")
    queue.throttle(*lease_all(queue), 30, limit=name)
    assert cooling(queue) == dict.fromkeys(expected.split(), 30)
    assert queue.paused() == ([] if expected else [Pause(ACME, "sync", clock(), "throttled", clock() + 30_000_000)])


def test_throttle_only_extends_a_cooldown(queue):
    queue.set_limit("api", rate=(9, 60))
    add(queue, "a b c d")
    for lease, secs, expected in zip(lease_all(queue), (30, 10, 0, 40), (30, 30, 30, 40), strict=True):
        queue.throttle(lease, secs)
        assert cooling(queue) == {"api": expected}


def test_rejected_throttle_holds_back_nothing(queue, assert_rejected):
    queue.set_limit("api", rate=(9, 60))
    queue.set_limit("mail", kinds="mail", rate=(9, 60))
    add(queue, "a")
    (stale,) = lease_all(queue)
    queue.release(stale)
    (lease,) = lease_all(queue)
    with assert_rejected(queue, LeaseConflict):
        queue.throttle(stale, 30)
    for secs, name in ((-1, None), (MAX_THROTTLE_SECS + 1, None), ("30", None), (30, "mail"), (30, "unknown")):
        with assert_rejected(queue, InvalidArgument, case=f"{secs} {name}"):
            queue.throttle(lease, secs, limit=name)
    assert (cooling(queue), queue.paused()) == ({}, [])
