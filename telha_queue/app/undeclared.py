"""Stands in for a task that a producer names by its kind, without importing it."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterator, Mapping, Set
from functools import lru_cache
from typing import Any

from telha_queue.app.handles import Handle
from telha_queue.app.source import QueueSource
from telha_queue.app.tasks import BoundTask
from telha_queue.errors import InvalidType
from telha_queue.worker import JSON, Job, task
from telha_queue.worker.codecs.numpy_values import from_numpy
from telha_queue.worker.task import Task
from telha_queue.worker.typed import explain
from telha_queue.workflows.signals import as_json_data
from telha_queue.workflows.values import fields_of

_STORED_AS = {
    "float": 'NaN or an infinity, which is stored as a string such as "NaN"',
    "bytes": "bytes, which are stored as a string, normally in base64",
}
"""By the annotation that restores them, the values that any other annotation receives with another meaning."""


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
            self._warn_of_conversions({name: value for name, value in kwargs.items() if data[name] is not value})
        return payload

    def _warn_of_conversions(self, arguments: dict[str, Any]) -> None:
        for name, value in arguments.items():
            for annotation in _needed_annotations(value):
                self._source.warnings.warn(
                    (self.kind, annotation),
                    "task %r is enqueued by name, so its types are unknown, and argument %r has %s. The task receives "
                    "that string unless it annotates the value as %s; convert the value, or import the task",
                    self.kind, name, _STORED_AS[annotation], annotation,
                )  # fmt: skip


def _needed_annotations(argument: Any) -> Iterator[str]:
    """Yield the key in `_STORED_AS` of each such value within an argument."""
    remaining = [argument]
    seen: dict[int, Any] = {}  # a field that is not stored may form a cycle; holding a value keeps its id unique
    while remaining:
        value = from_numpy(remaining.pop())
        if isinstance(value, (bytes, bytearray)):
            yield "bytes"
        elif isinstance(value, float):
            if not math.isfinite(value):
                yield "float"
        elif not isinstance(value, (str, int, type(None))) and id(value) not in seen:
            seen[id(value)] = value
            if isinstance(value, Mapping):
                remaining += [*value, *value.values()]
            elif isinstance(value, (list, tuple, deque, Set)):
                remaining += value
            else:
                remaining += (fields_of(value) or {}).values()


def _elsewhere(job: Job) -> None:
    """The handler is in another program."""


@lru_cache(1024)
def _task_of(kind: str) -> Task[..., Any]:
    return task(kind, codec=JSON, keeps_result=True)(_elsewhere)
