"""Validates the option `on_dead`. worker/reactions.py implements it."""

from __future__ import annotations

from inspect import Parameter
from typing import Any

from telha_queue.app.source import QueueSource
from telha_queue.app.tasks import BoundTask
from telha_queue.errors import ConfigError, short_repr
from telha_queue.job import JobSpec
from telha_queue.tasks.options import JobDefaults
from telha_queue.tasks.task import Task


def reaction_of(task: Task[..., Any], on_dead: object, source: QueueSource) -> JobSpec:
    """Return the kind and options of the job that follows a death. Raises ConfigError if it cannot take the payload."""
    if not isinstance(on_dead, BoundTask) or on_dead._source is not source:
        raise ConfigError(f"on_dead must be a task of the same app, not {short_repr(on_dead)}; declare it first")
    other = on_dead.task
    if other.kind == task.kind:
        raise ConfigError(f"task {task.kind!r} cannot be its own on_dead task; raise max_attempts instead")
    allowed = JobDefaults.__annotations__
    if other.defaults.keys() - allowed or on_dead._scope is not None or on_dead._transaction is not None:
        raise ConfigError(f"on_dead task {other.kind!r} can have no options but {', '.join(allowed)}")
    if other.codec.name != task.codec.name:
        raise ConfigError(f"on_dead task {other.kind!r} must have the codec of {task.kind!r}, {task.codec.name}")
    given, expected = task._signature.parameters, other._signature.parameters
    if given.keys() != expected.keys():
        raise ConfigError(
            f"on_dead task {other.kind}({', '.join(expected)}) must have the parameters of "
            f"{task.kind}({', '.join(given)}); it reads the failure from current_job().death"
        )
    for name, parameter in given.items():
        if parameter.default is not Parameter.empty and expected[name].default is Parameter.empty:
            raise ConfigError(f"on_dead task {other.kind!r} needs a default for {name}, because {task.kind!r} has one")
    return JobSpec(other.kind, **other.defaults)
