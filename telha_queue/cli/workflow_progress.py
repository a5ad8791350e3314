"""The `source.progress` of an exported workflow: its rows, its deferred jobs and the children that it waits for.

The line is self-contained, because a filter may omit the lines of those jobs. A copy is parked until the rest is
written; see import_outcomes.py. Those writes can be repeated.
"""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from math import inf
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.cli import import_outcomes
from telha_queue.cli.import_outcomes import Outcome
from telha_queue.cli.job_lines import format_line, import_key, source_of
from telha_queue.config import CONTROL_KINDS, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import CorruptRecord, InvalidArgument, JobNotFound
from telha_queue.facade import arguments as check
from telha_queue.facade.batching import batches
from telha_queue.job import FINISHED_STATES, MAX_DEPENDENCIES, JobRecord, JobSpec, JobState, explained_error
from telha_queue.membership import DEADLINE_PASSED, IMPORTED_HEADER, RACE_LOST, moved_to, workflow_id_of
from telha_queue.model.workflow_rows import PORTABLE_TYPES, RowKeys, Rows, step_fields
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.codecs.job_fields import job_of
from telha_queue.workflows.children import own_children_at
from telha_queue.workflows.control import barrier
from telha_queue.workflows.steps import IMPORT_EVENT, Step, decode_step, encode_step, last_retry


def read(queue: Queue, workflow: JobRecord) -> dict[str, Any] | None:
    """Return the progress of a workflow that may run again. Raises InvalidArgument if it cannot be restored."""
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
            is_retried = workflow.state is JobState.DEAD or last_retry(workflow) > step.retry_event
            retry_event = 0 if is_retried else IMPORT_EVENT
            rows[key] = encode_step(step._replace(retry_event=retry_event, lease=0, output=0))
        elif key.startswith(keys.deferred):
            job = queue.get_by_idempotency_key(workflow.scope, row.decode(errors="replace"))
            if job is not None and job.state not in FINISHED_STATES:
                jobs.append((job, None))
    jobs += [(job, None) for job in _completed_dependencies(queue, workflow, [job for job, _ in jobs])]
    jobs.sort(key=lambda pair: pair[0].job_id)  # dependencies first
    known = {workflow.job_id, *(job.job_id for job, _ in jobs)}
    return {
        "rows": {key.removeprefix(keys.prefix).hex(): b64encode(row).decode() for key, row in rows.items()},
        "jobs": [_describe(queue, job, error, known) for job, error in jobs],
    }


def _completed_dependencies(queue: Queue, workflow: JobRecord, jobs: list[JobRecord]) -> Iterator[JobRecord]:
    """Yield the other jobs whose results these may read."""
    unfinished = [job for job in jobs if job.state is not JobState.COMPLETED]
    needed = {each for job in unfinished for each in job.depends_on if each not in job.waits_for}
    for job_id in needed - {workflow.job_id, *(job.job_id for job in jobs)}:
        with suppress(JobNotFound):
            job = queue.get(workflow.scope, job_id)
            if job.state is JobState.COMPLETED and job.kind not in CONTROL_KINDS:
                yield job


def _collect(
    queue: Queue, workflow: JobRecord, step: Step, rows: dict[bytes, bytes]
) -> list[tuple[JobRecord, str | None]]:
    """Add the results of an open step to `rows`. Return its other children, with the error of any that must not run."""
    keys = Rows(queue, workflow.scope, workflow.job_id)
    jobs = own_children_at(queue, workflow.scope, workflow.job_id, step, range(step.enqueued))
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
            # A retry of the workflow accepts a late result.
            others.append((child, None if child.state is JobState.COMPLETED else DEADLINE_PASSED))
        elif child.state is JobState.COMPLETED:
            rows[key] = child.result or b""
        else:
            others.append((child, (explained_error(child) or "") if child.state is JobState.DEAD else None))
    return others


def _describe(queue: Queue, job: JobRecord, error: str | None, known: set[UUID]) -> dict[str, Any]:
    waits_for = job.waits_for if error is None else ()
    if any(each not in known and queue.get(job.scope, each).kind != WAKE_KIND for each in waits_for):
        raise InvalidArgument(f"its job {job.job_id} waits for a job outside the workflow")
    may_resume = job.state is not JobState.COMPLETED and (job.lease_generation or IMPORTED_HEADER in job.headers)
    progress = read(queue, job) if may_resume else None
    exported = [each for each in waits_for if each in known]
    line = format_line(job, queue.now_us(), job.depends_on, exported, keeps_delay=progress is None, progress=progress)
    return {"line": json.loads(line), "error": error}


