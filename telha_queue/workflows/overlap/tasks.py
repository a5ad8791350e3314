"""Notifies a run when one of its asyncio tasks creates or reads another, through the event loop's task factory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Generator
from contextvars import Context, ContextVar
from types import FunctionType
from typing import Any, NamedTuple, Protocol
from weakref import ref

from telha_queue.workflows.overlap.calls import running_call


class TaskObserver(Protocol):
    """What a run does when its tasks create or read others. The tasks of a step's function are not observed."""

    def before_new_task(self, context: Context | None) -> None:
        """Called in the creator. If `context` is None, the new task copies the creator's context."""

    def on_read(self, task: asyncio.Task[Any], reader: asyncio.Task[Any], callback: object = None) -> None:
        """Called whenever `reader` retrieves the outcome of `task`, itself or in a done callback."""


class _Callback(NamedTuple):
    """A done callback and the task that added it. The references are weak, because new tasks inherit the context."""

    owner: ref[asyncio.Task[Any]]
    function: ref[FunctionType] | None


task_observer: ContextVar[TaskObserver | None] = ContextVar("telha_task_observer", default=None)
_callback: ContextVar[_Callback | None] = ContextVar("telha_done_callback", default=None)
"""Identifies the running done callback, which inherits the context in which it was added."""


def install_task_factory() -> None:
    """Make the running loop notify `task_observer` from now on."""
    loop = asyncio.get_running_loop()
    if not isinstance(factory := loop.get_task_factory(), _Factory):
        loop.set_task_factory(_Factory(factory))


def exception_of(future: asyncio.Future[Any]) -> BaseException | None:
    """Retrieve the exception with which a future has ended, if any, without reporting a read."""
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
    """Reports each *read*: the retrieval of its result or exception.

    `gather`, `shield` and a suspended `await` retrieve the outcome in a callback, on behalf of the task that added it.
    """

    def __await__(self) -> Generator[Any, None, Any]:
        self._report_read()
        return super().__await__()

    def result(self) -> Any:
        """See `asyncio.Task`."""
        self._report_read()
        return super().result()

    def exception(self) -> BaseException | None:
        """See `asyncio.Task`."""
        if (error := super().exception()) is not None:  # a task group asks each of its tasks, and ignores their results
            self._report_read()
        return error

    def add_done_callback(self, callback: Callable[[Any], object], /, **options: Any) -> None:
        """See `asyncio.Task`."""
        function = ref(callback) if isinstance(callback, FunctionType) else None
        _callback.set(None if (owner := current_task()) is None else _Callback(ref(owner), function))
        super().add_done_callback(callback, **options)

    def _report_read(self) -> None:
        if not self.done() or (observer := task_observer.get()) is None:
            return
        if (reader := current_task()) is not None:
            observer.on_read(self, reader)
        elif (callback := _callback.get()) is not None and (owner := callback.owner()) is not None:
            observer.on_read(self, owner, callback.function and callback.function())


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
