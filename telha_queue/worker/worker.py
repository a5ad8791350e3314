"""The `Worker` class, which connects the components of the runtime.

A job passes through these components:

    Poller          leases it when `Slots` reports free capacity
    BatchCollector  adds it to a batch, if its task has `batch`
    Executor        runs its handler in the `ThreadPool`, on the `EventLoop` or in the `ProcessPool`
    OutcomeWriter   completes, fails or releases it, and in the same write leases the next job for its slot

Meanwhile the queue's lease keeper renews leases without the GIL, and `LeaseMonitor` reports lost leases and timeouts
to the executor. `CancellationWatcher` finds cancelled jobs, `Reclaimer` reclaims the leases of dead workers, and
`Announcer` keeps the worker in `Queue.workers`.
"""

from __future__ import annotations

import atexit
import logging
import math
import os
import secrets
import selectors
import socket
import threading
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from datetime import timedelta
from traceback import format_list
from typing import Any, Literal, Self, SupportsFloat, cast

from telha_queue._internal.platform import after_fork
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.times import secs_text, to_secs
from telha_queue._internal.warn_once import WarnOnce
from telha_queue.config import MAX_FILTER_KINDS
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    JobError,
    LeaseConflict,
    PermissionDenied,
    StorageError,
    StoreClosed,
    TooBusy,
    Unauthenticated,
)
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.execution.executor import Executor
from telha_queue.worker.execution.outcome import Failed, Requeued, free_locals
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.hooks import Middleware, ResourceFactory, validate_hooks
from telha_queue.worker.lanes import Lane
from telha_queue.worker.leasing.auto_prefetch import AutoPrefetch
from telha_queue.worker.leasing.cancellations import CancellationWatcher
from telha_queue.worker.leasing.cooldowns import Cooldowns
from telha_queue.worker.leasing.lease_monitor import LeaseMonitor
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery
from telha_queue.worker.leasing.limited_backlog import LimitedBacklog
from telha_queue.worker.leasing.limited_outcomes import LimitedOutcomes
from telha_queue.worker.leasing.outcome_writer import OutcomeWriter
from telha_queue.worker.leasing.permissions import require_feature
from telha_queue.worker.leasing.poller import Poller
from telha_queue.worker.leasing.reclaimer import Reclaimer
from telha_queue.worker.leasing.stop_reports import report_stop
from telha_queue.worker.logs import enable_loggers
from telha_queue.worker.monitoring.announcer import Announcer
from telha_queue.worker.monitoring.counters import Counters
from telha_queue.worker.monitoring.failure_log import FailureLog
from telha_queue.worker.monitoring.health import HealthServer
from telha_queue.worker.monitoring.status import StatusLine, build_status
from telha_queue.worker.periodic import PeriodicScheduler
from telha_queue.worker.policy import DEFAULT_LATE, resolve_policy, warn_of_ignored_attempts
from telha_queue.worker.processes.cpus import usable_cpus
from telha_queue.worker.processes.environment import check_green_threads
from telha_queue.worker.processes.forced_exit import ExitPlan
from telha_queue.worker.processes.memory_limit import MemoryLimit
from telha_queue.worker.processes.signals import ShutdownSignals
from telha_queue.worker.processes.supervisor_link import current_link
from telha_queue.worker.retry_classification import ErrorRules
from telha_queue.worker.scheduling.stored_schedules import schedule_task
from telha_queue.worker.slots import Load, Slots
from telha_queue.worker.task import AnyTask, BytesTask, Task, unwrap_task

log = logging.getLogger("telha_queue.worker")

MAX_TASKS = MAX_FILTER_KINDS
"""A lease request names the kind of every task."""
GRACE_SECS = 30.0
EXIT_DRAINED, EXIT_REJECTED, EXIT_NOT_DRAINED, EXIT_UNHEALTHY, EXIT_RECYCLED = 0, 2, 6, 7, 10
_HEALTH_CHECK_SECS = 0.5
_DONE_CHECK_SECS = 0.05
_LIMITED_WAIT_SECS = 3.0
"""How long a stop waits for handlers that occupy a limit, after the grace period."""
_POLLER_EXIT_SECS = 0.1
_CLOSE_TIMEOUT_SECS = 5.0


