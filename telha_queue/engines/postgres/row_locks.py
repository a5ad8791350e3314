"""Works around the jobs that other transactions have locked, for callers in the mode of `_internal/skip_locked.py`.

A write is first sent with a short lock timeout, which costs nothing while no job is locked.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import NamedTuple, TypeVar
from uuid import UUID

from telha_queue._internal.skip_locked import LOCKED_RETRY_SECS
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.failures import LOCK_NOT_AVAILABLE, sqlstate
from telha_queue.engines.postgres.parameters import bytea_array
from telha_queue.errors import JobError, JobLocked, TooBusy

T = TypeVar("T")

log = logging.getLogger("telha_queue.postgres")

LASTING_SECS = 5.0
"""A lock is logged once it has delayed its job for this long."""
_FORGET_SECS = 60.0
_LOCKED = """
WITH free AS (SELECT id FROM {schema}.job WHERE id = ANY ($1::bytea[]) FOR NO KEY UPDATE SKIP LOCKED)
SELECT id FROM {schema}.job WHERE id = ANY ($1::bytea[]) EXCEPT TABLE free
"""


class _Sighting(NamedTuple):
    first_at: float
    last_at: float


class RowLocks:
    """Remembers which jobs were locked, so that a retry neither waits nor logs an error on the server. Thread-safe."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self.known: dict[bytes, _Sighting] = {}

    def locked_among(self, job_ids: Sequence[bytes]) -> set[bytes]:
        """Return the jobs whose rows are locked now."""
        locked = self.lock_free_jobs(job_ids)
        self._note(locked)
        return locked

    def lock_free_jobs(self, job_ids: Sequence[bytes]) -> set[bytes]:
        """Lock the free jobs until the transaction ends, and return the others, without remembering them."""
        return {job_id for (job_id,) in self._database.read(_LOCKED, [bytea_array(job_ids)])}

    def write_all(self, job_ids: Sequence[bytes], write: Callable[[], T]) -> T:
        """Make an atomic write of these jobs, or raise JobLocked."""
        if self._knows_any(job_ids) and self.locked_among(job_ids):
            raise JobLocked
        if self._database.in_transaction:  # without a savepoint, the timeout would abort it
            write = partial(self._database.transaction, write)
        try:
            result = self._database.without_waiting(write)
        except TooBusy as error:
            if sqlstate(error) != LOCK_NOT_AVAILABLE:
                raise
            if len(job_ids) == 1:  # the lock may be on one of its keys
                self._note({*job_ids})
            elif job_ids:
                self.locked_among(job_ids)
            raise JobLocked from None
        for job_id in job_ids if self.known else ():
            self.known.pop(job_id, None)
        return result

    def write_each(self, job_ids: Sequence[bytes], write: Callable[[list[int]], T]) -> Iterator[tuple[list[int], T]]:
        """Call `write` with groups of indexes that cover all jobs but the locked ones. Yields each with its result."""
        groups = [[*range(len(job_ids))]]
        while groups:
            group = groups.pop()
            if self._knows_any(ids := [job_ids[index] for index in group]):
                locked = self.locked_among(ids)
                group = [index for index in group if job_ids[index] not in locked]
            if not group:
                continue
            try:
                yield group, self.write_all([job_ids[index] for index in group], partial(write, group))
            except JobLocked:  # halving also finds a lock that is not on a job's own row
                if half := len(group) // 2:
                    groups += group[half:], group[:half]

    def _knows_any(self, job_ids: Sequence[bytes]) -> bool:
        return bool(self.known) and any(job_id in self.known for job_id in job_ids)

    def _note(self, locked: set[bytes]) -> None:
        now, lasting = time.monotonic(), []
        known = {job_id: seen for job_id, seen in self.known.copy().items() if now - seen.last_at < _FORGET_SECS}
        for job_id in locked:
            first_at, last_at = known.get(job_id, (now, now))
            known[job_id] = _Sighting(first_at, now)
            if last_at < first_at + LASTING_SECS <= now:
                lasting.append(job_id)
        self.known = known
        if lasting:
            log.warning(
                "job %s%s: locked by another transaction for over %g s, and delayed until that ends; "
                "look for a long transaction in pg_stat_activity",
                UUID(bytes=lasting[0]), f" and {len(lasting) - 1} more" if lasting[1:] else "", LASTING_SECS,
            )  # fmt: skip


class PostponedReleases:
    """Retries, in a thread, the release of dependents that met a lock. Thread-safe.

    `release` calls `add` again for a job that it could not finish. After any error, the reaper takes over.
    """

    def __init__(self, release: Callable[[set[bytes]], None]) -> None:
        self._release = release
        self._lock = threading.Lock()
        self._job_ids: set[bytes] = set()
        self._is_running = False

    def add(self, job_id: bytes) -> None:
        with self._lock, suppress(RuntimeError):  # out of threads
            self._job_ids.add(job_id)
            if not self._is_running:
                threading.Thread(target=self._run, name="telha-dependents", daemon=True).start()
                self._is_running = True

    def _run(self) -> None:
        while True:
            with self._lock:
                job_ids, self._job_ids = self._job_ids, set()
                if not job_ids:
                    self._is_running = False
                    return
            started_at = time.monotonic()
            with suppress(JobError, MemoryError):
                self._release(job_ids)
            # A pass reads all remaining dependents, so a long one is repeated less often.
            time.sleep(max(LOCKED_RETRY_SECS, 4 * (time.monotonic() - started_at)))
