"""Read the Celery tasks that `telha_queue.contrib.celery` stores as jobs, without importing Celery.

Only a message's headers are used. Its body may be a pickle, or hold secrets that `argsrepr` and `kwargsrepr` hide.
"""

from __future__ import annotations

import json
import re
import shlex
from contextlib import suppress
from typing import Any, NamedTuple

from telha_queue._internal.text import clipped, printable
from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.job import JobRecord, JobState

ID_HEADER = "task_id"
"""The job's header that holds the task id."""
STARTED = b"started"
"""The checkpoint that a worker stores when it starts a task without `acks_late`."""
_MAX_LISTED_BYTES = 32 * 1024
"""A list does not load larger messages. Their jobs have the start of the call in `_CALL_HEADER`."""
_CALL_HEADER = "task_call"
_OUTCOMES = {
    "SUCCESS": "succeeded",
    "RETRY": "retried in a new job",
    "REVOKED": "revoked",
    "IGNORED": "ignored",
    "REPLACED": "replaced by another task",
}
_MAX_TEXT_CHARS = 2000
_MAX_SUMMARY_CHARS = 160
_MAX_VALUES = 2000
"""In a message, whose body is one string. Parsing many small values takes thirty times their size in memory."""
_TOO_MANY_VALUES = rb'(?s)(?:(?:[^"\[{,]++|"(?:[^"\\]++|\\.)*+")*+[\[{,]){%d}' % _MAX_VALUES
_MESSAGE_START = b'{"body":'
_KWARGS_TOKEN = r"""(?s)'(?P<name>\w+)': |'(?:\\.|[^\\'])*'?|"(?:\\.|[^\\"])*"?|(?P<open>[(\[{])|(?P<close>[)\]}])"""


class CeleryTask(NamedTuple):
    """What a job says about its task. All text is untrusted."""

    id: str
    call: str
    """Such as `shop.total([3, 4], tax=0.2)`."""
    retries: int = 0
    """How often the task had called `retry()` before this message."""
    parent_id: str | None = None
    origin: str | None = None
    """The process that published the message."""
    outcome: str | None = None
    """How the task of a completed job ended: a key of `_OUTCOMES`, or None if the worker recorded nothing."""
    outcome_detail: str | None = None
    """The start of the result's repr, or the reason for a retry or revocation."""

    def fields(self) -> list[tuple[str, str]]:
        """Return the task's rows for `telha jobs show`."""
        rows = ("task", self.call), ("task id", self.id), ("retries", self.retries), ("parent task", self.parent_id)
        return [(label, str(value)) for label, value in (*rows, ("sent by", self.origin)) if value]

    @property
    def summary(self) -> str:
        """The call and the id, for a line of a list."""
        retry = f", retry {self.retries}" if self.retries else ""
        return f"{clipped(self.call, _MAX_SUMMARY_CHARS)}, task {self.id}{retry}"

    @property
    def outcome_note(self) -> str:
        """Describe the end of a completed job's task, which need not be a success."""
        if self.outcome is None:
            return "acknowledged, outcome not recorded"
        label, detail = _OUTCOMES.get(self.outcome, self.outcome), self.outcome_detail
        return label if detail in (None, label) else f"{label}: {clipped(detail or '', _MAX_SUMMARY_CHARS)}"

    @property
    def result_advice(self) -> str:
        """Where the task's result is."""
        return f"in Celery's result backend: celery -A APP result {shlex.quote(self.id)}"


def task_of(job: JobRecord) -> CeleryTask | None:
    """Return a job's task, or None if its payload is not the message of a Celery task. Loads the payload."""
    payload = job.payload
    if len(payload) > _MAX_VALUES and payload.startswith(_MESSAGE_START) and re.match(_TOO_MANY_VALUES, payload):
        return _task_in_headers(job) if ID_HEADER in job.headers and b'"properties":' in payload else None
    message = _object(payload, _MESSAGE_START)
    headers = message.get("headers")
    if "properties" not in message or not isinstance(headers, dict) or not _text(headers, "task"):
        return None
    task_id, parent_id, retries = _text(headers, "id") or "", _text(headers, "parent_id"), headers.get("retries")
    return CeleryTask(
        task_id,
        _call(headers),
        retries if type(retries) is int else 0,
        None if parent_id == task_id else parent_id,  # Celery makes a task the parent of its own retry
        _text(headers, "origin"),
        **_outcome(job),
    )


