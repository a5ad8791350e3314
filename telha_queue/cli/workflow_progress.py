"""The `source.progress` of an exported workflow: its rows, its deferred jobs and the children that it waits for.

The line is complete by itself, because a filter may omit the lines of those jobs. A copy has no id before it is
enqueued, so it is *parked* in the far future until the rest is written. Those writes can be repeated.
"""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from math import inf
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.cli.job_lines import format_line, import_key
from telha_queue.config import WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import CorruptRecord, InvalidArgument, JobNotFound, PermissionDenied
from telha_queue.facade import arguments as check
from telha_queue.facade.batching import batches
from telha_queue.job import FINISHED_STATES, MAX_DEPENDENCIES, JobRecord, JobSpec, JobState, explained_error
from telha_queue.membership import DEADLINE_PASSED, IMPORTED_HEADER, RACE_LOST, moved_to
from telha_queue.model.workflow_rows import PORTABLE_TYPES, RowKeys, Rows, step_fields
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.codecs.job_fields import job_of
from telha_queue.workflows.children import children_at
from telha_queue.workflows.control import barrier
from telha_queue.workflows.steps import IMPORT_EVENT, Step, decode_step, encode_step, last_retry

_PARKED_US = 5 * 365 * 86_400 * 1_000_000


def read(queue: Queue, workflow: JobRecord) -> dict[str, Any] | None:
    """Return the progress of an unfinished workflow, if any. Raises InvalidArgument if it cannot be restored."""
    keys = Rows(queue, workflow.scope, workflow.job_id)
    if not (rows := dict(keys.scan(keys.steps))):
        return None
    rows.update(row for row_type in PORTABLE_TYPES[1:] for row in keys.scan(keys.prefix + row_type))
    if IMPORTED_HEADER in workflow.headers and any(key.startswith(keys.receipts) for key in rows):
        rows[keys.earlier_ids + workflow.headers[IMPORTED_HEADER].encode()] = b""  # an import replaces the header
    jobs = _collect(queue, workflow, decode_step(rows[keys.open_step]), rows) if keys.open_step in rows else []
    for key, row in rows.items():
        if key.startswith(keys.steps) and key != keys.rewind:
            step = decode_step(row)
            retry_event = 0 if last_retry(workflow) > step.retry_event else IMPORT_EVENT
            rows[key] = encode_step(step._replace(retry_event=retry_event, lease=0, output=0))
        elif key.startswith(keys.deferred):
            job = queue.get_by_idempotency_key(workflow.scope, row.decode(errors="replace"))
            if job is not None and job.state not in FINISHED_STATES:
                jobs.append((job, None))
    jobs.sort(key=lambda pair: pair[0].job_id)  # dependencies first
    known = {workflow.job_id, *(job.job_id for job, _ in jobs)}
    return {
        "rows": {key.removeprefix(keys.prefix).hex(): b64encode(row).decode() for key, row in rows.items()},
        "jobs": [_describe(queue, job, error, known) for job, error in jobs],
    }


def _collect(
    queue: Queue, workflow: JobRecord, step: Step, rows: dict[bytes, bytes]
) -> list[tuple[JobRecord, str | None]]:
    """Add the results of an open step to `rows`. Return its other children, with the error of any that must not run."""
    keys = Rows(queue, workflow.scope, workflow.job_id)
    jobs = children_at(queue, workflow.scope, workflow.job_id, step, range(step.enqueued))
    children = {
        keys.result(step.number, position): child
        for position, child in enumerate(jobs)
        if rows.keys().isdisjoint([keys.result(step.number, position), keys.failure(step.number, position)])
        and child is not None
    }
    others: list[tuple[JobRecord, str | None]] = []
    for key, child in sorted(children.items(), key=lambda pair: pair[1].ended_at or inf):
        if step.type == "first" and any(each.startswith(keys.results(step.number)) for each in rows):
            others.append((child, RACE_LOST))
        elif step.until is not None and (child.ended_at or queue.now_us()) > step.until:
            others.append((child, DEADLINE_PASSED))
        elif child.state is JobState.COMPLETED:
            rows[key] = child.result or b""
        else:
            others.append((child, (explained_error(child) or "") if child.state is JobState.DEAD else None))
    return others


