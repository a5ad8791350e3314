"""Engines that reach their queue through a server, over a Unix socket or TCP with TLS.

Tests in one process share a server, which maps each token to a separate queue. Each queue's clock follows the
`now_us` arguments of its client's calls, so tests can use a manual clock.
"""

from __future__ import annotations

import atexit
import inspect
import shutil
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
from telha_queue.facade.wakeup_queue import WakeupQueue
from telha_queue.queue import Queue
from telha_queue.server.access import OWNER
from telha_queue.server.address import Address, Exposure
from telha_queue.server.grpc.listener import GrpcListener
from telha_queue.server.session import Session
from telha_queue.server.settings import ServerSettings
from telha_queue.server.throughput import ThroughputCounter

MESSAGE_BYTES = 32 * 1024 * 1024
SYSTEM_CLOCK_TOLERANCE_US = 3600 * 1_000_000


class MultiQueueSessionFactory:
    """Replaces `SessionFactory`: each token selects a queue and grants owner access to it."""

    failure = None

    def __init__(self) -> None:
        self._queues: dict[str, tuple[Queue, WakeupQueue]] = {}
        self._numbers = count()

    def add(self, queue: Queue) -> str:
        """Register a queue and return its token."""
        token = f"queue-{next(self._numbers)}"
        self._queues[token] = queue, WakeupQueue(queue)
        return token

    def close(self) -> None:
        """Release all waiters."""
        for _, wakeups in self._queues.values():
            wakeups.close()

    def open(self, token: str | None, exposure: Exposure, proxy_sign: str | None = None) -> Session:
        """Open a session on the token's queue."""
        queue, wakeups = self._queues[token or ""]
        return Session(queue, OWNER, ThroughputCounter(), None, wakeups)


@cache
def shared_server(is_tls: bool) -> tuple[MultiQueueSessionFactory, ServerAddress]:
    """Start the in-process server on first use. Return its session factory and address."""
    sessions, directory = MultiQueueSessionFactory(), mkdtemp(prefix="telha-served-")
    atexit.register(shutil.rmtree, directory, ignore_errors=True)
    address, certificate, credentials, ca_file = Address(f"{directory}/socket"), None, None, None
    if is_tls:
        ca = trustme.CA()
        address, certificate = Address(None, "127.0.0.1"), f"{directory}/server.pem"
        ca.issue_cert(address.host).private_key_and_cert_chain_pem.write_to_path(certificate)
        credentials, ca_file = grpc.ssl_channel_credentials(ca.cert_pem.bytes()), f"{directory}/ca.pem"
        ca.cert_pem.write_to_path(ca_file)
    settings = ServerSettings(max_message_bytes=MESSAGE_BYTES, tls_cert=certificate)
    listener = GrpcListener(sessions, address, settings)  # type: ignore[arg-type]
    listener.open()
    atexit.register(listener.close, 0)
    return sessions, ServerAddress(listener.address, credentials=credentials, ca_file=ca_file)


class ClientDrivenClock:
    """A clock set by the client. While it is close to the system time, it also advances with the system clock."""

    def __init__(self) -> None:
        self.now_us = 0

    def __call__(self) -> int:
        system_us = time.time_ns() // 1000
        return max(self.now_us, system_us) if abs(self.now_us - system_us) < SYSTEM_CLOCK_TOLERANCE_US else self.now_us


class ServedEngine(ServerEngine):
    """A client engine that is the only user of its server-side queue."""

    capabilities = ServerEngine.capabilities._replace(wakes_when_due=False, remote=False)
    """The server does not see a manual clock advance until the next call, so it cannot wake or reap on time."""

    def __init__(self, transport: Transport, queue: Queue, clock: ClientDrivenClock) -> None:
        super().__init__(transport)
        self.queue = queue
        self.clock = clock

    def close(self) -> None:
        """Close the client and the server-side queue."""
        super().close()
        self.queue.close()


def _with_clock_sync(name: str, parameter: str = "now_us") -> Any:
    method = getattr(ServerEngine, name)
    position = [*inspect.signature(method).parameters].index(parameter)

    @wraps(method)
    def call(self: ServedEngine, *arguments: Any) -> Any:
        if position <= len(arguments):
            self.clock.now_us = max(self.clock.now_us, (self, *arguments)[position] or 0)
        return method(self, *arguments)

    return call


for _name, _method in inspect.getmembers(Engine, inspect.isfunction):
    if "now_us" in inspect.signature(_method).parameters and _name != "next_due_us":
        setattr(ServedEngine, _name, _with_clock_sync(_name))
ServedEngine.list = _with_clock_sync("list", "ready_at_us")  # type: ignore[method-assign]


def serve(path: Path, config: QueueConfig, *, is_tls: bool = False) -> tuple[ServerAddress, Queue, ClientDrivenClock]:
    """Open and serve an on-disk queue. Return its address, the queue and its clock."""
    clock = ClientDrivenClock()
    queue = Queue.open(path, config, clock)
    sessions, address = shared_server(is_tls)
    return address._replace(token=sessions.add(queue)), queue, clock


def open_served(path: Path, config: QueueConfig, *, is_tls: bool = False) -> Engine:
    """Serve an on-disk queue and return a blocking client engine for it."""
    address, queue, clock = serve(path, config, is_tls=is_tls)
    return ServedEngine(LocalTransport(address), queue, clock)
