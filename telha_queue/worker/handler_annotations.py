"""Evaluates selected annotations of a handler. The others may use names that are imported only for type checkers."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any, get_type_hints


def defining_function(handler: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function behind a handler's decorators, or the `__call__` method of a callable object."""
    unwrapped: Callable[..., Any] = inspect.unwrap(handler)
    return unwrapped if inspect.isroutine(unwrapped) else type(unwrapped).__call__


def evaluate(handler: Callable[..., Any], annotations: dict[str, Any]) -> dict[str, Any]:
    """Evaluate annotations in the handler's module. Raises NameError for an undefined name."""
    namespace = getattr(defining_function(handler), "__globals__", {})
    return get_type_hints(SimpleNamespace(__annotations__=annotations), namespace, include_extras=True)
