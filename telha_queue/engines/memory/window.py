"""The sliding window of a `rate` or a `cost_rate` in the memory engine."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from heapq import heappop, heappush
from itertools import takewhile

from telha_queue.engines.interface import LimitKey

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
    """The charges of each key, oldest first. `length_us` gives a key's window; call `resize` when that changes."""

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
