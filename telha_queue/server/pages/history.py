"""Samples and stores throughput and wait times by kind for the charts, and decides which scopes have their own."""

from __future__ import annotations

import logging
import struct
import threading
import time
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from heapq import nlargest
from typing import NamedTuple

from telha_queue.data import MAX_SCAN
from telha_queue.errors import InvalidScope, JobError, StoreClosed
from telha_queue.job import Exact, JobState
from telha_queue.render import counts
from telha_queue.render.control_jobs import INTERNAL_KINDS
from telha_queue.render.internal import internal_scopes, without_internal
from telha_queue.scope import SCOPE_BYTES, Scope
from telha_queue.server.kind_counts import KindCounts
from telha_queue.server.pages.buckets import (
    HOUR_US,
    MAX_KINDS,
    MINUTE_US,
    OTHER,
    PERIODS,
    Bucket,
    Interval,
    Kinds,
    Period,
    Values,
    add_to,
    combined,
    limited,
)
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter

FAMILY = "telha.history"
"""Only a caller with access to all scopes can read it through a server."""
_QUEUE, _SCOPE = b"q", b"s"
_ACTIVITY = struct.Struct(">qq")
_ROWS_PER_WRITE = 250

Changes = dict[bytes, bytes | None]
"""New values by key. None deletes the row."""
INTERVAL_SECS = 10
MAX_SCOPES = 64
"""Scopes with a history of their own. A viewed scope displaces the one that was viewed least recently."""
MAX_WAITING_KINDS = 12
"""Kinds whose wait is measured in each sample of a scope: those with the most pending jobs."""
_SAVE_US = MINUTE_US
_MAX_INTERVAL_US = 10 * MINUTE_US
"""A longer time between two samples, as in an outage, is a gap."""
_IDLE_US = 7 * 24 * HOUR_US
"""A scope with nothing to show for this long loses its history."""
_MAX_UNSAVED = 3600 // INTERVAL_SECS
_RECENT_INTERVALS = 3
_BACKLOG_SECS = 5
_STOP_SECS = 3
"""How long stopping waits for the last write, which blocks while a database is unreachable."""
_SLEEP_FACTOR = 20
"""A measurement is repeated after at least this many times its duration, because a large backlog can make it slow."""

_log = logging.getLogger("telha_queue.server")

Counters = Mapping[bytes, tuple[int, int]]
Sample = dict[bytes | None, Interval]
"""By scope key. None is the whole queue."""


class Activity(NamedTuple):
    """When a scope's charts were last viewed, and when it last had something to show."""

    viewed_us: int = 0
    active_us: int = 0


