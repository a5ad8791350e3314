"""The advice that ends the errors about a step."""

from __future__ import annotations

from contextvars import ContextVar
from typing import NamedTuple


class Remedies(NamedTuple):
    """What to do about each fault. The defaults suit a workflow that makes the call itself."""

    mismatch: str = "restore the earlier code, or declare the change with flow.added or flow.removed"
    """The call does not match the stored steps."""
    nested: str = "a step cannot contain another. For parallel work, use flow.gather or an async workflow"
    """The step's function has called the flow."""
    too_large: str = "store it elsewhere and return a reference"


DEFAULT_REMEDIES = Remedies()

step_remedies: ContextVar[Remedies] = ContextVar("telha_step_remedies", default=DEFAULT_REMEDIES)
"""Set by an integration around a call of `AsyncFlow.step` that its user has not written, and so cannot change."""
