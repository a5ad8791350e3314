"""The memory engine's pending jobs by scope, kind and group, so that a scan can skip those that a limit blocks."""

from __future__ import annotations

from bisect import bisect_left, insort
from collections.abc import Container, Iterator
from heapq import heappop, heappush
from typing import Any, TypeVar

from telha_queue.engines.rules.store import StoredJob
from telha_queue.scope import SCOPE_BYTES

K = TypeVar("K")
Lane = tuple[bytes, str, str | None]
"""Scope, kind and group. The jobs of a lane have the same key in every limit."""
Branch = tuple[bytes | str | None, ...]
"""A lane or a prefix of one, such as a flow: a scope and a kind."""

LEASE_ORDER_OFFSET = SCOPE_BYTES + 1
"""Offset of (priority, created_at, job_id) in a key. This suffix defines the lease order across scopes."""


def lane_of(job: StoredJob) -> Lane:
    """Return a job's lane."""
    return job.scope, job.fields.kind, job.fields.group


def flow_of(job: StoredJob) -> Branch:
    """Return the branch of a job's scope and kind."""
    return job.scope, job.fields.kind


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
    """A tree of the keys of pending jobs. Any change invalidates iterators."""

    def __init__(self) -> None:
        self.timed: set[bytes] = set()
        """The jobs that have a `not_before` or an expiry."""
        self._children: dict[Branch, list[tuple[bytes, Branch | bytes]]] = {}
        """The branches of each branch, or the keys of a lane, each with its first place in lease order."""
        self._parked: set[Branch] = set()
        self._parked_until: list[tuple[int, bytes, Branch]] = []
        """A heap of (time, job key, lane). The key breaks ties, because a group of None cannot be compared."""

    def update(self, job: StoredJob, is_added: bool) -> None:
        self._set_parked(lane_of(job), False)
        self._update(lane_of(job), (job.key[LEASE_ORDER_OFFSET:], job.key), is_added)
        if job.fields.not_before or job.fields.expires_at:
            (self.timed.add if is_added else self.timed.remove)(job.key)

    def is_first(self, job: StoredJob) -> bool:
        """Whether a pending job is the first of its lane."""
        return self._children[lane_of(job)][0][1] == job.key

    def pending(self, scope: bytes | None, closed: Container[Branch] = ()) -> Iterator[bytes]:
        """Yield keys in lease order. The caller skips the rest of a lane or a flow by adding it to `closed`."""
        heap: list[tuple[bytes, Branch, int]] = []

        def push(branch: Branch, index: int) -> None:
            if index < len(children := self._children.get(branch, ())):
                heappush(heap, (children[index][0], branch, index))

        push(() if scope is None else (scope,), 0)
        while heap:
            _, branch, index = heappop(heap)
            if branch not in closed and branch[:2] not in closed:
                push(branch, index + 1)
                if isinstance(child := self._children[branch][index][1], bytes):
                    yield child
                else:
                    push(child, 0)

    def park(self, job: StoredJob, until_us: int) -> None:
        """Hide a job's lane from `pending` until one of its jobs changes, or `unpark` reaches `until_us`."""
        self._set_parked(lane_of(job), True)
        heappush(self._parked_until, (until_us, job.key, lane_of(job)))

    def unpark(self, at_us: int | None = None) -> None:
        """Restore the lanes that are parked until this time or earlier, or by default all."""
        while self._parked_until and (at_us is None or self._parked_until[0][0] <= at_us):
            self._set_parked(heappop(self._parked_until)[2], False)

    def _set_parked(self, lane: Branch, is_parked: bool) -> None:
        if (lane in self._parked) != is_parked:
            self._parked ^= {lane}
            self._update(lane[:-1], (self._children[lane][0][0], lane), not is_parked)

    def _update(self, branch: Branch, child: tuple[bytes, Branch | bytes], is_added: bool) -> None:
        """Add or remove a child, and move the branch within its parent if its first place changes."""
        old = self._children.get(branch, [])[:1]
        update_index(self._children, branch, child, is_added)
        new = self._children.get(branch, [])[:1]
        if branch and new != old:
            for place, _ in old:
                self._update(branch[:-1], (place, branch), False)
            for place, _ in new:
                self._update(branch[:-1], (place, branch), True)
