"""`prefetch="auto"`: while jobs are short, a refill also leases the jobs that the worker will soon have slots for.

These *held* jobs take over the slots of finished ones without a call to the queue. The outcomes accumulate, and are
written by the refill that follows the last held job. The engine decides which jobs may be held.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from typing import Any

from telha_queue._internal._worker import longest_run_secs
from telha_queue.config import CONTROL_KINDS, MAX_BATCH_JOBS, MIN_PREFETCH_ATTEMPTS
from telha_queue.job import Exact
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.slots import MAX_HELD_BYTES, Slots

WORK_SECS = 0.05
"""How much work is held. A job is short if it takes less."""
MIN_SHORT_JOBS = 256
MAX_HELD_JOBS = 240
"""A crash uses an attempt of each."""
HOLD_SECS = 0.25
"""A job that has not started by then is released. If its lease call took longer, it gets less time."""
_MAX_SKIPPED_REFILLS = 31
"""After refusals in a row, up to this many refills do not ask for jobs to hold. Asking slows a call to PostgreSQL."""
_TICK_SECS = 0.025
_MAX_STALL = 0.6
"""The most time that the rate leaves out. On a slow queue, this keeps a write to about 125 ms, so it is not overdue."""
_MAX_DATABASE_STALL = 1 - WORK_SECS / HOLD_SECS
"""Larger calls cost PostgreSQL much less per job. They may take `HOLD_SECS`, which leaves held jobs as long."""


class AutoPrefetch:
    """Decides how many jobs to hold. Its thread bounds how long they, and the outcomes before them, can wait."""

    def __init__(
        self,
        slots: Slots,
        tasks: Sequence[AnyTask],
        release: Callable[[Sequence[RunningJob]], None],
        wake_writer: Callable[[], None],
        *,
        has_database: bool = False,
    ) -> None:
        self._max_stall = _MAX_DATABASE_STALL if has_database else _MAX_STALL
        self._slots = slots
        self._release = release
        self._wake_writer = wake_writer
        self._kinds = tuple(Exact(task.kind) for task in tasks if _may_hold(task))
        self._short_jobs = 0
        """The number in a row."""
        self._counted_since = self._held_at = time.monotonic()
        self._counted_jobs = 0
        self._jobs_per_sec = self._stalled_secs = 0.0
        self._refills_to_skip = self._next_skip = 0
        self._lock = threading.Lock()
        self._is_watching = False

    def note_finished(self, jobs: Sequence[RunningJob]) -> None:
        """Count the jobs of a write."""
        self._counted_jobs += len(jobs)
        self._short_jobs = self._short_jobs + len(jobs) if longest_run_secs(jobs) < WORK_SECS else 0

    def note_stall(self, secs: float) -> None:
        """Count the time that the average slot has waited for a refill. Held jobs run without such waits."""
        self._stalled_secs += secs

    def note_refusal(self) -> None:
        """Record that a refill got a job for every slot, but none of those that it asked to hold."""
        self._refills_to_skip, self._next_skip = self._next_skip, min(2 * self._next_skip + 1, _MAX_SKIPPED_REFILLS)

    def arguments(self, n: int) -> dict[str, Any]:
        """Return the further arguments of `Queue.finish_many` for a refill of `n` slots."""
        count = min(int(self._measure_rate() * WORK_SECS), MAX_HELD_JOBS, MAX_BATCH_JOBS - n)
        if count > n:
            count -= count % n  # slots that are freed together then run out of jobs together
        if self._short_jobs < MIN_SHORT_JOBS or not (count and self._kinds and self._slots.may_hold):
            return {}
        if self._refills_to_skip:
            self._refills_to_skip -= 1
            return {}
        return {"prefetch": count, "prefetch_bytes": MAX_HELD_BYTES, "prefetch_kinds": self._kinds}

    def hold(self, jobs: Sequence[RunningJob], requested_at: float) -> None:
        """Keep leased jobs for the next free slots, or release them if no thread can watch them."""
        self._next_skip = 0
        with self._lock:
            try:
                if not self._is_watching:
                    threading.Thread(target=self._watch, name="telha-prefetch", daemon=True).start()
                    self._is_watching = True
            except RuntimeError:
                self._give_back(jobs)
            else:
                self._held_at = time.monotonic()
                self._slots.hold(jobs, min(self._held_at + HOLD_SECS, requested_at + 2 * HOLD_SECS))

    def _measure_rate(self) -> float:
        """Return the recent jobs per second. It includes idle time, so an earlier burst does not count."""
        now = time.monotonic()
        if (elapsed_secs := now - self._counted_since) >= _TICK_SECS:
            rate = self._counted_jobs / (elapsed_secs - min(self._stalled_secs, self._max_stall * elapsed_secs))
            # A call that leases more jobs than it finishes seems slow, so the latest rate alone would oscillate.
            self._jobs_per_sec += (rate - self._jobs_per_sec) * (0.5 if elapsed_secs < HOLD_SECS else 1)
            self._counted_since, self._counted_jobs, self._stalled_secs = now, 0, 0.0
        return self._jobs_per_sec

    def _watch(self) -> None:
        while True:
            time.sleep(_TICK_SECS)
            if overdue := self._slots.take_overdue():
                # That write also refills the slots of the jobs that finished after the deadline.
                self._give_back(overdue)
            with self._lock:
                held_secs = time.monotonic() - self._held_at
                is_over = held_secs > HOLD_SECS and not self._slots.has_held_jobs
                if held_secs > WORK_SECS and self._slots.has_outcomes:
                    self._wake_writer()
                if is_over:
                    self._is_watching = False
                    return

    def _give_back(self, jobs: Sequence[RunningJob]) -> None:
        self._short_jobs = 0
        self._release(jobs)


def _may_hold(task: AnyTask) -> bool:
    limits = task.limits
    if task.kind in CONTROL_KINDS or task.recurrence:
        return False
    if limits.is_workflow or limits.is_process or limits.concurrency or limits.batch:
        return False
    return limits.default_max_attempts is None or limits.default_max_attempts >= MIN_PREFETCH_ATTEMPTS
