"""Archiving and purging finished jobs, on request or by age. docs/reference/storage.md states what retention keeps."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache
from typing import NamedTuple
from uuid import UUID

from telha_queue.config import CONTROL_KINDS, GUARD_KIND, QueueConfig
from telha_queue.engines.interface import Outcomes
from telha_queue.engines.rules import dependencies, keys, owned_rows, updates
from telha_queue.engines.rules.store import JobKey, KeyType, Store, StoredJob, get
from telha_queue.errors import CorruptRecord, InvalidTransition, JobAwaited, JobError, JobNotFound
from telha_queue.job import FINISHED_STATES, JobRecord, JobState
from telha_queue.model.key_ownership import owns_unique_key
from telha_queue.model.postponed_rows import PostponedKey
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import log_event
from telha_queue.model.workflow_rows import Place, is_uncollected, place_of
from telha_queue.scope import Scope
from telha_queue.ticks import TICK_HEADER, is_tick_key

Reason = int | bytes | Place
"""Why a job is kept: the time at which to check it again, the id of a dependent, or its place in a workflow."""

_POSTPONED_PREFIX = b"\x0ftelha.postponed"
"""The stored form of `postponed_rows.JOBS_FAMILY`."""
_GUARD_RECHECK_US = 60_000_000


class Hold(NamedTuple):
    """A job that retention keeps although it is old enough to purge."""

    job: StoredJob
    reason: Reason | None
    """None for a completed job that must wait for `purge_after_secs`; see `may_purge_sooner`."""


class Cutoffs(NamedTuple):
    """The latest finish times of the jobs that each setting covers. A negative time matches no job."""

    archive_us: int
    purge_us: int
    purge_completed_us: int


def archive_many(
    store: Store, scope: bytes | None, references: Sequence[bytes | JobRecord], detail: str | None, now_us: int
) -> Outcomes:
    """See `Engine.archive_many`."""
    outcomes = [_find_finished(store, scope, reference, "archive") for reference in references]
    for job in _distinct_jobs(store, outcomes):
        if not job.is_archived:
            fields = job.fields if detail is None else log_event(job.fields, now_us, "archived", detail)
            _archive(store, job._replace(fields=fields))
    return [store.record(get(store, None, job.job_id.bytes)) if isinstance(job, JobRecord) else job for job in outcomes]


def purge_many(store: Store, scope: bytes | None, references: Sequence[bytes | JobRecord]) -> Outcomes:
    """See `Engine.purge_many`."""
    outcomes = [_find_finished(store, scope, reference, "purge") for reference in references]
    for job in _distinct_jobs(store, outcomes):
        _purge(store, job)
    return outcomes


def cutoffs_at(config: QueueConfig, now_us: int) -> Cutoffs:
    """Convert the ages in `config` to finish times."""
    ages_secs = config.archive_after_secs, config.purge_after_secs, config.purge_completed_after_secs
    ages_us = (round(secs * 1_000_000) for secs in ages_secs)
    return Cutoffs(*(now_us - age_us if age_us else -1 for age_us in ages_us))


def may_purge_sooner(job: RecordFields | JobRecord) -> bool:
    """Whether `purge_completed_after_secs` applies to a job. ext/ops/archive.hpp has the same rule.

    A tick's key keeps it from running twice, and a restore needs delivered signals. The workers that rely on such jobs
    consult only `purge_after_secs`.
    """
    header_names = job.headers[::2] if isinstance(job.headers, tuple) else job.headers or ()
    return job.state == JobState.COMPLETED and job.kind not in CONTROL_KINDS and TICK_HEADER not in header_names


def apply(
    store: Store,
    config: QueueConfig,
    job_ids: Iterable[bytes],
    now_us: int,
    *,
    read_row: Callable[[bytes], bytes | None] | None = None,
    on_kept: Callable[[Hold], object] = lambda hold: None,
) -> tuple[int, int]:
    """Archive and purge those of the jobs that finished long enough ago, and return the two counts.

    `read_row` returns the workflow rows for `is_uncollected`, if the engine has a faster way than `Store.get_data`.
    """
    archived = purged = 0
    cutoffs = cutoffs_at(config, now_us)
    read_step_row = read_row or cache(lambda key: store.get_data(owned_rows.FAMILY_PREFIX + key))
    for job in map(store.find, job_ids):
        if job is None or job.fields.state not in FINISHED_STATES:
            continue
        finished_us = _finished_at_us(job.fields)
        is_old_completed = job.fields.state == JobState.COMPLETED and finished_us <= cutoffs.purge_completed_us
        is_due = finished_us <= cutoffs.purge_us or (is_old_completed and may_purge_sooner(job.fields))
        reason = _reason_to_keep(store, job, now_us, read_step_row) if is_due else None
        if reason is not None or (is_old_completed and not is_due):
            on_kept(Hold(job, reason))
        if is_due and reason is None:
            _purge(store, job)
            purged += 1
        elif finished_us <= cutoffs.archive_us and not job.is_archived:
            _archive(store, job)
            archived += 1
    return archived, purged


def _reason_to_keep(
    store: Store, job: StoredJob, now_us: int, read_row: Callable[[bytes], bytes | None]
) -> Reason | None:
    """Return why a job must outlast its purge age, or None. ext/ops/kept_jobs.pxd has the same rule."""
    if _holds_timed_key(store, job, now_us):
        return job.fields.unique_until
    # This ignores `has_dependents`, which a dependent does not set on a job that has finished before it.
    if dependent_id := store.keeping_dependent(job) or dependencies.awaited_by(store, job):
        return dependent_id
    if _has_postponed_guard(store, job):
        return now_us + _GUARD_RECHECK_US
    place = place_of(job.fields)
    return place if place is not None and is_uncollected(place, job.scope, read_row) else None


def _has_postponed_guard(store: Store, job: StoredJob) -> bool:
    """Only a crash needs the look-up, because a worker that stores a final failure removes the guard's rows."""
    if job.fields.state != JobState.DEAD or not job.fields.crashes:
        return False
    key = PostponedKey(Scope(job.scope), GUARD_KIND, UUID(bytes=job.fields.job_id))
    return store.has_data(_POSTPONED_PREFIX + key.job_prefix)


