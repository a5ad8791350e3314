"""The text of a job's row in a list. The dashboard displays it, and `JobFilter.text` searches it.

It depends only on the job, and not on the time or on other jobs, so that a bulk action matches what its dry run did.
"""

from __future__ import annotations

import json
import re
import unicodedata
from collections.abc import Callable, Collection
from contextlib import suppress
from functools import lru_cache
from typing import NamedTuple
from uuid import UUID

from telha_queue._internal.json_objects import decode_without_duplicates
from telha_queue._internal.text import clipped, size
from telha_queue.causes import headline
from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.errors import CorruptRecord, JobNotFound, PermissionDenied
from telha_queue.facade.framework_tasks import FrameworkTask, listed_task, task_of
from telha_queue.job import FINISHED_STATES, JobRecord, JobSpec, JobState, current_error, dead_reason_label
from telha_queue.scope import Scope, label

_SHOWN_ARGUMENT_CHARS = 160
_SHOWN_ERROR_CHARS = 200
_DEFAULT_PRIORITY = JobSpec("").priority
_OTHER_SPACE = re.compile("[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]")
_JSON_ESCAPE = re.compile(r'\\(["\\])')
"""The escapes of visible characters in a JSON string."""
_to_json = json.JSONEncoder(ensure_ascii=False).encode


class RowText(NamedTuple):
    """The parts of a row, before `printable` escapes them. A part that the job lacks is empty."""

    kind: str
    id: str
    state: str
    """A cancelled job is displayed as "cancelled", but is "dead" here, as it is in every other filter."""
    priority: str
    """Empty for the default priority."""
    failures: str
    scope: str
    group: str
    arguments: str
    all_arguments: str
    """`arguments` before it was shortened. It is searched, but not displayed."""
    payload_note: str
    """Says why there are no `arguments`, unless the payload is empty."""
    task: str
    """The id and retry number of a framework's task."""
    outcome: str
    """How a finished job ended."""
    worker: str
    """The holder of the lease, or the last one of a finished job."""
    error: str


def has_text(job: JobRecord, wanted: Collection[str], get: Callable[[Scope, UUID], JobRecord]) -> bool:
    """Whether a job's row, or its arguments of any size, contain one of the `search_forms` of a text.

    A record keeps the payload that it loads, and a search holds up to a thousand records. A large payload is therefore
    loaded through another record of the job, which `get` returns.
    """
    if any(_contains(part, wanted) for part in row_text(job) if part):
        return True
    if job.payload_bytes <= MAX_INLINE_BYTES:
        return False
    try:
        task, arguments, _ = _contents(get(job.scope, job.job_id), loads_payload=True)
    except (JobNotFound, CorruptRecord):  # purged since it was listed, or unreadable like a corrupt row
        return False
    parts = arguments, clipped(arguments, _SHOWN_ARGUMENT_CHARS), "" if task is None else task.id
    return any(_contains(part, wanted) for part in parts if part)


def search_forms(text: str) -> set[str]:
    """Return a text as it is, and with composed accents and plain spaces. Both are folded."""
    if text.isascii():
        return {folded(text)}
    return {folded(text), folded(_OTHER_SPACE.sub(" ", unicodedata.normalize("NFC", text)))}


def _contains(part: str, wanted: Collection[str]) -> bool:
    """Compare the part as it is displayed, and without the backslashes that JSON adds to paths and quotes."""
    forms = search_forms(part)
    if "\\" in part:
        forms |= search_forms(_JSON_ESCAPE.sub(r"\1", part))
    return any(text in form for form in forms for text in wanted)


def row_text(job: JobRecord, max_payload_bytes: int = MAX_INLINE_BYTES) -> RowText:
    """Describe a job. By default, loads no separately stored value but a task's message and result of up to 32 KiB."""
    task, arguments, payload_note = _contents(job, loads_payload=job.payload_bytes <= max_payload_bytes)
    scope, worker = job.scope, _worker(job)
    return RowText(
        kind=job.kind,
        id=str(job.job_id),
        state=str(job.state),
        priority="" if job.priority == _DEFAULT_PRIORITY else f"priority {job.priority}",
        failures=f"failed {job.attempts} times" if job.attempts > 1 else "failed once" if job.attempts else "",
        scope=_scope_label(scope.key, scope.name),
        group="" if job.group is None else f"group {job.group}",
        arguments=clipped(arguments, _SHOWN_ARGUMENT_CHARS),
        all_arguments=arguments,
        payload_note=payload_note,
        task="" if task is None else f"task {task.id}" + (f", retry {task.retries}" if task.retries else ""),
        outcome=_outcome(job, task),
        worker=f"worker {worker}" if worker else "",
        error=error_line(job),
    )


def folded(text: str) -> str:
    """Remove the differences that a search ignores: case, repeated spaces, and a character against its escape."""
    if not text.isprintable():
        # The escapes of `printable`, many times faster, and for every joiner. The added quote fixes the delimiter.
        text = repr(text + '"')[1:-2].replace("\\'", "'").replace("\\\\", "\\")
    # Turkish pairs i with a dotted capital, and I with a dotless small letter.
    text = text.casefold().replace("\u0131", "i").replace("\u0307", "")
    return re.sub(" +", " ", text) if "  " in text else text


def error_line(job: JobRecord) -> str:
    """Return a one-line summary of the last error, while it applies."""
    return clipped(headline(current_error(job) or ""), _SHOWN_ERROR_CHARS)


def _contents(job: JobRecord, *, loads_payload: bool) -> tuple[FrameworkTask | None, str, str]:
    """Return the job's task, its arguments, and the note that replaces them."""
    try:
        if task := task_of(job) if loads_payload else listed_task(job):
            return task, task.call, ""
        if not loads_payload:
            return None, "", f"{size(job.payload_bytes)}, stored separately"
        payload = job.payload
    except PermissionDenied:
        return None, "", "payload hidden"
    with suppress(UnicodeDecodeError):
        if b"\0" not in payload:
            return None, arguments_text(payload.decode()), ""
    return None, "", f"{size(len(payload))}, not text"


def arguments_text(text: str) -> str:
    """Format JSON on one line, and an object as keyword arguments: `to="ann", copies=2`. Other text is unchanged."""
    if text.lstrip().startswith(("{", "[", '"')):
        with suppress(ValueError, RecursionError):
            value = decode_without_duplicates(text)
            if not isinstance(value, dict):
                return _to_json(value)
            return ", ".join(f"{key if key.isidentifier() else _to_json(key)}={_to_json(value[key])}" for key in value)
    return text


def _outcome(job: JobRecord, task: FrameworkTask | None) -> str:
    outcome = dead_reason_label(job.dead_reason)
    if task and job.state == JobState.COMPLETED:
        outcome = task.outcome_note
    elif task:
        outcome = outcome.replace("not retryable", "task failed")  # an operator can retry it
    return ", ".join(filter(None, (outcome, "archived" if job.is_archived else "")))


def _worker(job: JobRecord) -> str | None:
    if job.state not in FINISHED_STATES:
        return job.worker_id
    return next((event.detail for event in reversed(job.events) if event.transition == "leased"), None)


@lru_cache(1024)
def _scope_label(key: bytes, name: str | None) -> str:
    """Cached by key and name, because scopes that differ only in whether they have a name are equal."""
    return label(Scope(key, name))
