"""Stores a step's exception, so that a workflow that has handled it takes the same path when it resumes."""

from __future__ import annotations

import sys
from contextlib import suppress
from functools import reduce

from telha_queue.worker.outcome import error_message
from telha_queue.workflows.steps import Step

_MAX_MESSAGE_CHARACTERS = 1000


def with_error(step: Step, error: Exception) -> Step:
    """Add the exception's message, and the first of its classes that `rebuild_error` can instantiate."""
    message = error_message(error)[:_MAX_MESSAGE_CHARACTERS]
    paths = (f"{each.__module__}:{each.__qualname__}" for each in type(error).__mro__)
    return step._replace(error=message, error_class=next(path for path in paths if _create(path, message) is not None))


def rebuild_error(step: Step) -> Exception | None:
    """Return an exception with the stored class and message, or None if this process lacks the class."""
    return _create(step.error_class or "", step.error or "")


def _create(path: str, message: str) -> Exception | None:
    """Imports nothing and calls no `__init__`, so a row cannot make the worker run code of its choice."""
    module, _, name = path.partition(":")
    with suppress(KeyError, TypeError):  # the class is local or not loaded, or `__new__` needs arguments
        found: object = reduce(lambda owner, part: vars(owner)[part], name.split("."), sys.modules[module])
        if isinstance(found, type) and issubclass(found, Exception):
            error = found.__new__(found)
            error.args = (message,)
            return error
    return None
