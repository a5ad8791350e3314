"""Stores a step's exception, so that a workflow that has handled it takes the same path when it resumes."""

from __future__ import annotations

import sys
from contextlib import suppress
from functools import cache, reduce
from itertools import islice
from typing import Any, NoReturn
from uuid import UUID

from telha_queue.worker.execution.outcome import error_message

_MAX_CHARACTERS = 1000
"""Of a message, and of each attribute."""
_MAX_ATTRIBUTES = 16
_MAX_MEMBERS = 8
_MAX_DEPTH = 2


def describe_error(error: BaseException, depth: int = 0) -> dict[str, Any]:
    """Return an exception's classes, message, simple attributes and group members as JSON data."""
    attributes = ({"errno": error.errno} if isinstance(error, OSError) else {}) | vars(error)
    public = [(name, value) for name, value in attributes.items() if not name.startswith("_")]
    members = error.exceptions if isinstance(error, BaseExceptionGroup) and depth < _MAX_DEPTH else ()
    return {
        "classes": [f"{each.__module__}:{each.__qualname__}" for each in type(error).__mro__[:-2]],
        "message": error_message(error)[:_MAX_CHARACTERS],
        "attributes": dict(islice((item for item in public if _is_simple(item[1])), _MAX_ATTRIBUTES)),
        "ids": {name: str(value) for name, value in public if isinstance(value, UUID)},
        "members": [describe_error(member, depth + 1) for member in members[:_MAX_MEMBERS]],
    }


def _is_simple(value: object) -> bool:
    return isinstance(value, int | float | None) or (isinstance(value, str) and len(value) <= _MAX_CHARACTERS)


def rebuild_error(description: dict[str, Any]) -> Exception:
    """Return an instance of the first described class that this process has loaded and can instantiate.

    It imports nothing and calls no `__init__`, so a row cannot make the worker run code of its choice.
    """
    for path in description["classes"]:
        module, _, name = path.partition(":")
        with suppress(KeyError, TypeError, ValueError):  # it is local, not loaded or final, or `__new__` rejects this
            found: Any = reduce(lambda owner, part: vars(owner)[part], name.split("."), sys.modules[module])
            if isinstance(found, type) and issubclass(found, Exception):
                return _instantiate(found, description)
    return Exception(description["message"])


def _instantiate(base: Any, description: dict[str, Any]) -> Exception:
    message, members = description["message"], [*map(rebuild_error, description["members"])]
    error: Exception
    if base.__module__.startswith("pydantic_core") and base.__name__ == "ValidationError":  # it has no other factory
        error = base.from_exception_data(message, [])
        return error
    replayed: Any = _replayed_class(base)
    error = replayed.__new__(replayed, *((message, members) if members else ()))
    error.args = (message,)
    attributes = description["attributes"] | {name: UUID(text) for name, text in description["ids"].items()}
    if isinstance(error, OSError):
        error.errno = attributes.pop("errno", None)
    vars(error).update((name, value) for name, value in attributes.items() if not name.startswith("_"))
    return error


@cache
def _replayed_class(base: type) -> type:
    """Return a subclass without the methods that may rely on what `__init__` would have set."""

    def missing(error: Exception, name: str) -> NoReturn:
        raise AttributeError(
            f"attribute {name!r} of a step's {base.__name__} was not stored; catch the exception inside the step"
        )

    methods = {"__str__": BaseException.__str__, "__repr__": BaseException.__repr__, "__getattr__": missing}
    return type(base.__name__, (base,), {**methods, "__module__": base.__module__, "__qualname__": base.__qualname__})
