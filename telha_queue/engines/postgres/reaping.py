"""The reaper pass. Any number of processes may run it at once; version checks apply each change only once.

Only one of them archives and purges at a time, because all would choose and read the same jobs.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import product
from typing import TypeVar

from telha_queue.engines.postgres.operations import Operations
from telha_queue.engines.postgres.session import Rows
from telha_queue.engines.postgres.settings import SettingsCache
from telha_queue.engines.postgres.working_set import PAGE_JOBS, WorkingSet
from telha_queue.engines.rules import retention, updates
from telha_queue.job import FINISHED_STATES, DeadJob, JobState, ReapReport

T = TypeVar("T")

SCAN_JOBS = 4096
"""How many ids one query returns. Retention takes as many from each of its queries in a pass."""
AWAITED_SAMPLE_JOBS = 32
"""How many dead jobs with blocked dependents a pass examines. Few can be purged, so they must not crowd out others."""

# Skipping locked rows keeps an application's open transaction from stalling the pass.
_CANDIDATES = """
SELECT id, moved_at FROM {{schema}}.job WHERE kind <> '' AND {} ORDER BY {} LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED
"""
_MAY_BE_AWAITED = """(state = 4 AND EXISTS (
    SELECT FROM {schema}.link WHERE dependency = job.id AND (
        SELECT state = 0 AND NOT ready AND not_before IS NULL FROM {schema}.job other WHERE other.id = dependent
    ) OFFSET 0
))"""
_FINISHED = "state >= 2 AND moved_at BETWEEN $5 AND $1 AND archived = $3 AND state = $4"
_OVERDUE = _CANDIDATES.format("state = 1 AND deadline <= $1", "scope, place")
_EXPIRED = _CANDIDATES.format("expires_at <= $1", "expires_at")
_ARCHIVABLE = _CANDIDATES.format(_FINISHED, "moved_at")
_PURGEABLE = _CANDIDATES.format(f"{_FINISHED} AND NOT {_MAY_BE_AWAITED}", "moved_at")
_AWAITED = _CANDIDATES.format(f"{_FINISHED} AND {_MAY_BE_AWAITED}", "random()")
_PENDING_RELEASES = "SELECT id FROM {schema}.pending_release WHERE id > $1 ORDER BY id LIMIT $2"
_FIRST_FINISHED = f"SELECT moved_at FROM {{schema}}.job WHERE {_FINISHED} ORDER BY moved_at LIMIT $2"
_TRY_RETENTION_LOCK = "SELECT pg_try_advisory_xact_lock('{schema}.meta'::regclass::integer, 1886745191)"  # "purg"


class _RetentionTaken(Exception):
    """Another process is archiving or purging, and will continue while there is a backlog."""


class ReaperPass:
    """One call of `Engine.reap_expired`."""

    def __init__(self, engine: Operations, settings: SettingsCache, now_us: int) -> None:
        self._engine = engine
        self._settings = settings
        self._now_us = now_us

    def run(self) -> ReapReport:
        self._settings.reload_if_stale()
        reclaimed, dead, corrupt = self._reclaim_leases()
        expired = sum(self._sweep(updates.expire, self._scan(_EXPIRED, self._now_us)))
        self._finish_releases()
        archived, purged = self._apply_retention()
        self._engine.tidy(self._now_us)
        return ReapReport(reclaimed, len(dead), tuple(dead), corrupt, expired, archived, purged)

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

    def _apply_retention(self) -> tuple[int, int]:
        archived = purged = 0
        with suppress(_RetentionTaken):
            for page_archived, page_purged in self._retire_all():
                archived += page_archived
                purged += page_purged
        return archived, purged

    def _retire_all(self) -> Iterator[tuple[int, int]]:
        archive_cutoff_us, purge_cutoff_us = retention.cutoffs_us(self._settings.config, self._now_us)
        if purge_cutoff_us >= 0:
            for is_archived, state in product((True, False), FINISHED_STATES):
                is_drained = yield from self._retire(_PURGEABLE, purge_cutoff_us, SCAN_JOBS, is_archived, state)
                # Sampling reads every due row, so it waits until the backlog is gone.
                if state == JobState.DEAD and is_drained:
                    yield from self._retire(_AWAITED, purge_cutoff_us, AWAITED_SAMPLE_JOBS, is_archived, state)
        if archive_cutoff_us >= 0:
            for state in FINISHED_STATES:
                yield from self._retire(_ARCHIVABLE, archive_cutoff_us, SCAN_JOBS, False, state)

    def _retire(
        self, query: str, cutoff_us: int, most_jobs: int, is_archived: bool, state: JobState
    ) -> Generator[tuple[int, int], None, bool]:
        """Yield how many jobs of each page were archived and purged. Returns whether the candidates ran out.

        Each page takes the lock in its own transaction, because a pooler keeps no lock between transactions.
        """
        database = self._engine.database

        def rule(rows: WorkingSet, job_ids: Sequence[bytes], now_us: int) -> tuple[int, int]:
            return retention.apply(rows, self._settings.config, job_ids, now_us)

        def retire_page(size: int, from_us: int) -> tuple[Rows, list[tuple[int, int]]]:
            if not database.read(_TRY_RETENTION_LOCK)[0][0]:
                raise _RetentionTaken
            page = database.read(query, (cutoff_us, size, is_archived, int(state), from_us))
            return page, list(self._sweep(rule, iter([[job_id for job_id, _ in page]])))

        if not (first := database.read(_FIRST_FINISHED, (cutoff_us, 1, is_archived, int(state), 0))):
            return True
        [(from_us,)] = first
        done = 0
        while done < most_jobs:
            self._settings.reload_if_stale()  # a pass over a backlog is long
            size = min(PAGE_JOBS, most_jobs - done)
            page, counts = database.transaction_once(self._engine._new_call(), partial(retire_page, size, from_us))
            yield from counts
            if len(page) < size:
                return True
            # The children that a workflow still needs must not crowd out the jobs behind them.
            retired = sum(map(sum, counts))
            done += size if query == _AWAITED else retired
            from_us = max(page[-1][1], from_us if retired else from_us + 1)  # skips earlier pages' dead index entries
        return False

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
