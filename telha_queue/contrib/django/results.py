"""The stored form of a task's call, return value and exceptions, and its conversion to a `TaskResult`."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from traceback import format_exception
from typing import Any

from django.conf import settings

from telha_queue import JobEvent, JobRecord, JobState
from telha_queue.config import MAX_DETAIL_BYTES
from telha_queue.contrib.django.catalog import Catalog, queue_name_of
from telha_queue.contrib.django.framework import Task, TaskError, TaskResult, TaskResultStatus, base, normalize_json
from telha_queue.tasks.codecs import BadPayload
from telha_queue.tasks.stored_names import current_module, stored_module

PRIORITY_OFFSET = 128
"""A job's priority is this minus the task's, because Django runs higher numbers first."""
_STATUSES = {
    JobState.PENDING: "READY",
    JobState.LEASED: "RUNNING",
    JobState.COMPLETED: "SUCCESSFUL",
    JobState.DEAD: "FAILED",
}
_ERROR_PREFIX = "raised "
_MAX_CLASS_PATH_CHARACTERS = 500


class TaskAborted(Exception):
    """The `exception_class` of an error that the task did not raise, such as a lost worker or a cancellation."""


class UnknownTask(LookupError):
    """A payload names something that is not a task in this process."""


def encode_json(value: object) -> bytes:
    """Encode a value as JSON. Raises TypeError or ValueError if Django or JSON cannot represent it."""
    text = json.dumps(normalize_json(value), ensure_ascii=False, allow_nan=False, separators=(",", ":"))
    return text.encode(errors="backslashreplace")  # a lone surrogate becomes a JSON escape


def encode_call(task: Task[..., Any], args: Sequence[Any], kwargs: Mapping[str, Any]) -> bytes:
    """Return the payload for a call. It includes `run_after`, because leasing a job clears its `not_before`."""
    call = {"task": task.module_path, "args": args, "kwargs": kwargs}
    return encode_json(call if task.run_after is None else call | {"run_after": task.run_after.isoformat()})


def describe_error(error: BaseException) -> str:
    """Return the text of the "stats" event that records an exception's class and as much of its traceback as fits."""
    error_class = f"{stored_module(type(error))}.{type(error).__qualname__}"[:_MAX_CLASS_PATH_CHARACTERS]
    text = f"{_ERROR_PREFIX}{error_class}\n{''.join(format_exception(error))}".replace("\0", "?")
    encoded = text.encode(errors="backslashreplace")
    if len(encoded) > MAX_DETAIL_BYTES:
        half = MAX_DETAIL_BYTES // 2 - 4
        encoded = encoded[:half] + b"\n...\n" + encoded[-half:]
    return encoded.decode(errors="ignore")  # a cut may split a character


def load_result(job: JobRecord, catalog: Catalog, alias: str) -> TaskResult[Any]:
    """Convert a stored job. Raises BadPayload if it does not hold a call, and UnknownTask."""
    try:
        call = json.loads(job.payload)
        path, args, kwargs = call["task"], call["args"], call["kwargs"]
        run_after = datetime.fromisoformat(call["run_after"]) if "run_after" in call else None
        is_valid = isinstance(path, str) and isinstance(args, list) and isinstance(kwargs, dict)
    except (ValueError, TypeError, KeyError, RecursionError):
        is_valid = False
    if not is_valid:
        raise BadPayload('the payload must be JSON with "task" (string), "args" (array) and "kwargs" (object)')
    task = catalog.find(path)
    if task is None:
        raise UnknownTask(f"{path!r} is not a task in an imported module; if it is one, add its module to TASK_MODULES")
    # An operator can give a job a priority outside Django's range.
    priority = max(base.TASK_MIN_PRIORITY, min(PRIORITY_OFFSET - job.priority, base.TASK_MAX_PRIORITY))
    task = task.using(priority=priority, queue_name=queue_name_of(job.kind), run_after=run_after, backend=alias)
    return build_result(job, task, args, kwargs, alias)


def build_result(
    job: JobRecord, task: Task[..., Any], args: list[Any], kwargs: dict[str, Any], alias: str
) -> TaskResult[Any]:
    """Combine a call with the state and event trail of its job."""
    leases = [event for event in job.events if event.transition == "leased"]
    # Django counts attempts by worker id, and a long trail loses its oldest events.
    attempts = job.attempts + (job.state in (JobState.LEASED, JobState.COMPLETED))
    result: TaskResult[Any] = TaskResult(
        task=task,
        id=str(job.job_id),
        status=TaskResultStatus(_STATUSES[job.state]),
        enqueued_at=_to_datetime(job.created_at),
        started_at=_to_datetime(leases[0].at) if leases else None,
        last_attempted_at=_to_datetime(leases[-1].at) if leases else None,
        finished_at=None if job.ended_at is None else _to_datetime(job.ended_at),
        args=args,
        kwargs=kwargs,
        backend=alias,
        errors=_errors(job.events),
        worker_ids=[""] * (attempts - len(leases)) + [lease.detail or "" for lease in leases],
    )
    if job.result is not None:
        set_return_value(result, job.result)
    return result


def set_return_value(result: TaskResult[Any], stored: bytes | None) -> None:
    """Decode a job's result. One that is not JSON, which `Job.completing(result=...)` can store, becomes a string."""
    try:
        value = None if stored is None else json.loads(stored)
    except ValueError:
        value = (stored or b"").decode(errors="backslashreplace")
    object.__setattr__(result, "_return_value", value)


def parse_error(detail: str) -> TaskError:
    """Convert the result of `describe_error`."""
    error_class, _, traceback = detail.removeprefix(_ERROR_PREFIX).partition("\n")
    module, dot, name = error_class.rpartition(".")
    return TaskError(exception_class_path=f"{current_module(module)}{dot}{name}", traceback=traceback)


def _errors(events: Sequence[JobEvent]) -> list[TaskError]:
    errors: list[TaskError] = []
    raised = None
    for event in events:
        transition, detail = event.transition, event.detail or ""
        if transition == "stats" and detail.startswith(_ERROR_PREFIX):
            raised = parse_error(detail)
        elif transition == "reaped":
            errors.append(_aborted(f"lease of {detail} expired"))
        elif transition in ("failed", "dead"):
            errors.append(raised or _aborted(detail))
        elif transition in ("cancelled", "expired"):
            errors.append(_aborted(f"{transition} {detail}".strip()))
        if transition not in ("stats", "extended"):
            raised = None
    return errors


def _aborted(reason: str) -> TaskError:
    return TaskError(exception_class_path=f"{__package__}.TaskAborted", traceback=f"TaskAborted: {reason}\n")


def _to_datetime(at_us: int) -> datetime:
    return datetime.fromtimestamp(at_us / 1_000_000, UTC if settings.USE_TZ else None)
