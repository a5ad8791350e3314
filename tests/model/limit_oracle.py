"""Which leases the limits allow, written from the documented guarantees and not from the code of any engine."""

from __future__ import annotations

from uuid import UUID

from telha_queue import JobRecord, Scope
from telha_queue.config import CONTROL_KINDS
from telha_queue.engines.rules.store import ReservedSlot
from telha_queue.limits import Limit
from tests.model.invariants import LEASED, PENDING, matches_kind

Key = tuple[Scope | None, str | None, str | None]
"""The arguments `scope`, `group` and `kind` that name a key."""


class LimitOracle:
    """The limits, and every lease that their rates count. Leases take effect at the end of their step."""

    def __init__(self) -> None:
        self.by_name: dict[str, Limit] = {}
        self.overrides: dict[str, dict[Key, dict]] = {}
        self.cooldowns: dict[str, dict[Key, int]] = {}
        self.reported: dict[tuple[UUID, int], int] = {}
        """The actual costs, by job id and lease generation."""
        self.reserved: list[tuple[ReservedSlot, JobRecord]] = []
        """The slots of cancelled leases, each with its job."""
        self._starts: list[tuple[int, JobRecord]] = []
        self._step_starts: list[tuple[int, JobRecord]] = []
        self._first_start: dict[tuple[str, str], int] = {}

    def set(self, limit: Limit) -> None:
        old = self.by_name.get(limit.name)
        for rule in ("rate", "cost_rate"):
            if old is None or getattr(old, rule) is None or _selector(old) != _selector(limit):
                self._first_start[limit.name, rule] = len(self._starts)
        if old is None or old.by != limit.by:
            self.overrides[limit.name], self.cooldowns[limit.name] = {}, {}
        self.by_name[limit.name] = limit

    def throttle(self, job: JobRecord, until_us: int, name: str | None) -> None:
        limits = [limit for limit in self._limits_of(job) if name in (None, limit.name)]
        if any(limit.by == "scope" or (limit.scope and limit.by != "group") for limit in limits):
            limits = [limit for limit in limits if limit.by in ("scope", "group") or limit.scope]  # those not shared
        for limit in [limit for limit in limits if limit.rate or limit.cost_rate] or limits:
            cooldowns, key = self.cooldowns[limit.name], _key(limit, job)
            cooldowns[key] = max(cooldowns.get(key, 0), until_us)

    def record_starts(self, jobs: list[JobRecord], now_us: int) -> None:
        self._step_starts += [(now_us, job) for job in jobs]

    def end_step(self) -> None:
        self._starts += self._step_starts
        self._step_starts = []

    def allowed(
        self, candidates: list[JobRecord], due: list[JobRecord], jobs: list[JobRecord], is_scoped: bool, now_us: int
    ) -> list[JobRecord]:
        """Return the candidates that can be leased one after another. `due` and `jobs` cover the whole queue."""
        taken: list[JobRecord] = []
        refused = set()
        due = [job for job in due if all(job.cost <= limit.cost_rate[0] for limit in self._budgets_of(job))]
        for job in candidates:
            if job not in due or not all(self._allows(each, job, taken, jobs, now_us) for each in self._limits_of(job)):
                continue
            for limit in self._budgets_of(job):
                lane = limit.name, _key(limit, job), job.kind
                earlier = [other for other in _peers(limit, job, due[: due.index(job)]) if other not in taken]
                rivals = [
                    other for other in earlier if other.kind != job.kind or (is_scoped and other.scope != job.scope)
                ]
                kept = 0
                for index, rival in enumerate([] if job in self._holders(job, taken, jobs) else rivals):
                    is_head = all(other.kind != rival.kind for other in rivals[:index])
                    if is_head and all(holder == rival for holder in self._holders(rival, taken, jobs)):
                        kept += rival.cost if kept + rival.cost <= limit.cost_rate[0] else 0
                recent = self._recent(limit, "cost_rate", job, now_us)
                used = sum(self.reported.get((other.job_id, other.lease_generation), other.cost) for other in recent)
                used += sum(other.cost for other in _peers(limit, job, taken))
                if lane in refused or used + job.cost + kept > limit.cost_rate[0]:
                    refused.add(lane)
                    break
            else:
                taken.append(job)
        return taken

    def _limits_of(self, job: JobRecord) -> list[Limit]:
        """Return the limits on leasing a job, with the numbers of its keys."""
        limits = []
        for name, limit in sorted(self.by_name.items()):
            if (key := _key(limit, job)) and (limit.running or limit.rate or limit.cost_rate):
                numbers = self.overrides[name].get(key, {}) | ({"running": 1} if limit.ordered else {})
                limits.append(limit._replace(**{rule: n for rule, n in numbers.items() if getattr(limit, rule)}))
        return limits

    def _budgets_of(self, job: JobRecord) -> list[Limit]:
        budgets = [limit for limit in self._limits_of(job) if limit.cost_rate]
        return sorted(budgets, key=lambda each: (each.by != "group", each.by in ("kind", "all") and not each.scope))

    def _allows(self, limit: Limit, job: JobRecord, taken: list[JobRecord], jobs: list[JobRecord], now_us: int) -> bool:
        running = [other for other in jobs if other.state == LEASED]
        running += [other for slot, other in self.reserved if slot.ends_at > now_us]
        if limit.running and len(_peers(limit, job, running + taken)) >= limit.running:
            return False
        if limit.rate and len(self._recent(limit, "rate", job, now_us) + _peers(limit, job, taken)) >= limit.rate[0]:
            return False
        is_cooling = self.cooldowns[limit.name].get(_key(limit, job), 0) > now_us
        return not is_cooling and all(holder == job for holder in self._holders(job, taken, jobs))

    def _holders(self, job: JobRecord, taken: list[JobRecord], jobs: list[JobRecord]) -> list[JobRecord]:
        """Return the pending jobs that hold the ordered keys of a job."""
        begun = [other for other in jobs if other.state == PENDING and other.lease_generation and other not in taken]
        begun.sort(key=lambda other: (other.priority, other.created_at))
        return [holder for limit in self.by_name.values() if limit.ordered for holder in _peers(limit, job, begun)[:1]]

    def _recent(self, limit: Limit, rule: str, job: JobRecord, now_us: int) -> list[JobRecord]:
        starts, window_us = self._starts[self._first_start[limit.name, rule] :], getattr(limit, rule)[1] * 1_000_000
        return _peers(limit, job, [other for at_us, other in starts if now_us - at_us < window_us])


def _selector(limit: Limit) -> tuple[object, ...]:
    return limit.scope, limit.kinds, type(limit.kinds), limit.by  # Exact("a") == "a"


def _peers(limit: Limit, job: JobRecord, jobs: list[JobRecord]) -> list[JobRecord]:
    key = _key(limit, job)
    return [other for other in jobs if key and _key(limit, other) == key]


def _key(limit: Limit, job: JobRecord) -> Key | None:
    if job.kind in CONTROL_KINDS or limit.scope not in (None, job.scope) or not matches_kind(job.kind, limit.kinds):
        return None
    return None if limit.by == "group" and job.group is None else key_of(limit, job.scope, job.group, job.kind)


def key_of(limit: Limit, scope: Scope, group: str | None, kind: str) -> Key:
    """Return the parts that a limit counts by."""
    by = limit.by
    return scope if by in ("scope", "group") else None, group if by == "group" else None, kind if by == "kind" else None
