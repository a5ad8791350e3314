"""The `Reader` of the tasks that `telha_queue.contrib.celery` stores. It is outside that package, which needs Celery.

Only a message's headers are used. Its body may be a pickle, or hold secrets that `argsrepr` and `kwargsrepr` hide.
"""

from __future__ import annotations

import json
import re
import shlex
from contextlib import suppress
from typing import Any

from telha_queue._internal.text import clipped, printable
from telha_queue.facade.framework_tasks import (
    CALL_HEADER,
    ID_HEADER,
    MAX_LISTED_BYTES,
    MAX_SUMMARY_CHARS,
    FrameworkTask,
)
from telha_queue.job import JobRecord

_MAX_TEXT_CHARS = 2000
_MAX_VALUES = 2000
"""In a message, whose body is one string. Parsing many small values takes thirty times their size in memory."""
_TOO_MANY_VALUES = rb'(?s)(?:(?:[^"\[{,]++|"(?:[^"\\]++|\\.)*+")*+[\[{,]){%d}' % _MAX_VALUES
_MESSAGE_START = b'{"body":'
_KWARGS_TOKEN = r"""(?s)'(?P<name>\w+)': |'(?:\\.|[^\\'])*'?|"(?:\\.|[^\\"])*"?|(?P<open>[(\[{])|(?P<close>[)\]}])"""


def task_in_payload(job: JobRecord) -> FrameworkTask | None:
    """Return a job's task, or None if its payload is not the message of a Celery task. Loads the payload."""
    payload = job.payload
    if len(payload) > _MAX_VALUES and payload.startswith(_MESSAGE_START) and re.match(_TOO_MANY_VALUES, payload):
        return task_in_headers(job) if ID_HEADER in job.headers and b'"properties":' in payload else None
    message = _object(payload, _MESSAGE_START)
    headers = message.get("headers")
    if "properties" not in message or not isinstance(headers, dict) or not _text(headers, "task"):
        return None
    task_id, parent_id, retries = _text(headers, "id") or "", _text(headers, "parent_id"), headers.get("retries")
    return _task(
        job,
        task_id,
        _call(headers),
        retries=retries if type(retries) is int else 0,
        parent_id=None if parent_id == task_id else parent_id,  # Celery makes a task the parent of its own retry
        origin=_text(headers, "origin"),
    )


def task_in_headers(job: JobRecord) -> FrameworkTask:
    """Describe the task of a job that has a task id, without loading its payload."""
    return _task(job, job.headers[ID_HEADER], job.headers.get(CALL_HEADER, f"{job.kind}(…)"))


def _task(job: JobRecord, task_id: str, call: str, **fields: Any) -> FrameworkTask:
    advice = f"in Celery's result backend: celery -A APP result {shlex.quote(task_id)}"
    return FrameworkTask(task_id, call, "Celery", advice, **fields, **_outcome(job))


def job_headers(task_id: str, message_headers: dict[str, Any], payload_bytes: int) -> dict[str, str]:
    """Return the headers by which a task's job is found and listed. The id must have at most 200 characters."""
    if payload_bytes <= MAX_LISTED_BYTES or not task_id.isascii():  # a long id could leave no room for the call
        return {ID_HEADER: task_id}
    return {ID_HEADER: task_id, CALL_HEADER: clipped(printable(_call(message_headers)), MAX_SUMMARY_CHARS)}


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
    summary = _object(job.result or b"", b'{"state":') if (job.result_bytes or 0) <= MAX_LISTED_BYTES else {}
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
