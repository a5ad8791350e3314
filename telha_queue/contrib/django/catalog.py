"""Finds a project's tasks and assigns their job kinds.

A task's kind is "QUEUE:MODULE.FUNCTION". A worker must list its kinds in advance, and lists at most 64. So each
queue also has the common kind "QUEUE:task", for the tasks that a worker cannot know about or has no room for.
"""

from __future__ import annotations

import sys
from collections.abc import Collection, Iterable
from functools import cache
from types import ModuleType
from typing import Any

from django.apps import apps
from django.utils.module_loading import module_has_submodule

from telha_queue._internal.eager_imports import import_eagerly
from telha_queue.config import MAX_KIND_BYTES, MAX_KINDS
from telha_queue.contrib.django.framework import Task


class Catalog:
    """The tasks of one backend. Creating it imports each application's `tasks` module, and `modules`."""

    def __init__(self, alias: str, queue_names: frozenset[str], modules: tuple[str, ...]) -> None:
        names = [f"{app.name}.tasks" for app in apps.get_app_configs() if module_has_submodule(app.module, "tasks")]
        tasks = [task for name in (*names, *modules) for task in _tasks_in(import_eagerly(name))]
        self._declared = {task.module_path: task for task in tasks}
        kinds = {_own_kind(task) for task in tasks if task.backend == alias}
        self._candidates = sorted(kind for kind in kinds if len(kind.encode()) <= MAX_KIND_BYTES)
        self.kinds_needed = len(self._candidates) + len(queue_names or {*map(queue_name_of, kinds)})
        """The number of kinds that a worker for all queues needs if each task has its own."""
        self._own_kinds = self._candidates if self.kinds_needed <= MAX_KINDS else []

    def find(self, path: str) -> Task[..., Any] | None:
        """Return the task with this `module_path`, or None. Never imports a module, so `path` may be untrusted."""
        if path in self._declared:
            return self._declared[path]
        module = sys.modules.get(path.rpartition(".")[0])
        return next((task for task in _tasks_in(module) if task.module_path == path), None) if module else None

    def kind_of(self, task: Task[..., Any]) -> str:
        """Return the kind with which to enqueue a task."""
        kind = _own_kind(task)
        return kind if kind in self._own_kinds else common_kind(task.queue_name)

    def worker_kinds(self, queue_names: Collection[str], unfinished_kinds: Iterable[str]) -> list[str]:
        """Return the kinds that a worker for these queues must lease.

        Any room that is left goes to kinds that the previous version of the project has used or may still use.
        """

        def select(*kinds: str) -> list[str]:
            return [kind for kind in dict.fromkeys(kinds) if queue_name_of(kind) in queue_names]

        current = select(*map(common_kind, queue_names), *self._own_kinds)
        return select(*current, *unfinished_kinds, *self._candidates)[: max(len(current), MAX_KINDS)]


load_catalog = cache(Catalog)
"""Return the `Catalog` for these arguments, creating it once per process."""


def common_kind(queue_name: str) -> str:
    """Return the kind of a queue's tasks that have none of their own."""
    return f"{queue_name}:task"


def queue_name_of(kind: str) -> str:
    """Return the name of the Django queue that a kind belongs to."""
    return kind.rpartition(":")[0]


def _own_kind(task: Task[..., Any]) -> str:
    return f"{task.queue_name}:{task.module_path}"


def _tasks_in(module: ModuleType) -> list[Task[..., Any]]:
    # isinstance would evaluate lazy objects.
    return [value for value in [*getattr(module, "__dict__", {}).values()] if issubclass(type(value), Task)]
