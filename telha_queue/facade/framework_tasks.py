"""The hook through which search and the operator interfaces show the tasks that a framework stores as jobs.

A reader recognizes one framework's payloads. Readers are listed here, and not registered by the integrations, because a
server or a command must show a task without its framework.
"""

from __future__ import annotations

from contextlib import suppress
from functools import cache
from importlib import import_module
from typing import Any, NamedTuple, Protocol

from telha_queue._internal.text import clipped
from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.job import JobRecord, JobState

_READERS = ("telha_queue.contrib.celery_messages",)
"""The modules that implement `Reader`. They are imported on first use, and need only the standard library."""
ID_HEADER = "task_id"
"""The job's header that holds the task id."""
STARTED = b"started"
"""The checkpoint that a worker stores when it starts a task that must not start twice."""
MAX_LISTED_BYTES = 32 * 1024
"""A list does not load larger messages. Their jobs have the start of the call in `CALL_HEADER`."""
CALL_HEADER = "task_call"
_OUTCOMES = {
    "SUCCESS": "succeeded",
    "RETRY": "retried in a new job",
    "REVOKED": "revoked",
    "IGNORED": "ignored",
    "REPLACED": "replaced by another task",
}
MAX_SUMMARY_CHARS = 160


class FrameworkTask(NamedTuple):
    """What a job says about its task. All text is untrusted."""

    id: str
    call: str
    """Such as `shop.total([3, 4], tax=0.2)`."""
    framework: str
    """The framework's name, for headings and for the key in JSON."""
    result_advice: str
    """Where the task's result is."""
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
        return f"{clipped(self.call, MAX_SUMMARY_CHARS)}, task {self.id}{retry}"

    @property
    def outcome_note(self) -> str:
        """Describe the end of a completed job's task, which need not be a success."""
        if self.outcome is None:
            return "acknowledged, outcome not recorded"
        label, detail = _OUTCOMES.get(self.outcome, self.outcome), self.outcome_detail
        return label if detail in (None, label) else f"{label}: {clipped(detail or '', MAX_SUMMARY_CHARS)}"


class Reader(Protocol):
    """Describes the jobs of one framework. Both functions return None for any other job."""

    def task_in_payload(self, job: JobRecord) -> FrameworkTask | None:
        """Read the task's message."""

    def task_in_headers(self, job: JobRecord) -> FrameworkTask | None:
        """Describe a job that has `ID_HEADER`, without loading its payload."""


@cache
def _readers() -> list[Reader]:
    return [import_module(name) for name in _READERS]


def task_of(job: JobRecord) -> FrameworkTask | None:
    """Return a job's task, or None if its payload is not a framework's message. Loads the payload."""
    return next(filter(None, (reader.task_in_payload(job) for reader in _readers())), None)


def listed_task(job: JobRecord) -> FrameworkTask | None:
    """Like `task_of`, but cheap enough for a list: it loads only small payloads of jobs that have a task id."""
    if ID_HEADER in job.headers:
        with suppress(JobNotFound, PermissionDenied):  # purged since it was listed, or redacted
            if job.payload_bytes <= MAX_LISTED_BYTES:
                return task_of(job)
            if CALL_HEADER in job.headers:
                return next(filter(None, (reader.task_in_headers(job) for reader in _readers())), None)
    return None


def is_running(job: JobRecord) -> bool:
    """Whether a task has started. For one that may start twice, a worker records only progress, within 0.5 s."""
    return job.state == JobState.LEASED and (job.continuation == STARTED or job.progress is not None)


def other_headers(job: JobRecord, task: FrameworkTask | None) -> dict[str, str]:
    """Return the job's headers, without those that describe its task."""
    return {name: value for name, value in job.headers.items() if not (task and name in (ID_HEADER, CALL_HEADER))}


def task_json(task: FrameworkTask | None) -> dict[str, Any]:
    """Return the field that a job's JSON object gains if it has a task."""
    if task is None:
        return {}
    fields = task._asdict()
    del fields["result_advice"]
    return {f"{fields.pop('framework').lower()}_task": fields}
