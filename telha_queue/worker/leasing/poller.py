"""Leases jobs into free slots, reserved lanes first. Sleeps while there are no jobs or no free slots.

While the queue has a backlog, the thread stays asleep: each write of outcomes also leases the jobs that take over their
slots. See `refills.py`.
"""

from __future__ import annotations

import logging
import math
import threading
import time
from collections.abc import Callable, Sequence

from telha_queue.errors import (
    InvalidArgument,
    JobError,
    PermissionDenied,
    StorageError,
    StoreClosed,
    Unauthenticated,
)
from telha_queue.facade.throttling import is_metered, kinds_under
from telha_queue.job import Exact
from telha_queue.queue import Queue
from telha_queue.schedules.periodic import PeriodicScheduler
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.batch_collector import BatchCollector
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.execution.stop_deadline import StopDeadline
from telha_queue.worker.lanes import Share
from telha_queue.worker.leasing.auto_prefetch import AutoPrefetch
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery
from telha_queue.worker.leasing.leaser import Leaser
from telha_queue.worker.leasing.poll_passes import PollPasses
from telha_queue.worker.leasing.refills import Refills
from telha_queue.worker.slots import Slots

log = logging.getLogger("telha_queue.worker")

POLL_INTERVAL_SECS = 30.0
"""Longest sleep between polls. An occasional poll is cheap and recovers from a missed wakeup."""
_ERROR_RETRY_SECS = 1.0
_LIMITS_REFRESH_SECS = 1.0
_SPARE_POLL_SECS = 0.5


