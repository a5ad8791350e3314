"""Parsers for click's `type=`, and the files that arguments name. Bad input raises CommandError or a usage error."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from typing import IO, Any, TypeVar

import click

from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue._internal.text import DURATION_EXAMPLES, parse_duration, parse_size
from telha_queue.cli.exits import CommandError
from telha_queue.errors import InvalidArgument
from telha_queue.job import UNTIL
from telha_queue.render import parse
from telha_queue.render.scopes import key_form
from telha_queue.scope import Scope

_Value = TypeVar("_Value")
_NAMED_SCOPES_KEY = "telha_queue.cli.named_scopes"


def _click_type(parser: Callable[[str], _Value]) -> Callable[[str], _Value]:
    """Wrap a shared parser so that InvalidArgument becomes CommandError."""

    def convert(text: str) -> _Value:
        try:
            return parser(text)
        except InvalidArgument as error:
            raise CommandError(str(error)) from error

    return convert


_scope = _click_type(parse.scope_of)
job_id = _click_type(parse.job_id_of)
timestamp = _click_type(parse.timestamp_of)
json_value = _click_type(parse.json_of)


def scope(text: str) -> Scope:
    """Parse a scope and record its name for `restore_scope_names`."""
    result = _scope(text)
    context = click.get_current_context(silent=True)
    if context is not None and result.name is not None:
        context.meta.setdefault(_NAMED_SCOPES_KEY, []).append(result)
    return result


def restore_scope_names(text: str) -> str:
    """Replace scope keys in a message with the names given on the command line. Server errors contain only keys."""
    for named_scope in click.get_current_context().meta.get(_NAMED_SCOPES_KEY, ()):
        text = text.replace(key_form(named_scope), str(named_scope))
    return text


def integer(option: str, low: int, high: int | None = None) -> Callable[[str], int]:
    """Return a parser for an integer option with inclusive bounds."""

    def convert(text: str) -> int:
        bounds = f"{low} or more" if high is None else f"from {low} to {high}"
        try:
            value = int(text)
        except ValueError:
            raise CommandError(f"{option} must be an integer, {bounds}, got {text!r}") from None
        if value < low or (high is not None and value > high):
            raise CommandError(f"{option} must be {bounds}, got {value}")
        return value

    return convert


def limit(text: str) -> int:
    """Parse a --limit that has no upper bound. The result is capped at the largest count that `islice` accepts."""
    return min(integer("--limit", 1)(text), sys.maxsize)


def require_stdin() -> None:
    """Raise CommandError if the process was started without standard input."""
    if sys.stdin is None:
        raise CommandError("standard input is closed; connect it to a pipe or file")


class _InputFile(click.File):
    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> IO[Any]:
        if value == "-":
            require_stdin()
        return super().convert(value, param, ctx)


INPUT = _InputFile("rb")
"""A binary file to read, or - for standard input."""


def secs(text: str | float) -> float:
    """Parse a number of seconds or a duration with units. Raises click's usage error, which names the option."""
    try:
        return parse_duration(str(text))
    except ValueError:
        raise click.BadParameter(f"{text!r} is not a number of seconds or {DURATION_EXAMPLES}") from None


def size(text: str) -> int:
    """Parse a size in bytes. Raises click's usage error, because older versions of click hide a ValueError's text."""
    try:
        return parse_size(text)
    except ValueError as error:
        raise click.BadParameter(str(error)) from None


def rate(option: str) -> Callable[[str], tuple[int, float]]:
    """Return a parser for an amount per duration, such as 600/1m."""
    return _click_type(lambda text: parse.rate_of(option, text))


class _Directory(click.Path):
    """A directory name, which shells can complete. It need not exist."""

    def convert(self, value: str | os.PathLike[str], param: click.Parameter | None, ctx: click.Context | None) -> str:
        if is_postgres_url(os.fspath(value)):  # not quoted in the error, since it may contain a password
            raise click.BadParameter("expected a directory; pass a PostgreSQL URL with --server or TELHA_SERVER")
        return os.path.expanduser(value)  # no shell has seen a value from an env file, or one after "--path="


path = _Directory(file_okay=False)


def unique_until(text: str) -> str | float:
    """Parse the lifetime of a unique key: a keyword or a number of seconds."""
    if text in UNTIL:
        return text
    try:
        return parse_duration(text)
    except ValueError:
        raise CommandError(f"--unique-until must be {', '.join(UNTIL)} or a number of seconds, got {text!r}") from None


def time_bound(text: str) -> str:
    """Validate one end of a time range. It stays text, because a relative time depends on the queue's clock."""
    try:
        parse.time_of(text, 0)
    except InvalidArgument as error:
        raise click.BadParameter(str(error)) from None
    return text


def step(text: str) -> int | str:
    """Parse the number or name of a workflow's step."""
    return int(text) if re.fullmatch("[0-9]{1,10}", text) else text


def open_output(path: str) -> AbstractContextManager[IO[bytes]]:
    """Open a file for job data, or stdout for "-". A new file gets mode 0600, like the queue's own. Raises OSError."""
    if path == "-":
        return nullcontext(sys.stdout.buffer)
    return open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600))
