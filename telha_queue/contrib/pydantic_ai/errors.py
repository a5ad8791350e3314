"""Decides which of pydantic-ai's errors are retried, and prepares them to be stored."""

from __future__ import annotations

import re

from pydantic_ai import exceptions
from pydantic_ai.durable_exec import is_non_retryable, model_error_retry_after

from telha_queue.contrib.pydantic_ai.run_ids import RunIds
from telha_queue.limits import MAX_THROTTLE_SECS
from telha_queue.tasks.outcome import error_message, related_errors
from telha_queue.tasks.retry_classification import Permanent, Retry, advise

_FINAL = (
    exceptions.ApprovalRequired,
    exceptions.CallDeferred,
    exceptions.ModelQuotaExceededError,
    exceptions.ModelRequestRejectedError,
    exceptions.ModelRetry,
)
_TRANSIENT_STATUSES = (408, 409, 429)
"""Below 500. The providers' own clients retry the same."""
_QUOTED_HEADER = re.compile(r"""((?:Illegal|Invalid) header value) b?['"].*""")
"""How h11 and http.client reject a header, which is usually an API key that ends with a line break."""
_WITHOUT_HEADER = r"\1 (not shown); check the API key for spaces and line breaks"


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
    if isinstance(error, exceptions.ModelEmptyResponseError):  # the library counts it as unexpected behavior
        return False
    if isinstance(error, _FINAL) or is_non_retryable(error):
        return True
    if type(error) is exceptions.ModelHTTPError:  # it has no category
        return 400 <= error.status_code < 500 and error.status_code not in _TRANSIENT_STATUSES
    return False


def hide_headers(error: BaseException) -> None:
    """Remove the value of a rejected HTTP header from an error and its causes, because the job stores their text."""
    for _, each in related_errors(error):
        if any(map(_quotes_header, each.args)):
            each.args = tuple(map(_without_header, each.args))
        texts = {name: text for name, text in vars(each).items() if isinstance(text, str)}
        vars(each).update({name: _without_header(text) for name, text in texts.items()})


def _quotes_header(value: object) -> bool:
    """An HTTP client may pass the original error, instead of its text, as the argument of its own."""
    text = error_message(value) if isinstance(value, Exception) else value
    return isinstance(text, str) and _QUOTED_HEADER.search(text) is not None


def _without_header(value: object) -> object:
    return _QUOTED_HEADER.sub(_WITHOUT_HEADER, str(value)) if _quotes_header(value) else value


def before_workflow_fails(ids: RunIds, error: Exception) -> None:
    """Handle the errors that the library raises outside `wrap_run`, where no hook sees them."""
    for _, each in related_errors(error):
        if isinstance(each, exceptions.RunTimedOut):  # a retry would get a new deadline, and so defeat it
            advise(each, Permanent())
        elif isinstance(each, exceptions.UserError) and ids.last is not None and ids.last in str(each):
            each.add_note("a resumed run keeps its id, so load a history that changes in a step")


def restore_class(error: Exception) -> None:
    """Make the replayed copy of an HTTP error a `ModelHTTPError` again.

    The library's class for a category and a status has the name of the category, so a stored error is rebuilt as that.
    """
    if isinstance(error, exceptions.ModelHTTPError) or not isinstance(error, exceptions.ModelAPIError):
        return
    category, status_code = getattr(exceptions, type(error).__name__, None), vars(error).get("status_code")
    if category is not None and status_code is not None:
        error.__class__ = type(exceptions.ModelHTTPError.for_category(category, status_code=status_code, model_name=""))
