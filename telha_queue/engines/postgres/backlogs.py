"""The numbers of pending jobs that an enqueue near a `waiting` limit is checked against."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from telha_queue.engines.interface import JobGroup, LimitKey, LimitSpec, OverrideSpec
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.limit_rows import read_key, read_limit
from telha_queue.engines.postgres.parameters import BYTEA, pack_rows
from telha_queue.engines.rules.limits import Backlog, job_backlog_key
from telha_queue.engines.rules.store import StoredJob
from telha_queue.job import JobState

_LOCK = "SELECT key, pending, (spec).* FROM {schema}.lock_backlogs_v1($1) ORDER BY name"


class BacklogNearlyFull(Exception):
    """The new jobs of a write may not all fit. Nothing was written; repeat it with `LockedBacklogs`."""


class LockedBacklogs:
    """Locks the keys of new jobs until the transaction ends, and tracks their counts."""

    def __init__(self, database: Database, groups: Sequence[JobGroup]) -> None:
        lanes = {(scope, job.kind.encode(), (job.group or "").encode()) for scope, jobs in groups for job in jobs}
        self._counts: dict[LimitSpec, Counter[LimitKey | None]] = {}
        limits: dict[str, LimitSpec] = {}
        overrides: dict[tuple[str, LimitKey], OverrideSpec] = {}
        for stored_key, pending, *values in database.write(_LOCK, (pack_rows(lanes, BYTEA, BYTEA, BYTEA),)):
            own = read_limit(values)  # with the key's override applied
            limit, key = limits.setdefault(own.name, own), read_key(own.by, stored_key)
            self._counts.setdefault(limit, Counter())[key] = pending
            overrides[own.name, key] = OverrideSpec(own.name, *key, waiting=own.waiting)
        self.backlog = Backlog(
            list(self._counts),
            lambda limit, key: self._counts[limit][key],
            lambda limit, key: overrides.get((limit.name, key)),
        )

    def record_change(self, before: StoredJob | None, after: StoredJob) -> None:
        """Count a job that the transaction creates or updates."""
        was_pending = before is not None and before.fields.state == JobState.PENDING
        for limit, counts in self._counts.items():
            counts[job_backlog_key(limit, after)] += (after.fields.state == JobState.PENDING) - was_pending
