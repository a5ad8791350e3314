"""What a tool does to its run besides returning a result. A replay skips the tool, and so would lose that."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from copy import copy
from typing import Any

from pydantic_ai import RunContext, RunUsage
from pydantic_ai.durable_exec import JSON_CODEC

from telha_queue.workflows.inputs import value_digest

_USAGE = "usage"


@contextmanager
def recording_usage(context: RunContext[Any], extras: dict[str, Any]) -> Iterator[None]:
    """Record in `extras` what the agents that a tool calls add to its `usage`.

    The tool gets a copy, because the additions of parallel tools could not otherwise be told apart. Each call has a
    context of its own.
    """
    shared, before = context.usage, copy(context.usage)
    own = context.usage = copy(before)
    try:
        yield
    finally:
        context.usage = shared
        if own != before:
            extras[_USAGE] = JSON_CODEC.dump(RunUsage, own - before)


def add_usage(context: RunContext[Any], extras: dict[str, Any]) -> None:
    """Add a step's recorded usage to its run, both when the step has run and when it is replayed."""
    if _USAGE in extras:
        context.usage.incr(JSON_CODEC.load(RunUsage, extras[_USAGE]))


def deps_digest(context: RunContext[Any]) -> str | None:
    """Return a digest of the data in `deps`, which changes if a tool modifies it."""
    try:
        return None if context.deps is None else value_digest(context.deps)
    except RuntimeError:  # the thread of another tool is modifying it
        return None
