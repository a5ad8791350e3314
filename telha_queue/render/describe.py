"""Render a job as text or JSON."""

from __future__ import annotations

import base64
import codecs
import re
from typing import Any, NamedTuple

from telha_queue.facade import framework_tasks
from telha_queue.facade.row_text import error_line as error_line
from telha_queue.job import UNTIL_NAMES, DeadJob, JobEvent, JobRecord, JobState, dead_reason_label, shown_error
from telha_queue.render import scopes, tracebacks
from telha_queue.render.parse import STATUSES
from telha_queue.render.text import age, clipped, duration, plural, size, timestamp
from telha_queue.scope import Scope

PAST_TENSES = {"retry": "retried", "cancel": "cancelled", "archive": "archived", "purge": "purged"}
"""What each bulk action did to a job."""
_PREVIEW_CHARS = 200
_ALLOWED_WHITESPACE = re.compile("[\t\n\r]")


def state_of(job: JobRecord) -> str:
    """Return the lowercase state name."""
    return job.state.name.lower()


def state_label(job: JobRecord) -> str:
    """Return the state for a table or page, which tell a cancelled job from other dead ones."""
    return "cancelled" if job.dead_reason == "cancelled" else state_of(job)


def age_of(job: JobRecord, now_us: int) -> str:
    """Return the time since enqueue, in compact form."""
    return age(now_us - job.created_at)


def status_note(job: JobRecord, now_us: int, dead: int = 0, wait: str = "") -> str:
    """Return a note on the job's state, such as its due time, lease holder or dead reason. May be empty.

    `dead` is the number of dead dependencies of a blocked job. `wait` is what a workflow waits for, which
    replaces its due time.
    """
    if job.is_archived:
        return ", ".join(filter(None, (dead_reason_label(job.dead_reason), "archived")))
    if job.state == JobState.PENDING:
        is_delayed = job.not_before is not None and job.not_before > now_us
        due = f"due in {duration(job.not_before - now_us)}" if is_delayed and job.not_before else ""
        return ", ".join(filter(None, (_blocked_note(job, dead), wait or due, _expiry_note(job, now_us))))
    if job.state == JobState.LEASED:
        left_us = (job.lease_deadline or 0) - now_us
        ends = f"ends in {duration(left_us)}" if left_us >= 0 else f"ended {duration(-left_us)} ago"
        return ", ".join(filter(None, (wait, f"worker {job.worker_id}, lease {ends}")))
    if job.state == JobState.DEAD:
        return dead_reason_label(job.dead_reason)
    return ""


def task_note(job: JobRecord, task: framework_tasks.FrameworkTask | None, note: str) -> str:
    """Adapt a `status_note` to a framework's task. The job's state does not show whether it started or succeeded."""
    if task is None:
        return note
    if job.state == JobState.COMPLETED:
        return ", ".join(filter(None, (task.outcome_note, note)))
    if job.state == JobState.LEASED:
        return f"{'running' if framework_tasks.is_running(job) else 'prefetched'}, {note}"
    return note.replace("not retryable", "task failed")  # an operator can retry it


def _blocked_note(job: JobRecord, dead: int) -> str:
    """Describe the unfinished dependencies of a blocked job."""
    if not job.is_held:
        return ""
    count = len(job.waits_for)
    if count == 1:
        return "held: waits for 1 job" + (", which is dead" if dead else "")
    return f"held: waits for {count} jobs" + (f", of which {dead} {'is' if dead == 1 else 'are'} dead" if dead else "")


def _expiry_note(job: JobRecord, now_us: int) -> str:
    if job.expires_at is None:
        return ""
    left_us = job.expires_at - now_us
    return f"expires in {duration(left_us)}" if left_us > 0 else f"expired {duration(-left_us)} ago"


