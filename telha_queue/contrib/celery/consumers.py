"""The consuming side of a channel."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from functools import partial
from typing import Any

from telha_queue import Queue, Scope
from telha_queue.contrib.celery.bindings import Bindings
from telha_queue.contrib.celery.deliveries import Deliveries, worker_id
from telha_queue.contrib.celery.messages import RawMessage, kind_prefix, prefix_of, to_message
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.periodic import Periodic
from telha_queue.contrib.celery.recovery import Recovery
from telha_queue.contrib.celery.revocations import Revocations
from telha_queue.contrib.celery.subscription import Callback, Subscription
from telha_queue.contrib.celery.transient import Sweeper
from telha_queue.errors import JobError, UnsupportedByEngine
from telha_queue.search import JobFilter

_BATCH_JOBS = 100
_UPKEEP_SECS = 10


class Consumers:
    """Delivers messages to a channel's consumers, within its prefetch limit."""

    def __init__(
        self, queue: Queue, options: Options, new_message: Callable[[RawMessage], Any], notify: Callable[[], None]
    ) -> None:
        self.deliveries = Deliveries(queue, options.lease_ttl_secs)
        self.prefetch_count = 0
        """The limit on unacknowledged messages, or 0 for none."""
        self._queue = queue
        self._options = options
        self._new_message = new_message
        self._notify = notify
        self._revocations = Revocations(queue, options.scope)
        self._subscriptions: dict[tuple[Scope, bool], tuple[Subscription, ExitStack]] = {}
        """By scope and `no_ack`, each with its cleanup."""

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
            while subscription.fetched:
                has_delivered |= self._deliver_next(subscription, no_ack)
                if time.monotonic() >= deadline:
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
        if no_ack or not self.prefetch_count:
            return _BATCH_JOBS
        return min(max(self.prefetch_count - len(self.deliveries), 0), _BATCH_JOBS)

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
        """Decode a leased job. Returns None if its lease is lost or it is not a message."""
        job = self.deliveries.job(tag)
        if job is None:
            return None
        try:
            message = self._new_message(to_message(job, tag))
        except (ValueError, LookupError, TypeError, AttributeError) as error:
            self.deliveries.reject(tag, f"the payload is not a kombu message: {error!r}", requeue=False)
            return None
        self._revocations.enforce(job, message.headers)
        if no_ack:
            self.deliveries.acknowledge(tag)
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

    def _announce(self, subscription: Subscription, started_at: int) -> None:
        with suppress(UnsupportedByEngine):  # an older server
            self._queue.announce_worker(
                subscription.scope,
                subscription.kind_filter,
                worker_id=worker_id(),
                started_at=started_at,
                concurrency=self.prefetch_count or 1,
                running=len(self.deliveries),
            )

    def _withdraw(self, started_at: int) -> None:
        with suppress(JobError):  # the entry expires anyway
            self._queue.withdraw_worker(worker_id(), started_at)
