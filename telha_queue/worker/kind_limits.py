"""Counts a worker's jobs against each task's own `concurrency`, and against the number of task processes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache, partial

from telha_queue.engines.long_filter import MAX_CACHED_FILTERS
from telha_queue.job import Exact
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.lanes import Share


@dataclass(slots=True, eq=False)
class _Limit:
    label: str
    """Completes "2 of 2 ..."."""
    total: int
    free: int = field(init=False)
    """The remaining number of jobs, running or prefetched."""

    def __post_init__(self) -> None:
        self.free = self.total


class KindLimits:
    """The limits of a worker's kinds. Not thread-safe: requires the `Slots` lock."""

    def __init__(self, by_kind: dict[str, list[_Limit]]) -> None:
        self._by_kind = by_kind
        self.reached = {limit for limits in by_kind.values() for limit in limits if not limit.free}
        self._open_kinds = lru_cache(MAX_CACHED_FILTERS)(partial(_open_kinds, by_kind))
        """Returns the same tuple of kinds each time, which the queue validates once."""

    @classmethod
    def of(cls, tasks: Sequence[AnyTask], processes: int) -> KindLimits | None:
        """Return the tasks' limits, or None if they have none. All process tasks share one limit."""
        shared = _Limit("processes", processes)
        by_kind: dict[str, list[_Limit]] = {}
        for task in tasks:
            if task.limits.concurrency is not None:
                by_kind.setdefault(task.kind, []).append(_Limit(f"for {task.kind}", task.limits.concurrency))
            if task.limits.is_process:
                by_kind.setdefault(task.kind, []).append(shared)
        return cls(by_kind) if by_kind else None

    def restrict(self, share: Share, count: int) -> tuple[int, tuple[Exact, ...]]:
        """Return how many of `count` jobs the share may lease without exceeding a limit, and of which kinds."""
        kinds, limits = self._open_kinds(share, frozenset(self.reached))
        return min([count, *(limit.free for limit in limits)]), kinds

    def adjust(self, jobs: Iterable[RunningJob], change: int) -> None:
        """Add `change` to the room under each limit of each job."""
        for job in jobs:
            for limit in self._by_kind.get(job.task.kind, ()):
                limit.free += change
                (self.reached.discard if limit.free else self.reached.add)(limit)


def _open_kinds(
    limits: dict[str, list[_Limit]], share: Share, reached: frozenset[_Limit]
) -> tuple[tuple[Exact, ...], set[_Limit]]:
    """Return the share's kinds that have reached no limit, and their limits."""
    kinds = tuple(kind for kind in share.kinds if reached.isdisjoint(limits.get(kind, ())))
    return kinds, {limit for kind in kinds for limit in limits.get(kind, ())}
