"""Chooses the kinds that get their own metric series. Producers name kinds, so there can be any number."""

from __future__ import annotations

import heapq
from collections.abc import Callable, Iterable, Mapping

from telha_queue.job import JobState
from telha_queue.reports import WorkerInfo
from telha_queue.server.http.scope_metrics import OTHER

MAX_LABELS = 1000


class KindLabels:
    """Keeps the selection between scrapes, so that series do not flap. Not thread-safe."""

    def __init__(self) -> None:
        self._selected: set[str] = set()

    def update(
        self, counts: Mapping[str, Mapping[JobState, int]], died: Iterable[str], workers: Iterable[WorkerInfo]
    ) -> Callable[[str], str]:
        """Return a function from a kind to its label, which is `OTHER` for all but `MAX_LABELS` kinds.

        Kinds that a worker names come first, and then those that have run, because a producer can cause neither alone.
        """
        named, previous = {kind for worker in workers for kind in worker.kinds or ()}, self._selected

        def rank(kind: str) -> tuple[bool, bool, bool, int]:
            row = counts.get(kind, {})
            has_run = bool(row.get(JobState.LEASED) or row.get(JobState.COMPLETED))
            return kind in named, has_run, kind in previous, sum(row.values())

        def label(kind: str) -> str:
            if len(selected) < MAX_LABELS:  # for a kind that appears during the scrape
                selected.add(kind)
            return kind if kind in selected else OTHER

        self._selected = selected = set(heapq.nlargest(MAX_LABELS, dict.fromkeys([*counts, *died]), rank))
        return label
