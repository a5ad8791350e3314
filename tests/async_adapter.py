"""Adapters that run blocking tests against the async clients, using an event loop in a background thread."""

from __future__ import annotations

import asyncio
import inspect
import threading
from collections.abc import Callable, Coroutine
from contextlib import suppress
from functools import cache, partial, wraps
from pathlib import Path
from typing import Any, TypeVar

from telha_queue.client.async_engine import AsyncEngine
from telha_queue.client.async_queue import AsyncQueue
from telha_queue.client.async_transport import AsyncTransport
from telha_queue.client.greenlets import run
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.queue import Queue
from tests.server_engines import ServedEngine, serve

T = TypeVar("T")


@cache
def background_loop() -> asyncio.AbstractEventLoop:
    """Return the shared event loop, starting its thread on first use."""
    loop = asyncio.new_event_loop()
    threading.Thread(target=_run, args=(loop,), name="loop", daemon=True).start()
    return loop


def _run(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        with suppress(KeyboardInterrupt):  # asyncio propagates a task's KeyboardInterrupt out of the loop.
            loop.run_forever()


def on_loop_thread() -> bool:
    return threading.current_thread().name == "loop"


def is_engine_thread() -> bool:
    """Whether this is the loop's thread, or one in which the PostgreSQL engine works for the loop."""
    return on_loop_thread() or threading.current_thread().name.startswith(("telha-postgres_", "asyncio_"))


def in_loop(coroutine: Coroutine[Any, Any, Any]) -> Any:
    """Run a coroutine in the background loop and return its result. Cancel it if the caller is interrupted."""
    future = asyncio.run_coroutine_threadsafe(coroutine, background_loop())
    try:
        return future.result()
    finally:
        future.cancel()


async def call_and_await(function: Callable[..., Any], /, *arguments: Any, **options: Any) -> Any:
    """Call a function and await its result if that is awaitable."""
    result = function(*arguments, **options)
    return await result if inspect.isawaitable(result) else result


def dispatch_to_loop(engine_type: type[T]) -> type[T]:
    """Class decorator: make an async engine's methods run in the loop when a test calls them from another thread."""

    def dispatching(name: str) -> Any:
        def call(self: Any, *arguments: Any, **options: Any) -> Any:
            method = partial(getattr(super(engine_type, self), name), *arguments, **options)
            return method() if is_engine_thread() else in_loop(run(method))

        return call

    for name in ("scope_of", "load_payload", "load_result", *dict(inspect.getmembers(Engine, inspect.isfunction))):
        if not name.startswith("_"):
            setattr(engine_type, name, dispatching(name))
    return engine_type


@dispatch_to_loop
class LoopedEngine(ServedEngine, AsyncEngine):
    """An async client engine whose methods can be called from any thread."""

    @property
    def failure(self) -> str | None:
        getter: Callable[[LoopedEngine], str | None] = AsyncEngine.failure.fget  # type: ignore[attr-defined]
        return getter(self) if on_loop_thread() else in_loop(run(getter, self))  # type: ignore[no-any-return]


def open_looped(path: Path, config: QueueConfig) -> Engine:
    """Serve an on-disk queue and return an async client engine for it."""
    address, queue, clock = serve(path, config)
    engine: Engine = in_loop(run(lambda: LoopedEngine(AsyncTransport(address), queue, clock)))
    return engine


class BlockingProxy:
    """Exposes an async object through blocking methods."""

    def __init__(self, target: Any) -> None:
        self._target = target

    def __getattr__(self, name: str) -> Any:
        attribute = getattr(self._target, name, None)
        if attribute is None:  # Transaction methods only buffer operations, so they have no async version.
            return getattr(self._target._blocking, name)
        return (lambda *args, **kwargs: in_loop(attribute(*args, **kwargs))) if callable(attribute) else attribute

    def __enter__(self) -> Any:
        return in_loop(self._target.__aenter__())

    def __exit__(self, *error: Any) -> None:
        in_loop(self._target.__aexit__(*error))


class LoopedQueue(Queue):
    """A `Queue` that delegates each method to an `AsyncQueue`."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.async_queue = AsyncQueue(self, background_loop())


PREFETCHING_METHODS = ("find", "find_leased_any", "get", "wait")
"""AsyncQueue loads payloads and results eagerly in these methods. Bypass that: some tests check lazy loading."""


def _delegate_to_async(name: str) -> Any:
    method = getattr(Queue, name)

    @wraps(method)
    def call(self: LoopedQueue, /, *arguments: Any, **options: Any) -> Any:
        if on_loop_thread():  # Called back by the AsyncQueue.
            return getattr(super(LoopedQueue, self), name)(*arguments, **options)
        if name in PREFETCHING_METHODS:
            return in_loop(self.async_queue.run(method, *arguments, **options))
        result = in_loop(call_and_await(getattr(self.async_queue, name), *arguments, **options))
        return BlockingProxy(result) if name in ("data", "transaction") else result

    return call


for _name in vars(AsyncQueue):
    if not _name.startswith("_") and callable(getattr(Queue, _name, None)) and _name != "keeper":
        setattr(LoopedQueue, _name, _delegate_to_async(_name))
