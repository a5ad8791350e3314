"""Leases that come by themselves, as fast as they are taken: the client's end of a stream."""

from __future__ import annotations

from collections.abc import AsyncIterator, Generator
from contextlib import suppress
from threading import RLock
from typing import TYPE_CHECKING, Any

import grpc

from telha_queue import _arguments as check
from telha_queue._facade import scope_key
from telha_queue.client.async_queue import AsyncQueue
from telha_queue.client.engine import ServerEngine
from telha_queue.client.loop import run
from telha_queue.client.loop_engine import LoopEngine
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import JobRecords
from telha_queue.errors import InvalidType, JobError
from telha_queue.wire import messages
from telha_queue.wire.values import kinds_message

if TYPE_CHECKING:
    from typing import Self

    from telha_queue.job import KindArgument
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope


class LeaseStream:
    """Leased jobs, in lists, as they become ready: `for jobs in stream`, in one thread, or `async for`, in one task.

    Up to `ahead` of them are leased before they are asked for, so that no round trip is waited for; their leases run
    meanwhile. A list has at most `n`. `close`, which another thread may call, ends the iteration; what was leased and
    has not come out of it goes back unspent. The stream is begun anew when its server is lost.
    """

    def __init__(
        self,
        queue: Queue | AsyncQueue,
        scope: Scope | None,
        kinds: KindArgument = None,
        *,
        worker_id: str,
        lease_ttl_secs: float | None = None,
        n: int = 50,
        ahead: int = 200,
    ) -> None:
        engine = (queue._blocking if isinstance(queue, AsyncQueue) else queue)._engine
        if not isinstance(engine, ServerEngine):
            raise InvalidType("a stream is for a queue that telha_queue.connect has returned")
        secs = queue.config.lease_ttl_secs if lease_ttl_secs is None else lease_ttl_secs
        wanted = messages.LeaseManyRequest(
            scope=None if scope is None else messages.Scope(key=scope_key(scope)),
            n=check.whole("n", n, 1, MAX_BATCH_JOBS),
            kinds=kinds_message(check.kind_filter(kinds)),
            worker_id=check.worker(worker_id),
            lease_ttl_us=check.ttl_us(secs),
        )
        self._engine = engine
        self._reports: _Reports | None = None
        credit = check.whole("ahead", ahead, n, 100 * MAX_BATCH_JOBS)
        self._first = messages.LeaseStreamRequest(lease=wanted, credit=credit)
        self._is_closed = False

    def __iter__(self) -> Generator[JobRecords, None, None]:
        link = self._engine.link
        while not self._is_closed:
            found = link.found
            stream = link.stream("LeaseStream", self._first)
            replies, reports = iter(stream), _Reports(stream)
            self._reports = reports
            if self._is_closed:  # before there were these to be ended
                reports.end()
            try:
                for reply in replies:
                    jobs = self._engine.jobs_of(reply)
                    link.require_open()  # else the server is not told, though there may be more to read
                    if not reports.add(len(jobs)):
                        break
                    yield jobs
            except grpc.RpcError as refused:
                link.find_again(found, refused)
            finally:
                reports.end()
                with suppress(grpc.RpcError, JobError):  # what has arrived must have been told before it is dropped
                    for _ in replies:
                        pass

    async def __aiter__(self) -> AsyncIterator[JobRecords]:
        if not isinstance(self._engine, LoopEngine):
            raise InvalidType("`async for` is for a stream of what telha_queue.connect_async has returned")
        came = iter(self)
        try:
            while (jobs := await run(next, came, None)) is not None:
                yield jobs
        finally:
            await run(came.close)

    def close(self) -> None:
        """End the iteration, from any thread."""
        self._is_closed = True
        if self._reports is not None:
            self._reports.end()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


class _Reports:
    """What the server is told of one call. What has not been reported is released there, and must not be handed out."""

    def __init__(self, stream: Any) -> None:
        self._stream = stream
        self._lock = RLock()  # `close` may be called by a signal handler
        self._arrived = 0
        self._is_adding = False
        self._has_ended = False

    def add(self, n: int) -> bool:
        """Report that so many jobs have arrived, and ask for as many more. False if the end was told before."""
        with self._lock:
            self._is_adding = True
            try:
                if self._has_ended:
                    return False
                self._arrived += n
                return bool(self._stream.tell(messages.LeaseStreamRequest(credit=n, arrived=self._arrived)))
            finally:
                self._is_adding = False
                if self._has_ended:
                    self._stream.end()

    def end(self) -> None:
        """Say no more."""
        with self._lock:
            self._has_ended = True
            if not self._is_adding:  # else a signal handler calls it, and what is being told goes first
                self._stream.end()
