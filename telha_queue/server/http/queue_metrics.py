"""The queue's Prometheus metrics. Their names and labels are stable; docs/reference/metrics.md lists them."""

from __future__ import annotations

import heapq
import logging
import threading
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from heapq import nlargest
from operator import itemgetter
from types import SimpleNamespace
from typing import Any, TypeVar

from telha_queue._internal.extras import import_extra
from telha_queue.doctor.schedules import Survey, survey
from telha_queue.errors import StorageError
from telha_queue.job import JobRecord, JobState
from telha_queue.limits import Limit, LimitUsage
from telha_queue.queue import MAX_LIST
from telha_queue.render import limits
from telha_queue.render.counts import STATES, sum_of
from telha_queue.render.internal import without_internal
from telha_queue.reports import WorkerInfo
from telha_queue.scope import Scope
from telha_queue.search import JobFilter
from telha_queue.server.http.scope_metrics import OTHER, ScopeMetrics
from telha_queue.server.kind_counts import KindCounts
from telha_queue.server.session import Session

_log = logging.getLogger("telha_queue.server")
_DISK_HELP = {
    "size_bytes": ("telha_queue_size_bytes", "Size of the queue's files or tables."),
    "free_bytes": ("telha_queue_disk_free_bytes", "Space available on the queue directory's file system."),
    "total_bytes": ("telha_queue_disk_total_bytes", "Size of the queue directory's file system."),
    "snapshot_age_secs": ("telha_queue_last_snapshot_age_seconds", "Time since the last snapshot; +Inf if none."),
}
_LIMIT_HELP = {
    "keys": f"Keys in use, up to {MAX_LIST}. The other gauges of a limit cover only these.",
    "full_keys": "Keys that have used all their slots, all their starts or their whole budget.",
    "cooldown_keys": "Keys in cooldown.",
    "full_backlogs": "Keys that reject new jobs.",
    "budget": "Cost that a key without an override may start in one window.",
    "cost": "Cost started in the current window, summed over the keys.",
    "budget_used_ratio": "Highest share of its own budget that a key has used.",
    "oversized_jobs": "Due jobs that cost more than their key's whole budget.",
}
SCHEDULES_CACHE_US = 60_000_000
MAX_LABELS = 1000
DEATHS_KEPT_SECS = 3600
MAX_DEATH_PAGES = 5
_MAX_DEATHS = 10_000
"""Kinds, and scopes. Those with the latest deaths are kept."""
_OVERLAP_US = 30_000_000
"""A death can commit after a later one, so each read goes back this far before the previous one."""
_Counts = dict[JobState, int]
_Key = TypeVar("_Key")


