"""The change feed. Writers append changes without numbers; readers and the reaper number them after they commit."""

from __future__ import annotations

from uuid import UUID

from telha_queue.engines.postgres.base import EngineBase
from telha_queue.errors import ChangesLost, ChangesNotKept
from telha_queue.job import JobState
from telha_queue.reports import Changes, JobChange

_BATCH_CHANGES = 10_000
_MAX_TRIM_BATCHES = 100
_MAX_SCANNED_CHANGES = 100_000
"""Bounds a read that is filtered by scope. The cursor still advances."""

_PAGE = """
    SELECT (SELECT changes_kept FROM {schema}.meta), oldest, newest, page.*
    FROM (SELECT * FROM {schema}.feed LIMIT 1) feed LEFT JOIN (
        SELECT seq, scope, id, kind, state, at, transition FROM {schema}.change
        WHERE seq > $1 AND seq <= $2 AND ($3::bytea IS NULL OR scope = $3) ORDER BY seq LIMIT $4
    ) page ON true ORDER BY seq"""


class ChangeFeed(EngineBase):
    """The change feed operations of `Engine`."""

    def keep_changes(self, kept: int) -> int:
        self._number_changes()
        after: int = self.database.write("SELECT {schema}.keep_changes_v1($1)", (kept,))[0][0]
        self.trim_changes()
        return after

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        self._number_changes()
        end = min(after + (limit if scope is None else _MAX_SCANNED_CHANGES), 2**63 - 1)
        rows = self.database.read(_PAGE, (after, end, scope, limit))
        kept, oldest, newest = rows[0][:3]
        if not kept:
            raise ChangesNotKept
        if not oldest <= after <= newest:
            raise ChangesLost(after, oldest=oldest)
        page = [
            JobChange(seq, self.scope_of(key), UUID(bytes=job_id), kind.decode(), JobState(state), at_us, transition)
            for *_, seq, key, job_id, kind, state, at_us, transition in rows
            if seq is not None
        ]
        cursor = page[-1].seq if len(page) == limit else min(end, newest)
        return Changes(page, cursor, newest - cursor)

    def trim_changes(self) -> None:
        """Number new changes and delete those that are no longer retained, unless another process is doing so."""
        for _ in range(_MAX_TRIM_BATCHES):
            if max(self._advance_feed(waits=False)) < _BATCH_CHANGES:
                return

    def _number_changes(self) -> None:
        while self._advance_feed(waits=True)[0] == _BATCH_CHANGES:
            pass

    def _advance_feed(self, *, waits: bool) -> tuple[int, int]:
        return self.database.write("SELECT * FROM {schema}.advance_feed_v1($1, $2)", (_BATCH_CHANGES, waits))[0]
