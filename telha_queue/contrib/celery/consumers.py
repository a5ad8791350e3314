"""The consuming side of a channel."""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Container, Iterator
from contextlib import ExitStack, suppress
from functools import partial
from typing import Any, Protocol

from telha_queue import JobRecord, JobState, Queue, Scope
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.contrib.celery import erased
from telha_queue.contrib.celery.bindings import Bindings, Sweeper
from telha_queue.contrib.celery.deliveries import Deliveries
from telha_queue.contrib.celery.dispatch import Dispatcher
from telha_queue.contrib.celery.leases import Leases, has_started, log_if_dead
from telha_queue.contrib.celery.messages import RawMessage, kind_prefix, prefix_of, to_message
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.outcomes import WORKER_LOST, Outcome
from telha_queue.contrib.celery.periodic import Periodic
from telha_queue.contrib.celery.revocations import Revocations
from telha_queue.contrib.celery.subscription import Callback, Subscription
from telha_queue.errors import JobError, JobNotFound, LeaseConflict, PermissionDenied
from telha_queue.facade.framework_tasks import STARTED
from telha_queue.search import JobFilter

_BATCH_JOBS = 100
_ANNOUNCE_SECS = 1
_UPKEEP_SECS = 10


class TaskReceiver(Protocol):
    """What consumers use of `worker.Worker`."""

    leases: Leases
    dispatcher: Dispatcher | None
    running: dict[int, tuple[float, bool]]

    @property
    def concurrency(self) -> int: ...

    def max_fetch(self) -> int | None: ...

    def on_fetched(self) -> None: ...


