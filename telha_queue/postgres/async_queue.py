"""The queue behind `connect_async` for a PostgreSQL URL. Its methods run under `greenlets.run`."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from typing import TypeVar

from telha_queue._internal.clock import Clock
from telha_queue._internal.extras import install_command
from telha_queue.config import QueueConfig
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import ConfigError
from telha_queue.facade.caller_transaction import CallerTransaction
from telha_queue.postgres import application, async_application
from telha_queue.postgres.queue import PostgresQueue
from telha_queue.queue import Queue

try:
    from telha_queue.client.async_queue import Connecting
    from telha_queue.client.greenlets import wait
    from telha_queue.postgres.async_engine import AsyncEngine
except ImportError as error:
    raise ConfigError(f"PostgreSQL dependencies are missing ({error}): {install_command('postgres')}") from error

T = TypeVar("T")


class _LoopQueue(PostgresQueue):
    _engine: AsyncEngine

    extend_many = Queue.extend_many  # the engine selects the reserved connection, in the thread that uses it

    def _run_on(self, connection: object, notifies: bool, work: Callable[[], T]) -> T:
        def in_thread(call: Callable[[], T]) -> asyncio.Future[T]:
            self.database.require_open()
            return asyncio.wrap_future(self._engine.urgent_executor.submit(call))

        def run(session: Session) -> T:
            return application.run_locked(self.database, session, notifies, partial(self._engine.resolving, work))

        caller = connection if isinstance(connection, CallerTransaction) else CallerTransaction(connection)
        return wait(async_application.Loan(caller, in_thread, lambda: self.database, run).of_async_connection())


def connect_async(
    url: str, patience_secs: float, config: QueueConfig | None, clock: Clock | None, create: bool
) -> Connecting:
    """Open the queue at a URL from asyncio. See `telha_queue.connect_async`."""

    def open_queue() -> Queue:
        executor = ThreadPoolExecutor(1, "telha-postgres")
        opening = executor.submit(_LoopQueue.connect, url, patience_secs, config, clock, create, AsyncEngine)
        try:
            queue = wait(asyncio.wrap_future(opening))
        except asyncio.CancelledError:
            executor.submit(_close_abandoned, opening)
            raise
        finally:
            executor.shutdown(wait=False)
        queue._engine.loop_thread, queue._engine.now_us = threading.get_ident(), queue._now_us
        return queue

    return Connecting(open_queue)


def _close_abandoned(opening: Future[_LoopQueue]) -> None:
    if not opening.cancelled() and opening.exception() is None:
        opening.result().close()
