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

from telha_queue.client.address import ServerAddress
from telha_queue.client.engine import ServerEngine
from telha_queue.client.local_transport import LocalTransport
from telha_queue.client.transport import Transport
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.queue import Queue
from telha_queue.server.access import OWNER
from telha_queue.server.address import Address, Exposure
from telha_queue.server.grpc.listener import GrpcListener
from telha_queue.server.session import Session
from telha_queue.server.settings import ServerSettings
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.server.wakeup_queue import WakeupQueue

MESSAGE_BYTES = 32 * 1024 * 1024
NEAR_US = 3600 * 1_000_000


class Hall:
    """In place of `SessionFactory`: a token stands for a queue, and its owner."""

    def __init__(self) -> None:
        self._queues: dict[str, tuple[Queue, WakeupQueue]] = {}
        self._numbers = count()

    def add(self, queue: Queue) -> str:
        """Let a queue be reached; returns its token."""
        token = f"queue-{next(self._numbers)}"
        self._queues[token] = queue, WakeupQueue(queue)
        return token

    def close(self) -> None:
        """Keep nobody waiting any more."""
        for _, wakeups in self._queues.values():
            wakeups.close()

    def open(self, token: str | None, exposure: Exposure) -> Session:
        """The desk of a token."""
        queue, wakeups = self._queues[token or ""]
        return Session(queue, OWNER, ThroughputCounter(), None, wakeups)


@cache
def hall(is_tls: bool) -> tuple[Hall, ServerAddress]:
    """A server of this process, started when it is first wanted, and how it is reached."""
    made, folder = Hall(), mkdtemp(prefix="telha-served-")
    where, certificate, trusted, ca_file = Address(f"{folder}/socket"), None, None, None
    if is_tls:
        authority = trustme.CA()
        where, certificate = Address(None, "127.0.0.1"), f"{folder}/server.pem"
        authority.issue_cert(where.host).private_key_and_cert_chain_pem.write_to_path(certificate)
        trusted, ca_file = grpc.ssl_channel_credentials(authority.cert_pem.bytes()), f"{folder}/ca.pem"
        authority.cert_pem.write_to_path(ca_file)
    settings = ServerSettings(max_message_bytes=MESSAGE_BYTES, tls_cert=certificate)
    listener = GrpcListener(made, where, settings)  # type: ignore[arg-type]
    listener.open()
    atexit.register(listener.close, 0)
    return made, ServerAddress(listener.address, credentials=trusted, ca_file=ca_file)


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

    def __init__(self, transport: Transport, queue: Queue, clock: Followed) -> None:
        super().__init__(transport)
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


def serve(path: Path, config: QueueConfig, *, is_tls: bool = False) -> tuple[ServerAddress, Queue, Followed]:
    """A queue on disk that is served: where it is, the queue, and its clock."""
    clock = Followed()
    queue = Queue.open(path, config, clock)
    served, where = hall(is_tls)
    return where._replace(token=served.add(queue)), queue, clock


def open_served(path: Path, config: QueueConfig, *, is_tls: bool = False) -> Engine:
    """A client of a server that owns a queue on disk."""
    where, queue, clock = serve(path, config, is_tls=is_tls)
    return ServedEngine(LocalTransport(where), queue, clock)
