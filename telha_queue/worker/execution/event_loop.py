"""The asyncio event loop for `async def` handlers, run in a dedicated thread.

The worker never waits for the loop, so a handler that blocks it delays only other async handlers.
"""

from __future__ import annotations

import asyncio
import logging
import threading
import time
from collections.abc import Callable, Coroutine, Iterator, Sequence
from concurrent import futures
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import AbstractAsyncContextManager, AbstractContextManager, contextmanager, suppress
from contextvars import Context, ContextVar, copy_context
from functools import partial
from traceback import FrameSummary
from typing import Any, Generic, TypeVar, cast
from weakref import WeakKeyDictionary

from telha_queue._internal.platform import after_fork
from telha_queue.tasks.forks import ForkBoundary, exit_child
from telha_queue.worker.execution.stacks import task_stack
from telha_queue.worker.execution.thread_pool import ThreadPool
from telha_queue.worker.processes.cpus import usable_cpus

log = logging.getLogger("telha_queue.worker")

T = TypeVar("T")
R = TypeVar("R")

CANCEL_TIMEOUT_SECS = 5.0
"""A handler that is still running this long after cancellation is considered hung."""

_adopt_call: ContextVar[Callable[[Future[Any]], bool] | None] = ContextVar("telha_adopt_call", default=None)
"""Receives a call that is cancelled while it runs, and returns whether the handler's task will wait for it."""
around_thread_calls: ContextVar[Callable[[], AbstractContextManager[object]] | None] = ContextVar(
    "telha_around_thread_calls", default=None
)
"""Creates a context manager around each `asyncio.to_thread` call, in its thread, which middleware cannot reach."""


async def outlast_threads(handler: Coroutine[Any, Any, T], should_wait: Callable[[], bool]) -> T:
    """Await a handler and then, while `should_wait`, its cancelled `asyncio.to_thread` calls that are still running."""
    calls: list[Future[Any]] = []

    def adopt(call: Future[Any]) -> bool:
        if is_adopted := is_running and should_wait():
            calls.append(call)
        return is_adopted

    is_running = True
    _adopt_call.set(adopt)
    try:
        result = await handler
        while calls and should_wait():
            await asyncio.gather(asyncio.wrap_future(calls[0]), return_exceptions=True)
            del calls[0]
        return result
    finally:
        is_running = False
        for call in calls:
            call.cancel()  # abandons it


