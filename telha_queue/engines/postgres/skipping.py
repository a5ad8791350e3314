"""The writes that honor the mode of `_internal/skip_locked.py`."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial

from telha_queue._internal.skip_locked import skips_locked
from telha_queue.engines.interface import (
    DataWrite,
    FailureInfo,
    FinishResult,
    JobGroup,
    JobRecords,
    JobUpdate,
    LeaseTerms,
    LeaseToken,
    Outcomes,
    Results,
    TransactionResult,
)
from telha_queue.engines.postgres.database import with_unknown_outcome
from telha_queue.engines.postgres.hot_paths import HotPaths
from telha_queue.engines.postgres.operations import ids_of
from telha_queue.engines.rules.updates import endings
from telha_queue.errors import JobError, JobLocked
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command


class Skipping(HotPaths):
    """Outside that mode, each method is that of the base class."""

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        write = partial(super().update, token, command, now_us)
        return self.row_locks.write_all([token.job_id], write) if skips_locked() else write()

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        if skips_locked() and not atomic:
            return self._update_unlocked(tokens, commands, None, now_us)
        return super().update_many(tokens, commands, atomic, now_us)

    def finish_many(
        self,
        tokens: Sequence[LeaseToken],
        results: Results,
        failures: Sequence[FailureInfo],
        accept_late: bool,
        n: int,
        terms: LeaseTerms | None,
        now_us: int,
    ) -> FinishResult:
        write = partial(super().finish_many, tokens, results, failures, accept_late, n, terms, now_us)
        if not skips_locked():
            return write()
        with suppress(JobLocked):
            return self.row_locks.write_all([token.job_id for token in tokens], write)
        commands, results = endings(len(tokens), results, failures, accept_late)
        return self._update_unlocked(tokens, commands, results, now_us), []  # as if the lease had failed

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        write = partial(super().transact, changes, groups, puts, now_us)
        if changes and skips_locked():
            return self.row_locks.write_all([change.job_id for change in changes], write)
        return write()

    def operate_many(self, jobs: JobRecords, operation: int, detail: str | None, now_us: int) -> JobRecords:
        """A locked job is omitted from the result, like one that has changed."""
        operate = super().operate_many
        if not skips_locked():
            return operate(jobs, operation, detail, now_us)
        groups = self.row_locks.write_each(
            ids_of(jobs),
            lambda group: operate([jobs[index] for index in group], operation, detail, now_us),
        )
        return [job for _, changed in groups for job in changed]

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        purge = super().purge_many
        if not skips_locked():
            return purge(scope, jobs)
        return self._write_unlocked(ids_of(jobs), lambda group: purge(scope, [jobs[index] for index in group]))

    def _update_unlocked(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], results: Results, now_us: int
    ) -> Outcomes:
        def write(group: list[int]) -> Outcomes:
            own_results = None if results is None else [results[index] for index in group]
            own_commands = [commands[index] for index in group]
            return self._fenced_many([tokens[index] for index in group], own_commands, False, now_us, own_results)

        return self._write_unlocked([token.job_id for token in tokens], write)

    def _write_unlocked(self, job_ids: Sequence[bytes], write: Callable[[list[int]], Outcomes]) -> Outcomes:
        """Like `RowLocks.write_each`, but return one outcome for each job."""
        written: dict[int, JobRecord | JobError] = {}
        try:
            for group, outcomes in self.row_locks.write_each(job_ids, write):
                written.update(zip(group, outcomes, strict=True))
        except JobError as error:
            if written:
                raise with_unknown_outcome(error) from None
            raise
        return [written[index] if index in written else JobLocked() for index in range(len(job_ids))]
