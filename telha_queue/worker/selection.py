"""Chooses the tasks of a worker that runs only some of them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from typing import Any, cast

from telha_queue.errors import ConfigError, short_repr
from telha_queue.tasks.task import AnyTask, unwrap_task

Selection = str | Iterable[Any] | None
"""A kind, or several kinds or tasks."""
_LISTED_KINDS = 10


def select_tasks(tasks: Sequence[AnyTask], only: Selection, exclude: Selection) -> list[AnyTask]:
    """Return the tasks in `only` that are not in `exclude`, and the queue's own. Raises ConfigError."""
    if only is None and exclude is None:
        return [*tasks]
    tasks = [cast("AnyTask", unwrap_task(task)) for task in tasks]
    known = {task.kind for task in tasks if not task._is_internal}
    chosen = known if only is None else _kinds(only, known)
    if exclude is not None:
        chosen = chosen - _kinds(exclude, known)
    if not chosen:
        raise ConfigError("the selection leaves the worker no task; change --only (only) or --except (exclude)")
    return [task for task in tasks if task.kind in chosen or task._is_internal]


def _kinds(selection: object, known: set[str]) -> set[str]:
    items = selection if isinstance(selection, Iterable) and not isinstance(selection, str) else [selection]
    kinds: list[Any] = [getattr(item, "kind", item) for item in items]
    for kind in kinds:
        if not isinstance(kind, str) or kind not in known:
            closest = ", ".join(get_close_matches(str(kind), known, _LISTED_KINDS, 0))
            raise ConfigError(f"no task has the kind {short_repr(kind)}; name each kind whole, such as: {closest}")
    return {*kinds}
