"""Weighted round-robin across scopes."""

from __future__ import annotations

from collections.abc import Iterator

from telha_queue.engines.interface import Kinds
from telha_queue.engines.rules.store import StoredJob


class RoundRobin:
    """The weights, and whose turn it is for each kind filter. All methods require the monitor's lock."""

    def __init__(self) -> None:
        self.weights: dict[bytes, int] = {}
        self._turns: dict[Kinds, tuple[bytes, int]] = {}
        """The scope that was served last, and the number of leases in its turn so far."""

    def interleave(self, kinds: Kinds, by_scope: dict[bytes, Iterator[StoredJob]]) -> Iterator[StoredJob]:
        """Yield the next job of the scope whose turn it is. Call `advance` for each job that is leased."""
        while by_scope:
            scope, used = self._turns.get(kinds, (b"", 0))
            if scope not in by_scope or used >= self.weights.get(scope, 1):
                scope = min((other for other in by_scope if other > scope), default=min(by_scope))
            if job := next(by_scope[scope], None):
                yield job
            else:
                del by_scope[scope]

    def advance(self, kinds: Kinds, scope: bytes) -> None:
        """Record one lease."""
        current, used = self._turns.get(kinds, (b"", 0))
        self._turns[kinds] = scope, used + 1 if scope == current and used < self.weights.get(scope, 1) else 1