def listed_task(job: JobRecord) -> CeleryTask | None:
    """Like `task_of`, but cheap enough for a list: it loads only small payloads of jobs that have a task id."""
    if ID_HEADER in job.headers:
        with suppress(JobNotFound, PermissionDenied):  # purged since it was listed, or redacted
            if job.payload_bytes <= _MAX_LISTED_BYTES:
                return task_of(job)
            if _CALL_HEADER in job.headers:
                return _task_in_headers(job)
    return None


def _task_in_headers(job: JobRecord) -> CeleryTask:
    return CeleryTask(job.headers[ID_HEADER], job.headers.get(_CALL_HEADER, f"{job.kind}(…)"), **_outcome(job))


def is_running(job: JobRecord) -> bool:
    """Whether a job's task has started. With `acks_late`, a worker records that only as progress, within 0.5 s."""
    return job.state == JobState.LEASED and (job.continuation == STARTED or job.progress is not None)


def job_headers(task_id: str, message_headers: dict[str, Any], payload_bytes: int) -> dict[str, str]:
    """Return the headers by which a task's job is found and listed. The id must have at most 200 characters."""
    if payload_bytes <= _MAX_LISTED_BYTES or not task_id.isascii():  # a long id could leave no room for the call
        return {ID_HEADER: task_id}
    return {ID_HEADER: task_id, _CALL_HEADER: clipped(printable(_call(message_headers)), _MAX_SUMMARY_CHARS)}


def other_headers(job: JobRecord, task: CeleryTask | None) -> dict[str, str]:
    """Return the job's headers, without those that describe its task."""
    return {name: value for name, value in job.headers.items() if not (task and name in (ID_HEADER, _CALL_HEADER))}


def _text(fields: dict[str, Any], name: str) -> str | None:
    """Return a field that is a string, with lone surrogates escaped so that it can be encoded."""
    value = fields.get(name)
    if not isinstance(value, str):
        return None
    return clipped(value, _MAX_TEXT_CHARS).encode(errors="backslashreplace").decode()


def _object(data: bytes, start: bytes) -> dict[str, Any]:
    """Parse a JSON object that begins with `start`. Anything else gives an empty one."""
    with suppress(ValueError, RecursionError):
        return dict(json.loads(data)) if data.startswith(start) else {}
    return {}


def _outcome(job: JobRecord) -> dict[str, Any]:
    """Read the summary that a worker stores as a job's result."""
    summary = _object(job.result or b"", b'{"state":') if (job.result_bytes or 0) <= _MAX_LISTED_BYTES else {}
    return {"outcome": _text(summary, "state"), "outcome_detail": _text(summary, "result") or _text(summary, "reason")}


def _call(headers: dict[str, Any]) -> str:
    """Format a call from the reprs of its arguments, which Celery may have truncated and users may have replaced."""
    name = _text(headers, "shadow") or _text(headers, "task")
    args, kwargs = _text(headers, "argsrepr"), _text(headers, "kwargsrepr")
    if args is None:
        args = "…"
    elif args[:1] + args[-1:] in ("()", "[]"):
        args = args[1:-1].removesuffix(",")
    if kwargs and kwargs[:1] + kwargs[-1:] == "{}":
        kwargs = _keywords(kwargs[1:-1])
    return f"{name}({', '.join(filter(None, (args, kwargs)))})"


def _keywords(items: str) -> str:
    """Convert `'a': 1, 'b': {'c': 2}` to `a=1, b={'c': 2}`."""
    depth = 0

    def convert(token: re.Match[str]) -> str:
        nonlocal depth
        depth += bool(token["open"]) - bool(token["close"])
        return f"{token['name']}=" if token["name"] and not depth else token[0]

    return re.sub(_KWARGS_TOKEN, convert, items)
