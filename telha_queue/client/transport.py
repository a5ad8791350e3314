"""The gRPC transport: reconnection, retries that execute at most once, and interruptible waits."""

from __future__ import annotations

import logging
import os
import re
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import partial
from itertools import count
from queue import SimpleQueue
from typing import Any, NamedTuple, Self
from uuid import uuid4
from weakref import WeakSet

import grpc

from telha_queue._internal import retry_period
from telha_queue._internal.clock import monotonic_us
from telha_queue._internal.green import grpc_blocks_green_threads, reject_green_threads
from telha_queue._internal.locks import Condition, call_locked
from telha_queue._internal.skip_locked import skips_locked
from telha_queue._internal.unix_socket import ShortPath, grpc_target
from telha_queue.client.address import UNIX, ServerAddress
from telha_queue.client.shielding import ShieldedCall, shielded
from telha_queue.errors import (
    PayloadTooLarge,
    ServerUnreachable,
    StorageError,
    StoreClosed,
    StoreForked,
    TooBusy,
    Unauthenticated,
    UnsupportedByEngine,
)
from telha_queue.shared.peers import require_supported
from telha_queue.wire import headers, messages
from telha_queue.wire.messages import CALLS
from telha_queue.wire.status_codes import queue_error_of

_log = logging.getLogger("telha_queue.client")
_CLOSE_POLL_SECS = 0.05
_HANDSHAKE_INTERVAL_NS = 300 * 10**9
_CONNECTION_ERRORS = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.CANCELLED)
"""A server that is shutting down reports CANCELLED for the calls it abandons."""
_REFUSALS = (TooBusy, Unauthenticated)
"""A server raises these before it looks for the reply to an earlier attempt."""
_CALLS_WITHOUT_TIMEOUT = ("Erase", "Fsck", "Reopen")
"""Calls whose duration grows with the size of the queue."""
_BUSY_RETRY_US = 1_000_000
_TOO_LARGE = re.compile(r"message larger than max \((\d+) vs\. (\d+)\)")
"""gRPC reports an oversized request with the same status code as overload."""


class _Handshake(NamedTuple):
    greeting: Any
    at_ns: int
    """When the greeting arrived, by the monotonic clock."""


class ServerClock:
    """An estimate of the server's time. It lags by the transit time of a reply, so it is never ahead."""

    _offset_us: int
    """From the monotonic clock."""

    def __call__(self) -> int:
        """Return the time in microseconds."""
        return monotonic_us() + self._offset_us

    def reset(self, at_us: int) -> None:
        """Start from the time in a greeting, which may be earlier if the server has restarted."""
        self._offset_us = at_us - monotonic_us()

    def advance_to(self, at_us: int) -> None:
        """Catch up with a time that the server has reached."""
        self._offset_us = max(self._offset_us, at_us - monotonic_us())


