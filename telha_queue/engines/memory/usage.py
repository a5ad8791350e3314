"""What the limits of the memory engine allow at one time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import islice

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue._internal.locks import cached_property
from telha_queue.engines.interface import KeyUsages, LimitBlocks, LimitKey
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.lanes import LEASE_ORDER_OFFSET, Branch, flow_of, lane_of
from telha_queue.engines.memory.limits import Limits, StoredLimit
from telha_queue.engines.memory.pauses import Pauses
from telha_queue.engines.rules.budgets import Budget, Call, Contender, Level
from telha_queue.engines.rules.limits import job_limit_key, limit_key, sorted_usage
from telha_queue.engines.rules.store import ReservedSlot, StoredJob
from telha_queue.job import ID_BYTES
from telha_queue.model.transitions import is_expired


class Usage:
    """A disposable view of the usage of all limits, for one call. Requires the monitor's lock."""

    def __init__(self, limits: Limits, rows: JobTable, pauses: Pauses, now_us: int) -> None:
        reserved = limits.reserved_at(now_us)
        self._states = {name: _LimitState(limit, reserved, now_us) for name, limit in limits.by_name.items()}
        self._rows = rows
        self._pauses = pauses
        self._now_us = now_us
        self._budgets: dict[tuple[_LimitState, LimitKey], Budget] = {}
        self._has_ordered = any(spec.ordered for spec in limits.specs())
        self._peers_of = lane_of if any(spec.by == "group" for spec in limits.specs()) else flow_of
        """Returns a branch whose jobs have the same keys as a given job."""
        self._refused: list[StoredJob] = []
        self._leased_holders = 0
        self.closed: set[Branch] = set()
        """The lanes and flows whose further jobs cannot affect the result of `admit`, or the minimum of `due_us`."""

    def admit(self, jobs: Iterable[StoredJob], call: Call) -> Iterator[StoredJob]:
        """Yield those of the due jobs that the limits allow, counting each one as leased."""
        for job in jobs:
            if blocks := self._rule_blocks(job):
                if any(self._blocks_later_peers(job, rule, holder) for _, rule, _, holder in blocks):
                    self.closed.add(self._peers_of(job))
                continue
            budgets, contender = self._budgets_of(job), _contender(job)
            is_holder = self._has_ordered and self._is_holder(job)
            if levels := {budget.level for budget in budgets if budget.has_refused(contender)}:
                self.closed.add(lane_of(job) if levels == {Level.GROUP} else flow_of(job))
            elif all(budget.admits(contender, call, is_holder, self._leased_holders) for budget in budgets):
                self._leased_holders += is_holder
                for budget in budgets:
                    budget.take(contender)
                for state, key in self._keys(job):
                    state.take(key)
                yield job
            else:
                self._refused.append(job)

    def park_refused(self) -> None:
        """After `admit`, park each lane whose first job costs more than remains of its group's budget.

        That job holds back the lane, and affects no other, until a charge leaves the window. A job that a later one can
        overtake, because of a delay, an expiry or an ordered limit, parks nothing.
        """
        lanes = self._rows.lanes
        for job in self._refused:
            keys = self._keys(job)
            if not lanes.is_first(job) or job.key in lanes.timed or any(state.spec.ordered for state, _ in keys):
                continue
            for state, key in keys:
                costs, size = state.limit.costs, state.limit.spec_of(key).cost_count
                if state.spec.by == "group" and size and costs.total(key, self._now_us) + job.cost > size:
                    lanes.park(job, costs.end_of(next(costs.recent(key, self._now_us))))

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
                    spent = ((charge.at_us, charge.cost) for charge in state.limit.costs.recent(key, self._now_us))
                    until_us = budget.fits_at(contender, is_holder, spent)
                    blocks.append((state.spec.name, "cost", until_us, kept[0].place[-ID_BYTES:] if kept else None))
        order = ("running", "rate", "ordered", "cost", "oversized", "cooldown")
        return sorted(blocks, key=lambda block: (block[0], order.index(block[1])))

    def due_us(self, job: StoredJob) -> int | None:
        """Return when a job's delay, rates and cooldowns end, or None if it has none or no known end."""
        times = [job.fields.not_before or 0]
        for _, rule, until_us, holder in self._rule_blocks(job):
            if until_us is None:
                if self._blocks_later_peers(job, rule, holder):
                    self.closed.add(self._peers_of(job))
                return None
            times.append(until_us)
        if times[0] <= self._now_us and (len(times) > 1 or self._budgets_of(job)):
            self.closed.add(self._peers_of(job))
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
        spec, limit, now_us = state.spec, state.limit, self._now_us
        waiting = limit.waiting if spec.waiting else Counter()
        due = filter(self._is_due, map(self._rows.at, self._rows.lanes.pending(None)))
        oversized = Counter(key for job in due if (key := job_limit_key(spec, job)) and state.is_oversized(key, job))
        rows: KeyUsages = []
        charged = {*limit.starts.charges, *limit.costs.charges}
        for key in {*limit.running, *state.reserved, *charged, *limit.cooldowns, *waiting, *oversized}:
            use = state.running(key), limit.starts.total(key, now_us), limit.costs.total(key, now_us)
            rows.append((*key, *use, waiting[key], oversized[key], state.cooldown(key), limit.overrides.get(key)))
        return sorted_usage(spec, rows)

    def _keys(self, job: StoredJob) -> list[tuple[_LimitState, LimitKey]]:
        return [(state, key) for state in self._states.values() if (key := job_limit_key(state.spec, job))]

    def _rule_blocks(self, job: StoredJob) -> LimitBlocks:
        """Return every block except "cost", which depends on the call and on the other waiting jobs."""
        return [block for state, key in self._keys(job) for block in state.blocks(key, job)]

    def _blocks_later_peers(self, job: StoredJob, rule: str, holder_id: bytes | None) -> bool:
        """Whether a rule that blocks a job also blocks its later peers. The holder may be one of those."""
        if holder_id is None:
            return rule != "oversized"
        holder = self._rows.find(holder_id)
        return holder is None or self._peers_of(holder) != self._peers_of(job) or holder.key < job.key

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
            flows, spent = state.limit.flows.get(key, {}), state.limit.costs.total(key, self._now_us)
            unpaused = (flow for flow in flows if not self._pauses.applies(*flow, self._now_us))
            waiting = {flow: self._contenders(flows[flow]) for flow in unpaused}
            self._budgets[state, key] = Budget(state.limit.spec_of(key), spent, waiting, self._awaits_holder)
        return self._budgets[state, key]

    def _is_due(self, job: StoredJob) -> bool:
        row, now_us = job.fields, self._now_us
        return not row.waits_for and not is_expired(row, now_us) and (row.not_before or 0) <= now_us

    def _contenders(self, job_keys: list[bytes]) -> Iterator[Contender]:
        for job in filter(self._is_due, map(self._rows.at, job_keys)):
            if not any(state.is_oversized(key, job) for state, key in self._keys(job)):
                yield _contender(job)

    @cached_property
    def _next_budget_change_us(self) -> int | None:
        """The next time at which a cost leaves a window, or a job that others may wait behind appears or expires."""
        times: list[int] = []
        for costs in (state.limit.costs for state in self._states.values()):
            for key in costs.charges:
                times += (min(costs.end_of(each), MAX_TIME_US) for each in islice(costs.recent(key, self._now_us), 1))
        jobs, seen = [*map(self._rows.at, self._rows.lanes.timed)], set[Branch]()
        for job in map(self._rows.at, self._rows.lanes.pending(None, seen)):
            jobs.append(job)
            seen.add(self._peers_of(job))  # rates and cooldowns end for all peers at once
        for job in filter(self._budgets_of, jobs):
            times += (job.fields.not_before or 0, job.fields.expires_at or 0)
            times += (until_us or 0 for _, _, until_us, _ in self._rule_blocks(job))
        return min((at_us for at_us in times if at_us > self._now_us), default=None)


