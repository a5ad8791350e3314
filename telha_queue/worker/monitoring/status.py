"""Worker status reports: the JSON document served at `/status` and the terminal status line."""

from __future__ import annotations

import sys
import time
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any, Protocol

from telha_queue._internal._worker import Histogram
from telha_queue._internal.text import printable
from telha_queue.errors import JobError, StorageError
from telha_queue.facade.full_limits import largest_limits, limit_labels
from telha_queue.queue import Queue
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.monitoring.counters import Counters
from telha_queue.worker.slots import Load

MAX_LIST_ITEMS = 100
"""Limit on each list in the status: running jobs (oldest first), scopes (busiest first) and pauses."""
_STATUS_SECS = 10


class WorkerView(Protocol):
    """The part of `Worker` that status reports, metrics and the health endpoint read."""

    worker_id: str

    @property
    def counters(self) -> Counters: ...

    @property
    def store_error(self) -> StorageError | None: ...

    @property
    def abandoned(self) -> int: ...

    @property
    def is_healthy(self) -> bool: ...

    @property
    def is_ready(self) -> bool: ...

    def load(self) -> dict[str, Load]: ...

    def status(self) -> dict[str, Any]: ...


class StatusLine:
    """Prints a one-line summary when it changes, if stderr is a terminal.

    It never redraws a line, because handlers and their child processes write to the same terminal.
    """

    is_enabled = True

    def __init__(self, worker: WorkerView, full_limits: Callable[[], dict[str, int]] = dict) -> None:
        self._worker = worker
        self._full_limits = full_limits
        self._text = ""
        self._due = time.monotonic() + _STATUS_SECS
        try:
            self.is_shown = self.is_enabled and sys.stderr.isatty()
        except (AttributeError, ValueError):  # a daemon's stderr may be None or closed
            self.is_shown = False

    def refresh(self) -> None:
        if not self.is_shown or time.monotonic() < self._due:
            return
        counters, load = self._worker.counters, self._worker.load().values()
        used, permits = sum(share.used for share in load), sum(share.permits for share in load)
        text = f"{used}/{permits} running"
        if full := largest_limits(self._full_limits().items()):
            text += f" ({printable(', '.join(limit_labels(full)))})"
        text += f", {counters.total('completed'):,} completed"
        for ending in ("failed", "dead", "throttled", "lost"):
            if count := counters.total(ending):
                text += f", {count:,} {ending}"
        if self._worker.store_error is not None:
            text += ", storage error"
        if text != self._text:
            _write(f"\n{text}\n" if used else f"{text}\n")  # a running handler may be in the middle of a line
            self._text, self._due = text, time.monotonic() + _STATUS_SECS

    def close(self) -> None:
        self.is_shown = False


def _write(text: str) -> None:
    with suppress(OSError):  # the terminal has hung up
        sys.stderr.write(text)
        sys.stderr.flush()


def build_status(worker: WorkerView, queue: Queue, running: Sequence[RunningJob]) -> dict[str, Any]:
    """Build the `/status` document. It contains no payloads. Releases may add fields but never change them."""
    oldest = sorted((job for job in running if job.started_ns), key=lambda job: job.started_ns)
    # Each row reads the clock, so the youngest goes first: a delay then cannot put the times out of order.
    rows = [_describe_job(job) for job in reversed(oldest[:MAX_LIST_ITEMS])][::-1]
    return {
        "worker": worker.worker_id,
        "ready": worker.is_ready,
        "store_error": None if worker.store_error is None else str(worker.store_error),
        "threads_abandoned": worker.abandoned,
        "lanes": {name: load._asdict() for name, load in worker.load().items()},
        "kinds": describe_kinds(worker.counters),
        "scopes": dict(Counter(str(job.record.scope) for job in running).most_common(MAX_LIST_ITEMS)),
        "running": rows,
        "paused": _list_pauses(queue),
    }


def describe_kinds(counters: Counters) -> dict[str, Any]:
    """Build the `kinds` field of the `/status` document."""
    return {
        name: {**kind.endings, "run": _describe_histogram(kind.run), "wait": _describe_histogram(kind.wait)}
        for name, kind in counters.kinds.items()
    }


def _list_pauses(queue: Queue) -> list[dict[str, Any]]:
    """List the queue's pauses; empty on a storage error or if the worker lacks permission."""
    try:
        paused = queue.paused()
    except JobError:
        return []
    return [
        {**pause._asdict(), "scope": None if pause.scope is None else str(pause.scope)}
        for pause in paused[:MAX_LIST_ITEMS]
    ]


def _describe_job(job: RunningJob) -> dict[str, Any]:
    record = job.record
    return {
        "job": str(record.job_id),
        "kind": record.kind,
        "scope": str(record.scope),
        "attempt": job.attempt,
        "lane": job.share.name,
        "secs": job.running_secs(),
    }


def _describe_histogram(histogram: Histogram) -> dict[str, Any]:
    mean = histogram.sum_secs / histogram.count if histogram.count else 0.0
    return {"count": histogram.count, "mean_secs": mean, "buckets": list(histogram.buckets)}
