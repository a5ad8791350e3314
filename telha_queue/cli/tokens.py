"""`telha token`: who may reach a queue through its server."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, render
from telha_queue.cli.app import directory_option, directory_options, queue_path
from telha_queue.cli.exits import REFUSED, OneLine
from telha_queue.render.text import instant
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens

if TYPE_CHECKING:
    from telha_queue.scope import Scope
    from telha_queue.server.tokens import Token


@click.command()
@directory_options
@click.argument("name")
@click.option("--scope", "scopes", metavar="SCOPE", type=arguments.scope, multiple=True, help="May be repeated.")
@click.option("--all-scopes", is_flag=True, help="In place of --scope, for workers and operators: system, too.")
@click.option(
    "--may",
    "permissions",
    type=click.Choice([each.value for each in Permission]),
    multiple=True,
    default=[Permission.READ.value],
    show_default=True,
    help="May be repeated.",
)
@click.option("--expires-secs", type=float, metavar="SECS", help="It counts no more so many seconds from now.")
def create(
    path: str | None,
    as_json: bool,
    name: str,
    scopes: tuple[Scope, ...],
    all_scopes: bool,
    permissions: tuple[str, ...],
    expires_secs: float | None,
) -> None:
    """Make a token for NAME and print it, this once.

    A server that runs knows it from its next call on.
    """
    if bool(scopes) == all_scopes:
        raise OneLine("give --scope, once or more, or --all-scopes")
    tokens = Tokens(queue_path(path))
    is_first = not tokens.are_used
    token = tokens.create(name, None if all_scopes else scopes, map(Permission, permissions), expires_secs=expires_secs)
    if is_first:
        click.echo("the first token: from now on the loopback addresses of the server ask for one", err=True)
    click.echo(json.dumps({"name": name, "token": token}) if as_json else token)


@click.command("list")
@directory_options
def list_tokens(path: str | None, as_json: bool) -> None:
    """List who has a token, and what for."""
    found = Tokens(queue_path(path)).listed()
    if as_json:
        click.echo(json.dumps({"tokens": [_as_json(token) for token in found]}))
    elif found:
        rows = [render.Row((token.name, instant(token.created_at), _end(token), *_what(token))) for token in found]
        render.show(render.Table(("NAME", "CREATED", "EXPIRES", "MAY", "SCOPES"), rows))
    else:
        click.echo("there are no tokens", err=True)


@click.command()
@directory_option
@click.argument("name")
def revoke(path: str | None, name: str) -> None:
    """Have the token of NAME count no more, from the next call on."""
    if not Tokens(queue_path(path)).revoke(name):
        raise OneLine(f"there is no token {name!r}", REFUSED)
    click.echo(f"revoked: {name}")


def _end(token: Token) -> str:
    return "" if token.expires_at is None else instant(token.expires_at)


def _what(token: Token) -> tuple[str, str]:
    return ", ".join(token.permissions), "all" if token.scopes is None else ", ".join(token.scopes)


def _as_json(token: Token) -> dict[str, object]:
    """All but what it is recognised by."""
    told = token._asdict()
    del told["sha256"]
    return told
