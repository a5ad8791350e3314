"""Detects calls that would exchange their values, where a replay tolerates another input.

It tolerates one if the change is declared, if the inputs cannot be compared, or if only captured variables differ,
because a function may capture a token or a timestamp. Such a value never recurs, whereas the item of a loop does.
"""

from __future__ import annotations

from collections import defaultdict


class Exchanges:
    """The digests that one run has met, by the name of the step."""

    def __init__(self) -> None:
        self._matched: defaultdict[str, set[str]] = defaultdict(set)
        """Those of the calls that have received a stored step of their own."""
        self._unmatched: defaultdict[str, set[str]] = defaultdict(set)
        """Those of the other calls."""
        self._displaced: defaultdict[str, set[str]] = defaultdict(set)
        """Those of the stored steps whose values have gone to another input."""

    def reveals(self, name: str, stored: str | None, given: str) -> bool:
        """Record a call, and return whether some call has the value of another. `stored` is None for a new step."""
        if stored == given:
            self._matched[name].add(given)
            return False
        if given not in self._matched[name]:  # a variable that only steps change keeps its first value in a replay
            self._unmatched[name].add(given)
            if stored is not None:
                self._displaced[name].add(stored)
        return given in self._displaced[name] or stored in self._unmatched[name]
