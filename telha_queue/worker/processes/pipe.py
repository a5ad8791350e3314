"""Message format of the pipe between a worker and its child processes.

A message is a one-byte tag, a 32-bit job number and a body. The number identifies late messages about an earlier job.
Jobs are sent in their stored form (key, value, payload) and failures as JSON. Nothing is pickled.
"""

from __future__ import annotations

import json
import struct
import sys
from importlib import import_module
from uuid import UUID

from telha_queue import errors
from telha_queue.errors import ConfigError, JobError, StorageError
from telha_queue.job import JobRecord
from telha_queue.scope import Scope
from telha_queue.tasks.outcome import Done, Failed, Frame, Outcome, Raised, Requeued
from telha_queue.tasks.task import AnyTask, TaskWrapper, unwrap_task

# Worker to child. A batch is sent as BATCHED_JOB messages and a final JOB. CLOSE ends the lifespan and the process.
JOB, BATCHED_JOB, REPLY, LOST, CLOSE = b"j", b"b", b"r", b"l", b"x"
# Child to worker. HELLO is sent at startup and, with a job number, just before a handler that has a timeout.
HELLO, CHECKPOINT, STATS, PROGRESS, COST, LOG = b"h", b"c", b"s", b"p", b"t", b"o"
# EMIT has one item per line, and gets no reply.
OPEN_OUTPUT, EMIT, EMIT_CHECKED, CLOSE_OUTPUT = b"u", b"m", b"n", b"v"
# The reply is JobNotFound if the job has been deleted, or a plain JobError if only its lease has ended.
CONFIRM_LEASE = b"q"
DONE, FAILED, REQUEUED = b"d", b"f", b"g"
# Both directions: the telemetry context of a job, before the job and before its failure.
CONTEXT = b"e"

NO_JOB = 0
"""Job number of messages that concern no job. Jobs are numbered from 1 in each child."""
MAX_MESSAGE_BYTES = 256 << 20
"""Also detects stray output on the pipe: printable text read as a length prefix is at least twice this large."""

_HEADER = struct.Struct(">cI")
_JOB_HEADER = struct.Struct(">IIII")


def encode_message(tag: bytes, number: int, body: bytes = b"") -> bytes:
    """Build a message. Raises ValueError if it would exceed MAX_MESSAGE_BYTES."""
    if len(body) > MAX_MESSAGE_BYTES - _HEADER.size:
        raise ValueError(f"message of {len(body)} bytes exceeds the pipe limit of {MAX_MESSAGE_BYTES >> 20} MiB")
    return _HEADER.pack(tag, number) + body


def decode_message(data: bytes) -> tuple[bytes, int, bytes]:
    """Split a message into tag, job number and body. Raises struct.error if it is truncated."""
    tag, number = _HEADER.unpack_from(data)
    return tag, number, data[_HEADER.size :]


class _RecordSource:
    """Supplies a `JobRecord`'s lazily loaded fields from the message instead of the store."""

    def __init__(self, payload: bytes, scope_name: str | None) -> None:
        self._payload = payload
        self._scope_name = scope_name

    def load_payload(self, job_id: bytes) -> bytes:
        return self._payload

    def load_result(self, job_id: bytes) -> bytes:
        raise StorageError("the job is still running and has no result yet")

    def scope_of(self, scope: bytes) -> Scope:
        return Scope(scope, self._scope_name)


def encode_job(record: JobRecord, max_attempts: int) -> bytes:
    """Encode the attempt limit, the lengths of the key, value and scope name, those three fields, then the payload.

    Raises StorageError if the payload cannot be read.
    """
    key, value, name = record.key, record.value, (record.scope.name or "").encode()
    return b"".join((_JOB_HEADER.pack(max_attempts, len(key), len(value), len(name)), key, value, name, record.payload))


def decode_job(body: bytes) -> tuple[JobRecord, int]:
    """Decode the body of a JOB message to the record and its attempt limit."""
    max_attempts, *sizes = _JOB_HEADER.unpack_from(body)
    parts, offset = [], _JOB_HEADER.size
    for size_bytes in sizes:
        parts.append(body[offset : offset + size_bytes])
        offset += size_bytes
    key, value, name = parts
    return JobRecord(key, value, _RecordSource(body[offset:], name.decode() or None)), max_attempts


