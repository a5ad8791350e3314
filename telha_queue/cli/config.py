"""`telha config`: the settings that are stored in the queue."""

from __future__ import annotations

import json
import logging
from collections.abc import Iterable
from typing import Any

import click

from telha_queue.cli import tables
from telha_queue.cli.connection import settings_queue
from telha_queue.cli.options import create_option, queue_options
from telha_queue.config import _parse as parse_setting
from telha_queue.engines.rules import settings as rules
from telha_queue.errors import ConfigError
from telha_queue.render.text import duration, printable
from telha_queue.reports import Setting

_BY_KIND = "backoff_base_secs_by_kind"


@click.command()
@queue_options
@click.argument("names", metavar="[NAME]...", nargs=-1)
def show(path: str | None, as_json: bool, names: tuple[str, ...]) -> None:
    """Show the settings that can be stored, with the source of each value."""
    _run(path, as_json, [*map(_name, names)] or rules.STORABLE, {})


@click.command("set")
@queue_options
@click.argument("assignments", metavar="NAME=VALUE...", nargs=-1, required=True)
@create_option
def set_values(path: str | None, as_json: bool, assignments: tuple[str, ...], create: bool) -> None:
    """Store settings in the queue, all or none, such as purge_after_secs=30d.

    Every process applies them within seconds, in place of its own. Durations may have units. For one setting,
    NAME VALUE works too. backoff_base_secs_by_kind takes a JSON object.
    """
    if len(assignments) == 2 and "=" not in assignments[0]:
        assignments = ("=".join(assignments),)
    values: dict[str, Any] = {}
    for name, value in map(_assignment, assignments):
        if name in values:
            raise ConfigError(f"{name} is given more than once; give it one value")
        values[name] = value
    _run(path, as_json, values, values, create)


@click.command()
@queue_options
@click.argument("names", metavar="NAME...", nargs=-1, required=True)
def unset(path: str | None, as_json: bool, names: tuple[str, ...]) -> None:
    """Remove stored settings, so that each process uses its own again."""
    values = dict.fromkeys(map(_name, names))
    _run(path, as_json, values, values)


def _name(text: str) -> str:
    name = text.replace("-", "_")
    rules.validate({name: None})
    return name


def _assignment(assignment: str) -> tuple[str, Any]:
    text, _, value = assignment.partition("=")
    name = _name(text)
    if not value:
        raise ConfigError(f"{name} has no value; write {name}=VALUE, or use telha config unset")
    if name != _BY_KIND:
        return name, parse_setting(name, name, value)
    try:
        bases = json.loads(value).items()
    except (AttributeError, RecursionError, ValueError):
        raise ConfigError(f'{name} must be a JSON object, such as {{"mail": 60, "report": "5m"}}') from None
    return name, {kind: parse_setting(name, "backoff_base_secs", str(base)) for kind, base in bases}


def _run(path: str | None, as_json: bool, names: Iterable[str], values: dict[str, Any], create: bool = False) -> None:
    """Store `values`, then print the settings in `names` and any that have a warning."""
    rules.require_compatible({}, rules.validate(values))  # before a queue is created
    logging.getLogger("telha_queue.settings").disabled = True  # the output has the warnings, once the change is made
    try:
        with settings_queue(path, create=create) as queue:
            queue.configure(**values)
            settings = {name: each for name, each in queue.settings().items() if name in names or each.warning}
    finally:
        logging.getLogger("telha_queue.settings").disabled = False
    if as_json:
        click.echo(json.dumps({"settings": {name: each._asdict() for name, each in settings.items()}}))
        return
    rows = [tables.Row((name, each.source, _text(name, each)), each.warning) for name, each in settings.items()]
    tables.show(tables.Table(("SETTING", "SOURCE", "VALUE"), rows))


def _text(name: str, setting: Setting) -> str:
    value = setting.value
    if name == _BY_KIND:
        return printable(json.dumps(value, ensure_ascii=False))
    return f"{value} ({duration(round(value * 1_000_000))})" if name.endswith("_secs") and value >= 60 else str(value)