class Poller:
    """The worker's leasing thread."""

    def __init__(
        self,
        queue: Queue,
        leaser: Leaser,
        slots: Slots,
        scheduler: PeriodicScheduler,
        tasks: dict[str, AnyTask],
        *,
        scope: Scope | None,
        recovery: LeaseRecovery | None,
        prefetch: AutoPrefetch | None,
        reaps: bool,
        start: Callable[[Sequence[RunningJob]], None],
        release: Callable[[RunningJob], None],
        on_error: Callable[[StorageError | None], None],
        awaits_signals: Callable[[], bool],
        deadline: StopDeadline,
    ) -> None:
        self._queue = queue
        self._deadline = deadline
        self._slots = slots
        self._tasks = tasks
        self._scope = scope
        self._recovery = recovery
        self._reaps = reaps
        self._passes = PollPasses(queue)
        self._scheduler = scheduler
        self._scheduled_at = self._limits_read_at = float("-inf")
        self._spare_due_at = math.inf
        self._start_jobs = start
        self._stopping = threading.Event()
        self._leaser = leaser
        has_batches = any(task.limits.batch is not None for task in tasks.values())
        self._batches = BatchCollector(slots, leaser.lease, start, release) if has_batches else None
        self.refills = Refills(
            slots,
            leaser,
            prefetch,
            recovery,
            self._batches,
            stopping=self._stopping,
            start=start,
            on_capacity=self.on_capacity,
            on_shortfall=self._end_saturation,
            on_open_batch=self.interrupt,
        )
        self._on_error = on_error
        self._awaits_signals = awaits_signals
        self._is_asleep = False
        self._was_woken = False
        """Whether a remote queue has ended the last sleep early. The ticket of any other costs no call."""
        self._wakes_on_capacity = False
        self._poll_lock = threading.RLock()
        """Entered directly, because Ctrl-C inside `Condition.__enter__` would leave it held."""
        self._poll_finished = threading.Condition(self._poll_lock)
        self._polls_started = 0
        self._polls_finished = 0
        self._found_jobs = False
        self._is_saturated = False
        """True if the last poll or refill got all the jobs that it asked for."""
        self._last_union: tuple[list[Sequence[Exact]], tuple[Exact, ...]] = [], ()
        self._poll_requested = False
        self._is_store_up = True
        self.rejection: JobError | None = None
        """The server's permanent rejection that ended the thread, if any."""
        self._thread = threading.Thread(target=self._run, name="telha-poller", daemon=True)
        self._waker = threading.Thread()
        """The latest thread of `_start_waker`. Initially a placeholder that never starts."""

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        """Stop leasing, without waiting for the thread to exit."""
        self._end_polling()
        self._slots.notify()  # bumps the version, so the thread checks the flag before it sleeps again
        self._start_waker()

    def _start_waker(self) -> None:
        """Call `wake` in a thread, because it blocks for as long as the process that owns the queue is suspended."""
        self._waker = waker = threading.Thread(target=self.wake, name="telha-wake", daemon=True)
        try:
            waker.start()
        except RuntimeError:  # out of threads, or Python 3.12 at exit
            self.wake()

    def _end_polling(self) -> None:
        """Allow no further poll, and release the callers that wait for one."""
        self._stopping.set()
        with self._poll_lock:
            self._poll_finished.notify_all()

    def join(self, limit_secs: float = math.inf, until: Callable[[], bool] = lambda: False) -> bool:
        """Wait for the end of leasing after `stop`, like `StopDeadline.wait`."""
        return all(self._deadline.join(thread, limit_secs, until) for thread in (self._thread, self._waker))

    def abandon(self) -> None:
        """Make the blocked call release any jobs that it still leases, and end any wait for a reaper pass."""
        self._leaser.abandon()
        self._passes.stop(timeout_secs=0)
        log.warning("the queue does not respond; stopping without waiting for it")

    @property
    def is_alive(self) -> bool:
        return self._thread.is_alive()

    @property
    def is_polling(self) -> bool:
        """False once leasing has ended, even if the thread is still blocked in a call."""
        return self.is_alive and not self._stopping.is_set()

    def wake(self) -> None:
        """Interrupt the wait for jobs."""
        if self._is_asleep:
            self._queue.wake()

    def interrupt(self) -> None:
        """End the wait for jobs or for a slot, even if it has not begun."""
        self._slots.notify()
        self.wake()

    def on_capacity(self) -> None:
        """Poll again if a freed slot could admit a job that the current wait does not cover.

        A needless wakeup is expensive on a shared queue, where it takes several calls to the owner.
        """
        if self._wakes_on_capacity:
            self._wakes_on_capacity = False  # one poll serves all the slots that are freed until then
            self._queue.wake()

    def watch_spare(self) -> None:
        """Poll again if only the spare slot can deliver a signal, because a workflow has begun to linger for one."""
        if self._spare_due_at != math.inf:
            self.interrupt()

    def poll_now(self, timeout_secs: float) -> bool:
        """Request a new poll and wait for it. Returns False only if the poll has finished and leased no job.

        If the poll asks for a reaper pass, this also waits for that, and for a poll that sees the reclaimed jobs.
        """
        deadline, requests = time.monotonic() + timeout_secs, self._passes.requests
        if self._await_poll(timeout_secs):
            return True
        if self._passes.requests == requests:
            return False
        return not self._passes.wait(deadline - time.monotonic()) or self._await_poll(deadline - time.monotonic())

    def _await_poll(self, timeout_secs: float) -> bool:
        with self._poll_lock:
            target = self._polls_started + 1
            was_requested, self._poll_requested = self._poll_requested, True
        self._slots.notify()
        is_waking = was_requested and self._waker.is_alive()  # callers that time out must not pile up threads
        if self._is_asleep and not is_waking:
            self._start_waker()
        with self._poll_lock:
            self._poll_finished.wait_for(lambda: self._polls_finished >= target or not self.is_polling, timeout_secs)
            return self._found_jobs or self._polls_finished < target

    def _run(self) -> None:
        try:
            self._poll_until_stopped()
        finally:
            self._end_polling()
            self.refills.close()
            if self._batches is not None:
                self._batches.release_all()
            self._passes.stop()

    def _poll_until_stopped(self) -> None:
        while not self._stopping.is_set():
            try:
                self._poll()
            except StoreClosed:
                return
            except (Unauthenticated, PermissionDenied, InvalidArgument) as error:  # retrying cannot help
                log.error("worker cannot continue: %s", error)
                self.rejection = error
                return
            except (JobError, MemoryError) as error:
                if self._is_store_up:
                    log.error("cannot lease jobs; retrying every second: %s", error)
                self._is_store_up = False
                self.refills.reset()
                self._on_error(error if isinstance(error, StorageError) else StorageError(str(error) or "no memory"))
                if self._batches is not None:
                    self._batches.start_due()
                self._stopping.wait(_ERROR_RETRY_SECS)

    def _poll(self) -> None:
        """Fill the free slots. If none remain or nothing was leased, sleep until a slot or a job may be available."""
        with self._poll_lock:
            self._polls_started += 1
            self._poll_requested = False
        # A ticket can cost a round trip, and is needed only to wait for jobs.
        expects_jobs, self._was_woken = self._is_saturated or self._was_woken, False
        ticket = None if expects_jobs and self._is_store_up else self._queue.ready_ticket(self._scope)
        version = self._slots.version
        found_jobs, unfilled_kinds = self._fill_slots(version)
        self._is_saturated = not unfilled_kinds
        if not self._is_store_up:
            self._is_store_up = True
            self._on_error(None)
        with self._poll_lock:
            self._polls_finished, self._found_jobs = self._polls_started, found_jobs
            self._poll_finished.notify_all()
        if not found_jobs or self._is_saturated:
            self._sleep(unfilled_kinds, ticket, version)

    def _fill_slots(self, version: int) -> tuple[bool, tuple[Exact, ...]]:
        """Lease up to capacity. Returns whether any job was leased, and the kinds that still have capacity."""
        if self._recovery is not None:
            self._recovery.recover(self._passes.request_and_wait)
        if self._reaps and self._queue.config.lease_grace_secs > 0:
            self._passes.request()
        if self._scheduler and time.monotonic() - self._scheduled_at >= self._interval_secs():
            self._scheduler.schedule_next()
            self._scheduled_at = time.monotonic()
        if self._slots.prefetches and time.monotonic() - self._limits_read_at >= _LIMITS_REFRESH_SECS:
            self._slots.suspend_prefetch(self._rate_limited_kinds())
            self._limits_read_at = time.monotonic()
        unfilled: list[Sequence[Exact]] = []
        found_jobs = self._batches is not None and self._batches.top_up()
        for share in self._slots.shares:
            leased = 0
            while True:
                limit, kinds, count = self.refills.fill(share, self._admit)
                found_jobs = found_jobs or count > 0
                if count < limit:
                    unfilled.append(kinds)
                leased += count
                # Short jobs must not starve other shares or the scheduler. The next poll follows at once.
                if not 0 < limit == count or (leased >= share.total and self._slots.version != version):
                    break
        found_jobs |= self._fill_spare(unfilled)
        if self._batches is not None and (open_kinds := self._batches.open_kinds):
            unfilled.append(open_kinds)
        return found_jobs, self._union(unfilled) if unfilled else ()

    def _fill_spare(self, unfilled: list[Sequence[Exact]]) -> bool:
        """Lease for the spare slot while no other share can lease its kinds. Returns whether a job was leased.

        It looks only from time to time, unless a workflow lingers for a signal.
        """
        spare, now = self._slots.spare, time.monotonic()
        if spare is None or any(all(map(kinds.__contains__, spare.kinds)) for kinds in unfilled):
            self._spare_due_at = math.inf
            return False
        is_urgent = self._awaits_signals()
        if now < self._spare_due_at and not is_urgent:
            self._spare_due_at = min(self._spare_due_at, now + _SPARE_POLL_SECS)
            return False
        limit, kinds, count = self.refills.fill(spare, self._admit)
        if count < limit:
            self._spare_due_at = now + _SPARE_POLL_SECS
            if is_urgent:
                unfilled.append(kinds)
        return count > 0

    def _union(self, filters: list[Sequence[Exact]]) -> tuple[Exact, ...]:
        """Return the same tuple while the filters stay the same, so that the queue validates it once."""
        if filters != self._last_union[0]:
            self._last_union = filters, tuple(dict.fromkeys(kind for kinds in filters for kind in kinds))
        return self._last_union[1]

    def _interval_secs(self) -> float:
        return _ERROR_RETRY_SECS if self._scheduler.has_refused_ticks else POLL_INTERVAL_SECS

    def _rate_limited_kinds(self) -> set[str]:
        """A rate counts leases, so prefetched jobs of these kinds could accumulate and then start in a burst."""
        metered = filter(is_metered, self._queue._limit_specs())
        return {kind for limit in metered for kind in kinds_under(limit, self._scope, self._tasks)}

    def _sleep(self, unfilled_kinds: tuple[Exact, ...], ticket: int | None, version: int) -> None:
        wait_secs = self._interval_secs() if self._spare_due_at == math.inf else _SPARE_POLL_SECS
        if not unfilled_kinds:
            if not self._must_stay_awake():
                self._slots.wait_for_capacity(version, wait_secs)
            return
        if ticket is None:
            return  # the next poll gets one
        # With lanes, a freed slot may also be due to another share's prefetched job.
        self._wakes_on_capacity = len(unfilled_kinds) < len(self._tasks) or len(self._slots.shares) > 1
        if self._batches is not None:
            wait_secs = self._batches.limit_wait(wait_secs)
        if self._recovery is not None:
            wait_secs = self._recovery.limit_wait(wait_secs)
        self._is_asleep = True
        try:
            if self._slots.version == version and not self._must_stay_awake():
                deadline = time.monotonic() + wait_secs
                self._queue.wait_ready(self._scope, unfilled_kinds, ticket, wait_secs)
                is_early = time.monotonic() < deadline and self._slots.version == version
                self._was_woken = is_early and self._queue._engine.capabilities.remote
        finally:
            self._is_asleep = self._wakes_on_capacity = False

    def _end_saturation(self) -> None:
        self._is_saturated = False

    def _must_stay_awake(self) -> bool:
        return self._stopping.is_set() or self._poll_requested

    def _admit(self, share: Share, jobs: Sequence[RunningJob]) -> None:
        if self._batches is not None:
            self._batches.admit(share, jobs)
        elif started := self._slots.add(share, jobs):
            self._start_jobs(started)
