"""Prometheus metrics of a bounded number of scopes, and of all others together.

Choosing the scopes takes a number of calls that does not depend on how many exist.

Any scope can join until the selection is full. After that, only an unhealthy one can, by replacing a scope that has
been healthy for `HOLD_US`, or that has been selected as unhealthy for that long and has less than half its score.

A scrape finds the latest deaths at once, and also the longest wait unless that job was delayed. For other waits,
successive scrapes sweep the pending jobs, skipping the rest of a large backlog.
"""

from __future__ import annotations

import heapq
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from telha_queue.job import JobState
from telha_queue.render import scopes
from telha_queue.render.counts import STATES
from telha_queue.scope import SCOPE_BYTES, Scope
from telha_queue.server.kind_counts import KindCounts
from telha_queue.server.session import Session

OTHER = "(other)"
"""The label of the remaining scopes. A scope with this name is labelled with its UUID."""
UNHEALTHY_US = 60_000_000
"""A scope is unhealthy if its score, the wait of its oldest ready job, is at least this."""
DEATH_US = 300_000_000
"""A death in the last `HOLD_US` scores like a wait of this length."""
HOLD_US = 900_000_000
"""How long a selected scope cannot be replaced after it turns unhealthy. Also how long a recovery takes to count."""
SWEEP_PAGES = 10
PAGE_JOBS = 200
MAX_SUSPECTS = 50
"""Scopes from the sweep whose wait one scrape measures."""
_RUNNERS_UP = 10
"""Unselected scopes with the longest waits, which the next scrape measures again."""
_NEVER = -HOLD_US


class ScopeMetrics:
    """Keeps the selection of scopes, and the counters of the others, between scrapes. Not thread-safe."""

    def __init__(self, core: Any, size: int) -> None:
        """`core` is the module `prometheus_client.core`."""
        self._core = core
        self._selection = ScopeSelection(size)
        self._labels: dict[Scope, str] = {}
        self._other_ended: Counter[str] = Counter()
        self._moved_ended: Counter[str] = Counter()
        """The counts that scopes had on entering the selection, minus those that they had on leaving it."""

    def collect(self, session: Session, recent: KindCounts, deaths_us: Mapping[Scope, int]) -> Iterable[Any]:
        """Return the metrics, given the whole queue's job counts."""
        waits_us, other_wait_us = self._selection.update(session, deaths_us)
        labels = {scope: self._labels.get(scope) or _label(session.known_scope(scope)) for scope in waits_us}
        counts = {scope: Counter(recent.of_scope(scope)) for scope in labels}
        totals = Counter(recent.total)
        ended = self._read_ended(session, labels)
        rows = [(label, counts[scope], waits_us[scope], ended[scope]) for scope, label in labels.items()]
        rows.append((OTHER, totals - sum(counts.values(), Counter[JobState]()), other_wait_us, self._other_ended))

        gauge, counter = self._core.GaugeMetricFamily, self._core.CounterMetricFamily
        jobs = gauge("telha_queue_scope_jobs", "Jobs in the scope.", labels=["scope", "state"])
        waits = gauge("telha_queue_scope_oldest_ready_seconds", "Longest wait of a ready job.", labels=["scope"])
        attempts = counter("telha_queue_scope_ended", "Attempts finished in the scope.", labels=["scope", "ending"])
        for label, by_state, wait_us, by_ending in rows:
            for state in STATES:
                jobs.add_metric([label, str(state)], by_state[state])
            waits.add_metric([label], wait_us / 1_000_000)
            for ending, count in by_ending.items():
                attempts.add_metric([label, ending], count)
        return jobs, waits, attempts

    def _read_ended(self, session: Session, labels: dict[Scope, str]) -> dict[Scope, Counter[str]]:
        """Read the scopes' counters and adopt the new selection, which must not make the others' counters jump."""
        total = session.throughput(None)._asdict()  # first, or a new attempt could count towards OTHER
        ended = {scope: Counter(session.throughput(scope)._asdict()) for scope in self._labels | labels}
        previous = self._labels if self._other_ended else labels
        for ending, count in total.items():
            before, after = (sum(ended[scope][ending] for scope in each) for each in (previous, labels))
            self._other_ended[ending] = max(self._other_ended[ending], count - before + self._moved_ended[ending])
            self._moved_ended[ending] += after - before
        self._labels = labels
        return ended


def _label(scope: Scope) -> str:
    return scopes.key_form(scope) if scope.name == OTHER else scopes.label(scope)


class _Entry(NamedTuple):
    """The state of a selected scope. Both times are `_NEVER` if it has always been healthy."""

    held_at_us: int
    """When its hold began: when it was selected as unhealthy, or turned unhealthy after `HOLD_US` of health."""
    unhealthy_at_us: int
    """When it was last seen unhealthy."""


