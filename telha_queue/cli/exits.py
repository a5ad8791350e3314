"""Exit codes and error output. The codes are a stable interface, documented in docs/reference/cli.md."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import ExitStack

import click

from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    InvalidPath,
    JobError,
    ServerUnreachable,
    StorageError,
    StoreLocked,
)
from telha_queue.render.scopes import label
from telha_queue.render.text import printable
from telha_queue.scope import Scope

REJECTED = 1  # no such job, or its state does not allow the operation
CHECK_FAILED = 1  # fsck found problems that remain unrepaired, or doctor has warnings
USAGE = 2  # invalid command line or setting; click uses the same code
LOCKED = 3  # another process owns the directory
NO_QUEUE = 4  # no queue at the path, an unusable path, or no server at the address
STORAGE = 5  # storage failure or corruption
DEAD = 8  # the awaited job is dead
UNFINISHED = 9  # the awaited job is neither completed nor dead
INTERRUPTED = 130  # 128 + SIGINT
PIPE_CLOSED = 141  # 128 + SIGPIPE

_CODES = (
    (StoreLocked, LOCKED),
    (InvalidPath, NO_QUEUE),
    (ServerUnreachable, NO_QUEUE),
    (StorageError, STORAGE),
    (InvalidArgument, USAGE),
    (ConfigError, USAGE),
)


class CommandError(Exception):
    """An error that ends the command with one line on stderr and an exit code."""

    def __init__(self, message: str, exit_code: int = USAGE) -> None:
        super().__init__(message)
        self.exit_code = exit_code


def print_error(message: str) -> None:
    """Print one line to stderr."""
    click.echo(error_line(message), err=True)


def error_line(message: str) -> str:
    """Format an error as one line, with control characters escaped."""
    return f"telha: {printable(hide_passwords(message))}"


def hide_passwords(message: str) -> str:
    """Mask the password of any URL, since an error may quote a URL that was passed in the wrong place."""
    return re.sub(r"(://[^\s:/@]*:)\S*(?=@)|(\bpassword=)[^&\s]*", r"\1\2***", message)


def warn_empty_scope(scope: Scope) -> None:
    """Warn that a requested scope has no jobs, which usually means a typo."""
    click.echo(f"no jobs in scope {label(scope)}", err=True)


def code_of(error: JobError) -> int:
    """Return the exit code for a queue error."""
    return next((code for kind, code in _CODES if isinstance(error, kind)), REJECTED)


def before_exit(action: Callable[[], None]) -> None:
    """Have `main` call `action` last. It never runs in a program that invokes the click command itself."""
    if (last_actions := click.get_current_context().find_object(LastActions)) is not None:
        last_actions.callback(action)


class LastActions(ExitStack):
    """The click context's object when the command owns its process."""