def dead_job_note(job: DeadJob, scope: Scope) -> str:
    """Describe a job that the reaper marked dead. `scope` is the job's scope with its name resolved."""
    attempts = plural(job.attempts, "attempt")
    return (
        f"scope {scopes.label(scope)}; {dead_reason_label(job.dead_reason)}: {attempts}, last held by {job.worker_id}"
    )


def fields(
    job: JobRecord, scope: Scope, payload: bytes, now_us: int, dead: int = 0, wait: str = ""
) -> list[tuple[str, str]]:
    """Return the (label, value) rows of `telha jobs show`. `scope` is the job's scope with its name resolved."""
    task = framework_tasks.task_of(job)
    note = task_note(job, task, status_note(job, now_us, dead, wait))
    limit = "" if job.max_attempts is None or task else f" of {job.max_attempts} allowed"
    crashed = f", {job.crashes} of them by a crash" if job.crashes else ""
    rows = [
        ("job", str(job.job_id)),
        *scopes.fields(scope),
        ("kind", job.kind),
        *(task.fields() if task else []),
        *([] if job.group is None else [("group", job.group)]),
        ("state", f"{state_of(job)}, {note}" if note else state_of(job)),
        ("priority", str(job.priority)),
        *([] if job.cost == 1 else [("cost", f"{job.cost:,}")]),
        ("attempts", f"{job.attempts} failed{limit}{crashed}"),
        ("created", f"{timestamp(job.created_at)}, {duration(max(now_us - job.created_at, 0))} ago"),
        ("payload", f"{size(len(payload))}, a {task.framework} message" if task else payload_summary(payload)),
    ]
    if job.expires_at is not None:
        rows.append(("expires", timestamp(job.expires_at)))
    if job.lease_generation:
        rows.append(("leases", f"the latest is generation {job.lease_generation}"))
    if job.idempotency_key is not None:
        rows.append(("key", job.idempotency_key))
    if job.unique_key is not None:
        rows.append(("unique", f"{job.unique_key}, {_until(job.unique_until or 0)}"))
    if job.depends_on:
        dependencies = plural(len(job.depends_on), "job")
        rows.append(("depends", f"on {dependencies}; if one dies: {job.dependency_policy}"))
    rows += [("header", f"{name}: {value}") for name, value in framework_tasks.other_headers(job, task).items()]
    if task:  # the note covers its checkpoint, progress and result
        return [*rows, ("result", task.result_advice)] if job.state == JobState.COMPLETED else rows
    if job.continuation is not None:
        rows.append(("checkpoint", size(len(job.continuation))))
    if job.durable_continuation is not None:
        rows.append(("durable", f"checkpoint, {size(len(job.durable_continuation))}"))
    if job.progress is not None:
        text = f": {clipped(job.progress_text, _PREVIEW_CHARS)}" if job.progress_text else ""
        rows.append(("progress", f"{100 * job.progress:.4g} %{text}"))
    if job.result_bytes is not None:
        rows.append(("result", size(job.result_bytes)))
    return rows


def _until(lifetime: int) -> str:
    """Describe the lifetime of a unique key."""
    return f"until it is {UNTIL_NAMES[lifetime]}" if lifetime in UNTIL_NAMES else f"until {timestamp(lifetime)}"


def payload_summary(payload: bytes) -> str:
    """Return the payload size, with a preview if the payload is text."""
    text = as_text(payload, _PREVIEW_CHARS)
    if not payload or text is None:
        return size(len(payload)) + (", not text" if payload else "")
    return f"{size(len(payload))}: {clipped(text, _PREVIEW_CHARS)}"


def as_text(payload: bytes, chars: int) -> str | None:
    """Decode at least the first `chars` characters. Returns None unless they are printable UTF-8."""
    head = payload[: 4 * chars + 8]
    try:
        text = codecs.getincrementaldecoder("utf-8")().decode(head, final=len(head) == len(payload))
    except UnicodeDecodeError:
        return None
    return text if _ALLOWED_WHITESPACE.sub("", text).isprintable() else None


