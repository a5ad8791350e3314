"""The asyncio transport: `Transport` on a grpc.aio channel adapted to the blocking gRPC interface.

Every method that blocks must be called under `greenlets.run`.
"""

from __future__ import annotations

import asyncio
import operator
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any

import grpc.aio
from greenlet import getcurrent

from telha_queue.client.greenlets import Condition, Lock, SimpleQueue, run, wait
from telha_queue.client.transport import Transport


class AsyncTransport(Transport):
    """A transport bound to the event loop on which it was created."""

    _condition = Condition
    _lock = Lock
    _grpc = grpc.aio
    _queue = SimpleQueue
    _caller_id = staticmethod(getcurrent)
    _run = _start = staticmethod(operator.call)  # under asyncio, Ctrl-C cancels the task instead of interrupting a call

    def _open_channel(self, options: list[tuple[str, int]]) -> Any:
        return _Channel(super()._open_channel(options))

    @staticmethod
    def _run_blocking(function: Callable[[], Any]) -> Any:
        return wait(asyncio.to_thread(function))


class _Channel:
    """Adapts a grpc.aio channel to the interface of `grpc.Channel`."""

    def __init__(self, channel: Any) -> None:
        self._channel = channel

    def unary_unary(self, path: str, encode: Any, decode: Any) -> _Unary:
        return _Unary(self._channel.unary_unary(path, encode, decode))

    def stream_stream(self, path: str, encode: Any, decode: Any) -> Callable[..., _Replies]:
        start = self._channel.stream_stream(path, encode, decode)
        return lambda requests, metadata: _Replies(start(_as_async_iterator(requests), metadata=metadata))

    def close(self) -> None:
        wait(self._channel.close())


class _Unary:
    """Adapts a unary RPC to the interface of `grpc.UnaryUnaryMultiCallable`."""

    def __init__(self, start: Callable[..., Any]) -> None:
        self._start = start

    def __call__(self, data: bytes, **options: Any) -> Any:
        return wait(self._start(data, **options))

    def future(self, data: bytes, **options: Any) -> _Future:
        return _Future(self._start(data, **options))


class _Future:
    """Adapts a call in flight to the interface of `grpc.Future`."""

    def __init__(self, call: Any) -> None:
        self._call = call
        self._is_cancelled = False
        self._done = asyncio.get_running_loop().create_future()
        call.add_done_callback(lambda _: self._set_done())

    def result(self, timeout: float | None = None) -> Any:
        """Wait for the reply and return it."""
        if not wait(asyncio.wait([self._done], timeout=timeout))[0]:
            raise grpc.FutureTimeoutError
        if self._is_cancelled:
            raise grpc.FutureCancelledError
        return wait(self._call)

    def cancel(self) -> None:
        """Cancel the call if it is still running, and interrupt `result`."""
        self._is_cancelled |= self._call.cancel()  # a second cancel() returns False
        self._set_done()

    def _set_done(self) -> None:
        if not self._done.done():
            self._done.set_result(None)


class _Replies:
    """The replies of a stream. If a reading task is cancelled, the pending reply is kept for the next read."""

    def __init__(self, call: Any) -> None:
        self._replies = aiter(call)
        self._next: asyncio.Future[Any] | None = None

    def __iter__(self) -> Iterator[Any]:
        while True:
            if self._next is None:
                self._next = asyncio.ensure_future(anext(self._replies))
                self._next.add_done_callback(
                    _consume_exception
                )  # avoids asyncio's "exception was never retrieved" warning
            wait(asyncio.wait([self._next]))
            reply, self._next = self._next, None
            try:
                yield reply.result()
            except StopAsyncIteration:
                return


def _consume_exception(future: asyncio.Future[Any]) -> None:
    if not future.cancelled():
        future.exception()


async def _as_async_iterator(requests: Iterator[Any]) -> AsyncIterator[Any]:
    while (request := await run(next, requests, None)) is not None:
        yield request
