"""A server that can be lost and started anew, and queues that are connected to it, from threads and from a loop."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

import telha_queue
from telha_queue import JobSpec, JobState, Queue, Scope
from telha_queue.client import AsyncQueue, connect_async
from telha_queue.errors import LeaseConflict
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from tests.conftest import QUICK

ACME = Scope.named("acme")


class Served:
    """A queue on disk whose server can be stopped and started."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self._life = ExitStack()
        self.address = self.http = ""
        self.queue: Queue

    def start(self, **settings: Any) -> None:
        self.queue = self._life.enter_context(Queue.open(self.directory, QUICK))
        given = ServerSettings(**{"http": None, "grace_secs": 1, **settings})
        server = self._life.enter_context(Server(self.queue, self.directory, given))
        self.address = server.doors[0].address
        self.http = server.doors[-1].address.rpartition("/")[2]

    def stop(self) -> None:
        self._life.close()

    @property
    def local(self) -> str:
        """The path of the socket for this machine."""
        return f"{self.address.removeprefix('unix:')}.local"


def through_its_life(queue: Queue) -> None:
    """What a batch goes through."""
    queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
    leases = queue.lease_many(ACME, 3, worker_id="w")
    assert [job.state for job in queue.complete_many(leases)] == [JobState.COMPLETED] * 3  # type: ignore[union-attr]
    with pytest.raises(LeaseConflict):
        queue.complete(leases[0])


@pytest.fixture
def served(quick_path: Path) -> Iterator[Served]:
    served = Served(quick_path / "queue")
    served.start()
    yield served
    served.stop()


@pytest.fixture
def connect(served: Served) -> Iterator[Callable[..., Queue]]:
    with ExitStack() as life:

        def open_queue(**how: Any) -> Queue:
            return life.enter_context(telha_queue.connect(served.address, **how))

        yield open_queue


@pytest.fixture
def awaiting(served: Served) -> Callable[..., None]:
    """awaiting(use): connect in a loop, and await what `use` does with the queue."""

    def run(use: Callable[[AsyncQueue], Coroutine[Any, Any, None]]) -> None:
        async def connected() -> None:
            async with connect_async(served.address) as queue:
                await use(queue)

        asyncio.run(connected())

    return run


@pytest.fixture
def watch(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """watch(queue, tell): have `tell` called whenever somebody is about to sleep at the server."""

    def begin(queue: Any, tell: Callable[[], object]) -> None:
        transport = queue._engine.transport
        wait = transport.wait

        def told(*arguments: Any) -> None:
            tell()
            wait(*arguments)

        monkeypatch.setattr(transport, "wait", told)

    return begin
