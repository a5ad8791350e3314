"""Rules for costs, overrides, cooldowns and timed pauses. They keep a few budgets contended."""

from __future__ import annotations

from telha_queue import JobRecord, JobSpec, JobState
from telha_queue.limits import Limit
from tests.model.limit_oracle import key_of
from tests.model.machine import SCOPES
from tests.model.rules import (
    ACME,
    BUDGET_WINDOWS_SECS,
    BUDGETS,
    COSTS,
    GROUPS,
    LIMIT_WINDOWS_SECS,
    PRIORITIES,
    RULES,
    SCOPES_OR_ALL,
    rule,
)

KINDS = ("a", "ab", "b")
BUSY_SCOPES = SCOPES[1:3]


def draw_key(machine, draw):
    """Draw a limit and one of its keys, also as keyword arguments."""
    limit = draw.existing(list(machine.limits.by_name.values()))
    key = key_of(limit, limit.scope or draw.choice(BUSY_SCOPES), draw.choice(GROUPS[1:]), draw.choice(KINDS))
    return limit, key, dict(zip(("scope", "group", "kind"), key, strict=True))


def draw_held(machine, draw):
    """Draw a lease that is usually valid."""
    held = [job for job in machine.jobs.values() if job.state == JobState.LEASED]
    return draw.existing(held) if draw.flag(0.8) else draw.lease()


@rule(10, "budgets", max_transitions=0)
def set_budget(machine, draw):
    name, by = draw.choice(list(BUDGET_WINDOWS_SECS)), draw.choice(("group", "scope", "kind", "all", "all"))
    limit = Limit(name, draw.choice((None, None, None, ACME)), draw.choice((None, None, "a")), by)
    if draw.flag(0.5):
        limit = machine.limits.by_name.get(name, limit)
    limit = limit._replace(cost_rate=(draw.choice(BUDGETS), BUDGET_WINDOWS_SECS[name]))
    machine.call("set_limit", **limit._asdict())
    machine.limits.set(limit)


@rule(20, "budgets", max_transitions=None)
def enqueue_priced(machine, draw):
    def spec():
        options = {"priority": draw.choice(PRIORITIES), "group": draw.choice(GROUPS), "cost": draw.choice(COSTS)}
        return JobSpec(
            draw.choice(KINDS), **options, **draw.choice([{}] * 6 + [{"delay_secs": 1}, {"expires_secs": 3}])
        )

    machine.call("enqueue_many", draw.choice(BUSY_SCOPES), draw.several(spec, 5, least=2))


@rule(8, "budgets")
def report_cost(machine, draw):
    lease, cost = draw_held(machine, draw), draw.choice(COSTS)
    if isinstance(machine.call("report_cost", lease, cost), JobRecord):
        machine.limits.reported[lease.job_id, lease.lease_generation] = cost


@rule(8, "budgets", max_transitions=0)
def change_override(machine, draw):
    limit, key, arguments = draw_key(machine, draw)
    numbers = {
        "running": draw.randint(1, 4),
        "rate": (draw.randint(1, 6), LIMIT_WINDOWS_SECS[limit.name]),
        "cost_rate": (draw.choice(BUDGETS), BUDGET_WINDOWS_SECS[limit.name]),
        "waiting": draw.choice((1, 4, 20)),
    }
    numbers = {name: number for name, number in numbers.items() if draw.flag(0.8) and getattr(limit, name)}
    overrides = machine.limits.overrides[limit.name]
    if draw.flag(0.25):
        assert machine.call("remove_limit_override", limit.name, **arguments) == bool(overrides.pop(key, None))
    elif machine.call("set_limit_override", limit.name, **arguments, **numbers) is None:
        overrides[key] = numbers
    page = machine.call("limit_overrides", limit.name)
    assert len(page) == len(overrides), "an override was lost or kept"
    machine.call("limit_overrides", limit.name, limit=1, after=page[0] if page else None)


@rule(3, "budgets", max_transitions=0)
def cool_down(machine, draw):
    (limit, key, arguments), secs = draw_key(machine, draw), draw.choice((0, 0.5, 1, 5))
    if machine.call("cool_down", limit.name, secs, **arguments) is None:
        machine.limits.cooldowns[limit.name][key] = machine.now_us() + round(secs * 1_000_000)


@rule(3, "budgets", max_transitions=None)
def throttle(machine, draw):
    lease, secs, name = draw_held(machine, draw), draw.choice((0, 1, 5)), draw.choice((None, None, None, "x", "z"))
    if isinstance(job := machine.call("throttle", lease, secs, limit=name), JobRecord):
        machine.limits.throttle(job, machine.now_us() + secs * 1_000_000, name)
    machine.call("paused")


@rule(2, "budgets", max_transitions=0)
def pause_for_a_time(machine, draw):
    target = draw.choice(SCOPES_OR_ALL), draw.choice((None, "a", "b"))
    machine.call("pause", *target, actor=draw.choice(("alice", "bob")), duration_secs=draw.choice((0.5, 1, 5)))
    machine.call("paused")


for name, weight in {
    "fill_slots": 30,
    "free_slot": 12,
    "set_limit": 4,
    "remove_limit": 1,
    "set_weight": 1,
    "read_ready": 8,
    "explain_waiting": 10,
    "enqueue": 4,
    "refill_slots": 3,
    "cancel": 2,
    "reschedule": 3,
    "reap": 2,
    "tick": 10,
    "reopen": 1.5,
    "crash": 0.5,
}.items():
    RULES[f"{name}_under_budgets"] = RULES[name]._replace(weight=weight, group="budgets")
