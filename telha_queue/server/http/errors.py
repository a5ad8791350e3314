"""Mapping from queue errors to HTTP status codes and JSON error bodies."""

from __future__ import annotations

from typing import Any

from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue.errors import (
    BacklogFull,
    IdempotencyConflict,
    InvalidArgument,
    InvalidTransition,
    JobError,
    JobNotFound,
    LeaseConflict,
    PayloadTooLarge,
    PermissionDenied,
    ScheduleExists,
    ScheduleNotFound,
    StorageError,
    StorageFull,
    TooBusy,
    Unauthenticated,
    UniqueConflict,
)
from telha_queue.server.denial_log import DENIAL_LOG

_STATUS_CODES: tuple[tuple[type[JobError], int], ...] = (
    (Unauthenticated, 401),
    (PermissionDenied, 403),
    (JobNotFound, 404),
    (ScheduleNotFound, 404),
    (ScheduleExists, 409),
    (InvalidTransition, 409),
    (LeaseConflict, 409),
    (IdempotencyConflict, 409),
    (UniqueConflict, 409),
    (PayloadTooLarge, 413),
    (InvalidArgument, 422),
    (BacklogFull, 429),
    (TooBusy, 503),
    (StorageFull, 507),
    (StorageError, 503),
)
_RETRY_AFTER_SECS = "1"


class Refusal(BaseModel):
    """The body of every error response."""

    error: str = Field(description="Exception class name, as in `telha_queue.errors`.", examples=["JobNotFound"])
    message: str = Field(description="Human-readable explanation.")
    outcome: str = Field(
        default="none",
        description="`none`: nothing changed. `unknown`: the write may have been applied; check before retrying.",
    )


def status_of(error: JobError) -> int:
    """Return the HTTP status code for a queue error."""
    if getattr(error, "outcome", "none") == "unknown":
        return 500  # not 503, which invites clients and proxies to repeat a write that may have been applied
    return next((code for kind, code in _STATUS_CODES if isinstance(error, kind)), 500)


def job_error_response(error: JobError) -> JSONResponse:
    """Build the response for a queue error, and pass the error to the denial log."""
    DENIAL_LOG.record(error)
    code = status_of(error)
    headers: dict[str, str] = {}
    if code == 401:
        headers["WWW-Authenticate"] = "Bearer"
    elif code in (429, 503):
        headers["Retry-After"] = _RETRY_AFTER_SECS
    return error_response(code, type(error).__name__, str(error), getattr(error, "outcome", "none"), headers)


def error_response(
    code: int, name: str, message: str, outcome: str = "none", headers: dict[str, str] | None = None
) -> JSONResponse:
    """Build a response with a `Refusal` body."""
    return JSONResponse({"error": name, "message": message, "outcome": outcome}, code, headers)


def openapi_errors(*codes: int) -> dict[int | str, dict[str, Any]]:
    """Return OpenAPI response entries for `codes` and for the errors common to all routes."""
    return {code: {"model": Refusal} for code in sorted({401, 403, 422, 503, *codes})}
