"""Combines the status reports of supervised worker processes, so that they can be monitored as one worker."""

from __future__ import annotations

import os
import socket
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from telha_queue.errors import StorageError
from telha_queue.worker.monitoring.counters import ENDINGS, Counters
from telha_queue.worker.monitoring.status import MAX_LIST_ITEMS, describe_kinds
from telha_queue.worker.slots import Load

SILENCE_SECS = 30.0
"""A process that has not reported for this long is not ready. If none has, the group is unhealthy."""


class _Report(NamedTuple):
    number: int
    pid: int
    received_at: float
    status: dict[str, Any]


class GroupStatus:
    """A `WorkerView` of all processes. Counters include exited processes, so they never decrease. Thread-safe."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.worker_id = f"{socket.gethostname()[:64]}-{os.getpid()}"
        self.restarts = 0
        self.recycles = 0
        """Replacements at the memory limit, which do not count as restarts."""
        self.is_stopping = False
        self._clock = clock
        self._lock = threading.Lock()
        self._reports: dict[int, _Report] = {}
        self._retired_kinds: dict[str, Any] = {}
        self._last_report_at: float | None = None

    def update(self, number: int, pid: int, status: dict[str, Any]) -> None:
        """Record the latest `Worker.status` of a process."""
        with self._lock:
            self._last_report_at = self._clock()
            self._reports[number] = _Report(number, pid, self._last_report_at, status)

    def retire(self, number: int) -> None:
        """Keep only the counters of a process that has exited."""
        with self._lock:
            if self._last_report_at is None:  # processes that always die before reporting are not healthy
                self._last_report_at = self._clock()
            if (report := self._reports.pop(number, None)) is not None:
                self._retired_kinds = describe_kinds(_sum_kinds([self._retired_kinds, report.status["kinds"]]))

    @property
    def counters(self) -> Counters:
        with self._lock:
            return _sum_kinds([self._retired_kinds, *(report.status["kinds"] for report in self._reports.values())])

    @property
    def store_error(self) -> StorageError | None:
        return next((StorageError(text) for text in self._values("store_error") if text is not None), None)

    @property
    def abandoned(self) -> int:
        return sum(self._values("threads_abandoned"))

    @property
    def ready_processes(self) -> int:
        return sum(map(self._is_ready, self._current()))

    @property
    def is_healthy(self) -> bool:
        return self._last_report_at is None or self._clock() - self._last_report_at < SILENCE_SECS

    @property
    def is_ready(self) -> bool:
        return self.ready_processes > 0

    def load(self) -> dict[str, Load]:
        totals: dict[str, Counter[str]] = {}
        for lanes in self._values("lanes"):
            for name, load in lanes.items():
                totals.setdefault(name, Counter()).update(load)
        return {name: Load(*(total[field] for field in Load._fields)) for name, total in totals.items()}

    def full_limits(self) -> dict[str, int]:
        """Add up the limits that are full in some process."""
        return sum((Counter(full) for full in self._values("full_limits")), Counter())

    def status(self) -> dict[str, Any]:
        """Return the fields of `Worker.status`, plus `processes`, `restarts` and `recycles`."""
        reports, store_error = self._current(), self.store_error
        running = [job for jobs in self._values("running") for job in jobs]
        scopes: Counter[str] = sum(map(Counter, self._values("scopes")), Counter())
        return {
            "worker": self.worker_id,
            "ready": self.is_ready,
            "store_error": None if store_error is None else str(store_error),
            "threads_abandoned": self.abandoned,
            "lanes": {name: load._asdict() for name, load in self.load().items()},
            "kinds": describe_kinds(self.counters),
            "scopes": dict(scopes.most_common(MAX_LIST_ITEMS)),
            "running": sorted(running, key=lambda job: -job["secs"])[:MAX_LIST_ITEMS],
            "paused": max(reports, key=lambda report: report.received_at).status["paused"] if reports else [],
            "processes": [self._describe(report) for report in reports],
            "restarts": self.restarts,
            "recycles": self.recycles,
        }

    def _describe(self, report: _Report) -> dict[str, Any]:
        worker_id = report.status["worker"]
        return {"process": report.number, "pid": report.pid, "worker": worker_id, "ready": self._is_ready(report)}

    def _is_ready(self, report: _Report) -> bool:
        return not self.is_stopping and report.status["ready"] and self._clock() - report.received_at < SILENCE_SECS

    def _current(self) -> list[_Report]:
        with self._lock:
            return sorted(self._reports.values())

    def _values(self, field: str) -> list[Any]:
        return [report.status[field] for report in self._current()]


def _sum_kinds(documents: Iterable[dict[str, Any]]) -> Counters:
    """Add up results of `describe_kinds`. Their kinds differ if the application changed before a restart."""
    items = [item for document in documents for item in document.items()]
    totals = Counters([kind for kind, _ in items])
    for kind, values in items:
        total = totals.kinds[kind]
        for ending in ENDINGS:
            total.endings[ending] += values[ending]
        for histogram, part in ((total.run, values["run"]), (total.wait, values["wait"])):
            histogram.add_buckets(part["buckets"])
            histogram.count += part["count"]
            # Rounded to exact binary fractions: a sum that fell by a rounding error would look like a counter reset.
            histogram.sum_secs += round(part["count"] * part["mean_secs"] * 2**20) / 2**20
    return totals
