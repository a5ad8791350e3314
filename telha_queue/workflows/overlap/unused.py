"""The stored steps of a stretch that no call has taken."""

from __future__ import annotations

from collections import Counter, deque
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

    If the workflow's own task has passed over a step of its own, they are also *kept* for every equal call, until the
    workflow calls a step with a name that none of them has. A loop whose items arrive in another order thus finds its
    steps, while the code after the loop runs its own.

    A loop that polls also leaves steps in a replay, but their values are outdated. So a step is not kept if it has an
    equal in its stretch, or if the stretch has too few steps of other tasks for their order to vary. A single poll
    beside several such steps looks like an item, and is kept.
    """

    def __init__(self) -> None:
        self.after = 0
        """The steps up to this number belong to stretches that have ended."""
        self.open_step: Step | None = None
        """The step that was waiting when the last run ended, until a call takes it."""
        self._by_identity: dict[Identity, deque[Step]] = {}
        self._current: dict[int, Step] = {}
        """By the id of the object."""
        self._times_stored: Counter[Identity] = Counter()
        """Counts the steps of the current stretch, including those that calls have taken."""
        self._branch_steps = 0
        """How many of those steps the workflow's own task did not call."""
        self._kept: dict[int, Step] = {}
        self._kept_names: set[str] = set()

    def __bool__(self) -> bool:
        return bool(self._current)

    def __iter__(self) -> Iterator[Step]:
        """Iterate over the steps of the current stretch, in stored order."""
        return iter(self._current.values())

    def add(self, step: Step) -> None:
        """Add the next stored step."""
        identity = identity_of(step)
        self._by_identity.setdefault(identity, deque()).append(step)
        self._times_stored[identity] += 1
        self._branch_steps += not step.is_of_own_task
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

    def take_kept(self, identity: Identity) -> Step | None:
        """Remove and return the first kept step with this identity, if any."""
        step = next((each for each in self._by_identity.get(identity, ()) if id(each) in self._kept), None)
        if step is not None:
            self.remove(step)
        return step

    def give_up_unless_named(self, name: str) -> None:
        """Give up the kept steps, unless their stretch ended with an unused step of this name."""
        if self._kept and name not in self._kept_names:
            self._kept, self._kept_names = {}, set()

    def remove(self, step: Step) -> None:
        """Remove a step that is present."""
        self._by_identity[identity_of(step)].remove(step)
        self._current.pop(id(step), None)
        self._kept.pop(id(step), None)
        if step is self.open_step:
            self.open_step = None

    def end_stretch(self, last_number: int, *, keeps: bool) -> list[Step]:
        """Return the steps that the stretch has left."""
        unique = {id(step): step for step in self if self._times_stored[identity_of(step)] == 1}
        if keeps and self._branch_steps > 1 and any(step.is_of_own_task for step in unique.values()):
            self._kept |= unique
            self._kept_names |= {step.name for step in self}
        self._times_stored, self._branch_steps = Counter(), 0
        left, self._current, self.after = [*self], {}, last_number
        return left
