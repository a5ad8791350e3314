"""The queue behind `connect_async` for a PostgreSQL URL. Its methods run under `greenlets.run`."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Any, TypeVar

import psycopg

from telha_queue._internal.clock import Clock
from telha_queue._internal.extras import install_command
from telha_queue.config import QueueConfig
from telha_queue.engines.postgres.failures import translate
from telha_queue.errors import ConfigError
from telha_queue.postgres import application
from telha_queue.postgres.queue import PostgresQueue
from telha_queue.queue import Queue

try:
    from telha_queue.client.async_queue import Connecting
    from telha_queue.client.greenlets import wait
    from telha_queue.postgres.async_engine import AsyncEngine
except ImportError as error:
    raise ConfigError(f"PostgreSQL dependencies are missing ({error}): {install_command('postgres')}") from error

T = TypeVar("T")

_CANCEL_AFTER_SECS = 0.25


class _LoopQueue(PostgresQueue):
    _engine: AsyncEngine

    extend_many = Queue.extend_many  # the engine selects the reserved connection, in the thread that uses it

    def _run_on(self, connection: object, notifies: bool, work: Callable[[], T]) -> T:
        try:
            return wait(self._run_async(connection, notifies, partial(self._engine.resolving, work)))
        except psycopg.Error as error:
            raise translate(error, self.database.name) from None

    async def _run_async(self, source: Any, notifies: bool, work: Callable[[], T]) -> T:
        if application.is_async_session(source):
            source = await source.connection()
        connection = application.driver_connection(getattr(source, "sync_connection", source), psycopg.AsyncConnection)
        if application.needs_begin(connection):
            await connection.execute(application.START_TRANSACTION, prepare=False)
        async with connection.lock:
            self.database.require_open()
            call = asyncio.get_running_loop().run_in_executor(
                self._engine.urgent_executor, application.run_locked, self.database, connection, notifies, work
            )
            try:
                await asyncio.wait([call])
            except asyncio.CancelledError:
                await _stop(call, connection)
                raise
            return call.result()


async def _stop(call: asyncio.Future[Any], connection: psycopg.AsyncConnection[Any]) -> None:
    """Wait until the thread has left the application's connection, cancelling its statement if that is blocked."""
    loop = asyncio.get_running_loop()
    while not call.done():
        # In a task of its own, because some frameworks cancel the caller again at every await.
        step = loop.create_task(_cancel_if_slow(call, connection))
        while not step.done():
            with suppress(asyncio.CancelledError):
                await asyncio.wait([step])
    call.exception()  # marks it as retrieved


async def _cancel_if_slow(call: asyncio.Future[Any], connection: psycopg.AsyncConnection[Any]) -> None:
    await asyncio.wait([call], timeout=_CANCEL_AFTER_SECS)
    if not call.done():
        with suppress(psycopg.Error):
            await connection.cancel_safe()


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
