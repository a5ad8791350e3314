"""The rows that tell operators what the stored steps cannot: which steps are running, and which one to retry from.

No replay reads them, and they describe one lease. A failure to write them therefore never fails the job.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from operator import attrgetter
from typing import Any, NamedTuple

from telha_queue.errors import JobError
from telha_queue.job import JobRecord, JobState
from telha_queue.model.workflow_rows import MAX_NAME_BYTES, Rows, is_count, step_fields
from telha_queue.tasks.job import Job
from telha_queue.workflows.steps import Step

MIN_RUNNING_SECS = 2
"""A shorter step causes no write."""
LISTED_STEPS = 10


class RunningStep(NamedTuple):
    """A step whose function has not returned."""

    name: str
    started_at: int
    """Microseconds since the Unix epoch, on the queue's clock."""


class Activity(NamedTuple):
    """What the worker of a workflow's current or last lease has recorded."""

    running: tuple[RunningStep, ...] = ()
    """The oldest of the steps that have run for `MIN_RUNNING_SECS`, or had when the job was cancelled."""
    running_count: int = 0
    """How many steps have run for that long."""
    retry_step: int | None = None
    """For a dead job that a plain retry would end in the same way, the step to retry from."""


def running_row(job: Job, steps: Iterable[Step]) -> bytes | None:
    """Return the value for `RowKeys.running_steps`, or None if all of these steps are recent. Does not block."""
    started_by = job.queue.now_us() - MIN_RUNNING_SECS * 1_000_000
    long_steps = sorted((step for step in steps if step.started_at <= started_by), key=attrgetter("started_at", "name"))
    if not long_steps:
        return None
    listed = [(step.name, step.started_at) for step in long_steps[:LISTED_STEPS]]
    return _encode(job, steps=listed, count=len(long_steps))


def record_retry_step(job: Job, rows: Rows, number: int) -> None:
    """Store the step to retry from, in case this attempt is the job's last."""
    with suppress(JobError):
        job._write_rows([(rows.retry_step, _encode(job, step=number))])


def _encode(job: Job, **fields: object) -> bytes:
    return json.dumps({"lease": job.record.lease_generation, **fields}, separators=(",", ":")).encode()


def read_activity(rows: Rows, job: JobRecord) -> Activity:
    """Read at most one row. Any program can write it, so a malformed one counts as missing."""
    if job.state is JobState.LEASED or job.dead_reason == "cancelled":
        fields = _read(rows, rows.running_steps, job)
        listed, count = fields.get("steps"), fields.get("count")
        if isinstance(listed, list) and all(map(_is_running_step, listed)) and is_count(count):
            steps = tuple(RunningStep(*each) for each in listed[:LISTED_STEPS])
            return Activity(steps, max(fields["count"], len(steps)))
    elif job.state is JobState.DEAD and is_count(number := _read(rows, rows.retry_step, job).get("step")):
        return Activity(retry_step=number)
    return Activity()


def _read(rows: Rows, key: bytes, job: JobRecord) -> dict[str, Any]:
    fields = step_fields(rows.get(key))
    return fields if fields.get("lease") == job.lease_generation else {}


def _is_running_step(stored: object) -> bool:
    match stored:
        case [str(name), int(started_at)]:
            return len(name) <= MAX_NAME_BYTES and 0 <= started_at < 2**63
    return False
