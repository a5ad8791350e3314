"""Stands in for a task that a producer names by its kind, without importing it."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from telha_queue.app.handles import Handle
from telha_queue.app.source import QueueSource
from telha_queue.app.tasks import BoundTask
from telha_queue.errors import InvalidType
from telha_queue.worker import JSON, Job, task
from telha_queue.worker.task import Task
from telha_queue.worker.typed import explain
from telha_queue.workflows.signals import as_json_data


class UndeclaredTask(BoundTask[..., Any, Handle[Any]]):
    """Takes any keyword arguments, and encodes each by its own type. Its results are plain JSON values."""

    def __init__(self, source: QueueSource, kind: str) -> None:
        super().__init__(source, _task_of(kind), _elsewhere)

    def _payload(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> bytes:
        try:
            return JSON.encode(as_json_data(kwargs))
        except (ValueError, TypeError, RecursionError) as error:
            reason = explain(error) if isinstance(error, ValueError) else str(error)
            raise InvalidType(f"the arguments of {self.kind!r} cannot be stored: {reason}") from None


def _elsewhere(job: Job) -> None:
    """The handler is in another program."""


@lru_cache(1024)
def _task_of(kind: str) -> Task[..., Any]:
    return task(kind, codec=JSON, keeps_result=True)(_elsewhere)
