"""Predicts which jobs a lease call returns, and in which order. It shares no code with the engines."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice

from telha_queue import JobRecord, Scope
from tests.torture.limits.oracle import Limit, Oracle, matches

MAX_WEIGHT = 3


def in_priority_order(oracle: Oracle, scope: Scope | None, kinds: str | None, n: int = 1000) -> list[JobRecord]:
    """Return the result of a lease in which scopes do not take turns."""
    return list(islice(_Call(oracle, scope is not None, is_fair=False).leases(scope, kinds), n))


def in_turns(oracle: Oracle, weights: dict[Scope, int], kinds: str | None, n: int) -> Iterator[list[JobRecord]]:
    """Yield the result of a fair lease for each point of the round at which it may start."""
    scopes = sorted(weights, key=lambda scope: scope.key)
    for left in range(MAX_WEIGHT):
        for scope in scopes:
            yield list(islice(_take_turns(oracle, weights, kinds, scopes, scope, left), n))


def _take_turns(
    oracle: Oracle, weights: dict[Scope, int], kinds: str | None, scopes: list[Scope], scope: Scope, left: int
) -> Iterator[JobRecord]:
    call = _Call(oracle, is_scoped=False, is_fair=True)
    leases = {each: call.leases(each, kinds) for each in scopes}
    yield from islice(leases[scope], left)
    idle_turns = 0
    while idle_turns < len(scopes):
        scope = scopes[(scopes.index(scope) + 1) % len(scopes)]
        idle_turns += 1
        for job in islice(leases[scope], weights[scope]):
            idle_turns = 0
            yield job


class _Call:
    """One lease call, on a copy of the oracle."""

    def __init__(self, oracle: Oracle, is_scoped: bool, is_fair: bool) -> None:
        self._oracle, self._is_scoped, self._is_fair = oracle.trial(), is_scoped, is_fair
        self._due = [job for job in oracle.pending if oracle.is_due(job) and not oracle.is_oversized(job)]
        self._refused: set[tuple[str, object, str | None]] = set()

    def leases(self, scope: Scope | None, kinds: str | None) -> Iterator[JobRecord]:
        oracle = self._oracle
        for job in [job for job in self._due if matches(job, scope, kinds)]:
            if any(not rule.endswith("cost_rate") for rule in oracle.blockers(job)):
                continue
            budgets = sorted((_width(limit), name, limit) for name, limit in oracle.limits_of(job) if limit.cost_rate)
            if any(self._lane(job, name, limit) in self._refused for _, name, limit in budgets):
                continue
            if all(self._fits(job, name, limit) for _, name, limit in budgets):
                oracle.lease(job, oracle.now_us)
                self._due.remove(job)
                yield job

    def _fits(self, job: JobRecord, name: str, limit: Limit) -> bool:
        oracle, has_turns = self._oracle, self._is_fair and _width(limit) == 2
        earlier = limit.peers(job, self._due[: self._due.index(job)])
        rivals = [each for each in earlier if each.kind != job.kind or (self._is_scoped and each.scope != job.scope)]

        def kept_for(other: JobRecord) -> int:
            return other.cost if all(holder == other for holder in oracle.holders(other).values()) else 0

        kept, kinds = 0, set()
        for rival in rivals:
            if rival.kind not in kinds and kept + kept_for(rival) <= limit.cost_rate[0]:
                kept += kept_for(rival)
            kinds.add(rival.kind)
        if has_turns and earlier and earlier[0].cost > job.cost:
            kept = max(kept, kept_for(earlier[0]))
        need = job.cost + (0 if job in oracle.holders(job).values() else kept)
        if (min(need, limit.cost_rate[0]) if has_turns else need) > oracle.room(name, limit, "cost_rate", job):
            self._refused.add(self._lane(job, name, limit))
            return False
        return True

    def _lane(self, job: JobRecord, name: str, limit: Limit) -> tuple[str, object, str | None]:
        """Return what a refusal of this job closes."""
        return name, limit.key(job), None if self._is_fair and _width(limit) == 2 else job.kind


def _width(limit: Limit) -> int:
    return 0 if limit.by == "group" else 1 if limit.by == "scope" or limit.scope else 2
