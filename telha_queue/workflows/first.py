"""Runs a `first` step: a gather that stores only the earliest result, and cancels the other children."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Any
from uuid import UUID

from telha_queue.job import JobRecord, JobSpec, JobState, Unique
from telha_queue.membership import RACE_LOST
from telha_queue.workflows.control import wake_after
from telha_queue.workflows.gather import Gather
from telha_queue.workflows.replay import InvalidStep, Replay

MAX_CHILDREN = 32
"""Each needs a wake job."""


def first(
    replay: Replay, name: str, specs: Sequence[JobSpec], timeout_secs: float | timedelta | None
) -> tuple[int, Any]:
    """See `Flow.first`."""
    if not 1 <= len(specs) <= MAX_CHILDREN:
        replay.halt(InvalidStep(f"first {name!r} has {len(specs)} children; give it 1 to {MAX_CHILDREN}"))
    return _First(replay, timeout_secs).run(name, specs).popitem()


class _First(Gather):
    """A gather that, once a child has completed, cancels the others and collects only the earliest result."""

    step_type = "first"

    def _undecided(self) -> Iterable[tuple[int, JobRecord | None]]:
        children = [] if self._results else [*super()._undecided()]
        if not (completed := self._completed(children)):
            return children
        self._cancel(RACE_LOST)
        # Another may have completed between two reads.
        return [min(self._completed(self._read([position for position, _ in children])) or completed)[1:]]

    def _completed(self, children: Iterable[tuple[int, JobRecord | None]]) -> list[tuple[int, int, JobRecord]]:
        return [
            (child.ended_at or 0, position, child)
            for position, child in children
            if child is not None and child.state is JobState.COMPLETED and self._ended_in_time(child)
        ]

    def _enqueue(self) -> bool:
        return bool(self._results) or super()._enqueue()

    def _wake_jobs(self) -> list[JobSpec]:
        return [
            wake_after(self._parent, [each])._replace(unique=Unique.one_waiting(self._wake_key(each)))
            for each in self._unfinished
        ]

    def _wake_key(self, child: UUID) -> str:
        """Several workflows may wait for a shared child."""
        return f"end of child {child} for {self._parent.job_id}" if self.step.shares else f"end of child {child}"

    def _expected(self) -> Iterable[int]:
        return [self._indexes[position] for position in self._results]