class HistoryRows:
    """Stores the history as application data. A scope is given by its key, and None is the whole queue.

    Servers on one PostgreSQL queue read the same counters, and write without locking. Each extends the stored bucket
    from its `until_us`, so whichever write is last leaves a valid bucket, and a write can be repeated.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        self._data = session.data(FAMILY)

    def read(self, scope: bytes | None, period: Period, unsaved: Sequence[Interval]) -> dict[int, Bucket]:
        """Return a period's buckets by index, including the intervals that may not have been written yet."""
        stored = (Bucket.decode(value) for _, value in self._data.scan(_ring(scope, period), limit=MAX_SCAN))
        buckets = {bucket.index: bucket for bucket in stored if bucket}
        for interval in unsaved:
            for index in interval.indexes(period):
                buckets.setdefault(index, Bucket(index)).add(interval, period)
        return buckets

    def additions(self, scope: bytes | None, intervals: Sequence[Interval]) -> Changes:
        """Return the changes that add intervals, which must be in order, to every period."""
        changes: Changes = {}
        for period in PERIODS:
            buckets: dict[bytes, Bucket] = {}
            for interval in intervals:
                for index in filter(period.indexes(intervals[-1].end_us).__contains__, interval.indexes(period)):
                    key = _ring(scope, period) + bytes([index % period.buckets])
                    bucket = buckets.get(key) or Bucket.decode(self._data.get(key))
                    buckets[key] = bucket if bucket and bucket.index == index else Bucket(index)
                    buckets[key].add(interval, period)
            changes |= {key: bucket.encode(self._session.config.max_payload_bytes) for key, bucket in buckets.items()}
        return changes

    def scopes(self) -> Iterator[tuple[bytes, Activity]]:
        """Yield every scope that has any row, so that rows left by a race between servers are found too."""
        after = None
        while rows := self._data.scan(_SCOPE, after=after, limit=1):
            key, value = rows[0]
            scope = key[1 : 1 + SCOPE_BYTES]
            if len(scope) == SCOPE_BYTES:
                has_activity = key == _SCOPE + scope and len(value) == _ACTIVITY.size
                yield scope, Activity(*_ACTIVITY.unpack(value)) if has_activity else Activity()
            after = max(key, _SCOPE + scope + b"\xff") if len(scope) == SCOPE_BYTES else key

    def activity(self, scope: bytes, activity: Activity) -> Changes:
        """Return the change that stores a scope's activity."""
        return {_SCOPE + scope: _ACTIVITY.pack(*activity)}

    def removal(self, scope: bytes) -> Changes:
        """Return the changes that delete a scope's history."""
        return {key: None for key, _ in self._data.scan(_SCOPE + scope, limit=MAX_SCAN)}

    def write(self, changes: Mapping[bytes, bytes | None]) -> None:
        """Apply changes, in several transactions if there are many."""
        rows = list(changes.items())
        for start in range(0, len(rows), _ROWS_PER_WRITE):
            with self._session.transaction() as tx:
                for key, value in rows[start : start + _ROWS_PER_WRITE]:
                    if value is None:
                        tx.delete(FAMILY, key)
                    else:
                        tx.put(FAMILY, key, value)


def _ring(scope: bytes | None, period: Period) -> bytes:
    return (_QUEUE if scope is None else _SCOPE + scope) + period.name[0].encode()


class Backlog(NamedTuple):
    """The ready jobs at one point in time."""

    at_us: int
    wait_us: int = 0
    """Wait time of the oldest ready job; 0 if no job is ready."""
    ready: int | None = 0
    """Jobs that could be leased, without control jobs; None if the backlog was too large to count them."""


