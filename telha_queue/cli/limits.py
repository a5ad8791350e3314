"""`telha limits`: concurrency, rate, cost and backlog limits, and fairness weights."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import Command, ExplicitScope, create_option, integer_option, queue_options
from telha_queue.job import Exact
from telha_queue.limits import LIMIT_KEYS, MAX_LIMIT_JOBS, MAX_WEIGHT, Limit, LimitOverride, LimitUsage
from telha_queue.queue import MAX_LIST, Queue
from telha_queue.render import limits, overrides, scopes
from telha_queue.render.text import printable
from telha_queue.scope import Scope

_RULE_OPTIONS = (
    integer_option("--running", low=1, high=MAX_LIMIT_JOBS, help="Leased jobs per key."),
    click.option(
        "--rate",
        metavar="N/DURATION",
        type=arguments.rate("--rate"),
        help="Starts per key in any window, as in 600/1m.",
    ),
    click.option(
        "--cost-rate",
        metavar="N/DURATION",
        type=arguments.rate("--cost-rate"),
        help="Total cost of the starts per key in any window, as in 90000/1m.",
    ),
    integer_option(
        "--waiting", low=1, high=MAX_LIMIT_JOBS, help="Pending jobs per key; further enqueues are rejected."
    ),
)


def rule_options(command: Command) -> Command:
    """Add the options that a limit and an override have in common."""
    for option in reversed(_RULE_OPTIONS):
        command = option(command)
    return command


def require_rule(fields: dict[str, Any]) -> None:
    """Raise CommandError unless one of the `rule_options` was passed."""
    if all(fields[rule] is None for rule in limits.RULES):
        raise exits.CommandError("nothing to limit; pass --running, --rate, --cost-rate or --waiting")


def named_limit(queue: Queue, name: str) -> Limit:
    """Return a limit, or raise CommandError."""
    for limit in queue.limits():
        if limit.name == name:
            return limit
    raise exits.CommandError(f"no limit named {name!r}; telha limits lists them", exits.REJECTED)


@click.command("list")
@queue_options
@click.argument("name", required=False)
@integer_option(
    "--keys",
    "max_keys",
    low=1,
    high=MAX_LIST,
    default=10,
    show_default=True,
    help="Maximum number of keys, and of overrides, per limit; at most 1000.",
)
def list_limits(path: str | None, as_json: bool, name: str | None, max_keys: int) -> None:
    """List limits with their busiest keys and their overrides.

    The jobs of a key marked full wait for a slot, a start or room in its budget. A full backlog rejects new jobs. An
    oversized job costs more than its key's whole budget, and waits until that is raised. NAME selects one limit.
    """
    with open_queue(path) as queue:
        selection = queue.limits() if name is None else [named_limit(queue, name)]
        usage = {limit: queue.limit_usage(limit.name, max_keys=max_keys) for limit in selection}
        pages = {limit: overrides.read_page(queue, limit.name, max_keys) for limit in selection}
        now_us = queue.now_us()
    if as_json:
        items = [limits.as_json_of(limit) | {"usage": list(map(limits.usage_json, usage[limit]))} for limit in usage]
        click.echo(json.dumps({"limits": items}))
    elif usage:
        definitions = [tables.Row((limit.name, limits.target(limit), limits.rules(limit))) for limit in usage]
        parts = (
            tables.Table(("LIMIT", "APPLIES TO", "ALLOWS"), definitions),
            _usage_table(usage, now_us),
            override_table((limit, row) for limit, page in pages.items() for row in page.rows),
        )
        tables.show(*(table for table in parts if table.rows))
        if max_keys < MAX_LIST and any(len(keys) == max_keys for keys in usage.values()):
            click.echo("more keys may be in use; raise --keys of telha limits list", err=True)
        for limit in (limit for limit, page in pages.items() if page.after):
            click.echo(printable(f"more overrides: {command_hint('limits', 'overrides', limit.name)}"), err=True)
    else:
        click.echo("no limits are set", err=True)


def _usage_table(usage: dict[Limit, list[LimitUsage]], now_us: int) -> tables.Table:
    columns, rows = limits.usage_columns(*(limit for limit, keys in usage.items() if keys)), []
    for limit, keys in usage.items():
        for key in keys:
            cells = map(limits.usage_cells(limit, key).__getitem__, columns)
            label = limits.key_label(key) + ("" if key.override is None else " (override)")
            rows.append(tables.Row((limit.name, *cells, limits.status(limit, key, now_us), label)))
    return tables.Table(("LIMIT", *map(str.upper, columns), "STATUS", "KEY"), rows, right=range(1, len(columns) + 1))


def override_table(entries: Iterable[tuple[Limit, LimitOverride]]) -> tables.Table:
    """Build a table of overrides."""
    rows = [
        tables.Row((limit.name, limits.override_rules(limit, row), limits.key_label(row))) for limit, row in entries
    ]
    return tables.Table(("LIMIT", "OVERRIDE", "KEY"), rows)


@click.command("set")
@queue_options
@click.argument("name")
@click.option("--scope", cls=ExplicitScope, metavar="SCOPE", type=arguments.scope, help="Match only this scope.")
@click.option("--kind", "prefixes", multiple=True, metavar="PREFIX", help="Match kinds with this prefix; repeatable.")
@click.option("--exact-kind", "exact_kinds", multiple=True, metavar="KIND", help="Match this kind; repeatable.")
@click.option(
    "--by", type=click.Choice(LIMIT_KEYS), default="all", show_default=True, help="The key that jobs are counted by."
)
@rule_options
@click.option("--ordered", is_flag=True, help="A job in backoff holds back its key. Requires --running 1.")
@create_option
def set_limit(
    path: str | None,
    as_json: bool,
    prefixes: tuple[str, ...],
    exact_kinds: tuple[str, ...],
    create: bool,
    **fields: Any,
) -> None:
    """Create or replace the limit NAME.

    It takes effect immediately and survives restarts. Jobs that are already leased keep running. Options that you omit
    are not carried over from the previous definition. Overrides and cooldowns are kept unless --by changes.
    """
    limit = Limit(kinds=(*prefixes, *map(Exact, exact_kinds)) or None, **fields)
    if limit.ordered and limit.running != 1:
        raise exits.CommandError("--ordered requires --running 1")
    if starred := next((prefix for prefix in prefixes if prefix.endswith("*")), None):
        raise exits.CommandError(f"--kind {starred} has no wildcard, because it is already a prefix; remove the *")
    require_rule(fields)
    with open_queue(path, create=create) as queue:
        queue.set_limit(**limit._asdict())
    summary = printable(f"{limit.name}: {limits.rules(limit)}, for {limits.target(limit)}")
    click.echo(json.dumps(limits.as_json_of(limit)) if as_json else summary)


@click.command()
@queue_options
@click.argument("name")
def remove(path: str | None, as_json: bool, name: str) -> None:
    """Remove the limit NAME, with its overrides and cooldowns."""
    with open_queue(path) as queue:
        existed = queue.remove_limit(name)
    if as_json:
        click.echo(json.dumps({"removed": existed}))
    elif existed:
        click.echo(f"removed: {printable(name)}")
    else:
        click.echo(f"no limit named {name!r}", err=True)


@click.command()
@queue_options
def weights(path: str | None, as_json: bool) -> None:
    """List the scopes whose fairness weight is not 1."""
    with open_queue(path) as queue:
        entries = queue.weights().items()
    if as_json:
        click.echo(json.dumps({"weights": [limits.weight_json(*entry) for entry in entries]}))
    elif entries:
        rows = [tables.Row((str(weight), scopes.label(scope))) for scope, weight in entries]
        tables.show(tables.Table(("WEIGHT", "SCOPE"), rows, right=(0,), min_last_width=tables.ID_CHARS))
    else:
        click.echo("every scope has weight 1", err=True)


@click.command("set-weight")
@queue_options
@click.argument("scope", type=arguments.scope)
@click.argument("weight", type=arguments.integer("WEIGHT", 1, MAX_WEIGHT))
@create_option
def set_weight(path: str | None, as_json: bool, scope: Scope, weight: int, create: bool) -> None:
    """Give SCOPE a turn of WEIGHT consecutive leases.

    WEIGHT is from 1 (the default) to 1000. It applies while the setting fairness is fair.
    """
    with open_queue(path, create=create) as queue:
        queue.set_weight(scope, weight)
    summary = printable(f"{scopes.label(scope)}: weight {weight}, used when fairness is set to fair")
    click.echo(json.dumps(limits.weight_json(scope, weight)) if as_json else summary)