class QueueMetrics:
    """Reads the queue on each scrape. Thread-safe. Creating one raises MissingExtra without prometheus-client."""

    def __init__(self, max_scopes: int | None) -> None:
        self._client: Any = import_extra("prometheus_client", "metrics")
        self._core: Any = import_extra("prometheus_client.core", "metrics")
        self._lock = threading.Lock()
        self._deaths = Deaths()
        self._schedules = ScheduleMetrics(self._core)
        self._labels = KindLabels()
        self._scopes = ScopeMetrics(self._core, max_scopes) if max_scopes else None

    def scrape(self, session: Session) -> bytes:
        """Return the metrics in the text format. If a read fails, return those before it and report the failure."""
        families = []
        try:
            for part in (self._disk, self._queue, self._schedules.collect):
                for family in part(session):
                    families.append(family)  # keeps the families that precede an error
        except StorageError as error:
            _log.warning("the metrics are incomplete: %s", error)
            return self._text(families, has_failed=True)
        return self._text(families, has_failed=session.failure is not None or session.was_recently_full)

    def outage(self) -> bytes:
        """Return only the failure metric, without using the queue."""
        return self._text([], has_failed=True)

    def _text(self, families: list[Any], *, has_failed: bool) -> bytes:
        failed = self._core.GaugeMetricFamily(
            "telha_queue_storage_failed", "1 if the storage rejects writes or cannot be read.", value=int(has_failed)
        )
        return bytes(self._client.generate_latest(SimpleNamespace(collect=lambda: [failed, *families])))

    def _disk(self, session: Session) -> Iterator[Any]:
        usage = session.disk_usage()
        for field, (name, text) in _DISK_HELP.items():
            if (value := getattr(usage, field, None)) is not None:
                yield self._core.GaugeMetricFamily(name, text, value=value)

    def _queue(self, session: Session) -> Iterator[Any]:
        core, session = self._core, without_internal(session)
        jobs = core.GaugeMetricFamily("telha_queue_jobs", "Jobs in the queue.", labels=["kind", "state"])
        recent, workers = session.recent_counts(None), session.workers()
        by_kind, label_of = recent.derived((self, "jobs"), lambda: self._counts(recent, workers))
        for kind, counts in by_kind.items():
            for state in STATES:
                jobs.add_metric([kind, str(state)], counts[state])
        yield jobs
        ready = core.GaugeMetricFamily("telha_queue_ready_jobs", "Jobs that could be leased now.", labels=["kind"])
        ready_jobs = recent.derived((self, "ready"), lambda: _ready_by_label(session, label_of))
        for kind, count in (dict.fromkeys(by_kind, 0) | ready_jobs).items():
            ready.add_metric([kind], count)
        yield ready
        ready_at_us = session.oldest_ready(None)
        wait_us = 0 if ready_at_us is None else max(session.now_us() - ready_at_us, 0)
        yield core.GaugeMetricFamily(
            "telha_queue_oldest_ready_seconds",
            "Wait time of the oldest job that could be leased now, within the limits; 0 if there is none.",
            value=wait_us / 1_000_000,
        )
        paused = session.paused()
        yield core.GaugeMetricFamily("telha_queue_paused", "Active pauses.", value=len(paused))
        timed = sum(pause.until is not None for pause in paused)
        yield core.GaugeMetricFamily("telha_queue_timed_pauses", "Active pauses that end by themselves.", value=timed)
        yield from _limit_gauges(core, session)
        yield core.GaugeMetricFamily("telha_queue_workers", "Workers, busy or idle.", value=len(workers))
        unserved = core.GaugeMetricFamily(
            "telha_queue_unserved", "1 if the kind has waiting jobs and no worker in some scope.", labels=["kind"]
        )
        flags = recent.derived((self, "unserved"), lambda: {label_of(entry.kind): 1 for entry in recent.unserved()})
        for kind, flag in (dict.fromkeys(by_kind, 0) | flags).items():
            unserved.add_metric([kind], flag)
        yield unserved
        attempts = core.CounterMetricFamily(
            "telha_queue_ended",
            "Attempts finished since this server started or, on PostgreSQL, in all processes.",
            labels=["ending"],
        )
        for outcome, count in session.throughput(None)._asdict().items():
            attempts.add_metric([outcome], count)
        yield attempts
        if (xmin_age := session.xmin_age()) is not None:
            yield core.GaugeMetricFamily(
                "telha_queue_postgres_xmin_age",
                "Transactions since the oldest snapshot that keeps vacuum from removing dead rows.",
                value=xmin_age,
            )
        yield from self._remembered(session, recent, label_of)

    def _counts(self, recent: KindCounts, workers: list[WorkerInfo]) -> tuple[dict[str, _Counts], Callable[[str], str]]:
        """Return the job counts by label, and the function that labels a kind."""
        with self._lock:
            label_of = self._labels.update(recent.by_kind, self._deaths.by_kind, workers)
        by_label: dict[str, list[_Counts]] = defaultdict(list)
        for kind, counts in recent.by_kind.items():
            by_label[label_of(kind)].append(counts)
        return {label: sum_of(rows) for label, rows in by_label.items()}, label_of

    def _remembered(self, session: Session, recent: KindCounts, label_of: Callable[[str], str]) -> list[Any]:
        """Return the metrics that depend on earlier scrapes."""
        ages = self._core.GaugeMetricFamily(
            "telha_queue_last_death_age_seconds",
            "Time since a job last died, other than by cancellation; absent after an hour.",
            labels=["kind"],
        )
        with self._lock:
            self._deaths.update(session)
            now_us = session.now_us()
            latest_last = sorted(self._deaths.by_kind.items(), key=lambda death: death[1])
            for kind, at_us in sorted({label_of(kind): at_us for kind, at_us in latest_last}.items()):
                ages.add_metric([kind], max(now_us - at_us, 0) / 1_000_000)
            if self._scopes is None:
                return [ages]
            return [ages, *self._scopes.collect(session, recent, self._deaths.by_scope)]


def _ready_by_label(session: Session, label_of: Callable[[str], str]) -> dict[str, int]:
    ready: dict[str, int] = defaultdict(int)
    for kind, count in session.ready_counts_by_kind(None).items():
        ready[label_of(kind)] += count
    return ready


