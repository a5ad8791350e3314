"""What becomes of finished jobs in a memory engine: moved into the archive, and removed."""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue.config import QueueConfig
from telha_queue.engines.interface import JobRecords, Outcomes
from telha_queue.engines.memory.dependent_jobs import DependentJobs
from telha_queue.engines.memory.kept_rows import FINISHED
from telha_queue.errors import InvalidTransition, JobAwaited, JobError, JobNotFound
from telha_queue.job import JobRecord
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import log_event
from telha_queue.scope import SCOPE_BYTES

Found = JobRecords  # the verb `list` hides the class inside the engine


class RetainedJobs(DependentJobs):
    """The verbs on jobs that have ended; `engine.Engine` says what each means."""

    _config: QueueConfig

    def archive_many(
        self, scope: bytes | None, jobs: Sequence[bytes | JobRecord], detail: str | None, now_us: int
    ) -> Outcomes:
        """Move jobs into the archive."""
        with self._locked():
            self._last_seen_us = max(self._last_seen_us, now_us)
            found = [self._finished(scope, job, "archive") for job in jobs]
            for job in _records(found):
                if detail is not None and not self._rows.is_archived(job.key):
                    self._rows.move(job.key, log_event(self._rows[job.key], now_us, "archived", detail))
                self._archive(job.key)
            return [self._record(job.key) if isinstance(job, JobRecord) else job for job in found]

    def purge_many(self, scope: bytes | None, jobs: Sequence[bytes | JobRecord]) -> Outcomes:
        """Remove jobs."""
        with self._locked():
            found = [self._finished(scope, job, "purge") for job in jobs]
            for key in {job.key for job in _records(found)}:
                self._purge(key)
            return found

    def archived_estimate(self) -> int:
        """The number of them."""
        with self._locked():
            return sum(self._rows.archive.count(None, state) for state in FINISHED)

    # Called with the lock held.

    def _retain(self, now_us: int) -> tuple[int, int]:
        """Archive and purge what is old enough; how many. All of them: memory has no pass to keep short."""
        archived = purged = 0
        archive_us, purge_us = (
            round(secs * 1_000_000) for secs in (self._config.archive_after_secs, self._config.purge_after_secs)
        )
        for key in tuple(self._rows.finished()):
            fields = self._rows[key]
            age_us = now_us - _ended_us(fields)
            if purge_us and age_us >= purge_us and not self._is_awaited(fields):
                self._purge(key)
                purged += 1
            elif archive_us and age_us >= archive_us and not self._rows.is_archived(key):
                self._archive(key)
                archived += 1
        return archived, purged

    def _finished(self, scope: bytes | None, named: bytes | JobRecord, verb: str) -> JobRecord | JobError:
        job_id = named if isinstance(named, bytes) else named.job_id.bytes
        try:
            job = self._record(self._find(scope, job_id))
        except JobNotFound as unknown:
            return unknown
        if isinstance(named, JobRecord) and not self._is_as_seen(named):
            return JobNotFound(named.job_id)
        if job.state not in FINISHED:
            return InvalidTransition(job.job_id, verb=verb, state=job.state)
        if verb == "purge" and self._is_awaited(self._rows[job.key]):
            return JobAwaited(job.job_id)
        return job

    def _is_as_seen(self, job: JobRecord) -> bool:
        """Whether a job has not moved since. One that has ended has the very same trail."""
        key = self._rows.find(job.job_id.bytes)
        return key == job.key and (job.state not in FINISHED or self._record(key).events == job.events)

    def _archive(self, key: bytes) -> None:
        if not self._rows.is_archived(key):
            fields, scope = self._rows[key], self.scope_of(key[:SCOPE_BYTES])
            self._feed.note(scope, fields, self._last_seen_us, "archived", fields.kind)
        self._rows.shelve(key)

    def _purge(self, key: bytes) -> None:
        fields = self._rows[key]
        self._feed.note(self.scope_of(key[:SCOPE_BYTES]), fields, self._last_seen_us, "removed", "")
        self._rows.remove(key)
        self._unlink(fields)
        self._payloads.pop(fields.job_id, None)
        self._results.pop(fields.job_id, None)
        for names, name in ((self._by_idempotency, fields.idempotency_key), (self._by_unique, fields.unique_key)):
            if name is not None and names.get((key[:SCOPE_BYTES], name)) == fields.job_id:
                del names[key[:SCOPE_BYTES], name]


def _ended_us(fields: RecordFields) -> int:
    """When a job came to its end, whoever has archived it since."""
    return next(event.at for event in reversed(fields.events) if event.transition != "archived")


def _records(outcomes: Outcomes) -> Found:
    return [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]
