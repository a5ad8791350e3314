"""The queue of a server in an event loop: each verb of `Queue`, by its name and with its arguments, to be awaited.

Nothing is checked or decided here. A verb is that of `Queue`, called by `run` of loop.py, so that the loop waits for it
and no thread does.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Generator
from functools import wraps
from typing import Any, Concatenate, Generic, NoReturn, ParamSpec, Self, TypeVar

from telha_queue._process import unwatch
from telha_queue.client.loop import run
from telha_queue.client.loop_keeper import LoopKeeper
from telha_queue.config import QueueConfig
from telha_queue.data import Data
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.job import JobRecord
from telha_queue.keeper import LeaseKeeper
from telha_queue.queue import Queue
from telha_queue.transaction import Transaction

P = ParamSpec("P")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
R = TypeVar("R")


class Awaited(Generic[T_co]):
    """Something whose verbs block, for the tasks of one loop."""

    def __init__(self, blocking: T_co, loop: asyncio.AbstractEventLoop) -> None:
        self._blocking = blocking
        self._loop = loop

    async def run(self, function: Callable[Concatenate[T_co, P], R], /, *arguments: P.args, **options: P.kwargs) -> R:
        """Call a function that is written for what blocks, and gets that first: here its verbs block the task only."""
        if asyncio.get_running_loop() is not self._loop:
            raise InvalidArgument("this queue is used in the event loop in which it was connected; connect in each")
        return await run(function, self._blocking, *arguments, **options)


def _awaited(verb: Callable[Concatenate[T, P], R]) -> Callable[Concatenate[Awaited[T], P], Coroutine[Any, Any, R]]:
    """A verb, to be awaited."""

    @wraps(verb)
    async def call(self: Awaited[T], /, *arguments: P.args, **options: P.kwargs) -> R:
        return await self.run(verb, *arguments, **options)

    return call


def _whole(verb: Callable[P, R]) -> Callable[P, R]:
    """A verb that returns a job, with all that the record would read from the store when it is asked for it."""

    @wraps(verb)
    def call(*arguments: P.args, **options: P.kwargs) -> R:
        job = verb(*arguments, **options)
        if isinstance(job, JobRecord):
            _ = job.payload, job.result
        return job

    return call


class AsyncData(Awaited[Data]):
    """`Data`, to be awaited."""

    @property
    def name(self) -> str:
        """The family's name."""
        return self._blocking.name

    get = _awaited(Data.get)
    scan = _awaited(Data.scan)


class AsyncKeeper(Awaited[LeaseKeeper]):
    """`LeaseKeeper`, to be awaited. A task renews the leases: a handler that holds up the loop keeps it from that."""

    hold = _awaited(LeaseKeeper.hold)
    end = _awaited(LeaseKeeper.end)
    wait = _awaited(LeaseKeeper.wait)
    close = _awaited(LeaseKeeper.close)


class AsyncTransaction(Awaited[Transaction]):
    """`async with queue.transaction() as tx:` gathers with the verbs of a `Transaction`, and commits at the end."""

    async def __aenter__(self) -> Transaction:
        return self._blocking.__enter__()

    __aexit__ = _awaited(Transaction.__exit__)


