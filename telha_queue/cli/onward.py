"""Commands that are shown to be pasted: about the queue that this one is about, which is named as it was typed."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator

import click

from telha_queue.cli.app import SERVER
from telha_queue.render.scopes import label
from telha_queue.scope import Scope

_WHICH_QUEUE = ("path", "server")


def on_this_queue(*words: object) -> str:
    """A command of these words."""
    return shlex.join(["telha", *map(str, words), *_typed(lambda name: name in _WHICH_QUEUE)])


def next_page(after: object) -> str:
    """This command again, for what comes behind that."""
    words = click.get_current_context().command_path.split()
    return shlex.join([*words, *_typed(lambda name: name != "after"), "--after", str(after)])


def _typed(is_wanted: Callable[[str], bool]) -> Iterator[str]:
    """The options of this command that stand on the command line, as they would be typed again."""
    ctx = click.get_current_context()
    for option in ctx.command.params:
        name = str(option.name)
        is_typed = ctx.get_parameter_source(name) is click.core.ParameterSource.COMMANDLINE
        if not isinstance(option, click.Option) or not is_typed or not is_wanted(name):
            continue
        value = ctx.meta[SERVER] if name == "server" else ctx.params[name]
        for each in value if isinstance(value, tuple) else (value,):
            yield option.opts[0]
            if each is not True:
                yield label(each) if isinstance(each, Scope) else str(each)
