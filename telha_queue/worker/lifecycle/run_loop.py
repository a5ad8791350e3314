"""The loop of `Worker.run`, which waits for a reason to stop and chooses the exit code."""

from __future__ import annotations

import logging
import selectors
import threading
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass, field
from typing import Any

from telha_queue.errors import JobError
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.leasing.poller import Poller
from telha_queue.worker.lifecycle.state import ControlledWorker, Lifecycle
from telha_queue.worker.monitoring.status import StatusLine
from telha_queue.worker.processes.memory_limit import MemoryLimit
from telha_queue.worker.processes.signals import ShutdownSignals
from telha_queue.worker.processes.stop_notice import StopNotice
from telha_queue.worker.settings import Settings
from telha_queue.worker.slots import Slots

log = logging.getLogger("telha_queue.worker")

EXIT_DRAINED, EXIT_REJECTED, EXIT_NOT_DRAINED, EXIT_UNHEALTHY, EXIT_RECYCLED = 0, 2, 6, 7, 10
DONE_CHECK_SECS = 0.05
_HEALTH_CHECK_SECS = 0.5


@dataclass(kw_only=True, eq=False, repr=False)
class RunLoop:
    """Starts, watches and stops a worker. Only the thread that calls `run` changes its fields."""

    worker: ControlledWorker
    settings: Settings
    lifecycle: Lifecycle
    deadline: StopDeadline
    slots: Slots
    poller: Poller
    memory: MemoryLimit | None
    stop_notice: StopNotice = field(default_factory=StopNotice, init=False)
    on_open: Callable[[], None] | None = field(default=None, init=False)
    """Called after the lifespan has opened, and before the first job. Set it before `run`."""
    on_stop: Callable[[float], None] | None = field(default=None, init=False)
    """Receives the grace period whenever the worker must stop, also in a signal handler. Set it before `run`."""
    has_begun: bool = field(default=False, init=False)
    has_run_out: bool = field(default=False, init=False)
    """Whether the loop has ended for lack of jobs, rather than on request."""

    def run(self, *, until_idle: bool, has_max_jobs: bool, wait_for_limits: bool) -> int:
        """Run a worker whose resources are open, and return its exit code."""
        worker, settings, link = self.worker, self.settings, self.settings.link
        if self.on_open is not None:
            self.on_open()
        self._check_startup_memory()
        self.has_begun = True
        with (
            # The signal handler calls `on_stop` itself, because this thread may be blocked in a log call.
            ShutdownSignals(self._hurry, self.stop_notice, self._report_stop) as signals,
            closing(StatusLine(worker, self.slots.full_limits)) as status_line,
            selectors.DefaultSelector() as selector,
        ):
            if link is not None and not link.announce(
                self._status_for_supervisor, settings.health, settings.health_public, worker.grace_secs
            ):
                worker.stop()
                return EXIT_DRAINED
            worker.start()
            is_idle = threading.Event()
            if until_idle:  # in a thread, because a poll can block for long
                arguments = is_idle, wait_for_limits
                threading.Thread(target=self._report_idle, args=arguments, name="telha-idle", daemon=True).start()
            interval_secs = DONE_CHECK_SECS if until_idle or has_max_jobs else _HEALTH_CHECK_SECS
            is_requested = self._watch(selector, signals, status_line, is_idle, interval_secs)
            is_unhealthy = not is_requested and not (self.lifecycle.is_stopped and worker.is_healthy)
            if self.lifecycle.is_recycling or not self.has_run_out:  # a finite run waits for its reader, as in a pager
                self._report_stop()
            self.stop_notice.announce()
            is_drained = worker.stop()
        if is_unhealthy:
            return EXIT_UNHEALTHY if worker.refusal is None else EXIT_REJECTED
        if not is_drained:
            return EXIT_NOT_DRAINED
        is_recycled = self.lifecycle.is_recycling and is_requested and not signals.is_received
        return EXIT_RECYCLED if is_recycled else EXIT_DRAINED

    def _report_stop(self) -> None:
        if self.on_stop is not None:
            self.on_stop(0 if self.deadline.is_hurried else self.worker.grace_secs)

    def _hurry(self) -> None:
        self.worker.hurry()
        self._report_stop()

    def _status_for_supervisor(self) -> dict[str, Any]:
        return {**self.worker.status(), "full_limits": self.slots.full_limits()}

    def _watch(
        self,
        selector: selectors.BaseSelector,
        signals: ShutdownSignals,
        status_line: StatusLine,
        is_idle: threading.Event,
        interval_secs: float,
    ) -> bool:
        """Return True once the worker is asked to stop or has no job left, or False if it is stopped or unhealthy."""
        link = self.settings.link
        selector.register(signals, selectors.EVENT_READ)
        if link is not None:
            selector.register(link, selectors.EVENT_READ)
        is_requested = signals.is_received
        while not is_requested and not self.lifecycle.is_stopped and self.worker.is_healthy:
            if link is None:
                status_line.refresh()
            readable = [key.fileobj for key, _ in selector.select(interval_secs)]
            signals.drain()
            is_done = is_idle.is_set() or (not self.slots.jobs_left and self.slots.wait_drained(0))
            is_signalled = signals.is_received or link in readable
            self.has_run_out = is_done and not is_signalled
            is_requested = is_signalled or (is_done and self.worker.is_healthy)
            if not is_requested and self.slots.jobs_left and self._begin_recycling():
                interval_secs = DONE_CHECK_SECS
        return is_requested

    def _check_startup_memory(self) -> None:
        """Stop the worker and raise ConfigError if its memory limit is too low to run a job."""
        if self.memory is not None:
            with ExitStack() as on_error:
                on_error.callback(self.stop_notice.close)
                on_error.callback(self.worker.stop)
                self.memory.check_startup(self.settings.max_task_processes)
                on_error.pop_all()

    def _begin_recycling(self) -> bool:
        """Stop leasing, and return True, if the worker exceeds its memory limit."""
        if self.memory is None or (excess := self.memory.describe_excess()) is None:
            return False
        self.lifecycle.is_recycling = True
        self.slots.limit_leases(0)
        self.poller.interrupt()  # partial batches start now
        log.warning("worker %s uses %s; it will finish its jobs and exit to be replaced", self.worker.worker_id, excess)
        return True

    def _report_idle(self, is_idle: threading.Event, wait_for_limits: bool) -> None:
        while self.poller.is_polling and not (
            self.lifecycle.is_stopped or self.deadline.is_hurried or is_idle.is_set()
        ):
            with suppress(JobError):  # the poller reports it
                if self.worker.wait_idle(wait_for_limits=wait_for_limits):
                    is_idle.set()
            is_idle.wait(DONE_CHECK_SECS)
