"""Adapters that run blocking tests against `connect_async` with a PostgreSQL URL."""

from __future__ import annotations

from typing import Any

from telha_queue import QueueConfig, connect_async
from telha_queue._internal.process import unwatch
from telha_queue.engines.interface import Engine
from telha_queue.postgres.async_engine import AsyncEngine
from telha_queue.postgres.async_queue import _LoopQueue
from telha_queue.testing import ManualClock
from tests.async_adapter import LoopedQueue, call_and_await, dispatch_to_loop, in_loop


@dispatch_to_loop
class LoopedPostgresEngine(AsyncEngine):
    """An async PostgreSQL engine whose methods can be called from any thread."""


def open_looped_postgres(url: str, config: QueueConfig) -> Engine:
    """Return the engine that `connect_async` opens. Passing a clock makes the database accept the tests' times."""
    engine = in_loop(call_and_await(connect_async, url, config=config, clock=ManualClock()))._blocking._engine
    engine.__class__ = LoopedPostgresEngine
    return engine


class LoopedPostgresQueue(LoopedQueue, _LoopQueue):
    """A `LoopedQueue` around the queue class of `connect_async`."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self._engine.now_us = self._now_us
        unwatch(self)
