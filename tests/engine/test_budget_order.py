"""Under a budget, cheap jobs do not starve an expensive one, and no two jobs wait for each other."""

from __future__ import annotations

import pytest
from named_jobs import ACME, GLOBEX, add, add_priced, lease_all, lease_singly, lease_when_due, names

from telha_queue import Scope

A, B, C = sorted(map(Scope.named, ("acme", "globex", "initech")), key=lambda scope: scope.key)


def fill_window(queue, clock, scope=ACME):
    """Use a budget of 100 per 10 seconds evenly, so that 20 become free every 2 seconds."""
    queue.set_limit("llm", kinds="llm:", cost_rate=(100, 10))
    for _ in range(5):
        add_priced(queue, "s20", scope, "llm:cheap")
        queue.complete_many(lease_all(queue))
        clock.advance(secs=2)


def rounds_until_leased(name, clock, poll):
    """Call `poll` every 2 seconds, and return how many calls it took to lease a job."""
    for rounds in range(1, 13):
        if name in names(poll()).split():
            return rounds
        clock.advance(secs=2)
    raise AssertionError(f"{name} starves")


@pytest.mark.parametrize("lease", [lease_all, lease_singly])
def test_expensive_job_is_not_overtaken_within_its_kind(queue, clock, lease):
    fill_window(queue, clock)
    add_priced(queue, "x80", GLOBEX, "llm:cheap")
    add_priced(queue, "c10 " * 30, ACME, "llm:cheap")
    assert rounds_until_leased("x80", clock, lambda: lease(queue)) == 4


@pytest.mark.parametrize("filters", [[["llm:cheap", "llm:large"]], ["llm:cheap", "llm:large"]], ids=["one", "two"])
def test_older_job_without_a_worker_does_not_hide_an_expensive_one(queue, clock, filters):
    fill_window(queue, clock)
    add_priced(queue, "o15", kind="llm:unserved")
    add_priced(queue, "x65", kind="llm:large")
    add_priced(queue, "c10 " * 30, kind="llm:cheap")

    def poll():
        return [job for kinds in filters for job in lease_all(queue, kinds=kinds)]

    assert rounds_until_leased("x65", clock, poll) == 4


@pytest.mark.parametrize("cost", [80, 100])
def test_worker_of_a_cheap_kind_leaves_room_for_an_earlier_job(queue, clock, cost):
    fill_window(queue, clock)
    add_priced(queue, f"x{cost}", kind="llm:large")
    add_priced(queue, "c10 " * 30, kind="llm:cheap")

    def poll():
        return lease_all(queue, kinds="llm:cheap") + lease_all(queue, kinds="llm:large")

    assert rounds_until_leased(f"x{cost}", clock, poll) == cost // 20


def test_worker_of_one_scope_leaves_room_for_an_earlier_job_of_another(queue, clock):
    fill_window(queue, clock)
    add_priced(queue, "x80", GLOBEX, "llm:cheap")
    add_priced(queue, "c10 " * 30, ACME, "llm:cheap")
    assert rounds_until_leased("x80", clock, lambda: lease_all(queue, ACME) + lease_all(queue, GLOBEX)) == 4


def test_job_without_a_worker_takes_only_its_own_cost(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "x30 y30", kind="unserved")
    add_priced(queue, "a40 b30 c1")
    assert queue.ready_count(None, "sync") == 2
    assert names(lease_all(queue, kinds="sync")) == "a40 b30"


def test_no_room_is_kept_for_a_later_job(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "x90", kind="large")
    add_priced(queue, "a50 b50", priority=0)
    assert names(lease_all(queue, kinds="sync")) == "a50 b50"


def test_no_room_is_kept_for_a_job_that_cannot_run(queue, clock):
    queue.set_limit("llm", kinds=["sync", "large"], cost_rate=(100, 60))
    (parent,) = add(queue, "parent", kind="other")
    add_priced(queue, "w90", kind="large", depends_on=[parent.job_id])
    add_priced(queue, "x90", kind="large", delay_secs=30)
    add_priced(queue, "y90", kind="large", expires_secs=1)
    add_priced(queue, "z90", GLOBEX, "large")
    queue.pause(GLOBEX)
    add_priced(queue, "a100")
    assert lease_when_due(queue, clock, kinds="sync") == ("a100", 1)


def test_job_refused_by_its_own_key_does_not_hold_back_a_shared_budget(queue):
    queue.set_limit("all", cost_rate=(100, 60))
    queue.set_limit("tenant", by="scope", cost_rate=(70, 60))
    add_priced(queue, "a60 b60 c5")
    add_priced(queue, "d30 e20 f5", GLOBEX)
    assert names(lease_all(queue)) == "a60 d30"


def test_job_that_another_rule_blocks_may_be_overtaken_within_its_kind(queue):
    queue.set_limit("llm", cost_rate=(100, 60))
    queue.set_limit("slots", by="group", running=1)
    add_priced(queue, "a30 b80", group="g")
    add_priced(queue, "c70")
    assert names(lease_all(queue)) == "a30 c70"


