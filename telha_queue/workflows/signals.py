"""Sends signals. A signal is an ordinary job, so any producer can send one, also in its own PostgreSQL transaction."""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import is_dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast
from uuid import UUID

from telha_queue.config import MAX_IDEMPOTENCY_KEY_BYTES
from telha_queue.errors import (
    InvalidArgument,
    InvalidTransition,
    InvalidType,
    PermissionDenied,
    UnsupportedByEngine,
)
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobState
from telha_queue.model.workflow_rows import MAX_NAME_BYTES, Rows
from telha_queue.scope import Scope
from telha_queue.tasks.codecs import JSON
from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.codecs.typed import explain, format_of
from telha_queue.workflows.control import deliver
from telha_queue.workflows.ordered_sets import sort_key
from telha_queue.workflows.signal_keys import find_unscoped, has_imported_receipt, has_receipt, signal_key
from telha_queue.workflows.signal_values import encode_signal
from telha_queue.workflows.values import fields_of

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.render.source import Source


def send_signal(
    queue: Source, scope: Scope, job_id: UUID, name: str, value: Any = True, *, idempotency_key: str | None = None
) -> JobRecord:
    """Send a value to a workflow's next `wait` for this name, and return the job that delivers it.

    The value is anything that the TYPED codec supports, except None, which `wait` returns on a timeout. One sender's
    signals arrive in order. `idempotency_key` works as in `Queue.enqueue`, among the signals to this workflow. If the
    caller may read the workflow, raises JobNotFound, or InvalidTransition if it has completed; otherwise the returned
    job dies with that error.

    Raises InvalidArgument for a value that a wait could not take: one that is nested more than 199 deep, is not valid
    Unicode, or leaves less than about 500 bytes of `max_payload_bytes` for the step's own fields.

    The job may be purged ten minutes after it completes. A repeated send then returns a new job that delivers nothing.
    The key applies until the workflow is purged or `idempotency_secs` have passed.

    If a worker dies while it delivers a signal, the later ones wait until its lease ends. A dead workflow keeps its
    signals for a retry. Unlike getting a handle, this call needs only the permission `enqueue`.
    """
    check.uuid_bytes(job_id)
    check.name("a signal's name", name, MAX_NAME_BYTES)
    if value is None:
        raise InvalidArgument(f"the value of signal {name!r} is None, which means a timeout; send another value")
    try:
        spec = deliver.spec(str(job_id), name, data := as_json_data(value))
    except (ValueError, TypeError, RecursionError) as error:
        reason = explain(error) if isinstance(error, ValueError) else str(error)
        raise InvalidType(f"the value of signal {name!r} cannot be stored: {reason}") from None
    encode_signal(name, data, cast("Queue", queue).config)  # a server's session has it too
    key = None
    if idempotency_key is not None:
        key = signal_key(job_id, check.name("idempotency_key", idempotency_key, MAX_IDEMPOTENCY_KEY_BYTES))
        if earlier := find_unscoped(queue, scope, job_id, spec._replace(idempotency_key=idempotency_key)):
            return earlier
    with suppress(PermissionDenied, UnsupportedByEngine):
        is_repeated = key is not None and (
            queue.get_by_idempotency_key(scope, key) is not None
            or has_receipt(Rows(queue, scope, job_id), key, spec, queue.now_us())
        )
        if not is_repeated:
            workflow = queue.get(scope, job_id)
            if key is not None:
                is_repeated = has_imported_receipt(Rows(queue, scope, job_id), workflow, key, spec, queue.now_us())
            if not is_repeated and workflow.state is JobState.COMPLETED:
                raise InvalidTransition(job_id, verb="signal", state=JobState.COMPLETED)
    return queue.enqueue(scope, **spec._replace(idempotency_key=key)._asdict())


def as_json_data(value: Any) -> Any:
    """Convert a value without an annotation as the TYPED codec would, given the value's own type."""
    value = from_numpy(value)
    with suppress(InvalidArgument):  # JSON data needs no pydantic
        JSON.encode_result(value)
        return value
    if is_dataclass(value) and getattr(value, "__parameters__", None):
        with suppress(ValueError):
            return json.loads(format_of(type(value)).encode(value))
        value = fields_of(value)  # a generic class omits the types of its fields
    if isinstance(value, Mapping):
        members = {as_json_data(key): as_json_data(member) for key, member in value.items()}
        if len(members) < len(value):
            raise TypeError("two keys of one map would become equal in JSON; rename one")
        return members
    if isinstance(value, (set, frozenset)):  # a repeated send must have the same payload
        value = sorted(value, key=sort_key)
    if isinstance(value, (list, tuple, deque)):
        return [*map(as_json_data, value)]
    return json.loads(format_of(Path if isinstance(value, Path) else type(value)).encode(value))
