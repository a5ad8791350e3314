"""What the limits of the memory engine allow at one time."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cached_property

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.engines.interface import KeyUsages, LimitBlocks, LimitKey
from telha_queue.engines.memory.job_table import LEASE_ORDER_OFFSET, JobTable
from telha_queue.engines.memory.limits import Limits, StoredLimit
from telha_queue.engines.memory.pauses import Pauses
from telha_queue.engines.rules.budgets import Budget, Call, Contender, Level
from telha_queue.engines.rules.limits import job_backlog_key, job_limit_key, limit_key, sorted_usage
from telha_queue.engines.rules.store import ReservedSlot, StoredJob
from telha_queue.job import ID_BYTES, JobState
from telha_queue.model.transitions import is_expired


class Usage:
    """A disposable copy of the usage of all limits, for one call. Requires the monitor's lock."""

    def __init__(self, limits: Limits, rows: JobTable, pauses: Pauses, now_us: int) -> None:
        reserved = limits.reserved_at(now_us)
        self._states = {name: _LimitState(limit, rows, reserved, now_us) for name, limit in limits.by_name.items()}
        self._rows = rows
        self._pauses = pauses
        self._now_us = now_us
        self._budgets: dict[tuple[_LimitState, LimitKey], Budget] = {}

    def admit(self, jobs: Iterable[StoredJob], call: Call) -> Iterator[StoredJob]:
        """Yield those of the due jobs that the limits allow, counting each one as leased."""
        for job in jobs:
            if self._rule_blocks(job):
                continue
            budgets, contender = self._budgets_of(job), _contender(job)
            if any(budget.has_refused(contender) for budget in budgets):
                continue
            if all(budget.admits(contender, call, self._is_holder(job)) for budget in budgets):
                for budget in budgets:
                    budget.take(contender)
                for state, key in self._keys(job):
                    state.take(key, job, self._now_us)
                yield job

    def unblocked(self, jobs: Iterable[StoredJob], call: Call) -> list[StoredJob]:
        """Return those of the due jobs, which are in lease order, that `Engine.oldest_ready` counts."""
        line = [(job, self._refusing_levels(job, call)) for job in jobs if not self._rule_blocks(job)]
        for level in Level.GROUP, Level.SCOPE, Level.QUEUE:
            is_first_refused: dict[tuple[object, ...], bool] = {}
            for job, refusing_levels in line:
                is_first_refused.setdefault(_line_of(job, level), level in refusing_levels)
            line = [(job, levels) for job, levels in line if not is_first_refused[_line_of(job, level)]]
        return [job for job, refusing_levels in line if not refusing_levels]

    def blocks(self, job: StoredJob) -> LimitBlocks:
        """See `Engine.blocking_limits`."""
        blocks, contender, is_holder = self._rule_blocks(job), _contender(job), self._is_holder(job)
        for state, key in self._keys(job):
            if state.spec.cost_count and not state.is_oversized(key, job):
                budget = self._budget(state, key)
                if not budget.fits(contender, Call.PRIORITY, is_holder):
                    kept = budget.kept_for(contender, Call.PRIORITY, is_holder)
                    until_us = budget.fits_at(contender, is_holder)
                    blocks.append((state.spec.name, "cost", until_us, kept[0].place[-ID_BYTES:] if kept else None))
        order = ("running", "rate", "ordered", "cost", "oversized", "cooldown")
        return sorted(blocks, key=lambda block: (block[0], order.index(block[1])))

    def due_us(self, job: StoredJob) -> int | None:
        """Return when a job's delay, rates and cooldowns end, or None if it has none or no known end."""
        times = [job.fields.not_before or 0]
        for _, _, until_us, _ in self._rule_blocks(job):
            if until_us is None:
                return None
            times.append(until_us)
        if self._budgets_of(job) and max(times) <= self._now_us:
            return self._next_budget_change_us
        if any(state.spec.rate_count for state, _ in self._keys(job)):
            times.append(self._now_us)  # a later call may have trimmed the starts that blocked the job
        return max(times) or None

    def by_key(self, name: str) -> KeyUsages:
        """See `Engine.limit_usage`."""
        state = self._states.get(name)
        if state is None:
            return []
        spec = state.spec
        waiting = Counter(key for job in self._pending if spec.waiting and (key := job_backlog_key(spec, job)))
        oversized = Counter(
            key for job in self._due if (key := job_limit_key(spec, job)) and state.is_oversized(key, job)
        )
        rows: KeyUsages = []
        for key in {*state.running, *state.starts, *state.spent, *state.cooldowns, *waiting, *oversized}:
            use = state.running[key], len(state.starts[key]), sum(cost for _, cost in state.spent[key])
            stored = state.cooldowns.get(key), state.limit.overrides.get(key)
            rows.append((*key, *use, waiting[key], oversized[key], *stored))
        return sorted_usage(spec, rows)

    def _keys(self, job: StoredJob) -> list[tuple[_LimitState, LimitKey]]:
        return [(state, key) for state in self._states.values() if (key := job_limit_key(state.spec, job))]

    def _rule_blocks(self, job: StoredJob) -> LimitBlocks:
        """Return every block except "cost", which depends on the call and on the other waiting jobs."""
        return [block for state, key in self._keys(job) for block in state.blocks(key, job)]

    def _refusing_levels(self, job: StoredJob, call: Call) -> set[Level]:
        contender, is_holder = _contender(job), self._is_holder(job)
        return {budget.level for budget in self._budgets_of(job) if not budget.fits(contender, call, is_holder)}

    def _is_holder(self, job: StoredJob) -> bool:
        return any(state.holder(key) == job.fields.job_id for state, key in self._keys(job))

    def _awaits_holder(self, contender: Contender) -> bool:
        job = self._rows.find(contender.place[-ID_BYTES:])
        return job is not None and any(block[1] == "ordered" for block in self._rule_blocks(job))

    def _budgets_of(self, job: StoredJob) -> list[Budget]:
        budgets = [self._budget(state, key) for state, key in self._keys(job) if state.spec.cost_count]
        return sorted(budgets, key=lambda budget: budget.level)

    def _budget(self, state: _LimitState, key: LimitKey) -> Budget:
        if (state, key) not in self._budgets:
            waiting = self._contenders[state, key]
            self._budgets[state, key] = Budget(state.limit.spec_of(key), state.spent[key], waiting, self._awaits_holder)
        return self._budgets[state, key]

    @cached_property
    def _pending(self) -> list[StoredJob]:
        return [*map(self._rows.at, self._rows.live.pending(None))]

    @cached_property
    def _due(self) -> list[StoredJob]:
        jobs = (job for job in self._pending if not job.fields.waits_for and not is_expired(job.fields, self._now_us))
        return [job for job in jobs if (job.fields.not_before or 0) <= self._now_us]

    @cached_property
    def _contenders(self) -> defaultdict[tuple[_LimitState, LimitKey], list[Contender]]:
        contenders = defaultdict(list)
        for job in self._due:
            keys = self._keys(job)
            is_oversized = any(state.is_oversized(key, job) for state, key in keys)
            if not is_oversized and not self._pauses.applies(job.scope, job.fields.kind, self._now_us):
                for each in keys:
                    contenders[each].append(_contender(job))
        return contenders

    @cached_property
    def _next_budget_change_us(self) -> int | None:
        """The next time at which a cost leaves a window, or a job that others may wait behind appears or expires."""
        times = [
            min(state.limit.end_of(charge), MAX_TIME_US)
            for state in self._states.values()
            for charge in state.limit.charges.values()
        ]
        for job in filter(self._budgets_of, self._pending):
            times += (job.fields.not_before or 0, job.fields.expires_at or 0)
            times += (until_us or 0 for _, _, until_us, _ in self._rule_blocks(job))
        return min((at_us for at_us in times if at_us > self._now_us), default=None)


