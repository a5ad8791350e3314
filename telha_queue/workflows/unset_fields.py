"""Keeps the `model_fields_set` of a signal. Its stored value includes generated defaults, which would count as set."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator
from typing import Any

from telha_queue.workflows.inputs import canonical
from telha_queue.workflows.values import fields_of


def added_fields(sent: Any, stored: Any) -> tuple[str, ...]:
    """Return the paths, such as "/items/0/id", of the fields that are set only in the stored form of a value."""
    return tuple(sorted(_set_paths(stored) - _set_paths(sent)))


def unset(value: Any, paths: Iterable[str]) -> None:
    """Mark the fields at these paths as unset. They keep their values."""
    if added := set(paths):
        for path, names in _fields_sets(value):
            names.difference_update([name for name in names if f"{path}/{name}" in added])


def _set_paths(value: Any) -> set[str]:
    return {f"{path}/{name}" for path, names in _fields_sets(value) for name in names}


def _fields_sets(value: Any, path: str = "") -> Iterator[tuple[str, set[str]]]:
    """Yield the path and the `model_fields_set` of each model in a value."""
    if hasattr(type(value), "model_fields_set"):
        yield path, value.model_fields_set
    members: Iterable[tuple[object, Any]] = ()
    if (fields := fields_of(value)) is not None:
        members = fields.items()
    elif isinstance(value, (set, frozenset)):
        members = enumerate(sorted(value, key=canonical))
    elif isinstance(value, (dict, list, tuple, deque)):
        members = enumerate(value.values() if isinstance(value, dict) else value)
    for key, member in members:
        yield from _fields_sets(member, f"{path}/{key}")