def _describe(queue: Queue, job: JobRecord, error: str | None, known: set[UUID]) -> dict[str, Any]:
    waits_for = job.waits_for if error is None else ()
    if any(each not in known and queue.get(job.scope, each).kind != WAKE_KIND for each in waits_for):
        raise InvalidArgument(f"its job {job.job_id} waits for a job outside the workflow")
    progress = read(queue, job) if job.lease_generation or IMPORTED_HEADER in job.headers else None
    line = format_line(job, queue.now_us(), filter(known.__contains__, waits_for), progress is None, progress=progress)
    return {"line": json.loads(line), "error": error}


class Carried(NamedTuple):
    """A workflow, or one of the jobs in its line. The ids are the original ones."""

    job_id: UUID
    spec: JobSpec
    rows: dict[bytes, bytes]
    jobs: list[Carried]
    waits_for: tuple[UUID, ...] = ()
    error: str | None = None
    """If set, the copy is cancelled with this text."""

    @property
    def starts_parked(self) -> bool:
        """Whether the copy must not run until it has been restored or cancelled."""
        return bool(self.rows) or self.error is not None

    def first_spec(self, now_us: int) -> JobSpec:
        """Return the job to enqueue. Its key lets a repeated import find it."""
        spec = self.spec
        if not self.starts_parked:
            return spec
        return spec._replace(
            headers={**(spec.headers or {}), IMPORTED_HEADER: str(self.job_id)},
            idempotency_key=spec.idempotency_key or import_key(self.job_id),
            not_before=_before_expiry(spec, now_us + _PARKED_US),
            delay_secs=None,
        )


def _before_expiry(job: JobSpec | JobRecord, time_us: int) -> int:
    return time_us if job.expires_at is None else min(time_us, job.expires_at - 1)


def parse(job_id: UUID, spec: JobSpec, progress: Any) -> Carried:
    """Parse what `read` returned. Raises InvalidArgument."""
    if progress is None:
        return Carried(job_id, spec, {}, [])
    try:
        rows = {bytes.fromhex(key): b64decode(row, validate=True) for key, row in progress["rows"].items()}
        _check_rows(rows)
        jobs = []
        for each in progress["jobs"]:
            if not isinstance(each["error"], str | None):
                raise TypeError("the error of a job must be a string or null")
            source = each["line"]["source"]
            job = parse(UUID(source["job_id"]), job_of(each["line"], {})[1], source.get("progress"))
            jobs.append(job._replace(waits_for=tuple(map(UUID, source.get("waits_for", ()))), error=each["error"]))
    except (ValueError, TypeError, KeyError, AttributeError, CorruptRecord) as error:
        raise InvalidArgument(f"source.progress is damaged ({error}); remove it to start the workflow again") from None
    return Carried(job_id, spec, rows, jobs)


def _check_rows(rows: dict[bytes, bytes]) -> None:
    """Reject rows that would kill the copy, whose key would then keep out a corrected line."""
    keys = RowKeys(b"", UUID(int=0))  # the copy does not exist yet
    if not any((keys.prefix + suffix).startswith(keys.steps) for suffix in rows):
        raise ValueError("it has no steps")
    for suffix, row in rows.items():
        if not suffix.startswith(PORTABLE_TYPES):
            raise ValueError("a row has an unknown type")
        if (key := keys.prefix + suffix).startswith(keys.steps) and key > keys.rewind:
            decode_step(row)


