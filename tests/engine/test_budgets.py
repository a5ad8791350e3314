"""A `cost_rate` limit bounds the total cost that each key leases in a sliding window."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, add_priced, lease_all, lease_singly, lease_when_due, names
from wait_spy import LONG_SECS, SOON_SECS

from telha_queue import Lease, Queue
from telha_queue.config import WAKE_KIND
from telha_queue.errors import InvalidArgument, LeaseConflict
from telha_queue.limits import MAX_BUDGET, MAX_COST, Limit, LimitUsage, WaitReason


def used(queue, name="llm"):
    return sum(usage.cost for usage in queue.limit_usage(name))


def test_window_slides_to_the_microsecond(queue, clock):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a30")
    queue.complete_many(lease_all(queue))
    clock.advance(secs=20)
    add_priced(queue, "b60 c10 d30 e70")
    assert queue.ready_count() == 2
    assert names(lease_all(queue)) == "b60 c10"
    clock.advance_us(40_000_000 - 1)
    assert lease_all(queue) == []
    assert lease_when_due(queue, clock) == ("d30", 0.000001)
    assert lease_when_due(queue, clock) == ("e70", 20)


@pytest.mark.parametrize(
    ("by", "expected"), [("all", "a6"), ("scope", "a6 d6"), ("kind", "a6 c6"), ("group", "a6 b6 d6 e6")]
)
def test_each_key_has_its_own_budget(queue, by, expected):
    queue.set_limit("llm", by=by, cost_rate=(10, 60))
    add_priced(queue, "a6", group="g")
    add_priced(queue, "b6", group="h")
    add_priced(queue, "c6", kind="mail", group="g")
    add_priced(queue, "d6", GLOBEX, group="g")
    add_priced(queue, "e6")
    assert names(lease_singly(queue)) == expected


def test_budget_combines_with_a_rate_of_another_window(queue, clock):
    queue.set_limit("llm", rate=(2, 10), cost_rate=(100, 60))
    assert queue.limits() == [Limit("llm", rate=(2, 10), cost_rate=(100, 60))]
    add_priced(queue, "a10 b10 c70 d20")
    assert [lease_when_due(queue, clock) for _ in range(3)] == [("a10 b10", 0), ("c70", 10), ("d20", 50)]
    assert queue.limit_usage("llm") == [LimitUsage(None, None, 4, 1, cost=90)]


def test_every_lease_of_a_job_costs(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a40")
    queue.release(queue.extend(*lease_all(queue)))
    queue.fail(*lease_all(queue), "boom", delay_secs=0)
    assert (lease_all(queue), used(queue)) == ([], 80)


def test_default_cost_is_one_and_control_kinds_are_free(queue):
    queue.set_limit("llm", cost_rate=(2, 60))
    add(queue, "a b c")
    add_priced(queue, "w9", kind=WAKE_KIND)
    assert (names(lease_all(queue)), used(queue)) == ("a b w9", 2)


def test_largest_numbers_do_not_overflow(queue):
    queue.set_limit("llm", cost_rate=(MAX_BUDGET, 60))
    add(queue, "a b c", cost=MAX_COST)
    assert (names(lease_all(queue)), used(queue)) == ("a b c", 3 * MAX_COST)


def test_job_beyond_max_bytes_costs_nothing(queue):
    queue.set_limit("llm", cost_rate=(10, 60))
    add_priced(queue, "a5 b5 c5")
    assert names(queue.lease_many(None, 3, worker_id="w", max_bytes=1)) == "a5"
    assert names(lease_all(queue)) == "b5"


def test_costs_are_kept_until_the_limit_counts_other_jobs(queue):
    add_priced(queue, "a10 b10 c10 d10 e10")
    queue.set_limit("llm", kinds="sync", rate=(9, 60), cost_rate=(10, 60))
    assert names(lease_all(queue)) == "a10"
    queue.set_limit("llm", kinds="sync", cost_rate=(20, 90))
    assert names(lease_all(queue)) == "b10"
    queue.set_limit("llm", cost_rate=(10, 60))
    assert names(lease_all(queue)) == "c10"
    queue.set_limit("llm", rate=(9, 60))
    queue.set_limit("llm", rate=(9, 60), cost_rate=(10, 60))
    assert names(lease_all(queue)) == "d10"


def test_costs_survive_purge_and_restart(queue, clock, reopen):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a10 b20 c30")
    first, second = queue.lease_many(None, 2, worker_id="w")
    queue.report_cost(first, 50)
    queue.purge(ACME, [queue.complete(first).job_id])
    queue = reopen(queue)
    assert used(queue) == 70
    queue.report_cost(second, 21)
    queue = reopen(queue)
    assert used(queue) == 71
    assert lease_when_due(queue, clock) == ("c30", 60)


def test_call_overtaken_by_a_later_one_cannot_exceed_the_budget(queue, engine, clock):
    queue.set_limit("llm", by="scope", cost_rate=(10, 10))
    add_priced(queue, "a6 b6")
    add_priced(queue, "o6", GLOBEX)
    start_us = clock()
    lease_all(queue, ACME)
    clock.advance(secs=11)
    lease_all(queue, GLOBEX)
    (job,) = engine.lease_many(ACME.key, 1, 0, None, "w", 60_000_000, start_us + 1_000_000) or lease_all(queue)
    assert job.events[-1].at >= start_us + 10_000_000


def test_invalid_budget_is_rejected(queue):
    for cost_rate in ((0, 60), (MAX_BUDGET + 1, 60), (1.5, 60), (True, 60), (10, 0), (10, -1), 10, (1, 2, 3)):
        with pytest.raises(InvalidArgument, match="cost_rate"):
            queue.set_limit("llm", cost_rate=cost_rate)
    assert queue.limits() == []


# Oversized jobs


def test_oversized_job_is_reported_and_blocks_nobody(queue, assert_wakes):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    (large,) = add_priced(queue, "a101")
    add_priced(queue, "d101", delay_secs=1000)
    add_priced(queue, "b60")
    add_priced(queue, "c40", kind="mail")
    assert names(lease_all(queue)) == "b60 c40"
    assert queue.why_waiting(large) == [WaitReason("oversized", "llm")]
    assert queue.limit_usage("llm") == [LimitUsage(ACME, None, 2, 0, cost=100, oversized=1)]
    assert queue.oldest_ready() is None
    raised = assert_wakes(ACME, None, lambda: queue.set_limit("llm", by="scope", cost_rate=(201, 60)))
    assert names(raised) == "a101"


def test_job_that_is_oversized_in_one_limit_reserves_nothing_in_another(queue):
    queue.set_limit("tenant", by="scope", cost_rate=(50, 60))
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a90", kind="mail")
    add_priced(queue, "b50", GLOBEX)
    assert names(lease_all(queue)) == "b50"
    assert [usage.oversized for name in ("tenant", "llm") for usage in queue.limit_usage(name)] == [1, 0, 0]


def test_lowered_budget_makes_a_waiting_job_oversized(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a30 b80 c10")
    assert names(lease_all(queue)) == "a30"
    queue.set_limit("llm", cost_rate=(79, 60))
    assert names(lease_all(queue)) == "c10"


def test_oversized_holder_keeps_its_ordered_key(queue):
    queue.set_limit("order", running=1, ordered=True)
    first, second = add_priced(queue, "a20 b1")
    queue.release(*lease_all(queue))
    queue.set_limit("llm", cost_rate=(10, 60))
    assert lease_all(queue) == []
    assert queue.why_waiting(second) == [WaitReason("ordered", "order", jobs=(first.job_id,))]


# Reported costs


def test_reported_cost_replaces_the_estimate_in_every_budget(queue, clock):
    queue.set_limit("llm", cost_rate=(100, 60))
    queue.set_limit("tenant", by="scope", cost_rate=(500, 600))
    add_priced(queue, "a40")
    (lease,) = lease_all(queue)
    clock.advance(secs=10)
    queue.report_cost(lease, 5)
    job = queue.report_cost(lease, 70)
    assert (job.cost, job.events[-1].transition, job.events[-1].detail) == (40, "stats", "cost 70")
    assert (used(queue), used(queue, "tenant")) == (70, 70)
    clock.advance(secs=50)
    queue.report_cost(lease, 90)
    assert (used(queue), used(queue, "tenant")) == (0, 90)


def test_report_changes_only_its_own_lease(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a10 b10")
    first, _ = lease_all(queue)
    queue.release(queue.report_cost(first, 3))
    (again,) = lease_all(queue)
    assert used(queue) == 23
    queue.report_cost(again, 1)
    assert used(queue) == 14


def test_lease_from_before_the_budget_costs_nothing(queue):
    add_priced(queue, "a10")
    (lease,) = lease_all(queue)
    queue.report_cost(lease, 20)
    queue.set_limit("llm", cost_rate=(100, 60))
    queue.report_cost(lease, 30)
    assert used(queue) == 0


def test_free_job_fits_a_full_budget_but_not_an_overdrawn_one(queue, clock):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a100 b0")
    first, _ = lease_all(queue)
    queue.report_cost(first, 101)
    add_priced(queue, "c0")
    assert lease_when_due(queue, clock) == ("c0", 60)


def test_lower_cost_wakes_waiters(queue, assert_wakes):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add_priced(queue, "a90 b50 c50")
    (lease,) = lease_all(queue)
    assert names(assert_wakes(ACME, None, lambda: queue.report_cost(lease, 50))) == "b50"


def test_rejected_report_changes_nothing(queue, assert_rejected):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a10")
    (stale,) = lease_all(queue)
    queue.release(stale)
    (lease,) = lease_all(queue)
    for other in (stale, Lease(ACME, lease.job_id, "another", lease.lease_generation)):
        with assert_rejected(queue, LeaseConflict):
            queue.report_cost(other, 0)
    for cost in (-1, MAX_COST + 1, 1.0, True, None):
        with assert_rejected(queue, InvalidArgument, case=repr(cost)):
            queue.report_cost(lease, cost)
    queue.complete(lease)
    with assert_rejected(queue, LeaseConflict):
        queue.report_cost(lease, 0)
    assert used(queue) == 20


# Reports and waiting


def test_wait_reason_says_when_enough_leaves_the_window(queue, clock):
    queue.set_limit("llm", cost_rate=(100, 60))
    start_us = clock()
    for word in ("a30", "b30", "c30"):
        add_priced(queue, word)
        lease_all(queue)
        clock.advance(secs=1)
    first, behind = add_priced(queue, "d40 e5")
    second, third = add_priced(queue, "f30 g61", kind="mail")
    assert queue.why_waiting(first) == [WaitReason("cost", "llm", start_us + 60_000_000)]
    assert queue.why_waiting(behind) == []
    assert queue.why_waiting(second) == [WaitReason("cost", "llm", start_us + 61_000_000, (first.job_id,))]
    assert queue.why_waiting(third) == [WaitReason("cost", "llm", None, (first.job_id,))]


def test_reasons_are_sorted_within_a_limit(queue):
    queue.set_limit("llm", running=1, rate=(1, 60), cost_rate=(10, 60))
    _, costly, large = add_priced(queue, "a6 b6 c11")
    lease_all(queue)
    queue.cool_down("llm", 5)
    assert [each.reason for each in queue.why_waiting(costly)] == ["running", "rate", "cost", "cooldown"]
    assert [each.reason for each in queue.why_waiting(large)] == ["running", "rate", "oversized", "cooldown"]


@pytest.mark.parametrize("rule", [{"running": 1}, {"rate": (1, 60)}, {"cost_rate": (10, 60)}], ids="".join)
def test_oldest_ready_ignores_jobs_that_a_limit_blocks(queue, clock, rule):
    queue.set_limit("llm", by="group", **rule)
    _, blocked = add_priced(queue, "a6 b6", group="full")
    (lease,) = lease_all(queue)
    assert queue.oldest_ready() is None
    clock.advance(secs=1)
    (free,) = add_priced(queue, "c6", group="free")
    assert queue.oldest_ready() == queue.oldest_ready(ACME, "sync") == free.created_at
    queue.complete(lease)
    clock.advance(secs=60)
    assert queue.oldest_ready() == blocked.created_at


def test_usage_lists_stalled_keys_first_and_then_the_busiest(queue, clock):
    queue.set_limit("llm", by="group", cost_rate=(100, 60), waiting=2)
    for group, word in {"cheap": "a5", "costly": "b50", "free": "c0"}.items():
        add_priced(queue, word, group=group)
    queue.complete_many(lease_all(queue))
    add_priced(queue, "d1", group="running")
    lease_all(queue)
    for group, words in {"full": "e1 f1", "idle": "g1", "large": "h101", "cheap": "i1"}.items():
        add_priced(queue, words, group=group)
    queue.cool_down("llm", 5, scope=ACME, group="cooling")
    assert queue.limit_usage("llm") == [
        LimitUsage(ACME, "cooling", 0, 0, cooldown_until=clock() + 5_000_000),
        LimitUsage(ACME, "full", 0, 0, waiting=2),
        LimitUsage(ACME, "large", 0, 0, waiting=1, oversized=1),
        LimitUsage(ACME, "running", 1, 0, cost=1),
        LimitUsage(ACME, "costly", 0, 0, cost=50),
        LimitUsage(ACME, "cheap", 0, 0, cost=5, waiting=1),
    ]


def test_oversized_job_does_not_make_waiters_spin(queue, clock):
    queue.set_limit("llm", cost_rate=(10, 60))
    add_priced(queue, "a11", delay_secs=1)
    clock.advance(secs=2)
    assert lease_all(queue) == []
    assert queue.next_due(ACME, None, queue.ready_ticket(ACME)) is None


def test_window_that_opened_since_the_ticket_is_due(queue, clock):
    queue.set_limit("llm", cost_rate=(10, 60))
    add_priced(queue, "a10 b5 c5")
    lease_all(queue)
    ticket = queue.ready_ticket(ACME)
    clock.advance(secs=61)
    queue.lease_next(ACME, worker_id="another")
    assert queue.next_due(ACME, None, ticket) <= clock()


@pytest.mark.timeout(3 * SOON_SECS)
def test_waiter_wakes_when_its_job_fits(engine):
    queue = Queue(engine)
    queue.set_limit("llm", cost_rate=(10, 0.05))
    add_priced(queue, "a6 b6")
    first, second = (queue.lease_next(ACME, worker_id="w", wait_secs=LONG_SECS) for _ in range(2))
    assert second.events[-1].at - first.events[-1].at >= 50_000


def test_oldest_ready_of_a_scope_agrees_with_the_wait_reasons(queue):
    queue.set_limit("llm", cost_rate=(10, 60))
    add_priced(queue, "a2", GLOBEX)
    add_priced(queue, "b3", GLOBEX, "mail")
    (job,) = add_priced(queue, "c8")
    assert [each.reason for each in queue.why_waiting(job)] == ["cost"]
    assert queue.oldest_ready(ACME) is None
