"""Runs handlers in threads, on the event loop or in child processes, and submits exactly one outcome per attempt.

A *holder* occupies one slot: a single job, or a `RunningBatch`. Threads, coroutines and processes belong to holders,
whereas leases, timeouts and outcomes belong to each of a holder's `jobs`.
"""

from __future__ import annotations

import asyncio
import logging
import random
import secrets
import threading
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from traceback import FrameSummary

from telha_queue._internal._worker import Phase
from telha_queue.queue import Queue
from telha_queue.schedules.periodic import PeriodicScheduler
from telha_queue.tasks.backoff import with_backoff
from telha_queue.tasks.outcome import (
    CANCELLED,
    DONE,
    Done,
    Failed,
    Outcome,
    Requeued,
    failure_of,
    limit_result_size,
)
from telha_queue.tasks.retry_classification import ErrorRules
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.batch_collector import RunningBatch
from telha_queue.worker.execution.event_loop import EventLoop, outlast_threads
from telha_queue.worker.execution.invoker import Invoker, job_context, log_ignored_error
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stacks import handler_frames, thread_stack
from telha_queue.worker.execution.thread_pool import ThreadPool
from telha_queue.worker.hooks import Hooks
from telha_queue.worker.leasing.cooldowns import Cooldowns
from telha_queue.worker.leasing.external_commits import unless_committed
from telha_queue.worker.leasing.lease_monitor import LeaseMonitor
from telha_queue.worker.leasing.limited_outcomes import LimitedOutcomes
from telha_queue.worker.leasing.lock_file import LockFile
from telha_queue.worker.leasing.outcome_writer import OutcomeWriter
from telha_queue.worker.monitoring.telemetry import is_observed
from telha_queue.worker.policy import exhausted_outcome
from telha_queue.worker.processes.process_pool import ProcessPool
from telha_queue.worker.reactions import add_guards, needs_guard
from telha_queue.worker.slots import Slots

log = logging.getLogger("telha_queue.worker")

STARTUP_SECS = 300
"""How long a job with a timeout may wait for its process or the event loop, unless the timeout itself is longer."""


