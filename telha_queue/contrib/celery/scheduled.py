"""Adds the tasks that wait in the queue for their ETA to `inspect scheduled` and `inspect query_task`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256
from typing import Any
from uuid import uuid4

from celery import signals
from kombu import pidbox
from kombu.utils.functional import maybe_list

from telha_queue import JobRecord, JobState, Queue, Scope, Unique
from telha_queue.contrib.celery.leases import log
from telha_queue.contrib.celery.messages import kind_prefix, to_message
from telha_queue.errors import JobError
from telha_queue.facade.framework_tasks import ID_HEADER

MAX_EXAMINED_JOBS = 10_000
"""Per queue. The worker delivers no task while it answers."""
_MAX_EXAMINED_BYTES = 50_000_000
_PAGE_JOBS = 250
_CLAIM_SECS = 60
_TIMER_PRIORITY = 6  # Celery reports the priority of its timer entry, not the task's


class Node(pidbox.Node):
    """A worker's remote control. For each request, the first worker to claim a queue reports that queue's tasks."""

    _ticket: str | None = None

    def dispatch(
        self, method: str, arguments: Any = None, reply_to: Any = None, ticket: str | None = None, **kwargs: Any
    ) -> Any:
        self._ticket = ticket
        return super().dispatch(method, arguments, reply_to, ticket, **kwargs)

    def handle_call(self, method: str, arguments: dict[str, Any]) -> Any:
        reply = super().handle_call(method, arguments)
        if method in ("scheduled", "dump_schedule"):
            reply += [
                {"eta": request.eta.isoformat(), "priority": _TIMER_PRIORITY, "request": request.info()}
                for request in self._requests(None)
            ]
        elif method == "query_task" and (ids := set(maybe_list(arguments["ids"])) - set(reply)):
            reply |= {request.id: ("scheduled", request.info()) for request in self._requests(ids)}
        return reply

    def _requests(self, task_ids: set[str] | None) -> Iterator[Any]:
        """Yield the waiting tasks, earliest first, as far as they fit in a reply."""
        from celery.worker.request import Request

        consumer = self.state.consumer.task_consumer
        if consumer is None or (transport := consumer.connection.transport).driver_type != "telha":
            return
        queue: Queue = transport.open_queue()
        jobs = [
            job
            for source in consumer.queues
            if self._claim(queue, transport.options.control_scope, source.name)
            for job in _delayed_jobs(queue, transport.options.scope_of(source.name), source.name)
            if task_ids is None or (job.headers or {}).get(ID_HEADER) in task_ids
        ]
        room_bytes = queue.config.max_payload_bytes // 3  # a reply is escaped twice
        for job in sorted(jobs, key=lambda job: job.not_before or 0):
            try:
                message = consumer.channel.Message(to_message(job, 0), channel=consumer.channel)
                message.accept = consumer.accept
                request = Request(message, app=self.state.app, hostname=self.hostname)
            except Exception as error:  # noqa: BLE001  # a serializer can raise anything; the delivery will report it
                log.debug("cannot inspect job %s: %r", job.job_id, error)
                continue
            if request.eta and (size_bytes := len(ascii(request.info()))) <= room_bytes:
                room_bytes -= size_bytes
                yield request

    def _claim(self, queue: Queue, scope: Scope, queue_name: str) -> bool:
        name, payload = sha256(f"{self._ticket or uuid4()} {queue_name}".encode()).hexdigest(), uuid4().bytes
        with suppress(JobError):
            claim = queue.enqueue(
                scope,
                "inspect-claim",
                payload,
                unique=Unique(name),
                delay_secs=_CLAIM_SECS,
                expires_secs=_CLAIM_SECS + 1,
            )
            return claim.payload == payload
        return True  # a task that is listed twice is better than one that is missing


def _install(sender: Any, **_: object) -> None:
    sender.app.control.mailbox.node_cls = Node


def _delayed_jobs(queue: Queue, scope: Scope, queue_name: str) -> Iterator[JobRecord]:
    now_us, last, examined_bytes = queue.now_us(), None, 0
    for _ in range(MAX_EXAMINED_JOBS // _PAGE_JOBS):
        page = queue.list(scope, state=JobState.PENDING, kinds=kind_prefix(queue_name), limit=_PAGE_JOBS, after=last)
        yield from (job for job in page if (job.not_before or 0) > now_us)
        examined_bytes += sum(len(job.payload) for job in page)
        if not page or examined_bytes > _MAX_EXAMINED_BYTES:
            return
        last = page[-1]


signals.worker_init.connect(_install)