class Consumers:
    """Delivers messages to a channel's consumers, within its prefetch limit."""

    def __init__(
        self,
        queue: Queue,
        broker: str,
        options: Options,
        new_message: Callable[[RawMessage], Any],
        notify: Callable[[], None],
    ) -> None:
        self.deliveries = Deliveries(queue, options.lease_ttl_secs)
        self.prefetch_count = 0
        """The limit on unacknowledged messages, or 0 for none."""
        self.worker: TaskReceiver | None = None
        """The Celery worker whose tasks these consumers receive, if any."""
        self._queue = queue
        self._broker = broker
        self._options = options
        self._new_message = new_message
        self._notify = notify
        self._announced: object = None
        self._revocations = Revocations(queue, options.scope)
        self._subscriptions: dict[tuple[Scope, bool], tuple[Subscription, ExitStack]] = {}
        """By scope and `no_ack`, each with its cleanup."""

    def serve(self, worker: TaskReceiver) -> None:
        """Lease for a Celery worker. Call it before the first delivery."""
        self.worker = worker
        self.deliveries.use(worker.leases)

    def add(self, queue_name: str, no_ack: bool, callback: Callback) -> None:
        key = scope, _ = self._options.scope_of(queue_name), no_ack
        if key in self._subscriptions:
            subscription, _ = self._subscriptions[key]
            subscription.set_callbacks(subscription.callbacks | {kind_prefix(queue_name): callback})
            return
        with ExitStack() as cleanup:
            subscription = Subscription(self._queue, scope, self.deliveries, self._notify)
            cleanup.callback(subscription.close)
            subscription.set_callbacks({kind_prefix(queue_name): callback})
            self._start_upkeep(subscription, no_ack, cleanup)
            self._subscriptions[key] = subscription, cleanup.pop_all()

    def remove(self, queue_name: str, no_ack: bool) -> None:
        key, prefix = (self._options.scope_of(queue_name), no_ack), kind_prefix(queue_name)
        if key in self._subscriptions:
            subscription, cleanup = self._subscriptions[key]
            if others := {kind: callback for kind, callback in subscription.callbacks.items() if kind != prefix}:
                subscription.set_callbacks(others)
            else:
                del self._subscriptions[key]
                cleanup.close()

    def get(self, queue_name: str, no_ack: bool) -> Any:
        """Return the next message of a queue, or None."""
        while tags := self.deliveries.lease(self._options.scope_of(queue_name), [kind_prefix(queue_name)], 1):
            if (message := self._message(tags[0], no_ack)) is not None:
                self.deliveries.flush()
                return message
        return None

    def delivered_tags(self) -> set[int]:
        """Return the tags of the unacknowledged messages that have reached a consumer."""
        return set(self.deliveries.tags()).difference(*(each.fetched for each, _ in self._subscriptions.values()))

    def dispatch(self) -> None:
        """Pass the worker's waiting tasks to its free processes. The next flush stores their starts."""
        if self.worker is not None and self.worker.dispatcher is not None:
            self.worker.dispatcher.dispatch()

    def has_work(self) -> bool:
        """Whether `deliver` may find a message."""
        return any(
            subscription.fetched or (subscription.may_have_jobs and self._capacity(no_ack))
            for (_, no_ack), (subscription, _) in self._subscriptions.items()
        )

    def deliver(self, deadline: float) -> bool:
        """Deliver a batch of each subscription, and return whether there was a message.

        Stops after the first message that ends past `deadline`, on the monotonic clock.
        """
        has_delivered = False
        for (_, no_ack), (subscription, _) in list(self._subscriptions.items()):
            if not subscription.fetched and subscription.may_have_jobs and (n := self._capacity(no_ack)):
                subscription.fetch(n)
                if self.worker is not None and subscription.fetched:
                    self.worker.on_fetched()
            # Remote control counts its replies by the calls of `drain_events`.
            is_single = bool(subscription.fetched) and any(kind.endswith(".pidbox:") for kind in subscription.callbacks)
            while subscription.fetched:
                has_delivered |= self._deliver_next(subscription, no_ack)
                if is_single or time.monotonic() >= deadline:
                    break
        return has_delivered

    def close(self) -> None:
        """Stop consuming, and release all unacknowledged messages."""
        with ExitStack() as steps:
            steps.callback(self.deliveries.close)
            while self._subscriptions:
                _, (_, cleanup) = self._subscriptions.popitem()
                steps.push(cleanup)

    def _capacity(self, no_ack: bool) -> int:
        if no_ack:
            return _BATCH_JOBS
        capacity = max(self.prefetch_count - len(self.deliveries), 0) if self.prefetch_count else _BATCH_JOBS
        max_fetch = None if self.worker is None else self.worker.max_fetch()
        return min(capacity, _BATCH_JOBS, capacity if max_fetch is None else max_fetch)

    def _deliver_next(self, subscription: Subscription, no_ack: bool) -> bool:
        tag = subscription.fetched.popleft()
        job = self.deliveries.job(tag)
        callback = None if job is None else subscription.callbacks.get(prefix_of(job))
        if callback is None:  # the lease was lost, or the consumer cancelled, after the fetch
            self.deliveries.release([tag])
            return False
        message = self._message(tag, no_ack)
        if message is not None:
            callback(message)
        return message is not None

    def _message(self, tag: int, no_ack: bool) -> Any:
        """Decode a leased job. Returns None if its lease is lost, or if it must not be delivered."""
        job = self.deliveries.job(tag)
        if job is None:
            return None
        if has_started(job):  # and the reaper has returned it to the queue
            self.deliveries.settle(tag, WORKER_LOST)
            return None
        try:
            raw = to_message(job, tag)
            # Only a Celery worker keeps a job leased for as long as its task runs.
            raw["properties"].pop(erased.PROPERTY, None)
            if self.worker is not None and not no_ack:
                raw["properties"][erased.PROPERTY] = erased.describe_lease(job, self._broker)
            message = self._new_message(raw)
        except (ValueError, LookupError, TypeError, AttributeError) as error:
            self.deliveries.reject(tag, f"the payload is not a kombu message: {error!r}", requeue=False)
            return None
        self._revocations.admit(job, message.headers)
        if no_ack:
            self.deliveries.settle(tag)
        return message

    def _start_upkeep(self, subscription: Subscription, no_ack: bool, cleanup: ExitStack) -> None:
        sweeper = Sweeper(self._queue, subscription.scope, Bindings(self._queue, self._options))
        cleanup.callback(Periodic("delete abandoned messages", sweeper.run, _UPKEEP_SECS).stop)
        if subscription.scope == self._options.control_scope:
            cleanup.callback(Periodic("purge control messages", self._purge_control_messages, _UPKEEP_SECS).stop)
        if no_ack:
            return
        recovery = Recovery(self._queue, subscription.scope, self._options.lease_ttl_secs)
        started_at = self._queue.now_us()
        cleanup.callback(self._withdraw, started_at)
        for purpose, step in (
            ("recover expired leases", lambda: recovery.run(subscription.callbacks, subscription.kind_filter)),
            ("list this worker", partial(self._announce, subscription, started_at)),
        ):
            cleanup.callback(Periodic(purpose, step, _UPKEEP_SECS).stop)

    def _purge_control_messages(self) -> None:
        self._queue.bulk("purge", JobFilter(self._options.control_scope), actor="celery")

    def _announce(self, subscription: Subscription, started_at: int) -> float:
        """Write this consumer's entry if it has changed or is due for renewal."""
        concurrency, running = self.prefetch_count or 1, len(self.deliveries)
        if self.worker is not None:
            concurrency, running = self.worker.concurrency, len(self.worker.running)
        entry = started_at, subscription.kind_filter, concurrency, running, time.monotonic() // _UPKEEP_SECS
        if entry != self._announced:
            self._queue.announce_worker(
                subscription.scope,
                subscription.kind_filter,
                worker_id=self.deliveries.leases.worker_id,
                started_at=started_at,
                concurrency=concurrency,
                running=running,
            )
            self._announced = entry
        return _ANNOUNCE_SECS

    def _withdraw(self, started_at: int) -> None:
        with suppress(JobError):  # the entry expires anyway
            self._queue.withdraw_worker(self.deliveries.leases.worker_id, started_at)


