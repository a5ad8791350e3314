"""A job in words for people and as a JSON object for programs. Pure: the time is an argument, nothing is printed."""

from __future__ import annotations

import base64
import codecs
from typing import Any, NamedTuple

from telha_queue.job import UNTIL, DeadJob, JobEvent, JobRecord, JobState
from telha_queue.reasons import last_error, reason_in_words
from telha_queue.render import scopes
from telha_queue.render.text import age, clipped, instant, size, span
from telha_queue.render.typed import STATUSES
from telha_queue.scope import Scope

_SHOWN_CHARS = 200
_SHOWN_SPACE = "\t\n\r"


def state_of(job: JobRecord) -> str:
    """The name of its state."""
    return job.state.name.lower()


def age_of(job: JobRecord, now_us: int) -> str:
    """How long ago it was enqueued, for a narrow column."""
    return age(now_us - job.created_at)


def outlook(job: JobRecord, now_us: int, dead: int = 0) -> str:
    """What the job waits for, or who has it, or where it is; empty when there is nothing to say.

    Of those that hold a held one, so many are `dead`.
    """
    if job.is_archived:
        return ", ".join(filter(None, (reason_in_words(job.dead_reason), "archived")))
    if job.state == JobState.PENDING:
        gated = job.not_before is not None and job.not_before > now_us
        due = f"due in {span(job.not_before - now_us)}" if gated and job.not_before else ""
        return ", ".join(filter(None, (_barrier(job, dead), due, _expiry(job, now_us))))
    if job.state == JobState.LEASED:
        left_us = (job.lease_deadline or 0) - now_us
        ends = f"ends in {span(left_us)}" if left_us >= 0 else f"ended {span(-left_us)} ago"
        return f"worker {job.worker_id}, lease {ends}"
    if job.state == JobState.DEAD:
        return reason_in_words(job.dead_reason)
    return ""


def _barrier(job: JobRecord, dead: int) -> str:
    """How many jobs hold it, and whether one of them has failed it."""
    if not job.is_held:
        return ""
    count = len(job.waits_for)
    if count == 1:
        return "held: waits for 1 job" + (", which is dead" if dead else "")
    return f"held: waits for {count} jobs" + (f", of which {dead} {'is' if dead == 1 else 'are'} dead" if dead else "")


def _expiry(job: JobRecord, now_us: int) -> str:
    if job.expires_at is None:
        return ""
    left_us = job.expires_at - now_us
    return f"expires in {span(left_us)}" if left_us > 0 else f"expired {span(-left_us)} ago"


def death_of(job: DeadJob, scope: Scope) -> str:
    """Whose job the reaper gave up and why, and who had it last. The scope is the job's, with its name."""
    tries = "1 attempt" if job.attempts == 1 else f"{job.attempts} attempts"
    return f"scope {scopes.label(scope)}; {reason_in_words(job.dead_reason)}: {tries}, last held by {job.worker_id}"


def error_line(job: JobRecord) -> str:
    """The line of its last error that says most."""
    return clipped(headline(last_error(job) or ""), _SHOWN_CHARS)


def headline(text: str) -> str:
    """The line of a text that says most: the first, or the last one of a traceback."""
    first, *more = text.strip().splitlines() or [""]
    return more[-1].strip() if more and first.startswith("Traceback ") else first


