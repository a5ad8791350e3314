"""Conversion between jobs and messages: field by field for any client, or as stored rows for the Python client."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any
from uuid import UUID

from telha_queue._internal._wire import pack_jobs, unpack_jobs
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.errors import InvalidArgument, JobError
from telha_queue.job import (
    BATCH_REFERENCE_PREFIX,
    CONFLICTS,
    POLICY_NAMES,
    UNTIL_NAMES,
    JobRecord,
    JobSpec,
    Unique,
    unpack_ids,
)
from telha_queue.wire import messages
from telha_queue.wire.status_codes import error_of, problem_of
from telha_queue.wire.values import job_id_of, scope_message, secs_of

if TYPE_CHECKING:
    from telha_queue._internal._codec import RecordSource
    from telha_queue._internal._facade import NewJob

_CONVERTED_FIELDS = {
    "job_id",
    "scope",
    "lease",
    "headers",
    "events",
    "payload",
    "result",
    "row",
    "depends_on",
    "waits_for",
}
_COPIED_FIELDS = [field.name for field in messages.Job.DESCRIPTOR.fields if field.name not in _CONVERTED_FIELDS]
"""Fields copied unchanged from a record to a message."""
_CONFLICT_NAMES = {index: name for name, index in CONFLICTS.items()}


def job_message(record: JobRecord, as_row: bool, with_blobs: bool = False) -> Any:
    """Encode a job. `with_blobs` adds the payload and, unless `as_row` is set, the result."""
    if as_row:
        job = messages.Job(key=record.key, row=record.value, is_new=record.is_new, is_archived=record.is_archived)
        if with_blobs and record.payload_bytes > MAX_INLINE_BYTES:
            job.payload = record.payload
        return job
    fields = {name: value for name in _COPIED_FIELDS if (value := getattr(record, name)) is not None}
    job = messages.Job(job_id=record.job_id.bytes, scope=scope_message(record.scope), **fields)
    for name, value in record.headers.items():
        job.headers.add(name=name, value=value)
    job.depends_on.extend(dependency.bytes for dependency in record.depends_on)
    job.waits_for.extend(dependency.bytes for dependency in record.waits_for)
    for event in record.events:
        job.events.add(**{name: value for name, value in event._asdict().items() if value is not None})
    if record.worker_id is not None:
        job.lease.scope_key = record.scope.key
        job.lease.job_id = job.job_id
        job.lease.worker_id = record.worker_id
        job.lease.lease_generation = record.lease_generation
    if with_blobs:
        job.payload = record.payload
        if record.result is not None:
            job.result = record.result
    return job


def records_of(reply: Any, source: RecordSource) -> list[JobRecord]:
    """Decode a `JobList` of stored rows."""
    if reply.packed:
        return unpack_jobs(reply.packed, source, True)
    return [record_of(job, source) for job in reply.jobs]


def record_of(job: Any, source: RecordSource) -> JobRecord:
    """Decode a `Job` that holds a stored row."""
    job_source = _PreloadedSource(source, job.payload) if job.payload else source
    return JobRecord(job.key, job.row, job_source, job.is_archived, job.is_new)


class _PreloadedSource:
    """A record source for a job whose large payload arrived with it. Other lookups go to `source`."""

    def __init__(self, source: RecordSource, payload: bytes) -> None:
        self._payload = payload
        self.load_result = source.load_result
        self.scope_of = source.scope_of

    def load_payload(self, job_id: bytes) -> bytes:
        """Return the payload without a round trip."""
        return self._payload


def outcomes_message(outcomes: list[JobRecord | JobError], as_rows: bool) -> Any:
    """Encode the per-job results of a batch operation."""
    reply = messages.Outcomes()
    packed = pack_jobs(outcomes) if as_rows else None
    if packed is not None:
        reply.packed = packed
        return reply
    for outcome in outcomes:
        if isinstance(outcome, JobError):
            reply.outcomes.add(problem=problem_of(outcome))
        else:
            reply.outcomes.add(job=job_message(outcome, as_rows))
    return reply


def outcomes_of(reply: Any, source: RecordSource) -> list[JobRecord | JobError]:
    """Decode the per-job results of a batch operation."""
    if reply.packed:
        return [*unpack_jobs(reply.packed, source, True)]
    return [
        record_of(outcome.job, source) if outcome.HasField("job") else error_of(outcome.problem)
        for outcome in reply.outcomes
    ]


def specs_of(jobs: Iterable[Any]) -> list[JobSpec]:
    """Decode the new jobs of one request. A job may depend on earlier ones in the list."""
    specs: list[JobSpec] = []
    for job in jobs:
        specs.append(spec_of(job, specs))
    return specs


def spec_of(job: Any, earlier: Sequence[JobSpec] = ()) -> JobSpec:
    """Decode a `NewJob` message."""
    fields: dict[str, Any] = {}
    for field, value in job.ListFields():
        if field.name in ("delay_us", "expires_us"):
            fields[field.name.replace("_us", "_secs")] = secs_of(value)
        else:
            fields[field.name] = value
    if "headers" in fields:
        fields["headers"] = {header.name: header.value for header in fields["headers"]}
    if "depends_on" in fields:
        fields["depends_on"] = [_dependency_of(dependency, earlier) for dependency in fields["depends_on"]]
    if "unique" in fields:
        fields["unique"] = unique_of(fields["unique"])
    return JobSpec(fields.pop("kind", ""), **fields)


def new_job_message(job: NewJob) -> Any:
    """Encode a validated new job. The server counts its durations from its own time."""
    not_before, delay_us, expires_us, unique_us = job.timing or (job.not_before, None, None, None)
    message = messages.NewJob(
        kind=job.kind,
        payload=job.payload,
        priority=job.priority,
        not_before=not_before,
        delay_us=delay_us,
        idempotency_key=job.idempotency_key,
        max_attempts=job.max_attempts,
        expires_at=job.expires_at if expires_us is None else None,
        expires_us=expires_us,
        group=job.group,
        cost=None if job.cost == 1 else job.cost,
    )
    headers = job.headers or ()
    for name, value in zip(headers[::2], headers[1::2], strict=True):
        message.headers.add(name=name, value=value)
    if job.depends_on is not None:
        message.depends_on.extend(unpack_ids(job.depends_on))
        message.dependency_policy = POLICY_NAMES[job.dependency_policy]
    if job.unique is not None:
        key, until, on_conflict = job.unique
        message.unique.key = key
        message.unique.on_conflict = _CONFLICT_NAMES[on_conflict]
        if job.max_wait_us:
            message.unique.max_wait_us = job.max_wait_us
        if unique_us is None:
            message.unique.until = UNTIL_NAMES[until]
        else:
            message.unique.until_us = unique_us
    return message


def _dependency_of(reference: bytes, earlier: Sequence[JobSpec]) -> UUID | JobSpec:
    if not reference.startswith(BATCH_REFERENCE_PREFIX):
        return job_id_of(reference)
    index = int.from_bytes(reference[len(BATCH_REFERENCE_PREFIX) :], "big")
    if index >= len(earlier):
        raise InvalidArgument("depends_on must refer to an earlier job in the batch; any other could form a cycle")
    return earlier[index]


def unique_of(message: Any) -> Unique:
    """Decode a `Unique` message."""
    until = secs_of(message.until_us) if message.HasField("until_us") else message.until or "done"
    max_wait_secs = secs_of(message.max_wait_us) if message.HasField("max_wait_us") else None
    return Unique(message.key, until, message.on_conflict or "return", max_wait_secs)


def jobs_message(records: list[JobRecord], as_rows: bool, with_blobs: bool = False) -> Any:
    """Encode a list of jobs, preserving their order."""
    packed = pack_jobs(records, with_blobs) if as_rows else None
    if packed is not None:
        return messages.JobList(packed=packed)
    return messages.JobList(jobs=[job_message(record, as_rows, with_blobs) for record in records])
