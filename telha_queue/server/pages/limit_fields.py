"""What the forms for a limit and for one of its keys have in common."""

from __future__ import annotations

from typing import Any

from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.limits import Limit, LimitOverride, Rate
from telha_queue.render import kinds, parse
from telha_queue.server.pages.context import PageContext
from telha_queue.server.pages.submissions import version_of


def may_change(ctx: PageContext) -> bool:
    """Return whether the caller may change limits, overrides and cooldowns."""
    return ctx.session.principal.may("set_limit") and ctx.session.principal.can_access(None)


def require_change(ctx: PageContext) -> None:
    """Raise PermissionDenied unless `may_change`, so that no form is offered that cannot be submitted."""
    ctx.session.principal.require_operation("set_limit")
    ctx.session.principal.require_scope(None)


def requested_limit(ctx: PageContext) -> Limit:
    """Return the limit that the request names. Raises InvalidArgument."""
    for limit in ctx.session.limits():
        if limit.name == ctx.param("name"):
            return limit
    raise InvalidArgument(f"there is no limit named {short_repr(ctx.param('name'))}; it may have been removed")


def limit_version(limit: Limit) -> str:
    """Return the version of a limit's definition."""
    target = None if limit.scope is None else limit.scope.key, kinds.as_json(limit.kinds)
    return version_of(target, limit._replace(scope=None, kinds=None))


def fields_of_rules(source: Limit | LimitOverride) -> dict[str, str]:
    """Format the numbers so that `submitted_rules` returns them exactly."""
    return {
        "running": str(source.running or ""),
        "rate": _rate_text(source.rate),
        "cost_rate": _rate_text(source.cost_rate),
        "waiting": str(source.waiting or ""),
    }


def _rate_text(rate: Rate | None) -> str:
    if rate is None:
        return ""
    amount, secs = rate
    for unit, unit_secs in (("d", 86400), ("h", 3600), ("m", 60)):
        if secs % unit_secs == 0:
            return f"{amount}/{secs // unit_secs:.0f}{unit}"
    return f"{amount}/{f'{secs:.6f}'.rstrip('0').rstrip('.')}s"


def submitted_rules(ctx: PageContext) -> dict[str, Any]:
    """Parse the numbers into keyword arguments of `set_limit` or `set_limit_override`. Raises InvalidArgument."""
    rate, budget = ctx.typed("rate"), ctx.typed("cost_rate")
    return {
        "running": ctx.integer("running"),
        "rate": parse.rate_of("the rate", rate) if rate else None,
        "cost_rate": parse.rate_of("the cost budget", budget) if budget else None,
        "waiting": ctx.integer("waiting"),
    }
