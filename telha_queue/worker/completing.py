"""The block of `Job.completing`, which commits on its own or writes into the application's transaction."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ContextDecorator
from functools import partial
from typing import Any

from telha_queue.errors import InvalidArgument
from telha_queue.facade.caller_transaction import CallerTransaction
from telha_queue.facade.connecting import load_run_using
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.transaction import Transaction, WriteSet


class Completing(ContextDecorator):
    """A context manager for `with` or `async with`, whose value is a `Transaction`."""

    def __init__(
        self,
        queue: Queue,
        add_completion: Callable[[Transaction], None],
        flush: Callable[[], None],
        on_written: Callable[[JobRecord], None],
    ) -> None:
        """Use `Job.completing` instead of calling this directly."""
        self._queue = queue
        self._add_completion = add_completion
        self._flush = flush
        self._on_written = on_written

    def __enter__(self) -> Transaction:
        return self._open(self._queue._shared_transaction())

    def __exit__(self, error_type: object, *details: object) -> None:
        if error_type is None:
            self._write()
        else:
            self._block.__exit__(error_type, *details)

    async def __aenter__(self) -> Transaction:
        return self.__enter__()

    async def __aexit__(self, error_type: object, *details: object) -> None:
        if error_type is None:
            await self._write_async()
        else:
            self._block.__exit__(error_type, *details)

    def _open(self, block: Transaction) -> Transaction:
        """An override of `Queue.transaction` may return any context manager, so the block need not be its value."""
        self._block, self._tx = block, block.__enter__()
        self._abort_on_error(self._add_completion, self._tx)
        return self._tx

    def _abort_on_error(self, action: Callable[..., None], *arguments: object) -> None:
        try:
            action(*arguments)
        except BaseException as error:
            self._block.__exit__(type(error), error, error.__traceback__)
            raise

    def _write(self) -> None:
        self._abort_on_error(self._flush)
        self._block.__exit__(None, None, None)
        self._on_written(self._tx.jobs[0])

    async def _write_async(self) -> None:
        await asyncio.to_thread(self._write)


class CompletingInTransaction(Completing):
    """Writes on the application's connection. Entering checks it, before the block can commit rows on an unusable one.

    The methods that take a view run while the connection is lent to the queue; see `Queue.using`.
    """

    def __init__(
        self,
        connection: object,
        queue: Queue,
        add_completion: Callable[[Transaction], None],
        flush: Callable[[], None],
        on_written: Callable[[JobRecord], None],
    ) -> None:
        super().__init__(queue, add_completion, flush, on_written)
        self._connection = connection
        self._view: Any = queue.using(connection)  # raises unless the queue is in PostgreSQL

    def __enter__(self) -> Transaction:
        self._begin(self._view)
        return self._tx

    async def __aenter__(self) -> Transaction:
        await self._lend(self._begin)
        return self._tx

    async def _write_async(self) -> None:
        await self._lend(self._write_through)

    def _begin(self, view: Any) -> None:
        self._transaction_start = view._transaction_start()
        self._open(Transaction(self._commit, self._queue._now_us, self._queue._max_payload_bytes))

    def _write_through(self, view: Any) -> None:
        self._view = view
        self._write()

    def _commit(self, work: WriteSet) -> Any:
        if self._view._transaction_start() != self._transaction_start:
            raise InvalidArgument(
                "the connection's transaction ended inside the block of completing(), so the job cannot commit with "
                "its rows; commit or roll back after the block"
            )
        return self._view._commit(work, False)

    async def _lend(self, work: Callable[[Queue], None]) -> None:
        # A shared pool could queue the call behind others that wait for its locks. The second thread cancels the first.
        threads = ThreadPoolExecutor(2, "telha-completing")
        in_thread = partial(asyncio.get_running_loop().run_in_executor, threads)
        caller, run_using = CallerTransaction(self._connection), load_run_using()
        try:
            await run_using(lambda: self._queue, caller, False, lambda: work, in_thread)
        finally:
            threads.shutdown(wait=False)
