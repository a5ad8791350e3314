"""The consumer bootstep that connects a Celery worker's pool to the jobs of its tasks."""

from __future__ import annotations

import selectors
import threading
import time
import weakref
from collections.abc import Callable
from contextlib import closing, suppress
from operator import attrgetter
from typing import Any

from billiard.pool import ApplyResult
from celery import bootsteps, signals, states
from celery.worker.request import Request

from telha_queue import Exact, Queue
from telha_queue.config import MAX_WORKER_ID_BYTES
from telha_queue.contrib.celery import outcomes
from telha_queue.contrib.celery.channel import Channel
from telha_queue.contrib.celery.dispatch import Dispatcher
from telha_queue.contrib.celery.leases import Leases, log
from telha_queue.contrib.celery.messages import kind_prefix
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.outages import persist
from telha_queue.contrib.celery.overflow import Overflow, in_worker
from telha_queue.contrib.celery.periodic import Periodic
from telha_queue.contrib.celery.revocations import Revocations, retried_at_us
from telha_queue.contrib.celery.runs import Run, report_internal_errors
from telha_queue.errors import ConfigError, JobError, JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.limits import Limit

_TICK_SECS = 0.25
_LIMITS_SECS = 5
_REFILL_SECS = 0.02
"""While every process has a task waiting for it, leases are this far apart, so that quick tasks share one."""
_START_REPORT_SECS = 2


class Step(bootsteps.StartStopStep):
    """Starts again after each reconnection. It does nothing on another broker."""

    name = "telha_queue.contrib.celery.worker.Step"
    requires = ("celery.worker.consumer.tasks:Tasks",)
    _worker: Worker | None = None

    def start(self, consumer: Any) -> None:
        channel = consumer.task_consumer.channel
        if isinstance(channel, Channel):
            self._worker = self._worker or Worker(consumer, channel)
            self._worker.attach(channel)

    def shutdown(self, consumer: Any) -> None:
        """Celery calls this after the pool has stopped."""
        worker, self._worker = self._worker, None
        if worker is not None:
            worker.close()


