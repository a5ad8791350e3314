"""Decides whether two functions that are declared with one kind are definitions of the same task."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any

_SCRIPT_MODULES = {"__main__", "__mp_main__"}


def redefines(function: Callable[..., Any], earlier: Callable[..., Any]) -> bool:
    """Whether a function has the module and qualified name of an earlier one, as after a reload."""
    name = getattr(function, "__qualname__", "<lambda>")
    if name.endswith("<lambda>") or name != getattr(earlier, "__qualname__", None):
        return False
    return function.__module__ == earlier.__module__


def has_ambiguous_name(function: Callable[..., Any]) -> bool:
    """Whether different functions can have this one's qualified name, as closures and bound methods do."""
    return "<locals>" in function.__qualname__ or inspect.ismethod(function)


def differing_functions(old: Callable[..., Any], new: Callable[..., Any]) -> tuple[str, str] | None:
    """Return the names of the functions that two definitions wrap in the same place, if those names differ."""
    pairs: list[tuple[Any, Any]] = [(old, new)]
    visited = set()
    for first, second in pairs:
        if first is second or (id(first), id(second)) in visited:
            continue
        visited.add((id(first), id(second)))
        if _is_named_function(first) and _is_named_function(second):
            if not _have_same_name(first, second):
                return _full_name(first), _full_name(second)
            if not has_ambiguous_name(first):
                continue
        others = dict(_bound_values(second))
        pairs += [(value, others[place]) for place, value in _bound_values(first) if place in others]
    return None


def _is_named_function(value: object) -> bool:
    return inspect.isroutine(value) and hasattr(value, "__qualname__") and hasattr(value, "__module__")


def _full_name(function: Any) -> str:
    return f"{function.__module__}.{function.__qualname__}"


def _have_same_name(first: Any, second: Any) -> bool:
    """A script may be imported again under the name of its file."""
    modules = {first.__module__, second.__module__} - _SCRIPT_MODULES
    return len(modules) <= 1 and first.__qualname__ == second.__qualname__


def _bound_values(wrapper: object) -> Iterator[tuple[object, object]]:
    """Yield the values that a wrapper was created with, each after the name or position of its variable."""
    if isinstance(wrapper, partial):
        yield from enumerate((wrapper.func, *wrapper.args))
        yield from wrapper.keywords.items()
    elif inspect.ismethod(wrapper):
        yield from getattr(wrapper.__self__, "__dict__", {}).copy().items()
    elif inspect.isfunction(wrapper):
        yield from enumerate(wrapper.__defaults__ or ())
        yield from (wrapper.__kwdefaults__ or {}).items()
        for name, cell in zip(wrapper.__code__.co_freevars, wrapper.__closure__ or (), strict=True):
            with suppress(ValueError):  # the variable is unbound
                yield name, cell.cell_contents
