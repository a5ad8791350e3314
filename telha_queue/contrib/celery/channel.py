"""The kombu channel: AMQP's methods in terms of jobs and bindings."""

from __future__ import annotations

import os
import re
from contextlib import ExitStack, suppress
from functools import partial
from typing import Any
from uuid import uuid4

from celery import current_app
from celery.backends.rpc import RPCBackend
from kombu.transport import virtual

from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.contrib.celery.bindings import TRANSIENT_SECS, Binding, Bindings, drop_abandoned
from telha_queue.contrib.celery.consumers import Consumers
from telha_queue.contrib.celery.erased import require_not_erased
from telha_queue.contrib.celery.messages import RawMessage, kind_prefix, to_job
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.outages import Caller, attempt, persist
from telha_queue.contrib.celery.overflow import Overflow, continues_accepted_work
from telha_queue.contrib.celery.periodic import Periodic
from telha_queue.contrib.celery.revocations import Revocations
from telha_queue.contrib.celery.subscription import Callback
from telha_queue.errors import BacklogFull, ConfigError, JobError
from telha_queue.facade import arguments as check
from telha_queue.limits import MAX_COST

GROUP_HEADER = "telha_group"
"""The message header that sets a job's group. Celery's own header `group` is the id of a canvas group."""
COST_HEADER = "telha_cost"

