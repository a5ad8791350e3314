"""Sends signals. A signal is an ordinary job, so any producer can send one, also in its own PostgreSQL transaction."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import TYPE_CHECKING, Any
from uuid import UUID

from telha_queue.errors import InvalidArgument, InvalidTransition, InvalidType, PermissionDenied, UnsupportedByEngine
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobState
from telha_queue.scope import Scope
from telha_queue.worker import JSON
from telha_queue.workflows.control import deliver
from telha_queue.workflows.rows import MAX_NAME_BYTES
from telha_queue.workflows.values import explain, format_of

if TYPE_CHECKING:
    from telha_queue.render.source import Source


def send_signal(
    queue: Source, scope: Scope, job_id: UUID, name: str, value: Any = True, *, idempotency_key: str | None = None
) -> JobRecord:
    """Send a value to a workflow's next `wait` for this name, and return the job that delivers it.

    The value is JSON data, or an object that the TYPED codec supports. It must not be None, which `wait` returns on a
    timeout. `idempotency_key` works as in `Queue.enqueue`. If the caller may read the workflow, raises JobNotFound, or
    InvalidTransition if it has completed; otherwise the returned job dies with that error.
    """
    check.uuid_bytes(job_id)
    check.name("a signal's name", name, MAX_NAME_BYTES)
    if value is None:
        raise InvalidArgument(f"the value of signal {name!r} is None, which means a timeout; send another value")
    spec = deliver.options(idempotency_key=idempotency_key).spec(str(job_id), name, _as_json_data(name, value))
    with suppress(PermissionDenied, UnsupportedByEngine):
        is_repeated = idempotency_key is not None and queue.get_by_idempotency_key(scope, idempotency_key) is not None
        if not is_repeated and queue.get(scope, job_id).state is JobState.COMPLETED:
            raise InvalidTransition(job_id, verb="signal", state=JobState.COMPLETED)
    return queue.enqueue(scope, **spec._asdict())


def _as_json_data(name: str, value: Any) -> Any:
    with suppress(InvalidArgument):  # JSON data needs no pydantic
        JSON.encode_result(value)
        return value
    try:
        return json.loads(format_of(type(value)).encode(value))  # type: ignore[arg-type]
    except ValueError as error:
        raise InvalidType(f"the value of signal {name!r} cannot be stored: {explain(error)}") from None
