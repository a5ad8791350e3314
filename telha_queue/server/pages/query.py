"""The job filter in a page's URL. Lists, dead letters and bulk actions share it, so they select the same jobs."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.job import Exact
from telha_queue.render import parse
from telha_queue.search import SEARCH_FIELDS, JobFilter
from telha_queue.server.pages.context import PageContext

ARCHIVED = "archived"
"""Value of the state filter that selects the archive."""
READY = "ready"
"""Value of the state filter that selects the pending jobs that could be leased now."""
RETRYING = "retrying"
"""Value of the state filter that selects the unfinished jobs whose last attempt has failed."""
LABELS = {
    "scope": "Scope",
    "text": "Row contains",
    "kind": "Kind",
    "group": "Group",
    "error": "Error contains",
    "cause": "Cause",
    "message": "Message",
    "worker": "Worker contains",
    "header": "Header",
    "signal": "Awaited signal",
    "parent": "Parent workflow",
    "step": "Parent's step",
    "id": "Job id prefix",
    "key": "Idempotency key",
    "since": "Since",
    "until": "Until",
}
FIELDS = (*(name for name in LABELS if name != "scope"), "exact")
"""The filter's parameters, in addition to `scope` and `state`."""
PERIODS = {"5m": "5 minutes", "1h": "1 hour", "24h": "24 hours", "7d": "7 days"}
"""Values of `since` that are offered as links, with their labels."""
_SHORT_NAMES = {"id_prefix": "id", "idempotency_key": "key"}
_PARSED = ("id", "parent", "since", "until")
"""These are trimmed. The other fields are compared with stored text, in which outer spaces are significant."""

Query = dict[str, str]
"""Filter parameters by name, without empty ones."""


def query_of(ctx: PageContext) -> Query:
    """Read the filter's parameters from a request. Raises InvalidArgument for an unknown state."""
    query = {"state": _state_name(ctx.typed("state") or ctx.typed("status"))}
    for name in FIELDS:
        query[name] = ctx.typed(name) if name in _PARSED else ctx.param(name)
    return {name: value for name, value in query.items() if value and (name != "exact" or query["kind"])}


def filter_of(ctx: PageContext, query: Query, now_us: int) -> JobFilter:
    """Convert parameters to a filter in the selected scope, with times relative to `now_us`. Raises InvalidArgument."""
    state, kind = query.get("state"), query.get("kind")
    return parse.job_filter(
        now_us,
        {READY: "pending", RETRYING: None, ARCHIVED: None}.get(state or "", state),
        scope=ctx.scope,
        kinds=Exact(kind) if "exact" in query else kind,
        archived=state == ARCHIVED,
        retrying=state == RETRYING,
        **{name: query.get(_SHORT_NAMES.get(name, name)) for name in ("group", "message", *SEARCH_FIELDS)},
    )


def _state_name(text: str) -> str:
    name = text.lower()
    if name in ("", READY, RETRYING, ARCHIVED):
        return name
    if name not in parse.STATES:
        raise InvalidArgument(
            f"state must be {', '.join(parse.STATES)}, {RETRYING}, {READY} or {ARCHIVED}, not {short_repr(text)}"
        )
    return str(parse.STATES[name])
