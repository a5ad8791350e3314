"""What the memory engine stores for its limits."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from heapq import heappop, heappush
from itertools import takewhile

from telha_queue.engines.interface import LimitKey, LimitSpec, OverrideSpec
from telha_queue.engines.memory.job_table import JobTable
from telha_queue.engines.memory.lanes import LEASE_ORDER_OFFSET, update_index
from telha_queue.engines.rules.budgets import Flow
from telha_queue.engines.rules.limits import (
    Backlog,
    is_key_of,
    job_backlog_key,
    job_limit_key,
    keeps_costs,
    keeps_starts,
    key_order,
    limit_key,
    with_override,
)
from telha_queue.engines.rules.store import LeaseId, ReservedSlot, StoredJob
from telha_queue.job import JobState
from telha_queue.limits import MAX_LIMITS

Lease = tuple[bytes, int]
"""Job id and lease generation."""


@dataclass(slots=True)
class Charge:
    """What one lease takes from a key. Under `rate`, its cost is 1."""

    at_us: int
    key: LimitKey
    cost: int
    lease: Lease


class Window:
    """The sliding window of a `rate` or a `cost_rate`: the charges of each key, oldest first.

    `length_us` gives a key's window; call `resize` when that changes.
    """

    def __init__(self, length_us: Callable[[LimitKey], int]) -> None:
        self._length_us = length_us
        self.clear()

    def clear(self) -> None:
        self.charges: dict[LimitKey, deque[Charge]] = {}
        self._by_lease: dict[Lease, Charge] = {}
        self._totals = Counter[LimitKey]()
        self._ends: list[tuple[int, LimitKey]] = []
        """A heap of the times at which the oldest charge of each key leaves."""

    def total(self, key: LimitKey, now_us: int) -> int:
        """Return the cost of a key's charges that are still in the window."""
        expired = takewhile(lambda charge: self.end_of(charge) <= now_us, self.charges.get(key, ()))
        return self._totals[key] - sum(charge.cost for charge in expired)

    def recent(self, key: LimitKey, now_us: int) -> Iterator[Charge]:
        return (charge for charge in self.charges.get(key, ()) if self.end_of(charge) > now_us)

    def end_of(self, charge: Charge) -> int:
        return charge.at_us + self._length_us(charge.key)

    def add(self, charge: Charge) -> None:
        if charge.key not in self.charges:
            heappush(self._ends, (self.end_of(charge), charge.key))
        self.charges.setdefault(charge.key, deque()).append(charge)
        self._by_lease[charge.lease] = charge
        self._totals[charge.key] += charge.cost

    def set_cost(self, lease: Lease, cost: int, now_us: int) -> None:
        if (charge := self._by_lease.get(lease)) and self.end_of(charge) > now_us:
            self._totals[charge.key] += cost - charge.cost
            charge.cost = cost

    def trim(self, now_us: int) -> None:
        """Delete the charges that have left the window."""
        while self._ends and self._ends[0][0] <= now_us:
            key = heappop(self._ends)[1]
            charge = self.charges[key].popleft()
            self._totals[key] -= charge.cost
            self._by_lease.pop(charge.lease, None)
            if self.charges[key]:
                heappush(self._ends, (self.end_of(self.charges[key][0]), key))
            else:
                del self.charges[key], self._totals[key]

    def resize(self) -> None:
        self._ends = sorted((self.end_of(charges[0]), key) for key, charges in self.charges.items())


class StoredLimit:
    """A limit, the rows of its keys, and an index of the unfinished jobs that it matches."""

    def __init__(self, spec: LimitSpec) -> None:
        self.spec = spec
        self.overrides: dict[LimitKey, OverrideSpec] = {}
        self.cooldowns: dict[LimitKey, int] = {}
        self.starts = Window(lambda key: self.spec_of(key).rate_us or 0)
        self.costs = Window(lambda key: self.spec_of(key).cost_us or 0)
        self.reindex(())

    def reindex(self, jobs: Iterable[StoredJob]) -> None:
        self.running = Counter[LimitKey]()
        self.waiting = Counter[LimitKey]()
        self.retried: dict[LimitKey, list[bytes]] = {}
        """Under `ordered`, the places in lease order of the pending jobs that have been leased before."""
        self.flows: dict[LimitKey, dict[Flow, list[bytes]]] = {}
        """Under `cost_rate`, the keys of the pending jobs."""
        for job in jobs:
            self.index(job, True)

    def index(self, job: StoredJob | None, is_added: bool) -> None:
        """Add a job to the index, or remove it."""
        if job is None or (key := job_backlog_key(self.spec, job)) is None:
            return
        is_pending, is_limited = job.fields.state == JobState.PENDING, job_limit_key(self.spec, job) is not None
        if is_pending or (is_limited and job.fields.state == JobState.LEASED):
            counts = self.waiting if is_pending else self.running
            counts[key] += 1 if is_added else -1
            if not counts[key]:
                del counts[key]
        if is_pending and is_limited and self.spec.ordered and job.fields.lease_generation > 0:
            update_index(self.retried, key, job.key[LEASE_ORDER_OFFSET:], is_added)
        if is_pending and is_limited and self.spec.cost_count:
            update_index(self.flows.setdefault(key, {}), (job.scope, job.fields.kind), job.key, is_added)
            if not self.flows[key]:
                del self.flows[key]

    def spec_of(self, key: LimitKey) -> LimitSpec:
        return with_override(self.spec, self.overrides.get(key))

    def resize_windows(self) -> None:
        self.starts.resize()
        self.costs.resize()

    def cooldowns_at(self, now_us: int) -> dict[LimitKey, int]:
        return {key: until_us for key, until_us in self.cooldowns.items() if until_us > now_us}


