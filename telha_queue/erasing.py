"""`Queue.erase`: removes a scope with the operations that every engine has, and then `Engine.forget_scope`.

Each step can be repeated, so an erase that was interrupted is finished by the next one.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import partial

from telha_queue._internal.clock import Clock
from telha_queue.config import MAX_BATCH_BYTES, SCHEDULE_KIND
from telha_queue.data import STEPS_FAMILY, family_prefix
from telha_queue.engines.interface import DataWrite, Engine, JobRecords, OverrideSpec
from telha_queue.errors import TooBusy
from telha_queue.job import FINISHED_STATES, JobRecord, JobState
from telha_queue.model import postponed_rows
from telha_queue.model.transitions import Operation
from telha_queue.reports import EraseReport

ACTOR = "erase"
"""The actor of the pause that lasts until the scope is erased."""
MAX_PASSES = 20
"""Each pass removes all the jobs that it finds. Later ones are for jobs that changed or arrived meanwhile."""
NOTICE_SECS = 2
"""A handler can still enqueue for half of this after its lease has ended. See facade/running_jobs.py."""
_PAGE_ROWS = 200
_UNFINISHED_STATES = JobState.LEASED, JobState.PENDING
_ROW_PREFIXES = (
    *map(family_prefix, (*postponed_rows.FAMILIES, STEPS_FAMILY, "telha.internal_scopes")),
    family_prefix("telha.history") + b"s",
)
"""The reserved application data in which a scope's key follows the prefix. See docs/internals/format.md."""


class Erasure:
    """The removal of one scope from an engine whose store this process can reach directly."""

    def __init__(self, engine: Engine, now_us: Clock, scope: bytes) -> None:
        self._engine = engine
        self._now_us = now_us
        self._scope = scope
        self._began_us = now_us()
        self._noticed_at = 0.0
        """The monotonic time by which workers have noticed the leases that were revoked so far."""

    def preview(self) -> EraseReport:
        """Count what `run` would remove."""
        counts = self._engine.counts(self._scope, None)
        schedules = self._engine.counts(self._scope, ((SCHEDULE_KIND, True),))
        pauses = [pause for pause in self._pauses() if pause != (None, ACTOR)]
        has_weight = self._scope in dict(self._engine.weights())
        return EraseReport(
            jobs=sum(counts.values()),
            running=counts[JobState.LEASED],
            schedules=sum(schedules[state] for state in _UNFINISHED_STATES),
            archived=sum(len(page) for state in FINISHED_STATES for page in self._pages(state, archived=True)),
            settings=len(pauses) + len(self._limit_names()) + len(self._overrides()) + has_weight,
        )

    def run(self) -> None:
        """Remove everything. Raises TooBusy if the scope does not become empty."""
        if (None, ACTOR) in self._pauses():  # an interrupted erase may have just revoked leases
            self._noticed_at = time.monotonic() + NOTICE_SECS
        # Cancelling a job releases its dependents and guards, which no worker may start.
        self._engine.pause(self._scope, None, ACTOR, self._now_us())
        for _ in range(MAX_PASSES):
            time.sleep(max(self._noticed_at - time.monotonic(), 0))
            has_found_jobs = self._delete_jobs()
            self._delete_rows()  # afterwards, because a workflow that lost its steps would repeat them
            if not has_found_jobs and not any(self._engine.counts(self._scope, None).values()):
                break
        else:
            raise TooBusy(
                f"the scope still has jobs after {MAX_PASSES} passes, and stays paused; stop the programs that enqueue "
                "into it and erase it again, or run telha fsck to find unreadable jobs"
            )
        self._delete_settings()
        self._engine.forget_scope(self._scope)

    def _delete_jobs(self) -> bool:
        """Return whether there were any. A cancellation revokes the lease, which fences the writes of its handler."""
        has_found = False
        for state in _UNFINISHED_STATES:
            for page in self._pages(state):
                has_found = True
                self._engine.operate_many(page, Operation.CANCEL, ACTOR, self._now_us())
        for archived in False, True:
            for state in FINISHED_STATES:
                for page in self._pages(state, archived=archived):
                    has_found = True
                    if any(map(self._may_still_run, page)):
                        self._noticed_at = time.monotonic() + NOTICE_SECS
                    self._engine.purge_many(self._scope, [job.job_id.bytes for job in page])
        return has_found

    def _may_still_run(self, job: JobRecord) -> bool:
        """Whether a job was cancelled by this erase or just before it, so that its handler may be about to enqueue."""
        is_recent = (job.ended_at or 0) > self._began_us - NOTICE_SECS * 1_000_000
        return is_recent and job.dead_reason == "cancelled" and job.lease_generation > 0

    def _delete_rows(self) -> None:
        for prefix in _ROW_PREFIXES:
            while rows := self._engine.data_scan(prefix + self._scope, prefix, _PAGE_ROWS, MAX_BATCH_BYTES):
                self._engine.transact([], [], [DataWrite(key, None) for key, _ in rows], self._now_us())

    def _delete_settings(self) -> None:
        for name in self._limit_names():
            self._engine.remove_limit(name, self._now_us())
        for override in self._overrides():
            self._engine.set_override(OverrideSpec(override.name, override.scope, override.key), self._now_us())
        self._engine.set_weight(self._scope, 1)
        for kind, _ in self._pauses():
            self._engine.resume(self._scope, kind, self._now_us())

    def _pages(self, state: JobState, *, archived: bool = False) -> Iterator[JobRecords]:
        read, after = partial(self._engine.list, self._scope, state, None, _PAGE_ROWS), None
        while page := read(after, archived):
            after = page[-1].key
            yield page

    def _pauses(self) -> list[tuple[str | None, str]]:
        """Return the kind and the actor of each pause."""
        pauses = self._engine.paused(self._now_us())
        return [(each.kind, each.actor) for each in pauses if each.scope is not None and each.scope.key == self._scope]

    def _limit_names(self) -> list[str]:
        return [limit.name for limit in self._engine.limits() if limit.scope == self._scope]

    def _overrides(self) -> list[OverrideSpec]:
        found: list[OverrideSpec] = []
        for limit in self._engine.limits():
            after = None
            while page := self._engine.overrides(limit.name, _PAGE_ROWS, after):
                found += (override for override in page if override.scope == self._scope)
                after = page[-1].scope, page[-1].key
        return found
