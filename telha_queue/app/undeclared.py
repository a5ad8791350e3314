"""A proxy for a task that a producer names by its kind, without importing it."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Mapping, Set
from functools import lru_cache
from typing import Any

from telha_queue.app.handles import Handle
from telha_queue.app.source import QueueSource
from telha_queue.app.tasks import BoundTask
from telha_queue.errors import InvalidType
from telha_queue.tasks.codecs import JSON
from telha_queue.tasks.codecs.numpy_values import from_numpy
from telha_queue.tasks.codecs.typed import explain
from telha_queue.tasks.job import Job
from telha_queue.tasks.task import Task, task
from telha_queue.workflows.signals import as_json_data
from telha_queue.workflows.values import fields_of


class UndeclaredTask(BoundTask[..., Any, Handle[Any]]):
    """Takes any keyword arguments, and encodes each by its own type. Its results are plain JSON values."""

    def __init__(self, source: QueueSource, kind: str) -> None:
        super().__init__(source, _task_of(kind), _elsewhere)

    def _payload(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> bytes:
        try:
            data = as_json_data(kwargs)
            payload = JSON.encode(data)
        except (ValueError, TypeError, RecursionError) as error:
            reason = explain(error) if isinstance(error, ValueError) else str(error)
            raise InvalidType(f"the arguments of {self.kind!r} cannot be stored: {reason}") from None
        if data is not kwargs:
            for name, value in kwargs.items():
                if data[name] is not value and (problem := _needs_annotation(value)):
                    raise InvalidType(
                        f"argument {name} of {self.kind!r} has {problem}, or import the task. A task that is enqueued "
                        "by name has no known annotation that would restore the value"
                    )
        return payload


def _needs_annotation(argument: Any) -> str | None:
    """Describe a part of an argument whose JSON has another meaning than itself, and the remedy."""
    remaining = [argument]
    seen: dict[int, Any] = {}  # a field that is not stored may form a cycle; holding a value keeps its id unique
    while remaining:
        value = from_numpy(remaining.pop())
        if isinstance(value, (bytes, bytearray)):
            return "bytes; pass them as base64.urlsafe_b64encode(value).decode()"
        if isinstance(value, float):
            if not math.isfinite(value):
                return "NaN or an infinity; pass it as str(value)"
        elif not isinstance(value, (str, int, type(None))) and id(value) not in seen:
            seen[id(value)] = value
            if isinstance(value, Mapping):
                remaining += [*value, *value.values()]
            elif isinstance(value, (list, tuple, deque, Set)):
                remaining += value
            else:
                remaining += (fields_of(value) or {}).values()
    return None


def _elsewhere(job: Job) -> None:
    """The handler is in another program."""


@lru_cache(1024)
def _task_of(kind: str) -> Task[..., Any]:
    return task(kind, codec=JSON, keeps_result=True)(_elsewhere)
