"""Optional paging of the listings that return every row by default."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import islice
from typing import Annotated, TypeVar

from fastapi import Query

from telha_queue.queue import MAX_LIST

Start = Annotated[int, Query(ge=0, description="The `next` of the previous page.")]
PageRows = Annotated[int | None, Query(ge=1, le=MAX_LIST, description="Rows per page. Defaults to all.")]
_Row = TypeVar("_Row")


def paged(rows: Iterable[_Row], start: int, limit: int | None) -> tuple[list[_Row], dict[str, int | None]]:
    """Return a page, and the response's `next` field if there is a limit. Reads one row beyond the page."""
    rest = (row for index, row in enumerate(rows) if index >= start)  # islice rejects a huge start
    page = [*islice(rest, limit)]
    return page, {} if limit is None else {"next": None if next(rest, None) is None else start + limit}
