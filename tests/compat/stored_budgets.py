"""The costs, budgets, overrides and timed pauses of a recorded or copied queue."""

from telha_queue import Exact, JobSpec, JobState, Scope

METERED = Scope.named("metered")


def lease_costs(queue):
    return [job.cost for job in queue.lease_many(METERED, 100, worker_id="worker", lease_ttl_secs=600)]


def add_budgets(queue):
    """Use up a budget, with an override, a reported cost, a job that was leased twice and an oversized one."""
    queue.set_limit("tokens", kinds=Exact("embed"), by="group", cost_rate=(100, 60))
    queue.set_limit_override("tokens", scope=METERED, group="é", cost_rate=(200, 30))
    queue.enqueue_many(METERED, [JobSpec("embed", group="é", cost=cost) for cost in (201, 50, 120)])
    queue.release(queue.lease_next(METERED, worker_id="worker"))
    queue.report_cost(queue.lease_next(METERED, worker_id="worker", lease_ttl_secs=600), 70)
    queue.enqueue(METERED, "index", cost=0)
    queue.pause(METERED, "index", actor="operator", duration_secs=45)


def check_budgets(queue, clock):
    """Check that what `add_budgets` stored is in force. The clock must not have advanced since."""
    [usage] = queue.limit_usage("tokens")
    assert (usage.cost, usage.oversized, usage.override.cost_rate) == (120, 1, (200, 30))
    assert lease_costs(queue) == []
    queue.report_cost(*queue.list(METERED, state=JobState.LEASED), 31)
    assert lease_costs(queue) == []
    for secs, costs in (30, [120]), (14, []), (1, [0]), (30, []):
        clock.advance(secs=secs)
        assert lease_costs(queue) == costs
    queue.remove_limit("tokens")
    assert lease_costs(queue) == [201]
    assert not queue.fsck().findings