class ScopeSelection:
    """At most `size` scopes. One is replaced only by an unhealthy scope, so series do not flap."""

    def __init__(self, size: int) -> None:
        self._size = size
        self._entries: dict[Scope, _Entry] = {}
        self._runners_up: list[Scope] = []
        self._cursor: bytes | None = None

    def update(self, session: Session, deaths_us: Mapping[Scope, int]) -> tuple[dict[Scope, int], int]:
        """Return the wait of each selected scope, and the longest wait found in the others.

        `session` must omit the internal scopes.
        """
        now_us = session.now_us()
        died = [scope for scope, at_us in deaths_us.items() if now_us - at_us < HOLD_US]
        candidates = [*self._entries, *self._runners_up, *heapq.nlargest(self._size, died, key=deaths_us.__getitem__)]
        if session.oldest_ready(None) is not None:
            candidates += self._sweep(session, now_us)
        if len(self._entries) < self._size:
            candidates += session.scopes()[: self._size]
        waits_us = _waits_us(session, candidates, now_us)
        # Read last: a job that is leased meanwhile must not leave a wait that no measured scope explains.
        longest_us = _wait_us(session.oldest_ready(None), now_us)
        if longest_us >= UNHEALTHY_US and longest_us > max(waits_us.values(), default=0):
            waits_us |= _waits_us(session, _scopes_with_job_from(session, now_us - longest_us), now_us)

        scores_us = waits_us | {scope: max(waits_us[scope], DEATH_US) for scope in died if scope in waits_us}
        self._select(scores_us, now_us)
        others = [scope for scope, wait_us in waits_us.items() if wait_us and scope not in self._entries]
        self._runners_up = heapq.nlargest(_RUNNERS_UP, others, key=waits_us.__getitem__)
        selected = {scope: waits_us[scope] for scope in self._entries}
        unexplained_us = longest_us if longest_us > max(waits_us.values(), default=0) else 0
        return selected, max([unexplained_us, *(waits_us[scope] for scope in others)])

    def _select(self, scores_us: dict[Scope, int], now_us: int) -> None:
        entries = self._entries
        for scope, entry in entries.items():
            if scores_us[scope] >= UNHEALTHY_US:
                is_new = now_us - entry.unhealthy_at_us >= HOLD_US
                entries[scope] = _Entry(now_us if is_new else entry.held_at_us, now_us)
        for scope in sorted(scores_us.keys() - entries.keys(), key=lambda each: (-scores_us[each], each.key)):
            is_unhealthy = scores_us[scope] >= UNHEALTHY_US
            if len(entries) >= self._size:
                weaker = [
                    each for each in entries if self._can_replace(each, scores_us[each], scores_us[scope], now_us)
                ]
                if not (is_unhealthy and weaker):
                    return
                del entries[min(weaker, key=lambda each: (scores_us[each], entries[each].unhealthy_at_us, each.key))]
            entries[scope] = _Entry(now_us, now_us) if is_unhealthy else _Entry(_NEVER, _NEVER)

    def _can_replace(self, scope: Scope, score_us: int, rival_us: int, now_us: int) -> bool:
        """Whether a scope can be replaced: it has recovered, or its hold is over and the rival scores twice as high."""
        held_at_us, unhealthy_at_us = self._entries[scope]
        if now_us - unhealthy_at_us >= HOLD_US:
            return True
        return now_us - held_at_us >= HOLD_US and rival_us > 2 * max(score_us, UNHEALTHY_US)

    def _sweep(self, session: Session, now_us: int) -> list[Scope]:
        """Continue through the pending jobs in key order, and return the scopes that seem to have waited longest.

        Pauses and limits are ignored here. The sweep halts rather than pass over a scope that may be unhealthy.
        """
        suspects: dict[Scope, int] = {}
        long_waiting: set[Scope] = set()
        for _ in range(SWEEP_PAGES):
            jobs = session.list(None, state=JobState.PENDING, limit=PAGE_JOBS, after=self._cursor)
            for job in jobs:
                wait_us = 0 if job.is_held else now_us - max(job.created_at, job.not_before or 0)
                if job is jobs[-1] and len(jobs) == PAGE_JOBS:  # the scope's unread jobs may be older
                    wait_us = max(wait_us, UNHEALTHY_US)
                if wait_us > 0 and job.scope not in self._entries:
                    suspects[job.scope] = max(wait_us, suspects.get(job.scope, 0))
                    if wait_us >= UNHEALTHY_US:
                        long_waiting.add(job.scope)
                self._cursor = job.key[: SCOPE_BYTES + 1].ljust(len(job.key), b"\xff")
                if len(long_waiting) == MAX_SUSPECTS:
                    return [*long_waiting]
            if len(jobs) < PAGE_JOBS:
                self._cursor = None
                break
        return heapq.nlargest(MAX_SUSPECTS, suspects, key=suspects.__getitem__)


def _scopes_with_job_from(session: Session, at_us: int) -> list[Scope]:
    """Find pending jobs by their creation time. This misses a job that was delayed, which is left to the sweep."""
    jobs = session.list(None, state=JobState.PENDING, since=at_us, until=at_us + 1, limit=_RUNNERS_UP)
    return [job.scope for job in jobs]


def _waits_us(session: Session, scopes: Iterable[Scope], now_us: int) -> dict[Scope, int]:
    return {scope: _wait_us(session.oldest_ready(scope), now_us) for scope in dict.fromkeys(scopes)}


def _wait_us(ready_at_us: int | None, now_us: int) -> int:
    return 0 if ready_at_us is None else max(now_us - ready_at_us, 0)
