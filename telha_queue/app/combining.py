"""Combines the enqueues that arrive during one write into the next. Nothing ever waits for a batch to fill."""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import Mapping, Sequence
from functools import partial
from itertools import repeat
from typing import Any

from telha_queue._internal._facade import new_job
from telha_queue._internal.green import green_library
from telha_queue._internal.named_tuples import field_values
from telha_queue.app.background import Background, Inbox, Request, answer
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import JobGroup
from telha_queue.engines.optional import has_database
from telha_queue.errors import CorruptRecord, JobError, StorageError, TooBusy
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.queue import Queue
from telha_queue.scope import Scope

MAX_PAYLOAD_BYTES = 32 * 1024
"""A larger job is written alone, so that it delays no other."""
MAX_WRITE_BYTES = 512 * 1024
DIRECT_CALLS = 4
"""How many threads write for themselves. So few gain less from a shared write than the hand-over costs."""
_OVERDUE_SECS = 0.1
"""Later callers do not wait behind a write that has taken this long."""
_DEFAULTS = field_values(JobSpec(""))[2:]


class _Enqueue(Request):
    __slots__ = ("job", "scope")

    job: Any
    scope: Scope


class Combiner:
    """The shared writes of one process to one queue. Thread-safe."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._writer = _Writer(queue)
        self._thread = Background("telha-enqueue", self._writer.serve)
        self._direct_calls: list[None] = []
        self._is_server = not (queue._is_shared or has_database(queue._engine))
        # An owner on this machine shares its fsyncs among threads, at less cost than a hand-over.
        self._combines_threads = queue._engine.capabilities.networked

    def enqueue(self, scope: Scope, kind: str, payload: bytes, options: Mapping[str, Any]) -> JobRecord:
        """Like `Queue.enqueue`."""
        if not self._combines_threads:
            return self._queue.enqueue(scope, kind, payload, **options)
        if len(self._direct_calls) >= DIRECT_CALLS and self._accepts(payload, options) and not green_library():
            request = self._request(None, scope, kind, payload, options)
            try:
                self._thread.submit(request)
                request.block(math.inf)
            finally:
                request.is_open = False
            if isinstance(record := request.result(), JobRecord):
                return record
        try:
            self._direct_calls.append(None)
            return self._queue.enqueue(scope, kind, payload, **options)
        finally:
            del self._direct_calls[-1:]

    async def try_enqueue(
        self, scope: Scope, kind: str, payload: bytes, options: Mapping[str, Any]
    ) -> JobRecord | None:
        """Like `enqueue`, but return None, with nothing stored, if the job needs a write of its own.

        If the call is cancelled before its write begins, the job is not stored.
        """
        if not self._accepts(payload, options):
            return None
        request = self._request(asyncio.get_running_loop(), scope, kind, payload, options)
        try:
            self._thread.submit(request)
            await request.future
        finally:
            request.is_open, request.job = False, None
        record: JobRecord | None = request.result()
        return record

    def _accepts(self, payload: bytes, options: Mapping[str, Any]) -> bool:
        """Whether a job can share a write without holding up the others, or being held up."""
        if type(payload) is not bytes or len(payload) > MAX_PAYLOAD_BYTES or time.monotonic() > self._writer.due_at:
            return False
        if not options:
            return True
        if self._is_server:  # it may wait for a row that an application's transaction has locked
            return all(options.get(name) is None for name in ("unique", "idempotency_key", "depends_on"))
        unique = options.get("unique")  # validating a debounce asks the owner for the time
        return not isinstance(unique, Unique) or unique.max_wait_secs is None

    def _request(
        self,
        loop: asyncio.AbstractEventLoop | None,
        scope: Scope,
        kind: str,
        payload: bytes,
        options: Mapping[str, Any],
    ) -> _Enqueue:
        fields = field_values(JobSpec(kind, payload, **options))[2:] if options else _DEFAULTS
        request = _Enqueue(loop)
        request.scope = scope
        request.job = new_job(kind, payload, *fields, self._queue._max_payload_bytes, self._queue._now_us())
        return request


_Batch = Sequence[tuple[_Enqueue, Any]]


class _Writer:
    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._database = queue._engine.database if has_database(queue._engine) else None
        self.due_at = math.inf

    def serve(self, inbox: Inbox[_Enqueue]) -> None:
        by_scope: dict[bytes, list[tuple[_Enqueue, Any]]] = {}
        size_bytes = 0
        for _ in range(min(len(inbox.requests), MAX_BATCH_JOBS)):
            request = inbox.requests.popleft()
            if (job := request.job) is not None and request.is_open:
                by_scope.setdefault(request.scope.key, []).append((request, job))
                if (size_bytes := size_bytes + len(job.payload)) >= MAX_WRITE_BYTES:
                    break
        if by_scope:
            self.due_at = time.monotonic() + _OVERDUE_SECS
            self._write([*by_scope.values()])
            self.due_at = math.inf

    def _write(self, batches: Sequence[_Batch]) -> None:
        """Write one batch for each scope. If the whole call is rejected, halve it until the cause is alone."""
        requests = [request for batch in batches for request, _ in batch]
        try:
            store = partial(self._store, batches)
            answer(requests, store() if self._database is None else self._database.without_waiting(store))
            return
        except TooBusy:  # a row may be locked, so each caller must wait for itself
            answer(requests, repeat(None))
            return
        except BaseException as error:  # noqa: BLE001  # the callers raise it
            if len(requests) == 1 or not _is_rejection(error):
                answer(requests, repeat(error))
                return
        if len(batches) == 1:
            batches = _halves(batches[0])
        for half in _halves(batches):
            self._write(half)

    def _store(self, batches: Sequence[_Batch]) -> Sequence[object]:
        queue, groups = self._queue, []
        for batch in batches:
            queue._ensure_scope_name(scope := batch[0][0].scope)
            groups.append(JobGroup(scope.key, [job for _, job in batch]))
        if len(groups) > 1:
            return [job for stored in queue._engine.transact([], groups, [], queue._now_us())[1] for job in stored]
        [(key, jobs)] = groups
        if len(jobs) == 1:
            return [queue._engine.enqueue(key, jobs[0], queue._now_us())]
        return queue._engine.enqueue_many(key, jobs, False, queue._now_us())


def _halves(items: Sequence[Any]) -> list[Sequence[Any]]:
    return [items[: len(items) // 2], items[len(items) // 2 :]]


def _is_rejection(error: BaseException) -> bool:
    """Whether nothing was written, possibly because of one job."""
    if isinstance(error, StorageError):
        return isinstance(error, CorruptRecord) and error.outcome == "none"
    return isinstance(error, JobError)
