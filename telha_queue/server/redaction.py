"""What a caller without the read permission learns from replies and errors. `Session` applies these rules.

Such a caller sees the jobs that it has just created or that it has leased. Of any other job, it learns only the id,
scope, state, priority and times.
"""

from __future__ import annotations

from typing import Any, Never

from telha_queue._internal._codec import encode_record
from telha_queue.errors import LeaseConflict, PermissionDenied
from telha_queue.job import JobEvent, JobRecord, JobSpec, JobState, Unique
from telha_queue.model.record import RecordFields
from telha_queue.scope import Scope

HIDDEN = "(hidden)"
"""Replaces the kind and the worker id. Every release rejects a record that lacks them."""


def redacted(outcome: Any, request: JobSpec | None = None) -> Any:
    """Redact an existing job. A new job or an error is returned unchanged.

    `request` is the job that the caller tried to enqueue. Values that it shares with the existing job are kept, so a
    repeated enqueue returns the kind, keys and payload that the first one did.
    """
    if type(outcome) is not JobRecord or outcome.is_new:
        return outcome
    job, request = outcome, request or JobSpec("")
    is_repeat = job.idempotency_key is not None and job.idempotency_key == request.idempotency_key
    # The idempotency key has already told the caller that the payloads are equal, unless the job was coalesced since.
    payload = bytes(request.payload) if is_repeat and _has_first_payload(job) else None
    has_unique_key = isinstance(request.unique, Unique) and job.unique_key == request.unique.key
    events = [JobEvent(job.created_at, "enqueued")]
    if job.ended_at is not None:
        events.append(JobEvent(job.ended_at, str(job.state)))
    fields = RecordFields(
        job.job_id.bytes,
        job.kind if job.kind == request.kind else HIDDEN,
        payload,
        job.priority,
        job.created_at,
        job.state,
        worker_id=HIDDEN if job.state is JobState.LEASED else None,
        lease_deadline=job.lease_deadline,
        not_before=job.not_before,
        idempotency_key=job.idempotency_key if is_repeat else None,
        events=tuple(events),
        payload_bytes=len(payload or b""),
        result_bytes=None if job.result_bytes is None else 0,  # reading it must fail instead of returning None
        unique_key=job.unique_key if has_unique_key else None,
        unique_until=job.unique_until if has_unique_key else None,
    )
    return JobRecord(job.key, encode_record(fields), _DeniedSource(job.scope), job.is_archived)


def without_holder(outcome: Any) -> Any:
    """Remove the lease holder from a LeaseConflict. Any other outcome is returned unchanged."""
    if type(outcome) is not LeaseConflict or outcome.holder is None:
        return outcome
    return LeaseConflict(outcome.job_id, held=outcome.held, presented=outcome.presented, state=outcome.state)


def _has_first_payload(job: JobRecord) -> bool:
    return not job.events_dropped and all(event.transition != "coalesced" for event in job.events)


class _DeniedSource:
    """The record source of a redacted job. A remote client gets the same error when it fetches these values."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope

    def load_payload(self, job_id: bytes) -> Never:
        raise PermissionDenied("reading this job requires the permission read:work_item")

    load_result = load_payload

    def scope_of(self, scope: bytes) -> Scope:
        return self._scope
