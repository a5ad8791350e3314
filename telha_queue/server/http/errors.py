"""Errors as answers: which status each has, and the one shape of all their bodies."""

from __future__ import annotations

from typing import Any

from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue.errors import (
    IdempotencyConflict,
    InvalidArgument,
    InvalidTransition,
    JobError,
    JobNotFound,
    LeaseConflict,
    PayloadTooLarge,
    PermissionDenied,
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
    (InvalidTransition, 409),
    (LeaseConflict, 409),
    (IdempotencyConflict, 409),
    (UniqueConflict, 409),
    (PayloadTooLarge, 413),
    (InvalidArgument, 422),
    (TooBusy, 503),
    (StorageFull, 507),
    (StorageError, 503),
)
_RETRY_AFTER_SECS = "1"


class Refusal(BaseModel):
    """Why a request came to nothing."""

    error: str = Field(description="The name of the error, as in `telha_queue.errors`.", examples=["JobNotFound"])
    message: str = Field(description="The same in a sentence, for people.")
    outcome: str = Field(
        default="none",
        description="`none`: nothing was changed. `unknown`: the store failed while it wrote; look before you repeat.",
    )


def status_of(error: JobError) -> int:
    """The status code that an error of the queue stands for."""
    return next((code for kind, code in _STATUS_CODES if isinstance(error, kind)), 500)


def refusal(error: JobError) -> JSONResponse:
    """The answer that tells of an error."""
    DENIAL_LOG.record(error)
    code = status_of(error)
    headers: dict[str, str] = {}
    if code == 401:
        headers["WWW-Authenticate"] = "Bearer"
    elif code == 503:
        headers["Retry-After"] = _RETRY_AFTER_SECS
    return told(code, type(error).__name__, str(error), getattr(error, "outcome", "none"), headers)


def told(
    code: int, name: str, message: str, outcome: str = "none", headers: dict[str, str] | None = None
) -> JSONResponse:
    """An answer in the shape of all refusals."""
    return JSONResponse({"error": name, "message": message, "outcome": outcome}, code, headers)


def documented(*codes: int) -> dict[int | str, dict[str, Any]]:
    """What OpenAPI says of the refusals that a route can give, besides those that all can."""
    return {code: {"model": Refusal} for code in sorted({401, 403, 422, 503, *codes})}