class Histories:
    """The history of the whole queue and of some scopes. One thread samples and saves, and any thread may read.

    Reads are not authorized: the caller must check that its principal may read the scope.
    """

    def __init__(self, session: Session, throughput: ThroughputCounter) -> None:
        """`session` must have access to all scopes."""
        self._session = session
        self._throughput = throughput
        self._rows = HistoryRows(session)
        self._previous: tuple[int, Counters] | None = None
        self._active_us: dict[bytes, int] = {}  # each sampled scope's `Activity.active_us`
        self._saved_us: int | None = None
        self._is_failing = False
        self._lock = threading.Lock()  # guards the rest
        self._unsaved: deque[Sample] = deque(maxlen=_MAX_UNSAVED)
        self._recent: deque[Sample] = deque(maxlen=_RECENT_INTERVALS)
        self._viewed_us: dict[bytes, int] = {}  # in LRU order
        self._backlogs: dict[Scope | None, tuple[float, Backlog]] = {}  # with the monotonic time of expiry

    def buckets(self, scope: Scope | None, period: Period, now_us: int) -> dict[int, Bucket]:
        """Return a period's buckets by index. From now on the scope is sampled, once it has something to show."""
        key = None if scope is None else scope.key
        with self._lock:
            if key is not None:
                self._viewed_us.pop(key, None)
                self._viewed_us[key] = now_us
                if len(self._viewed_us) > MAX_SCOPES:
                    del self._viewed_us[next(iter(self._viewed_us))]
            unsaved = [sample[key] for sample in self._unsaved if key in sample]
        return self._rows.read(key, period, unsaved)

    def rate(self, scope: Scope | None) -> float:
        """Return the jobs completed per second in the last few samples, without control jobs."""
        key = None if scope is None else scope.key
        with self._lock:
            recent = [sample[key] for sample in self._recent if key in sample]
        completed = sum(
            row.completed for each in recent for kind, row in each.kinds.items() if kind not in INTERNAL_KINDS
        )
        return completed * 1e6 / sum(each.end_us - each.start_us for each in recent) if recent else 0

    def backlog(self, scope: Scope | None) -> Backlog:
        """Return the ready jobs as of a few seconds ago. All viewers share one measurement."""
        start = time.monotonic()
        with self._lock:
            self._backlogs = {key: entry for key, entry in self._backlogs.items() if entry[0] > start}
            if scope in self._backlogs:
                return self._backlogs[scope][1]
        session = without_internal(self._session)
        backlog = Backlog(session.now_us())
        if (ready_at_us := session.oldest_ready(scope)) is not None:
            is_small = session.recent_counts(scope).total[JobState.PENDING] <= counts.MAX_READY_SCAN_JOBS
            by_kind = session.ready_counts_by_kind(scope) if is_small else {}
            ready = sum(count for kind, count in by_kind.items() if kind not in INTERNAL_KINDS) if is_small else None
            backlog = Backlog(backlog.at_us, max(backlog.at_us - ready_at_us, 0), ready)
        with self._lock:
            self._backlogs[scope] = start + _pause_secs(_BACKLOG_SECS, start), backlog
        return backlog

    @contextmanager
    def recording(self) -> Iterator[None]:
        """Record in a thread until the block ends, and then save."""
        stopping = threading.Event()

        def run() -> None:
            while True:
                start = time.monotonic()
                self.record()
                if stopping.wait(_pause_secs(INTERVAL_SECS, start)):
                    return self.record(is_last=True)

        thread = threading.Thread(target=run, name="telha-history", daemon=True)
        thread.start()
        try:
            yield
        finally:
            stopping.set()
            thread.join(_STOP_SECS)

    def record(self, *, is_last: bool = False) -> None:
        """Take a sample, and save about once a minute. After a failure, the next call makes up for it."""
        try:
            now_us = self._session.now_us()
            if self._saved_us is None:
                self._active_us = {scope: each.active_us for scope, each in self._rows.scopes()}
                self._saved_us = now_us
            self._sample()
            if self._unsaved and (is_last or abs(now_us - self._saved_us) >= _SAVE_US):
                self._saved_us = now_us
                self._save(now_us)
                self._is_failing = False
        except JobError as error:
            if not self._is_failing and not isinstance(error, StoreClosed):
                _log.warning("cannot record the dashboard's history, and will keep trying: %s", error)
            self._is_failing = True

    def _sample(self) -> None:
        counters, now_us = self._throughput.by_kind(), self._session.now_us()
        start_us, before = self._previous or (now_us, counters)
        if self._previous and now_us == start_us:
            return
        if 0 < now_us - start_us <= _MAX_INTERVAL_US:
            measured = self._measure(_increases(before, counters), now_us)
            sample = {key: Interval(start_us, now_us, limited(kinds, MAX_KINDS)) for key, kinds in measured.items()}
            with self._lock:
                self._unsaved.append(sample)
                self._recent.append(sample)
        self._previous = now_us, counters

    def _measure(self, finished: dict[bytes, Kinds], now_us: int) -> dict[bytes | None, Kinds]:
        """Return the values of the whole queue and of each scope to sample, given the counts of all scopes."""
        internal = {scope.key for scope in internal_scopes(self._session)}
        whole = _waits(without_internal(self._session), None, now_us)
        waiting = [scope.key for scope in self._session.scopes()] if whole and len(self._active_us) < MAX_SCOPES else []
        for key, kinds in finished.items():
            for kind, values in kinds.items() if key not in internal else ():
                add_to(whole, kind, values)
        with self._lock:
            viewed = list(self._viewed_us)
        busiest = sorted(filter(None, finished), key=lambda key: -combined(finished[key].values()).completed)
        others = [key for key in (*busiest, *waiting) if key not in internal][: 2 * MAX_SCOPES]
        measured: dict[bytes | None, Kinds] = {None: whole}
        for key in dict.fromkeys((*self._active_us, *viewed, *others)):
            if key in self._active_us or key in viewed or len(self._active_us) < MAX_SCOPES:
                with suppress(InvalidScope):
                    kinds = _waits(self._session, Scope(key), now_us)
                    for kind, values in finished.get(key, {}).items():
                        add_to(kinds, kind, values)
                    if kinds:
                        self._active_us[key] = now_us
                    if key in self._active_us:
                        measured[key] = kinds
        return measured

    def _save(self, now_us: int) -> None:
        stored = dict(self._rows.scopes())
        with self._lock:
            samples, viewed_us = list(self._unsaved), self._viewed_us.copy()
        activity = {}
        for key in stored.keys() | self._active_us.keys():
            if key not in stored and not any(self._session.counts(Scope(key)).values()):
                continue  # the samples of an erased scope must not bring its history back
            old = stored.get(key, Activity())
            viewed, active = max(old.viewed_us, viewed_us.get(key, 0)), max(old.active_us, self._active_us.get(key, 0))
            if now_us - active < _IDLE_US:
                activity[key] = Activity(viewed if now_us - viewed < _IDLE_US else 0, active)
        # Keep the most recently viewed scopes, then those that already have a history, then the most recently active.
        order = sorted(activity, key=lambda key: (activity[key].viewed_us, key in stored, activity[key].active_us, key))
        kept = order[-MAX_SCOPES:]
        self._active_us = {key: activity[key].active_us for key in kept}
        changes = self._rows.additions(None, [sample[None] for sample in samples])
        for key in stored.keys() - kept:
            changes |= self._rows.removal(key)
        for key in kept:
            changes |= self._rows.activity(key, activity[key])
            changes |= self._rows.additions(key, [sample[key] for sample in samples if key in sample])
        self._rows.write(changes)
        with self._lock:
            self._unsaved.clear()


