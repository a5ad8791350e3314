"""Explain why pending jobs are not being leased."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Protocol
from uuid import UUID

from telha_queue.errors import JobNotFound, UnsupportedByEngine
from telha_queue.job import JobRecord, JobState
from telha_queue.limits import WaitReason
from telha_queue.render.text import duration, plural

UNBLOCKED = "for a worker, or for the jobs ahead of it"
"""Completes "waiting ..." for a pending job without any wait reason."""
_NOTE_PREFIXES = {"oversized": "oversized for", "cooldown": "in cooldown of"}


class WaitReasonSource(Protocol):
    """A queue or a server session."""

    def why_waiting(self, job: JobRecord, /) -> list[WaitReason]: ...


def reasons_of(queue: WaitReasonSource, job: JobRecord) -> list[WaitReason] | None:
    """Return a job's wait reasons, or None if it is not pending or the server is too old to report them."""
    try:
        return queue.why_waiting(job) if job.state == JobState.PENDING else None
    except (JobNotFound, UnsupportedByEngine):
        return None


def explain(reason: WaitReason, now_us: int) -> str:
    """Describe a reason as a phrase that completes "waiting ...". A newer server may report unknown reasons."""
    left = duration(max((reason.until or 0) - now_us, 0))
    holder = f"job {reason.jobs[0]}" if reason.jobs else "an earlier job"
    others = f" and for {holder}, which is ahead of it" if reason.jobs else ""
    phrases = {
        "expired": "for the reaper, because it has expired",
        "delay": f"until it is due, in {left}",
        "pause": "until its scope or kind is resumed" + ("" if reason.until is None else f", in {left} at the latest"),
        "dependencies": f"for {plural(len(reason.jobs), 'job')} that it depends on",
        "running": f"for a free slot of limit {reason.limit}",
        "rate": f"until limit {reason.limit} allows another start, in {left}",
        "ordered": f"under ordered limit {reason.limit} for {holder}",
        "cost": (
            f"for {holder} to start, because the budget of limit {reason.limit} cannot hold both; "
            "run a worker for that job, or raise the budget"
            if reason.until is None
            else f"until the budget of limit {reason.limit} has room for it{others}, in {left}; "
            "a larger budget would start it sooner"
        ),
        "oversized": f"for a larger budget, because it costs more than limit {reason.limit} allows in a whole window; "
        "raise the budget, or cancel the job and enqueue smaller ones",
        "cooldown": f"until the cooldown of limit {reason.limit} ends, in {left}; "
        "end the cooldown if the service has recovered",
    }
    unknown = f"because of {reason.reason}" + ("" if reason.limit is None else f" under limit {reason.limit}")
    return phrases.get(reason.reason, unknown)


def notes(queue: WaitReasonSource, jobs: Iterable[JobRecord]) -> dict[UUID, str]:
    """Name the pause and limits that hold back each pending job of a list. Its other reasons are in its record."""
    by_job: dict[UUID, str] = {}
    cache: dict[object, str] = {}
    for job in jobs:
        if job.state != JobState.PENDING:
            continue
        # Similar jobs share one lookup, except that a job that was leased before may hold an ordered key.
        key = job.job_id if job.lease_generation else (job.scope, job.kind, job.group, job.cost)
        if key not in cache:
            cache[key] = _note(reasons_of(queue, job) or [])
        by_job[job.job_id] = cache[key]
    return by_job


def _note(reasons: list[WaitReason]) -> str:
    paused = ["paused" for reason in reasons if reason.reason == "pause"]
    limits = dict.fromkeys(
        f"{_NOTE_PREFIXES.get(reason.reason, 'at')} limit {reason.limit}" for reason in reasons if reason.limit
    )
    return ", ".join([*paused, *limits])


def as_json_of(reason: WaitReason) -> dict[str, Any]:
    """Return a reason as a JSON object."""
    return reason._asdict() | {"jobs": [str(job_id) for job_id in reason.jobs]}