@pytest.mark.parametrize("kind", ["sync", "large"])
@pytest.mark.parametrize(
    "remove",
    [
        pytest.param(lambda queue, job: queue.cancel(job.scope, job.job_id), id="cancel"),
        pytest.param(lambda queue, job: queue.reschedule(job.scope, job.job_id, priority=255), id="demote"),
        pytest.param(lambda queue, job: queue.reschedule(job.scope, job.job_id, delay_secs=600), id="delay"),
        pytest.param(lambda queue, job: queue.pause(job.scope), id="pause"),
        pytest.param(lambda queue, job: queue.set_limit("own", scope=job.scope, cost_rate=(1, 60)), id="oversize"),
    ],
)
def test_waiter_wakes_when_the_job_ahead_steps_aside(queue, assert_wakes, kind, remove):
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a50")
    lease_all(queue)
    (ahead,) = add_priced(queue, "x80", GLOBEX, kind)
    add_priced(queue, "b10")
    assert names(assert_wakes(None, "sync", lambda: remove(queue, ahead))) == "b10"


def test_waiter_is_due_when_a_cheaper_job_of_another_scope_is_resumed(queue, clock):
    """That job then comes first, so the budget no longer keeps room for the expensive one."""
    if queue._engine.capabilities.has_database:
        pytest.skip("a waiter on PostgreSQL finds the job by polling")
    queue.set_limit("llm", cost_rate=(100, 60))
    add_priced(queue, "a50")
    lease_all(queue)
    queue.pause(B, duration_secs=2)
    add_priced(queue, "p10", B)
    add_priced(queue, "x80", C)
    add_priced(queue, "w10", A)
    assert queue.lease_many(A, 10, worker_id="w") == []
    assert queue.next_due(A, None, queue.ready_ticket(A)) == queue.now_us() + 2_000_000
    clock.advance(secs=2)
    assert names(queue.lease_many(A, 10, worker_id="w")) == "w10"


def test_new_first_job_reopens_a_key(queue, assert_wakes):
    queue.set_limit("llm", by="scope", cost_rate=(100, 60))
    add_priced(queue, "a50 x80")
    lease_all(queue)
    assert names(assert_wakes(ACME, None, lambda: add_priced(queue, "u10", priority=0))) == "u10"


# Ordered keys


def test_holder_keeps_no_room_for_the_job_that_it_holds_back(queue):
    queue.set_limit("order", running=1, ordered=True)
    add_priced(queue, "h60")
    queue.release(*lease_all(queue))
    add_priced(queue, "x60", kind="large", priority=0)
    queue.set_limit("llm", cost_rate=(100, 60))
    assert names(lease_all(queue)) == "h60"


def test_no_room_is_kept_for_a_job_that_waits_for_a_holder(queue):
    """Otherwise `x` would wait for `h`, `h` behind `a`, and `a` for `x`."""
    queue.set_limit("order", by="group", running=1, ordered=True)
    add_priced(queue, "h10", group="g")
    queue.release(*lease_all(queue))
    add_priced(queue, "x60", kind="large", group="g", priority=0)
    add_priced(queue, "a60", priority=1)
    queue.set_limit("llm", cost_rate=(100, 60))
    assert names(lease_all(queue)) == "a60 h10"


# Fair leases


@pytest.fixture
def fair(make_queue):
    return make_queue(fairness="fair")


@pytest.mark.parametrize("lease", [lease_all, lease_singly])
@pytest.mark.parametrize("kind", ["llm:cheap", "llm:large"])
def test_scope_keeps_its_turn_until_its_job_fits(fair, clock, lease, kind):
    fill_window(fair, clock, A)
    add_priced(fair, "c10 " * 30, A, "llm:cheap")
    add_priced(fair, "x80", B, kind)
    assert rounds_until_leased("x80", clock, lambda: lease(fair)) == (4 if kind == "llm:cheap" else 5)


def test_unlimited_jobs_that_move_the_turn_do_not_starve_an_expensive_job(fair, clock):
    fill_window(fair, clock, C)
    add_priced(fair, "x80", A, "llm:cheap")
    add_priced(fair, "c10 " * 30, C, "llm:cheap")

    def poll():
        add(fair, "mail", B, "mail")
        return lease_singly(fair)

    assert rounds_until_leased("x80", clock, poll) == 5


@pytest.mark.parametrize("kinds", ["aaa", "abc"])
@pytest.mark.parametrize("costs", [(20, 20, 20), (100, 5, 60), (5, 60, 100)], ids=str)
def test_scopes_take_turns_under_a_shared_budget(fair, clock, kinds, costs):
    fair.set_limit("llm", cost_rate=(100, 10))
    for scope, kind, cost in zip((A, B, C), kinds, costs, strict=True):
        add(fair, "job " * 4, scope, kind, cost=cost)
    leased = []
    for _ in range(12):
        leased += lease_singly(fair)
        clock.advance(secs=10)
    assert [job.scope for job in leased] == [A, B, C] * 4


def test_scope_without_room_in_its_own_budget_loses_its_turn(fair):
    fair.set_limit("llm", by="scope", cost_rate=(100, 60))
    add_priced(fair, "a60 b60 c1", A)
    add_priced(fair, "d30 e30 f30", B)
    assert names(lease_singly(fair)) == "a60 d30 e30 f30"


def test_job_behind_a_refused_one_closes_no_other_budget(fair):
    fair.set_limit("both", cost_rate=(100, 60))
    fair.set_limit("large", kinds="large", cost_rate=(100, 60))
    add_priced(fair, "a60", C, "large")
    lease_all(fair)
    fair.set_limit("both", cost_rate=(120, 60))
    add_priced(fair, "b50", A, "large")
    add_priced(fair, "c70", B, "large")
    add_priced(fair, "d10", C)
    assert names(lease_all(fair)) == "d10"
