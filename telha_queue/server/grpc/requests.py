"""Conversion of request messages to method arguments.

A field maps to the parameter of the same name, with `_us` converted to `_secs`. Unset fields are omitted, so the
method's defaults apply.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from telha_queue._internal._wire import unpack_jobs, unpack_new_jobs, unpack_tokens
from telha_queue.config import MAX_CHECKED_LEASES
from telha_queue.errors import InvalidArgument
from telha_queue.job import Failure, JobSpec, JobState
from telha_queue.server.grpc.bounds import MAX_LIST_ITEMS
from telha_queue.wire.jobs import spec_of, specs_of, unique_of
from telha_queue.wire.limits import cost_rate_of, rate_of
from telha_queue.wire.values import job_id_of, kinds_of, lease_of, scope_of, secs_of
from telha_queue.wire.workers import schedules_of

_US = "_us"
_SECS = "_secs"


def arguments(request: Any, *required: str) -> tuple[list[Any], dict[str, Any]]:
    """Return the `required` fields as positional arguments and the rest as keywords. Raises InvalidArgument."""
    fields = {}
    for field, value in request.ListFields():
        name = field.name
        if name == "packed":
            name, unpack = _PACKED[request.DESCRIPTOR.name]
            fields[name] = _unpacked(unpack, value)
        elif name.endswith(_US):
            fields[name[: -len(_US)] + _SECS] = secs_of(value)
        else:
            decode = _DECODERS.get(name)
            fields[name] = value if decode is None else decode(value)
    if "actor" in request.DESCRIPTOR.fields_by_name:
        fields.setdefault("actor", "")  # as for an embedded queue; None would record the principal's name
    return [fields.pop(name) if name in fields else _default(request, name) for name in required], fields


def _default(request: Any, name: str) -> Any:
    """Return the value of an unset required field. Proto3 omits empty values, so only a message can be missing."""
    if name.endswith(_SECS):
        return 0.0
    field = request.DESCRIPTOR.fields_by_name.get(name)
    if field is None:  # a list that is only ever sent as `packed`
        return []
    if field.message_type is None or field.is_repeated:
        return getattr(request, name)
    if name in _OPTIONAL_MESSAGES:
        return None
    raise InvalidArgument(f"{field.containing_type.name}.{name} is missing")


def _unpacked(unpack: Callable[[bytes], Any], packed: bytes) -> Any:
    try:
        return unpack(packed)
    except ValueError as error:  # truncated data or invalid UTF-8
        raise InvalidArgument(str(error)) from None


def _failure_of(message: Any) -> Failure:
    (lease, error), kwargs = arguments(message, "lease", "error")
    return Failure(lease, error, **kwargs)


def _state_of(number: int) -> JobState:
    try:
        return JobState(number)
    except ValueError:  # possibly from a newer client
        raise InvalidArgument(f"unknown job state {number}") from None


_OPTIONAL_MESSAGES = ("scope", "kinds")
"""Messages that default to None, meaning all. An operation that needs a scope rejects None itself."""
_SPEC_TEMPLATE = JobSpec("")
_PACKED: dict[str, tuple[str, Callable[[bytes], Any]]] = {
    "EnqueueManyRequest": ("jobs", lambda packed: unpack_new_jobs(packed, _SPEC_TEMPLATE, MAX_LIST_ITEMS)),
    "CompleteManyRequest": ("leases", lambda packed: unpack_tokens(packed, MAX_LIST_ITEMS)),
    "FinishManyRequest": ("completed", lambda packed: unpack_tokens(packed, MAX_LIST_ITEMS)),
    "OperateManyRequest": ("jobs", lambda packed: unpack_jobs(packed, None, False, MAX_LIST_ITEMS)),
    "CheckLeasesRequest": ("leases", lambda packed: unpack_tokens(packed, MAX_CHECKED_LEASES + 1)),
    "ExtendManyRequest": ("leases", lambda packed: unpack_tokens(packed, MAX_LIST_ITEMS)),
}
_DECODERS: dict[str, Callable[[Any], Any]] = {
    "scope": scope_of,
    "kinds": kinds_of,
    "prefetch_kinds": kinds_of,
    "lease": lease_of,
    **dict.fromkeys(("leases", "completed"), lambda leases: [*map(lease_of, leases)]),
    **dict.fromkeys(("failures", "failed"), lambda failures: [*map(_failure_of, failures)]),
    "results": lambda blobs: [blob.value if blob.HasField("value") else None for blob in blobs],
    "jobs": specs_of,
    "job": spec_of,
    "unique": unique_of,
    "job_id": job_id_of,
    "job_ids": lambda ids: [*map(job_id_of, ids)],
    "state": _state_of,
    "rate": rate_of,
    "cost_rate": cost_rate_of,
    "schedules": schedules_of,
}
