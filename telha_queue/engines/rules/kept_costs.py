"""The room that a budget keeps for the jobs that a lease has skipped."""

from __future__ import annotations

from math import inf


class KeptCosts:
    """Computes the total cost of `Budget.kept_for`, without visiting every kind for every job."""

    def __init__(self) -> None:
        self._costs: list[int] = []
        """The cost of the first job of each kind."""
        self._first: dict[str, int] = {}
        """The index of each kind in `_costs`."""
        self._outside: dict[str, tuple[int, int]] = {}
        """Where each kind's first job outside the call's scope belongs in `_costs`, and its cost."""
        self._blocks: dict[int, tuple[int, float]] = {}
        """A segment tree: the last `_sum` of each aligned block of 2^n costs, by its middle."""

    def add(self, kind: str, cost: int, is_outside: bool) -> bool:
        """Add the next skipped job in lease order.

        Ignores it and returns False unless it is the first of its kind, or the first outside the call's scope.
        """
        if is_first := kind not in self._first:
            self._first[kind] = len(self._costs)
            self._costs.append(cost)
        if not is_outside or kind in self._outside:
            return is_first
        self._outside[kind] = len(self._costs), cost
        return True

    def total(self, kind: str, size: int) -> int:
        """Return the room that a job of this kind must leave in a budget of this size."""
        if (first := self._first.get(kind)) is None:
            return self._sum(0, len(self._costs), size)[0]
        outside, outside_cost = self._outside.get(kind, (first + 1, 0))
        kept = self._sum(0, first, size)[0]
        kept += self._sum(first + 1, outside, size - kept)[0]
        if outside_cost <= size - kept:
            kept += outside_cost
        return kept + self._sum(outside, len(self._costs), size - kept)[0]

    def _sum(self, start: int, end: int, room: int) -> tuple[int, float]:
        """Add up a range of costs, omitting each that does not fit `room` together with those before it.

        Returns the total and a margin: the same costs fit any room in `range(total, total + margin)`.
        """
        if end - start <= 1:
            cost = self._costs[start] if start < end else 0
            return (cost, inf) if cost <= room else (0, cost)
        half = 1 << ((start ^ (end - 1)).bit_length() - 1)
        middle, is_block = (end - 1) // half * half, end - start == 2 * half
        if is_block and (cached := self._blocks.get(middle)) and 0 <= room - cached[0] < cached[1]:
            return cached
        left, left_margin = self._sum(start, middle, room)
        right, right_margin = self._sum(middle, end, room - left)
        both = left + right, min(left_margin - right, right_margin)
        if is_block:
            self._blocks[middle] = both
        return both