def encode_checkpoint(continuation: bytes, durable: bool) -> bytes:
    """Encode a one-byte durable flag followed by the continuation."""
    return (b"\1" if durable else b"\0") + continuation


def decode_checkpoint(body: bytes) -> tuple[bytes, bool]:
    """Return the continuation and the durable flag."""
    return body[1:], body[:1] == b"\1"


def encode_progress(update: tuple[float, str | None] | None) -> bytes:
    """Encode (fraction, text) as JSON. An empty body only resets the progress timer."""
    return b"" if update is None else json.dumps(update).encode()


def decode_progress(body: bytes) -> tuple[float, str | None] | None:
    """Decode the body of a PROGRESS message. Raises ValueError if it is malformed."""
    if not body:
        return None
    fraction, text = json.loads(body)
    return fraction, text


def encode_outcome(number: int, outcome: Outcome) -> bytes:
    """Build a complete DONE, FAILED or REQUEUED message."""
    if isinstance(outcome, Done):
        return encode_message(DONE, number, b"" if outcome.result is None else b"\1" + outcome.result)
    try:
        body = json.dumps(outcome._asdict())
    except (TypeError, ValueError) as error:  # the handler may have set delay_secs to any object
        text = f"{error}: {outcome.error}" if isinstance(outcome, Failed) else str(error)
        outcome = Failed(f"the outcome cannot be sent: {text}")
        body = json.dumps(outcome._asdict())
    return encode_message(FAILED if isinstance(outcome, Failed) else REQUEUED, number, body.encode())


def decode_outcome(tag: bytes, body: bytes) -> Outcome | None:
    """Return the outcome in a message, or None if the tag is not an outcome tag."""
    if tag == DONE:
        return Done(body[1:] if body else None)
    if tag == FAILED:
        failed = Failed(**json.loads(body))
        raised = [Raised(name, message, tuple(map(Frame._make, frames))) for name, message, frames in failed.raised]
        return failed._replace(raised=tuple(raised))
    if tag == REQUEUED:
        return Requeued(**json.loads(body))
    return None


def encode_error(error: JobError) -> bytes:
    """Encode a queue error for the REPLY to a handler's request."""
    return json.dumps([type(error).__name__, str(error), vars(error)], default=str).encode()


def decode_error(body: bytes) -> JobError:
    """Rebuild an error with its original class, which handlers and `ErrorRules` match on."""
    name, text, fields = json.loads(body)
    error_class = getattr(errors, name, JobError)
    error: JobError = error_class.__new__(error_class, text)
    error.__dict__.update(fields)
    if "job_id" in fields:
        error.__dict__["job_id"] = UUID(fields["job_id"])
    return error


def task_path(task: AnyTask) -> tuple[str, str]:
    """Return the module and qualified name by which a child imports the task. Raises ConfigError for a local task."""
    module, name = task.__module__, task.__qualname__
    if "<" in name:
        raise ConfigError(f"{task!r}: a task with process=True must be defined at module level")
    namespace = getattr(sys.modules.get(module), "__dict__", {})
    named = namespace.get(name, task)
    # As in `resize = task("resize", process=True)(resize_image)`. An App wraps the function first.
    if named is task.function or named is getattr(task.function, "__wrapped__", None):
        for alias, value in zip(namespace, map(unwrap_task, namespace.values()), strict=True):
            if isinstance(value, type(task)) and (value.kind, value.function) == (task.kind, task.function):
                return module, alias
        raise ConfigError(f"{task!r}: a task with process=True must have a name in the module of its function")
    return module, name


def import_task(module: str, name: str, state: object = None) -> AnyTask:
    """Import the task identified by `task_path`. `state` is the `_process_state` of the worker's copy."""
    target: object = import_module(module)
    for part in name.split("."):
        target = getattr(target, part)
    if isinstance(target, TaskWrapper) and state is not None:
        target._enter_process(state)
    return unwrap_task(target)  # type: ignore[return-value]
