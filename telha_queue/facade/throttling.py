"""Which limits apply to a job or a kind, by the engines' own rule, and `Queue.throttle`, which cools their keys."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import cast

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.engines.interface import Engine, LeaseToken, LimitKey
from telha_queue.engines.interface import LimitSpec as LimitSpec
from telha_queue.engines.rules.limits import limit_key
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord
from telha_queue.limits import THROTTLE_ACTOR, THROTTLE_DETAIL
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import Scope

MayHold = Callable[[bytes | None], bool]
"""Whether the caller may hold back a key that lies within this scope, or that spans scopes if it is None."""


def record_limit_key(limit: LimitSpec, job: JobRecord) -> LimitKey | None:
    """Like `limit_key`, for a job's record."""
    return limit_key(limit, job.scope.key, job.kind, job.group)


def kinds_under(limit: LimitSpec, scope: Scope | None, kinds: Iterable[str]) -> list[str]:
    """Return the kinds whose leases a limit can restrict, in one scope or, for None, in any."""
    scope_key = (limit.scope or b"") if scope is None else scope.key
    return [kind for kind in kinds if limit_key(limit, scope_key, kind, "any group")]


def is_metered(limit: LimitSpec) -> bool:
    """Whether a lease uses up part of a sliding window, even if its job never starts."""
    return bool(limit.rate_count or limit.cost_count)


def throttle(
    engine: Engine, token: LeaseToken, delay_us: int, name: str | None, may_hold: MayHold | None, now_us: int
) -> JobRecord:
    """Hold back the job's keys and then release it, so that its slot never goes to a job that is held back too."""
    if engine.capabilities.throttles and may_hold is None:
        return engine.throttle(token, delay_us, name, now_us)
    scope = cast(bytes, token.scope)
    limits = engine.limits()
    if name is not None and not held_keys(limits, engine.get(scope, token.job_id), name):
        raise InvalidArgument(f"no limit {name!r} with running, rate or cost_rate applies to the job; omit the name")
    detail = f"{THROTTLE_DETAIL}{delay_us / 1_000_000:g} s"
    job = engine.update(token, Command(Operation.STATS, detail=detail), now_us)  # verifies the lease
    keys = held_keys(limits, job, name, may_hold)
    if (until_us := min(now_us + delay_us, MAX_TIME_US)) > now_us:
        held = [engine.cool_down(limit.name, *key, until_us, True, now_us) for limit, key in keys]
        if not any(held):
            engine.pause(scope, job.kind, THROTTLE_ACTOR, now_us, until_us)
    return engine.update(token, Command(Operation.RELEASE, delay_us=delay_us), now_us)


def held_keys(
    limits: Iterable[LimitSpec], job: JobRecord, name: str | None, may_hold: MayHold | None = None
) -> list[tuple[LimitSpec, LimitKey]]:
    """Return the keys that throttling a job cools down.

    They are those of the named limit, else of the metered ones, else of all. If the job has a limit by scope, the
    quota is taken to be its tenant's own, so the keys that span scopes are left out first.
    """
    keys = [
        (limit, key)
        for limit in limits
        if limit.restricts_leases
        and name in (None, limit.name)
        and (key := record_limit_key(limit, job))
        and (may_hold is None or may_hold(key[0] or limit.scope))
    ]
    if any(limit.by == "scope" or (limit.scope is not None and limit.by != "group") for limit, _ in keys):
        keys = [(limit, key) for limit, key in keys if key[0] or limit.scope]
    return [(limit, key) for limit, key in keys if is_metered(limit)] or keys
