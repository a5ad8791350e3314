"""Lists the pending signal jobs of a scope, as a workflow's wait does, without reading the jobs of other kinds."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from telha_queue.config import SIGNAL_KIND
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.rows import ROW_COLUMNS

SIGNALS_ONLY = ((SIGNAL_KIND, True),)

# Ready and delayed jobs have indexes by kind. A held job has none, so the count shows whether any is missing.
_PAGE = f"""
    WITH indexed AS MATERIALIZED (
        SELECT id, place FROM {{schema}}.job WHERE ready AND scope = $1 AND kind = $2
        UNION ALL SELECT id, place FROM {{schema}}.job
        WHERE kind = $2 AND not_before IS NOT NULL AND (NOT ready AND scope = $1) IS TRUE
    )
    SELECT is_complete, page.* FROM (
        SELECT coalesce(sum(delta), 0) = (SELECT count(*) FROM indexed) AS is_complete
        FROM {{schema}}.count_delta WHERE scope = $1 AND kind = $2 AND state = 0
    ) counted LEFT JOIN (
        SELECT job.* FROM (SELECT id AS wanted FROM indexed WHERE place > $3 ORDER BY place LIMIT $4) first,
        LATERAL (SELECT scope, state, place, {ROW_COLUMNS} FROM {{schema}}.job WHERE id = wanted LIMIT 1) job
    ) page ON true ORDER BY 4"""


def pending_signals(database: Database, scope: bytes, after_place: bytes, limit: int) -> Sequence[Any] | None:
    """Return a page of rows as `list_jobs_v1` selects them, or None if only that function can find them all."""
    rows = database.read(_PAGE, (scope, SIGNAL_KIND.encode(), after_place, limit))
    return [row[1:] for row in rows if row[1] is not None] if rows[0][0] else None