class Worker:
    """The leases and running tasks of a Celery worker. They outlive its connections."""

    def __init__(self, consumer: Any, channel: Channel) -> None:
        _check_celery(consumer)
        queue, options = channel.connection.open_queue(), channel.connection.options
        name = "".join(filter(str.isprintable, consumer.hostname)).encode()[:MAX_WORKER_ID_BYTES]
        self.leases = Leases(queue, options.lease_ttl_secs, name.decode(errors="ignore"), repeats_writes=True)
        self.revocations = Revocations(queue, options.scope)
        self.running: dict[int, tuple[float, bool]] = {}
        """By tag: when the task started, on the monotonic clock, and whether it has `acks_late`."""
        self.pool = consumer.pool
        self.has_event_loop = consumer.hub is not None
        self.dispatcher: Dispatcher | None = None
        """For a prefork pool on the event loop. In any other pool, a start is stored when the task is accepted."""
        self._consumer = consumer
        self._channel = channel
        self._notify: Callable[[], None] = channel.connection.notify
        self._thread_id = threading.get_ident()
        self._queue = queue
        self._limits = Limits(queue, options)
        self._overflow = Overflow(queue)
        self._shown: set[int] = set()
        self._fetched_at, self._defers_fetch = 0.0, False
        self._limits.refresh(self._queue_names())
        self._upkeep = [
            Periodic("record the state of tasks", self._tick, _TICK_SECS),
            Periodic("extend the leases of started tasks", self._extend_started, options.lease_ttl_secs),
            Periodic("apply limits", self._follow_limits, _LIMITS_SECS),
        ]
        if self.has_event_loop and self.pool.uses_semaphore:
            self.dispatcher = Dispatcher(self.pool, consumer.controller.semaphore, self.leases.in_pool)
            keep_sent_tasks_on_flush(self.pool, consumer.hub)
        report_internal_errors(self.pool)
        signals.task_received.connect(self._on_received)
        signals.task_revoked.connect(self._on_revoked)

    @property
    def concurrency(self) -> int:
        # In Celery 5.5, a gevent pool's `num_processes` counts only the greenlets that are busy.
        greenlets = getattr(self.pool, "_pool", None) if self.pool.is_green else None
        return max(getattr(greenlets, "size", self.pool.num_processes) or 1, 1)

    def attach(self, channel: Channel) -> None:
        """Take over the task channel of a new connection."""
        in_worker.set(True)
        self._channel, self._notify = channel, channel.connection.notify
        if self.dispatcher is not None:
            self.dispatcher.clear()
        channel.consumers.serve(self)

    def max_fetch(self) -> int | None:
        """Return how many tasks to lease now at most, or None if only the prefetch limit applies."""
        if self._limits.counts_leases:
            return max((self._consumer.controller.max_concurrency or self.concurrency) - len(self.leases), 0)
        self._defers_fetch = (
            self.dispatcher is not None
            and time.monotonic() - self._fetched_at < _REFILL_SECS
            and len(self._consumer.controller.state.reserved_requests) >= 2 * self.concurrency
        )
        return 0 if self._defers_fetch else None

    def on_fetched(self) -> None:
        """Give the room that a lease has made to accepted work, before a publisher takes it."""
        self._fetched_at = time.monotonic()
        if self._limits.bounds_backlog:
            self._overflow.refill()

    def notify(self) -> None:
        """Make the consuming thread write outcomes and fill free slots."""
        if threading.get_ident() != self._thread_id:
            self._notify()

    def flush(self) -> None:
        """Write starts and outcomes now. After an error, the next tick tries again."""
        try:
            self.leases.flush()
        except JobError as error:
            log.warning("cannot record the state of tasks: %s", error)
        self.notify()

    def close(self) -> None:
        """End the jobs of the tasks that are still in the pool."""
        signals.task_received.disconnect(self._on_received)
        signals.task_revoked.disconnect(self._on_revoked)
        for periodic in self._upkeep:
            periodic.stop()
        for tag in self.leases.in_pool.copy():
            _, may_repeat = self.running.get(tag, (0, True))
            self.leases.end(tag, outcomes.RELEASED if may_repeat else outcomes.SHUT_DOWN)
        try:
            with closing(self.leases), closing(self._channel.consumers):
                persist(self.leases.flush)
        except JobError as error:
            log.warning("cannot record the state of tasks: %s", error)

    def _on_received(self, sender: Any, request: Any, **_: Any) -> None:
        if sender is not self._consumer or (job := self.leases.job(request.message.delivery_tag)) is None:
            return
        deliveries, reference = self._channel.consumers.deliveries, weakref.ref(request)
        received_at = time.monotonic()

        def execute(pool: Any, **options: Any) -> Any:
            request: Any = reference()
            del request.execute_using_pool

            def run() -> Any:
                return Run(self, deliveries, request, received_at).execute(pool, **options)

            return run() if self.dispatcher is None else self.dispatcher.add(run)

        request.execute_using_pool = execute
        if retried_at_us(job) and request.store_errors and request.task.backend.persistent:
            request.task.backend.store_result(request.id, None, states.PENDING)  # replaces the failure

    def _on_revoked(self, request: Any, terminated: bool, expired: bool, **_: Any) -> None:
        reason = "terminated" if terminated else "expired" if expired else "revoked"
        tag = (getattr(request, "properties", None) or {}).get("delivery_tag", 0)
        self.leases.end(tag, outcomes.completed(states.REVOKED, reason=reason))

    def _tick(self) -> None:
        """Flush while the consuming thread is busy, and show the tasks that are still running.

        Each report of progress is a write of its own here, so quick tasks get none.
        """
        held = len(self.leases)
        self.leases.flush()
        if len(self.leases) < held or self._defers_fetch:
            self.notify()
        running, now = self.running.copy(), time.monotonic()
        self._shown.intersection_update(running)
        for tag, (started_at, _) in running.items():
            if tag not in self._shown and now - started_at >= _TICK_SECS and (job := self.leases.job(tag)):
                with suppress(LeaseConflict, JobNotFound):
                    self._queue.progress(job, 0, "started")
                self._shown.add(tag)

    def _extend_started(self) -> None:
        self.leases.extend_started([tag for tag, (_, acks_late) in self.running.copy().items() if not acks_late])

    def _follow_limits(self) -> float | None:
        counted_leases = self._limits.counts_leases
        self._limits.refresh(self._queue_names())
        if counted_leases and not self._limits.counts_leases:
            self.notify()
        began_at = time.monotonic()
        if not self._overflow.drain():
            return None
        return max(_TICK_SECS, 4 * (time.monotonic() - began_at))  # a pass over many full lanes is slow

    def _queue_names(self) -> list[str]:
        return list(self._consumer.app.amqp.queues.consume_from)


