"""Explain why pending jobs are not being leased."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.engines.lease_status import LEASE_ENDS
from telha_queue.errors import JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.limits import WaitReason
from telha_queue.render import pauses, scopes, workers
from telha_queue.render.source import Source
from telha_queue.render.text import duration, plural

_SAMPLED_JOBS = 10
_NOTE_PREFIXES = {"oversized": "oversized for", "cooldown": "in cooldown of"}
_DELAY_EVENTS = ("enqueued", "failed", "reaped", "released", "rescheduled", "coalesced", "retried")
"""The events that can set a job's due time."""
_PRIORITY_CHANGE = r"priority [0-9]+"
"""The detail of a "rescheduled" event that leaves the due time alone."""


class Wait(NamedTuple):
    """One reason why a pending job has not started, with the fields of a `WaitReason`."""

    reason: str
    """That of a `WaitReason`, or "backoff", "workflow", "no_worker" or "ready"."""
    text: str
    """A phrase that completes "waiting ..."."""
    limit: str | None = None
    until: int | None = None
    jobs: tuple[UUID, ...] = ()


def waits_of(queue: Source, job: JobRecord, workflow_wait: str = "") -> list[Wait]:
    """Return every reason why a job has not started: at least one if it is pending, and otherwise none.

    `workflow_wait` is what a suspended workflow waits for, which explains its delay.
    """
    return _waits(queue, job, reasons_of(queue, job), workflow_wait)


def _waits(queue: Source, job: JobRecord, reasons: list[WaitReason] | None, workflow_wait: str) -> list[Wait]:
    if reasons is None:
        return []
    now_us = queue.now_us()
    waits: list[Wait] = []
    for reason in reasons:
        wait = Wait(reason.reason, explain(reason, now_us), reason.limit, reason.until, reason.jobs)
        if reason.reason == "delay":
            waits.append(_delay(job, wait, now_us, workflow_wait))
        elif reason.reason == "pause":
            waits += _pauses(queue, job, now_us) or [wait]
        elif reason.reason == "dependencies" and (dead := count_dead_dependencies(queue, [job]).get(job.job_id)):
            which = "which is" if len(reason.jobs) == 1 else f"of which {dead} {'is' if dead == 1 else 'are'}"
            waits.append(wait._replace(text=f"{wait.text}, {which} dead; retry what died, or cancel this job"))
        else:
            waits.append(wait)
    if all(wait.reason != "expired" for wait in waits):
        waits += _missing_worker(queue, job)
    return waits or [Wait("ready", _turn(queue, job))]


def _turn(queue: Source, job: JobRecord) -> str:
    """Say what a job that could be leased now waits for."""
    serving = [worker for worker in queue.workers(job.scope) if worker.serves(job.kind)]
    if not serving or not all(workers.is_full(worker, job.kind) for worker in serving):
        return "for its turn: it is ready, and starts after the jobs ahead of it"
    text = f"for a free slot, because every worker for kind {job.kind} is full"
    if (holder := _cancelled_holder(job)) in {worker.worker_id for worker in serving}:
        text += f"; the cancelled run of this job keeps its slot until it returns, so restart {holder} if it hangs"
    return text


def _cancelled_holder(job: JobRecord) -> str | None:
    """Return the worker of the job's last lease, if a cancellation ended that lease."""
    end = None
    for event in reversed(job.events):
        if event.transition == "leased":
            return event.detail if end == "cancelled" else None
        if event.transition in LEASE_ENDS:
            end = event.transition
    return None


def _missing_worker(queue: Source, job: JobRecord) -> list[Wait]:
    text = f"for a worker, because none is listed for kind {job.kind} in scope {scopes.label(job.scope)}; start one"
    return [Wait("no_worker", text)] if workers.lacks_worker(queue, job.scope, job.kind) else []


