"""The stored steps of a stretch that no call has taken."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator

from telha_queue.workflows.inputs import join_digest
from telha_queue.workflows.steps import Step

Identity = tuple[str, str, str]
"""The type, name and digest of a step."""


def identity_of(step: Step) -> Identity:
    """Return what a call must equal to take an overlapping step."""
    return step.type, step.name, join_digest(step.input, step.checksum)


class UnusedSteps:
    """Steps by identity, and equal ones in stored order.

    When a stretch ends, its remaining steps stay available to the tasks that began before then. A replay can reach
    that point before a background task has made its calls.
    """

    def __init__(self) -> None:
        self.after = 0
        """The steps up to this number belong to stretches that have ended."""
        self.open_step: Step | None = None
        """The step that was waiting when the last run ended, until a call takes it."""
        self._by_identity: dict[Identity, deque[Step]] = {}
        self._current: dict[int, Step] = {}

    def __bool__(self) -> bool:
        return bool(self._current)

    def __iter__(self) -> Iterator[Step]:
        """Iterate over the steps of the current stretch, in stored order."""
        return iter(self._current.values())

    def add(self, step: Step) -> None:
        """Add the next stored step."""
        self._by_identity.setdefault(identity_of(step), deque()).append(step)
        self._current[id(step)] = step
        if step.ended_at is None:
            self.open_step = step

    def has(self, identity: Identity) -> bool:
        """Whether a step with this identity is left."""
        return bool(self._by_identity.get(identity))

    def has_ended_up_to(self, number: int) -> bool:
        """Whether the current stretch has a step left that has ended, and has at most this number."""
        first = next((step for step in self if step.ended_at is not None), None)
        return first is not None and first.number <= number

    def take(self, identity: Identity, after: int) -> Step | None:
        """Remove and return the first step with this identity and a number above `after`, if any."""
        for step in self._by_identity.get(identity, ()):
            if step.number > after:
                self.remove(step)
                return step
        return None

    def remove(self, step: Step) -> None:
        """Remove a step that is present."""
        self._by_identity[identity_of(step)].remove(step)
        self._current.pop(id(step), None)
        if step is self.open_step:
            self.open_step = None

    def end_stretch(self, last_number: int) -> list[Step]:
        """Return the steps that the stretch has left."""
        left, self._current, self.after = [*self], {}, last_number
        return left