class Worker:
    """Runs jobs of the given tasks until it is stopped. Any number of workers may share a queue.

    See `WorkerOptions` for the full rules of `middleware` and `lifespan`.

    tasks: at most 1,024. Above 64, a server or a shared queue's owner must be 0.2.0 or newer. An app's handlers enqueue
        to the app's queue, even if this worker serves another.
    scope: the scope to lease from; None means all scopes.
    concurrency: maximum number of running jobs; a batch counts as one. `lanes` reserve part of it for particular kinds.
        A worker with workflows has one spare slot, for the control job that cancels their children.
    prefetch: number of extra jobs to lease in advance; useful when writes are slow, as across a network. It applies to
        each lane and to the unreserved slots, except those that serve a batch task or a kind under a `rate` or
        `cost_rate`. With "auto", after 256 jobs in a row that took under 50 ms, the worker holds about 50 ms of work,
        up to 240 jobs and 4 MiB, and releases what has not started within half a second. It holds only the jobs that
        `Queue.finish_many` prefetches, and none of a workflow, a periodic or process task, or a task with its own
        `concurrency`. It holds nothing with lanes, a batch task, `concurrency=1` or `max_jobs`.
    processes: maximum number of child processes; defaults to the CPUs that the affinity and cgroup quota allow.
    worker_id: the lease holder's name; defaults to the host, the PID and a random suffix.
    lease_ttl_secs: the duration of each lease; defaults to the queue's.
    reaper: start the reaper. A server or a shared queue's owner reaps regardless. If the queue has a
        `lease_grace_secs`, the worker also reaps before each poll, which is seldom while it has a backlog.
    grace_secs: how long a shutdown waits for running handlers.
    rules: which exceptions are retried. Regardless, a job dies if the queue permanently rejects its outcome, such as an
        oversized result.
    jitter: each backoff is lengthened by a random fraction of at most this value.
    late: passed to `Queue.complete`.
    health: address of the HTTP health endpoint, "unix:PATH" or a loopback "HOST:PORT".
    health_public: allow any host in `health`, and serve only probes and metrics, which have no job data.
    max_memory_bytes: when the resident memory of this process and its child processes exceeds this, `run` stops
        leasing, finishes the leased jobs and returns, so that the process can be replaced. `start` does not allow it.
        The worker logs both sizes and fails `/readyz` meanwhile. The sum of the RSS is read a few times a second, so a
        peak can go unnoticed; a handler's own subprocesses and a shared queue's owner do not count. Unless the limit is
        at least 16 MiB above the worker's size with its resources, the command exits with code 2 before leasing. A
        warning is logged if the child processes are unlikely to fit.
    middleware: functions that take a job and return a sync or async context manager, or yield once. The first is the
        outermost. They see the job's exception before `rules` classifies it, and may replace or suppress it.
    lifespan: functions like those of `middleware`, but without an argument, by name. Their values are opened before the
        first lease, appear in `Job.resources`, and are closed after the last job. Each child process opens its own.
    timeout_secs: the time limit for tasks that have none.
    retries_timeout: if False, no job is retried after a timeout, whatever its task specifies. A TimeoutError that the
        handler raises is still left to `rules`.
    applies_max_attempts: apply a task's `max_attempts` to jobs that were enqueued without a limit. It is stored at the
        first reported failure; until then, the reaper applies the queue's limit to crashes. If crashes have used up the
        task's limit, the worker fails the job without running it. If False, such jobs get the queue's limit, and the
        first retryable failure of each kind logs a warning.
    lease_grace_secs: the minimum time between the end of a lease's TTL and its reclamation. The worker lengthens its
        leases by the part that the queue's own `lease_grace_secs` does not cover.
    preset: "fail-fast" changes the defaults to `rules=ErrorRules(unknown="dead")`, `retries_timeout=False`,
        `lease_grace_secs=60` and `late="accept_if_unclaimed"`. The worker then also reclaims expired leases before it
        polls, and their jobs skip the backoff. This covers its own kinds, and needs `reaper` and, with a token, `admin`
        on all scopes. Of the jobs that were reclaimed while it was stopped or busy, only those among the first 1,000
        pending ones skip the backoff.
    stored_schedules: also enqueue the jobs of the stored schedules in `scope`, whatever their kinds. `tasks` may then
        be empty. A token needs the permission `enqueue`.
    early_reclaim: hold a lock file, by which the other workers on this machine reclaim this one's leases as soon as its
        process and task processes have ended, regardless of `lease_grace_secs`. With `reaper`, also reclaim theirs.

    Raises ConfigError for invalid settings. All methods may be called from any thread.
    """

    def __init__(
        self,
        queue: Queue,
        *,
        tasks: Iterable[AnyTask],
        scope: Scope | None = None,
        concurrency: int = 16,
        lanes: Iterable[Lane] = (),
        prefetch: int | Literal["auto"] = 0,
        processes: int | None = None,
        rules: ErrorRules | None = None,
        jitter: float = 0.0,
        worker_id: str | None = None,
        lease_ttl_secs: float | timedelta | None = None,
        grace_secs: float | timedelta = GRACE_SECS,
        reaper: bool = True,
        late: str = DEFAULT_LATE,
        health: str | None = None,
        middleware: Iterable[Middleware] = (),
        lifespan: Mapping[str, ResourceFactory] | None = None,
        timeout_secs: float | timedelta | None = None,
        retries_timeout: bool | None = None,
        applies_max_attempts: bool = False,
        lease_grace_secs: float | timedelta | None = None,
        preset: str | None = None,
        stored_schedules: bool = False,
        health_public: bool = False,
        max_memory_bytes: int | None = None,
        early_reclaim: bool = True,
    ) -> None:
        lease_ttl_secs, grace_secs = to_secs(lease_ttl_secs), to_secs(grace_secs)
        policy = resolve_policy(
            preset,
            rules=rules,
            timeout_secs=timeout_secs,
            retries_timeout=retries_timeout,
            applies_max_attempts=applies_max_attempts,
            lease_grace_secs=lease_grace_secs,
            late=late,
        )
        internal = [schedule_task()] if stored_schedules else []
        tasks = [task if task in internal else policy.apply(task) for task in _validate_tasks([*tasks, *internal])]
        hooks = validate_hooks(middleware, lifespan)
        check_green_threads(tasks)
        self._link = link = current_link.get()
        try:
            self.worker_id = check.worker(_generate_worker_id() if worker_id is None else worker_id)
            if link is not None and worker_id is not None:
                self.worker_id = check.worker(f"{worker_id}-{link.number}")
            if scope is not None:
                check.scope_key(scope)
            if lease_ttl_secs is not None:
                check.ttl_us(lease_ttl_secs)
        except InvalidArgument as error:
            raise ConfigError(str(error)) from None
        if not 0 <= jitter <= 10:
            raise ConfigError(f"jitter must be from 0 to 10 (a multiple of the backoff), not {jitter!r}")
        if not isinstance(grace_secs, SupportsFloat) or not 0 <= grace_secs <= 86_400:
            raise ConfigError(f"grace_secs must be from 0 to {secs_text(86_400)}, not {secs_text(grace_secs)}")
        if type(health_public) is not bool:  # a string such as "false" must not expose the endpoint
            raise ConfigError(f"health_public must be True or False, not {health_public!r}")
        if type(early_reclaim) is not bool:
            raise ConfigError(f"early_reclaim must be True or False, not {early_reclaim!r}")
        if health_public and health is None:
            raise ConfigError("--health-public (health_public=True) requires an address; pass --health HOST:PORT too")
        self._memory = (
            None if max_memory_bytes is None else MemoryLimit(max_memory_bytes, lambda: self._executor.task_pids())
        )
        self.queue = queue
        self._scope = scope
        self._tasks = tasks
        self.grace_secs = grace_secs
        capabilities = queue._engine.capabilities
        output_formats = [task.output.format for task in tasks if task.output]  # raises for an unusable type
        if output_formats:
            require_feature(queue, scope, "output")
        self._reaper = reaper and not capabilities.remote
        self.counters = Counters([task.kind for task in tasks])
        self._failures = FailureLog()
        self._warnings = WarnOnce(log)
        cores = math.ceil(usable_cpus() / (1 if link is None else link.count))
        self._slots = Slots(tasks, lanes, concurrency, 0 if prefetch == "auto" else prefetch, processes or cores)
        has_process_tasks = any(task.limits.is_process for task in tasks)
        self._max_task_processes = min(processes or cores, concurrency) if has_process_tasks else 0
        self._deadline = StopDeadline(capabilities.networked)
        reserve_standard_descriptors()
        self._keeper = queue.keeper()
        self._writer = OutcomeWriter(
            queue,
            self._keeper,
            self._slots.outcomes,
            late=policy.late,
            linger=self._slots.prefetches,
            has_held_jobs=lambda: bool(self._slots.held),
            begin_refill=lambda: self._poller.begin_refill(),
            end_refill=lambda refill, records: self._poller.end_refill(refill, records),
            on_batch_done=self._on_batch_done,
            on_locked=self._end_throttles,
            on_answer=self._deadline.note_answer,
        )
        self._prefetch = (
            AutoPrefetch(queue, self._slots, tasks, self._writer.put, self._writer.wake) if prefetch == "auto" else None
        )
        self._monitor = LeaseMonitor(
            self._keeper, lambda job, reason: self._executor.on_lease_ended(job, reason), self._on_tick
        )
        ttl_secs = policy.lease_ttl_secs(lease_ttl_secs, queue.config)
        self._limited = LimitedOutcomes(queue, self._monitor, self._writer, ttl_secs or queue.config.lease_ttl_secs)
        self._cooldowns = Cooldowns(queue, self._slots)
        self._backlog = LimitedBacklog(queue, scope, self.counters.kinds)
        scheduler = PeriodicScheduler(
            queue, tasks, scope, lambda: self._poller.interrupt(), lambda: self._announcer.refresh()
        )
        self._announcer: Announcer = Announcer(
            queue,
            self._slots,
            scheduler,
            scope=scope,
            kinds=[task.kind for task in tasks],
            worker_id=self.worker_id,
            concurrency=concurrency,
            is_healthy=lambda: self.is_healthy,
            on_heartbeat=self._backlog.warn_of_oversized,
        )
        self._executor: Executor = Executor(
            tasks,
            queue,
            self._slots,
            self._monitor,
            self._writer,
            self._limited,
            self._cooldowns,
            scheduler,
            concurrency=concurrency,
            rules=policy.rules,
            hooks=hooks,
            is_networked=capabilities.networked,
            jitter=jitter,
            worker_id=self.worker_id,
            on_capacity=lambda: self._poller.on_capacity(),
        )
        self._cancellations = CancellationWatcher(queue, self._slots, self._executor.interrupt)
        recovery = LeaseRecovery(queue, scope, tasks) if reaper and policy.recovers_leases else None
        self._reclaimer = Reclaimer(queue, reaper, recovery.note_reclaimed if recovery else None)
        self._early_reclaim = early_reclaim
        self._poller: Poller = Poller(
            queue,
            self._keeper,
            self._monitor,
            self._slots,
            scheduler,
            {task.kind: task for task in tasks},
            scope=scope,
            worker_id=self.worker_id,
            lease_ttl_secs=lambda: policy.lease_ttl_secs(lease_ttl_secs, queue.config),
            recovery=recovery,
            prefetch=self._prefetch,
            reaps=self._reaper,
            start=self._executor.start,
            release=self._executor.requeue,
            on_leased=self._reclaimer.note_leased,
            on_error=self._set_store_error,
            deadline=self._deadline,
        )
        self._process_id = os.getpid()
        self._state_lock = threading.Lock()
        self._is_started = False
        self._is_stopped = False
        self._is_in_run = False
        self._is_recycling = False
        self._has_lost_queue = False
        self._is_drained = False
        self._has_run_out = False
        """Whether `run` has ended for lack of jobs, rather than on request."""
        self._exit_at = 0.0
        self._has_stopped = threading.Event()
        self._health_address = health  # served by the supervisor, if there is one
        self._is_health_public = health_public
        try:
            self._health = None if health is None or link is not None else HealthServer(self, health, health_public)
        except BaseException:
            self._keeper.close()
            raise
        self._on_outcome: Callable[[JobRecord, str], None] | None = None
        """Receives the stored record of every written outcome, and a timed-out handler's stack. It must not block."""
        self.store_error: StorageError | None = None
        """The error that currently prevents leasing, or None."""

    def start(self) -> None:
        """Start processing jobs in background threads, until `stop` is called, the queue closes or the program exits.

        Raises ConfigError if the worker was already started or stopped, if a resource of its lifespan cannot be opened,
        or if the server does not allow it to lease.
        """
        if self._memory is not None and not self._is_in_run:
            raise ConfigError("max_memory_bytes requires Worker.run, which returns so that the process can be replaced")
        self._open_resources()
        with self._state_lock, ExitStack() as on_error:
            self._require_new()
            on_error.callback(self._executor.close_resources)
            try:
                self._poller.check_access()
            except (PermissionDenied, Unauthenticated, InvalidArgument) as error:
                raise ConfigError(str(error)) from None
            except StoreClosed:
                raise
            except (StorageError, TooBusy):  # the poller retries while the server is unavailable
                pass
            if self._reaper:
                self.queue.start_reaper()
            self.queue._before_close.add(self._on_queue_closing)
            _started_workers.add(self)
            if self._early_reclaim:
                self._open_lock_file()
            essential = self._writer, self._monitor, self._poller
            for component in (*essential, self._announcer, self._cancellations, self._reclaimer):
                component.start()
            if self._health is not None:
                self._health.start()
            self._is_started = True
            on_error.pop_all()
        kinds = [*self.counters.kinds]
        more = f" and {len(kinds) - _LOGGED_KINDS} more" if len(kinds) > _LOGGED_KINDS else ""
        log.info("worker %s works on %s%s", self.worker_id, ", ".join(kinds[:_LOGGED_KINDS]), more)

    def _open_lock_file(self) -> None:
        self._reclaimer.open(self.worker_id, self._monitor.jobs)
        if (lock_file := self._reclaimer.lock_file) is not None:
            self._executor.share_lock(lock_file)
            if self._link is not None:
                self._link.report_lock_file(str(lock_file.path))

    def _require_new(self) -> None:
        if self._is_started or self._is_stopped:
            raise ConfigError("this worker was already started or stopped; create a new Worker")

    def _open_resources(self) -> None:
        """Open the lifespan's resources, unless they are open. A failure stops the worker."""
        enable_loggers()
        with ExitStack() as on_error, self._state_lock:
            self._require_new()
            reserve_standard_descriptors()
            on_error.callback(self.stop)  # runs after the lock is released
            self._executor.open_resources()
            on_error.pop_all()

    def stop(self, grace_secs: float | timedelta | None = None) -> bool:
        """Stop leasing, wait up to `grace_secs` for running handlers, and release the remaining jobs.

        Returns True if every handler finished and every outcome was written. A released job does not use up an
        attempt, and its handler's result is discarded. Concurrent callers wait for the same shutdown.

        A queue that does not answer is waited for until the grace period ends or, if that is later, for 3 s after its
        last answer; 5 s for a directory or a unix socket, whose owner may be changing. One that keeps answering gets up
        to 10 s more. The grace period ends early once the worker holds no job. If the queue answers reads but not
        writes, as when a row is locked, the 3 s count from when the last handler returned or was released. An outcome
        that was not stored is logged, and its job runs again once the lease expires. On PostgreSQL, these bounds
        include the exit of the worker commands, but not your own call of `Queue.close`.

        Handlers under a `running` or `ordered` limit get 3 s more to return. Closing the queue or exiting the program
        also stops the worker, without a grace period.
        """
        with self._state_lock:
            is_first, self._is_stopped = not self._is_stopped, True
        if not self._is_started:
            if is_first:
                self._close_components(has_leases=False)
            return True
        if not is_first:
            self._has_stopped.wait()
            return self._is_drained
        try:
            self._is_drained = self._stop(self.grace_secs if grace_secs is None else to_secs(grace_secs))
        finally:
            self.queue._before_close.discard(self._on_queue_closing)
            _started_workers.discard(self)
            self._has_stopped.set()
        return self._is_drained

    def _on_queue_closing(self) -> None:
        """Release all jobs without a grace period. If their leases expired instead, each would count as a crash."""
        if os.getpid() != self._process_id:  # a fork from C runs no fork handler
            return
        self.hurry()
        if not self._is_stopped:
            self._has_lost_queue = True
        # The thread bounds the wait: the server may be unreachable, or the caller may be a signal handler that
        # interrupted the holder of one of the worker's locks.
        thread = threading.Thread(target=self.stop, args=(0,), name="telha-stop", daemon=True)
        try:
            thread.start()
        except RuntimeError:  # Python 3.12 cannot start threads at exit
            self.stop(0)
        else:
            thread.join(_CLOSE_TIMEOUT_SECS)

    def _stop(self, grace_secs: float) -> bool:
        deadline = self._deadline
        deadline.begin(grace_secs)
        self._exit_at = time.monotonic() + grace_secs
        log.info("worker %s is stopping; waiting up to %g s for handlers", self.worker_id, grace_secs)
        self._poller.stop()
        for task in self._tasks:
            task.limits.is_stopping = True
        self._limited.begin_stop(self._note_read)
        self._poller.join(_POLLER_EXIT_SECS)  # a lease call that takes longer must not delay the releases
        released = self._release_prefetched()
        self._poller.join(until=lambda: deadline.is_grace_over() or self._slots.wait_drained(0))
        released += self._release_prefetched()
        try:
            if deadline.wait(self._slots.wait_drained, until=deadline.is_grace_over):
                deadline.end_grace()
        except BaseException:  # Ctrl-C, or sys.exit() in a signal handler, ends only the grace period
            self.hurry()
            raise
        finally:
            unfinished = self._release_running()
            if not self._poller.join():
                self._poller.abandon()
            released += self._release_prefetched()
            self._await_limited()
            self._limited.end_stop()
            # The writer must outlive threads that are still submitting an outcome.
            all_submitted = deadline.wait(self._slots.wait_for_finishing)
            self._writer.stop(deadline)
            self._failures.flush(is_final=True)
            all_written = all_submitted and not self._writer.is_alive and self.counters.total("unwritten") == 0
            self._close_components(has_leases=not all_written)
        released += sum(len(holder.jobs) for holder in unfinished)
        if all_written:
            log.info("worker %s stopped; released %d jobs", self.worker_id, released)
        else:
            log.error(
                "worker %s stopped without storing every outcome; those jobs run again when their leases expire",
                self.worker_id,
            )
        return not unfinished and all_written

    def _unfinished(self) -> list[RunningJob]:
        return [job for job in self._slots.running() if not job.is_finishing]

    def _note_read(self) -> None:
        """Count a read as an answer only while no write is due, since reads also succeed when writes are stuck."""
        if self._limited.jobs or (self._unfinished() and not self._deadline.is_grace_over()):
            self._deadline.note_answer()

    def _release_prefetched(self) -> int:
        """Release the jobs that have no slot, and count them. A lease call in progress can add more."""
        prefetched = self._slots.stop()
        for job in prefetched:
            self._writer.put(job, Requeued())
        return len(prefetched)

    def _release_running(self) -> list[RunningJob]:
        unfinished = self._unfinished()
        if unfinished:
            self._limited.await_limits()
        for holder in unfinished:
            self._executor.requeue(holder)
        return unfinished

    def _await_limited(self) -> None:
        """Wait briefly for the handlers that occupy a limit, if the queue could still store their release."""
        if not self._limited.jobs:
            return
        self._deadline.wait(
            self._slots.wait_drained, _LIMITED_WAIT_SECS, until=lambda: self._should_abort() or not self._limited.jobs
        )
        for job in self._limited.jobs.copy():
            self._limited.give_up(job)

    def _close_components(self, *, has_leases: bool) -> None:
        self._cancellations.stop()
        self._announcer.stop()  # first, so that closing the resources cannot use up its time
        self._keeper._close_within(self._deadline.remaining_secs())
        try:
            self._executor.stop(self._deadline.remaining_secs())
        finally:
            self._reclaimer.stop(self._deadline, has_leases=has_leases)
            self._announcer.join(self._deadline)
            if self._health is not None:
                self._health.stop()

    def _prepare_exit(self, code: int) -> ExitPlan:
        """Apply the deadline of `stop` to closing the queue too. For a command that exits next, with `code`."""
        self.queue._limit_close(self._deadline.remaining_secs())
        if self.abandoned or code == EXIT_NOT_DRAINED:
            return ExitPlan(code, time.monotonic(), has_abandoned_work=True)
        # A cancelled coroutine may have left a hung call in a pool of its own.
        may_wait = code == EXIT_DRAINED and self._has_run_out and not self._executor.has_cancelled
        return ExitPlan(code, None if may_wait else self._exit_at, has_abandoned_work=False)

    def wait_idle(self, timeout_secs: float | timedelta = 60, *, wait_for_limits: bool = False) -> bool:
        """Block until no job is running and a new poll finds no due job for this worker.

        It waits for partial batches, but not for jobs that are delayed, in backoff or paused indefinitely. With
        `wait_for_limits`, it also waits for throttled jobs, and for those that a limit, a cooldown or a timed pause
        holds back, unless they are oversized; a token then needs `read:work_item`. Returns False on timeout or if the
        worker is not running.
        """
        deadline = time.monotonic() + to_secs(timeout_secs)
        while self._poller.is_alive and self._slots.wait_drained(deadline - time.monotonic(), self._should_abort):
            jobs_leased, remaining_secs = self._slots.jobs_leased, deadline - time.monotonic()
            if remaining_secs <= 0:
                return False
            found_jobs = self._poller.poll_now(remaining_secs)
            if wait_for_limits and not found_jobs and self._await_limited_job(deadline):
                continue
            # An earlier poll may have leased a job since the slots were drained, before or after the count was read.
            is_drained = self._slots.wait_drained(0)
            if not found_jobs and is_drained and self._slots.jobs_leased == jobs_leased:
                return self._poller.is_alive
        return False

    def _await_limited_job(self, deadline: float) -> bool:
        """Wait until the first job that limits hold back waits for other reasons. Returns False if there is none."""
        if (found := self._backlog.find()) is None:
            return False
        job, reasons = found
        while not self._has_stopped.wait(_DONE_CHECK_SECS) and time.monotonic() < deadline:
            if not reasons or self._is_stopped or self._should_abort() or self._backlog.reasons(job) != reasons:
                break
        return True

    def hurry(self) -> None:
        """Make `stop` skip the rest of its grace period. Takes no lock, so it is safe in a signal handler."""
        self._deadline.hurry()

    def _should_abort(self) -> bool:
        return self._deadline.is_hurried

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *error: object) -> None:
        self.stop()

    def run(self, *, until_idle: bool = False, max_jobs: int | None = None, wait_for_limits: bool = False) -> int:
        """Process jobs until SIGTERM, SIGINT or SIGHUP, then shut down gracefully.

        With `until_idle`, it also ends once the worker is idle as in `wait_idle`, which gets `wait_for_limits`. With
        `max_jobs`, it leases at most that many jobs and ends when they have finished; each attempt counts, and so does
        each job of a batch.

        A further SIGTERM or SIGINT ends the grace period. SIGHUP is left alone if the program handles or ignores it.
        Outside the main thread, it handles no signals and runs until `stop` is called or the queue is closed. Shows a
        status line if stderr is a terminal. Returns an exit code:

            0   all handlers finished
            2   the server no longer allows this worker to lease
            6   running jobs had to be released, or outcomes could not be written
            7   the worker became unhealthy
            10  the worker exceeded `max_memory_bytes` and finished its jobs; start a new process
        """
        if max_jobs is not None:
            if type(max_jobs) is not int or max_jobs < 1:
                raise ConfigError(f"max_jobs must be a positive integer, not {max_jobs!r}")
            self._require_new()
            self._slots.jobs_left = max_jobs
        if wait_for_limits:
            if not until_idle:
                raise ConfigError("wait_for_limits requires until_idle=True")
            try:
                with suppress(StorageError, TooBusy):  # the poller retries while the server is unavailable
                    self._backlog.check_access()
            except (PermissionDenied, Unauthenticated) as error:
                raise ConfigError(f"waiting for limits requires reading jobs: {error}") from None
        link = self._link
        # First, so that a signal interrupts a resource that hangs, and a supervisor sees a failure as one of loading.
        self._open_resources()
        self._check_startup_memory()
        self._is_in_run = True
        with (
            ShutdownSignals(self.hurry) as signals,
            closing(StatusLine(self)) as status_line,
            selectors.DefaultSelector() as selector,
        ):
            if link is not None and not link.announce(
                self, self._health_address, self._is_health_public, self.grace_secs
            ):
                self.stop()
                return EXIT_DRAINED
            self.start()
            is_idle = threading.Event()
            if until_idle:  # in a thread, because a poll can block for long
                arguments = is_idle, wait_for_limits
                threading.Thread(target=self._report_idle, args=arguments, name="telha-idle", daemon=True).start()
            interval_secs = _DONE_CHECK_SECS if until_idle or max_jobs else _HEALTH_CHECK_SECS
            selector.register(signals, selectors.EVENT_READ)
            if link is not None:
                selector.register(link, selectors.EVENT_READ)
            is_requested = signals.is_received
            while not is_requested and not self._is_stopped and self.is_healthy:
                if link is None:
                    status_line.refresh()
                readable = [key.fileobj for key, _ in selector.select(interval_secs)]
                signals.drain()
                is_done = is_idle.is_set() or (not self._slots.jobs_left and self._slots.wait_drained(0))
                is_signalled = signals.is_received or link in readable
                self._has_run_out = is_done and not is_signalled
                is_requested = is_signalled or (is_done and self.is_healthy)
                if not is_requested and self._slots.jobs_left and self._begin_recycling():
                    interval_secs = _DONE_CHECK_SECS
            is_unhealthy = not is_requested and not (self._is_stopped and self.is_healthy)
            is_drained = self.stop()
        if is_unhealthy:
            return EXIT_UNHEALTHY if self.refusal is None else EXIT_REJECTED
        if not is_drained:
            return EXIT_NOT_DRAINED
        return EXIT_RECYCLED if self._is_recycling and is_requested and not signals.is_received else EXIT_DRAINED

    def _check_startup_memory(self) -> None:
        """Stop the worker and raise ConfigError if its memory limit is too low to run a job."""
        if self._memory is not None:
            with ExitStack() as on_error:
                on_error.callback(self.stop)
                self._memory.check_startup(self._max_task_processes)
                on_error.pop_all()

    def _begin_recycling(self) -> bool:
        """Stop leasing, and return True, if the worker exceeds its memory limit."""
        if self._memory is None or (excess := self._memory.describe_excess()) is None:
            return False
        self._is_recycling = True
        self._slots.end_leasing()
        self._poller.interrupt()  # partial batches start now
        log.warning("worker %s uses %s; it will finish its jobs and exit to be replaced", self.worker_id, excess)
        return True

    def _report_idle(self, is_idle: threading.Event, wait_for_limits: bool) -> None:
        while self._poller.is_alive and not (self._is_stopped or self._should_abort() or is_idle.is_set()):
            with suppress(JobError):  # the poller reports it
                if self.wait_idle(wait_for_limits=wait_for_limits):
                    is_idle.set()
            is_idle.wait(_DONE_CHECK_SECS)

    # Monitoring

    def load(self) -> dict[str, Load]:
        """Return total permits, used permits and prefetched jobs per lane. Unreserved capacity is named "general"."""
        return self._slots.load()

    @property
    def abandoned(self) -> int:
        """Number of hung handlers that the worker no longer waits for."""
        return self._executor.abandoned

    @property
    def refusal(self) -> JobError | None:
        """The error with which the server permanently rejected leasing, or None. A restart does not fix it."""
        return self._poller.rejection

    @property
    def is_healthy(self) -> bool:
        """False if the queue or a resource closed early, an internal thread has died or too many handlers are hung.

        Too many means `concurrency` handlers, or as many cancelled calls of `asyncio.to_thread` as its pool has
        threads: `concurrency` + min(32, usable CPUs + 4). Until then, hung threads are replaced.
        """
        components = (self._poller, self._writer, self._monitor)
        threads_ok = self._is_stopped or not self._is_started or all(component.is_alive for component in components)
        return threads_ok and not (
            self._has_lost_queue or self._executor.is_stuck or self._executor.has_broken_resource
        )

    @property
    def is_ready(self) -> bool:
        """True if the worker is currently accepting jobs."""
        is_leasing = self._is_started and not self._is_stopped and not self._is_recycling
        return is_leasing and self.is_healthy and self.store_error is None

    def status(self) -> dict[str, Any]:
        """Return state, counters and running jobs as JSON-compatible values, as shown by `telha top`."""
        return build_status(self, self.queue, [job for holder in self._slots.running() for job in holder.jobs])

    # Callbacks from the components

    def _on_batch_done(self, batch: Sequence[RunningJob]) -> None:
        self._monitor.unregister(batch)
        if self._prefetch is not None:
            self._prefetch.note_finished(batch)
        errors = self._executor.telemetry.errors(batch) if self._executor.telemetry.open else ()
        if self._on_outcome is not None:
            for job in batch:
                if isinstance(job.write_result, JobRecord):
                    with suppress(Exception):  # a closed terminal must not stop the writer
                        stack = format_list(self._executor.telemetry.of(job).stack)
                        self._on_outcome(job.write_result, "".join(stack))
        for job in self.counters.add(batch):
            if isinstance(job.write_result, JobRecord):
                if isinstance(job.outcome, Failed):
                    self._report_failure(job, job.write_result, job.outcome)
                elif isinstance(job.outcome, Requeued) and job.outcome.is_throttled:
                    log.info("job %s (%s) is throttled for %g s", job.job_id, job.kind, job.outcome.delay_secs)
            elif isinstance(job.write_result, StorageError) and not isinstance(job.write_result, StoreClosed):
                log.error("job %s: could not write outcome: %s", job.record.job_id, job.write_result)
            elif isinstance(job.write_result, Exception):
                _report_rejection(job, job.write_result)
                if isinstance(job.write_result, (Unauthenticated, PermissionDenied)):
                    self._poller.interrupt()  # its next lease shows whether the worker can continue
            self.counters.add_ending(job)
            job.write_result = None  # the traceback of an error refers to the job
        if self._executor.telemetry.open:
            for job in batch:
                self._executor.telemetry.end(job, job.outcome)
        for error in errors:
            free_locals(error)
        if self._cooldowns.waiting:
            self._cooldowns.prune()
        self._end_throttles(batch)
        self._slots.finish_outcomes(len(batch))

    def _end_throttles(self, jobs: Sequence[RunningJob]) -> None:
        if self._slots.throttled and self._slots.end_throttles(jobs):
            self._poller.interrupt()

    def _report_failure(self, job: RunningJob, stored: JobRecord, failed: Failed) -> None:
        try:
            with self._executor.telemetry.failing(job, failed, is_dead=stored.state is JobState.DEAD) as failure:
                self._failures.add(job.record, stored, *failure)
            if failed.retryable:
                warn_of_ignored_attempts(self._warnings, job.task, stored, job.queue.config)
        except Exception:  # a report must not stop the writer
            log.exception("job %s (%s): could not report its failure", job.job_id, job.kind)

    def _on_tick(self) -> None:
        self._failures.flush()
        if self._writer.is_overdue:
            self._poller.take_over()

    def _set_store_error(self, error: StorageError | None) -> None:
        self.store_error = error


