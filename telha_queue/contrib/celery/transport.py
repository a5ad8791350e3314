"""The kombu transport: a connection, and its two ways of waiting for messages."""

from __future__ import annotations

import math
import os
import socket
import time
from contextlib import ExitStack, suppress
from typing import Any

from kombu.transport import virtual

from telha_queue import Queue, __version__
from telha_queue.contrib.celery.channel import Channel
from telha_queue.contrib.celery.location import Location
from telha_queue.contrib.celery.options import Options
from telha_queue.errors import ConfigError, StorageError, TooBusy

_DELIVERY_SECS = 0.005
"""After this long in callbacks, the event loop gets a turn. The solo pool runs whole tasks in them."""


class Transport(virtual.Transport):
    """Delivers messages from `drain_events`, or from kombu's event loop, which Celery uses except with green pools."""

    Channel = Channel
    can_parse_url = True
    driver_type = "telha"
    driver_name = "telha-queue"
    implements = virtual.Transport.implements.extend(
        asynchronous=True, exchange_type=frozenset(["direct", "topic", "fanout"])
    )
    connection_errors = (*virtual.Transport.connection_errors, StorageError, TooBusy)

    def __init__(self, client: Any, **kwargs: Any) -> None:
        super().__init__(client, **kwargs)
        if len(client.alt) > 1:
            raise ConfigError("failover URLs are not supported; for PostgreSQL, list every host in one URL")
        self._location = Location.parse(client.hostname, client.password)
        self._location.preload()
        # `celery inspect stats` reports the host name, and hides only the password.
        client.hostname, client.password = self._location.url(mask=""), self._location.secret
        self.options = Options.parse(client.transport_options)
        self._process_id = os.getpid()
        self._hub: Any = None
        self._wakeup: tuple[socket.socket, socket.socket] | None = None
        """The reading and writing ends. Sockets work with the event loop, threads and green threads alike."""

    def driver_version(self) -> str:
        return __version__

    def as_uri(self, uri: str, include_password: bool = False, mask: str = "**") -> str:
        return self._location.celery_url(with_secret=include_password, mask=mask)

    def close_connection(self, connection: Any) -> None:
        with ExitStack() as steps:
            for end in self._wakeup or ():
                steps.callback(end.close)
            steps.callback(setattr, self, "_wakeup", None)
            steps.callback(self.unregister_from_event_loop, connection, self._hub)
            self._avail_channels.clear()
            for channel in self.channels.copy():
                steps.callback(channel.close)

    # For channels

    def open_queue(self) -> Queue:
        return self._location.open(self.options.patience_secs)

    def start_consuming(self, *, reaps: bool) -> None:
        self._reader()
        if reaps and self._location.is_postgres:  # otherwise the queue's owner runs the reaper
            self.open_queue().start_reaper()

    @property
    def has_event_loop(self) -> bool:
        return self._hub is not None

    def notify(self) -> None:
        """Make the consuming thread look for messages. Thread-safe."""
        if wakeup := self._wakeup:
            with suppress(OSError):  # the socket is full or closed
                wakeup[1].send(b"\0")

    # Waiting

    def drain_events(self, connection: Any, timeout: float | None = None) -> None:
        """Wait for messages and deliver a batch. Raises TimeoutError, which is `socket.timeout`."""
        deadline = None if timeout is None else time.monotonic() + timeout
        while True:
            try:
                has_delivered = self._deliver_until(math.inf)
            finally:
                self._flush()
            if has_delivered:
                return
            if not self._has_work():
                self._wait(None if deadline is None else deadline - time.monotonic())

    def register_with_event_loop(self, connection: Any, loop: Any) -> None:
        self._hub = loop
        loop.add_reader(self._reader().fileno(), self._on_readable)
        loop.on_tick.add(self._on_tick)

    def unregister_from_event_loop(self, connection: Any, loop: Any) -> None:
        self._hub = None
        if loop is not None and os.getpid() == self._process_id:  # a forked child shares its parent's epoll instance
            loop.on_tick.discard(self._on_tick)
            if self._reader().fileno() in loop.readers:
                loop.remove(self._reader().fileno())

    def _on_tick(self) -> None:
        """Runs just before the loop blocks, so delivering here would delay the callbacks that a delivery schedules."""
        for channel in self.channels:
            channel.consumers.dispatch()
        self._flush()
        if self._has_work():
            self.notify()

    def _on_readable(self) -> None:
        with suppress(TimeoutError):
            self._wait(0)
        self._deliver_until(time.monotonic() + _DELIVERY_SECS)

    def _deliver_until(self, deadline: float) -> bool:
        has_delivered = False
        for channel in self.channels.copy():  # a callback may open or close channels
            has_delivered |= channel.consumers.deliver(deadline)
        return has_delivered

    def _flush(self) -> None:
        for channel in self.channels:
            channel.consumers.deliveries.flush()

    def _has_work(self) -> bool:
        return any(channel.consumers.has_work() for channel in self.channels)

    def _wait(self, timeout_secs: float | None) -> None:
        reader = self._reader()
        timeout_secs = None if timeout_secs is None else max(timeout_secs, 0)
        if reader.gettimeout() != timeout_secs:
            reader.settimeout(timeout_secs)
        try:
            reader.recv(4096)
        except BlockingIOError:
            raise TimeoutError from None

    def _reader(self) -> socket.socket:
        if self._wakeup is None:
            self._wakeup = socket.socketpair()
            self._wakeup[1].setblocking(False)
        return self._wakeup[0]
