"""The asyncio client: the methods of `Queue` as coroutines.

Each coroutine runs the blocking method in a greenlet (see greenlets.py), so both clients share all validation and
logic, and a waiting task does not occupy a thread.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Generator
from functools import wraps
from typing import Any, Concatenate, Generic, NoReturn, ParamSpec, Self, TypeVar

from telha_queue._internal.process import unwatch
from telha_queue.client.greenlets import Condition, in_greenlet, run, wait
from telha_queue.config import QueueConfig
from telha_queue.data import Data
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.facade.caller_transaction import BoundOnCall, CallerTransaction
from telha_queue.facade.operations import OPERATIONS, AsyncOperations
from telha_queue.job import JobRecord
from telha_queue.keeper import LeaseKeeper, ThreadKeeper
from telha_queue.queue import Queue
from telha_queue.transaction import Transaction

P = ParamSpec("P")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
R = TypeVar("R")


class AsyncWrapper(Generic[T_co]):
    """Wraps a blocking object for the tasks of one event loop."""

    def __init__(self, blocking: T_co, loop: asyncio.AbstractEventLoop) -> None:
        self._blocking = blocking
        self._loop = loop

    async def run(self, function: Callable[Concatenate[T_co, P], R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call `function` with the blocking object as its first argument. Its queue calls suspend only this task."""
        if asyncio.get_running_loop() is not self._loop:
            raise InvalidArgument("this queue belongs to another event loop; call connect_async in each loop")
        return await run(function, self._blocking, *args, **kwargs)


def _to_async(
    method: Callable[Concatenate[T, P], R],
) -> Callable[Concatenate[AsyncWrapper[T], P], Coroutine[Any, Any, R]]:
    """Turn a blocking method into a coroutine method with the same signature."""

    @wraps(method)
    async def call(self: AsyncWrapper[T], /, *args: P.args, **kwargs: P.kwargs) -> R:
        return await self.run(method, *args, **kwargs)

    return call


def _overridable(method: Callable[..., R]) -> Callable[..., R]:
    """Look a `Queue` method up on each call, because the wrapped queue may be of a subclass that overrides it."""

    @wraps(method)
    def call(queue: Queue, /, *args: Any, **kwargs: Any) -> Any:
        return getattr(queue, method.__name__)(*args, **kwargs)

    return call


def _preloading(method: Callable[P, R]) -> Callable[P, R]:
    """Make a method load the payload and result of the job it returns. Attribute access cannot await them later."""

    @wraps(method)
    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        job = method(*args, **kwargs)
        if isinstance(job, JobRecord):
            _ = job.payload, job.result
        return job

    return call


def _in_thread(call: Callable[[], R], /) -> R:
    return wait(asyncio.to_thread(call)) if in_greenlet() else call()


class AsyncData(AsyncWrapper[Data]):
    """The asyncio version of `Data`."""

    @property
    def name(self) -> str:
        """The family's name."""
        return self._blocking.name

    get = _to_async(Data.get)
    scan = _to_async(Data.scan)


class AsyncKeeper(AsyncWrapper[LeaseKeeper]):
    """The asyncio version of `LeaseKeeper`. A task renews the leases, so blocking the event loop stops renewal."""

    hold = _to_async(LeaseKeeper.hold)
    end = _to_async(LeaseKeeper.end)
    wait = _to_async(LeaseKeeper.wait)
    close = _to_async(LeaseKeeper.close)


class AsyncTransaction(AsyncWrapper[Transaction]):
    """`async with queue.transaction() as tx:` yields a `Transaction` and commits it on exit."""

    async def __aenter__(self) -> Transaction:
        return self._blocking.__enter__()

    __aexit__ = _to_async(Transaction.__exit__)


