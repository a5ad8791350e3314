"""A server for tests: one for the whole run, which has a queue for each token, and engines that are its clients.

They come in by its socket, or by TCP with TLS.

A queue's clock is a client's, which it knows by the calls that say what time it is.
"""

from __future__ import annotations

import atexit
import inspect
import time
from functools import cache, wraps
from itertools import count
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import grpc
import trustme

from telha_queue.client.engine import ServerEngine
from telha_queue.client.link import Link
from telha_queue.client.local import LocalLink
from telha_queue.client.where import Where
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.queue import Queue
from telha_queue.server.access import OWNER
from telha_queue.server.address import Address, Reach
from telha_queue.server.desk import Desk
from telha_queue.server.grpc.door import GrpcDoor
from telha_queue.server.lines import Lines
from telha_queue.server.settings import ServerSettings
from telha_queue.server.tally import Tally

MESSAGE_BYTES = 32 * 1024 * 1024
NEAR_US = 3600 * 1_000_000


class Hall:
    """In place of `Desks`: a token stands for a queue, and its owner."""

    def __init__(self) -> None:
        self._queues: dict[str, tuple[Queue, Lines]] = {}
        self._numbers = count()

    def add(self, queue: Queue) -> str:
        """Let a queue be reached; returns its token."""
        token = f"queue-{next(self._numbers)}"
        self._queues[token] = queue, Lines(queue)
        return token

    def close(self) -> None:
        """Keep nobody waiting any more."""
        for _, lines in self._queues.values():
            lines.close()

    def open(self, token: str | None, reach: Reach) -> Desk:
        """The desk of a token."""
        queue, lines = self._queues[token or ""]
        return Desk(queue, OWNER, Tally(), None, lines)


@cache
def hall(is_tls: bool) -> tuple[Hall, Where]:
    """A server of this process, started when it is first wanted, and how it is reached."""
    made, folder = Hall(), mkdtemp(prefix="telha-served-")
    where, certificate, trusted, authorities = Address(f"{folder}/socket"), None, None, None
    if is_tls:
        authority = trustme.CA()
        where, certificate = Address(None, "127.0.0.1"), f"{folder}/server.pem"
        authority.issue_cert(where.host).private_key_and_cert_chain_pem.write_to_path(certificate)
        trusted, authorities = grpc.ssl_channel_credentials(authority.cert_pem.bytes()), f"{folder}/ca.pem"
        authority.cert_pem.write_to_path(authorities)
    settings = ServerSettings(max_message_bytes=MESSAGE_BYTES, tls_cert=certificate)
    door = GrpcDoor(made, where, settings)  # type: ignore[arg-type]
    door.open()
    atexit.register(door.close, 0)
    return made, Where(door.address, credentials=trusted, authorities=authorities)


class Followed:
    """A clock that is set by whoever says what time it is, and goes on by itself if that is the system's."""

    def __init__(self) -> None:
        self.now_us = 0

    def __call__(self) -> int:
        system_us = time.time_ns() // 1000
        return max(self.now_us, system_us) if abs(self.now_us - system_us) < NEAR_US else self.now_us


class ServedEngine(ServerEngine):
    """A client that has its server to itself."""

    capabilities = ServerEngine.capabilities._replace(sees_gates_open=False)
    """The server does not know of a clock that is moved by hand until the next call."""

    def __init__(self, link: Link, queue: Queue, clock: Followed) -> None:
        super().__init__(link)
        self.queue = queue
        self.clock = clock

    def close(self) -> None:
        """Close the queue with it."""
        super().close()
        self.queue.close()


def _timed(name: str) -> Any:
    verb = getattr(ServerEngine, name)
    place = [*inspect.signature(verb).parameters].index("now_us")

    @wraps(verb)
    def call(self: ServedEngine, *arguments: Any) -> Any:
        self.clock.now_us = max(self.clock.now_us, (self, *arguments)[place])
        return verb(self, *arguments)

    return call


for _name, _verb in inspect.getmembers(Engine, inspect.isfunction):
    if "now_us" in inspect.signature(_verb).parameters and _name != "next_due_us":
        setattr(ServedEngine, _name, _timed(_name))


def serve(path: Path, config: QueueConfig, *, is_tls: bool = False) -> tuple[Where, Queue, Followed]:
    """A queue on disk that is served: where it is, the queue, and its clock."""
    clock = Followed()
    queue = Queue.open(path, config, clock)
    served, where = hall(is_tls)
    return where._replace(token=served.add(queue)), queue, clock


def open_served(path: Path, config: QueueConfig, *, is_tls: bool = False) -> Engine:
    """A client of a server that owns a queue on disk."""
    where, queue, clock = serve(path, config, is_tls=is_tls)
    return ServedEngine(LocalLink(where), queue, clock)
