"""The undo log with which the memory engine rolls back a rejected atomic operation."""

from collections.abc import Callable
from typing import TypeVar

K = TypeVar("K")

UndoLog = list[Callable[[], object]]
"""Calling these in reverse order undoes the current operation."""


def set_with_undo(mapping: dict[K, bytes], key: K, value: bytes, undo: UndoLog) -> None:
    """Set `mapping[key]` and log how to restore its previous state."""
    previous = mapping.get(key)
    mapping[key] = value
    undo.append(lambda: mapping.pop(key) if previous is None else mapping.update({key: previous}))
