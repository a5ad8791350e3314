"""Replays an unbounded lease in priority order over rows that have been read, as `schedule_v1` would run it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from telha_queue.engines.interface import Kinds, LimitKey, LimitSpec
from telha_queue.engines.rules.budgets import Budget, Call, Contender, level_of
from telha_queue.engines.rules.limits import limit_key, matches_kind


class Candidate(NamedTuple):
    """A due, unpaused job."""

    place: bytes
    scope: bytes
    kind: str
    group: str | None
    cost: int = 1

    @property
    def contender(self) -> Contender:
        return Contender(self.place, self.scope, self.kind, self.cost)


class LimitState:
    """The settings and the usage of the keys of one limit. The caller fills them in."""

    def __init__(self, spec: LimitSpec) -> None:
        self.spec = spec
        self.overridden: dict[LimitKey, LimitSpec] = {}
        self.cooling: set[LimitKey] = set()
        self.running: Counter[LimitKey] = Counter()
        self.starts: Counter[LimitKey] = Counter()
        self.spent: dict[LimitKey, int] = {}
        self.requeued: dict[LimitKey, list[bytes]] = {}
        """The places of an ordered key's holder and of the job that would succeed it."""
        self.budgets: dict[LimitKey, Budget] = {}

    def key_of(self, job: Candidate) -> LimitKey | None:
        return limit_key(self.spec, job.scope, job.kind, job.group)

    def spec_of(self, key: LimitKey) -> LimitSpec:
        return self.overridden.get(key, self.spec)

    def holder(self, key: LimitKey) -> bytes | None:
        return places[0] if (places := self.requeued.get(key)) else None

    def allows(self, key: LimitKey, place: bytes) -> bool:
        """Whether a job passes every rule but the budget."""
        spec = self.spec_of(key)
        return (
            (spec.running is None or self.running[key] < spec.running)
            and (spec.rate_count is None or self.starts[key] < spec.rate_count)
            and key not in self.cooling
            and self.holder(key) in (None, place)
        )

    def take(self, key: LimitKey, job: Candidate) -> None:
        self.running[key] += 1
        self.starts[key] += 1
        if self.holder(key):
            del self.requeued[key][0]
        if self.spec.cost_count:
            self.budgets[key].take(job.contender)


def replay_lease(
    limits: list[LimitState], jobs: list[Candidate], scope: bytes | None, kinds: Kinds
) -> Iterator[Candidate]:
    """Yield the jobs that the lease would return. `limits` are sorted by name, and `jobs` in lease order."""
    limits = sorted(limits, key=lambda limit: level_of(limit.spec))
    keys = {job.place: [(limit, key) for limit in limits if (key := limit.key_of(job))] for job in jobs}

    def awaits_holder(job: Contender) -> bool:
        return any(limit.holder(key) not in (None, job.place) for limit, key in keys[job.place])

    budgeted = [limit for limit in limits if limit.spec.cost_count]
    for limit in budgeted:
        jobs = [
            job for job in jobs if not (key := limit.key_of(job)) or job.cost <= (limit.spec_of(key).cost_count or 0)
        ]
    for limit in budgeted:
        waiting: dict[LimitKey, list[Contender]] = {}
        for job in jobs:
            if key := limit.key_of(job):
                waiting.setdefault(key, []).append(job.contender)
        for key, contenders in waiting.items():
            limit.budgets[key] = Budget(limit.spec_of(key), [(0, limit.spent[key])], contenders, awaits_holder)
    call = Call.PRIORITY if scope is None else Call.SCOPED
    for job in jobs:
        own = keys[job.place]
        if scope not in (None, job.scope) or not matches_kind(job.kind, kinds):
            continue
        if not all(limit.allows(key, job.place) for limit, key in own):
            continue
        is_holder = any(limit.holder(key) for limit, key in own)
        if all(
            limit.budgets[key].admits(job.contender, call, is_holder) for limit, key in own if limit.spec.cost_count
        ):
            for limit, key in own:
                limit.take(key, job)
            yield job
