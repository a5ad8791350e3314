"""The engine operations that run the shared rules. They handle any job, so the hot paths fall back to them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

from telha_queue.engines.interface import (
    DataWrite,
    JobGroup,
    JobRecords,
    JobUpdate,
    NewJob,
    Outcomes,
    TransactionResult,
)
from telha_queue.engines.postgres.attempts import Attempts
from telha_queue.engines.postgres.backlogs import BacklogNearlyFull
from telha_queue.engines.postgres.reserved_slots import free_slots
from telha_queue.engines.postgres.working_set import WorkingSet
from telha_queue.engines.rules import enqueue, retention, updates
from telha_queue.engines.rules.keys import keys_of
from telha_queue.engines.rules.store import JobKey
from telha_queue.errors import JobError
from telha_queue.job import BATCH_REFERENCE_PREFIX, JobRecord, unpack_ids
from telha_queue.model.transitions import Command, Operation


class Operations(Attempts):
    """See `Engine` for the contract of each method."""

    def enqueue_with_rules(
        self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int, *, is_nearly_full: bool = False
    ) -> Outcomes:
        """Enqueue jobs that may have keys or dependencies, or may exceed a `waiting` limit."""
        self._settings.reload_if_stale()
        group = JobGroup(scope, list(jobs))
        job_ids, keys = _referenced_by([group])

        def rule(rows: WorkingSet) -> Outcomes:
            return enqueue.enqueue_many(rows, self._config, group, atomic, now_us, rows.backlog)

        if not is_nearly_full:
            with suppress(BacklogNearlyFull):
                return self._run(rule, now_us, job_ids, keys)
        return self._run(rule, now_us, job_ids, keys, [group])

    def update_with_rules(self, changes: Sequence[JobUpdate], atomic: bool, now_us: int) -> Outcomes:
        """Apply updates in order to freshly read jobs."""
        job_ids = [change.job_id for change in changes]
        with self._freeing_slots(changes):
            outcomes = self._run(lambda rows: updates.update_many(rows, changes, atomic, now_us), now_us, job_ids)
        rejected = [change for change, outcome in zip(changes, outcomes, strict=True) if isinstance(outcome, JobError)]
        free_slots(self.database, rejected)
        return outcomes

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        self._settings.reload_if_stale()
        job_ids, keys = _referenced_by(groups)
        job_ids += [change.job_id for change in changes]

        def rule(rows: WorkingSet) -> TransactionResult:
            return enqueue.transact(rows, self._config, changes, groups, puts, now_us, rows.backlog)

        with self._freeing_slots(changes):
            with suppress(BacklogNearlyFull):
                return self._run(rule, now_us, job_ids, keys)
            return self._run(rule, now_us, job_ids, keys, groups)

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        command = Command(Operation(operation), detail=detail)
        return self._run(lambda rows: updates.operate_many(rows, jobs, command, now_us), now_us, _ids_of(jobs))

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        return self._run(lambda rows: retention.archive_many(rows, scope, jobs, detail, now_us), now_us, _ids_of(jobs))

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        return self._run(lambda rows: retention.purge_many(rows, scope, jobs), 0, _ids_of(jobs))

    @contextmanager
    def _freeing_slots(self, changes: Sequence[JobUpdate]) -> Iterator[None]:
        """Free reserved slots if an atomic call is rejected, as any call that reports a cancelled lease is."""
        try:
            yield
        except updates.REJECTIONS:
            free_slots(self.database, changes)
            raise


def _referenced_by(groups: Sequence[JobGroup]) -> tuple[list[bytes], list[JobKey]]:
    """Return the stored dependencies and the keys of new jobs."""
    job_ids: list[bytes] = []
    keys: list[JobKey] = []
    for scope, jobs in groups:
        for job in jobs:
            job_ids += [other for other in unpack_ids(job.depends_on) if not other.startswith(BATCH_REFERENCE_PREFIX)]
            keys += keys_of(scope, job.idempotency_key, job.unique[0] if job.unique else None)
    return job_ids, keys


def _ids_of(jobs: Sequence[bytes | JobRecord]) -> list[bytes]:
    return [job if isinstance(job, bytes) else job.job_id.bytes for job in jobs]
