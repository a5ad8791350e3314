"""Connections to a local server's shared-mode socket, which is compiled at both ends.

That socket authorizes by user id alone, so the server announces it only to callers whose session is unrestricted.
"""

from __future__ import annotations

import os
import time
from contextlib import suppress
from typing import Any

from telha_queue._internal._pool import Connection, PoolBase
from telha_queue._internal.green import green_library
from telha_queue.client.local_transport import LocalTransport
from telha_queue.client.transport import refusal_as_unknown
from telha_queue.errors import JobError, PayloadTooLarge, StorageError
from telha_queue.shared.protocol import CLOCK_SYNC_US, MAX_SENDS, METHODS, Channel, greet

NOT_SENT = object()
"""The result of a call that had no effect and must be made as an RPC instead."""
_REFUSAL_SECS = 1
"""How long calls avoid a socket that refused a connection."""
_RESEND_PAUSE_US = 50_000
_OUTCOME_UNKNOWN = "the server restarted; whether the call ran is unknown"
_WRITES = {name: method.writes for name, method in METHODS.items()} | {"finished_among": False}
"""Whether each call that may use the socket writes. The service adds the last one to the engine's methods."""


class _NotSent(Exception):
    """Ends a call that has had no effect."""


class ChannelPool(PoolBase):
    """Connects only to the service that the server announces. Never starts an owner. Thread-safe."""

    def __init__(self, transport: LocalTransport, source: Any) -> None:
        super().__init__(CLOCK_SYNC_US)
        self.clock = transport.clock
        self._transport = transport
        self._source = source
        """Returned records load their details from it."""
        self._refusal = b"", 0.0
        """The service instance that last refused a connection, and the monotonic time for another attempt."""

    def try_call(self, method: str, args: tuple[Any, ...]) -> Any:
        """Run an engine method at most once, and return its result or NOT_SENT. Raises like `Transport.call`."""
        transport = self._transport
        transport.refresh_if_stale()
        if not self._idle and not self._may_connect():
            return NOT_SENT
        try:
            return self.call(method, args, _WRITES[method], self._source)
        except (_NotSent, PayloadTooLarge):  # the limit is defined for the RPC's encoding, which may be smaller
            return NOT_SENT
        except TimeoutError:
            raise transport.timeout_error("timed out") from None

    def close(self) -> None:
        """Close the idle connections, and the others when their calls end."""
        self._is_closed = True
        self._discard_idle()

    def _prepare_resend(self, connection: Connection, method: str, sends: int, may_have_written: bool) -> None:
        """Only a write that may have run is resent here, because an RPC cannot consult its receipt."""
        connection.disconnect()
        if not may_have_written:
            raise _NotSent
        if sends == MAX_SENDS:
            raise StorageError(_OUTCOME_UNKNOWN)
        with refusal_as_unknown(may_have_written):
            self._transport.await_server(self._transport.reconnect_count, "the server closed the connection")

    def _connect(self, connection: Connection, may_have_written: bool) -> Channel:
        transport = self._transport
        deadline = time.monotonic() + transport.timeout_secs
        while (channel := self._dial()) is None:
            if not may_have_written:
                raise _NotSent
            if not transport.greeting.shared_socket or transport.is_closed or time.monotonic() >= deadline:
                raise StorageError(_OUTCOME_UNKNOWN)
            transport.sleep(transport.wake_count, _RESEND_PAUSE_US)
            with refusal_as_unknown(may_have_written):
                transport.refresh_handshake(deadline)  # the last greeting may be from a server that was stopping
        connection.channel = channel
        return channel

    def _may_connect(self) -> bool:
        greeting, (instance, retry_at) = self._transport.greeting, self._refusal
        return bool(greeting.shared_socket) and (instance != greeting.shared_instance or time.monotonic() >= retry_at)

    def _dial(self) -> Channel | None:
        greeting = self._transport.greeting
        if greeting.shared_socket and not green_library():  # a channel would block the other green threads
            with suppress(OSError, JobError):  # unreachable, full, another user's or of an unsupported release
                channel = greet(self._transport.connect_beside(os.fsdecode(greeting.shared_socket)))
                if channel.greeting.instance == greeting.shared_instance and not channel.greeting.is_full:
                    channel.max_request_bytes = greeting.max_message_bytes
                    return channel
                channel.close()
                if channel.greeting.instance != greeting.shared_instance and channel.greeting.role == "server":
                    self._transport.refresh_handshake()  # gRPC reconnects to a restarted server without one
        self._refusal = greeting.shared_instance, time.monotonic() + _REFUSAL_SECS
        return None
