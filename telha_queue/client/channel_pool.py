"""Connections to a local server's shared-mode socket, which is compiled at both ends.

That socket authorizes by user id alone, so the server announces it only to callers whose session is unrestricted.
"""

from __future__ import annotations

import errno
import os
import time
from collections import deque
from contextlib import suppress
from typing import Any

from telha_queue._internal.green import green_library
from telha_queue.client.local_transport import IDLE_SECS, LocalTransport
from telha_queue.client.transport import outcome_unknown
from telha_queue.errors import JobError, PayloadTooLarge, StorageError
from telha_queue.shared.protocol import METHODS, Channel, greet

NOT_SENT = object()
"""The result of a call that had no effect and must be made as an RPC instead."""
_REFUSAL_SECS = 1
"""How long calls avoid a socket that refused a connection."""
_RESEND_PAUSE_US = 50_000


class _Connection:
    """A channel, and the id of its latest call: a receipt slot and a sequence number, which is the time in µs."""

    def __init__(self, channel: Channel) -> None:
        self.channel = channel
        self.slot = os.urandom(16)
        self.sequence = 0


class ChannelPool:
    """One connection for each concurrent call. Thread-safe. Returned records load their details from `source`."""

    def __init__(self, transport: LocalTransport, source: Any) -> None:
        self._transport = transport
        self._source = source
        self._idle: deque[_Connection] = deque()  # least recently used first
        self._refusal = b"", 0.0
        """The service instance that last refused a connection, and the monotonic time for another attempt."""

    def call(self, method: str, args: tuple[Any, ...]) -> Any:
        """Run an engine method at most once, and return its result or NOT_SENT. Raises like `Transport.call`."""
        transport = self._transport
        transport.refresh_if_stale()
        connection = self._take()
        if connection is None:
            return NOT_SENT
        sequence = connection.sequence = max(connection.sequence + 1, time.time_ns() // 1000)
        call_id = (connection.slot, sequence, False) if METHODS[method].writes else None
        reconnect_count = transport.reconnect_count
        try:
            return self._attempt(connection, method, args, call_id)
        except PayloadTooLarge:  # the limit is defined for the RPC's encoding, which may be smaller
            return NOT_SENT
        except ConnectionError as error:
            if call_id is None or error.errno == errno.EPIPE:  # the server ignores a partial request
                return NOT_SENT
        return self._resend(method, args, (connection.slot, sequence, True), reconnect_count)

    def close(self) -> None:
        """Close the idle connections."""
        with suppress(IndexError):
            while True:
                self._idle.pop().channel.close()

    @outcome_unknown()
    def _resend(self, method: str, args: tuple[Any, ...], call_id: tuple[bytes, int, bool], reconnects: int) -> Any:
        """Repeat a call that may have run. Its receipt is in the store, so it survives a restart of the server.

        An RPC cannot consult the receipt and is therefore no fallback.
        """
        transport = self._transport
        deadline = time.monotonic() + transport.timeout_secs
        transport.await_server(reconnects, "the server closed the connection")
        while transport.greeting.shared_socket:
            if (connection := self._connect()) is not None:
                try:
                    return self._attempt(connection, method, args, call_id)
                except PayloadTooLarge:  # a new, lower limit; the error would imply that nothing changed
                    break
                except ConnectionError:
                    pass
            transport.sleep(transport.wake_count, _RESEND_PAUSE_US)
            if transport.is_closed or time.monotonic() >= deadline:
                break
            transport.refresh_handshake()  # the last greeting may have come from a server that was stopping
        raise StorageError("the server restarted; whether the call ran is unknown")

    def _attempt(
        self, connection: _Connection, method: str, args: tuple[Any, ...], call_id: tuple[bytes, int, bool] | None
    ) -> Any:
        """Send a call, and then pool or close its connection. Raises ConnectionError if that breaks."""
        channel = connection.channel
        try:
            return channel.call(method, args, call_id)
        except TimeoutError:
            raise self._transport.timeout_error("timed out") from None
        finally:
            if channel.is_usable and not self._transport.is_closed:  # a signal handler may have closed it
                self._idle.append(connection)
            else:
                channel.close()

    def _take(self) -> _Connection | None:
        idle = self._idle
        try:
            if idle[-1].sequence - idle[0].sequence > IDLE_SECS * 1_000_000:
                idle.popleft().channel.close()
            return idle.pop()
        except IndexError:
            instance, retry_at = self._refusal
        if instance == self._transport.greeting.shared_instance and time.monotonic() < retry_at:
            return None
        return self._connect()

    def _connect(self) -> _Connection | None:
        """Connect to the announced service, or return None. Never starts an owner, nor uses another one."""
        greeting = self._transport.greeting
        if greeting.shared_socket and not green_library():  # a channel would block the other green threads
            with suppress(OSError, JobError):  # unreachable, full, another user's or of another protocol version
                channel = greet(self._transport.connect_beside(os.fsdecode(greeting.shared_socket)))
                if channel.greeting.instance == greeting.shared_instance and not channel.greeting.is_full:
                    channel.source, channel.max_request_bytes = self._source, greeting.max_message_bytes
                    return _Connection(channel)
                channel.close()
        self._refusal = greeting.shared_instance, time.monotonic() + _REFUSAL_SECS
        return None