class AsyncQueue(Awaited[Queue]):
    """The queue of a server, for the tasks of an event loop. `telha_queue.connect_async` returns it.

    The verbs are those of `Queue`, each to be awaited: same names, arguments, answers and errors. A task that waits
    costs no thread. When it is cancelled its call ends: what was leased for it meanwhile goes back unspent, and whether
    another change was made nobody knows.

    A job that `get`, `find` or `wait` returns has its payload and its result, and one that is leased its payload. Of
    others what is longer than 4 KiB stays at the server.
    """

    enqueue = _awaited(Queue.enqueue)
    enqueue_many = _awaited(Queue.enqueue_many)
    enqueue_chained = _awaited(Queue.enqueue_chained)

    lease_next = _awaited(Queue.lease_next)
    lease_next_any = _awaited(Queue.lease_next_any)
    lease_many = _awaited(Queue.lease_many)
    complete_and_lease = _awaited(Queue.complete_and_lease)

    extend = _awaited(Queue.extend)
    extend_any = _awaited(Queue.extend_any)
    extend_many = _awaited(Queue.extend_many)
    checkpoint = _awaited(Queue.checkpoint)
    progress = _awaited(Queue.progress)
    stats = _awaited(Queue.stats)
    complete = _awaited(Queue.complete)
    complete_many = _awaited(Queue.complete_many)
    fail = _awaited(Queue.fail)
    fail_many = _awaited(Queue.fail_many)
    release = _awaited(Queue.release)

    retry = _awaited(Queue.retry)
    cancel = _awaited(Queue.cancel)
    reschedule = _awaited(Queue.reschedule)
    operate_many = _awaited(Queue.operate_many)
    bulk = _awaited(Queue.bulk)
    archive = _awaited(Queue.archive)
    purge = _awaited(Queue.purge)
    pause = _awaited(Queue.pause)
    resume = _awaited(Queue.resume)
    paused = _awaited(Queue.paused)

    get = _awaited(_whole(Queue.get))
    find = _awaited(_whole(Queue.find))
    find_leased_any = _awaited(_whole(Queue.find_leased_any))
    wait = _awaited(_whole(Queue.wait))
    list = _awaited(Queue.list)
    dependents = _awaited(Queue.dependents)
    counts = _awaited(Queue.counts)
    counts_by_kind = _awaited(Queue.counts_by_kind)
    archived_estimate = _awaited(Queue.archived_estimate)
    oldest_ready = _awaited(Queue.oldest_ready)
    keep_changes = _awaited(Queue.keep_changes)
    changes = _awaited(Queue.changes)
    scopes = _awaited(Queue.scopes)
    known_scope = _awaited(Queue.known_scope)

    ready_ticket = _awaited(Queue.ready_ticket)
    wait_ready = _awaited(Queue.wait_ready)
    next_due = _awaited(Queue.next_due)
    wake = _awaited(Queue.wake)
    now_us = _awaited(Queue.now_us)
    last_seen_us = _awaited(Queue.last_seen_us)

    reap_expired = _awaited(Queue.reap_expired)
    flush = _awaited(Queue.flush)
    reopen = _awaited(Queue.reopen)
    fsck = _awaited(Queue.fsck)
    snapshot = _awaited(Queue.snapshot)
    close = _awaited(Queue.close)

    # What is not awaited itself.

    @property
    def config(self) -> QueueConfig:
        """The server's settings."""
        return self._blocking.config

    @property
    def recovered(self) -> None:
        """None: a server's program knows it."""

    @property
    def failure(self) -> Awaitable[str | None]:
        """`await queue.failure`: why the server's queue takes no writes now, or None."""
        return self.run(lambda queue: queue.failure)

    def transaction(self, *, durability: str | None = None) -> AsyncTransaction:
        """Gather verbs on jobs, and rows of the program's own, and commit them as one write: see `Transaction`."""
        return AsyncTransaction(self._blocking.transaction(durability=durability), self._loop)

    def data(self, family: str) -> AsyncData:
        """A family of the program's own rows, to be read; `transaction` writes them."""
        return AsyncData(self._blocking.data(family), self._loop)

    def keeper(self) -> AsyncKeeper:
        """Make what renews leases by itself while their holders work: see `LeaseKeeper`. Closed with the queue."""
        queue = self._blocking
        keeper = queue.keeper()
        keeper._renewals = LoopKeeper(queue.extend_many, queue._now_us, queue._lease_ttl_us)
        return AsyncKeeper(keeper, self._loop)

    async def __aenter__(self) -> Self:
        return self

    __aexit__ = _awaited(Queue.__exit__)


_CONNECT = "this is no queue yet: await connect_async(...), or enter it by async with"


class Connecting:
    """A queue to come: enter it by `async with`, or await it, and close it in the end."""

    def __init__(self, open_queue: Callable[[], Queue]) -> None:
        self._open_queue = open_queue

    def __await__(self) -> Generator[Any, None, AsyncQueue]:
        return self._connected().__await__()

    async def _connected(self) -> AsyncQueue:
        queue = await run(self._open_queue)
        unwatch(queue)  # when the process ends its loop is over, and a forked child has none
        return AsyncQueue(queue, asyncio.get_running_loop())

    def __getattr__(self, name: str) -> NoReturn:
        raise AttributeError(_CONNECT)

    def __enter__(self) -> NoReturn:
        raise InvalidType(_CONNECT)

    def __exit__(self, *error: object) -> None:
        pass

    async def __aenter__(self) -> AsyncQueue:
        self._queue = await self
        return self._queue

    async def __aexit__(self, *error: Any) -> None:
        await self._queue.__aexit__(*error)
