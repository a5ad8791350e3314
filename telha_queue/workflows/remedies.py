"""The advice that ends the errors about a step."""

from __future__ import annotations

from contextvars import ContextVar
from typing import NamedTuple

_UNENDED = (
    "a step cannot contain another or be cancelled, so put timeouts inside a step. "
    "For parallel work, use flow.gather or an async workflow"
)


class Remedies(NamedTuple):
    """What to do about each fault. The defaults suit a workflow that makes the call itself."""

    mismatch: str = "restore the earlier code, or declare the change with flow.added or flow.removed"
    """The call does not match the stored steps."""
    nested: str = _UNENDED
    """The step's function has called the flow."""
    cancelled: str = _UNENDED
    """The step was cancelled, and the workflow has gone on."""
    too_large: str = "store it elsewhere and return a reference"


DEFAULT_REMEDIES = Remedies()

step_remedies: ContextVar[Remedies] = ContextVar("telha_step_remedies", default=DEFAULT_REMEDIES)
"""Set by an integration around a call of `AsyncFlow.step` that its user has not written, and so cannot change."""