def _holds_timed_key(store: Store, job: StoredJob, now_us: int) -> bool:
    """A tick's own key has the longest period only so that it lasts as long as its job. It must not keep that job."""
    key, headers = job.fields.unique_key, job.fields.headers or ()
    if key is None or not owns_unique_key(job.fields, now_us):
        return False
    if is_tick_key(key, dict(zip(headers[::2], headers[1::2], strict=True))):
        return False
    return store.key_owner(JobKey(job.scope, KeyType.UNIQUE, key)) == job.fields.job_id  # unless it was replaced


def _find_finished(
    store: Store, scope: bytes | None, reference: bytes | JobRecord, operation: str
) -> JobRecord | JobError:
    """Return a job that may be archived or purged, or the error that prevents it."""
    try:
        if isinstance(reference, bytes):
            job = get(store, scope, reference)
        else:
            job = updates.get_unchanged(store, scope, reference)
    except (JobNotFound, CorruptRecord) as error:
        return error
    record = store.record(job)
    if record.state not in FINISHED_STATES:
        return InvalidTransition(record.job_id, verb=operation, state=record.state)
    if operation == "purge" and dependencies.awaited_by(store, job) is not None:
        return JobAwaited(record.job_id)
    return record


def _distinct_jobs(store: Store, outcomes: Outcomes) -> list[StoredJob]:
    job_ids = dict.fromkeys(record.job_id.bytes for record in updates.records(outcomes))
    return [get(store, None, job_id) for job_id in job_ids]


def _archive(store: Store, job: StoredJob) -> None:
    store.publish_retention(job, "archived", job.fields.kind)
    store.put(job._replace(is_archived=True))


def _purge(store: Store, job: StoredJob) -> None:
    store.publish_retention(job, "removed", "")
    keys.remove(store, job)
    store.remove(job)


def _finished_at_us(fields: RecordFields) -> int:
    return next(event.at for event in reversed(fields.events) if event.transition != "archived")
