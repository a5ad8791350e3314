"""`telha token create`, `list`, `revoke` and `reinstate`."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import database_url, open_queue, require_path
from telha_queue.cli.exits import REJECTED, CommandError
from telha_queue.cli.options import ExplicitScope, storage_option, storage_options
from telha_queue.errors import InvalidArgument
from telha_queue.render.text import timestamp
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens

if TYPE_CHECKING:
    from telha_queue.scope import Scope
    from telha_queue.server.tokens import Token


@click.command()
@storage_options
@click.argument("name")
@click.option(
    "--scope",
    "scopes",
    cls=ExplicitScope,
    metavar="SCOPE",
    type=arguments.scope,
    multiple=True,
    help="Scope to grant; repeatable.",
)
@click.option("--all-scopes", is_flag=True, help="Grant every scope, including system; for workers and operators.")
@click.option(
    "--may",
    "permissions",
    type=click.Choice([permission.value for permission in Permission]),
    multiple=True,
    default=[Permission.READ.value],
    show_default=True,
    help="Permission to grant; repeatable.",
)
@click.option("--expires-secs", type=arguments.secs, metavar="SECS", help="Expire the token SECS from now.")
def create(
    path: str | None,
    as_json: bool,
    name: str,
    scopes: tuple[Scope, ...],
    all_scopes: bool,
    permissions: tuple[str, ...],
    expires_secs: float | None,
) -> None:
    """Create a token called NAME and print its secret.

    The secret cannot be shown again. A running server accepts it from the next request.
    """
    if bool(scopes) == all_scopes:
        raise CommandError("pass either --all-scopes or at least one --scope")
    tokens = _open_tokens(path)
    token = tokens.create(name, None if all_scopes else scopes, map(Permission, permissions), expires_secs=expires_secs)
    click.echo(json.dumps({"name": name, "token": token}) if as_json else token)


@click.command("list")
@storage_options
def list_tokens(path: str | None, as_json: bool) -> None:
    """List tokens with their permissions and scopes."""
    store = _open_tokens(path)
    tokens, suspended = store.read_all(), store.read_suspended()
    if as_json:
        extra = {"suspended": [*map(_as_json, suspended)]} if suspended else {}
        click.echo(json.dumps({"tokens": [*map(_as_json, tokens)], **extra}))
    elif tokens or suspended:
        named = [(token.name, token) for token in tokens] + [(f"{each.name} (suspended)", each) for each in suspended]
        rows = [tables.Row((name, timestamp(each.created_at), _expiry(each), *_grants(each))) for name, each in named]
        tables.show(tables.Table(("NAME", "CREATED", "EXPIRES", "MAY", "SCOPES"), rows))
    else:
        click.echo("there are no tokens", err=True)


@click.command()
@storage_option
@click.argument("name")
def revoke(path: str | None, name: str) -> None:
    """Revoke the token called NAME, effective from the next request."""
    if not _open_tokens(path).revoke(name):
        raise CommandError(f"there is no token {name!r}", REJECTED)
    click.echo(f"revoked: {name}")


@click.command()
@storage_option
@click.argument("names", metavar="[NAME]...", nargs=-1)
@click.option("--all", "is_all", is_flag=True, help="Reinstate every suspended token.")
def reinstate(path: str | None, names: tuple[str, ...], is_all: bool) -> None:
    """Accept tokens again that telha restore or telha recover suspended.

    If a token was revoked after the backup was taken, revoke it again first.
    """
    if bool(names) == is_all:
        raise CommandError("pass either --all or at least one NAME")
    tokens = _open_tokens(path)
    chosen = names or [token.name for token in tokens.read_suspended()]
    try:
        tokens.reinstate(chosen)
    except InvalidArgument as error:
        raise CommandError(str(error), REJECTED) from None
    click.echo(f"reinstated: {', '.join(chosen)}" if chosen else "there are no suspended tokens", err=not chosen)


def _open_tokens(path: str | None) -> Tokens:
    if database_url() is None:
        return Tokens(require_path(path))
    return Tokens(click.get_current_context().with_resource(open_queue(path)))


def _expiry(token: Token) -> str:
    return "" if token.expires_at is None else timestamp(token.expires_at)


def _grants(token: Token) -> tuple[str, str]:
    return ", ".join(token.permissions), "all" if token.scopes is None else ", ".join(token.scopes)


def _as_json(token: Token) -> dict[str, object]:
    """Return the token's fields without the hash of its secret."""
    fields = token._asdict()
    del fields["sha256"]
    return fields
