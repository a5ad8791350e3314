"""The memory engine's pending jobs by lane, so that a scan can skip the rest of a lane that a limit blocks."""

from __future__ import annotations

from bisect import bisect_left, insort
from collections.abc import Container, Iterator
from heapq import heappop, heappush, merge
from typing import Any, TypeVar

from telha_queue.engines.rules.store import StoredJob
from telha_queue.scope import SCOPE_BYTES

K = TypeVar("K")
Lane = tuple[bytes, str, str | None]
"""Scope, kind and group. The jobs of a lane have the same key in every limit."""

LEASE_ORDER_OFFSET = SCOPE_BYTES + 1
"""Offset of (priority, created_at, job_id) in a key. This suffix defines the lease order across scopes."""


def lane_of(job: StoredJob) -> Lane:
    """Return a job's lane."""
    return job.scope, job.fields.kind, job.fields.group


def update_index(index: dict[K, list[Any]], name: K, item: object, is_added: bool) -> None:
    """Add an item to one of several sorted lists, or remove it. Empty lists are deleted."""
    items = index.setdefault(name, [])
    if is_added:
        insort(items, item)
    else:
        del items[bisect_left(items, item)]
    if not items:
        del index[name]


class Lanes:
    """An index of the keys of pending jobs. An update invalidates iterators."""

    def __init__(self) -> None:
        self.keys: dict[Lane, list[bytes]] = {}
        self.timed: set[bytes] = set()
        """The jobs that have a `not_before` or an expiry."""
        self._heads: dict[bytes, list[tuple[bytes, Lane]]] = {}
        """The first key of each lane, by scope."""

    def update(self, job: StoredJob, is_added: bool) -> None:
        lane = lane_of(job)
        if lane in self.keys:
            update_index(self._heads, job.scope, (self.keys[lane][0], lane), False)
        update_index(self.keys, lane, job.key, is_added)
        if lane in self.keys:
            update_index(self._heads, job.scope, (self.keys[lane][0], lane), True)
        if job.fields.not_before or job.fields.expires_at:
            (self.timed.add if is_added else self.timed.remove)(job.key)

    def pending(self, scope: bytes | None, closed: Container[Lane] = ()) -> Iterator[bytes]:
        """Yield keys in lease order. The caller skips the rest of a lane by adding it to `closed`."""
        scans = [self._scan(each, closed) for each in (self._heads if scope is None else [scope])]
        return merge(*scans, key=lambda key: key[LEASE_ORDER_OFFSET:])

    def _scan(self, scope: bytes, closed: Container[Lane]) -> Iterator[bytes]:
        heads = ((key, lane, 0) for key, lane in self._heads.get(scope, ()))
        heap = [first] if (first := next(heads, None)) else []
        while heap:
            key, lane, index = heappop(heap)
            yield key
            if index == 0 and (head := next(heads, None)):
                heappush(heap, head)
            if lane not in closed and index + 1 < len(self.keys[lane]):
                heappush(heap, (self.keys[lane][index + 1], lane, index + 1))