class Executor:
    """Dispatches leased jobs to their handlers and enforces timeouts. Thread-safe."""

    def __init__(
        self,
        tasks: Sequence[AnyTask],
        queue: Queue,
        slots: Slots,
        monitor: LeaseMonitor,
        writer: OutcomeWriter,
        limited: LimitedOutcomes,
        cooldowns: Cooldowns,
        scheduler: PeriodicScheduler,
        *,
        concurrency: int,
        rules: ErrorRules,
        hooks: Hooks,
        is_networked: bool,
        jitter: float,
        worker_id: str,
        on_capacity: Callable[[], None],
    ) -> None:
        self._queue = queue
        self._concurrency = concurrency
        self._slots = slots
        self._monitor = monitor
        self._writer = writer
        self._limited = limited
        self._cooldowns = cooldowns
        self._may_be_held = cooldowns.waiting
        self._scheduler = scheduler
        self._rules = rules
        self._jitter = jitter
        self._random = random.Random(secrets.randbits(64))
        self._on_capacity = on_capacity
        self._plain_tasks = frozenset(filter(_is_plain, tasks))
        self._timed_tasks = [task for task in tasks if task.limits.timeout_secs or task.limits.progress_secs]
        self._batch_of: dict[RunningJob, RunningBatch] = {}
        """The batch of each job whose timers may be running. An attribute of the job would form a cycle."""
        self._threads: ThreadPool[RunningJob] = ThreadPool(
            "telha-task", concurrency + (slots.spare is not None), self._run_in_thread, self._on_idle
        )
        self._loop = EventLoop(
            concurrency, self._call_async, self._finish_on_loop, self._abandon_coroutine, self._after_coroutines
        )
        self._hung_coroutines = 0
        self.has_cancelled = False
        """Whether any async handler has been cancelled."""
        self._invoker = Invoker(hooks, rules, worker_id, self._loop)
        self.telemetry = self._invoker.telemetry
        self._processes = ProcessPool(tasks, rules, hooks, self.telemetry.receive)
        self._has_hooks = not hooks.is_empty
        self._is_networked = is_networked

    @property
    def abandoned(self) -> int:
        """Number of hung handlers: abandoned threads plus coroutines that ignored cancellation."""
        return self._threads.abandoned + self._loop.hung_threads + self._hung_coroutines

    @property
    def is_stuck(self) -> bool:
        """True if the limit on abandoned handlers or on hung `asyncio.to_thread` calls has been reached."""
        return self._threads.abandoned + self._hung_coroutines >= self._concurrency or self._loop.is_stuck

    @property
    def has_broken_resource(self) -> bool:
        return self._invoker.lifespan.is_broken

    def open_resources(self) -> None:
        """Open the lifespan's resources, unless they are open, and warm up the timed tasks. Raises ConfigError."""
        self._invoker.open()
        self.telemetry.capture_base()
        for task in self._timed_tasks:
            if not task.limits.is_process:
                task._warm_up()

    def close_resources(self) -> None:
        """Close the lifespan's resources, if they are open."""
        self._invoker.lifespan.close()

    def start(self, jobs: Sequence[RunningJob]) -> None:
        """Start jobs that already hold a slot."""
        while self._dispatch(jobs):  # a loop, because any number of prefetched jobs may skip their handlers in a row
            jobs = self._hand_off_finished()

    def _dispatch(self, jobs: Sequence[RunningJob]) -> bool:
        """Pass jobs to the threads or the event loop. Returns True if an async job has finished without running."""
        thread_jobs, async_jobs, may_be_held = [], [], self._may_be_held
        for job in jobs:
            if not job.task.limits.is_async:
                thread_jobs.append(job)
                continue
            is_started = not (may_be_held or job.record.attempts) and job.start_if_plain(self._plain_tasks)
            if is_started or (skipped := self._prepare(job)) is None:
                async_jobs.append(job)
            else:
                self._finish(job, skipped)
        if thread_jobs:
            self._threads.submit(*thread_jobs)
        if async_jobs:
            self._loop.submit(async_jobs)
        return len(thread_jobs) + len(async_jobs) < len(jobs)

    def on_lease_ended(self, job: RunningJob, reason: str) -> None:
        """Notify a handler that its lease has ended. On a timeout, also fail the attempt and stop the handler."""
        holder = self._batch_of.get(job, job)
        if reason == "lost":
            job._mark_lost()
        elif not job.lost and any(getattr(each._unclosed_output, "is_closing", False) for each in holder.jobs):
            self._monitor.set_timeouts(job, job.task.limits.timeout_secs, job.task.limits.progress_secs)
            return  # the handler has returned in time, and the queue is slow
        else:
            self._limited.give_up(job)
        # Read before the claim, which makes a starting job skip its handler and finish.
        starting = {each for each in holder.jobs if each.phase is Phase.STARTING}
        expired = self._claim_outcomes(_expired_jobs(holder, job, reason))
        stack = self._stack(holder) if expired and job not in starting else []
        for each in expired:
            self.telemetry.of(each).stack = stack
        failures = {
            each: self._timeout_failure(each, "startup" if each in starting else reason, len(expired) > 1)
            for each in expired
        }
        self._limited.put(holder, failures)
        for each in expired:
            each.lost.set(reason)
        should_stop = bool(expired) if holder is job else _should_stop_batch(holder, reason)
        if should_stop:
            holder.has_outcome = True
            if not self._stop_handler(holder) and holder.thread_id:
                self._abandon_thread(holder)

    def _stack(self, holder: RunningJob) -> list[FrameSummary]:
        limits = holder.task.limits
        with suppress(Exception):  # the handler may end meanwhile
            if limits.is_process:
                is_over = all(job.has_outcome for job in holder.jobs)  # the signal can interrupt a system call
                return handler_frames(self._processes.stack(holder)) if is_over else []
            return handler_frames(self._loop.stack(holder) if limits.is_async else thread_stack(holder.thread_id))
        return []

    def _claim_outcomes(self, jobs: Sequence[RunningJob]) -> list[RunningJob]:
        """Claim every job before notifying any, or a batch handler that returns early would complete the others."""
        return [job for job in jobs if job.claim_outcome()]

    def _timeout_failure(self, job: RunningJob, reason: str, is_shared: bool) -> Outcome:
        """A timeout that several jobs share is always retried, in smaller batches, since one may have caused it."""
        limits = job.task.limits
        if reason == "startup":
            obstacle = "its process is still loading the task" if limits.is_process else "the event loop is blocked"
            detail = f"did not start within {_startup_secs(job)} s: {obstacle}"
        elif reason == "timeout":
            detail = f"ran longer than {limits.timeout_secs} s"
        else:
            detail = f"made no progress for {limits.progress_secs} s"
        retryable = limits.retries_timeout or is_shared
        return self._add_backoff(job, Failed(f"timeout: the handler {detail}", retryable, cause="timeout"))

    def requeue(self, holder: RunningJob) -> None:
        """Release the unfinished jobs of a holder during shutdown, then stop its handler if possible."""
        unfinished = self._claim_outcomes(holder.jobs)
        self._limited.put(holder, dict.fromkeys(unfinished, Requeued()))
        for job in unfinished:
            job.lost.set("stopped")
        if unfinished or type(holder) is RunningBatch:
            holder.has_outcome = True
            self._stop_handler(holder)

    def interrupt(self, holder: RunningJob) -> None:
        """Cancel the coroutine or kill the process of cancelled jobs. One that has yet to start never will.

        The outcome is left to the handler, so the slot stays occupied until it has really ended.
        """
        holder.is_interrupted = True
        # A second cancellation would cut its clean-up short.
        if not (holder.has_outcome or holder.phase is Phase.FINISHING):
            self._stop_handler(holder, may_abandon=False)

    def share_lock(self, lock_file: LockFile) -> None:
        """Make the task processes hold the worker's lock too."""
        self._processes.lock_file = lock_file

    def announce_stop(self) -> None:
        """Let the forks of process tasks outlast a signal to the whole service."""
        self._processes.stop_notice.announce()

    def task_pids(self) -> list[int]:
        """Return the process IDs of the children that run process tasks."""
        return self._processes.pids

    def stop(self, wait_secs: float) -> None:
        """Shut down the threads, the child processes and the event loop, and close the resources.

        It waits for handlers only if there is middleware or a lifespan, and only briefly, for cancelled coroutines.
        `wait_secs` is passed to `ProcessPool.stop`.
        """
        self._threads.stop()
        try:
            self._processes.stop(wait_secs)
            if self._has_hooks:
                self._loop.wait_for_handlers()
                self.close_resources()
        finally:
            self._loop.stop()

    def _stop_handler(self, job: RunningJob, *, may_abandon: bool = True) -> bool:
        """Cancel the coroutine or kill the process of a job. Returns False if it has neither."""
        if job.task.limits.is_async:
            self.has_cancelled = True
            self._loop.cancel(job, reports_hang=may_abandon)  # `_call_async` skips a job that is not submitted yet
        elif job.kill_process is not None:
            job.kill_process()
        else:
            return False
        return True

    def _run_in_thread(self, holder: RunningJob) -> None:
        if not self._threads.has_standby and self._slots.has_finished_jobs:
            self._continue()  # they must not wait for this handler
        holder.thread_id = threading.get_ident()
        outcomes: list[Outcome] | None
        if not (self._may_be_held or holder.record.attempts) and holder.start_if_plain(self._plain_tasks):
            outcomes = self._invoker.call(holder.task, (holder,))
        else:
            if holder.task.limits.on_dead is not None:  # before the timers start
                add_guards(holder.jobs)
            if (outcomes := self._prepare(holder)) is None:
                outcomes = self._call(holder)
        self._finish(holder, outcomes)

    def _call(self, holder: RunningJob) -> list[Outcome]:
        if not holder.task.limits.is_process:
            return self._invoker.call(holder.task, holder.jobs)
        if is_observed():
            return job_context().run(self._call_observed_process, holder)
        return self._processes.run(holder, self._on_handler_start)

    def _call_observed_process(self, holder: RunningJob) -> list[Outcome]:
        contexts = {}
        with ExitStack() as stack:  # the child's log records are handled in its job's context
            for job in holder.jobs:
                stack.enter_context(self.telemetry.attempt(job))
                contexts[job] = self.telemetry.export(job)
                if job is not holder:
                    stack.close()
            return self._processes.run(holder, self._on_handler_start, contexts)

    async def _call_async(self, holder: RunningJob) -> list[Outcome] | None:
        if holder.has_outcome or holder.is_interrupted:  # the job has ended while the loop was blocked
            return None
        if holder.task not in self._plain_tasks:
            if holder.task.limits.on_dead is not None and (unguarded := [*filter(needs_guard, holder.jobs)]):
                await asyncio.to_thread(add_guards, unguarded)
            self._on_handler_start(holder)
            if holder.task.limits.on_cancel == "interrupt":
                handler = self._invoker.call_async(holder.task, holder.jobs)
                return await outlast_threads(handler, partial(_is_only_interrupted, holder))
        return await self._invoker.call_async(holder.task, holder.jobs)

    def _on_handler_start(self, holder: RunningJob) -> None:
        """Replace the startup limit with the task's own timeouts."""
        for job in holder.jobs:
            if job.phase is Phase.STARTING and not job.has_outcome:
                job.advance(Phase.RUNNING)
                self._monitor.set_timeouts(job, job.task.limits.timeout_secs, job.task.limits.progress_secs)

    def _prepare(self, holder: RunningJob) -> list[Outcome] | None:
        """Start the jobs' timers. Returns their outcomes if the handler must be skipped, otherwise None.

        A job of a batch that must skip the handler is finished at once and leaves the batch.
        """
        if type(holder) is not RunningBatch:
            return None if (skipped := self._prepare_job(holder)) is None else [skipped]
        runnable = []
        for job in holder.members:
            self._batch_of[job] = holder
            if (skipped := self._prepare_job(job)) is None:
                runnable.append(job)
            else:
                del self._batch_of[job]
                self._submit_outcome(job, skipped)
                self._writer.wake()
        holder.members = runnable
        return None if runnable and not holder.has_outcome else [CANCELLED] * len(runnable)

    def _prepare_job(self, job: RunningJob) -> Outcome | None:
        if job.has_outcome:  # shutdown released it before its thread started
            return CANCELLED
        if self._may_be_held and self._cooldowns.holds_back(job):
            return Requeued()
        job.start_clock()
        if job.held.over is not None:  # the lease was lost while the job waited for a slot
            job._mark_lost()
            return Requeued()  # the queue rejects the release, so the job is counted as lost
        try:
            if (skipped := self._scheduler.prepare(job.record)) is not None:
                return skipped
            limits = job.task.limits
            if limits.default_max_attempts is not None and (exhausted := exhausted_outcome(job.task, job.record)):
                return exhausted
            is_timed = limits.timeout_secs is not None or limits.progress_secs is not None
            if is_timed and (limits.is_process or limits.is_async):
                job.advance(Phase.STARTING)
                self._monitor.set_timeouts(job, _startup_secs(job), None)
            else:
                job.advance(Phase.RUNNING)
                if is_timed:
                    self._monitor.set_timeouts(job, limits.timeout_secs, limits.progress_secs)
        except Exception as error:  # noqa: BLE001  # a storage error or malformed tick header fails the attempt
            return failure_of(error)
        return None

    def _finish_on_loop(self, holder: RunningJob, outcomes: list[Outcome] | None) -> None:
        if holder.is_hung:
            holder.is_hung = False
            self._hung_coroutines -= 1
        self._finish(holder, outcomes or [CANCELLED] * len(holder.jobs))

    def _finish(self, holder: RunningJob, outcomes: list[Outcome]) -> None:
        """Record that a handler has returned. No other thread acts on it before `_continue` or `_on_idle`."""
        if type(holder) is RunningBatch:
            holder.advance(Phase.FINISHING)
            self._slots.pause_hand_over()
            for job, outcome in zip(holder.jobs, outcomes, strict=True):
                self._submit_outcome(job, outcome)
                del self._batch_of[job]
        elif type(outcomes[0]) is Done and holder.finish_if_plain(outcomes[0], self._queue._max_payload_bytes):
            self._slots.add_outcome(holder)
        else:
            holder.advance(Phase.FINISHING)
            self._submit_outcome(holder, outcomes[0])
        self._slots.add_finished(holder)

    def _submit_outcome(self, job: RunningJob, outcome: Outcome) -> None:
        if job._has_committed:
            log_ignored_error(job, outcome)
            outcome = DONE
        elif job._has_written_outcome:
            outcome = unless_committed(outcome)
        elif job.task.output is not None and job.lost:
            outcome = Requeued()  # rejected, whereas a late completion would lack the dropped items
        if not job.claim_outcome():
            self._limited.submit(job)
            return
        if type(outcome) is Requeued and outcome.is_throttled:
            self._cooldowns.add(job, outcome)
        if outcome is not DONE:
            outcome = self._add_backoff(job, limit_result_size(outcome, self._queue.config.max_payload_bytes))
        if type(outcome) is Failed:  # its exception keeps the handler's variables alive until it is reported
            self._slots.pause_hand_over()
        job.set_outcome(outcome)
        self._slots.add_outcome(job)
        if self._slots.delays_cooldown:
            self._writer.wake()

    def _on_idle(self, is_on_loop: bool = False) -> None:
        """Pass on the finished jobs from a thread that has nothing else to do."""
        if self._slots.needs_refill:
            self._writer.write_here(is_on_loop)
        elif self._slots.has_finished_jobs:
            self._continue()

    def _after_coroutines(self, is_idle: bool) -> None:
        # Async hooks use the loop between handlers, and a write to a server may block for long while others succeed.
        if is_idle and not (self._is_networked or self._loop.has_open_managers):
            self._on_idle(is_on_loop=True)
        else:
            self._continue()

    def _continue(self) -> None:
        """Pass on the finished jobs without waiting for their write, and start those that take over their slots."""
        if next_jobs := self._hand_off_finished():
            self.start(next_jobs)

    def _hand_off_finished(self) -> list[RunningJob]:
        """Wake the writer, and free the slots unless it does. Returns the prefetched jobs that take them over."""
        next_jobs = self._slots.hand_over()
        if next_jobs and not self._slots.has_finished_jobs:
            return next_jobs  # the outcomes wait for those of the held jobs
        if not self._slots.refills:
            next_jobs += self._slots.release_finished()
            self._on_capacity()
        self._writer.wake()  # last: another thread may rely on this call for a job that it has just finished
        return next_jobs

    def _reuse_slots(self, next_jobs: list[RunningJob]) -> None:
        self.start(next_jobs)
        self._on_capacity()

    def _add_backoff(self, job: RunningJob, outcome: Outcome) -> Outcome:
        """Apply the task's backoff to a retryable failure, lengthened by a random fraction of at most `jitter`."""
        if not isinstance(outcome, Failed):
            return outcome
        return with_backoff(outcome, job, self._random.uniform(0, self._jitter))

    def _abandon_coroutine(self, job: RunningJob) -> None:
        """Reassign the slot of a coroutine that ignored cancellation."""
        if (next_jobs := self._slots.release(job)) is None:
            return
        self._hung_coroutines += 1
        job.is_hung = True
        log.error("job %s (%s): handler ignored cancellation", job.record.job_id, job.task.kind)
        self._reuse_slots(next_jobs)

    def _abandon_thread(self, job: RunningJob) -> None:
        """Replace a hung thread, which cannot be killed. At most `concurrency` threads can be abandoned at a time."""
        if not self._threads.may_abandon():
            log.error("job %s (%s): handler is hung and still occupies its slot", job.record.job_id, job.task.kind)
            return
        if (next_jobs := self._slots.release(job)) is None:
            return  # the handler returned in the meantime
        self._threads.abandon(job.thread_id)
        log.error("job %s (%s): handler is hung; abandoning its thread", job.record.job_id, job.task.kind)
        self._reuse_slots(next_jobs)


