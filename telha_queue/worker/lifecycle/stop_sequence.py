"""The order in which a worker stops leasing, drains or releases its jobs, and closes its components."""

from __future__ import annotations

import logging
import time
from dataclasses import dataclass, field

from telha_queue._internal._worker import Phase
from telha_queue.keeper import LeaseKeeper
from telha_queue.tasks.outcome import Requeued
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.executor import Executor
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.leasing.cancellations import CancellationWatcher
from telha_queue.worker.leasing.limited_outcomes import LimitedOutcomes
from telha_queue.worker.leasing.outcome_writer import OutcomeWriter
from telha_queue.worker.leasing.poller import Poller
from telha_queue.worker.leasing.reclaimer import Reclaimer
from telha_queue.worker.leasing.suspects import Suspects
from telha_queue.worker.lifecycle.state import ControlledWorker
from telha_queue.worker.monitoring.announcer import Announcer
from telha_queue.worker.monitoring.failure_log import FailureLog
from telha_queue.worker.monitoring.health import HealthServer
from telha_queue.worker.monitoring.running_steps import StepWatcher
from telha_queue.worker.postponed import PostponedJobs
from telha_queue.worker.processes.stop_notice import StopNotice
from telha_queue.worker.slots import Slots

log = logging.getLogger("telha_queue.worker")

_LIMITED_WAIT_SECS = 3.0
"""How long a stop waits for handlers that occupy a limit, after the grace period."""
_POLLER_EXIT_SECS = 0.1


@dataclass(kw_only=True, eq=False, repr=False)
class StopSequence:
    """Runs once, in the thread that first calls `Worker.stop`. `deadline` bounds every wait for the queue."""

    worker: ControlledWorker
    tasks: list[AnyTask]
    deadline: StopDeadline
    slots: Slots
    poller: Poller
    executor: Executor
    limited: LimitedOutcomes
    writer: OutcomeWriter
    failures: FailureLog
    cancellations: CancellationWatcher
    step_watcher: StepWatcher
    announcer: Announcer
    keeper: LeaseKeeper
    reclaimer: Reclaimer
    postponed: PostponedJobs
    suspects: Suspects
    stop_notice: StopNotice
    health: HealthServer | None
    grace_ends_at: float = field(default=0.0, init=False)
    """The monotonic time at which the full grace period ends, even if the worker stops sooner."""

    def run(self, grace_secs: float) -> bool:
        """Stop a started worker. Returns True if every handler finished and every outcome was written."""
        deadline = self.deadline
        deadline.begin(grace_secs)
        released_before = self.worker.counters.total("released")
        self.executor.announce_stop()
        self.grace_ends_at = time.monotonic() + grace_secs
        self.poller.stop()
        for task in self.tasks:
            task.limits.is_stopping = True
        self.limited.begin_stop(self._note_read)
        self.poller.join(_POLLER_EXIT_SECS)  # a lease call that takes longer must not delay the releases
        self._release_prefetched()
        # Only now, because a worker whose log has stalled must still stop leasing and give up its waiting jobs.
        log.info("worker %s is stopping; waiting up to %g s for handlers", self.worker.worker_id, grace_secs)
        self.poller.join(until=lambda: deadline.is_grace_over() or self.slots.wait_drained(0))
        self._release_prefetched()
        try:
            if deadline.wait(self.slots.wait_drained, until=deadline.is_grace_over):
                deadline.end_grace()
        except BaseException:  # Ctrl-C, or sys.exit() in a signal handler, ends only the grace period
            self.worker.hurry()
            raise
        finally:
            unfinished = self._release_running()
            if not self.poller.join():
                self.poller.abandon()
            self._release_prefetched()
            self._await_limited()
            self.limited.end_stop()
            # The writer must outlive threads that are still submitting an outcome.
            all_submitted = deadline.wait(self.slots.wait_for_finishing)
            self.writer.stop(deadline)
            self.failures.flush(is_final=True)
            all_written = all_submitted and not self.writer.is_alive and self.worker.counters.total("unwritten") == 0
            self.close_components(has_leases=not all_written)
        if all_written:
            released = self.worker.counters.total("released") - released_before
            log.info("worker %s stopped; released %d jobs", self.worker.worker_id, released)
        else:
            log.error(
                "worker %s stopped without storing every outcome; those jobs run again when their leases expire",
                self.worker.worker_id,
            )
        return not unfinished and all_written

    def _unfinished(self) -> list[RunningJob]:
        return [job for job in self.slots.running() if job.phase is not Phase.FINISHING]

    def _note_read(self) -> None:
        """Count a read as an answer only while no write is due, since reads also succeed when writes are stuck."""
        if self.limited.jobs or (self._unfinished() and not self.deadline.is_grace_over()):
            self.deadline.note_answer()

    def _release_prefetched(self) -> None:
        """Release the jobs that have no slot. A lease call in progress can add more."""
        for job in self.slots.stop():
            self.writer.put(job, Requeued())

    def _release_running(self) -> list[RunningJob]:
        unfinished = self._unfinished()
        if unfinished:
            self.limited.await_limits()
        for holder in unfinished:
            self.executor.requeue(holder)
        return unfinished

    def _await_limited(self) -> None:
        """Wait briefly for the handlers that occupy a limit, if the queue could still store their release."""
        if not self.limited.jobs:
            return
        self.deadline.wait(
            self.slots.wait_drained, _LIMITED_WAIT_SECS, until=lambda: self.deadline.is_hurried or not self.limited.jobs
        )
        for job in self.limited.jobs.copy():
            self.limited.give_up(job)

    def close_components(self, *, has_leases: bool) -> None:
        """The last step, and the only one for a worker that never started."""
        self.stop_notice.release_soon()
        self.suspects.close()
        self.cancellations.stop()
        self.step_watcher.stop()
        self.postponed.stop()
        self.announcer.stop()  # first, so that closing the resources cannot use up its time
        self.keeper._close_within(self.deadline.remaining_secs())
        try:
            self.executor.stop(self.deadline.remaining_secs())
        finally:
            self.reclaimer.stop(self.deadline, has_leases=has_leases)
            self.announcer.join(self.deadline)
            if self.health is not None:
                self.health.stop()