def _limit_gauges(core: Any, session: Session) -> Iterable[Any]:
    """Return one series per limit, because a limit can have millions of keys. `core` is `prometheus_client.core`."""
    gauges = {
        name: core.GaugeMetricFamily(f"telha_queue_limit_{name}", text, labels=["limit"])
        for name, text in _LIMIT_HELP.items()
    }
    for limit in session.limits():
        for name, value in _limit_values(limit, session.limit_usage(limit.name, max_keys=MAX_LIST)).items():
            gauges[name].add_metric([limit.name], value)
    return gauges.values()


def _limit_values(limit: Limit, keys: list[LimitUsage]) -> dict[str, float]:
    values: dict[str, float] = {
        "keys": len(keys),
        "full_keys": sum(limits.is_full(limit, key) for key in keys),
        "cooldown_keys": sum(key.cooldown_until is not None for key in keys),
    }
    if limit.waiting is not None:
        values["full_backlogs"] = sum(limits.has_full_backlog(limit, key) for key in keys)
    if limit.cost_rate is not None:
        values |= {
            "budget": limit.cost_rate[0],
            "cost": sum(key.cost for key in keys),
            "budget_used_ratio": max((limits.budget_share(limit, key) for key in keys), default=0),
            "oversized_jobs": sum(key.oversized for key in keys),
        }
    return values


class ScheduleMetrics:
    """Examines the stored schedules at most once in `SCHEDULES_CACHE_US`. Thread-safe."""

    def __init__(self, core: Any) -> None:
        """`core` is the module `prometheus_client.core`."""
        self._gauge = core.GaugeMetricFamily
        self._lock = threading.Lock()
        self._survey: Survey | None = None
        self._surveyed_at = 0

    def collect(self, session: Session) -> Iterator[Any]:
        """Yield gauges without labels, because tenants choose the names. The session must read all scopes."""
        with self._lock:
            if self._survey is None or session.now_us() - self._surveyed_at >= SCHEDULES_CACHE_US:
                self._survey, self._surveyed_at = survey(session, None), session.now_us()
            stopped, overdue_us, _ = self._survey
        yield self._gauge("telha_queue_stopped_schedules", "Stored schedules whose job is dead.", value=len(stopped))
        yield self._gauge(
            "telha_queue_schedule_overdue_seconds",
            "Wait time of the most overdue tick of a stored schedule; 0 if there is none.",
            value=overdue_us / 1_000_000,
        )


class KindLabels:
    """Chooses the kinds that get their own series. Producers name kinds, so there can be any number.

    Keeps the selection between scrapes, so that series do not flap. Not thread-safe.
    """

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


class Deaths:
    """The latest death of each kind and scope, kept for `DEATHS_KEPT_SECS` even if its job is purged or retried.

    Cancellations do not count. The number of dead jobs cannot reveal a new death, because retention and retries lower
    it. The jobs' own end times do, whichever process ended them, and they survive a restart of the server.
    """

    def __init__(self) -> None:
        self.by_kind: dict[str, int] = {}
        """µs since the epoch, as in `by_scope`."""
        self.by_scope: dict[Scope, int] = {}
        self._read_at_us = 0

    def update(self, session: Session) -> None:
        """Read the jobs that have died since the last call, up to `MAX_DEATH_PAGES` pages of the newest."""
        now_us = session.now_us()
        oldest_us = max(now_us - DEATHS_KEPT_SECS * 1_000_000, 0)
        for job in _dead_since(session, max(oldest_us, self._read_at_us - _OVERLAP_US)):
            if job.dead_reason != "cancelled":
                self.by_kind[job.kind] = max(job.ended_at or 0, self.by_kind.get(job.kind, 0))
                self.by_scope[job.scope] = max(job.ended_at or 0, self.by_scope.get(job.scope, 0))
        self.by_kind, self.by_scope = _since(self.by_kind, oldest_us), _since(self.by_scope, oldest_us)
        self._read_at_us = now_us


def _dead_since(session: Session, since_us: int) -> Iterator[JobRecord]:
    after = None
    for _ in range(MAX_DEATH_PAGES):
        page = session.search(JobFilter(state=JobState.DEAD, since=since_us), limit=MAX_LIST, after=after)
        yield from page.jobs
        if (after := page.after) is None:
            return


def _since(times_us: dict[_Key, int], oldest_us: int) -> dict[_Key, int]:
    return {key: at_us for key, at_us in nlargest(_MAX_DEATHS, times_us.items(), itemgetter(1)) if at_us >= oldest_us}