class TrailEntry(NamedTuple):
    """A job event formatted for display."""

    at: str
    since: str
    """Time since the previous event."""
    name: str
    detail: str
    """May span several lines."""


def trail(job: JobRecord, task: framework_tasks.FrameworkTask | None = None) -> list[TrailEntry]:
    """Format the event trail. A `…` entry marks where events were dropped. A task's checkpoint is its start."""
    entries: list[TrailEntry] = []
    previous: JobEvent | None = None
    for event in job.events:
        since = "" if previous is None else _signed(event.at - _end(previous))
        step = ("started", "") if task and event.transition == "checkpoint" else (event.transition, _detail(event))
        entries.append(TrailEntry(timestamp(event.at), since, *step))
        if previous is None and job.events_dropped:
            entries.append(TrailEntry("", "", "…", f"{plural(job.events_dropped, 'event')} dropped here"))
        previous = event
    return entries


def trail_rows(
    job: JobRecord, task: framework_tasks.FrameworkTask | None = None, *, all_frames: bool = True
) -> list[tuple[str, str, str, str]]:
    """Return the event trail as table rows, one per line of detail. Without `all_frames`, tracebacks are folded."""
    rows: list[tuple[str, str, str, str]] = []
    for at, since, name, detail in trail(job, task):
        first, *more = (detail if all_frames else tracebacks.folded(detail)).splitlines() or [""]
        rows.append((at, since, name, first))
        rows.extend(("", "", "", line) for line in more)
    return rows


def _end(event: JobEvent) -> int:
    return event.at if event.last_at is None else event.last_at


def _signed(us: int) -> str:
    return duration(us) if us < 0 else f"+{duration(us)}"


def _detail(event: JobEvent) -> str:
    if event.count == 1:
        return event.detail or ""
    merged = f"{event.count} times in {duration(_end(event) - event.at)}"
    return f"{merged}; {event.detail}" if event.detail else merged


def as_json(job: JobRecord, scope: Scope, payload: bytes | None = None) -> dict[str, Any]:
    """Return a job as a JSON object, with timestamps in microseconds since the epoch.

    `scope` is the job's scope with its name resolved. Passing `payload` adds it, the headers, checkpoints and events.
    """
    document: dict[str, Any] = {
        "job_id": str(job.job_id),
        **scopes.as_json(scope),
        "kind": job.kind,
        "group": job.group,
        "state": state_of(job),
        "status": STATUSES[job.state],
        "priority": job.priority,
        "cost": job.cost,
        "created_at": job.created_at,
        "ended_at": job.ended_at,
        "attempts": job.attempts,
        "crashes": job.crashes,
        "max_attempts": job.max_attempts,
        "lease_generation": job.lease_generation,
        "worker_id": job.worker_id,
        "lease_deadline": job.lease_deadline,
        "not_before": job.not_before,
        "expires_at": job.expires_at,
        "idempotency_key": job.idempotency_key,
        "unique_key": job.unique_key,
        "unique_until": job.unique_until,
        "depends_on": [str(job_id) for job_id in job.depends_on],
        "dependency_policy": job.dependency_policy,
        "waits_for": [str(job_id) for job_id in job.waits_for],
        "dead_reason": job.dead_reason,
        "last_error": shown_error(job),
        "payload_bytes": job.payload_bytes,
        "progress": job.progress,
        "progress_text": job.progress_text,
        "result_bytes": job.result_bytes,
        "archived": job.is_archived,
    }
    if payload is not None:
        continuation, durable = job.continuation, job.durable_continuation
        document |= {
            "payload_base64": _base64(payload),
            "headers": dict(job.headers),
            "continuation_base64": None if continuation is None else _base64(continuation),
            "durable_continuation_base64": None if durable is None else _base64(durable),
            "events": [event._asdict() for event in job.events],
            "events_dropped": job.events_dropped,
        }
    return document


def _base64(data: bytes) -> str:
    return base64.b64encode(data).decode("ascii")
