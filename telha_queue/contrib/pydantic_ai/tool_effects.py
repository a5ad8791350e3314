"""What a tool does to its run besides returning a result. A replay skips the tool, and so would lose that."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from decimal import Decimal
from functools import cache
from typing import Any

from pydantic_ai import RequestUsage, RunContext, RunUsage
from pydantic_ai.durable_exec import JSON_CODEC

from telha_queue.workflows.inputs import call_digest
from telha_queue.workflows.values import fields_of

_USAGE = "usage"

_recording: ContextVar[tuple[RunUsage | None, RunUsage]] = ContextVar("telha_recording_usage")
"""The usage of the running tool's run, and what that tool has added to it."""
_tool_counts: Counter[int] = Counter()
"""By the id of a usage, how many running tools share it."""
_lock = threading.Lock()


@cache
def _recording_class(base: type[RunUsage]) -> type[RunUsage]:
    """Return a subclass that also records which tool has added what. A copy of its instance has the base class."""

    def added_to(usage: RunUsage) -> RunUsage:
        recorded, added = _recording.get((None, usage))
        return added if recorded is usage else RunUsage()

    class Recording(base):  # type: ignore[valid-type,misc]
        def __new__(cls, *args: Any, **fields: Any) -> Any:
            return base(*args, **fields)

        def __setattr__(self, name: str, value: Any) -> None:
            if isinstance(value, int | float | Decimal):
                added = added_to(self)
                setattr(added, name, (getattr(added, name, 0) or 0) + value - (getattr(self, name, 0) or 0))
            base.__setattr__(self, name, value)

        def incr(self, incr_usage: RunUsage | RequestUsage) -> None:
            added_to(self).incr(RunUsage(details=incr_usage.details))  # the other fields are assigned
            base.incr(self, incr_usage)

        def __eq__(self, other: object, /) -> bool:
            return bool(copy(self) == other)

        def __repr__(self) -> str:
            return repr(copy(self))

        def __reduce__(self) -> tuple[Any, ...]:
            return base, (), vars(self)

        __hash__ = None  # type: ignore[assignment]

    return Recording


@contextmanager
def recording_usage(usage: RunUsage, extras: dict[str, Any]) -> Iterator[None]:
    """Record in `extras` what the agents that a tool calls add to its run's usage.

    The object has another class while tools run. A copy or a proxy would let runs exceed a limit together, because the
    library reserves requests and tool calls by the identity of the object.
    """
    token = _recording.set((usage, added := RunUsage()))
    with _lock:
        if not _tool_counts[id(usage)]:
            usage.__class__ = _recording_class(type(usage))  # type: ignore[arg-type]  # a class is hashable
        _tool_counts[id(usage)] += 1
    try:
        yield
    finally:
        with _lock:
            _tool_counts[id(usage)] -= 1
            if not _tool_counts[id(usage)]:
                del _tool_counts[id(usage)]
                usage.__class__ = type(usage).__bases__[0]
        _recording.reset(token)
        if added != RunUsage():
            extras[_USAGE] = JSON_CODEC.dump(RunUsage, added)


def add_usage(context: RunContext[Any], extras: dict[str, Any]) -> None:
    """Add the recorded usage of a replayed step to its run."""
    if _USAGE in extras:
        context.usage.incr(JSON_CODEC.load(RunUsage, extras[_USAGE]))


def deps_digests(deps: object) -> dict[str, str]:
    """Return digests of the plain data in `deps`, or of samples of it, to notice when a tool changes it.

    `deps` may be a client, which changes its private attributes and caches objects in others. Neither counts.
    """
    if isinstance(deps, dict | list) or fields_of(deps) is not None or not hasattr(deps, "__dict__"):
        return {"": _digest(deps)}
    digests = {name: _digest(value) for name, value in vars(deps).copy().items() if not name.startswith("_")}
    return {name: digest for name, digest in digests.items() if digest != _digest(None)}


def _digest(value: object) -> str:
    """An object that is not plain data has the digest of None."""
    return call_digest(_digest, (value,), {})
