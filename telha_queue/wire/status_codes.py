"""Mapping of queue errors to gRPC status codes and `Problem` details, and back."""

from __future__ import annotations

from importlib import import_module
from typing import Any
from uuid import UUID

import grpc
from google.rpc.status_pb2 import Status  # type: ignore[import-untyped]

from telha_queue import errors
from telha_queue.errors import JobError
from telha_queue.wire import messages

import_module("google.protobuf.any_pb2")  # status_pb2 needs it loaded, but its own import may be lazy

DETAILS_KEY = "grpc-status-details-bin"
"""The trailing metadata key under which gRPC carries status details."""

_CODES: tuple[tuple[type[JobError], grpc.StatusCode], ...] = (
    (errors.LeaseConflict, grpc.StatusCode.ABORTED),
    (errors.JobLocked, grpc.StatusCode.ABORTED),
    (errors.JobNotFound, grpc.StatusCode.NOT_FOUND),
    (errors.InvalidArgument, grpc.StatusCode.INVALID_ARGUMENT),
    (errors.InvalidPath, grpc.StatusCode.INVALID_ARGUMENT),
    (errors.InvalidTransition, grpc.StatusCode.FAILED_PRECONDITION),
    (errors.IdempotencyConflict, grpc.StatusCode.ALREADY_EXISTS),
    (errors.UniqueConflict, grpc.StatusCode.ALREADY_EXISTS),
    (errors.NotEnded, grpc.StatusCode.DEADLINE_EXCEEDED),
    (errors.ChangesNotKept, grpc.StatusCode.FAILED_PRECONDITION),
    (errors.ChangesLost, grpc.StatusCode.OUT_OF_RANGE),
    (errors.UnsupportedByEngine, grpc.StatusCode.UNIMPLEMENTED),
    (errors.Unauthenticated, grpc.StatusCode.UNAUTHENTICATED),
    (errors.PermissionDenied, grpc.StatusCode.PERMISSION_DENIED),
    (errors.BacklogFull, grpc.StatusCode.RESOURCE_EXHAUSTED),
    (errors.TooBusy, grpc.StatusCode.RESOURCE_EXHAUSTED),
    (errors.StorageFull, grpc.StatusCode.RESOURCE_EXHAUSTED),
    (errors.CorruptionError, grpc.StatusCode.DATA_LOSS),
    (errors.StorageError, grpc.StatusCode.UNAVAILABLE),
)
_ERROR_ATTRIBUTES = tuple(
    field.name for field in messages.Problem.DESCRIPTOR.fields if field.name not in ("error", "message", "job_id")
)


def utf8_safe(text: str) -> str:
    """Escape characters that UTF-8 cannot encode, such as the surrogates in an undecodable file name."""
    return text.encode(errors="backslashreplace").decode()


def code_of(error: JobError) -> grpc.StatusCode:
    """Return the gRPC status code for an error."""
    if getattr(error, "outcome", "none") == "unknown":
        return grpc.StatusCode.UNKNOWN  # not UNAVAILABLE, which gRPC clients may retry automatically
    return next((code for error_class, code in _CODES if isinstance(error, error_class)), grpc.StatusCode.INTERNAL)


def problem_of(error: JobError) -> Any:
    """Encode an error as a `Problem`."""
    attributes = {
        name: utf8_safe(value) if isinstance(value, str) else value
        for name, value in vars(error).items()
        if name in _ERROR_ATTRIBUTES and value is not None
    }
    problem = messages.Problem(error=type(error).__name__, message=utf8_safe(str(error)), **attributes)
    job_id = getattr(error, "job_id", None)
    if isinstance(job_id, UUID):
        problem.job_id = job_id.bytes
    return problem


def error_of(problem: Any) -> JobError:
    """Decode a `Problem`. An error class unknown to this release becomes a plain JobError."""
    error_class = getattr(errors, problem.error, None)
    if not (isinstance(error_class, type) and issubclass(error_class, JobError)):
        error_class = JobError
    error = error_class.__new__(error_class, problem.message)  # skip __init__, which would format the message again
    vars(error).update({name: getattr(problem, name) for name in _ERROR_ATTRIBUTES if problem.HasField(name)})
    if problem.HasField("job_id"):
        vars(error)["job_id"] = UUID(bytes=problem.job_id)
    return error


def details_of(error: JobError) -> tuple[tuple[str, bytes], ...]:
    """Build the trailing metadata for a failed RPC."""
    code: Any = code_of(error).value
    status = Status(code=code[0], message=utf8_safe(str(error)))
    status.details.add().Pack(problem_of(error))
    return ((DETAILS_KEY, status.SerializeToString()),)


def queue_error_of(rpc_error: grpc.RpcError) -> JobError | None:
    """Return the queue error carried by a failed RPC, or None if the failure did not come from the queue."""
    metadata: Any = rpc_error.trailing_metadata()
    for key, value in metadata or ():
        if key == DETAILS_KEY:
            for detail in Status.FromString(value).details:
                if detail.Is(messages.Problem.DESCRIPTOR):
                    return error_of(messages.Problem.FromString(detail.value))
    return None