def facts(job: JobRecord, scope: Scope, payload: bytes, now_us: int, dead: int = 0) -> list[tuple[str, str]]:
    """What `telha jobs show` says above the trail: label and text, in reading order. The scope brings its name."""
    said = outlook(job, now_us, dead)
    ceiling = "" if job.max_attempts is None else f" of {job.max_attempts} allowed"
    crashed = f", {job.crashes} of them by a crash" if job.crashes else ""
    found = [
        ("job", str(job.job_id)),
        *scopes.facts(scope),
        ("kind", job.kind),
        ("state", f"{state_of(job)}, {said}" if said else state_of(job)),
        ("priority", str(job.priority)),
        ("attempts", f"{job.attempts} lost{ceiling}{crashed}"),
        ("created", f"{instant(job.created_at)}, {span(max(now_us - job.created_at, 0))} ago"),
        ("payload", payload_summary(payload)),
    ]
    if job.expires_at is not None:
        found.append(("expires", instant(job.expires_at)))
    if job.lease_generation:
        found.append(("leases", f"the latest is generation {job.lease_generation}"))
    if job.idempotency_key is not None:
        found.append(("key", job.idempotency_key))
    if job.unique_key is not None:
        found.append(("unique", f"{job.unique_key}, {_until(job.unique_until or 0)}"))
    if job.depends_on:
        others = "1 job" if len(job.depends_on) == 1 else f"{len(job.depends_on)} jobs"
        found.append(("depends", f"on {others}; if one dies: {job.dependency_policy}"))
    found += [("header", f"{name}: {value}") for name, value in job.headers.items()]
    if job.continuation is not None:
        found.append(("checkpoint", size(len(job.continuation))))
    if job.durable_continuation is not None:
        found.append(("durable", f"checkpoint, {size(len(job.durable_continuation))}"))
    if job.progress is not None:
        text = f": {clipped(job.progress_text, _SHOWN_CHARS)}" if job.progress_text else ""
        found.append(("progress", f"{100 * job.progress:.4g} %{text}"))
    if job.result_bytes is not None:
        found.append(("result", size(job.result_bytes)))
    return found


def _until(life: int) -> str:
    """How long a unique key is held."""
    words = {number: f"it is {word}" for word, number in UNTIL.items()}
    return f"until {words.get(life) or instant(life)}"


def payload_summary(payload: bytes) -> str:
    """Its size, and its start when it is text."""
    text = as_text(payload, _SHOWN_CHARS)
    if not payload or text is None:
        return size(len(payload)) + (", not text" if payload else "")
    return f"{size(len(payload))}: {clipped(text, _SHOWN_CHARS)}"


def as_text(payload: bytes, chars: int) -> str | None:
    """The start of it, at least so many characters, if that is UTF-8 text which can be shown; else None."""
    head = payload[: 4 * chars + 8]
    try:
        text = codecs.getincrementaldecoder("utf-8")().decode(head, final=len(head) == len(payload))
    except UnicodeDecodeError:
        return None
    return text if all(char.isprintable() or char in _SHOWN_SPACE for char in text) else None


class Step(NamedTuple):
    """One step of a job's trail in words."""

    at: str
    since: str
    """The time since the step before."""
    name: str
    detail: str
    """Several lines, maybe."""


def trail(job: JobRecord) -> list[Step]:
    """What has happened to a job, step by step; `…` stands for steps that were dropped."""
    told: list[Step] = []
    before: JobEvent | None = None
    for event in job.events:
        since = "" if before is None else _signed(event.at - _end(before))
        told.append(Step(instant(event.at), since, event.transition, _detail(event)))
        if before is None and job.events_dropped:
            told.append(Step("", "", "…", f"{job.events_dropped} steps dropped here"))
        before = event
    return told


def steps(job: JobRecord) -> list[tuple[str, str, str, str]]:
    """The trail as rows of a table: further lines of a detail have rows of their own."""
    rows: list[tuple[str, str, str, str]] = []
    for at, since, name, detail in trail(job):
        first, *more = detail.splitlines() or [""]
        rows.append((at, since, name, first))
        rows.extend(("", "", "", line) for line in more)
    return rows


def _end(event: JobEvent) -> int:
    return event.at if event.last_at is None else event.last_at


def _signed(us: int) -> str:
    return span(us) if us < 0 else f"+{span(us)}"


def _detail(event: JobEvent) -> str:
    if event.count == 1:
        return event.detail or ""
    merged = f"{event.count} times in {span(_end(event) - event.at)}"
    return f"{merged}; {event.detail}" if event.detail else merged


def as_json(job: JobRecord, scope: Scope, payload: bytes | None = None) -> dict[str, Any]:
    """A job as a JSON object, times in µs since the epoch; with payload, checkpoint and trail if given its payload.

    The scope is the job's, with its name.
    """
    document: dict[str, Any] = {
        "job_id": str(job.job_id),
        **scopes.as_json(scope),
        "kind": job.kind,
        "state": state_of(job),
        "status": STATUSES[job.state],
        "priority": job.priority,
        "created_at": job.created_at,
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
        "last_error": last_error(job),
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
