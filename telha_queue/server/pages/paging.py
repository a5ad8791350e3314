"""Numbered pages of a table whose rows are all in memory."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from telha_queue.server.pages.context import PageContext


class Rows(NamedTuple):
    """One page of a table."""

    rows: Sequence[Any]
    parameter: str
    """The query parameter that holds the page number."""
    number: int
    start: int
    """The number of rows on earlier pages."""
    total: int


def page_of(ctx: PageContext, parameter: str, rows: Sequence[Any], page_rows: int) -> Rows:
    """Return the requested page, or the last one if the table has shrunk since the link was made."""
    last = max((len(rows) + page_rows - 1) // page_rows, 1)
    number = min(max(ctx.integer(parameter) or 1, 1), last)
    start = (number - 1) * page_rows
    return Rows(rows[start : start + page_rows], parameter, number, start, len(rows))
