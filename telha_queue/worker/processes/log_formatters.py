"""Lets a handler of the worker write the text that its copy has formatted in a task process."""

from __future__ import annotations

import logging
from typing import NamedTuple

_remembered: dict[int, object] = {}


def remember(formatter: object) -> int:
    """Return a formatter's id, and keep it alive so that no later one has the same."""
    _remembered[id(formatter)] = formatter
    return id(formatter)


def describe(formatter: object) -> str:
    """Return a formatter's type and configuration, which are equal in two processes if the import has created it.

    The worker cannot tell when the import ended, least of all in a script. Numbers and private objects are left out,
    because they tend to be the state of one process: its id, a counter, a cache.
    """
    attributes = getattr(formatter, "__dict__", {}).copy()
    settings = {name: value for name, value in attributes.items() if isinstance(value, str) or not name.startswith("_")}
    return repr((type(formatter).__qualname__, _outline(settings, depth=3)))


def _outline(value: object, depth: int) -> object:
    if isinstance(value, (str, bool)):
        return value
    if depth and isinstance(value, dict):
        return [_outline(item, depth) for item in value.copy().items()]
    if depth and isinstance(value, (list, tuple)):
        return [_outline(item, depth - 1) for item in value]
    return type(value).__qualname__


class Formatted(NamedTuple):
    """A record's text, and the result of `remember` for the worker's formatter that it stands for."""

    text: str
    formatter_id: int

    def emit(self, handler: logging.Handler, record: logging.LogRecord, as_sent: logging.LogRecord) -> None:
        """Call the handler's `emit`, which gets the text from `format`. Requires the handler's lock.

        The text is not used if the handler has another formatter by now, or if the record differs from `as_sent`,
        as when an overridden `emit` redacts it.
        """
        own_format, was_assigned = handler.format, "format" in vars(handler)

        def format_record(given: logging.LogRecord) -> str:
            is_valid = id(handler.formatter) == self.formatter_id and vars(given) == vars(as_sent)
            return self.text if is_valid else own_format(given)

        vars(handler)["format"] = format_record
        try:
            handler.emit(record)
        finally:
            if was_assigned:
                vars(handler)["format"] = own_format
            else:
                del vars(handler)["format"]
