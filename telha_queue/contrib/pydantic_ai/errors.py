"""Decides which of pydantic-ai's errors are retried."""

from __future__ import annotations

from pydantic_ai import exceptions
from pydantic_ai.durable_exec import is_non_retryable, model_error_retry_after

from telha_queue.limits import MAX_THROTTLE_SECS
from telha_queue.worker.retry_classification import Permanent, Retry, advise

_FINAL = (
    exceptions.ApprovalRequired,
    exceptions.CallDeferred,
    exceptions.ModelQuotaExceededError,
    exceptions.ModelRequestRejectedError,
    exceptions.ModelRetry,
)
_TRANSIENT_STATUSES = (408, 409, 429)
"""Below 500. The providers' own clients retry the same."""


def classify(error: Exception) -> None:
    """Tell the worker whether to retry an error of the library. The app's rules decide about any other."""
    if _is_final(error):
        advise(error, Permanent())
    elif isinstance(error, (exceptions.ModelAPIError, exceptions.FallbackExceptionGroup)):
        members = error.exceptions if isinstance(error, ExceptionGroup) else [error]
        # One model is enough, so a group waits only for the first to become available.
        delays = [model_error_retry_after(each, maximum=MAX_THROTTLE_SECS) for each in members if not _is_final(each)]
        advise(error, Retry(delay_secs=None if None in delays else min(each or 0 for each in delays)))


def _is_final(error: Exception) -> bool:
    if isinstance(error, exceptions.FallbackExceptionGroup):
        return all(map(_is_final, error.exceptions))
    if isinstance(error, _FINAL) or is_non_retryable(error):
        return True
    if type(error) is exceptions.ModelHTTPError:  # it has no category
        return 400 <= error.status_code < 500 and error.status_code not in _TRANSIENT_STATUSES
    return False


def restore_class(error: Exception) -> None:
    """Make the replayed copy of an HTTP error a `ModelHTTPError` again.

    The library's class for a category and a status has the name of the category, so a stored error is rebuilt as that.
    """
    if isinstance(error, exceptions.ModelHTTPError) or not isinstance(error, exceptions.ModelAPIError):
        return
    category, status_code = getattr(exceptions, type(error).__name__, None), vars(error).get("status_code")
    if category is not None and status_code is not None:
        error.__class__ = type(exceptions.ModelHTTPError.for_category(category, status_code=status_code, model_name=""))
