"""The readers of the output harnesses.

Each root has three: a live one, a late one, and one that resumes late from a random event of the live one. Each must
end by itself, without an error, with increasing positions, and with exactly the items that the job's result names.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

from telha_queue import Item, JobRecord, Reset
from telha_queue.app import Handle
from tests.output_events import surviving
from tests.torture.children import TIMEOUT_SECS
from tests.torture.workflows.driver import OPEN_ROOTS, Driver
from tests.torture.workflows.emitters import EmittingWorkload, expected_items
from tests.torture.workflows.ledger import Oracle

Events = list[Item | Reset]


class ReadingDriver(Driver):
    """Also follows the output of each root."""

    WORKLOAD = EmittingWorkload
    KINDS = ("process", "thread", "coroutine", *Driver.KINDS)
    KILL_RATE = 3  # the ledger has no events of the tasks

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self._pool = ThreadPoolExecutor(2 * OPEN_ROOTS)  # closing the app ends any reader that is left
        self._handles: dict[str, Handle[Any]] = {}
        self._live: dict[str, Future[Events]] = {}

    def check_results(self, oracle: Oracle) -> Iterator[str]:
        for path, result in self.results.items():
            if self._kind(path) in Driver.KINDS:
                yield from oracle.check_result(path, result)
            live, expected = self._live[path].result(TIMEOUT_SECS), [*expected_items(path, result)]
            self.counters.update(items=len(expected), resets=sum(isinstance(event, Reset) for event in live))
            start = live[: self._request.rng(path, "resume").randint(0, len(live))]
            for name, events in ("live", live), ("late", self._read(path, [])), ("resumed", self._read(path, start)):
                if surviving(events) != expected:
                    yield f"{path} ({self._kind(path)}): the {name} reader has {[*map(tuple, events)]}, not {expected}"

    def _start(self, path: str) -> None:
        super()._start(path)
        self._handles[path] = self._call(self._workload.tasks[self._kind(path)].handle, self._open[path])
        self._live[path] = self._pool.submit(self._read, path, [])

    def _retry(self, path: str, root: JobRecord) -> None:
        events = self._live[path].result(TIMEOUT_SECS)  # a reader ends when its job is dead
        try:
            super()._retry(path, root)
        finally:
            self._live[path] = self._pool.submit(self._read, path, events)

    def _read(self, path: str, earlier: Events) -> Events:
        handle, after = self._handles[path], earlier[-1].position if earlier else 0

        async def read_async() -> Events:
            return [event async for event in handle.output_async(after)]

        is_async = self._request.rng(path, "reader").random() < 0.5
        return [*earlier, *(asyncio.run(read_async()) if is_async else handle.output(after))]
