"""What operators type, turned into what the queue takes; whatever does not fit ends the command with one line.

Functions, for click's `type=`.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import TypeVar

import click

from telha_queue.cli.exits import OneLine
from telha_queue.errors import InvalidArgument
from telha_queue.job import UNTIL, Unique
from telha_queue.render import typed
from telha_queue.render.scopes import key_form
from telha_queue.render.text import microseconds
from telha_queue.scope import Scope

_Read = TypeVar("_Read")
_NAMED = "telha_queue.cli.named_scopes"


def _typed(read: Callable[[str], _Read]) -> Callable[[str], _Read]:
    """The reader of what every surface takes, as a function for click."""

    def value(text: str) -> _Read:
        try:
            return read(text)
        except InvalidArgument as error:
            raise OneLine(str(error)) from error

    return value


_scope = _typed(typed.scope_of)
job_id = _typed(typed.job_id_of)


def scope(text: str) -> Scope:
    """A scope, which `by_name` then knows."""
    found = _scope(text)
    context = click.get_current_context(silent=True)
    if context is not None and found.name is not None:
        context.meta.setdefault(_NAMED, []).append(found)
    return found


def by_name(text: str) -> str:
    """A message with scopes called what they were called on the command line: a server knows them by their keys."""
    for named in click.get_current_context().meta.get(_NAMED, ()):
        text = text.replace(key_form(named), str(named))
    return text


def whole(option: str, low: int, high: int | None = None) -> Callable[[str], int]:
    """The reader of an option that is a whole number within bounds."""

    def number(text: str) -> int:
        bounds = f"{low} or more" if high is None else f"from {low} to {high}"
        try:
            value = int(text)
        except ValueError:
            raise OneLine(f"{option} is a whole number, {bounds}, not {text!r}") from None
        if value < low or (high is not None and value > high):
            raise OneLine(f"{option} is {bounds}, not {value}")
        return value

    return number


def until(text: str) -> str | float:
    """How long a unique key is held: a word, or seconds."""
    if text in UNTIL:
        return text
    try:
        return float(text)
    except ValueError:
        raise OneLine(f"--unique-until is {', '.join(UNTIL)} or a number of seconds, not {text!r}") from None


def unique(key: str | None, life: str | float, on_conflict: str) -> Unique | None:
    """What the options on unique keys say together."""
    return None if key is None else Unique(key, life, on_conflict)


def instant(text: str) -> int:
    """A time as ISO 8601, UTC unless it says otherwise, in µs since the epoch."""
    try:
        return microseconds(datetime.fromisoformat(text))
    except ValueError:
        raise OneLine(f"{text!r} is not a time; one looks like 2026-12-01T08:30:00Z") from None
