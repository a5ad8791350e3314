"""Notifies a run when one of its asyncio tasks creates or reads another, through the event loop's task factory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Generator
from contextvars import Context, ContextVar
from typing import Any, Protocol

from telha_queue.workflows.overlap.calls import running_call


class TaskObserver(Protocol):
    """What a run does when its tasks create or read others. The tasks of a step's function are not observed."""

    def before_new_task(self, context: Context | None) -> None:
        """Called in the creator. If `context` is None, the new task copies the creator's context."""

    def on_new_reader(self, task: asyncio.Task[Any], reader: asyncio.Task[Any]) -> None:
        """Called when `reader` is added to `readers_of(task)`."""


task_observer: ContextVar[TaskObserver | None] = ContextVar("telha_task_observer", default=None)


def install_task_factory() -> None:
    """Make the running loop notify `task_observer` from now on."""
    loop = asyncio.get_running_loop()
    if not isinstance(factory := loop.get_task_factory(), _Factory):
        loop.set_task_factory(_Factory(factory))


def readers_of(future: asyncio.Future[Any]) -> Collection[asyncio.Task[Any]]:
    """Return the tasks that have awaited a task or asked for its outcome; none if another factory has made it."""
    return future.readers if isinstance(future, ObservedTask) else ()


def exception_of(future: asyncio.Future[Any]) -> BaseException | None:
    """Retrieve the exception with which a future has ended, if any, without becoming one of its readers."""
    if not future.done() or future.cancelled():
        return None
    return asyncio.Task.exception(future) if isinstance(future, ObservedTask) else future.exception()


def current_task() -> asyncio.Task[Any] | None:
    """Like `asyncio.current_task`, but returns None in a thread without a loop."""
    try:
        return asyncio.current_task()
    except RuntimeError:
        return None


class ObservedTask(asyncio.Task[Any]):
    """Records its readers. A plain task does not record reads after its end."""

    def __init__(self, coroutine: Any, **options: Any) -> None:
        self.readers: set[asyncio.Task[Any]] = set()
        self._creator_id = id(current_task())  # a reference would keep a chain of tasks alive
        super().__init__(coroutine, **options)

    def __await__(self) -> Generator[Any, None, Any]:
        self._add_reader(current_task())
        return super().__await__()

    def result(self) -> Any:
        """See `asyncio.Task`."""
        self._add_reader(current_task())
        return super().result()

    def exception(self) -> BaseException | None:
        """See `asyncio.Task`."""
        self._add_reader(current_task())
        return super().exception()

    def add_done_callback(self, callback: Callable[[Any], object], /, **options: Any) -> None:
        """See `asyncio.Task`. This is how `gather` and `wait` read a task."""
        reader = current_task()
        if self.done():  # defer the read, because `gather` may still create siblings
            self.get_loop().call_soon(self._add_reader, reader)
        elif id(reader) != self._creator_id:  # a `TaskGroup` adds one to each task, and does not read its result
            self._add_reader(reader)
        super().add_done_callback(callback, **options)

    def _add_reader(self, reader: asyncio.Task[Any] | None) -> None:
        if reader is not None and reader not in self.readers and (observer := task_observer.get()) is not None:
            self.readers.add(reader)
            observer.on_new_reader(self, reader)


class _Factory:
    """Leaves the creation to the factory that the application has set, if any."""

    def __init__(self, previous: Any) -> None:
        self._previous = previous

    def __call__(self, loop: asyncio.AbstractEventLoop, coroutine: Any, /, **options: Any) -> Any:
        observer = task_observer.get() if running_call.get() is None else None
        if observer is not None:
            observer.before_new_task(options.get("context"))
        if self._previous is not None:
            return self._previous(loop, coroutine, **options)
        return (asyncio.Task if observer is None else ObservedTask)(coroutine, loop=loop, **options)

    def __getattr__(self, name: str) -> Any:
        """Libraries inspect the factory. For example, anyio must recognize one that starts tasks eagerly."""
        return getattr(self._previous, name)
