"""Runs blocking-style code on an asyncio event loop without threads.

`run` executes a function in a greenlet. Where the function would block, it calls `wait`, which switches back to the
task, awaits there, and resumes the function with the result. This lets the async client reuse the blocking client.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any, ParamSpec, Self, TypeVar

from greenlet import getcurrent, greenlet

from telha_queue.config import MAX_INLINE_BYTES
from telha_queue.errors import StorageError

P = ParamSpec("P")
T = TypeVar("T")


class _TaskGreenlet(greenlet):
    """A greenlet started by `run`."""


async def run(function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
    """Call a function that may use `wait`. Cancelling the task raises CancelledError inside the function."""
    child = _TaskGreenlet(function)
    child.gr_context = getcurrent().gr_context  # share context variables with the task
    resume = partial(child.switch, *args, **kwargs)
    while True:
        child.parent = getcurrent()  # a task started inside another greenlet later resumes in the loop's greenlet
        result: Any = resume()
        if child.dead:
            return result  # type: ignore[no-any-return]
        try:
            resume = partial(child.switch, await result)
        except BaseException as error:  # noqa: BLE001  # raised inside the function, so that it can clean up
            resume = partial(child.throw, error)


def in_greenlet() -> bool:
    """Return whether the caller is running under `run`, and so may use `wait`."""
    return type(getcurrent()) is _TaskGreenlet


def wait(awaitable: Awaitable[T]) -> T:
    """Await in the enclosing task and return the result. Only valid under `run`."""
    child = getcurrent()
    if type(child) is not _TaskGreenlet or child.parent is None:
        raise RuntimeError("wait() must be called from a function started by run()")
    return child.parent.switch(awaitable)  # type: ignore[no-any-return]


class Condition:
    """A `threading.Condition` for greenlets on one event loop.

    Locking is a no-op because greenlets switch only in `wait`. Code that holds the lock must not wait on anything else.
    """

    def __init__(self) -> None:
        self._waiters: dict[asyncio.Future[None], None] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        pass

    def wait(self, timeout: float | None = None) -> bool:
        """Wait for a notification. Returns False on timeout."""
        waiter = asyncio.get_running_loop().create_future()
        self._waiters[waiter] = None
        try:
            return bool(wait(asyncio.wait([waiter], timeout=timeout))[0])
        finally:
            self._waiters.pop(waiter, None)

    def wait_for(self, condition: Callable[[], bool], timeout: float | None = None) -> bool:
        """Wait until `condition` is true. Returns False on timeout."""
        now = asyncio.get_running_loop().time
        deadline = None if timeout is None else now() + timeout
        while not condition():
            remaining = None if deadline is None else deadline - now()
            if remaining is not None and remaining <= 0:
                return False
            self.wait(remaining)
        return True

    def notify_all(self) -> None:
        """Wake all waiters."""
        for waiter in self._waiters:
            if not waiter.done():
                waiter.set_result(None)
        self._waiters.clear()

    notify = notify_all  # waiters re-check their condition, so extra wakeups are harmless


class Lock:
    """A `threading.Lock` for greenlets on one event loop. The holder may call `wait`."""

    def __init__(self) -> None:
        self._lock = asyncio.Lock()

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        """Acquire the lock. Returns False if it is held and `blocking` is false, or after `timeout` seconds."""
        return (blocking or not self._lock.locked()) and wait(self._acquire(timeout))

    async def _acquire(self, timeout: float | None) -> bool:
        try:
            async with asyncio.timeout(timeout):
                return await self._lock.acquire()
        except TimeoutError:
            return False

    def release(self) -> None:
        """Release the lock."""
        self._lock.release()

    def __enter__(self) -> None:
        self.acquire()

    def __exit__(self, *error: object) -> None:
        self.release()


class SimpleQueue:
    """A `queue.SimpleQueue` for greenlets on one event loop."""

    def __init__(self) -> None:
        self._items: asyncio.Queue[Any] = asyncio.Queue()

    def put(self, item: object) -> None:
        """Append an item."""
        self._items.put_nowait(item)

    def get(self) -> Any:
        """Remove and return the oldest item, waiting for one if necessary."""
        return wait(self._items.get())


def blocking_load_error(attribute: str) -> StorageError:
    """Return the error for reading a record's large "payload" or "result" on the event loop, outside `run`."""
    return StorageError(
        f"the {attribute} is larger than {MAX_INLINE_BYTES} bytes and was not loaded with the job, and "
        "fetching it here would block the event loop: use `await queue.get(scope, job_id)` to load it"
    )
