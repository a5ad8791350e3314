"""Detects calls that would exchange their values, where a replay tolerates another input.

It tolerates one if the change is declared, if the inputs cannot be compared, or if only captured variables differ,
because a function may capture a token or a timestamp. Such a value never recurs, whereas the item of a loop does.
"""

from __future__ import annotations

_Input = tuple[str, str | None]
"""The name of a step, and a digest."""


class Exchanges:
    """The inputs that one run has met."""

    def __init__(self) -> None:
        self._matched: set[_Input] = set()
        """Those of the calls that have received a stored step of their own."""
        self._unmatched: set[_Input] = set()
        """Those of the other calls."""
        self._displaced: set[_Input] = set()
        """Those of the stored steps whose values have gone to another input."""

    def reveals(self, name: str, stored: str | None, given: str) -> bool:
        """Record a call, and return whether some call has the value of another. `stored` is None for a new step."""
        of_step, of_call = (name, stored), (name, given)
        if stored == given:
            self._matched.add(of_call)
            return False
        if of_call not in self._matched:  # a variable that only steps change keeps its first value in a replay
            self._unmatched.add(of_call)
            if stored is not None:
                self._displaced.add(of_step)
        return of_call in self._displaced or of_step in self._unmatched