class _LimitState:
    """The usage of one limit, by key."""

    def __init__(self, limit: StoredLimit, rows: JobTable, reserved: list[ReservedSlot], now_us: int) -> None:
        self.limit = limit
        self.spec = spec = limit.spec
        leased = map(rows.at, rows.live.keys(spec.scope, JobState.LEASED))
        self.running = Counter(key for job in leased if (key := job_limit_key(spec, job)))
        self.running.update(key for slot in reserved if (key := limit_key(spec, slot.scope, slot.kind, slot.group)))
        self.cooldowns = limit.cooldowns_at(now_us) if spec.restricts_leases else {}
        self.starts = defaultdict[LimitKey, list[int]](list)
        for at_us, start_key in limit.recent_starts(now_us):
            self.starts[start_key].append(at_us)
        self.spent = defaultdict[LimitKey, list[tuple[int, int]]](list)
        for charge in limit.recent_charges(now_us).values():
            self.spent[charge.key].append((charge.at_us, charge.cost))
        self._retried = defaultdict[LimitKey, list[bytes]](list)
        if spec.ordered:
            for job in map(rows.at, rows.live.pending(spec.scope)):
                if job.fields.lease_generation > 0 and (key := job_limit_key(spec, job)):
                    self._retried[key].append(job.fields.job_id)

    def holder(self, key: LimitKey) -> bytes | None:
        """Return the id of the pending job that holds back the others of an ordered key."""
        return next(iter(self._retried[key]), None)

    def is_oversized(self, key: LimitKey, job: StoredJob) -> bool:
        return job.cost > (self.limit.spec_of(key).cost_count or job.cost)

    def blocks(self, key: LimitKey, job: StoredJob) -> LimitBlocks:
        spec, starts = self.limit.spec_of(key), self.starts[key]
        blocks: LimitBlocks = []
        if spec.running and self.running[key] >= spec.running:
            blocks.append((spec.name, "running", None, None))
        if spec.rate_count and spec.rate_us and len(starts) >= spec.rate_count:
            blocks.append((spec.name, "rate", min(starts[-spec.rate_count] + spec.rate_us, MAX_TIME_US), None))
        if self.holder(key) not in (None, job.fields.job_id):
            blocks.append((spec.name, "ordered", None, self.holder(key)))
        if self.is_oversized(key, job):
            blocks.append((spec.name, "oversized", None, None))
        if key in self.cooldowns:
            blocks.append((spec.name, "cooldown", self.cooldowns[key], None))
        return blocks

    def take(self, key: LimitKey, job: StoredJob, now_us: int) -> None:
        """Count a job as leased."""
        self.running[key] += 1
        self.starts[key].append(now_us)
        if self.holder(key) == job.fields.job_id:
            del self._retried[key][0]


def _line_of(job: StoredJob, level: Level) -> tuple[object, ...]:
    """Identify the jobs of the same kind in a job's group, in its scope or in the queue."""
    if level == Level.GROUP:
        return job.fields.kind, job.scope, job.fields.group
    if level == Level.SCOPE:
        return job.fields.kind, job.scope
    return (job.fields.kind,)


def _contender(job: StoredJob) -> Contender:
    return Contender(job.key[LEASE_ORDER_OFFSET:], job.scope, job.fields.kind, job.cost)
