"""Why a job came to nothing, in the words that people are shown, and look for."""

from __future__ import annotations

from telha_queue import _arguments as check
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord, JobState

_WORDS = {
    "attempts": "out of attempts",
    "poison": "no worker survived it",
    "dependency": "a job died that it was waiting for",
}


def last_error(job: JobRecord) -> str | None:
    """Why its latest attempt came to nothing, or it was cancelled; None when it was retried since, or is done."""
    if job.state == JobState.COMPLETED:
        return None
    for event in reversed(job.events):
        if event.transition == "retried":
            return None
        if event.transition == "reaped":
            return f"lease of {event.detail} expired"
        if event.transition in ("failed", "dead", "cancelled") and event.detail:
            return event.detail
    return None


def reason_in_words(dead_reason: str | None) -> str:
    """A `dead_reason` as it is shown; empty for None."""
    return _WORDS.get(dead_reason or "", (dead_reason or "").replace("_", " "))


def error_part(text: str) -> str:
    """A text to look for in errors. Raises InvalidArgument for an empty one, and for one that no error can have."""
    part = check.detail(text, "error")
    if not part:
        raise InvalidArgument("error is empty; None means any")
    if part != text:
        raise InvalidArgument("error is no text: it cannot be written as UTF-8")
    return part


def has_error(job: JobRecord, part: str) -> bool:
    """Whether a text is in its last error, or in its `dead_reason` as it is written or shown."""
    return any(
        part in text for text in (last_error(job) or "", job.dead_reason or "", reason_in_words(job.dead_reason))
    )
