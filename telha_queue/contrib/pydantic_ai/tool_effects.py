"""What a tool does to its run besides returning a result. A replay skips the tool, and so would lose that."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy, deepcopy
from typing import Any

from pydantic_ai import RequestUsage, RunContext, RunUsage
from pydantic_ai.durable_exec import JSON_CODEC

from telha_queue.workflows.inputs import call_digest
from telha_queue.workflows.values import fields_of

_USAGE = "usage"

_added: ContextVar[RunUsage] = ContextVar("telha_added_usage")
"""What the running tool has added to its run's usage."""


class SharedUsage(RunUsage):
    """A run's usage as its tools see it. It has the same fields, and also records which tool has added what.

    With a copy for each tool, the agents of parallel tools could together exceed a usage limit.
    """

    __slots__ = ("original",)
    original: RunUsage

    def __new__(cls, **fields: Any) -> Any:
        return RunUsage(**fields)  # `dataclasses.replace` must make an independent object

    @classmethod
    def of(cls, original: RunUsage) -> SharedUsage:
        """Return an object that reads and changes `original`."""
        shared = object.__new__(cls)
        object.__setattr__(shared, "original", original)
        object.__setattr__(shared, "__dict__", vars(original))
        return shared

    def incr(self, incr_usage: RunUsage | RequestUsage) -> None:
        self.original.incr(incr_usage)
        if (added := _added.get(None)) is not None:
            added.incr(incr_usage)

    def __setattr__(self, name: str, value: Any) -> None:
        """The library counts requests and tool calls with `+=`."""
        if isinstance(value, int) and (added := _added.get(None)) is not None:
            setattr(added, name, getattr(added, name, 0) + value - getattr(self, name, 0))
        setattr(self.original, name, value)

    def __copy__(self) -> Any:
        return copy(self.original)

    def __deepcopy__(self, memo: dict[int, Any]) -> RunUsage:
        return deepcopy(self.original, memo)

    def __eq__(self, other: object, /) -> bool:
        return self.original == other

    __hash__ = None  # type: ignore[assignment]


@contextmanager
def recording_usage(context: RunContext[Any], shared: SharedUsage, extras: dict[str, Any]) -> Iterator[None]:
    """Record in `extras` what the agents that a tool calls add to its `usage`. Each call has a context of its own."""
    context.usage, token = shared, _added.set(added := RunUsage())
    try:
        yield
    finally:
        _added.reset(token)
        context.usage = shared.original
        if added != RunUsage():
            extras[_USAGE] = JSON_CODEC.dump(RunUsage, added)


def add_usage(context: RunContext[Any], extras: dict[str, Any]) -> None:
    """Add the recorded usage of a replayed step to its run."""
    if _USAGE in extras:
        context.usage.incr(JSON_CODEC.load(RunUsage, extras[_USAGE]))


def deps_digest(context: RunContext[Any]) -> str | None:
    """Return a digest of the plain data in `deps`, or of a sample of it, to notice when a tool changes it."""
    if (deps := context.deps) is None:
        return None
    if not isinstance(deps, dict | list) and fields_of(deps) is None:
        deps = getattr(deps, "__dict__", deps)
    return call_digest(deps_digest, (deps,), {})
