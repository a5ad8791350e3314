"""Replays an unbounded lease in priority order over rows that have been read, as `schedule_v1` would run it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from math import inf

from telha_queue.engines.interface import Kinds, LimitKey, LimitSpec
from telha_queue.engines.rules.budgets import Budget, Call, Contender, Flow, level_of
from telha_queue.engines.rules.limits import limit_key, matches_kind

Lane = tuple[bytes, str, str | None]
"""A scope, kind and group. Plain tuples are cheap to build, and the garbage collector stops tracking them."""
Candidates = dict[bytes, Lane]
"""The places and lanes of due, unpaused jobs, in lease order."""


class LimitState:
    """The settings and the usage of the keys of one limit. The caller fills them in."""

    def __init__(self, spec: LimitSpec, lanes: Iterable[Lane], requeued: dict[LimitKey, list[bytes]]) -> None:
        self.spec = spec
        self.keys = {lane: key for lane in lanes if (key := limit_key(spec, *lane))}
        self.requeued = requeued
        """The places of an ordered key's holder and of the job that would succeed it."""
        self.room = dict.fromkeys(self.keys.values(), room_of(spec, 0, 0))
        """How many more jobs each key may start."""
        self.overridden: dict[LimitKey, LimitSpec] = {}
        self.spent: dict[LimitKey, int] = {}

    def spec_of(self, key: LimitKey) -> LimitSpec:
        return self.overridden.get(key, self.spec)

    def holder(self, lane: Lane) -> bytes | None:
        return places[0] if (key := self.keys.get(lane)) and (places := self.requeued.get(key)) else None

    def allows(self, place: bytes, lane: Lane) -> bool:
        """Whether a job passes every rule but the budget."""
        key = self.keys.get(lane)
        return not key or (self.room[key] > 0 and (key not in self.requeued or self.holder(lane) in (None, place)))

    def take(self, lane: Lane) -> None:
        if key := self.keys.get(lane):
            self.room[key] -= 1
            if self.requeued.get(key):
                del self.requeued[key][0]


def room_of(spec: LimitSpec, running: int, starts: int) -> float:
    """Return how many more jobs `running` and `rate` allow a key with this usage."""
    return min((spec.running or inf) - running, (spec.rate_count or inf) - starts)


def replay_lease(
    limits: list[LimitState], jobs: Candidates, costs: dict[bytes, int], scope: bytes | None, kinds: Kinds
) -> Iterator[tuple[bytes, Lane]]:
    """Yield the jobs that the lease would return.

    `limits` must be sorted by name. `costs` maps each place to its job's cost, and may be empty without budgets.
    """
    call = Call.PRIORITY if scope is None else Call.SCOPED
    budgets: dict[Lane, list[Budget]] = {}

    def contender(place: bytes, lane: Lane) -> Contender:
        return Contender(place, lane[0], lane[1], costs[place])

    def awaits_holder(job: Contender) -> bool:
        return any(limit.holder(jobs[job.place]) not in (None, job.place) for limit in limits)

    def spend(place: bytes, lane: Lane) -> bool:
        job, is_holder = contender(place, lane), any(limit.holder(lane) for limit in limits)
        if is_admitted := all(budget.admits(job, call, is_holder) for budget in budgets[lane]):
            for budget in budgets[lane]:
                budget.take(job)
        return is_admitted

    budgeted = sorted((limit for limit in limits if limit.spec.cost_count), key=lambda limit: level_of(limit.spec))
    for limit in budgeted:
        sizes = {lane: limit.spec_of(key).cost_count or 0 for lane, key in limit.keys.items()}
        jobs = {place: lane for place, lane in jobs.items() if costs[place] <= sizes.get(lane, inf)}
    for limit in budgeted:
        waiting: dict[LimitKey, dict[Flow, list[Contender]]] = {key: {} for key in limit.room}
        for place, lane in jobs.items():
            if key := limit.keys.get(lane):
                waiting[key].setdefault(lane[:2], []).append(contender(place, lane))
        own = {key: Budget(limit.spec_of(key), limit.spent[key], waiting[key], awaits_holder) for key in waiting}
        for lane, key in limit.keys.items():
            budgets.setdefault(lane, []).append(own[key])
    for place, lane in jobs.items():
        for limit in limits:  # not all(), because a generator for each job is slow
            if not limit.allows(place, lane):
                break
        else:
            if (
                scope in (None, lane[0])
                and matches_kind(lane[1], kinds)
                and (lane not in budgets or spend(place, lane))
            ):
                for limit in limits:
                    limit.take(lane)
                yield place, lane