_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class Channel(virtual.Channel):
    """A channel. It inherits the declaration of exchanges, and replaces routing and consuming."""

    def __init__(self, connection: Any, **kwargs: Any) -> None:
        self._queue: Queue = _caller(is_control=False)(connection.open_queue)
        super().__init__(connection, **kwargs)
        self._options: Options = connection.options
        self._bindings = Bindings(self._queue, self._options)
        self._revocations = Revocations(self._queue, self._options.scope)
        self._process_id = os.getpid()
        self._transient: dict[str, set[Binding]] = {}
        """The auto-delete and exclusive queues that this channel has declared, with their bindings."""
        self._cancellations: dict[str, ExitStack] = {}
        """By consumer tag."""
        self._broker: str = connection.client.hostname
        new_message = partial(self.Message, channel=self)
        self.consumers = Consumers(self._queue, self._broker, self._options, new_message, connection.notify)

    # Queues and bindings

    def exchange_declare(self, exchange: str | None = None, type: str = "direct", *args: Any, **kwargs: Any) -> None:
        if type and type not in self.exchange_types:
            raise ConfigError(f"exchange {exchange!r} has the unsupported type {type!r}; use direct, topic or fanout")
        super().exchange_declare(exchange, type, *args, **kwargs)

    def _new_queue(self, queue: str, auto_delete: bool = False, exclusive: bool = False, **kwargs: Any) -> None:
        if auto_delete or exclusive:
            self._transient.setdefault(queue, set())

    def _size(self, queue: str) -> int:
        counts = self._caller_for(queue)(self._queue.counts, self._options.scope_of(queue), kind_prefix(queue))
        return counts[JobState.PENDING]

    def _caller_for(self, queue: str) -> Caller:
        """A publisher declares and binds a queue before its first message."""
        return _caller(is_control=self._options.scope_of(queue) == self._options.control_scope)

    def _purge(self, queue: str) -> int:
        scope, purged = self._options.scope_of(queue), 0
        while jobs := self._queue.list(scope, state=JobState.PENDING, kinds=kind_prefix(queue), limit=MAX_BATCH_JOBS):
            cancelled = self._queue.operate_many("cancel", jobs, actor="celery", reason="purged")
            self._queue.purge(scope, [job.job_id for job in cancelled])
            purged += len(cancelled)
            if len(jobs) < MAX_BATCH_JOBS:
                break
        return purged

    def queue_bind(self, queue: str, exchange: str | None = None, routing_key: str = "", **kwargs: Any) -> None:
        exchange = exchange or "amq.direct"
        binding = Binding(exchange, routing_key or "", queue, self.typeof(exchange).type, queue in self._transient)
        if binding.is_transient and all(other.queue != queue for other in self._bindings.find()):
            drop_abandoned(self._queue, self._options.scope_of(queue), kind_prefix(queue))  # a predecessor's messages
        self._caller_for(queue)(self._bindings.add, binding)
        if binding.is_transient:
            self._transient[queue].add(binding)

    def queue_unbind(self, queue: str, exchange: str | None = None, routing_key: str = "", **kwargs: Any) -> None:
        route = exchange or "amq.direct", routing_key or "", queue
        if queue in self._transient:
            self._transient[queue] = {binding for binding in self._transient[queue] if binding[:3] != route}
        self._bindings.remove(*route)

    def queue_delete(self, queue: str, if_unused: bool = False, if_empty: bool = False, **kwargs: Any) -> int:
        if if_empty and self._size(queue):
            return 0
        self._transient.pop(queue, None)
        for binding in self._bindings.find():
            if binding.queue == queue:
                self._bindings.remove(*binding[:3])
        return self._purge(queue)

    def exchange_delete(self, exchange: str, if_unused: bool = False, nowait: bool = False) -> None:
        for binding in self._bindings.find(exchange):
            self.queue_unbind(binding.queue, exchange, binding.routing_key)
        self.state.exchanges.pop(exchange, None)

    def list_bindings(self) -> list[tuple[str, str, str]]:
        return [(binding.queue, binding.exchange, binding.routing_key) for binding in self._bindings.find()]

    # Publishing

    def basic_publish(self, message: RawMessage, exchange: str, routing_key: str, **kwargs: Any) -> None:
        """Enqueue a job for each matching queue. As in AMQP, a message that matches none is dropped."""
        call = _caller(is_control="correlation_id" not in message["properties"])  # only tasks and results have one
        for scope, job in call(self._jobs_of, message, exchange, routing_key):
            self._enqueue(scope, job, call)

    def _jobs_of(self, message: RawMessage, exchange: str, routing_key: str) -> list[tuple[Scope, JobSpec]]:
        message["properties"]["delivery_info"].update(exchange=exchange, routing_key=routing_key)
        message["properties"].pop("body_encoding", None)  # `celery migrate` copies it, but decodes the body
        if exchange and exchange.endswith(".pidbox") and not exchange.startswith("reply."):
            self._revocations.record(message)
        if not exchange and (expires_secs := _reply_expires_secs(message, routing_key)):
            message["properties"].setdefault("expiration", str(round(expires_secs * 1000)))
        routes = self._routes(exchange, routing_key) if exchange else {routing_key: False}
        limit_bytes = self._queue.config.max_payload_bytes
        jobs = []
        for name, is_transient in routes.items():
            job = to_job(name, message, self._options.max_attempts, self._queue.now_us(), is_transient, limit_bytes)
            if job.not_before:
                self._revocations.note_eta(message, job.not_before)
            jobs.append((self._options.scope_of(name), job._replace(group=_group_of(message), cost=_cost_of(message))))
        return jobs

    def _enqueue(self, scope: Scope, job: JobSpec, call: Caller) -> None:
        call(require_not_erased, self._queue, self._broker, scope)
        try:
            call(
                self._queue.enqueue,
                scope,
                job.kind,
                job.payload,
                priority=job.priority,
                not_before=job.not_before,
                max_attempts=job.max_attempts,
                headers=job.headers,
                expires_secs=job.expires_secs,
                group=job.group,
                cost=job.cost,
                idempotency_key=uuid4().hex if call is persist else None,  # a failed write may have been stored
            )
        except BacklogFull:
            if scope != self._options.control_scope and not continues_accepted_work():
                raise
            Overflow(self._queue).add(scope, job, call)

    def _routes(self, exchange: str, routing_key: str) -> dict[str, bool]:
        """Return the names of the matching queues, each with whether it is transient."""
        routes = {}
        for binding in self._bindings.find(exchange):
            matcher = self.exchange_types[binding.exchange_type]
            entry = matcher.prepare_bind(binding.queue, exchange, binding.routing_key, None)
            if matcher.lookup([entry], exchange, routing_key or "", None):
                routes[binding.queue] = binding.is_transient
        return routes

    # Consuming

    def basic_consume(self, queue: str, no_ack: bool, callback: Callback, consumer_tag: str, **kwargs: Any) -> None:
        with ExitStack() as cancellation:
            self.connection.start_consuming(reaps=not no_ack)
            self.consumers.add(queue, bool(no_ack), callback)
            cancellation.callback(self.consumers.remove, queue, bool(no_ack))
            if queue in self._transient:
                cancellation.callback(self._unbind_transient, queue)
                renewal = Periodic("renew bindings", partial(self._bind_transient, queue), TRANSIENT_SECS / 3)
                cancellation.callback(renewal.stop)
            self._cancellations[consumer_tag] = cancellation.pop_all()

    def basic_cancel(self, consumer_tag: str) -> None:
        if cancellation := self._cancellations.pop(consumer_tag, None):
            with cancellation:
                self.consumers.deliveries.flush()

    def _bind_transient(self, queue: str) -> None:
        for binding in self._transient.get(queue, set()).copy():
            self._bindings.add(binding)

    def _unbind_transient(self, queue: str) -> None:
        with suppress(JobError):  # they expire anyway
            for binding in self._transient.get(queue, ()):
                self._bindings.remove(*binding[:3])

    def basic_get(self, queue: str, no_ack: bool = False, **kwargs: Any) -> Any:
        return self.consumers.get(queue, no_ack)

    def basic_qos(self, prefetch_size: int = 0, prefetch_count: int = 0, apply_global: bool = False) -> None:
        self.consumers.prefetch_count = prefetch_count or 0

    def basic_ack(self, delivery_tag: int, multiple: bool = False) -> None:
        deliveries = self.consumers.deliveries
        for tag in self._delivered_through(delivery_tag) if multiple else [delivery_tag]:
            deliveries.settle(tag)
        if not (self._cancellations and self.connection.has_event_loop):  # which flushes once per iteration
            if self.consumers.worker is None:  # Celery acknowledges a revoked task before it reports the reason
                deliveries.flush()
            self._notify()

    def basic_reject(self, delivery_tag: int, requeue: bool = False) -> None:
        reason = "rejected by the Celery worker, for example because the task is not registered; see the worker's log"
        if requeue:
            reason = "rejected and requeued by the Celery worker"
        self.consumers.deliveries.reject(delivery_tag, reason, requeue=requeue)
        self._notify()

    def basic_recover(self, requeue: bool = False) -> None:
        self.consumers.deliveries.release(self.consumers.deliveries.tags())
        self._notify()

    def _delivered_through(self, last_tag: int) -> list[int]:
        return [tag for tag in self.consumers.delivered_tags() if tag <= last_tag]

    def _notify(self) -> None:
        """Wake `drain_events`, which may be waiting for room under the prefetch limit in another thread."""
        if self._cancellations:
            self.connection.notify()

    def close(self) -> None:
        """Cancel the consumers and release the unacknowledged messages. A forked child leaves its parent's alone."""
        with ExitStack() as steps:
            steps.callback(super().close)
            if not self.closed and os.getpid() == self._process_id:
                steps.callback(self.consumers.close)
                while self._cancellations:
                    steps.push(self._cancellations.popitem()[1])


def _caller(*, is_control: bool) -> Caller:
    """A worker waits for the queue in order to publish a task or a result, but not an event or a control message."""
    waits = not is_control and continues_accepted_work() and current_app.conf.task_publish_retry
    return persist if waits else attempt


def _reply_expires_secs(message: RawMessage, queue_name: str) -> float | None:
    """Return `result_expires` for a reply of the rpc:// backend, which relies on RabbitMQ to delete unread ones.

    Celery does not mark replies. They go to a queue that is named by a UUID and, unlike tasks, have no `reply_to`.
    """
    properties = message["properties"]
    is_reply = "reply_to" not in properties and "correlation_id" in properties and _UUID.fullmatch(queue_name)
    return current_app.backend.expires if is_reply and isinstance(current_app.backend, RPCBackend) else None


def _group_of(message: RawMessage) -> str | None:
    group = message["headers"].get(GROUP_HEADER)
    return None if group is None else str(group)


def _cost_of(message: RawMessage) -> int:
    cost = message["headers"].get(COST_HEADER)
    return 1 if cost is None else check.integer(f"the header {COST_HEADER}", cost, 0, MAX_COST)