class Recovery:
    """Redelivers a dead worker's messages as soon as their leases expire, and fails tasks that must not start twice.

    The reaper would do so too, but only after its interval and the queue's backoff, which grows to an hour by default.
    """

    def __init__(self, queue: Queue, scope: Scope, lease_ttl_secs: float) -> None:
        self._queue = queue
        self._scope = scope
        self._lease_ttl_secs = lease_ttl_secs
        self._last_pass_us = self._resumes_at_us = 0

    def run(self, prefixes: Container[str], kind_filter: list[str] | None) -> float:
        """Run a pass over the queues with these kind prefixes, and return the seconds until the next one is due."""
        jobs = [job for job in self._leased(kind_filter) if prefix_of(job) in prefixes]
        now_us, pause_secs = self._queue.now_us(), self._lease_ttl_secs / 5
        if self._queue.failure is not None:  # a full disk rejects heartbeats, so the next pass must follow an outage
            self._last_pass_us = 0
            return pause_secs
        pause_us = round(pause_secs * 1_000_000)
        if now_us - self._last_pass_us > 3 * pause_us:  # the queue may have been down, so let live workers renew first
            self._resumes_at_us = now_us + pause_us
        self._last_pass_us = now_us
        grace_us = round(self._queue.config.lease_grace_secs * 1_000_000)
        for job in jobs:
            left_secs = (max(_deadline_us(job) + grace_us, self._resumes_at_us) - now_us) / 1_000_000
            if left_secs > 0:
                pause_secs = min(pause_secs, left_secs)
            else:
                self._end_lease(job)
        return pause_secs

    def _end_lease(self, job: JobRecord) -> None:
        # Random delays separate a task that kills its worker from those that were prefetched along with it.
        delay_secs = random.uniform(0, self._lease_ttl_secs) if job.crashes else 0
        expired = Outcome(error=f"lease of {job.worker_id} expired", requeued=True)
        outcome = WORKER_LOST if job.continuation == STARTED else expired
        with suppress(LeaseConflict, JobNotFound, PermissionDenied):  # another token's lease is left to the reaper
            log_if_dead(
                self._queue.fail(
                    job, outcome.error or "", retryable=outcome.requeued, delay_secs=delay_secs, cause="crash"
                )
            )

    def _leased(self, kinds: list[str] | None) -> Iterator[JobRecord]:
        after = None
        while page := self._queue.list(
            self._scope, state=JobState.LEASED, kinds=kinds, limit=MAX_BATCH_JOBS, after=after
        ):
            yield from page
            after = page[-1]


def _deadline_us(job: JobRecord) -> int:
    """A started task's stored deadline is distant, so its lease ends one TTL after its last heartbeat."""
    if job.continuation != STARTED:
        return job.lease_deadline or 0
    heartbeat = job.events[-1]
    return (heartbeat.last_at or heartbeat.at) + (job.lease_ttl_us or 0)