class _LimitState:
    """The usage of one limit, by key, including the jobs that the call has admitted."""

    def __init__(self, limit: StoredLimit, reserved: list[ReservedSlot], now_us: int) -> None:
        self.limit = limit
        self.spec = spec = limit.spec
        self.reserved = Counter(key for slot in reserved if (key := limit_key(spec, slot.scope, slot.kind, slot.group)))
        self._now_us = now_us
        self._taken = Counter[LimitKey]()
        self._starts = cache(lambda key: limit.starts.total(key, now_us))

    def running(self, key: LimitKey) -> int:
        return self.limit.running[key] + self.reserved[key] + self._taken[key]

    def cooldown(self, key: LimitKey) -> int | None:
        until_us = self.limit.cooldowns.get(key, 0)
        return until_us if until_us > self._now_us and self.spec.restricts_leases else None

    def holder(self, key: LimitKey) -> bytes | None:
        """Return the id of the pending job that holds back the others of an ordered key."""
        places, taken = self.limit.retried.get(key, []), self._taken[key]  # only holders can have been taken
        return places[taken][-ID_BYTES:] if taken < len(places) else None

    def is_oversized(self, key: LimitKey, job: StoredJob) -> bool:
        return job.cost > (self.limit.spec_of(key).cost_count or job.cost)

    def blocks(self, key: LimitKey, job: StoredJob) -> LimitBlocks:
        spec = self.limit.spec_of(key)
        blocks: LimitBlocks = []
        if spec.running and self.running(key) >= spec.running:
            blocks.append((spec.name, "running", None, None))
        if spec.rate_count and spec.rate_us and self._starts(key) >= (room := spec.rate_count - self._taken[key]):
            at_us = self.limit.starts.charges[key][-room].at_us if room > 0 else self._now_us
            blocks.append((spec.name, "rate", min(at_us + spec.rate_us, MAX_TIME_US), None))
        if self.holder(key) not in (None, job.fields.job_id):
            blocks.append((spec.name, "ordered", None, self.holder(key)))
        if self.is_oversized(key, job):
            blocks.append((spec.name, "oversized", None, None))
        if until_us := self.cooldown(key):
            blocks.append((spec.name, "cooldown", until_us, None))
        return blocks

    def take(self, key: LimitKey) -> None:
        """Count a job as leased."""
        self._taken[key] += 1


def _line_of(job: StoredJob, level: Level) -> tuple[object, ...]:
    """Identify the jobs of the same kind in a job's group, in its scope or in the queue."""
    if level == Level.GROUP:
        return job.fields.kind, job.scope, job.fields.group
    if level == Level.SCOPE:
        return job.fields.kind, job.scope
    return (job.fields.kind,)


def _contender(job: StoredJob) -> Contender:
    return Contender(job.key[LEASE_ORDER_OFFSET:], job.scope, job.fields.kind, job.cost)
