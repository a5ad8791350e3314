"""`Queue` on the PostgreSQL engine."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from functools import cache, partial
from typing import Any, Self, TypeVar

from telha_queue._internal.clock import Clock
from telha_queue.config import QueueConfig
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import ObservingEngine, PostgresEngine
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import InvalidArgument
from telha_queue.facade import arguments as check
from telha_queue.facade.caller_transaction import CallerTransaction
from telha_queue.job import Outcomes, ReapReport
from telha_queue.postgres import application, async_application
from telha_queue.postgres.application import TransactionalQueue
from telha_queue.queue import Leases, Queue
from telha_queue.reaper import Reaper

T = TypeVar("T")


class PostgresQueue(Queue):
    """A queue in a PostgreSQL schema. Any number of processes can use it, including forked children."""

    _survives_fork = True

    def __init__(self, engine: PostgresEngine, config: QueueConfig | None = None, clock: Clock | None = None) -> None:
        super().__init__(engine, config, clock)
        self.database = engine.database
        self.database.after_fork(self._abandon)
        if clock is None:
            self._now_us = self.database.clock.guarded

    @classmethod
    def connect(
        cls,
        url: str,
        patience_secs: float,
        config: QueueConfig | None,
        clock: Clock | None,
        create: bool,
        engine_type: type[PostgresEngine] = PostgresEngine,
    ) -> Self:
        """Open the queue at a URL. See `telha_queue.connect`."""
        check.queue_components(None, config, clock)
        check.flag("create", create)
        settings = QueueConfig.from_env() if config is None else config
        database = Database(url, patience_secs=patience_secs, checks_clock=clock is None, create=create)
        try:
            return cls(engine_type(database, settings), settings, clock)
        except BaseException:
            database.close()
            raise

    @classmethod
    def observe(cls, url: str, patience_secs: float, create: bool) -> Self:
        """Like `connect`, but report the settings that other processes request, and request none."""
        return cls.connect(url, patience_secs, None, None, create, ObservingEngine)

    @classmethod
    def inspect(cls, url: str, patience_secs: float) -> Self:
        """Like `observe`, but never change the schema. Only for reading; check its `schema_version` first."""
        config = QueueConfig.from_env()
        database = Database(url, patience_secs=patience_secs, checks_schema=False)
        try:
            return cls(ObservingEngine(database, config), config)
        except BaseException:
            database.close()
            raise

    def close(self) -> None:
        self.database.notice_fork()
        super().close()

    def start_reaper(self) -> Reaper:
        self.database.notice_fork()
        return super().start_reaper()

    def _limit_close(self, wait_secs: float) -> None:
        self.database.limit_close(wait_secs)

    def _close(self) -> None:
        with self._reaper_lock:
            reaper, self._reaper = self._reaper, None
        if reaper is not None:
            reaper.stop(self.database.close_step_secs())  # closing the database ends a pass that takes longer
        super()._close()

    def using(self, connection: object, *, notify: bool = False) -> Queue:
        return TransactionalQueue(self, partial(self._run_on, connection, check.flag("notify", notify)))

    def extend_many(self, leases: Leases, *, lease_ttl_secs: float | None = None, atomic: bool = False) -> Outcomes:
        return self.database.urgently(
            partial(super().extend_many, leases, lease_ttl_secs=lease_ttl_secs, atomic=atomic)
        )

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        if now_us is not None and self._clock is None:
            current_us = self._now_us()
            if check.timestamp_us("now_us", now_us, current_us) > current_us:
                raise InvalidArgument(f"now_us is {now_us}, but cannot be ahead of the database's clock; omit it")
        return super().reap_expired(now_us)

    def _run_on(self, connection: object, notifies: bool, work: Callable[[], T]) -> T:
        return application.run_blocking(self.database, connection, notifies, work)


async def run_using(
    open_queue: Callable[[], Any],
    caller: CallerTransaction,
    notify: bool,
    prepare: Callable[[], Callable[[Queue], T]],
    in_thread: Callable[[Callable[[], Any]], asyncio.Future[Any]],
) -> T:
    """Call the result of `prepare` with that of `using`, for a blocking or an asynchronous connection. See `Loan`."""
    check.flag("notify", notify)
    open_queue, is_async = cache(open_queue), async_application.is_async(caller.source)
    # Lazy arguments may query a blocking connection, which is possible only before it is lent.
    work = None if is_async else prepare()

    def run(session: Session) -> T:
        queue = open_queue()
        view = TransactionalQueue(queue, partial(application.run_locked, queue.database, session, notify))
        return (work or prepare())(view)

    loan = async_application.Loan(caller, in_thread, lambda: open_queue().database, run)
    return await (loan.of_async_connection() if is_async else loan.of_blocking_connection())