def _pause_secs(least_secs: float, start: float) -> float:
    return max(least_secs, min(_SLEEP_FACTOR * (time.monotonic() - start), _MAX_INTERVAL_US / 2e6))


def _increases(before: Counters, after: Counters) -> dict[bytes, Kinds]:
    """Return what finished between two readings, by scope. What no kind's increase explains counts as `OTHER`."""
    changes: dict[bytes, dict[str, tuple[int, int]]] = {}
    for key in {key for key, _ in before.items() ^ after.items()}:
        old, new = before.get(key, (0, 0)), after.get(key, (0, 0))
        kind = key[SCOPE_BYTES:].decode(errors="replace")
        changes.setdefault(key[:SCOPE_BYTES], {})[kind] = new[0] - old[0], new[1] - old[1]
    increases = {}
    for scope, rows in changes.items():
        kinds = {kind: Values(max(completed, 0), max(failed, 0)) for kind, (completed, failed) in rows.items() if kind}
        named, (completed, failed) = combined(kinds.values()), map(sum, zip(*rows.values(), strict=True))
        kinds[OTHER] = Values(max(completed - named.completed, 0), max(failed - named.failed, 0))
        increases[scope] = {kind: values for kind, values in kinds.items() if any(values)}
    return increases


def _most_pending(recent: KindCounts) -> list[str]:
    """Return the kinds to measure, and one more if there are others."""
    pending = {kind: row[JobState.PENDING] for kind, row in recent.by_kind.items() if kind}
    return nlargest(MAX_WAITING_KINDS + 1, filter(pending.get, pending), key=pending.__getitem__)


def _waits(session: Session, scope: Scope | None, now_us: int) -> Kinds:
    """Return the wait of each kind's oldest ready job. `OTHER` has the longest one if its kind was not measured."""
    if (oldest_us := session.oldest_ready(scope)) is None:
        return {}
    recent = session.recent_counts(scope)
    kinds = recent.derived("most pending", lambda: _most_pending(recent))
    if len(kinds) == 1 and not recent.is_reusable:
        times_us = {kinds[0]: oldest_us}
    else:
        found = ((kind, session.oldest_ready(scope, Exact(kind))) for kind in kinds[:MAX_WAITING_KINDS])
        times_us = {kind: at_us for kind, at_us in found if at_us is not None}
    if (recent.is_reusable or len(kinds) > MAX_WAITING_KINDS) and oldest_us not in times_us.values():
        times_us[OTHER] = oldest_us
    return {kind: Values(wait_secs=max(now_us - at_us, 0) / 1e6) for kind, at_us in times_us.items()}
