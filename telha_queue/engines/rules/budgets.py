"""The rule `cost_rate`: which jobs a budget admits, so that cheap jobs cannot starve an expensive one."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from enum import Enum, IntEnum, auto
from heapq import heappop, heappush
from typing import NamedTuple

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.engines.interface import LimitSpec
from telha_queue.engines.rules.kept_costs import KeptCosts

Flow = tuple[bytes, str]
"""A scope and a kind."""


class Level(IntEnum):
    """How wide a limit's keys are. A lease checks the narrowest budgets first, and those of one level by name."""

    GROUP = 0
    SCOPE = 1
    QUEUE = 2


def level_of(limit: LimitSpec) -> Level:
    """Return the level of the keys of a limit."""
    if limit.by == "group":
        return Level.GROUP
    return Level.SCOPE if limit.by == "scope" or limit.scope is not None else Level.QUEUE


class Call(Enum):
    """The order in which a lease call tries jobs."""

    PRIORITY = auto()
    """All scopes, in lease order."""
    SCOPED = auto()
    """One scope, in lease order."""
    FAIR = auto()
    """All scopes, in turns."""


class Contender(NamedTuple):
    """A pending job. Contenders sort in lease order."""

    place: bytes
    """(priority, created_at, job_id), as encoded in the job's key."""
    scope: bytes
    kind: str
    cost: int


class Budget:
    """One key of a limit with `cost_rate`, during one call.

    `limit` has the key's override applied. `spent` is the cost of the leases in the window. `waiting` has the key's
    jobs that are due, unexpired, unpaused and not oversized, in lease order. Each flow is read only as far as needed.
    """

    def __init__(
        self,
        limit: LimitSpec,
        spent: int,
        waiting: Mapping[Flow, Iterable[Contender]],
        awaits_holder: Callable[[Contender], bool],
    ) -> None:
        self.level = level_of(limit)
        self._size, self._window_us = limit.cost_count or 0, limit.cost_us or 0
        self._room = self._size - spent
        self._awaits_holder = awaits_holder
        self._flows = {flow: iter(jobs) for flow, jobs in waiting.items()}
        self._heads = {flow: next(jobs, None) for flow, jobs in self._flows.items()}
        self._taken: set[Contender] = set()
        self._refused_kinds: set[str] = set()
        self._is_closed = False
        self._unvisited = sorted(filter(None, self._heads.values()))
        """A heap of the heads that `_kept_in_order` has not passed. Some may have been taken."""
        self._kept: KeptCosts | None = None
        self._counted: list[Contender] = []
        """The jobs in `_kept`."""
        self._leased_holders = 0

    def has_refused(self, job: Contender) -> bool:
        """Whether an earlier refusal covers a job. It is then skipped, so that it closes no other budget."""
        return self._is_closed or job.kind in self._refused_kinds

    def admits(self, job: Contender, call: Call, is_holder: bool, leased_holders: int) -> bool:
        """Whether a job fits. After a refusal, no job of its kind does, nor any job if scopes take turns in the key.

        Unless the call is fair, it must try jobs in lease order. `leased_holders` is the number of holders of ordered
        keys that it has taken, under any limit.
        """
        if self.has_refused(job):
            return False
        if call == Call.FAIR or is_holder:
            need = self._need(job, call, is_holder)
        else:
            need = job.cost + self._kept_in_order(job, call, leased_holders)
        if need <= self._room:
            return True
        self._refused_kinds.add(job.kind)
        self._is_closed = self._has_turns(call)
        return False

    def fits(self, job: Contender, call: Call, is_holder: bool) -> bool:
        """Whether there is room for a job, and for the earlier jobs that it must leave room for."""
        return self._need(job, call, is_holder) <= self._room

    def fits_at(self, job: Contender, is_holder: bool, spent: Iterable[tuple[int, int]]) -> int | None:
        """Return when enough leaves the window for a job that does not fit in priority order, or None if never.

        `spent` has the time and cost of each lease in the window, oldest first.
        """
        missing = self._need(job, Call.PRIORITY, is_holder) - self._room
        for at_us, cost in spent:
            missing -= cost
            if missing <= 0:
                return min(at_us + self._window_us, MAX_TIME_US)
        return None

    def kept_for(self, job: Contender, call: Call, is_holder: bool) -> list[Contender]:
        """Return the earlier jobs whose costs this one must leave in the budget, in lease order.

        They are the first job of each other kind, and of its own kind in the scopes that a call cannot reach. One that
        does not fit the budget together with those before it is omitted. Nothing is kept by the holder of an ordered
        key, or for a job that waits for one: each could await the other.
        """
        if is_holder:
            return []
        earlier = sorted(head for head in self._heads.values() if head and head < job)
        heads: dict[str, Contender] = {}
        for other in earlier:
            if other.kind != job.kind or (call == Call.SCOPED and other.scope != job.scope):
                heads.setdefault(other.kind, other)
        kept, total = [], 0
        for head in heads.values():
            if 0 < head.cost <= self._size - total and not self._awaits_holder(head):
                kept.append(head)
                total += head.cost
        # A refused scope loses its turn whenever the call leases a job outside this key.
        if self._has_turns(call) and earlier and earlier[0].cost > max(job.cost, total):
            return kept if self._awaits_holder(earlier[0]) else earlier[:1]
        return kept

    def take(self, job: Contender) -> None:
        """Count a job as leased."""
        self._room -= job.cost
        self._taken.add(job)
        while self._heads[job.scope, job.kind] in self._taken:
            self._heads[job.scope, job.kind] = head = next(self._flows[job.scope, job.kind], None)
            if head:
                heappush(self._unvisited, head)

    def _kept_in_order(self, job: Contender, call: Call, leased_holders: int) -> int:
        """Return the total cost of `kept_for`, continuing from the previous job."""
        skipped: list[Contender] = []
        if leased_holders != self._leased_holders:  # jobs that awaited a holder may now need room
            skipped, self._counted = self._counted, []
            self._kept, self._leased_holders = None, leased_holders
        while self._unvisited and self._unvisited[0] < job:
            if (head := heappop(self._unvisited)) not in self._taken:
                skipped.append(head)
        for head in skipped:
            self._kept = self._kept or KeptCosts()
            cost = 0 if self._awaits_holder(head) else head.cost
            if self._kept.add(head.kind, cost, call == Call.SCOPED and head.scope != job.scope):
                self._counted.append(head)
        return self._kept.total(job.kind, self._size) if self._kept else 0

    def _need(self, job: Contender, call: Call, is_holder: bool) -> int:
        need = job.cost + sum(other.cost for other in self.kept_for(job, call, is_holder))
        return min(need, self._size) if self._has_turns(call) else need

    def _has_turns(self, call: Call) -> bool:
        return call == Call.FAIR and self.level == Level.QUEUE