class Limits:
    """The limits that match a worker's queues, as last read."""

    def __init__(self, queue: Queue, options: Options) -> None:
        self.counts_leases = False
        """Whether a prefetched task would take a slot, a start or part of a budget."""
        self.bounds_backlog = False
        self._queue = queue
        self._options = options
        self._warnings: set[str] = set()

    def refresh(self, queue_names: list[str]) -> None:
        """Read the limits, and warn once of each that does not work as its author would expect."""
        try:
            limits = self._queue.limits()
        except PermissionDenied as error:
            self._warn(f"cannot read the queue's limits, so they count prefetched tasks as running: {error}")
            return
        prefixes = [kind_prefix(name) for name in queue_names]
        own = [limit for limit in limits if limit.scope in (None, self._options.scope) and _matches(limit, prefixes)]
        self.counts_leases = any(limit.running or limit.rate or limit.cost_rate for limit in own)
        self.bounds_backlog = any(limit.waiting for limit in own)
        for limit in own:
            if limit.ordered:
                self._warn(
                    f"limit {limit.name!r} is ordered, but later tasks overtake one that calls retry(), which publishes"
                    " a new job; to keep the order, retry inside the task"
                )
        for limit in limits:
            if limit.scope in (None, self._options.control_scope) and limit.kinds is None and limit.by != "group":
                self._warn(
                    f"limit {limit.name!r} also delays Celery's control messages and events;"
                    f" restrict it to the scope {self._options.scope.name!r}, or to kinds"
                )

    def _warn(self, text: str) -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            log.warning("%s", text)


def _check_celery(consumer: Any) -> None:
    """Raise ConfigError if Celery lacks a private name without which tasks could run twice or be wrongly dead."""
    try:
        attrgetter("_already_cancelled")(Request)
        if consumer.hub is not None and consumer.pool.uses_semaphore:
            attrgetter("_fileno_to_inq", "_cache", "_busy_workers", "outbound_buffer")(consumer.pool._pool)
            attrgetter("_write_to")(ApplyResult)
    except AttributeError as error:
        raise ConfigError(
            f"this version of Celery is not supported ({error}); upgrade telha-queue, or use an earlier Celery"
        ) from None


def _matches(limit: Limit, prefixes: list[str]) -> bool:
    return limit.kinds is None or any(
        kind.startswith(prefix) or (not isinstance(kind, Exact) and prefix.startswith(kind))
        for kind in limit.kinds
        for prefix in prefixes
    )


def keep_sent_tasks_on_flush(pool: Any, hub: Any) -> None:
    """Make `pool.flush` remember the tasks that were sent to its processes, and that those are busy.

    Celery discards a task whose start it has not read, although its process runs it. Celery 5.5 discards started tasks
    too. Their outcomes would be ignored, so a task that succeeds would run twice or be dead.
    """
    flush, processes = pool.flush, pool._pool

    def flush_and_restore() -> None:
        with suppress(OSError):
            _await_starts(processes, hub)
        unsent = set(processes.outbound_buffer)  # includes the tasks taken back from a lost process
        sent = [(key, job, job._write_to) for key, job in processes._cache.items() if job not in unsent]
        flush()  # finishes sending a task that is partly sent
        for key, job, process in sent:
            if job.ready():
                continue
            if process and process._is_alive():
                processes._cache[key] = job
                processes._busy_workers.add(process.inqW_fd)
            elif job.accepted():  # the pool has yet to report the loss of its process
                processes._cache[key] = job

    pool.flush = flush_and_restore


def _await_starts(pool: Any, hub: Any) -> None:
    """Read the starts that the processes are about to report, because after a cold shutdown nothing else would."""
    deadline = time.monotonic() + _START_REPORT_SECS
    for job in list(pool._cache.values()):
        while job._write_to and not job.accepted() and time.monotonic() < deadline:
            descriptor, read = job._write_to.outqR_fd, pool.handle_result_event
            if hub.readers.get(descriptor) != (read, (descriptor,)):  # a message is partly read, or the hub was reset
                break
            with selectors.DefaultSelector() as selector:
                selector.register(descriptor, selectors.EVENT_READ)
                if selector.select(deadline - time.monotonic()):
                    read(descriptor)
