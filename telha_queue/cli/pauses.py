"""`telha pause`, `resume` and `paused`: scopes and kinds of which nothing is leased."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, render
from telha_queue.cli.app import now_us, open_queue, queue_options
from telha_queue.cli.operator import actor_option
from telha_queue.errors import PermissionDenied
from telha_queue.job import Exact
from telha_queue.render.pauses import as_json_of, label
from telha_queue.render.text import instant, span
from telha_queue.reports import Pause

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from telha_queue.scope import Scope


def _what_options(command: Callable[..., None]) -> Callable[..., None]:
    """What is to be paused or resumed."""
    kind = click.option("--kind", metavar="KIND", help="A whole kind; with --scope that kind of that scope.")(command)
    return click.option("--scope", metavar="SCOPE", type=arguments.scope, help="A scope; else every one.")(kind)


@click.command()
@queue_options
@_what_options
@actor_option
def pause(path: str | None, as_json: bool, scope: Scope | None, kind: str | None, actor: str) -> None:
    """Lease no more jobs of a scope, of a kind, or of a kind of a scope.

    It lasts until telha resume, whatever is restarted. Jobs that are leased run on.
    """
    with open_queue(path) as queue:
        queue.pause(scope, kind, actor=actor)
        told, is_known = Pause(scope, kind, queue.now_us(), actor), True
        with suppress(PermissionDenied):  # whoever may pause need not be allowed to look
            told = next(one for one in queue.paused() if (one.scope, one.kind) == (scope, kind))
            is_known = any(queue.counts(scope, None if kind is None else Exact(kind)).values())
    click.echo(json.dumps(as_json_of(told)) if as_json else f"paused: {label(told)}")
    if not is_known:
        click.echo(f"no job of this {'scope' if kind is None else 'kind'} so far", err=True)


@click.command()
@queue_options
@_what_options
def resume(path: str | None, as_json: bool, scope: Scope | None, kind: str | None) -> None:
    """End a pause of exactly that scope, kind, or kind of a scope."""
    with open_queue(path) as queue:
        was_paused = queue.resume(scope, kind)
    what = label(Pause(scope, kind, 0))
    if as_json:
        click.echo(json.dumps({"resumed": was_paused}))
    elif was_paused:
        click.echo(f"resumed: {what}")
    else:
        click.echo(f"not paused: {what}", err=True)


@click.command()
@queue_options
def paused(path: str | None, as_json: bool) -> None:
    """List what is paused, since when and by whom."""
    with open_queue(path) as queue:
        found = queue.paused()
    if as_json:
        click.echo(json.dumps({"paused": [as_json_of(one) for one in found]}))
    elif found:
        render.show(table(found))
    else:
        click.echo("nothing is paused", err=True)


def table(found: Iterable[Pause]) -> render.Table:
    """What is paused, for people."""
    rows = [
        render.Row(
            (
                *(("?", "?") if one.at == 0 else (instant(one.at), span(max(now_us() - one.at, 0)))),
                one.actor,
                label(one),
            )
        )
        for one in found
    ]
    return render.Table(("PAUSED SINCE", "FOR", "BY", "WHAT"), rows, right=(1,))
