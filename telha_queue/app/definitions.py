"""Decides whether two functions that are declared with one kind are definitions of the same task."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any


def redefines(function: Callable[..., Any], earlier: Callable[..., Any]) -> bool:
    """Whether a function is an earlier one, or a new definition of it, as in a notebook or after a reload.

    A shared name does not suffice. Closures, bound methods, the functions from one `def` in a loop and the wrappers of
    one function share a name too, but each may do something else.
    """
    if function == earlier:
        return True
    name = getattr(function, "__qualname__", "<lambda>")
    if "<lambda>" in name or "<locals>" in name:
        return False
    if (function.__module__, name) != (earlier.__module__, getattr(earlier, "__qualname__", None)):
        return False
    return _definition_of(function) is not _definition_of(earlier)


def _definition_of(function: Callable[..., Any]) -> object:
    """Return an object that identifies the `def` statement behind a function's decorators."""
    inner = inspect.unwrap(function)
    return getattr(inner, "__code__", inner)