_LOGGED_KINDS = 10
_started_workers: set[Worker] = set()
after_fork(_started_workers.clear)


@atexit.register  # runs before the process pool's exit handler kills the children, which would count as crashes
def _stop_all() -> None:
    for worker in list(_started_workers):
        worker._on_queue_closing()


def _validate_tasks(tasks: Iterable[AnyTask]) -> list[AnyTask]:
    tasks = [cast("AnyTask", unwrap_task(task)) for task in tasks]
    for task in tasks:
        if not isinstance(task, (BytesTask, Task)):
            raise ConfigError(f"tasks must be functions decorated with @task, not {task!r}")
    kinds = [task.kind for task in tasks]
    if not kinds or len(kinds) > MAX_TASKS:
        raise ConfigError(f"a worker must have from 1 to {MAX_TASKS} tasks, not {len(kinds)}")
    if duplicates := sorted({kind for kind in kinds if kinds.count(kind) > 1}):
        raise ConfigError(f"each kind must have one task; found duplicate tasks for: {', '.join(duplicates)}")
    return tasks


def _report_rejection(job: RunningJob, error: Exception) -> None:
    job._mark_lost()
    if isinstance(error, LeaseConflict) and job.lost.reason != "lost":
        report_stop(job.queue, job.record, job.record.lease_generation, is_workflow=job.task.limits.is_workflow)
    if job.lost.reason == "cancelled":
        when = "while it ran" if job.started_ns else "before it started"
        log.warning("job %s (%s) was cancelled %s", job.record.job_id, job.task.kind, when)
    else:
        reason = str(error).removeprefix(f"job {job.record.job_id}").lstrip(": ")
        log.warning("job %s: outcome rejected: %s", job.record.job_id, reason)


def _generate_worker_id() -> str:
    return f"{socket.gethostname()[:64]}-{os.getpid()}-{secrets.token_hex(4)}"
