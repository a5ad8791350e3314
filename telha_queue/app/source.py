"""The queue and default scope that an `App` shares with its tasks and their handles."""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import suppress
from contextvars import copy_context
from functools import partial
from typing import Any, TypeVar
from uuid import UUID

from telha_queue._internal.process import PerProcess
from telha_queue._internal.retry_period import LAST_ATTEMPT_SECS, QueuedCalls
from telha_queue.app.inline_queue import InlineQueue
from telha_queue.app.location import Location
from telha_queue.errors import ConfigError, InvalidArgument, InvalidScope, InvalidType
from telha_queue.facade.queue_cache import QueueCache
from telha_queue.facade.shared_calls import SharedCalls, shared_calls
from telha_queue.queue import Queue
from telha_queue.scope import Scope, is_tenant_text
from telha_queue.tasks.codecs import JSON, MSGPACK
from telha_queue.tasks.codecs.typed import TypedCodec
from telha_queue.tasks.running import running_scope
from telha_queue.tasks.task import Task

T = TypeVar("T")

_CLOSE_SECS = 2


class _Executors:
    """Their threads start on demand, and end when this object is freed."""

    def __init__(self) -> None:
        self.shared = ThreadPoolExecutor(32, "telha-app")
        self.unqueued = ThreadPoolExecutor(10_000, "telha-app-own")
        self.polling = ThreadPoolExecutor(2, "telha-output-read")
        self.queued = QueuedCalls()
        self.calls: set[Future[Any]] = set()
        """Those of `shared` that have not ended. Their callers may have left."""


