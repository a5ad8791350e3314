"""The reaper pass. Any number of processes may run it at once; version checks apply each change only once.

Only one of them archives and purges at a time, because all would choose and read the same jobs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cache, partial
from itertools import product
from typing import NamedTuple, TypeVar

from telha_queue.engines.postgres.kept_jobs import KeptJobs, Position, Section, read_step_rows
from telha_queue.engines.postgres.operations import Operations
from telha_queue.engines.postgres.settings import SettingsCache
from telha_queue.engines.postgres.working_set import PAGE_JOBS, WorkingSet
from telha_queue.engines.rules import retention, updates
from telha_queue.job import FINISHED_STATES, DeadJob, JobState, ReapReport
from telha_queue.model.workflow_rows import place_of

T = TypeVar("T")

SCAN_JOBS = 4096
"""How many ids one query returns. Each of retention's scans archives or purges as many in a pass."""
_THREAD_WAIT_SECS = 0.2
"""How long a pass waits for another thread's retention, which is brief unless there is a backlog."""

# Skipping locked rows keeps an application's open transaction from stalling the pass.
_CANDIDATES = "SELECT id FROM {{schema}}.job WHERE kind <> '' AND {} ORDER BY {} LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED"
_OVERDUE = _CANDIDATES.format("state = 1 AND deadline <= $1", "scope, place")
_EXPIRED = _CANDIDATES.format("expires_at <= $1", "expires_at")
# This includes locked rows, which a scan must remember before it resumes beyond them. `_retire` skips them.
_FINISHED = """
SELECT moved_at, id FROM {schema}.job
WHERE kind <> '' AND state >= 2 AND archived = $1 AND state = $2 AND (moved_at, id) > ($3, $4) AND moved_at <= $5
ORDER BY moved_at, id LIMIT $6
"""
_PENDING_RELEASES = "SELECT id FROM {schema}.pending_release WHERE id > $1 ORDER BY id LIMIT $2"
_TRY_RETENTION_LOCK = "SELECT pg_try_advisory_xact_lock('{schema}.meta'::regclass::integer, 1886745191)"  # "purg"


class _RetentionTaken(Exception):
    """Another process is archiving or purging, and will continue while there is a backlog."""


class _Retired(NamedTuple):
    """The result of one write of retention."""

    examined_ids: set[bytes]
    archived: int
    purged: int
    holds: list[retention.Hold]