class Carried(NamedTuple):
    """A workflow, or one of the jobs in its line. The ids are the original ones."""

    job_id: UUID
    spec: JobSpec
    rows: dict[bytes, bytes]
    jobs: list[Carried]
    outcome: Outcome | None = None
    depends_on: tuple[UUID, ...] = ()
    waits_for: frozenset[UUID] = frozenset()

    def first_spec(self, now_us: int) -> JobSpec:
        """Return the job to enqueue. Its key lets a repeated import find it."""
        spec = self.spec._replace(idempotency_key=self.spec.idempotency_key or import_key(self.job_id))
        if self.rows:
            spec = spec._replace(headers={**(spec.headers or {}), IMPORTED_HEADER: str(self.job_id)})
        return import_outcomes.parked(spec, self.outcome, now_us) if self.rows or self.outcome else spec


def parse(job_id: UUID, spec: JobSpec, progress: Any) -> Carried:
    """Parse what `read` returned. Raises InvalidArgument."""
    if progress is None:
        return Carried(job_id, spec, {}, [])
    try:
        rows = {bytes.fromhex(key): b64decode(row, validate=True) for key, row in progress["rows"].items()}
        _check_rows(rows)
        jobs = [_parse_job(each["line"], each["error"]) for each in progress["jobs"]]
    except (ValueError, TypeError, KeyError, AttributeError, CorruptRecord) as error:
        raise InvalidArgument(f"source.progress is damaged ({error}); remove it to start the workflow again") from None
    return Carried(job_id, spec, rows, jobs)


def _parse_job(line: Any, error: Any) -> Carried:
    """A job with an error must not run. Unless it was dead already, its workflow would have cancelled it."""
    if not isinstance(error, str | None):
        raise TypeError("the error of a job must be a string or null")
    spec = job_of(line, {})[1]
    if (source := source_of(line["source"], spec)) is None:
        raise ValueError("a job has no id")
    outcome = source.outcome
    if error is not None:
        reason = None if outcome is None or error in (DEADLINE_PASSED, RACE_LOST) else outcome.dead_reason
        outcome = import_outcomes.death_of(spec, reason or "cancelled", check.error_text(error))
    if outcome is not None:
        spec = spec._replace(expires_at=None)
    job = parse(source.job_id, spec, source.progress)
    return job._replace(outcome=outcome, depends_on=tuple(source.depends_on), waits_for=source.waits_for)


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


def check_restorable(queue: Queue | None, scope: Scope, original: Carried) -> None:
    """Raise the error with which `restore` would leave a copy parked. A dry run has no queue."""
    if job_id := next(_with_full_headers(original), None):
        raise InvalidArgument(
            f"job {job_id} has no room for the header {IMPORTED_HEADER}, which a workflow needs to resume; remove one "
            "of its headers, or remove source.progress to start it again"
        )
    if queue is None:
        return
    with suppress(JobNotFound):  # no job has the nil id, so nothing changes
        queue.reschedule(scope, UUID(int=0), delay_secs=0)
    with queue.transaction() as tx:
        tx.delete(STEPS_FAMILY, Rows(queue, scope, UUID(int=0)).open_step)
    if _has_outcomes(original):
        import_outcomes.check_support(queue, scope)


def _has_outcomes(original: Carried) -> bool:
    return original.outcome is not None or any(map(_has_outcomes, original.jobs))


def _with_full_headers(original: Carried) -> Iterator[UUID]:
    """Yield the jobs that need the import header and have no room. Raises InvalidArgument for invalid headers."""
    has_room = check.has_room_for_header(original.spec.headers or {}, IMPORTED_HEADER, str(original.job_id))
    if original.rows and not has_room:
        yield original.job_id
    for job in original.jobs:
        yield from _with_full_headers(job)


def restore(queue: Queue, copy: JobRecord, original: Carried) -> list[UUID]:
    """Give a parked copy its rows and jobs, and let it run or finish it. Does nothing to any other job.

    Returns the ids of the jobs that it has created from those in the line.
    """
    if not import_outcomes.is_parked(copy):
        return []
    created = []
    new_ids = {original.job_id: copy.job_id}
    completed = {job.job_id for job in original.jobs if job.outcome and job.outcome.dead_reason is None}
    for job in original.jobs:
        depends_on = [new_ids.get(each, each) for each in job.depends_on if each in job.waits_for or each in completed]
        if copy.job_id in depends_on and len(depends_on) < MAX_DEPENDENCIES:
            depends_on.append(queue.enqueue(copy.scope, **barrier(copy)._asdict()).job_id)
        if job.spec.expires_at is not None and job.spec.expires_at <= queue.now_us():
            expired = import_outcomes.death_of(job.spec, "expired", None)._replace(not_before=None)
            job = job._replace(spec=job.spec._replace(expires_at=None), outcome=expired)
        spec = job.first_spec(queue.now_us())._replace(depends_on=depends_on or None)
        if workflow_id_of(spec) == original.job_id:
            spec = moved_to(spec, copy.job_id)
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
    if original.outcome is None:
        queue.reschedule(copy.scope, copy.job_id, not_before=original.spec.not_before or queue.now_us())
    else:
        import_outcomes.record(queue, copy.scope, [(copy.job_id, original.outcome)])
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