class AsyncQueue(AsyncWrapper[Queue], AsyncOperations):
    """A queue on a server or in PostgreSQL, for asyncio. Returned by `telha_queue.connect_async`.

    It has the methods of `Queue` as coroutines, with the same arguments, results and errors. A waiting task uses no
    thread. Cancelling a task ends its call: jobs leased for it are released without counting an attempt, and any other
    write may or may not have been applied.

    `get`, `find` and `wait` return a job with its payload and result, and leased jobs include their payload. Other
    methods leave payloads and results larger than 4 KiB on the server.

    Reading such a value raises StorageError. There is no `start_reaper`, and the operations in a transaction are
    buffered, so they are not awaited.

    Use the queue only in the loop that connected it. Before the main coroutine returns, cancel and await the tasks that
    are leasing. Otherwise `asyncio.run` aborts their calls, and those jobs stay leased until their leases expire.

    `using`, like a task's, takes a psycopg `AsyncConnection`, an asyncpg connection inside `connection.transaction()`,
    or SQLAlchemy's `AsyncSession` or `AsyncConnection` on either driver. Await each call before running another
    statement on that connection. A cancelled call may have added its job to the transaction. To await the job's result,
    pass `notify=True` and commit first; until then it is not found.
    """

    def __init__(self, blocking: Queue, loop: asyncio.AbstractEventLoop) -> None:
        super().__init__(blocking, loop)
        blocking._run_blocking = _in_thread  # type: ignore[method-assign]

    # Server operations are added from OPERATIONS, below the class. These methods exist only on the client.

    enqueue_chained = _to_async(Queue.enqueue_chained)
    lease_next_any = _to_async(Queue.lease_next_any)
    find_leased_any = _to_async(_preloading(Queue.find_leased_any))
    wake = _to_async(Queue.wake)
    close = _to_async(Queue.close)

    @property
    def config(self) -> QueueConfig:
        """The queue's settings."""
        return self._blocking.config

    @property
    def recovered(self) -> None:
        """Always None: only the server process has the recovery report."""

    @property
    def failure(self) -> Awaitable[str | None]:
        """`await queue.failure` returns the reason the server's queue rejects writes, or None."""
        return self.run(lambda queue: queue.failure)

    def transaction(self, *, durability: str | None = None) -> AsyncTransaction:
        """Start a transaction that commits job operations and application data atomically. See `Transaction`."""
        return AsyncTransaction(self._blocking.transaction(durability=durability), self._loop)

    def using(self, connection: object, *, notify: bool = False) -> AsyncQueue:
        """Like `Queue.using`, for psycopg's AsyncConnection and SQLAlchemy's AsyncSession or AsyncConnection."""

        def view_of(source: object) -> AsyncQueue:
            return AsyncQueue(self._blocking.using(source, notify=notify), self._loop)

        view = view_of(connection)
        for name in "enqueue", "enqueue_many", "enqueue_chained":
            setattr(view, name, BoundOnCall(getattr(AsyncQueue, name), lambda: view_of(CallerTransaction(connection))))
        return view

    def data(self, family: str) -> AsyncData:
        """Return a reader for a family of application data. Use `transaction` to write it."""
        return AsyncData(self._blocking.data(family), self._loop)

    def keeper(self) -> AsyncKeeper:
        """Create a keeper that renews leases in the background and closes with the queue. See `LeaseKeeper`."""
        queue = self._blocking
        keeper = queue.keeper()
        keeper._backend = TaskKeeper(queue.extend_many, queue._now_us, queue._lease_ttl_us)
        return AsyncKeeper(keeper, self._loop)

    async def __aenter__(self) -> Self:
        return self

    __aexit__ = _to_async(Queue.__exit__)


for _name, _operation in OPERATIONS.items():
    _method = _overridable(_operation.method)
    setattr(AsyncQueue, _name, _to_async(_preloading(_method) if _operation.preload else _method))

_NOT_CONNECTED = "the queue is not connected yet: await connect_async(...), or use it in async with"


class Connecting:
    """A pending connection. Use it in `async with`, or await it and close the queue yourself."""

    def __init__(self, open_queue: Callable[[], Queue]) -> None:
        self._open_queue = open_queue

    def __await__(self) -> Generator[Any, None, AsyncQueue]:
        return self._connect().__await__()

    async def _connect(self) -> AsyncQueue:
        queue = await run(self._open_queue)
        unwatch(queue)  # the exit and fork hooks would run without an event loop
        return AsyncQueue(queue, asyncio.get_running_loop())

    def __getattr__(self, name: str) -> NoReturn:
        raise AttributeError(_NOT_CONNECTED)

    def __enter__(self) -> NoReturn:
        raise InvalidType(_NOT_CONNECTED)

    def __exit__(self, *error: object) -> None:
        pass

    async def __aenter__(self) -> AsyncQueue:
        self._queue = await self
        return self._queue

    async def __aexit__(self, *error: Any) -> None:
        await self._queue.__aexit__(*error)


class TaskKeeper(ThreadKeeper):
    """Has a task in place of the thread. Create it on the event loop and call its methods under `greenlets.run`."""

    def __init__(self, extend_many: Callable[..., Any], now_us: Callable[[], int], default_ttl_us: int) -> None:
        super().__init__(extend_many, now_us, now_us, default_ttl_us)
        self._lock: Any = Condition()
        self._work_ready: Any = Condition()
        self._hold_stopped: Any = Condition()
        self._thread: Any = _Task(self._run)


class _Task:
    """Runs a function in its own task, with the `join` of a `threading.Thread`."""

    def __init__(self, function: Callable[[], None]) -> None:
        self._task = asyncio.ensure_future(run(function))

    def join(self, timeout: float | None = None) -> None:
        """Wait for the task to finish, unless called from that task."""
        if asyncio.current_task() is not self._task:
            wait(asyncio.wait([self._task], timeout=timeout))
