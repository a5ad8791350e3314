"""The rules of limits, computed from a plain list of jobs. It shares no code with the engines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from copy import copy
from typing import NamedTuple

from telha_queue import Exact, JobRecord, JobState, Queue, Scope
from telha_queue.config import CONTROL_KINDS
from telha_queue.scope import SCOPE_BYTES


def matches(job: JobRecord, scope: Scope | None, kinds: str | None) -> bool:
    has_kind = job.kind == kinds if isinstance(kinds, Exact) else job.kind.startswith(kinds or "")
    return has_kind and (scope is None or job.key.startswith(scope.key))


class Limit(NamedTuple):
    """The arguments of `Queue.set_limit`."""

    by: str
    scope: Scope | None = None
    kinds: str | None = None
    running: int | None = None
    rate: tuple[int, float] | None = None
    ordered: bool = False
    waiting: int | None = None
    cost_rate: tuple[int, float] | None = None

    def key(self, job: JobRecord) -> object:
        """Return what the job counts against when it runs, or None if it is exempt."""
        is_exempt = job.kind in CONTROL_KINDS or not (self.running or self.rate or self.cost_rate)
        return None if is_exempt else self.backlog_key(job)

    def backlog_key(self, job: JobRecord) -> object:
        """Return what the job counts against while it waits, or None if it is exempt."""
        if not matches(job, self.scope, self.kinds):
            return None
        scope = job.key[:SCOPE_BYTES]  # much faster than `job.scope`
        return {"group": job.group and (scope, job.group), "scope": scope, "kind": job.kind, "all": 1}[self.by]

    def peers(self, job: JobRecord, jobs: Iterable[JobRecord]) -> list[JobRecord]:
        key = self.key(job)
        return [other for other in jobs if self.key(other) == key]


class Start(NamedTuple):
    """A lease, and what it counts for in a rate or a budget."""

    at_us: int
    job: JobRecord
    amount: int


class Oracle:
    """The state that decides which jobs may be created and leased."""

    def __init__(self, limits: dict[str, Limit]) -> None:
        self.limits = limits
        self.overrides: dict[str, dict[object, dict]] = defaultdict(dict)
        self.cooldowns: dict[str, dict[object, int]] = defaultdict(dict)
        self.starts: dict[tuple[str, str], list[Start]] = defaultdict(list)
        """By limit name and rule."""
        self.paused: dict[tuple[Scope, str | None], float] = {}
        """The end of each pause, by scope and exact kind."""
        self.pending: list[JobRecord] = []
        self.leased: list[JobRecord] = []
        self.cancelled: list[tuple[int, JobRecord]] = []
        """The end of the reservation and the record of each cancelled lease whose outcome is unreported."""
        self.now_us = 0

    def load(self, queue: Queue) -> None:
        """Read the time and the unfinished jobs. A job that is reaped meanwhile appears twice instead of never."""
        self.now_us = queue.now_us()
        self.leased = list(queue.list(state=JobState.LEASED, limit=1000))
        pending = queue.list(state=JobState.PENDING, limit=1000)
        self.pending = sorted(pending, key=lambda job: (job.priority, job.created_at))

    def trial(self) -> Oracle:
        """Return a copy on which to try leases."""
        trial = copy(self)
        trial.leased = list(self.leased)
        trial.starts = defaultdict(list, {rule: list(starts) for rule, starts in self.starts.items()})
        return trial

    def limits_of(self, job: JobRecord) -> list[tuple[str, Limit]]:
        """Return the limits on leasing a job by name, with the numbers of its keys."""
        return [(name, self._numbers(name, key)) for name in sorted(self.limits) if (key := self.limits[name].key(job))]

    def lease(self, job: JobRecord, at_us: int) -> None:
        self.pending = [other for other in self.pending if other.job_id != job.job_id]
        self.leased.append(job)
        for name, limit in self.limits_of(job):
            for rule, amount in (("rate", 1), ("cost_rate", job.cost)):
                if getattr(limit, rule):
                    self.starts[name, rule].append(Start(at_us, job, amount))

    def report_cost(self, job: JobRecord, cost: int) -> None:
        for name in self.limits:
            starts = self.starts[name, "cost_rate"]
            for index, start in enumerate(starts):
                if (start.job.job_id, start.job.lease_generation) == (job.job_id, job.lease_generation):
                    starts[index] = start._replace(amount=cost)

    def throttle(self, job: JobRecord, until_us: int) -> None:
        limits = self.limits_of(job)
        has_own_quota = any(limit.by == "scope" or (limit.scope and limit.by != "group") for _, limit in limits)
        if has_own_quota:  # the limits that tenants share do not cool down
            limits = [(name, limit) for name, limit in limits if limit.by in ("scope", "group") or limit.scope]
        for name, limit in [each for each in limits if each[1].rate or each[1].cost_rate] or limits:
            self.cooldowns[name][limit.key(job)] = max(self.cooldowns[name].get(limit.key(job), 0), until_us)
        if not limits:
            self.pause(job.scope, Exact(job.kind), until_us)

    def pause(self, scope: Scope, kind: str | None, until_us: float) -> None:
        self.paused[scope, kind] = max(self.paused.get((scope, kind), 0), until_us)

    def cancel(self, job: JobRecord) -> None:
        if job.state == JobState.LEASED and any(limit.running and limit.key(job) for limit in self.limits.values()):
            self.cancelled.append((max(job.lease_deadline, self.now_us + job.lease_ttl_us), job))

    def room(self, name: str, limit: Limit, rule: str, job: JobRecord) -> int:
        """Return what remains of the `rate` or `cost_rate` of a job's key."""
        (size, secs), key = getattr(limit, rule), limit.key(job)
        recent = (start for start in self.starts[name, rule] if start.at_us > self.now_us - round(secs * 1e6))
        return size - sum(start.amount for start in recent if limit.key(start.job) == key)

    def holders(self, job: JobRecord) -> dict[str, JobRecord]:
        """Return the pending job that holds each ordered key of a job, by limit name."""
        retried = [other for other in self.pending if other.lease_generation]
        ordered = ((name, limit) for name, limit in self.limits.items() if limit.ordered and limit.key(job))
        return {name: holder for name, limit in ordered for holder in limit.peers(job, retried)[:1]}

    def is_oversized(self, job: JobRecord) -> bool:
        return any(limit.cost_rate and job.cost > limit.cost_rate[0] for _, limit in self.limits_of(job))

    def blockers(self, job: JobRecord) -> list[str]:
        """Return the rules that leasing a job now would break, whichever other jobs are waiting."""
        found = [f"{name}: ordered" for name, holder in self.holders(job).items() if holder.job_id != job.job_id]
        running = self.leased + [other for end_us, other in self.cancelled if end_us > self.now_us]
        for name, limit in self.limits_of(job):
            if limit.running and len(limit.peers(job, running)) >= limit.running:
                found.append(f"{name}: running")
            for rule, amount in (("rate", 1), ("cost_rate", job.cost)):
                if getattr(limit, rule) and self.room(name, limit, rule, job) < amount:
                    found.append(f"{name}: {rule}")
            if self.cooldowns[name].get(limit.key(job), 0) > self.now_us:
                found.append(f"{name}: cooldown")
        return found + ["queue: pause"] * self._is_paused(job)

    def is_full(self, job: JobRecord, pending: list[JobRecord]) -> bool:
        """Return whether a backlog limit forbids adding the job to `pending`."""
        keys = ((name, limit, key) for name, limit in self.limits.items() if (key := limit.backlog_key(job)))
        return any(
            sum(limit.backlog_key(other) == key for other in pending) >= self._numbers(name, key).waiting
            for name, limit, key in keys
            if limit.waiting
        )

    def is_due(self, job: JobRecord) -> bool:
        """Return whether the job could be leased if there were no limits."""
        is_in_time = (job.not_before or 0) <= self.now_us < (job.expires_at or 2**63)
        return is_in_time and not job.waits_for and not self._is_paused(job)

    def next_ends(self) -> list[int]:
        """Return the future times at which a start, reservation, cooldown or pause ends, in order."""
        ends = [end_us for end_us, _ in self.cancelled] + [end_us for end_us in self.paused.values() if end_us < 2**63]
        ends += (end_us for cooldowns in self.cooldowns.values() for end_us in cooldowns.values())
        for (name, rule), starts in self.starts.items():
            for at_us, job, _ in starts:
                ends.append(at_us + round(getattr(self._numbers(name, self.limits[name].key(job)), rule)[1] * 1e6))
        return sorted({end_us for end_us in ends if end_us > self.now_us})

    def _is_paused(self, job: JobRecord) -> bool:
        return any(end_us > self.now_us and matches(job, *target) for target, end_us in self.paused.items())

    def _numbers(self, name: str, key: object) -> Limit:
        limit = self.limits[name]
        if not (numbers := self.overrides[name].get(key)):
            return limit
        changed = limit._replace(**{rule: number for rule, number in numbers.items() if getattr(limit, rule)})
        return changed._replace(running=1) if limit.ordered else changed


def describe(job: JobRecord) -> str:
    return f"#{job.payload.decode()}({job.scope.name} {job.kind} {job.group} p{job.priority} ${job.cost})"