class Limits:
    """The stored limits. See `Engine` for the contracts. All methods require the monitor's lock."""

    def __init__(self, rows: JobTable) -> None:
        self._rows = rows
        self.by_name: dict[str, StoredLimit] = {}
        """Sorted by name."""
        self.reserved: dict[LeaseId, ReservedSlot] = {}
        self.trimmed_at_us = 0
        """When starts or charges were last trimmed. A lease at an earlier time could miss some and exceed a rate."""

    def specs(self) -> list[LimitSpec]:
        return [limit.spec for limit in self.by_name.values()]

    def set(self, spec: LimitSpec) -> bool:
        limit = self.by_name.get(spec.name)
        if limit is None and len(self.by_name) >= MAX_LIMITS:
            return False
        if limit is None or limit.spec.by != spec.by:
            limit = StoredLimit(spec)
        if not keeps_starts(limit.spec, spec):
            limit.starts.clear()
        if not keeps_costs(limit.spec, spec):
            limit.costs.clear()
        self._rows.lanes.unpark()
        limit.spec = spec
        limit.resize_windows()
        limit.reindex(map(self._rows.at, self._rows.live.keys(spec.scope, None)))
        self.by_name = dict(sorted({**self.by_name, spec.name: limit}.items()))
        return True

    def remove(self, name: str) -> bool:
        self._rows.lanes.unpark()
        return self.by_name.pop(name, None) is not None

    def set_override(self, spec: OverrideSpec) -> bool:
        limit, key = self.by_name.get(spec.name), (spec.scope, spec.key)
        if limit is None or not is_key_of(limit.spec, key):
            return False
        if spec != OverrideSpec(spec.name, *key):
            limit.overrides[key] = spec
        elif limit.overrides.pop(key, None) is None:
            return False
        limit.resize_windows()
        self._rows.lanes.unpark()
        return True

    def overrides(self, name: str, after: LimitKey | None) -> list[OverrideSpec]:
        overrides = self.by_name[name].overrides if name in self.by_name else {}
        keys = (key for key in overrides if after is None or key_order(key) > key_order(after))
        return [overrides[key] for key in sorted(keys, key=key_order)]

    def cool_down(self, name: str, key: LimitKey, until_us: int, only_extends: bool, now_us: int) -> bool:
        limit = self.by_name.get(name)
        if limit is None or not is_key_of(limit.spec, key):
            return False
        limit.cooldowns[key] = max(until_us, limit.cooldowns.get(key, 0)) if only_extends else until_us
        limit.cooldowns = limit.cooldowns_at(now_us)
        return True

    def backlog(self) -> Backlog:
        return Backlog(self.specs(), self._pending_count, lambda spec, key: self.by_name[spec.name].overrides.get(key))

    def reserved_at(self, now_us: int) -> list[ReservedSlot]:
        return [slot for slot in self.reserved.values() if slot.ends_at > now_us]

    def record_leases(self, jobs: list[StoredJob], now_us: int) -> None:
        """Store the starts and costs of newly leased jobs, and trim those that have left their window."""
        for limit in self.by_name.values():
            if not jobs or not (limit.spec.rate_count or limit.spec.cost_count):
                continue
            limit.starts.trim(now_us)
            limit.costs.trim(now_us)
            self.trimmed_at_us = now_us
            for job in jobs:
                lease = job.fields.job_id, job.fields.lease_generation
                if (key := job_limit_key(limit.spec, job)) and limit.spec.rate_count:
                    limit.starts.add(Charge(now_us, key, 1, lease))
                if key and limit.spec.cost_count:
                    limit.costs.add(Charge(now_us, key, job.cost, lease))

    def report_cost(self, job_id: bytes, generation: int, cost: int, now_us: int) -> None:
        self._rows.lanes.unpark()
        for limit in self.by_name.values():
            limit.costs.set_cost((job_id, generation), cost, now_us)

    def limits_running(self, scope: bytes, kind: str, group: str | None) -> bool:
        """Whether such a job can occupy a slot that another job waits for."""
        return any(spec.running and limit_key(spec, scope, kind, group) for spec in self.specs())

    def has_budget(self, job: StoredJob) -> bool:
        return any(spec.cost_count and job_limit_key(spec, job) for spec in self.specs())

    def _pending_count(self, spec: LimitSpec, key: LimitKey) -> int:
        return self.by_name[spec.name].waiting[key]
