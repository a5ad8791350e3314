"""`telha limits`: overrides and cooldowns, which apply to one key of a limit."""

from __future__ import annotations

import json
from typing import Any

import click

from telha_queue._internal.overriding import with_override
from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.limits import named_limit, override_table, require_rule, rule_options
from telha_queue.cli.options import Command, ExplicitScope, limit_option, queue_options
from telha_queue.limits import Limit, LimitOverride
from telha_queue.render import limits, overrides, scopes
from telha_queue.render.text import duration, printable
from telha_queue.scope import Scope


def _key_options(command: Command) -> Command:
    """Add the queue options, the argument NAME and the options that name a key."""
    options = (
        click.argument("name"),
        click.option(
            "--scope",
            cls=ExplicitScope,
            metavar="SCOPE",
            type=arguments.scope,
            help="The key of a limit by scope or by group; defaults to the limit's own scope.",
        ),
        click.option("--group", metavar="GROUP", help="With --scope: the key of a limit by group."),
        click.option("--kind", metavar="KIND", help="The key of a limit by kind."),
    )
    for option in reversed(options):
        command = option(command)
    return queue_options(command)


def _key_of(limit: Limit, scope: Scope | None, group: str | None, kind: str | None) -> LimitOverride:
    """Return the key that the queue has accepted, with the scope that it defaulted to."""
    return LimitOverride((scope or limit.scope) if limit.by in ("scope", "group") else None, group or kind)


@click.command("set-override")
@_key_options
@rule_options
def set_override(
    path: str | None, as_json: bool, name: str, scope: Scope | None, group: str | None, kind: str | None, **rules: Any
) -> None:
    """Give one key of the limit NAME its own numbers.

    This replaces the key's previous override. For the rules that you omit, the key has the limit's numbers.
    """
    require_rule(rules)
    with open_queue(path) as queue:
        limit = named_limit(queue, name)
        queue.set_limit_override(name, scope=scope, group=group, kind=kind, **rules)
    override = _key_of(limit, scope, group, kind)._replace(**rules)
    numbers = limits.numbers(with_override(limit, override))
    summary = printable(f"{name}: {numbers} for {limits.key_label(override)}")
    click.echo(json.dumps(limits.override_json(override)) if as_json else summary)


@click.command("remove-override")
@_key_options
def remove_override(path: str | None, as_json: bool, name: str, **key: Any) -> None:
    """Return one key of the limit NAME to the limit's numbers."""
    with open_queue(path) as queue:
        limit = named_limit(queue, name)
        existed = queue.remove_limit_override(name, **key)
    label = printable(f"{name} for {limits.key_label(_key_of(limit, **key))}")
    if as_json:
        click.echo(json.dumps({"removed": existed}))
    else:
        click.echo(f"removed the override of {label}" if existed else f"no override of {label}", err=not existed)


@click.command("overrides")
@queue_options
@click.argument("name")
@limit_option("count", default=100, help="Maximum number of overrides.")
@click.option("--after", metavar="CURSOR", help="Continue after the previous page.")
def list_overrides(path: str | None, as_json: bool, name: str, count: int, after: str | None) -> None:
    """List the overrides of the limit NAME."""
    with open_queue(path) as queue:
        limit = named_limit(queue, name)
        page = overrides.read_page(queue, name, count, after)
    if as_json:
        click.echo(json.dumps(page.as_json()))
    elif page.rows:
        tables.show(override_table((limit, row) for row in page.rows))
        if page.after:
            hint = command_hint("limits", "overrides", name, "--limit", count, "--after", page.after)
            click.echo(printable(f"more: {hint}"), err=True)
    else:
        click.echo(f"limit {name!r} has no {'further ' if after else ''}overrides", err=True)


@click.command("cool-down")
@_key_options
@click.option("--for", "secs", metavar="DURATION", type=arguments.secs, required=True, help="How long, as in 30s.")
def cool_down(path: str | None, as_json: bool, name: str, secs: float, **key: Any) -> None:
    """Lease no job of one key of the limit NAME for a time.

    This replaces the key's cooldown, even a longer one. Jobs that are already leased keep running.
    """
    _set_cooldown(path, as_json, name, secs, key)


@click.command("end-cooldown")
@_key_options
def end_cooldown(path: str | None, as_json: bool, name: str, **key: Any) -> None:
    """End the cooldown of one key of the limit NAME."""
    _set_cooldown(path, as_json, name, 0, key)


def _set_cooldown(path: str | None, as_json: bool, name: str, secs: float, key: dict[str, Any]) -> None:
    with open_queue(path) as queue:
        row = _key_of(named_limit(queue, name), **key)
        now_us = queue.now_us()
        queue.cool_down(name, secs, **key)
    left_us = round(secs * 1e6)
    if as_json:
        until_us = now_us + left_us if left_us else None
        click.echo(json.dumps({**scopes.as_json(row.scope), "key": row.key, "cooldown_until": until_us}))
    else:
        state = f"cooldown of {duration(left_us)}" if left_us else "no cooldown"
        click.echo(printable(f"{name}: {state} for {limits.key_label(row)}"))
