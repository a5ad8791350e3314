"""The limits page: each limit with its busiest keys, and the fairness weights."""

from __future__ import annotations

from telha_queue.server.pages.context import Page, PageContext

MAX_KEYS = 20
MAX_WEIGHTS = 100


def limits(ctx: PageContext) -> Page:
    """Show the limits and weights that the session may read."""
    session = ctx.session
    return Page(
        "limits.html",
        {
            "limits": [(limit, session.limit_usage(limit.name, max_keys=MAX_KEYS + 1)) for limit in session.limits()],
            "max_keys": MAX_KEYS,
            "weights": sorted(session.weights().items(), key=lambda entry: (-entry[1], str(entry[0]))),
            "max_weights": MAX_WEIGHTS,
        },
    )
