"""The Filter form of the job list and the dead letters: turning its input into a URL, and reporting invalid fields."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from urllib.parse import parse_qsl

from telha_queue.errors import InvalidArgument, JobError, PermissionDenied
from telha_queue.search import Selection
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages.context import Page, PageContext, Redirect, local_url
from telha_queue.server.pages.query import FIELDS, Query, filter_of, query_of

PARAMETERS = ("state", "order", *FIELDS, "from")
"""The form's fields, in addition to `scope`. `from` is the URL of the page that showed the form."""

View = Callable[[PageContext], Page]


def apply(ctx: PageContext) -> Redirect:
    """Go to the filtered page. Only edited fields are trimmed, because the others may hold stored names."""
    path, _, query = local_url(ctx.param("from"), "/jobs").partition("?")
    shown = dict(parse_qsl(query))
    names = ("scope", "state", "order", *FIELDS)
    values = {name: ctx.param(name) if ctx.param(name) == shown.get(name) else ctx.typed(name) for name in names}
    return Redirect(ctx.link(path, **values))


def reporting_invalid_fields(view: View) -> View:
    """Make a view show the form again, with its input and an error, if one of its fields is invalid."""

    @wraps(view)
    def checked_view(ctx: PageContext) -> Page:
        try:
            return view(ctx)
        except (InvalidArgument, PermissionDenied):
            query = query_of(ctx)
            if (invalid := _first_invalid_field(ctx, query)) is None:
                raise
        name, error = invalid
        message = str(error).removeprefix(f"{name}: ")  # the page puts the field's label before it
        variables = {"query": query, "scope_text": ctx.param("scope"), "invalid": name, "error": message}
        valid_ctx = ctx.with_params(scope="") if name == "scope" else None
        return Page("invalid_filter.html", variables, status_of(error), valid_ctx)

    return checked_view


def _first_invalid_field(ctx: PageContext, query: Query) -> tuple[str, JobError] | None:
    """Add one field at a time until the filter becomes invalid. This also finds conflicts between fields."""
    now_us, name = ctx.session.now_us(), "scope"
    fields: Query = {}
    try:
        ctx.session.principal.require_scope(ctx.scope)
        for name, value in query.items():
            fields[name] = value
            Selection(filter_of(ctx, fields, now_us), now_us)
    except (InvalidArgument, PermissionDenied) as error:
        return name, error
    return None
