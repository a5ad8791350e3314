"""In-memory time series for the plots, covering the last 30 minutes."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from telha_queue.job import JobState
from telha_queue.render import counts
from telha_queue.render.internal import without_internal
from telha_queue.scope import Scope
from telha_queue.server.session import Session

INTERVAL_SECS = 5
RETENTION_SECS = 30 * 60
MAX_SCOPES = 64
"""Limit on the number of series. The least recently viewed scope is evicted."""
_MAX_SAMPLES = RETENTION_SECS // INTERVAL_SECS + 1


class Sample(NamedTuple):
    """Queue metrics at one point in time."""

    at_us: int
    completed: int
    """Jobs completed so far."""
    failed: int
    """Attempts failed so far."""
    wait_us: int
    """Wait time of the oldest ready job; 0 if no job is ready."""
    ready: int | None = 0
    """Jobs that could be leased; None if the backlog was too large to count them."""


class Histories:
    """One series for the whole queue, and one per scope starting at its first view. Thread-safe."""

    def __init__(self, session: Session) -> None:
        """`session` must have access to all scopes."""
        self._session = session
        self._lock = threading.Lock()
        self._series: dict[Scope | None, deque[Sample]] = {None: deque(maxlen=_MAX_SAMPLES)}  # In LRU order.

    def samples(self, scope: Scope | None) -> Sequence[Sample]:
        """Return at least one sample for a scope, or for the whole queue if `scope` is None."""
        with self._lock:
            series = self._series.pop(scope, None)
            is_new = series is None
            self._series[scope] = series = deque(maxlen=_MAX_SAMPLES) if series is None else series
            if len(self._series) > MAX_SCOPES:
                del self._series[next(key for key in self._series if key is not None)]
        if is_new or not series:
            self._sample_scope(scope)
        with self._lock:
            return tuple(series)

    def sample(self) -> None:
        """Append a sample to every series."""
        with self._lock:
            scopes = list(self._series)
        for scope in scopes:
            self._sample_scope(scope)

    def _sample_scope(self, scope: Scope | None) -> None:
        session = without_internal(self._session)
        now_us = session.now_us()
        ready_at_us = session.oldest_ready(scope)
        totals = session.throughput(scope)
        sample = Sample(now_us, totals.completed, totals.failed, 0)
        if ready_at_us is not None:
            is_small = session.counts(scope)[JobState.PENDING] <= counts.MAX_READY_SCAN_JOBS
            ready = session.ready_count(scope) if is_small else None
            sample = sample._replace(wait_us=max(now_us - ready_at_us, 0), ready=ready)
        with self._lock:
            if scope in self._series:
                self._series[scope].append(sample)
