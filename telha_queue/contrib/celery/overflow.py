"""Keeps the messages that continue accepted work until a full backlog has room for them.

Waiting in the publisher would deadlock once every slot of every worker waits.
"""

from __future__ import annotations

import hashlib
import json
import operator
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from itertools import islice
from uuid import uuid4

from celery import current_app

from telha_queue import JobSpec, Queue, Scope
from telha_queue.errors import BacklogFull

in_worker = ContextVar("in_worker", default=False)
"""True in the threads of a worker, which publish error callbacks and chord bodies outside any task."""

_JOBS, _PAYLOADS = "celery.overflow", "celery.overflow.payloads"
_LANE_BYTES = 8
_DRAIN_ROWS = 100
_REFILL_LANES = 3


def continues_accepted_work() -> bool:
    """Whether the caller is a worker or one of its tasks."""
    if in_worker.get():
        return True
    task = current_app.current_worker_task
    return task is not None and not task.request.is_eager


class Overflow:
    """Jobs stored as application data. Those of one scope, kind and group form a lane, which keeps its order."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._jobs, self._payloads = queue.data(_JOBS), queue.data(_PAYLOADS)
        self._refills_after: bytes | None = None

    def add(self, scope: Scope, job: JobSpec, call: Callable[..., None] = operator.call) -> None:
        """Store a job. The write is idempotent, and is made through `call`."""
        now_us = self._queue.now_us()
        if job.expires_secs is not None:
            job = job._replace(expires_secs=None, expires_at=now_us + round(job.expires_secs * 1_000_000))
        lane = hashlib.sha256(json.dumps([scope.name, job.kind, job.group]).encode()).digest()[:_LANE_BYTES]
        key = lane + now_us.to_bytes(8) + uuid4().bytes
        defaults = JobSpec._field_defaults
        fields = {name: value for name, value in job._asdict().items() if value != defaults.get(name)}
        fields.pop("payload", None)
        call(self._put, key, json.dumps({"scope": scope.name, **fields}).encode(), job.payload)

    def _put(self, key: bytes, row: bytes, payload: bytes) -> None:
        with self._queue.transaction() as tx:
            tx.put(_JOBS, key, row)
            tx.put(_PAYLOADS, key, payload)

    def drain(self) -> bool:
        """Enqueue a batch of the jobs that fit, and return whether any may be left. Workers may do so concurrently."""
        return bool(list(self._move_batch(None)))

    def refill(self) -> None:
        """Like `drain`, at a cost that does not grow with the number of lanes. The lanes take turns."""
        after = self._refills_after
        stops = list(islice(self._move_batch(after), _REFILL_LANES))
        if after is not None and len(stops) < _REFILL_LANES:
            stops += islice(self._move_batch(None), _REFILL_LANES - len(stops))
        self._refills_after = stops[-1] if stops else None

    def _move_batch(self, after: bytes | None) -> Iterator[bytes]:
        """Enqueue jobs, and yield the end of each lane in which some may be left."""
        moved = 0
        while moved < _DRAIN_ROWS and (rows := self._jobs.scan(after=after, limit=1)):
            [(key, row)] = rows
            lane_end = key[:_LANE_BYTES] + b"\xff"
            try:
                self._move(key, row)
                after, moved = key, moved + 1
            except BacklogFull:
                after = lane_end
            if after == lane_end or moved == _DRAIN_ROWS:
                yield lane_end

    def _move(self, key: bytes, row: bytes) -> None:
        fields, payload = json.loads(row), self._payloads.get(key)
        scope, expires_at = Scope.named(fields.pop("scope")), fields.get("expires_at")
        with self._queue.transaction() as tx:
            if payload is not None and (expires_at is None or expires_at > self._queue.now_us()):
                tx.enqueue(scope, payload=payload, **fields, idempotency_key=f"celery.overflow:{key.hex()}")
            tx.delete(_JOBS, key)
            tx.delete(_PAYLOADS, key)
