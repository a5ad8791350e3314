"""Answers `flow.added` and `flow.removed`. Each answer is stored with the following step, so it never changes."""

from __future__ import annotations

from telha_queue.workflows.steps import Step


class Declarations:
    """The declarations that one run has passed since a stored step.

    "+NAME" is an `added` that was true, "!NAME" one that was false, and "-NAME" a `removed`.
    """

    def __init__(self) -> None:
        self._after = 0
        self._passed: list[str] = []

    def since(self, number: int) -> list[str]:
        """Return those after the step with this number, which must be the last that the run has passed."""
        if number != self._after:
            self._after, self._passed = number, []
        return self._passed

    def move(self, number: int, later_number: int) -> None:
        """Let those after one step count as being after a later row."""
        self._passed, self._after = self.since(number), later_number

    def added(self, name: str, number: int, following: Step | None) -> bool:
        """Return whether an added step runs. One that was stored without a declaration is recognized by its name."""
        is_added = (
            following is None
            or f"+{name}" in following.declared
            or (following.name == name and f"!{name}" not in following.declared)
        )
        passed, answer = self.since(number), f"{'+' if is_added else '!'}{name}"
        if answer not in passed:
            passed.append(answer)
        return is_added

    def removed(self, name: str, number: int, following: Step | None) -> bool:
        """Return whether the following step is the removed one, and not a later one of the same name."""
        passed, entry = self.since(number), f"-{name}"
        passed.append(entry)
        return (
            following is not None and following.name == name and passed.count(entry) > following.declared.count(entry)
        )
