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
    """Empty if it waits for its children, or sleeps."""
    until: int | None
    """When the wait times out, or the sleep ends."""
    is_sleep: bool = False


def is_retrying(job: JobRecord) -> bool:
    """Whether a job's last attempt has failed, and the next one is pending or running."""
    return job.attempts > 0 and job.state not in FINISHED_STATES and last_interruption(job) != "released"


def suspension_of(job: JobRecord, steps: Data) -> Suspension | None:
    """Return a workflow's wait for signals or children, or None. Reads one row for a released or leased job.

    For one that lingers, it may also be a sleep.
    """
    is_leased = job.state == JobState.LEASED
    is_released = job.state == JobState.PENDING and job.lease_generation and last_interruption(job) == "released"
    if not (is_leased or is_released):
        return None
    row = steps.get(RowKeys(job.scope.key, job.job_id).open_step) or b""
    fields = step_fields(row[:_MAX_STEP_BYTES])
    if is_leased and not is_lingering(job, fields.get("type"), fields.get("lease")):
        return None
    match fields:
        case {"error": str()}:
            return None
        case {"type": "sleep", **rest} if is_leased:
            return Suspension([], _valid_time(rest.get("until")), is_sleep=True)
        case {"type": "gather", **rest}:
            return Suspension([], _valid_time(rest.get("until")))
        case {"type": "wait", "signals": [*names], **rest} if {*map(type, names)} == {str}:
            return Suspension(names, _valid_time(rest.get("until")))
    return None


def is_lingering(job: JobRecord, step_type: object, step_lease: object) -> bool:
    """Whether a workflow waits in its worker, given its open step. Any other wait ends the lease that stores it."""
    return job.state == JobState.LEASED and step_type in ("wait", "sleep") and step_lease == job.lease_generation


def _valid_time(at_us: object) -> int | None:
    return at_us if type(at_us) is int and 0 < at_us < 2**63 else None


def last_interruption(job: JobRecord) -> str | None:
    """Return the transition that last made a job pending again, if its trail has one."""
    return next((event.transition for event in reversed(job.events) if event.transition in _ATTEMPT_ENDS), None)
