"""Reports leases that are lost or time out while their handlers are still running."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable, Iterable, Sequence

from telha_queue.errors import StoreClosed
from telha_queue.keeper import Held, LeaseKeeper
from telha_queue.worker.execution.running_job import RunningJob

UNBOUNDED_SECS = 366 * 86_400
"""How long the keeper renews the lease of a job that has no timeout."""
_WAIT_SECS = 0.5


class LeaseMonitor:
    """A thread that maps the lease keeper's notifications to jobs. It exits when the keeper is closed.

    It also calls `on_tick` about twice per second.
    """

    def __init__(
        self, keeper: LeaseKeeper, on_lease_ended: Callable[[RunningJob, str], None], on_tick: Callable[[], None]
    ) -> None:
        self._on_tick = on_tick
        self._keeper = keeper
        self._on_lease_ended = on_lease_ended
        self._lock = threading.Lock()
        self._jobs: dict[Held, RunningJob] = {}
        self._ended_early: set[Held] = set()  # leases that ended before their job was registered
        self._timed_after_loss: set[RunningJob] = set()  # the keeper stops timing a job when its lease is lost
        self._thread = threading.Thread(target=self._run, name="telha-monitor", daemon=True)

    def start(self) -> None:
        self._thread.start()

    @property
    def is_alive(self) -> bool:
        return self._thread.is_alive()

    def register(self, holds: Iterable[Held], jobs: Iterable[RunningJob]) -> None:
        """Start monitoring jobs. Must be called before their handlers start."""
        with self._lock:
            self._jobs.update(zip(holds, jobs, strict=True))

    def jobs(self) -> list[RunningJob]:
        """Return the jobs whose leases are being renewed."""
        with self._lock:
            return [*self._jobs.values()]

    def set_timeouts(self, job: RunningJob, timeout_secs: float | None, progress_secs: float | None) -> None:
        """Replace the job's unbounded lease renewal with one whose timeouts count from now."""
        limit_secs = UNBOUNDED_SECS if timeout_secs is None else timeout_secs
        [held] = self._keeper.hold([job.record], timeout_secs=limit_secs, progress_secs=progress_secs)
        with self._lock:
            previous, job.held = job.held, held
            self._jobs.pop(previous, None)
            self._jobs[held] = job
            job.progressed_at = now = time.monotonic()
            job.timeouts = now + (timeout_secs or math.inf), progress_secs or math.inf
            ended_early = held in self._ended_early
            if ended_early:
                self._ended_early.discard(held)
                self._keep_timeout(job, held)
        self._keeper.end([previous])
        if ended_early and held.over is not None:
            self._on_lease_ended(job, held.over)

    def unregister(self, jobs: Sequence[RunningJob]) -> None:
        """Stop monitoring jobs whose outcomes have been processed."""
        with self._lock:
            for job in jobs:
                self._jobs.pop(job.held, None)
            if self._ended_early or self._timed_after_loss:
                self._ended_early.difference_update(job.held for job in jobs)
                self._timed_after_loss.difference_update(jobs)

    def _run(self) -> None:
        while True:
            self._on_tick()
            try:
                ended_leases = self._keeper.wait(self._report_timeouts_after_loss())
            except StoreClosed:
                return
            for held in ended_leases:
                self._report(held)

    def _report(self, held: Held) -> None:
        with self._lock:
            job = self._jobs.pop(held, None)
            if job is None:
                self._ended_early.add(held)
            else:
                self._keep_timeout(job, held)
        if job is not None and held.over is not None:
            self._on_lease_ended(job, held.over)

    def _keep_timeout(self, job: RunningJob, held: Held) -> None:
        """Requires the lock."""
        if held.over == "lost" and job.timeouts is not None:
            self._timed_after_loss.add(job)

    def _report_timeouts_after_loss(self) -> float:
        """Report the handlers that ignored a lost lease until their timeout. Returns how long to wait for the next."""
        now = time.monotonic()
        with self._lock:
            timeouts = [(job, *_next_timeout(job)) for job in self._timed_after_loss]
            self._timed_after_loss = {job for job, at, _ in timeouts if at > now}
        for job, at, reason in timeouts:
            if at <= now:
                self._on_lease_ended(job, reason)
        return min([_WAIT_SECS, *(at - now for _, at, _ in timeouts if at > now)])


def _next_timeout(job: RunningJob) -> tuple[float, str]:
    """Return the monotonic time at which the handler must be stopped, and the reason."""
    assert job.timeouts is not None
    timeout_at, progress_secs = job.timeouts
    return min((timeout_at, "timeout"), (job.progressed_at + progress_secs, "stalled"))
