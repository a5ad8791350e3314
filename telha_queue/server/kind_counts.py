"""The counts by kind that pages, samplers and scrapes share. Producers name kinds, so there can be any number."""

from __future__ import annotations

import threading
from collections.abc import Callable, Hashable
from typing import Any, TypeVar, cast

from telha_queue.job import Exact, JobState
from telha_queue.queue import Queue
from telha_queue.render.control_jobs import INTERNAL_KINDS
from telha_queue.render.counts import sum_of
from telha_queue.render.internal import without_internal
from telha_queue.render.source import Source
from telha_queue.render.workers import UnservedKind, unserved_among
from telha_queue.scope import Scope

MAX_FRESH_KINDS = 2000
"""A read of this many kinds or fewer is never reused."""
REUSE_PER_KIND_US = 500
"""Many times the CPU time that a kind costs all readers together, which bounds their share of the server's time."""
_Value = TypeVar("_Value")


class KindCounts:
    """One read of a scope's counts by kind, and the values derived from it. Thread-safe; callers must change none."""

    def __init__(self, source: Source, scope: Scope | None) -> None:
        self._source = without_internal(cast(Queue, source)) if scope is None else source
        self._scope = scope
        self.by_kind = self._source.counts_by_kind(scope)
        self.total = sum_of(self.by_kind.values())
        self._control_kinds = [Exact(kind) for kind in INTERNAL_KINDS if kind in self.by_kind]
        self.control = sum_of([self.by_kind[kind] for kind in INTERNAL_KINDS if kind in self.by_kind])
        self.headline = {state: count - self.control[state] for state, count in self.total.items()}
        """The total without control jobs."""
        self.is_reusable = len(self.by_kind) > MAX_FRESH_KINDS
        """Whether the read is cached, and so may be out of date."""
        self._locks: dict[Hashable, threading.Lock] = {}
        self._derived: dict[Hashable, Any] = {}

    def derived(self, key: Hashable, compute: Callable[[], _Value]) -> _Value:
        """Compute a value once for this read. Any reader with the same scopes may receive it."""
        with self._locks.setdefault(key, threading.Lock()):  # one for each value, because `compute` takes other locks
            if key not in self._derived:
                self._derived[key] = compute()
            return cast(_Value, self._derived[key])

    def of_scope(self, scope: Scope) -> dict[JobState, int]:
        """Return one scope's counts without control jobs, which also take time in proportion to its kinds."""

        def read() -> dict[JobState, int]:
            control = self._source.counts(scope, self._control_kinds) if self._control_kinds else {}
            return {state: max(count - control.get(state, 0), 0) for state, count in self._source.counts(scope).items()}

        return self.derived(scope, read)

    def unserved(self) -> list[UnservedKind]:
        """Return the kinds that have waiting jobs and no worker."""
        return self.derived("unserved", lambda: unserved_among(self._source, self._scope, self.by_kind))


class KindCountsCache:
    """Keeps a large read for a time in proportion to its size, on the queue's clock. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._entries: dict[Hashable, tuple[range, KindCounts]] = {}  # with the times at which each is valid

    def read(self, source: Source, accessible: frozenset[Scope] | None, scope: Scope | None) -> KindCounts:
        """Return a scope's counts. The caller must have authorized `source`, whose scopes are `accessible`."""
        key = accessible, scope
        if self._entries:
            with self._lock:
                now_us = source.now_us()
                self._entries = {each: entry for each, entry in self._entries.items() if now_us in entry[0]}
                if key in self._entries:
                    return self._entries[key][1]
        counts = KindCounts(source, scope)  # without the lock, so that other tenants do not wait
        if not counts.is_reusable:
            return counts
        now_us = source.now_us()
        valid_us = range(now_us, now_us + len(counts.by_kind) * REUSE_PER_KIND_US)
        with self._lock:
            return self._entries.setdefault(key, (valid_us, counts))[1]