class Transport:
    """A connection to a server that reconnects automatically. Thread-safe."""

    # AsyncTransport replaces these primitives with event loop equivalents.
    _condition: Any = Condition
    _lock: Any = threading.Lock
    _grpc: Any = grpc
    _queue: Any = SimpleQueue
    _caller_id: Any = staticmethod(threading.get_ident)
    _run: Any = staticmethod(shielded)
    _start: Any = ShieldedCall

    def __init__(self, address: ServerAddress) -> None:
        self._address = address
        self.identity = f"{address.target} {address.token}"
        self._socket_path = ShortPath(address.target.removeprefix(UNIX)) if address.target.startswith(UNIX) else None
        options = [
            ("grpc.max_receive_message_length", -1),
            ("grpc.max_send_message_length", -1),
            ("grpc.initial_reconnect_backoff_ms", 100),
            ("grpc.min_reconnect_backoff_ms", 1000),
            ("grpc.max_reconnect_backoff_ms", 2000),
            ("grpc.dns_min_time_between_resolutions_ms", 1000),  # a restarted container may have a new IP address
            ("grpc.use_local_subchannel_pool", 1),
            ("grpc.enable_http_proxy", 0),
            ("grpc.keepalive_time_ms", 10_000),
            ("grpc.http2.ping_timeout_ms", 10_000),
            ("grpc.http2.max_pings_without_data", 0),
        ]
        self._channel = self._open_channel(options)
        self._calls: dict[str, Any] = {
            name: self._channel.unary_unary(call.path, None, call.decode_reply) for name, call in CALLS.items()
        }
        self._headers: tuple[tuple[str, str], ...] = ((headers.ROWS, "1"),)
        if address.token is not None:
            self._headers += (headers.with_token(address.token),)
        self._process_id = os.getpid()
        self._client_id = uuid4().hex[:16]
        self._call_numbers = count()
        self._changed = self._condition()
        """Notified when a call finishes during `close`, and by `wake`."""
        self.in_flight = InFlightCalls(self._changed, self._caller_id, self.require_open)
        self.is_closed = False
        self.closes_by: float | None = None
        """The monotonic time at which `close` leaves the connection to the calls in flight, before an exit."""
        self._waits: set[Any] = set()
        self._grpc_streams: WeakSet[GrpcStream] = WeakSet()
        self.wake_count = 0
        self._handshake_lock = self._lock()
        self.reconnect_count = 0
        self.clock = ServerClock()
        self._run_blocking(address.preflight)
        self._handshake = self._greet()

    @property
    def greeting(self) -> Any:
        """The server's reply to the latest handshake."""
        return self._handshake.greeting

    @property
    def timeout_secs(self) -> float:
        """How long the current call may wait for a connection or a reply."""
        return retry_period.remaining_secs(self._address.timeout_secs)

    def call(self, name: str, request: Any) -> Any:
        """Make a call and return its reply. Retries after a connection failure, but never applies a write twice.

        Raises the queue's errors and ServerUnreachable.
        """
        call = CALLS[name]
        data = call.encode_request(request)
        limit_bytes = self.greeting.max_message_bytes
        if len(data) > limit_bytes:
            raise PayloadTooLarge(
                "the request", size_bytes=len(data), limit_bytes=limit_bytes, setting="the server's max_message_bytes"
            )
        metadata, options = (
            (*self._headers, (headers.SKIP_LOCKED, "1")) if skips_locked() else self._headers,
            {} if name in _CALLS_WITHOUT_TIMEOUT else {"timeout": self.timeout_secs},
        )
        if not call.is_idempotent:
            # With wait_for_ready, a connection error means that the request may have been sent.
            metadata, options = (
                (*metadata, (headers.CALL, f"{self._client_id}-{next(self._call_numbers)}")),
                {"wait_for_ready": True, "timeout": self.timeout_secs},
            )
        retry_headers: tuple[tuple[str, str], ...] = ()
        with self.in_flight.track():
            self.refresh_if_stale()
            started_at, server_id = time.monotonic(), self.greeting.server_id
            while True:
                reconnect_count = self.reconnect_count
                try:
                    try:
                        return self._attempt(name, data, metadata + retry_headers, **options)
                    except grpc.RpcError as rpc_error:
                        self.reconnect(reconnect_count, rpc_error, may_have_written=not call.is_idempotent)
                except (StorageError, *_REFUSALS):
                    with refusal_as_unknown(bool(retry_headers)):  # entered here, so that a success costs nothing
                        raise
                if not call.is_idempotent:
                    # Another server may lack the call or have a lower size limit. Both imply that nothing changed.
                    if self.greeting.server_id != server_id:
                        raise StorageError("the server restarted; whether the call ran is unknown", outcome="unknown")
                    retry_headers = (headers.repeated(server_id, time.monotonic() - started_at),)

    def _attempt(self, name: str, data: bytes, metadata: tuple[tuple[str, str], ...], **options: Any) -> Any:
        """Make one attempt. Raises grpc.RpcError if the call is rejected or the connection breaks."""
        self._resolve_socket_path()
        return self._run(partial(self._calls[name], data, metadata=metadata, **options))

    def wait(self, name: str, request: Any, wake_count: int) -> None:
        """Make a blocking call. Returns early if `wake` or `close` is called after `wake_count` was read.

        If the server has no free wait slot, sleeps briefly and returns; callers retry in a loop.
        """
        try:
            self._wait(name, request, wake_count)
        except TooBusy:
            self.sleep(wake_count, min(request.wait_us, _BUSY_RETRY_US))

    def _wait(self, name: str, request: Any, wake_count: int) -> None:
        data = CALLS[name].encode_request(request)
        with self.in_flight.track():
            reconnect_count = self.reconnect_count
            future = self._start_wait(name, data)
            try:
                with self._changed:
                    self._waits.add(future)
                if self.wake_count != wake_count or self.is_closed:
                    future.cancel()
                future.result()
            except grpc.FutureCancelledError:
                pass
            except grpc.RpcError as rpc_error:
                self.reconnect(reconnect_count, rpc_error)
            finally:
                with self._changed:
                    self._waits.discard(future)
                future.cancel()

    def _start_wait(self, name: str, data: bytes) -> Any:
        """Start a blocking call and return its future."""
        if grpc_blocks_green_threads():
            raise TooBusy  # makes `wait` sleep instead, so the caller polls
        return self._start(partial(self._calls[name].future, data, metadata=self._headers))

    def stream(self, name: str, first: Any) -> Any:
        """Open a bidirectional stream: iterate over it for replies, and use its `send` and `close_send`.

        Read the stream to its end before dropping it, or queued requests may be lost.
        """
        self.require_open()
        call = CALLS[name]
        if grpc_blocks_green_threads():
            reject_green_threads("a gRPC stream", "use a unix socket, or call grpc.experimental.gevent.init_gevent()")
        start = self._channel.stream_stream(call.path, call.encode_request, call.decode_reply)
        requests = self._queue()
        requests.put(first)
        replies = self._start(partial(start, iter(requests.get, None), metadata=self._headers))
        stream = GrpcStream(requests, replies, self.in_flight.track)
        self._grpc_streams.add(stream)
        return stream

    def sleep(self, wake_count: int, wait_us: int) -> None:
        """Sleep for `wait_us`, or until `wake` or `close` is called."""
        with self._changed:
            self._changed.wait_for(lambda: self.wake_count != wake_count or self.is_closed, wait_us / 1_000_000)

    def wake(self) -> None:
        """Interrupt all waits."""
        with self._changed:
            self.wake_count += 1
            waits = tuple(self._waits)
            self._changed.notify_all()
        for future in waits:
            future.cancel()

    def require_open(self) -> None:
        """Raise StoreClosed after `close`, or StoreForked in a forked child, which must not use the connection."""
        if self.is_closed:
            raise StoreClosed
        if not self.is_owner_process():
            raise StoreForked

    def is_owner_process(self) -> bool:
        """Return False in a forked child of the process that connected."""
        return os.getpid() == self._process_id

    def close(self) -> None:
        """Interrupt waits, let other calls finish, and disconnect. Idempotent; does nothing in a forked child.

        A signal handler may call this during a call, which then gets its reply or raises StoreClosed.
        """
        if not self.is_owner_process():
            return
        with self._changed:
            self.is_closed = True
        self.wake()
        streams = tuple(self._grpc_streams)
        for stream in streams:
            stream.close_send()
        if self.in_flight.wait_for_others(None if self.closes_by is None else self.closes_by - time.monotonic()):
            for stream in streams:
                stream.drain()
            self._disconnect()

    def _disconnect(self) -> None:
        self._channel.close()

    def _open_channel(self, options: list[tuple[str, int]]) -> Any:
        address = self._address
        target = address.target if self._socket_path is None else grpc_target(self._socket_path.address)
        if address.credentials is None:
            return self._grpc.insecure_channel(target, options)
        return self._grpc.secure_channel(target, address.credentials, options)

    def _resolve_socket_path(self) -> None:
        """Let the channel find a socket whose directory was created or replaced after the channel was opened."""
        if self._socket_path is not None:
            with suppress(OSError):  # the connection then fails and is diagnosed
                self._socket_path.resolve()

    def _raise_unless_broken(self, rpc_error: grpc.RpcError) -> None:
        """Raise the queue error for a failed RPC. Returns only if the failure is a broken connection."""
        error = queue_error_of(rpc_error)
        if error is not None:
            raise error
        code, text = rpc_error.code(), f"{self._address.target}: {rpc_error.details()}"
        if code is grpc.StatusCode.RESOURCE_EXHAUSTED:
            if sizes := _TOO_LARGE.search(text):
                raise PayloadTooLarge("the request", size_bytes=int(sizes[1]), limit_bytes=int(sizes[2]))
            raise TooBusy(text)
        if code is grpc.StatusCode.DEADLINE_EXCEEDED:
            raise self.timeout_error(rpc_error.details())
        if code is grpc.StatusCode.UNIMPLEMENTED:
            raise UnsupportedByEngine(f"the server does not have this call; upgrade it ({text})")
        if code not in _CONNECTION_ERRORS:
            raise StorageError(text, outcome="unknown")

    def timeout_error(self, details: str | None) -> ServerUnreachable:
        """Return the error for a call that got no reply in time."""
        text = f"no reply within {self._address.timeout_secs:g} s from {self._address.target}: {details}"
        return ServerUnreachable(text, outcome="unknown")

    def reconnect(self, reconnect_count: int, rpc_error: grpc.RpcError, *, may_have_written: bool = False) -> None:
        """Wait for the server after a broken connection. Any other failure is raised as a queue error.

        `reconnect_count` is the value read before the failed call. Raises ServerUnreachable on timeout.
        """
        self._raise_unless_broken(rpc_error)
        with refusal_as_unknown(may_have_written):
            self.await_server(reconnect_count, rpc_error.details())

    def await_server(self, reconnect_count: int, reason: str | None) -> None:
        """Log a broken connection and repeat the handshake, as described for `reconnect`."""
        self.require_open()
        started_at = time.monotonic()  # the time spent behind other threads counts as waiting for the server

        def reconnect() -> None:
            if self.reconnect_count != reconnect_count:  # another thread has already reconnected
                return
            _log.warning("lost the connection to %s, reconnecting: %s", self._address.target, reason)
            self._handshake = self._greet(started_at + self.timeout_secs)
            self.reconnect_count += 1
            _log.warning("reconnected to %s after %.1f s", self._address.target, time.monotonic() - started_at)

        call_locked(self._handshake_lock, min(max(self.timeout_secs, 0), threading.TIMEOUT_MAX), reconnect)
        if self.reconnect_count == reconnect_count:
            raise self._unreachable(reason)

    def refresh_if_stale(self) -> None:
        """Repeat the handshake periodically, because clocks drift and the server may have restarted."""
        if time.monotonic_ns() - self._handshake.at_ns > _HANDSHAKE_INTERVAL_NS:
            self.refresh_handshake()

    def refresh_handshake(self, deadline: float | None = None) -> None:
        """Repeat the handshake. Raises ServerUnreachable."""

        def greet() -> None:
            self._handshake = self._greet(deadline)

        call_locked(self._handshake_lock, 0, greet)  # if the lock is taken, another thread is doing it

    def _greet(self, deadline: float | None = None) -> _Handshake:
        """Call Greet, retrying until the server replies or a monotonic `deadline`, by default the timeout, passes."""
        if deadline is None:
            deadline = time.monotonic() + self.timeout_secs
        while True:
            self._resolve_socket_path()
            remaining_secs = max(deadline - time.monotonic(), 0)
            options = {"metadata": self._headers, "timeout": remaining_secs, "wait_for_ready": True}
            greeting = self._start(
                partial(self._calls["Greet"].future, messages.Nothing().SerializeToString(), **options)
            )
            try:
                while True:
                    try:
                        reply = greeting.result(_CLOSE_POLL_SECS)
                        require_supported(f"the server at {self._address.target}", reply.version)
                        self.clock.reset(reply.now)
                        return _Handshake(reply, time.monotonic_ns())
                    except grpc.FutureTimeoutError:
                        if self.is_closed:
                            raise StoreClosed from None
                        self._resolve_socket_path()
            except grpc.RpcError as error:
                rejection = queue_error_of(error)
                if rejection is not None:
                    raise rejection from None
                if time.monotonic() >= deadline or error.code() not in _CONNECTION_ERRORS:
                    raise self._unreachable(error.details()) from None
            finally:
                greeting.cancel()

    def _unreachable(self, details: str | None) -> ServerUnreachable:
        diagnosis = self._run_blocking(self._address.diagnose)
        reason = details if diagnosis is None else diagnosis.reason
        return ServerUnreachable(f"cannot connect to {self._address.target}: {reason}")

    @staticmethod
    def _run_blocking(function: Callable[[], Any]) -> Any:
        """Run a function that does blocking I/O. AsyncTransport moves it off the event loop."""
        return function()