def _delay(job: JobRecord, wait: Wait, now_us: int, workflow_wait: str) -> Wait:
    if workflow_wait:
        return wait._replace(reason="workflow", text=f"because the workflow {workflow_wait}")
    events = (event for event in reversed(job.events) if not re.fullmatch(_PRIORITY_CHANGE, event.detail or ""))
    set_by = next((event.transition for event in events if event.transition in _DELAY_EVENTS), None)
    if set_by not in ("failed", "reaped"):
        return wait
    left = duration(max((wait.until or 0) - now_us, 0))
    text = f"until its backoff after {plural(job.attempts, 'failed attempt')} ends, in {left}"
    return wait._replace(reason="backoff", text=text)


def _pauses(queue: Source, job: JobRecord, now_us: int) -> list[Wait]:
    waits = []
    for pause in queue.paused():
        if pause.scope in (None, job.scope) and pause.kind in (None, job.kind):
            actor = f" by {pause.actor}" if pause.actor else ""
            text = f"for the pause of {pauses.label(pause)}{actor}, which ends {pauses.end_label(pause.until, now_us)}"
            waits.append(Wait("pause", text, until=pause.until))
    return waits


def count_dead_dependencies(queue: Source, jobs: Iterable[JobRecord]) -> dict[UUID, int]:
    """Map the ID of each blocked job to its number of dead dependencies, omitting zeros."""
    is_dead: dict[UUID, bool] = {}
    counts: dict[UUID, int] = {}
    for job in jobs:
        for job_id in job.waits_for if job.is_held else ():
            if job_id not in is_dead:
                try:
                    is_dead[job_id] = queue.get(job.scope, job_id).state == JobState.DEAD
                except JobNotFound:
                    is_dead[job_id] = False
            if is_dead[job_id]:
                counts[job.job_id] = counts.get(job.job_id, 0) + 1
    return counts


def reasons_of(queue: Source, job: JobRecord) -> list[WaitReason] | None:
    """Return a job's wait reasons, or None if it is not pending."""
    try:
        return queue.why_waiting(job) if job.state == JobState.PENDING else None
    except JobNotFound:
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


def notes(queue: Source, jobs: Iterable[JobRecord]) -> dict[UUID, str]:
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


def shared_obstacles(queue: Source, jobs: Iterable[JobRecord]) -> list[Wait]:
    """Return each limit, pause and missing worker that holds back any of these jobs, from a sample of them."""
    samples = {(job.kind, job.group, job.cost): job for job in jobs if job.state == JobState.PENDING}
    found: dict[tuple[str, str | None], Wait] = {}
    for job in [*samples.values()][:_SAMPLED_JOBS]:
        for each in reasons_of(queue, job) or ():
            if each.limit or each.reason == "pause":
                wait = Wait(each.reason, explain(each, queue.now_us()), each.limit, each.until, each.jobs)
                found.setdefault((each.reason, each.limit), wait)
    of_each_kind = [*{job.kind: job for job in samples.values()}.values()][:_SAMPLED_JOBS]
    return [*found.values(), *(wait for job in of_each_kind for wait in _missing_worker(queue, job))]


def _note(reasons: list[WaitReason]) -> str:
    paused = ["paused" for reason in reasons if reason.reason == "pause"]
    limits = dict.fromkeys(
        f"{_NOTE_PREFIXES.get(reason.reason, 'at')} limit {reason.limit}" for reason in reasons if reason.limit
    )
    return ", ".join([*paused, *limits])


def as_json(queue: Source, job: JobRecord, workflow_wait: str = "") -> dict[str, list[dict[str, Any]]]:
    """Return the JSON fields `wait_reasons`, from `waits_of`, and `waiting`, from `Queue.why_waiting`."""
    reasons = reasons_of(queue, job)
    return {
        "waiting": [*map(_reason_json, reasons or ())],
        "wait_reasons": [*map(_reason_json, _waits(queue, job, reasons, workflow_wait))],
    }


def _reason_json(reason: WaitReason | Wait) -> dict[str, Any]:
    return reason._asdict() | {"jobs": [str(job_id) for job_id in reason.jobs]}