def obstacle(queue: Queue | None, scope: Scope, original: Carried) -> str | None:
    """Return why a workflow cannot be imported with its progress, or None. A dry run has no queue."""
    if job_id := next(_with_full_headers(original), None):
        return f"job {job_id} has no room for the header {IMPORTED_HEADER}"
    try:
        if queue is not None:
            _check_rights(queue, scope)
    except PermissionDenied as error:
        return str(error)
    return None


def _with_full_headers(original: Carried) -> Iterator[UUID]:
    """Yield the jobs that need the import header and have no room. Raises InvalidArgument for invalid headers."""
    has_room = check.has_room_for_header(original.spec.headers or {}, IMPORTED_HEADER, str(original.job_id))
    if original.starts_parked and not has_room:
        yield original.job_id
    for job in original.jobs:
        yield from _with_full_headers(job)


def _check_rights(queue: Queue, scope: Scope) -> None:
    """Raise PermissionDenied if `restore` would leave a copy parked. No job has the nil id, so nothing changes."""
    with suppress(JobNotFound):
        queue.reschedule(scope, UUID(int=0), delay_secs=0)
    with queue.transaction() as tx:
        tx.delete(STEPS_FAMILY, Rows(queue, scope, UUID(int=0)).open_step)


def restore(queue: Queue, copy: JobRecord, original: Carried) -> list[UUID]:
    """Give a parked copy its rows and jobs, and let it run. Does nothing to any other job.

    Returns the ids of the jobs that it has created from those in the line.
    """
    is_parked = (copy.not_before or 0) >= _before_expiry(copy, copy.created_at + _PARKED_US // 2)
    if copy.state is not JobState.PENDING or copy.lease_generation or not is_parked:
        return []
    created = []
    new_ids = {original.job_id: copy.job_id}
    for job in original.jobs:
        depends_on = [new_ids.get(each, each) for each in job.waits_for]
        if copy.job_id in depends_on and len(depends_on) < MAX_DEPENDENCIES:
            depends_on.append(queue.enqueue(copy.scope, **barrier(copy)._asdict()).job_id)
        if job.spec.expires_at is not None and job.spec.expires_at <= queue.now_us():
            job = job._replace(spec=job.spec._replace(expires_at=None), error=job.error or "expired")
        spec = moved_to(job.first_spec(queue.now_us()), copy.job_id)._replace(depends_on=depends_on or None)
        record = queue.enqueue(copy.scope, **spec._asdict())
        new_ids[job.job_id] = record.job_id
        if record.is_new:
            created.append(record.job_id)
        created += restore(queue, record, job)
    keys = RowKeys(copy.scope.key, copy.job_id)
    for batch in batches(original.rows.items(), lambda pair: len(pair[1])):
        with queue.transaction() as tx:
            for suffix, row in batch:
                key = keys.prefix + suffix
                tx.put(STEPS_FAMILY, key, _with_ids(keys, key, row, new_ids))
    if original.error is None:
        queue.reschedule(copy.scope, copy.job_id, not_before=original.spec.not_before or queue.now_us())
    else:
        queue.cancel(copy.scope, copy.job_id, reason=original.error)
    return created


def nested_copies(queue: Queue, copy: JobRecord, original: Carried) -> Iterator[tuple[UUID, UUID]]:
    """Yield the old and new id of each workflow within a line that this or an earlier import has restored."""
    for job in original.jobs:
        key = moved_to(job.spec, copy.job_id).idempotency_key
        if job.rows and key and (nested := queue.get_by_idempotency_key(copy.scope, key)) is not None:
            yield job.job_id, nested.job_id
            yield from nested_copies(queue, nested, job)


def _with_ids(keys: RowKeys, key: bytes, row: bytes, new_ids: dict[UUID, UUID]) -> bytes:
    """Replace the ids in the rows that name deferred jobs. The application's values stay as they are."""
    if key.startswith(keys.deferred) or (key.startswith(keys.steps) and step_fields(row).get("type") == "defer"):
        for old, new in new_ids.items():
            row = row.replace(str(old).encode(), str(new).encode())
    return row