class InFlightCalls:
    """Tracks running calls so that `Transport.close` can wait for them.

    `changed` is the transport's condition variable, `caller_id` identifies the current thread or greenlet, and
    `require_open` raises if no new call may start.
    """

    def __init__(self, changed: Any, caller_id: Callable[[], object], require_open: Callable[[], None]) -> None:
        self._changed = changed
        self._caller_id = caller_id
        self._require_open = require_open
        self._callers: dict[object, object] = {}
        """Maps each call to its caller's id."""
        self._is_closing = False

    @contextmanager
    def track(self) -> Iterator[None]:
        """Register a call while the block runs. A KeyboardInterrupt at any line leaves no entry behind."""
        call = object()
        try:
            with self._changed:
                self._require_open()
                self._callers[call] = self._caller_id()
            yield
        finally:
            self._callers.pop(call, None)
            if self._is_closing:
                self._notify()

    def run(self, function: Callable[..., Any], *args: Any) -> Any:
        """Register a call while `function` runs. Cheaper than `track`."""
        call = object()
        try:
            self._callers[call] = self._caller_id()  # first, so that `close` either waits for the call or rejects it
            self._require_open()
            return function(*args)
        finally:
            self._callers.pop(call, None)
            if self._is_closing:
                self._notify()

    def _notify(self) -> None:
        with self._changed:
            self._changed.notify_all()

    def wait_for_others(self, timeout_secs: float | None) -> bool:
        """Return whether other callers' calls ended in time. One that a signal handler interrupted finishes later."""
        with self._changed:
            self._is_closing = True
            own_id = self._caller_id()
            return bool(self._changed.wait_for(lambda: {*self._callers.copy().values()} <= {own_id}, timeout_secs))


