"""A client in an event loop for tests written for threads: what they call is awaited in a loop of another thread."""

from __future__ import annotations

import asyncio
import inspect
import threading
from collections.abc import Callable, Coroutine
from contextlib import suppress
from functools import cache, wraps
from pathlib import Path
from typing import Any

from telha_queue.client.async_engine import AsyncEngine
from telha_queue.client.async_queue import AsyncQueue
from telha_queue.client.async_transport import AsyncTransport
from telha_queue.client.greenlets import run
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.queue import Queue
from tests.served import ServedEngine, serve


@cache
def loop() -> asyncio.AbstractEventLoop:
    """The loop of this process, in a thread of its own."""
    made = asyncio.new_event_loop()
    threading.Thread(target=_run, args=(made,), name="loop", daemon=True).start()
    return made


def _run(made: asyncio.AbstractEventLoop) -> None:
    while True:
        with suppress(KeyboardInterrupt):  # of a task, which asyncio lets out of the loop
            made.run_forever()


def is_there() -> bool:
    """Whether this is called in the loop, or by what it has called."""
    return threading.current_thread().name == "loop"


def in_loop(coroutine: Coroutine[Any, Any, Any]) -> Any:
    """Await something there. Who is interrupted cancels it."""
    begun = asyncio.run_coroutine_threadsafe(coroutine, loop())
    try:
        return begun.result()
    finally:
        begun.cancel()


async def called(function: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
    """Call what may have to be awaited."""
    answer = function(*arguments, **options)
    return await answer if inspect.isawaitable(answer) else answer


class LoopedEngine(ServedEngine, AsyncEngine):
    """A client in the loop, whose verbs any thread can call."""

    @property
    def failure(self) -> str | None:
        told: Callable[[LoopedEngine], str | None] = AsyncEngine.failure.fget  # type: ignore[attr-defined]
        return told(self) if is_there() else in_loop(run(told, self))  # type: ignore[no-any-return]


def _beside(name: str) -> Any:
    def call(self: LoopedEngine, *arguments: Any) -> Any:
        verb = getattr(super(LoopedEngine, self), name)
        return verb(*arguments) if is_there() else in_loop(run(verb, *arguments))

    return call


for _name in ("scope_of", "load_payload", "load_result", *dict(inspect.getmembers(Engine, inspect.isfunction))):
    if not _name.startswith("_"):
        setattr(LoopedEngine, _name, _beside(_name))


def open_looped(path: Path, config: QueueConfig) -> Engine:
    """A client in the loop of a server that owns a queue on disk."""
    where, queue, clock = serve(path, config)
    engine: Engine = in_loop(run(lambda: LoopedEngine(AsyncTransport(where), queue, clock)))
    return engine


class Threaded:
    """What is awaited, as it is when it blocks."""

    def __init__(self, awaited: Any) -> None:
        self._awaited = awaited

    def __getattr__(self, name: str) -> Any:
        found = getattr(self._awaited, name, None)
        if found is None:  # the verbs of a transaction only gather
            return getattr(self._awaited._blocking, name)
        return (lambda *given, **more: in_loop(found(*given, **more))) if callable(found) else found

    def __enter__(self) -> Any:
        return in_loop(self._awaited.__aenter__())

    def __exit__(self, *error: Any) -> None:
        in_loop(self._awaited.__aexit__(*error))


class LoopedQueue(Queue):
    """A `Queue` that leaves each verb to its async twin."""

    def __init__(self, *made_of: Any) -> None:
        super().__init__(*made_of)
        self.twin = AsyncQueue(self, loop())


READ_AHEAD = ("find", "find_leased_any", "get", "wait")
"""Verbs that return a job with all that a task could not wait for later; threads can, and some tests want to."""


def _by_twin(name: str) -> Any:
    verb = getattr(Queue, name)

    @wraps(verb)
    def call(self: LoopedQueue, *arguments: Any, **options: Any) -> Any:
        if is_there():  # the twin has called it
            return verb(self, *arguments, **options)
        if name in READ_AHEAD:
            return in_loop(self.twin.run(verb, *arguments, **options))
        answer = in_loop(called(getattr(self.twin, name), *arguments, **options))
        return Threaded(answer) if name in ("data", "transaction") else answer

    return call


for _name in vars(AsyncQueue):
    if not _name.startswith("_") and callable(getattr(Queue, _name, None)) and _name != "keeper":
        setattr(LoopedQueue, _name, _by_twin(_name))
