"""The queue and default scope that an `App` shares with its tasks and their handles."""

from __future__ import annotations

import asyncio
import os
import weakref
from collections.abc import Callable
from contextvars import copy_context
from functools import partial
from typing import Any, TypeVar

from telha_queue.app.combining import Combiner
from telha_queue.app.inline_queue import InlineQueue
from telha_queue.app.location import Location
from telha_queue.app.waiting import Waiters
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.facade.queue_cache import QueueCache
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.execution.event_loop import LoopExecutor
from telha_queue.worker.logs import current_job as running_record
from telha_queue.worker.task import AnyTask

T = TypeVar("T")

_CALL_THREADS, _TRANSACTION_THREADS = 32, 10_000


class Access:
    """One process's queue, with the threads that its callers share. They end when this object is freed."""

    def __init__(self, queue: Queue) -> None:
        self.queue = queue
        self.combiner = Combiner(queue)
        self.waiters = Waiters(queue)
        vars(queue)["_combiner"] = weakref.ref(self.combiner)  # for the steps of workflows


class QueueSource:
    """Opens a queue on first use in each process. Thread-safe."""

    def __init__(self, location: Location, scope: Scope | None) -> None:
        self.location = location
        self.scope = scope
        self.inline: InlineQueue | None = None
        """Replaces the queue during `App.testing`."""
        self.recent: Queue | None = None
        """The directory's queue that was last returned. It may be closed, or inherited, which shared mode allows."""
        self.warm_kinds: set[str] = set()
        """The tasks whose codecs are ready for use on an event loop."""
        self._opened: dict[int, Access] = {}
        """By process id."""
        self._queues = QueueCache()
        self._executors: dict[int, dict[int, LoopExecutor]] = {}
        """By process id and size. Their threads start on demand."""

    def queue(self) -> Queue:
        """Return this process's queue."""
        return self.inline or self.access().queue

    def access(self) -> Access:
        """Open this process's queue, if necessary. Ignores `inline`."""
        queue, access = self._queues.get(None, self.location.open), self._opened.get(os.getpid())
        if access is None or access.queue is not queue:
            access = self._opened[os.getpid()] = Access(queue)
        self.recent = queue if self.location.is_directory else None
        return access

    def open_access(self) -> Access | None:
        """Like `access`, but return None instead of blocking, and during `App.testing`."""
        access = self._opened.get(os.getpid())
        return None if access is None or access.queue._is_closed or self.inline is not None else access

    def in_thread(self, function: Callable[..., T], /, *args: Any, **kwargs: Any) -> asyncio.Future[T]:
        """Like `asyncio.to_thread`, but leave the loop's default executor to the application."""
        return self._submit(_CALL_THREADS, partial(function, *args, **kwargs))

    def in_own_thread(self, function: Callable[..., T], /, *args: Any) -> asyncio.Future[T]:
        """Like `in_thread`, but never queue the call behind others, which may be waiting for it."""
        return self._submit(_TRANSACTION_THREADS, partial(function, *args))

    def _submit(self, max_threads: int, call: Callable[[], T]) -> asyncio.Future[T]:
        executors = self._executors.setdefault(os.getpid(), {})
        if (executor := executors.get(max_threads)) is None:
            executor = executors[max_threads] = LoopExecutor(max_threads)
            weakref.finalize(executor, executor._pool.stop).atexit = False
        return asyncio.get_running_loop().run_in_executor(executor, copy_context().run, call)

    async def warm_up(self, task: AnyTask) -> None:
        """Keep the first use of a codec, which imports modules and builds validators, off the event loop."""
        await self.in_thread(task._warm_up)
        self.warm_kinds.add(task.kind)

    def relocate(self, location: Location, queue: Queue | None = None) -> None:
        """Replace the location. `queue` is one that the caller has opened there."""
        if queue is not None or location != self.location:
            self.close()
            self.location = location
        if queue is not None:
            self._queues.get(None, lambda: queue)

    def close(self) -> None:
        """Close this process's queue, if it is open."""
        self.recent = None
        self._opened.pop(os.getpid(), None)
        self._executors.pop(os.getpid(), None)
        self._queues.close()

    def default_scope(self, kind: str) -> Scope:
        """Return the running job's scope, or else the app's. Raises InvalidArgument if there is neither."""
        record = running_record.get()
        scope = self.scope if record is None else record.scope
        if scope is None:
            raise InvalidArgument(f"the app has no default scope, so task {kind!r} needs options(scope=...)")
        return scope


def as_scope(scope: Scope | str) -> Scope:
    """Convert a name to a scope. Raises InvalidArgument."""
    if not isinstance(scope, (Scope, str)):
        raise InvalidType(f"scope must be a name or a Scope, not {type(scope).__name__}")
    return Scope.named(scope) if isinstance(scope, str) else scope
