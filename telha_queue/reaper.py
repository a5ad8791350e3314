"""The reaper: a background thread that reclaims expired leases and applies the retention settings.

On a directory, a job may be archived or purged up to a second late after a burst of enqueues. The scan follows
`created_at`, which can then run ahead of the clock, so jobs that are still too young can precede one that is old
enough.

While a pass runs there, enqueues are throttled to two new jobs for every three archived or purged, or to one if
completed jobs are archived and later purged.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextvars import ContextVar
from typing import Protocol

from telha_queue._internal.locks import Condition
from telha_queue.errors import StoreClosed
from telha_queue.job import DeadJob, ReapReport

log = logging.getLogger("telha_queue.reaper")
BUSY_JOBS = 1_000
"""A pass that archives or purges this many jobs has probably left a backlog."""
_BACKLOG_PAUSE_SECS = 0.001  # lets another caller of `reap_expired` take the engine's lock
_BUSY_PAUSE_SECS = 1.0  # after a scan that changed BUSY_JOBS jobs; frequent short scans keep throughput level
# `idle_secs` can be a second early. After one more, a busy queue has BUSY_JOBS due jobs, which keeps scans frequent.
_DUE_MARGIN_SECS = 2.0
_in_reaper_thread = ContextVar("telha_in_reaper_thread", default=False)
"""Whether a `Reaper` makes the current call, so that an engine may leave rare work to a later pass."""


class Reapable(Protocol):
    """The part of `Queue` that the reaper uses."""

    def reap_expired(self, now_us: int | None = None) -> ReapReport: ...


class Reaper:
    """Runs `reap_expired` on all scopes once per interval, until it is stopped or the queue is closed.

    A pass archives and purges a bounded number of jobs. While `is_behind` reports a backlog, passes follow each other
    without waiting for the interval. Without `is_behind`, a pass that changes `BUSY_JOBS` jobs implies a backlog. If a
    scan changes nothing and `idle_secs` reports when a job can next be due, a pass follows soon after that time, so
    that a busy queue does not start with a whole interval's backlog.

    Each job marked dead is logged as a warning. A failed pass is logged, and the next one runs on schedule.

    To avoid sleeping in tests, request a pass with `run_now` and wait for it with `wait_pass`. `on_pass` is called with
    the report or exception of each pass.
    """

    def __init__(
        self,
        queue: Reapable,
        interval_secs: float,
        on_pass: Callable[[ReapReport | Exception], None] | None = None,
        *,
        is_behind: Callable[[], bool] | None = None,
        idle_secs: Callable[[], float] | None = None,
    ) -> None:
        self._queue = queue
        self._interval_secs = interval_secs
        self._on_pass = on_pass
        self._is_behind = is_behind
        self._idle_secs = idle_secs
        self._changed_in_scan = 0
        # Callers take this lock only if the thread is alive: a forked child may have inherited it locked.
        self._condition = Condition()
        self._passes = 0
        self._is_in_pass = False
        self._is_requested = False
        self._stopping = False
        self._thread = threading.Thread(target=self._run, name="telha-reaper", daemon=True)

    def start(self) -> None:
        """Start the thread. The first pass runs immediately, for leases that expired while no reaper was running."""
        self._is_requested = True
        try:
            self._thread.start()
        except BaseException:
            self._mark_stopped()
            raise

    @property
    def passes(self) -> int:
        """The number of finished passes, including failed ones."""
        return self._passes

    def run_now(self) -> int:
        """Request an immediate pass. To wait for it, give the return value to `wait_pass`."""
        if not self._thread.is_alive():
            return self._passes
        with self._condition:
            self._is_requested = True
            self._condition.notify_all()
            # A running pass may have missed the caller's changes, so it does not count.
            return self._passes + self._is_in_pass

    def wait_pass(self, beyond: int, timeout_secs: float | None = None) -> bool:
        """Wait until more than `beyond` passes have finished. Returns False on timeout or if the reaper is stopped."""
        if self._thread.is_alive():
            with self._condition:
                self._condition.wait_for(lambda: self._passes > beyond or self._stopping, timeout_secs)
        return self._passes > beyond

    def stop(self, timeout_secs: float | None = None) -> None:
        """Stop the thread after the current pass and wait for it to exit, by default without a time limit."""
        self._stopping = True
        if self._thread.is_alive():
            self._mark_stopped()
            if self._thread is not threading.current_thread():
                self._thread.join(timeout_secs)

    def _run(self) -> None:
        _in_reaper_thread.set(True)
        try:
            self._run_passes()
        finally:
            self._mark_stopped()  # unblock wait_pass, however the thread exits

    def _run_passes(self) -> None:
        pause_secs = self._interval_secs
        while True:
            with self._condition:
                self._condition.wait_for(lambda: self._is_requested or self._stopping, pause_secs)
                if self._stopping:
                    return
                self._is_requested = False
                self._is_in_pass = True
            outcome = self._reap()
            if isinstance(outcome, StoreClosed):
                return
            pause_secs = self._pause_secs_after(outcome)
            if self._on_pass is not None:
                try:
                    self._on_pass(outcome)
                except Exception:  # a faulty callback must not stop leases from being reclaimed
                    log.exception("on_pass failed; the reaper continues")
            with self._condition:
                self._passes += 1
                self._is_in_pass = False
                self._condition.notify_all()

    def _pause_secs_after(self, outcome: ReapReport | Exception) -> float:
        if isinstance(outcome, Exception):
            return self._interval_secs
        changed = outcome.archived + outcome.purged
        if self._is_behind is None:
            return _BACKLOG_PAUSE_SECS if changed >= BUSY_JOBS else self._interval_secs
        self._changed_in_scan += changed
        if self._is_behind():
            return _BACKLOG_PAUSE_SECS
        changed, self._changed_in_scan = self._changed_in_scan, 0
        if changed >= BUSY_JOBS:
            return min(self._interval_secs, _BUSY_PAUSE_SECS)
        if changed == 0 and self._idle_secs is not None and (idle_secs := self._idle_secs()) > 0:
            return min(self._interval_secs, idle_secs + _DUE_MARGIN_SECS)
        return self._interval_secs

    def _reap(self) -> ReapReport | Exception:
        try:
            report = self._queue.reap_expired()
        except StoreClosed as closed:
            return closed
        except Exception as error:  # for example a full disk; the next pass may succeed
            if not self._stopping:
                log.exception("reaper pass failed; the next one is in %s s", self._interval_secs)
            return error
        for job in report.dead_jobs:
            log_dead(job)
        if report.expired:
            log.info("%d jobs have expired", report.expired)
        if report.archived or report.purged:
            log.info("%d finished jobs were archived, %d purged", report.archived, report.purged)
        if report.corrupt:
            log.warning("skipped %d leased rows that cannot be decoded", report.corrupt)
        return report

    def _mark_stopped(self) -> None:
        with self._condition:
            self._stopping = True
            self._condition.notify_all()


def log_dead(job: DeadJob) -> None:
    """Report a job that was marked dead when its lease was reclaimed."""
    log.disabled = False  # a task may have called `dictConfig`, which disables existing loggers by default
    log.warning(
        "job %s (%s) in scope %s is dead after %d attempts: %s; last held by %s",
        job.job_id, job.kind, job.scope, job.attempts, job.dead_reason, job.worker_id,
    )  # fmt: skip
