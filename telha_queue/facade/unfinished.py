"""Tells apart the unfinished jobs that are being retried, and the workflows that wait, for filters and lists."""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.data import Data
from telha_queue.job import FINISHED_STATES, JobRecord, JobState
from telha_queue.model.workflow_rows import RowKeys, step_fields

_MAX_STEP_BYTES = 64 * 1024
"""Holds a wait for the most and longest names. Any program can write a longer row."""
_ATTEMPT_ENDS = ("released", "failed", "reaped", "retried")


class Suspension(NamedTuple):
    """What a workflow waits for."""

    signals: list[str]
    """Empty if it waits for its children."""
    until: int | None
    """When the wait times out."""


def is_retrying(job: JobRecord) -> bool:
    """Whether a job's last attempt has failed, and the next one is pending or running."""
    return job.attempts > 0 and job.state not in FINISHED_STATES and last_interruption(job) != "released"


def suspension_of(job: JobRecord, steps: Data) -> Suspension | None:
    """Return a workflow's wait for signals or children, or None. Reads one row of `STEPS_FAMILY` for a released job."""
    if job.state != JobState.PENDING or not job.lease_generation or last_interruption(job) != "released":
        return None
    row = steps.get(RowKeys(job.scope.key, job.job_id).open_step) or b""
    match step_fields(row[:_MAX_STEP_BYTES]):
        case {"error": str()}:
            return None
        case {"type": "gather", **rest}:
            return Suspension([], _valid_time(rest.get("until")))
        case {"type": "wait", "signals": [*names], **rest} if {*map(type, names)} == {str}:
            return Suspension(names, _valid_time(rest.get("until")))
    return None


def _valid_time(at_us: object) -> int | None:
    return at_us if type(at_us) is int and 0 < at_us < 2**63 else None


def last_interruption(job: JobRecord) -> str | None:
    """Return the transition that last made a job pending again, if its trail has one."""
    return next((event.transition for event in reversed(job.events) if event.transition in _ATTEMPT_ENDS), None)