class ReaperPass:
    """One call of `Engine.reap_expired`. It `is_explicit` unless a `Reaper` of this process makes it."""

    def __init__(
        self, engine: Operations, settings: SettingsCache, kept: KeptJobs, now_us: int, *, is_explicit: bool = False
    ) -> None:
        self._engine = engine
        self._settings = settings
        self._kept = kept
        self._now_us = now_us
        self._is_explicit = is_explicit
        self._archived = self._purged = 0

    def run(self) -> ReapReport:
        self._settings.reload_if_stale()
        reclaimed, dead, corrupt = self._reclaim_leases()
        expired = sum(self._sweep(updates.expire, self._scan(_EXPIRED, self._now_us)))
        self._finish_releases()
        self._apply_retention()
        self._engine.tidy(self._now_us)
        return ReapReport(reclaimed, len(dead), tuple(dead), corrupt, expired, self._archived, self._purged)

    def _reclaim_leases(self) -> tuple[int, list[DeadJob], int]:
        """Return how many jobs are pending again, the jobs that died, and how many corrupt rows were found."""
        corrupt: set[bytes] = set()

        def reap(rows: WorkingSet, job_ids: Sequence[bytes], now_us: int) -> tuple[int, list[DeadJob]]:
            corrupt.update(rows.corrupt)
            return updates.reap(rows, job_ids, now_us)

        overdue = self._scan(_OVERDUE, self._now_us - round(self._settings.config.lease_grace_secs * 1_000_000))
        pages = list(self._sweep(reap, overdue))
        return sum(reclaimed for reclaimed, _ in pages), [job for _, dead in pages for job in dead], len(corrupt)

    def _finish_releases(self) -> None:
        """Release the dependents left by this pass, by applications' transactions and by interrupted calls."""
        after = b""
        while job_ids := self._select_ids(_PENDING_RELEASES, after, SCAN_JOBS):
            self._engine.release_dependents(job_ids)
            after = job_ids[-1]

    def _apply_retention(self) -> None:
        if self._kept.lock.acquire(timeout=_THREAD_WAIT_SECS):
            try:
                with suppress(_RetentionTaken):
                    self._retire_all()
            finally:
                self._kept.lock.release()

    def _retire_all(self) -> None:
        cutoffs = retention.cutoffs_at(self._settings.config, self._now_us)
        self._kept.refresh(cutoffs, self._now_us)
        if self._is_explicit:
            self._find_skipped()
        self._revisit()
        if cutoffs.purge_us >= 0:
            for section in product((False, True), FINISHED_STATES):
                self._retire_section(section, cutoffs.purge_us, self._kept.resume_after)
        if cutoffs.purge_completed_us >= 0:
            for section in product((False, True), [JobState.COMPLETED]):
                self._retire_section(section, cutoffs.purge_completed_us, self._kept.resume_completed_after)
        if cutoffs.archive_us >= 0:
            for state in FINISHED_STATES:
                self._retire_section((False, state), cutoffs.archive_us, {})

    def _find_skipped(self) -> None:
        """Revisit the jobs that the scans for `purge_after_secs` skip but no group has, as after a late commit.

        This reads the id of every kept job, so background passes wait for `MIN_REREAD_SECS` instead.
        """
        read, known = self._engine.database.read, self._kept.grouped_ids()
        for (is_archived, state), last in self._kept.resume_after.items():
            after: Position = (0, b"")
            while after < last and (page := read(_FINISHED, (is_archived, int(state), *after, last[0], SCAN_JOBS))):
                for after in page:
                    if after <= last and after[1] not in known:
                        self._kept.to_revisit[after[1]] = None

    def _revisit(self) -> None:
        job_ids, most_purged = [*self._kept.to_revisit], self._purged + SCAN_JOBS
        for start in range(0, len(job_ids), PAGE_JOBS):
            if self._purged < most_purged:
                self._retire(job_ids[start : start + PAGE_JOBS])

    def _retire_section(self, section: Section, cutoff_us: int, resume_after: dict[Section, Position]) -> None:
        """Scan the jobs that finished by the cutoff. Kept jobs do not count, so they cannot crowd out the others."""
        is_archived, state = section
        after = resume_after.get(section, (0, b""))
        most_changed = self._archived + self._purged + SCAN_JOBS
        while (size := min(PAGE_JOBS, most_changed - self._archived - self._purged)) > 0:
            page = self._engine.database.read(_FINISHED, (is_archived, int(state), *after, cutoff_us, size))
            kept_ids = self._retire([job_id for _, job_id in page]) if page else set()
            for after in page:
                if after[1] in kept_ids:
                    resume_after[section] = after
            if len(page) < size:
                return

    def _retire(self, job_ids: list[bytes]) -> set[bytes]:
        """Apply retention to a page of jobs, and return the ids of those that it keeps although they are old enough.

        Each page takes the lock in its own transaction, because a pooler keeps no lock between transactions.
        """
        database, kept = self._engine.database, self._kept

        def retire_alone() -> list[_Retired]:
            if not database.read(_TRY_RETENTION_LOCK)[0][0]:
                raise _RetentionTaken
            locked = self._engine.row_locks.lock_free_jobs(job_ids)
            free = [job_id for job_id in job_ids if job_id not in locked]
            return list(self._sweep(self._retention_rule, iter([free])))

        self._settings.reload_if_stale()  # a pass over a backlog is long
        results = database.transaction_once(self._engine._new_call(), retire_alone)
        kept.to_revisit.update(dict.fromkeys(job_ids))  # the locked ones remain
        for result in results:
            self._archived += result.archived
            self._purged += result.purged
            for hold in result.holds:
                kept.add(hold)
            for job_id in result.examined_ids:
                kept.to_revisit.pop(job_id, None)
        return {hold.job.fields.job_id for result in results for hold in result.holds}

    def _retention_rule(self, rows: WorkingSet, job_ids: Sequence[bytes], now_us: int) -> _Retired:
        @cache
        def step_rows() -> dict[bytes, bytes | None]:
            jobs = filter(None, map(rows.find, job_ids))
            children = [(job.scope, place) for job in jobs if (place := place_of(job.fields))]
            return read_step_rows(self._engine.database, children)

        holds: list[retention.Hold] = []
        archived, purged = retention.apply(
            rows, self._settings.config, job_ids, now_us, read_row=lambda key: step_rows()[key], on_kept=holds.append
        )
        return _Retired({*job_ids, *rows.corrupt}, archived, purged, holds)

    def _scan(self, query: str, cutoff_us: int) -> Iterator[list[bytes]]:
        """Yield batches of candidates, which the caller removes from the query's result by updating them."""
        previous = None
        # A batch repeats only if its columns disagree with its records, which is left to fsck.
        while (job_ids := self._select_ids(query, cutoff_us, SCAN_JOBS)) != previous:
            yield job_ids
            if len(job_ids) < SCAN_JOBS:
                return
            previous = job_ids

    def _sweep(
        self, rule: Callable[[WorkingSet, Sequence[bytes], int], T], batches: Iterator[list[bytes]]
    ) -> Iterator[T]:
        """Apply a rule to jobs, one page per write, and yield its results. Corrupt rows are set aside."""

        def apply(job_ids: list[bytes], rows: WorkingSet) -> T:
            return rule(rows, [job_id for job_id in job_ids if job_id not in rows.corrupt], self._now_us)

        def commit(page: list[bytes], group: list[int]) -> tuple[T, WorkingSet]:
            job_ids = [page[index] for index in group]
            return self._engine.commit_rule(partial(apply, job_ids), self._now_us, job_ids)

        for batch in batches:
            for start in range(0, len(batch), PAGE_JOBS):
                page = batch[start : start + PAGE_JOBS]
                for _, (result, rows) in self._engine.row_locks.write_each(page, partial(commit, page)):
                    for job_id, (version, _) in rows.corrupt.items():
                        self._engine.set_aside(job_id, version)
                    yield result

    def _select_ids(self, query: str, *params: object) -> list[bytes]:
        return [row[0] for row in self._engine.database.read(query, params, is_large=True)]