class LoopExecutor(ThreadPoolExecutor):  # asyncio accepts no other base class
    """The loop's default executor, which serves `asyncio.to_thread` and DNS lookups. Thread-safe.

    It uses daemon threads, and replaces the thread of a call that is cancelled while it runs. The standard executor may
    have fewer threads than the worker has jobs, never replaces a hung thread, and waits for it at interpreter exit.
    """

    def __init__(self, concurrency: int) -> None:
        self.max_threads = concurrency + min(32, usable_cpus() + 4)
        """One per job, plus the size of the standard executor for handlers that make several calls at once."""
        super().__init__(self.max_threads)
        self._pool: ThreadPool[_Call] = ThreadPool("telha-loop-call", self.max_threads, _Call.run)
        self._cancelled_at: dict[Future[Any], float] = {}

    def submit(self, fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        function = partial(fn, *args, **kwargs)
        if (create_manager := around_thread_calls.get()) is not None:
            function = partial(_call_inside, create_manager, function)
        call = _Call(function, partial(self._abandon, _adopt_call.get()))
        self._pool.submit(call)
        return call

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """Ask the threads to exit. Never waits, because a call may be hung."""
        self._pool.stop()

    def count_hung(self, after_secs: float) -> int:
        """Return the number of calls that are still running `after_secs` after they were cancelled."""
        cutoff = time.monotonic() - after_secs
        return sum(cancelled_at <= cutoff for cancelled_at in self._cancelled_at.copy().values())

    def _abandon(self, adopt: Callable[[Future[Any]], bool] | None, call: _Call) -> None:
        if call in self._cancelled_at or (adopt is not None and adopt(call)):
            return
        self._cancelled_at[call] = time.monotonic()
        call.add_done_callback(lambda done: self._cancelled_at.pop(done, None))
        if self._pool.may_abandon():
            self._pool.abandon(call.thread_id)


class _Call(Future[Any]):
    """A future that reports an attempt to cancel it while it runs."""

    def __init__(self, function: Callable[[], object], on_late_cancel: Callable[[_Call], None]) -> None:
        super().__init__()
        self._function = function
        self._on_late_cancel = on_late_cancel
        self.thread_id = 0

    def run(self) -> None:
        self.thread_id = threading.get_ident()
        if self.set_running_or_notify_cancel():
            try:
                with ForkBoundary():
                    result = self._function()
            except BaseException as error:  # noqa: BLE001  # raised again in the awaiting coroutine
                self.set_exception(_deliverable(error))
            else:
                self.set_result(result)
                del result
        del self  # the traceback of an exception that was raised or returned keeps this frame

    def cancel(self) -> bool:
        is_cancelled = super().cancel()
        if self.running():
            self._on_late_cancel(self)
        return is_cancelled


def _call_inside(create_manager: Callable[[], AbstractContextManager[object]], function: Callable[[], T]) -> T:
    with create_manager(), ForkBoundary():  # a child must not exit the manager, which may close the parent's connection
        return function()


def _deliverable(error: BaseException) -> BaseException:
    """Wrap StopIteration, which before Python 3.12 would leave the awaiting coroutine suspended forever."""
    if type(error) is not StopIteration:
        return error
    wrapper = RuntimeError("the function raised StopIteration")
    wrapper.__cause__ = error
    return wrapper


_loops: WeakKeyDictionary[asyncio.AbstractEventLoop, LoopExecutor] = WeakKeyDictionary()


def default_executor(loop: asyncio.AbstractEventLoop) -> LoopExecutor | None:
    """Return the executor with which a `LoopThread` has opened a loop, or None for any other loop."""
    return _loops.get(loop)


def _guard_inherited_loops() -> None:
    for loop in _loops:
        if loop.is_running():
            loop.set_exception_handler(_exit_with_task)


def _exit_with_task(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """End a child that an asyncio task has forked. Since Python 3.14, its loop reports an error and runs no task."""
    step = getattr(context.get("handle"), "_callback", None)
    if isinstance(task := getattr(step, "__self__", None), asyncio.Task):
        exit_child(task.exception() if task.done() and not task.cancelled() else context["exception"])
    loop.default_exception_handler(context)


after_fork(_guard_inherited_loops)


class LoopThread:
    """An event loop in a daemon thread, which starts on first use. Thread-safe."""

    def __init__(self, concurrency: int = 1) -> None:
        self._executor = LoopExecutor(concurrency)
        self._boundary = ForkBoundary()
        self._lock = threading.Lock()
        self._loop: asyncio.AbstractEventLoop | None = None
        self._thread_id = 0
        self._is_stopped = False
        self._has_ended = False
        self._entered: set[asyncio.Task[Any]] = set()
        """The tasks that hold a context manager for `enter`."""

    @property
    def is_started(self) -> bool:
        return self._loop is not None

    @property
    def has_open_managers(self) -> bool:
        """Whether any block of `enter` is in progress."""
        return bool(self._entered)

    def schedule(self, coroutine: Coroutine[Any, Any, T]) -> Future[T]:
        """Run a coroutine in a copy of the calling thread's context."""
        return asyncio.run_coroutine_threadsafe(coroutine, self._ensure_started())

    @contextmanager
    def enter(
        self,
        create: Callable[[], AbstractAsyncContextManager[T]],
        exit_timeout_secs: float | None = None,
        on_early_exit: Callable[[BaseException], None] | None = None,
    ) -> Iterator[T]:
        """Use an async context manager from another thread, with its exceptions and its context variables.

        A single asyncio task creates, enters and exits it, as task groups and cancel scopes require. Those can end
        the block before the caller does, which is reported to `on_early_exit`, on the loop.
        """
        entered: Future[tuple[T, Context]] = Future()
        left: Future[BaseException | None] = Future()
        left.set_running_or_notify_cancel()  # cancelling the task must not cancel this future

        async def hold(left: Future[BaseException | None]) -> BaseException | None:
            task = asyncio.current_task()
            assert task is not None
            self._entered.add(task)
            task.add_done_callback(self._entered.discard)
            try:
                async with create() as value:
                    entered.set_result((value, copy_context()))
                    if await asyncio.wrap_future(left) is not None:
                        raise cast("BaseException", left.result())  # in no variable, which would form a cycle
            except BaseException as error:  # noqa: BLE001  # SystemExit would end the loop
                if on_early_exit is not None and entered.done() and not left.done():
                    on_early_exit(error)
                return error
            finally:
                del left  # it holds the exception, whose traceback keeps this frame
            return None

        exited = self.schedule(hold(left))
        either: list[Future[Any]] = [entered, exited]
        futures.wait(either, return_when=futures.FIRST_COMPLETED)
        if entered.done():
            value, context = entered.result()
            for variable, item in context.items():
                variable.set(item)
            try:
                yield value
            except BaseException as error:  # noqa: BLE001  # raised below, unless the manager suppresses it
                left.set_result(error)
            else:
                left.set_result(None)
        if not futures.wait([exited], exit_timeout_secs).done:
            raise TimeoutError(f"it did not exit within {exit_timeout_secs:g} s")
        try:
            if (remaining := exited.result()) is not None:
                raise remaining
        finally:
            remaining = None
            del left, exited, either  # they hold the exception, whose traceback keeps this frame

    def stop(self) -> None:
        """Cancel all handlers and stop the loop. Does not wait, because a handler may be blocking the loop."""
        with self._lock:
            loop, self._is_stopped = self._loop, True
        if loop is not None:
            loop.call_soon_threadsafe(self._shutdown, loop)

    def _live_tasks(self) -> list[asyncio.Task[Any]]:
        return [task for task in self._entered if not task.done()]

    def _shutdown(self, loop: asyncio.AbstractEventLoop) -> None:
        tasks = self._live_tasks()
        for task in tasks:
            task.cancel()
        loop.call_later(CANCEL_TIMEOUT_SECS if tasks else 0, self._end, loop)

    def _end(self, loop: asyncio.AbstractEventLoop) -> None:
        self._has_ended = True
        loop.stop()

    def _ensure_started(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            if self._loop is None:
                if self._is_stopped:
                    raise RuntimeError("the worker has stopped")
                self._loop = self._open_loop()
                threading.Thread(target=self._run, args=(self._loop,), name="telha-loop", daemon=True).start()
            return self._loop

    def _open_loop(self) -> asyncio.AbstractEventLoop:
        loop = asyncio.new_event_loop()
        loop.set_default_executor(self._executor)  # closing the loop shuts it down
        _loops[loop] = self._executor
        return loop

    def _run(self, loop: asyncio.AbstractEventLoop) -> None:
        self._thread_id = threading.get_ident()
        asyncio.set_event_loop(loop)
        try:
            while not self._has_ended:  # a handler may stop the loop that all others need
                try:
                    with self._boundary:  # closing the loop in a child would unregister the parent's descriptors
                        loop.run_forever()
                except (SystemExit, KeyboardInterrupt) as error:  # asyncio also raises it in what awaits the task
                    log.warning("an asyncio task or callback raised %s; the event loop continues", repr(error))
        finally:
            loop.close()


class EventLoop(LoopThread, Generic[T, R]):
    """Runs `handler` on submitted items in a loop that starts on first use. Thread-safe, also in the loop's thread.

    `on_done` receives the handler's result, or None if it was cancelled. `on_hang` is called if the handler is still
    running CANCEL_TIMEOUT_SECS after cancellation. `after_done` follows one or more calls of `on_done`, before any
    other handler continues, and its argument is True if no handler remains. All three run on the loop.
    """

    def __init__(
        self,
        concurrency: int,
        handler: Callable[[T], Coroutine[Any, Any, R]],
        on_done: Callable[[T, R | None], None],
        on_hang: Callable[[T], None],
        after_done: Callable[[bool], None],
    ) -> None:
        super().__init__(concurrency)
        self._handler = handler
        self._on_done = on_done
        self._on_hang = on_hang
        self._after_done = after_done
        self._tasks: dict[T, asyncio.Task[R]] = {}
        """Strong references; asyncio keeps only weak ones."""

    @property
    def hung_threads(self) -> int:
        """Number of `asyncio.to_thread` calls that are still running CANCEL_TIMEOUT_SECS after cancellation."""
        return self._executor.count_hung(CANCEL_TIMEOUT_SECS)

    @property
    def has_cancelled_calls(self) -> bool:
        """True if any cancelled `asyncio.to_thread` call is still running, hung or not."""
        return self._executor.count_hung(0) > 0

    @property
    def is_stuck(self) -> bool:
        """True if so many cancelled calls are hung that no more threads are replaced."""
        return self.hung_threads >= self._executor.max_threads

    def submit(self, items: Sequence[T]) -> None:
        """Schedule one asyncio task per item, waking the loop only once."""
        loop = self._ensure_started()
        if threading.get_ident() == self._thread_id:  # under gevent, the running loop would be the same in all threads
            self._spawn(loop, items)
        else:
            loop.call_soon_threadsafe(self._spawn, loop, items)

    def cancel(self, item: T, reports_hang: bool = True) -> None:
        """Cancel the handler of an item, unless it has finished or was not submitted.

        With `reports_hang`, a handler that outlasts CANCEL_TIMEOUT_SECS is reported as hung.
        """
        if self._loop is not None:
            self._loop.call_soon_threadsafe(self._cancel, item, reports_hang)

    def stack(self, item: T) -> list[FrameSummary]:
        """Return where the handler of an item is, without waiting for the loop."""
        return task_stack(self._tasks.get(item), self._thread_id)

    def wait_for_handlers(self) -> None:
        """Block until the handlers, which must have been cancelled, have unwound, but at most CANCEL_TIMEOUT_SECS."""

        async def wait() -> None:
            if self._tasks:
                await asyncio.wait(self._tasks.values(), timeout=CANCEL_TIMEOUT_SECS)

        if self._tasks:
            with suppress(TimeoutError):  # a handler is blocking the loop
                self.schedule(wait()).result(CANCEL_TIMEOUT_SECS)

    def _live_tasks(self) -> list[asyncio.Task[Any]]:
        return [*self._tasks.values(), *super()._live_tasks()]

    def _spawn(self, loop: asyncio.AbstractEventLoop, items: Sequence[T]) -> None:
        for item in items:
            self._tasks[item] = loop.create_task(self._handler(item), context=Context())
        loop.call_soon(self._watch, items)  # runs after the first step of each task

    def _watch(self, items: Sequence[T]) -> None:
        """Report the tasks that finished without suspending, which need no callback of their own."""
        self._boundary.check()  # a task that a handler has created may have forked
        count = len(self._tasks)
        for item in items:
            if (task := self._tasks[item]).done():
                self._finish(item, task)
            else:
                task.add_done_callback(partial(self._finish_later, item))
        if len(self._tasks) < count:
            self._after_done(not self._tasks)

    def _finish_later(self, item: T, task: asyncio.Task[R]) -> None:
        self._boundary.check()
        self._finish(item, task)
        self._after_done(not self._tasks)

    def _finish(self, item: T, task: asyncio.Task[R]) -> None:
        """Report the result, even if the task was cancelled before it started."""
        del self._tasks[item]
        has_result = not task.cancelled() and task.exception() is None
        self._on_done(item, task.result() if has_result else None)

    def _cancel(self, item: T, reports_hang: bool) -> None:
        task = self._tasks.get(item)
        if task is not None and task.cancel() and reports_hang:
            timer = task.get_loop().call_later(CANCEL_TIMEOUT_SECS, self._check_hung, item, task)
            task.add_done_callback(lambda _: timer.cancel())  # frees the item

    def _check_hung(self, item: T, task: asyncio.Task[R]) -> None:
        if not task.done():
            self._on_hang(item)
