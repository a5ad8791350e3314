"""Jobs as messages: field by field for every language, and as the row that is stored for those who read that."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any
from uuid import UUID

from telha_queue._wire import pack_jobs, unpack_jobs
from telha_queue.errors import InvalidArgument, JobError
from telha_queue.job import CONFLICTS, EARLIER, POLICIES, UNTIL, JobRecord, JobSpec, Unique, one_by_one
from telha_queue.wire import messages
from telha_queue.wire.problems import error_of, problem_of
from telha_queue.wire.values import job_id_of, scope_message, secs_of

if TYPE_CHECKING:
    from telha_queue._codec import RecordSource
    from telha_queue._facade import NewJob

MAX_INLINE_BYTES = 4096
"""Longer payloads stand beside their rows."""
_OWN_WAY = {"job_id", "scope", "lease", "headers", "events", "payload", "result", "row", "depends_on", "waits_for"}
_SAME = [field.name for field in messages.Job.DESCRIPTOR.fields if field.name not in _OWN_WAY]
"""Fields that have one name and one meaning in a record and in a message."""
_POLICY_NAMES = {number: name for name, number in POLICIES.items()}
_UNTIL_NAMES = {number: name for name, number in UNTIL.items()}
_CONFLICT_NAMES = {number: name for name, number in CONFLICTS.items()}


def job_message(record: JobRecord, as_row: bool, whole: bool = False) -> Any:
    """A job. `whole`: with the payload and the result, wherever they are stored."""
    if as_row:
        job = messages.Job(key=record.key, row=record.value, is_new=record.is_new, is_archived=record.is_archived)
        if whole and record.payload_bytes > MAX_INLINE_BYTES:
            job.payload = record.payload
        return job
    known = {name: value for name in _SAME if (value := getattr(record, name)) is not None}
    job = messages.Job(job_id=record.job_id.bytes, scope=scope_message(record.scope), **known)
    for name, value in record.headers.items():
        job.headers.add(name=name, value=value)
    job.depends_on.extend(one.bytes for one in record.depends_on)
    job.waits_for.extend(one.bytes for one in record.waits_for)
    for event in record.events:
        job.events.add(**{name: value for name, value in event._asdict().items() if value is not None})
    if record.worker_id is not None:
        job.lease.scope_key = record.scope.key
        job.lease.job_id = job.job_id
        job.lease.worker_id = record.worker_id
        job.lease.lease_generation = record.lease_generation
    if whole:
        job.payload = record.payload
        if record.result is not None:
            job.result = record.result
    return job


def records_of(reply: Any, source: RecordSource) -> list[JobRecord]:
    """The records of jobs that came as rows."""
    if reply.packed:
        return unpack_jobs(reply.packed, source, True)
    return [record_of(job, source) for job in reply.jobs]


def record_of(job: Any, source: RecordSource) -> JobRecord:
    """The record of a job that came as a row."""
    beside = WithPayload(source, job.payload) if job.payload else source
    return JobRecord(job.key, job.row, beside, job.is_archived, job.is_new)


class WithPayload:
    """Where a record finds a payload that stands in no row and came beside it; all else is where it always is."""

    def __init__(self, source: RecordSource, payload: bytes) -> None:
        self._payload = payload
        self.load_result = source.load_result
        self.scope_of = source.scope_of

    def load_payload(self, job_id: bytes) -> bytes:
        """The payload."""
        return self._payload


def add_outcomes(reply: Any, outcomes: list[JobRecord | JobError], as_rows: bool) -> Any:
    """What became of many."""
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
    """The same, as verbs on many jobs return them."""
    if reply.packed:
        return [*unpack_jobs(reply.packed, source, True)]
    return [
        record_of(outcome.job, source) if outcome.HasField("job") else error_of(outcome.problem)
        for outcome in reply.outcomes
    ]


def specs_of(jobs: Iterable[Any]) -> list[JobSpec]:
    """The jobs of one call; later ones may depend on earlier ones."""
    specs: list[JobSpec] = []
    for job in jobs:
        specs.append(spec_of(job, specs))
    return specs


def spec_of(job: Any, earlier: Sequence[JobSpec] = ()) -> JobSpec:
    """What is to be stored, as the verbs take it."""
    given: dict[str, Any] = {}
    for field, value in job.ListFields():
        if field.name in ("delay_us", "expires_us"):
            given[field.name.replace("_us", "_secs")] = secs_of(value)
        else:
            given[field.name] = value
    if "headers" in given:
        given["headers"] = {header.name: header.value for header in given["headers"]}
    if "depends_on" in given:
        given["depends_on"] = [_dependency_of(one, earlier) for one in given["depends_on"]]
    if "unique" in given:
        given["unique"] = _unique_of(given["unique"])
    return JobSpec(given.pop("kind", ""), **given)


def new_job_message(job: NewJob, now_us: int) -> Any:
    """What goes through the seam to be stored."""
    told = messages.NewJob(
        kind=job.kind,
        payload=job.payload,
        priority=job.priority,
        not_before=job.not_before,
        idempotency_key=job.idempotency_key,
        max_attempts=job.max_attempts,
        expires_at=job.expires_at,
    )
    headers = job.headers or ()
    for name, value in zip(headers[::2], headers[1::2], strict=True):
        told.headers.add(name=name, value=value)
    if job.depends_on is not None:
        told.depends_on.extend(one_by_one(job.depends_on))
        told.dependency_policy = _POLICY_NAMES[job.dependency_policy]
    if job.unique is not None:
        key, until, on_conflict = job.unique
        told.unique.key = key
        told.unique.on_conflict = _CONFLICT_NAMES[on_conflict]
        if until in _UNTIL_NAMES:
            told.unique.until = _UNTIL_NAMES[until]
        else:
            told.unique.until_us = until - now_us
    return told


def _dependency_of(told: bytes, earlier: Sequence[JobSpec]) -> UUID | JobSpec:
    if not told.startswith(EARLIER):
        return job_id_of(told)
    number = int.from_bytes(told[len(EARLIER) :], "big")
    if number >= len(earlier):
        raise InvalidArgument("depends_on names the job itself or a later one of the call: that would be a cycle")
    return earlier[number]


def _unique_of(told: Any) -> Unique:
    until = secs_of(told.until_us) if told.HasField("until_us") else told.until or "done"
    return Unique(told.key, until, told.on_conflict or "return")


def jobs_message(records: list[JobRecord], as_rows: bool, whole: bool = False) -> Any:
    """Jobs in order."""
    packed = pack_jobs(records, whole) if as_rows else None
    if packed is not None:
        return messages.JobList(packed=packed)
    return messages.JobList(jobs=[job_message(record, as_rows, whole) for record in records])