def _is_plain(task: AnyTask) -> bool:
    """Whether the first attempt of a job without headers can go straight to the `Invoker`.

    A job with headers may be a periodic tick, and one that has failed may have used up its task's attempts.
    """
    limits = task.limits
    settings = (limits.timeout_secs, limits.progress_secs, limits.batch, limits.on_dead)
    return not limits.is_process and limits.on_cancel == "notify" and all(setting is None for setting in settings)


def _is_only_interrupted(holder: RunningJob) -> bool:
    """Unlike a timeout or shutdown, an interruption abandons no thread."""
    return holder.is_interrupted and not holder.has_outcome


def _startup_secs(job: RunningJob) -> float:
    return max(STARTUP_SECS, job.task.limits.timeout_secs or 0, job.task.limits.progress_secs or 0)


def _expired_jobs(holder: RunningJob, job: RunningJob, reason: str) -> Sequence[RunningJob]:
    """Return the jobs that expire together with `job`: all of them on a timeout, otherwise those that have stalled.

    The timers of a batch start one after another, so jobs that have never reported progress stall together.
    """
    if reason != "stalled":
        return holder.jobs if reason == "timeout" else ()
    return [
        each
        for each in holder.jobs
        if each is job or each.held.over == reason or not (job.has_progress or each.has_progress)
    ]


def _should_stop_batch(batch: RunningJob, reason: str) -> bool:
    """Whether the running handler has exceeded a time limit, and none of its unfinished jobs still has a lease."""
    if batch.has_outcome or batch.phase is Phase.FINISHING:
        return False
    reasons = [job.lost.reason for job in batch.jobs if not job._has_written_outcome]
    has_timed_out = reason != "lost" or "stalled" in reasons
    return has_timed_out and all(reasons)
