"""The limits page, and the forms that add, edit and remove a limit."""

from __future__ import annotations

from telha_queue.config import MAX_KINDS
from telha_queue.errors import InvalidArgument, JobError, short_repr
from telha_queue.job import Exact, is_prefix
from telha_queue.limits import LIMIT_KEYS, Limit, LimitUsage
from telha_queue.render import parse, scopes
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
from telha_queue.server.pages.submissions import Target, form_error, require_confirmed

MAX_KEYS = 20
MAX_WEIGHTS = 100
_SPARE_KIND_ROWS = 3
LIMIT = Target("the limit", lambda ctx: limit_version(requested_limit(ctx)))


def limits(ctx: PageContext) -> Page:
    """Show the limits with their busiest keys, and the weights, that the session may read."""
    session = ctx.session
    rows = [
        (limit, session.limit_usage(limit.name, max_keys=MAX_KEYS + 1), _has_overrides(ctx, limit))
        for limit in session.limits()
    ]
    return Page(
        "limits.html",
        {
            "limits": rows,
            "kind_filter": _kind_filter,
            "max_keys": MAX_KEYS,
            "may_change": may_change(ctx),
            "weights": sorted(session.weights().items(), key=lambda entry: (-entry[1], str(entry[0]))),
            "max_weights": MAX_WEIGHTS,
        },
    )


def _kind_filter(limit: Limit, usage: LimitUsage) -> dict[str, str]:
    """Return the parameters that list a key's kinds. A list takes one kind, and no prefix that ends inside a word."""
    kinds = [Exact(usage.key or "")] if limit.by == "kind" else limit.kinds or []
    if len(kinds) != 1:
        return {}
    if isinstance(kinds[0], Exact):
        return {"kind": kinds[0], "exact": "1"}
    return {"kind": kinds[0]} if is_prefix(kinds[0]) else {}


def add_form(ctx: PageContext) -> Page:
    """Show a form for a limit of the selected scope."""
    require_change(ctx)
    return _form(ctx, None, _fields_of(Limit("", ctx.scope)))


def add(ctx: PageContext) -> Page | Redirect:
    """Store a new limit."""
    require_change(ctx)
    return _save(ctx, None)


def edit_form(ctx: PageContext) -> Page:
    """Show the form, filled in from a stored limit."""
    require_change(ctx)
    limit = requested_limit(ctx)
    return _form(ctx, limit, _fields_of(limit))


def edit(ctx: PageContext) -> Page | Redirect:
    """Replace a limit."""
    require_change(ctx)
    return _save(ctx, requested_limit(ctx))


def remove(ctx: PageContext) -> Redirect:
    """Remove a limit."""
    ctx.session.remove_limit(ctx.param("name"))
    return Redirect(ctx.link("/limits"))


def _save(ctx: PageContext, old: Limit | None) -> Page | Redirect:
    """Store the submitted limit. If it is rejected, show the form again with the user's input."""
    try:
        limit = _submitted(ctx, old or Limit(ctx.typed("name")))
        if old is None and any(other.name == limit.name for other in ctx.session.limits()):
            raise InvalidArgument(f"a limit named {short_repr(limit.name)} exists; edit it, or choose another name")
        if old is not None and limit.by != old.by and not ctx.param("drops_overrides") and _has_overrides(ctx, old):
            raise InvalidArgument(f"counting by {limit.by} deletes the limit's overrides; tick the box to confirm")
        if old is None or limit.scope != old.scope:
            require_confirmed(ctx, doubts.about_scope(ctx, limit.scope))
        ctx.session.set_limit(**limit._asdict())
    except JobError as error:
        rows = {f"{name}{row}" for row in range(MAX_KINDS) if ctx.param(f"kind{row}") for name in ("kind", "exact")}
        fields = {name: ctx.param(name) for name in {*_fields_of(Limit("")), *rows}}
        return _form(ctx, old, fields, error)._replace(status=status_of(error))
    return Redirect(ctx.link("/limits"))


def _submitted(ctx: PageContext, old: Limit) -> Limit:
    """Parse the form. Outer spaces are kept only in a scope or kind that was not edited."""
    kinds = []
    for row in range(MAX_KINDS):
        text = ctx.param(f"kind{row}")
        if text not in (old.kinds or ()):
            text = text.strip()
            if text.endswith("*") and not ctx.param(f"exact{row}"):
                raise InvalidArgument(f"the prefix {short_repr(text)} would match only a literal *; remove the *")
        if text:
            kinds.append(Exact(text) if ctx.param(f"exact{row}") else text)
    scope = old.scope
    if ctx.param("limit_scope") != _fields_of(old)["limit_scope"]:
        scope = parse.scope_of(ctx.typed("limit_scope")) if ctx.typed("limit_scope") else None
    by, is_ordered = ctx.param("by", old.by), bool(ctx.param("ordered"))
    return Limit(old.name, scope, tuple(kinds) or None, by, ordered=is_ordered, **submitted_rules(ctx))


def _fields_of(limit: Limit) -> dict[str, str]:
    fields = {
        "name": limit.name,
        "limit_scope": "" if limit.scope is None else scopes.label(limit.scope),
        "by": limit.by,
        "ordered": "1" if limit.ordered else "",
        "drops_overrides": "",
        **fields_of_rules(limit),
    }
    for row, kind in enumerate(limit.kinds or ()):
        fields[f"kind{row}"], fields[f"exact{row}"] = str(kind), "1" if isinstance(kind, Exact) else ""
    return fields


def _form(ctx: PageContext, old: Limit | None, fields: dict[str, str], error: JobError | None = None) -> Page:
    kinds = [(fields[f"kind{row}"], fields[f"exact{row}"]) for row in range(MAX_KINDS) if f"kind{row}" in fields]
    return Page(
        "limit_form.html",
        {
            "is_new": old is None,
            "fields": fields,
            "kinds": [*kinds, *[("", "")] * _SPARE_KIND_ROWS][:MAX_KINDS],
            "limit_keys": LIMIT_KEYS[::-1],
            "has_overrides": old is not None and _has_overrides(ctx, old),
            "form_version": "" if old is None else limit_version(old),
            **form_error(error),
        },
    )


def _has_overrides(ctx: PageContext, limit: Limit) -> bool:
    return bool(ctx.session.limit_overrides(limit.name, limit=1))
