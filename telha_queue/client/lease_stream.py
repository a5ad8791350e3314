"""The client side of LeaseStream: prefetches leased jobs at the rate they are consumed."""

from __future__ import annotations

from collections.abc import AsyncIterator, Generator
from contextlib import suppress
from threading import RLock
from typing import TYPE_CHECKING, Any

import grpc

from telha_queue._internal._facade import scope_key
from telha_queue.client.async_engine import AsyncEngine
from telha_queue.client.async_queue import AsyncQueue
from telha_queue.client.engine import ServerEngine
from telha_queue.client.greenlets import run
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import JobRecords
from telha_queue.errors import InvalidType, JobError
from telha_queue.facade import arguments as check
from telha_queue.wire import messages
from telha_queue.wire.values import kinds_message

if TYPE_CHECKING:
    from typing import Self

    from telha_queue.job import KindArgument
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope


class LeaseStream:
    """Yields lists of up to `n` leased jobs as they become ready. Use `for` in one thread or `async for` in one task.

    Up to `ahead` jobs are prefetched to hide round trips; their leases are already running. `close`, which any thread
    may call, ends the iteration and releases the jobs not yet yielded, without counting an attempt. The stream reopens
    automatically after a lost connection.

    If the server is down at `close`, those leases expire instead. Delivered leases survive a server restart, but a
    network failure may release the jobs delivered just before it, invalidating their leases. Limits count a prefetched
    job as started, so use `lease_next` under a strict rate.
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
            raise InvalidType("LeaseStream requires a queue returned by telha_queue.connect or connect_async")
        request = messages.LeaseManyRequest(
            scope=None if scope is None else messages.Scope(key=scope_key(scope)),
            n=check.integer("n", n, 1, MAX_BATCH_JOBS),
            kinds=kinds_message(check.kind_filter(kinds)),
            worker_id=check.worker(worker_id),
            lease_ttl_us=None if lease_ttl_secs is None else check.ttl_us(lease_ttl_secs),
        )
        self._engine = engine
        self._acks: _Acknowledger | None = None
        credit = check.integer("ahead", ahead, n, 100 * MAX_BATCH_JOBS)
        self._first = messages.LeaseStreamRequest(lease=request, credit=credit)
        self._is_closed = False

    def __iter__(self) -> Generator[JobRecords, None, None]:
        transport = self._engine.transport
        while not self._is_closed:
            reconnect_count = transport.reconnect_count
            stream = transport.stream("LeaseStream", self._first)
            replies, acks = iter(stream), _Acknowledger(stream)
            self._acks = acks
            if self._is_closed:  # close() ran before self._acks was set
                acks.close_send()
            try:
                for reply in replies:
                    jobs = self._engine.leased_of(reply)
                    transport.require_open()  # after close, buffered replies can no longer be acknowledged
                    if not acks.acknowledge(len(jobs)):
                        break
                    yield jobs
            except grpc.RpcError as rpc_error:
                transport.reconnect(reconnect_count, rpc_error)
            finally:
                acks.close_send()
                with suppress(grpc.RpcError, JobError):  # drain, so that all acknowledgements reach the server
                    for _ in replies:
                        pass

    async def __aiter__(self) -> AsyncIterator[JobRecords]:
        if not isinstance(self._engine, AsyncEngine):
            raise InvalidType("`async for` requires a stream on a queue returned by telha_queue.connect_async")
        batches = iter(self)
        try:
            while (jobs := await run(next, batches, None)) is not None:
                yield jobs
        finally:
            await run(batches.close)

    def close(self) -> None:
        """End the iteration, from any thread."""
        self._is_closed = True
        if self._acks is not None:
            self._acks.close_send()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


class _Acknowledger:
    """Acknowledges the jobs of one stream. The server releases unacknowledged jobs, so they must not be yielded."""

    def __init__(self, stream: Any) -> None:
        self._stream = stream
        self._lock = RLock()  # `close` may be called by a signal handler
        self._acked_count = 0
        self._is_sending = False
        self._is_closed = False

    def acknowledge(self, n: int) -> bool:
        """Acknowledge `n` jobs and grant credit for `n` more. Returns False if the stream is already closed."""
        with self._lock:
            self._is_sending = True
            try:
                if self._is_closed:
                    return False
                self._acked_count += n
                return bool(self._stream.send(messages.LeaseStreamRequest(credit=n, arrived=self._acked_count)))
            finally:
                self._is_sending = False
                if self._is_closed:
                    self._stream.close_send()

    def close_send(self) -> None:
        """Half-close the stream."""
        with self._lock:
            self._is_closed = True
            if not self._is_sending:  # otherwise a signal handler interrupted `acknowledge`, which closes afterwards
                self._stream.close_send()