class QueueSource:
    """Opens a queue on first use in each process. Thread-safe."""

    def __init__(self, locate: Callable[[], Location]) -> None:
        self._locate = locate
        self._locating: PerProcess[threading.RLock] = PerProcess()
        """By process, because a fork may copy a lock that is held."""
        self.known_location: Location | None = None
        self.scope: Scope | None = None
        self.inline: InlineQueue | None = None
        """Replaces the queue during `App.testing`."""
        self.recent: Queue | None = None
        """The directory's queue that was last returned. It may be closed, or inherited, which shared mode allows."""
        self.quick_kinds: set[str] = set()
        """The tasks whose codecs may run on an event loop; see `note_codec`."""
        self._opened: PerProcess[SharedCalls] = PerProcess()
        self._queues = QueueCache()
        self._executors: PerProcess[_Executors] = PerProcess()

    @property
    def location(self) -> Location:
        """Where the queue is. The first use may call the application."""
        if self.known_location is None:
            with self._locating.setdefault(threading.RLock()):
                self.known_location = self.known_location or self._locate()
        return self.known_location

    def queue(self) -> Queue:
        """Return this process's queue."""
        return self.inline or self.access().queue

    def access(self) -> SharedCalls:
        """Open this process's queue, if necessary. Ignores `inline`."""
        location = self.known_location or self.location  # saves a call per job
        queue, access = self._queues.get(None, location.open), self._opened.get()
        if access is None or access.queue is not queue:
            self._opened.pop()
            self._opened.setdefault(access := shared_calls(queue))
        self.recent = queue if location.is_directory else None
        return access

    def access_if_open(self) -> SharedCalls | None:
        """Like `access`, but return None instead of blocking, and during `App.testing`."""
        access = self._opened.get()
        return None if access is None or access.queue._is_closed or self.inline is not None else access

    def in_thread(self, function: Callable[..., T], /, *args: Any, **kwargs: Any) -> asyncio.Future[T]:
        """Like `asyncio.to_thread`, but leave the loop's default executor to the application."""
        return self.in_thread_since(time.monotonic(), partial(function, *args, **kwargs))

    def in_thread_since(self, called_at: float, work: Callable[[], T]) -> asyncio.Future[T]:
        """Like `in_thread`, for a call whose retry period began at a monotonic time."""
        executors = self._own_executors()
        call = executors.shared.submit(executors.queued.run, called_at, partial(copy_context().run, work))
        executors.calls.add(call)
        call.add_done_callback(executors.calls.discard)
        return asyncio.wrap_future(call)

    def in_own_thread(self, function: Callable[..., T], /, *args: Any) -> asyncio.Future[T]:
        """Like `in_thread`, but never queue the call behind others, which may be waiting for it."""
        return asyncio.wrap_future(self._own_executors().unqueued.submit(copy_context().run, partial(function, *args)))

    def poll(self, read: Callable[[], T]) -> asyncio.Future[T]:
        """Like `in_thread`, for a read that is repeated. All callers share two threads, and so two connections."""
        executors = self._own_executors()
        return asyncio.wrap_future(executors.polling.submit(executors.queued.run, time.monotonic(), read))

    async def ends_by(self, deadline: float, read: asyncio.Future[Any]) -> bool:
        """Wait for a call of `in_thread` or `poll`. Abandon it if the queue is silent after a monotonic deadline.

        While other calls get answers, the process is only busy, and the read may yet find its job finished.
        """
        queued, deadline = self._own_executors().queued, max(deadline, time.monotonic())
        try:
            while not read.done():
                wait_secs = max(deadline, queued.answered_at) + LAST_ATTEMPT_SECS - time.monotonic()
                if wait_secs <= 0:
                    return False
                await asyncio.wait([read], timeout=wait_secs)
            return True
        finally:
            read.cancel()

    def _own_executors(self) -> _Executors:
        return self._executors.get() or self._executors.setdefault(_Executors())

    def note_codec(self, task: Task[..., Any]) -> None:
        """Build a task's validators, and add it to `quick_kinds` unless they call the application's code."""
        with suppress(ConfigError):  # its use reports that
            codec = task.codec
            formats = (codec._arguments, codec.result_format) if isinstance(codec, TypedCodec) else None
            if codec in (JSON, MSGPACK) if formats is None else not any(each.calls_functions for each in formats):
                self.quick_kinds.add(task.kind)

    def relocate(self, location: Location, queue: Queue | None = None) -> None:
        """Replace the location. `queue` is one that the caller has opened there."""
        if queue is not None or location != self.known_location:
            self.close()
            self.known_location = location
        if queue is not None:
            self._queues.get(None, lambda: queue)

    def close(self) -> None:
        """Close this process's queue, if it is open."""
        if (executors := self._executors.pop()) is not None:
            wait(executors.calls.copy(), _CLOSE_SECS)  # such a call would open the queue again
        self.recent = None
        self._opened.pop()
        self._queues.close()

    def default_scope(self, kind: str) -> Scope:
        """Return the scope of the running job or batch, or else the app's. Raises InvalidArgument if there is none."""
        scope = running_scope() or self.scope
        if scope is None:
            raise InvalidArgument(f"the app has no default scope, so task {kind!r} needs options(scope=...)")
        return scope

    def as_scope(self, scope: Scope | UUID | str) -> Scope:
        """Convert a name or a tenant's id to a scope. Raises InvalidArgument."""
        if isinstance(scope, Scope):
            return scope
        if isinstance(scope, UUID):
            return Scope.tenant(scope)
        if not isinstance(scope, str):
            raise InvalidType(f"scope must be a name, a UUID or a Scope, not {type(scope).__name__}")
        # Commands and tokens read such text as another scope, so either reading could split a tenant's jobs and keys.
        if scope == "system" or is_tenant_text(scope):
            raise InvalidScope(
                f"scope {scope!r} is ambiguous as text; pass {_parsed_form(scope)} for the scope that commands and "
                f"tokens call so, or Scope.named({scope!r}) to keep the jobs and keys stored under that name"
            )
        return Scope.named(scope)


def _parsed_form(text: str) -> str:
    """Return the Python expression for the scope that `scope_of` reads from a text."""
    if text == "system":
        return "Scope.SYSTEM"
    ids = ", ".join(f"UUID({part!r})" for part in text.split("/"))
    return f"Scope.tenant({ids})" if "/" in text else ids