class GrpcStream:
    """A bidirectional gRPC call. Requests are queued, and each read counts as a call in flight."""

    def __init__(self, requests: Any, replies: Any, track: Callable[[], AbstractContextManager[None]]) -> None:
        self._requests = requests
        self._replies: Iterator[Any] = iter(replies)
        self._track = track
        self._is_reading = False

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Any:
        with self._track():
            self._is_reading = True
            try:
                return next(self._replies)
            finally:
                self._is_reading = False

    def send(self, request: Any) -> bool:
        """Send a request. Returns whether the jobs it acknowledges may be handed to the application."""
        self._requests.put(request)
        return True

    def close_send(self) -> None:
        """Half-close the stream. Thread-safe and idempotent."""
        self._requests.put(None)

    def drain(self) -> None:
        """Discard replies until the server ends the stream. Dropping the call earlier could lose queued requests."""
        if not self._is_reading:  # otherwise a signal handler is closing the queue during a read
            with suppress(grpc.RpcError):
                for _ in self._replies:
                    pass


@contextmanager
def refusal_as_unknown(may_have_written: bool) -> Iterator[None]:
    """Keep an error from promising that nothing changed, if an earlier attempt may have been applied."""
    try:
        yield
    except StorageError as error:
        if may_have_written:
            error.outcome = "unknown"
        raise
    except _REFUSALS as error:
        if not may_have_written:
            raise
        text = f"the reply to a write was lost, and resending it failed: {error}"
        raise StorageError(text, outcome="unknown") from None
