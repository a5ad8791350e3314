"""The shared engine for the conformance suite. Its owner runs in the test process, so a manual clock works."""

from __future__ import annotations

import socket
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from telha_queue._internal.directory import DirectoryHandle
from telha_queue.config import QueueConfig
from telha_queue.errors import StoreClosed
from telha_queue.queue import Queue
from telha_queue.shared.engine import SharedEngine
from telha_queue.shared.protocol import SOCKET_NAME, Channel, greet
from telha_queue.shared.service import Service


class InProcessLauncher:
    """Replaces `Launcher`: serves the directory from this process until it is closed."""

    def __init__(self, path: Path, config: QueueConfig) -> None:
        self.config = config
        self.clock: Callable[[], int] = lambda: 0  # an injected clock advances to the time of each call
        self.queue = Queue.open(path, config, lambda: self.clock())
        self.directory = DirectoryHandle(path)
        self._services = [Service(self.queue, path)]
        self._services[0].open()

    def connect(self, new_socket: Callable[[], socket.socket]) -> Channel:
        """Return a greeted channel."""
        sock = new_socket()
        try:
            sock.connect(self.directory.join(SOCKET_NAME))
            return greet(sock)
        except OSError:
            sock.close()
            raise StoreClosed from None

    def close(self) -> None:
        """Stop serving and close the store. Idempotent."""
        if self._services:
            self._services.pop().close(5)
            self.queue.close()


class _ManualClockEngine(SharedEngine):
    capabilities = SharedEngine.capabilities._replace(wakes_when_due=False, remote=False)
    """The owner does not see a manual clock advance until the next call, so it cannot wake or reap on time."""

    def reap_expired(self, now_us: int) -> Any:
        """As the first call, this would exceed the limit on how far a client may advance the owner's clock."""
        self.launcher.queue._now_us.advance_to(now_us)
        return super().reap_expired(now_us)

    def save_clock(self, at_us: int) -> None:
        """See `reap_expired`."""
        self.launcher.queue._now_us.advance_to(at_us)
        super().save_clock(at_us)

    def next_due_us(self, scope: bytes | None, kinds: Any, now_us: int) -> Any:
        """Start the owner's clock before a wait on the system clock, so that it sees delayed jobs become due."""
        if abs(now_us / 1_000_000 - time.time()) < 3600:
            self.launcher.clock = lambda: time.time_ns() // 1000
        return super().next_due_us(scope, kinds, now_us)

    def renewer(self) -> Any:
        """Start the owner's clock: native renewals carry no time, and only tests on the system clock make them."""
        self.launcher.clock = lambda: time.time_ns() // 1000
        return super().renewer()


def open_shared(path: Path, config: QueueConfig) -> SharedEngine:
    """Serve an on-disk queue and return a shared engine for it."""
    return _ManualClockEngine(InProcessLauncher(path, config))  # type: ignore[arg-type]
