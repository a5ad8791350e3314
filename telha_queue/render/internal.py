"""Internal scopes, which hold an integration's own messages. Monitors leave them out unless they are selected."""

from __future__ import annotations

import builtins
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Protocol, TypeVar, cast

from telha_queue.config import MAX_BATCH_JOBS, MAX_KINDS
from telha_queue.data import MAX_SCAN, Data
from telha_queue.engines.rules.limits import matches_kind
from telha_queue.errors import InvalidScope, PermissionDenied
from telha_queue.facade.arguments import kind_filter
from telha_queue.job import Exact, JobRecord, JobState, KindArgument
from telha_queue.render.counts import sum_of
from telha_queue.render.paging import search_without
from telha_queue.scope import Scope
from telha_queue.search import JobFilter, SearchPage

if TYPE_CHECKING:
    from telha_queue.queue import Queue

INTERNAL_SCOPES_FAMILY = "telha.internal_scopes"
"""Application data whose keys are those of the internal scopes. The values are empty."""


class _HasData(Protocol):
    def data(self, family: str, /) -> Data: ...


_Source = TypeVar("_Source", bound=_HasData)


def mark_internal(queue: Queue, scope: Scope) -> None:
    """Record that a scope is internal."""
    if queue.data(INTERNAL_SCOPES_FAMILY).get(scope.key) is None:
        with queue.transaction() as tx:
            tx.put(INTERNAL_SCOPES_FAMILY, scope.key, b"")


def internal_scopes(source: _HasData) -> list[Scope]:
    """Return the internal scopes. There are none for a token that lists its scopes, because it has selected them."""
    found = []
    with suppress(PermissionDenied):
        for key, _ in source.data(INTERNAL_SCOPES_FAMILY).scan(limit=MAX_SCAN):
            with suppress(InvalidScope):
                found.append(Scope(key))
    return found


def without_internal(source: _Source) -> _Source:
    """Return a view of a queue or server session whose counts, lists and searches of all scopes omit internal ones.

    Other calls, and those for one scope, are unchanged.
    """
    hidden = internal_scopes(source)
    return cast(_Source, _View(cast("Queue", source), hidden)) if hidden else source


class _View:
    """Subtracts the internal scopes from totals, because adding up the others would take a call for each tenant."""

    def __init__(self, source: Queue, hidden: builtins.list[Scope]) -> None:
        self._source = source
        self._hidden = hidden

    def __getattr__(self, name: str) -> Any:
        return getattr(self._source, name)

    def scopes(self) -> builtins.list[Scope]:
        return [scope for scope in self._source.scopes() if scope not in self._hidden]

    def counts(self, scope: Scope | None = None, kinds: KindArgument = None) -> dict[JobState, int]:
        if scope is not None:
            return self._source.counts(scope, kinds)
        selection = kind_filter(kinds)
        rows = [row for kind, row in self.counts_by_kind().items() if not selection or matches_kind(kind, selection)]
        return sum_of(rows)

    def counts_by_kind(self, scope: Scope | None = None) -> dict[str, dict[JobState, int]]:
        """The calls are not atomic, so read the internal scopes twice and subtract the larger count."""
        if scope is not None:
            return self._source.counts_by_kind(scope)
        before, totals, after = self._hidden_counts(), self._source.counts_by_kind(None), self._hidden_counts()
        for kind in (before.keys() | after.keys()) & totals.keys():
            row = totals[kind]
            hidden = max(before.get(kind, Counter()), after.get(kind, Counter()), key=Counter.total)
            if sum(row.values()) > hidden.total():
                totals[kind] = {state: max(count - hidden[state], 0) for state, count in row.items()}
            else:
                del totals[kind]
        return totals

    def _hidden_counts(self) -> dict[str, Counter[JobState]]:
        counts: dict[str, Counter[JobState]] = {}
        for scope in self._hidden:
            for kind, row in self._source.counts_by_kind(scope).items():
                counts.setdefault(kind, Counter()).update(row)
        return counts

    def ready_count(self, scope: Scope | None = None, kinds: KindArgument = None) -> int:
        return sum(self.ready_counts_by_kind(scope, kinds).values())

    def ready_counts_by_kind(self, scope: Scope | None = None, kinds: KindArgument = None) -> dict[str, int]:
        if scope is not None:
            return self._source.ready_counts_by_kind(scope, kinds)
        ready = Counter(self._source.ready_counts_by_kind(None, kinds))
        for hidden in self._hidden:
            ready -= Counter(self._source.ready_counts_by_kind(hidden, kinds))
        visible = self.counts_by_kind() if ready else {}
        return {kind: count for kind, count in ready.items() if kind in visible}

    def oldest_ready(self, scope: Scope | None = None, kinds: KindArgument = None) -> int | None:
        since_us = self._source.oldest_ready(scope, kinds)
        if scope is not None or since_us is None:
            return since_us
        if all(self._source.oldest_ready(hidden, kinds) != since_us for hidden in self._hidden):
            return since_us
        selection = kind_filter(kinds)
        pending = [kind for kind, row in self.counts_by_kind().items() if kind and row[JobState.PENDING]]
        pending = [kind for kind in pending if not selection or matches_kind(kind, selection)]
        if len(pending) > MAX_KINDS and len(tenants := self.scopes()) <= len(pending):
            times_us = [self._source.oldest_ready(each, kinds) for each in tenants]
        else:  # ask by kind, and for each tenant only about the kinds that internal scopes have too
            times_us, hidden_kinds = [], self._hidden_counts()
            for kind in pending:
                is_shared = kind in hidden_kinds and hidden_kinds[kind][JobState.PENDING]
                scopes: Sequence[Scope | None] = self.scopes() if is_shared else [None]
                times_us += [self._source.oldest_ready(each, Exact(kind)) for each in scopes]
        return min((at_us for at_us in times_us if at_us is not None), default=None)

    def list(
        self, scope: Scope | None = None, *, limit: int = 100, after: JobRecord | bytes | None = None, **options: Any
    ) -> builtins.list[JobRecord]:
        if scope is not None:
            return self._source.list(scope, limit=limit, after=after, **options)
        jobs: builtins.list[JobRecord] = []
        page_jobs = limit
        while True:
            page = self._source.list(None, limit=page_jobs, after=after, **options)
            jobs += self._visible(page)
            if len(jobs) >= limit or len(page) < page_jobs:
                return jobs[:limit]
            after, page_jobs = page[-1], MAX_BATCH_JOBS

    def search(self, which: JobFilter, *, limit: int = 100, after: str | None = None) -> SearchPage:
        """A lookup by id or idempotency key asks for particular jobs, so it also finds internal ones."""
        if any(field is not None for field in (which.scope, which.id_prefix, which.idempotency_key)):
            return self._source.search(which, limit=limit, after=after)
        return search_without(self._source, which, lambda job: job.scope in self._hidden, limit, after)

    def _visible(self, jobs: builtins.list[JobRecord]) -> builtins.list[JobRecord]:
        return [job for job in jobs if job.scope not in self._hidden]
