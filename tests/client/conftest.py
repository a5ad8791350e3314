"""Fixtures for client tests: a restartable server, and blocking and async connections to it."""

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
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")


class RestartableServer:
    """An in-process server for an on-disk queue. Tests can stop and restart it."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self._stack = ExitStack()
        self.address = self.http = ""
        self.queue: Queue

    def start(self, **settings: Any) -> None:
        self.queue = self._stack.enter_context(Queue.open(self.directory, FAST_CONFIG))
        server_settings = ServerSettings(**{"http": None, "grace_secs": 1, **settings})
        server = self._stack.enter_context(Server(self.queue, self.directory, server_settings))
        self.address = server.listeners[0].address
        self.http = server.listeners[-1].address.rpartition("/")[2]

    def stop(self) -> None:
        self._stack.close()

    @property
    def local(self) -> str:
        """Path of the local-transport socket."""
        return f"{self.address.removeprefix('unix:')}.local"


def run_life_cycle(queue: Queue) -> None:
    """Enqueue, lease and complete a batch, then check that a repeated completion is rejected."""
    queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
    leases = queue.lease_many(ACME, 3, worker_id="w")
    assert [job.state for job in queue.complete_many(leases)] == [JobState.COMPLETED] * 3  # type: ignore[union-attr]
    with pytest.raises(LeaseConflict):
        queue.complete(leases[0])


@pytest.fixture
def served(tmpfs_path: Path) -> Iterator[RestartableServer]:
    served = RestartableServer(tmpfs_path / "queue")
    served.start()
    yield served
    served.stop()


@pytest.fixture
def connect(served: RestartableServer) -> Iterator[Callable[..., Queue]]:
    with ExitStack() as stack:

        def open_queue(**options: Any) -> Queue:
            return stack.enter_context(telha_queue.connect(served.address, **options))

        yield open_queue


@pytest.fixture
def rpcs_only(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep clients off the shared-mode socket, as a token does."""
    monkeypatch.setattr("telha_queue.client.channel_pool.ChannelPool._dial", lambda _: None)


@pytest.fixture
def run_async(served: RestartableServer) -> Callable[..., None]:
    """run_async(scenario): connect in a new event loop and await `scenario(queue)`."""

    def run(scenario: Callable[[AsyncQueue], Coroutine[Any, Any, None]]) -> None:
        async def main() -> None:
            async with connect_async(served.address) as queue:
                await scenario(queue)

        asyncio.run(main())

    return run


@pytest.fixture
def on_wait(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """on_wait(queue, callback): call `callback` just before each wait request that the queue sends."""

    def install(queue: Any, callback: Callable[[], object]) -> None:
        transport = queue._engine.transport
        wait = transport.wait

        def notifying_wait(*arguments: Any) -> None:
            callback()
            wait(*arguments)

        monkeypatch.setattr(transport, "wait", notifying_wait)

    return install
