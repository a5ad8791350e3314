"""Describe and find the Celery tasks that `telha_queue.contrib.celery` stores as jobs, without importing Celery.

Only a message's headers are used. Its body may be a pickle, or hold secrets that `argsrepr` and `kwargsrepr` hide.
"""

from __future__ import annotations

import json
import math
import re
import shlex
from contextlib import suppress
from typing import Any, NamedTuple, Protocol

from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.job import JobRecord
from telha_queue.render.text import clipped
from telha_queue.scope import Scope
from telha_queue.search import JobFilter, SearchPage

ID_HEADER = "task_id"
"""The job's header that holds the task id."""
_MAX_LISTED_BYTES = 32 * 1024
"""A list does not load larger messages."""
_MAX_TEXT_CHARS = 2000
_MAX_SUMMARY_CHARS = 160
_MAX_FOUND_JOBS = 100
_KWARGS_TOKEN = r"""(?s)'(?P<name>\w+)': |'(?:\\.|[^\\'])*'?|"(?:\\.|[^\\"])*"?|(?P<open>[(\[{])|(?P<close>[)\]}])"""


class CeleryTask(NamedTuple):
    """What a message says about its task. All text is untrusted."""

    id: str
    call: str
    """Such as `shop.total([3, 4], tax=0.2)`."""
    retries: int = 0
    """How often the task had called `retry()` before this message."""
    parent_id: str | None = None
    origin: str | None = None
    """The process that published the message."""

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
    def result_advice(self) -> str:
        """Where the task's result is."""
        return f"Celery keeps results in its result backend: celery -A APP result {shlex.quote(self.id)}"


def task_of(job: JobRecord) -> CeleryTask | None:
    """Return a job's task, or None if its payload is not the message of a Celery task. Loads the payload."""
    if not job.payload.startswith(b'{"body":'):
        return None
    try:
        message = json.loads(job.payload)
    except (ValueError, RecursionError):
        return None
    headers = message.get("headers")
    if "properties" not in message or not isinstance(headers, dict) or not (name := _text(headers, "task")):
        return None
    retries = headers.get("retries")
    return CeleryTask(
        _text(headers, "id") or "",
        _call(_text(headers, "shadow") or name, _text(headers, "argsrepr"), _text(headers, "kwargsrepr")),
        retries if type(retries) is int else 0,
        _text(headers, "parent_id"),
        _text(headers, "origin"),
    )


def listed_task(job: JobRecord) -> CeleryTask | None:
    """Like `task_of`, but cheap enough for a list: it loads only small payloads of jobs that have a task id."""
    if (task_id := job.headers.get(ID_HEADER)) is None or ":" not in job.kind:
        return None
    if job.payload_bytes > _MAX_LISTED_BYTES:
        return CeleryTask(task_id, f"{job.kind.partition(':')[2]}(…)")
    with suppress(JobNotFound, PermissionDenied):  # purged since it was listed, or redacted
        return task_of(job)
    return None


def other_headers(job: JobRecord, task: CeleryTask | None) -> dict[str, str]:
    """Return the job's headers, without the one that repeats the task's id."""
    return {name: value for name, value in job.headers.items() if not (task and (name, value) == (ID_HEADER, task.id))}


def as_json(task: CeleryTask | None) -> dict[str, Any]:
    """Return the field that a job's JSON object gains if it is a Celery task."""
    return {} if task is None else {"celery_task": task._asdict()}


class Searchable(Protocol):
    """A queue or a server session."""

    def search(self, which: JobFilter, /, *, limit: int, after: str | None = None) -> SearchPage: ...


def find_task(
    source: Searchable, scope: Scope | None, task_id: str, max_scanned: float = math.inf
) -> tuple[SearchPage, bool]:
    """Find the latest jobs of a task, which has one for each `retry()`. Also returns whether the page is archived.

    Task ids have no index, so a search goes beyond its first page only if that has Celery tasks.
    """
    for archived in (False, True):
        which = JobFilter(scope, archived=archived, header=f"{ID_HEADER}={task_id}")
        page = source.search(which, limit=_MAX_FOUND_JOBS)
        may_continue = not page.jobs and page.after and page.scanned < max_scanned
        if may_continue and source.search(which._replace(header=ID_HEADER), limit=1).jobs:
            while not page.jobs and page.after and page.scanned < max_scanned:
                older = source.search(which, limit=_MAX_FOUND_JOBS, after=page.after)
                page = older._replace(scanned=page.scanned + older.scanned)
            if page.after:
                return page, archived
        if page.jobs:
            return page, archived
    return SearchPage([], None, 0), False


def _text(headers: dict[str, Any], name: str) -> str | None:
    """Return a header that is a string, with lone surrogates escaped so that it can be encoded."""
    value = headers.get(name)
    if not isinstance(value, str):
        return None
    return clipped(value, _MAX_TEXT_CHARS).encode(errors="backslashreplace").decode()


def _call(name: str, args: str | None, kwargs: str | None) -> str:
    """Format a call from the reprs of its arguments, which Celery may have truncated and users may have replaced."""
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
