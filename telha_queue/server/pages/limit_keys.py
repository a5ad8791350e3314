"""A limit's overrides, and the forms that change the override and the cooldown of one key."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from telha_queue.errors import InvalidArgument, JobError
from telha_queue.limits import Limit, LimitOverride
from telha_queue.queue import MAX_LIST
from telha_queue.render import limits, overrides, parse, scopes
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages import doubts
from telha_queue.server.pages.context import Page, PageContext, Redirect
from telha_queue.server.pages.limit_fields import (
    fields_of_rules,
    limit_version,
    may_change,
    requested_limit,
    require_change,
    submitted_rules,
)
from telha_queue.server.pages.submissions import Target, form_error, version_of

PAGE_OVERRIDES = 50
KEY_PARAMETERS = ("name", "key_scope", "key")
"""Identify a key. `key` is its group or kind. `scope` is the dashboard's filter, and has no effect here."""


def _version(limit: Limit, override: LimitOverride | None) -> str:
    return version_of(limit_version(limit), override and fields_of_rules(override))


def _read_version(ctx: PageContext) -> str:
    require_change(ctx)
    limit = requested_limit(ctx)
    key = _requested_key(ctx, limit)
    return _version(limit, overrides.find(ctx.session, limit.name, key.scope, key.key))


KEY = Target("the limit or its override", _read_version)


def override_list(ctx: PageContext, error: str = "") -> Page:
    """Show one page of a limit's overrides, and a form that opens any key."""
    limit = requested_limit(ctx)
    page = overrides.read_page(ctx.session, limit.name, PAGE_OVERRIDES, ctx.param("after"))
    return Page("overrides.html", {"limit": limit, "page": page, "may_change": may_change(ctx), "error": error})


def open_key(ctx: PageContext) -> Page | Redirect:
    """Go to the key that the user has typed."""
    typed = {name: ctx.typed(name) for name in ("key_scope", "key")}
    try:
        _requested_key(ctx.with_params(**typed), requested_limit(ctx))
    except InvalidArgument as error:
        return override_list(ctx, str(error))._replace(status=status_of(error))
    return Redirect(ctx.link("/limits/key", name=ctx.param("name"), **typed))


def key_form(ctx: PageContext, typed: dict[str, str] | None = None, error: JobError | None = None) -> Page:
    """Show a key's override and cooldown. `typed` is rejected input, which replaces the stored values."""
    require_change(ctx)
    limit = requested_limit(ctx)
    key = _requested_key(ctx, limit)
    override = overrides.find(ctx.session, limit.name, key.scope, key.key)
    in_use = ctx.session.limit_usage(limit.name, max_keys=MAX_LIST)
    fields = {**fields_of_rules(override or key), "duration": "", **(typed or {})}
    return Page(
        "limit_key.html",
        {
            "limit": limit,
            "key": key,
            "has_override": override is not None,
            "usage": next((row for row in in_use if (row.scope, row.key) == (key.scope, key.key)), None),
            "fields": fields,
            # A number that the limit no longer has stays in the form, so that saving cannot drop it unseen.
            "rules": [rule for rule in limits.RULES if rule in limits.overridable(limit) or fields[rule]],
            "inherited": fields_of_rules(limit),
            "form_version": _version(limit, override),
            "doubts": doubts.about_scope(ctx, key.scope),
            **form_error(error),
        },
    )


def set_override(ctx: PageContext) -> Page | Redirect:
    """Create or replace a key's override."""
    return _change(
        ctx, limits.RULES, lambda name, **key: ctx.session.set_limit_override(name, **key, **submitted_rules(ctx))
    )


def remove_override(ctx: PageContext) -> Page | Redirect:
    """Return a key to its limit's numbers."""
    return _change(ctx, (), ctx.session.remove_limit_override)


def cool_down(ctx: PageContext) -> Page | Redirect:
    """Start or replace a key's cooldown. A duration of 0 ends it."""

    def change(name: str, **key: Any) -> None:
        ctx.session.cool_down(name, parse.secs_of("the duration", ctx.typed("duration")), **key)

    return _change(ctx, ("duration",), change)


def _change(ctx: PageContext, names: tuple[str, ...], change: Callable[..., object]) -> Page | Redirect:
    """Call `change` with the limit's name and the key. If it fails, show the form with the input in `names`."""
    require_change(ctx)
    limit = requested_limit(ctx)
    key = _requested_key(ctx, limit)
    try:
        change(limit.name, scope=key.scope, **{"kind" if limit.by == "kind" else "group": key.key})
    except JobError as error:
        return key_form(ctx, {name: ctx.param(name) for name in names}, error)._replace(status=status_of(error))
    scope = None if key.scope is None else scopes.label(key.scope)
    return Redirect(ctx.link("/limits/key", name=limit.name, key_scope=scope, key=key.key))


def _requested_key(ctx: PageContext, limit: Limit) -> LimitOverride:
    """Return an override without numbers. Raises InvalidArgument unless the key has the parts that the limit needs."""
    scope = parse.scope_of(ctx.param("key_scope")) if ctx.param("key_scope") else None
    key = ctx.param("key") or None
    if (scope is not None, key is not None) != (limit.by in ("scope", "group"), limit.by in ("group", "kind")):
        parts = {"group": "a scope and a group", "all": "no scope, group or kind"}.get(limit.by, f"a {limit.by}")
        raise InvalidArgument(f"the limit counts by {limit.by}, so its keys have {parts}")
    return LimitOverride(scope, key)
