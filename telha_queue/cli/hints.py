"""Build shell-quoted follow-up commands that address the same queue as the current command."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator

import click

from telha_queue._internal.postgres_url import is_postgres_url, redact
from telha_queue.cli.connection import SERVER_KEY
from telha_queue.render.scopes import label
from telha_queue.scope import Scope

_QUEUE_PARAMS = ("path", "server", "app")


def command_hint(*args: object) -> str:
    """Return a `telha` command line that repeats the current --path, --server and --app options."""
    return shlex.join(["telha", *map(str, args), *_explicit_options(lambda name: name in _QUEUE_PARAMS)])


def selection_hint(*args: str) -> str:
    """Like `command_hint`, with the current filter options too, except those that `args` has."""
    params = click.get_current_context().command.params
    omitted = {"limit", "after", "as_json", *(param.name for param in params if param.opts[0] in args)}
    return shlex.join(["telha", *args, *_explicit_options(lambda name: name not in omitted)])


def next_page_hint(after: object, **replaced: str) -> str:
    """Return the current command line with --after set to the next cursor, and the `replaced` values of options."""
    args = click.get_current_context().command_path.split()
    return shlex.join([*args, *_explicit_options(lambda name: name != "after", **replaced), "--after", str(after)])


def _explicit_options(include: Callable[[str], bool], **replaced: str) -> Iterator[str]:
    """Yield the options that were passed on the command line, as arguments."""
    ctx = click.get_current_context()
    for option in ctx.command.params:
        name = str(option.name)
        is_explicit = ctx.get_parameter_source(name) is click.core.ParameterSource.COMMANDLINE
        if not isinstance(option, click.Option) or not is_explicit or not include(name):
            continue
        value = ctx.meta[SERVER_KEY] if name == "server" else replaced.get(name, ctx.params[name])
        if name == "server" and is_postgres_url(value):
            value = redact(value)
        for item in value if isinstance(value, tuple) else (value,):
            yield option.opts[0]
            if item is not True:
                yield label(item) if isinstance(item, Scope) else str(item)
