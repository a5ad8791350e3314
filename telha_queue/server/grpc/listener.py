"""The gRPC listener: a grpcio server on one address, with one thread per call in flight."""

from __future__ import annotations

import logging
import os
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import Any, Never

import grpc
from google.protobuf import descriptor_pool
from grpc_health.v1.health import SERVICE_NAME as HEALTH_SERVICE
from grpc_health.v1.health import HealthServicer
from grpc_health.v1.health_pb2 import HealthCheckResponse
from grpc_health.v1.health_pb2_grpc import add_HealthServicer_to_server
from grpc_reflection.v1alpha.reflection import SERVICE_NAME as REFLECTION_SERVICE
from grpc_reflection.v1alpha.reflection import enable_server_reflection

from telha_queue._internal.parent_sockets import LibrarySocket, bound_to, close_in_forks, open_sockets
from telha_queue._internal.platform import IS_LINUX
from telha_queue._internal.unix_socket import SocketFile, grpc_target, is_addressable
from telha_queue.errors import ConfigError, JobError
from telha_queue.server.address import Address
from telha_queue.server.denial_log import DENIAL_LOG
from telha_queue.server.grpc.active_calls import ActiveCalls
from telha_queue.server.grpc.caller import ServerStopping
from telha_queue.server.grpc.dispatcher import Dispatcher
from telha_queue.server.grpc.local_listener import LocalListener
from telha_queue.server.session import Session, SessionFactory
from telha_queue.server.settings import ServerSettings
from telha_queue.server.wait_limiter import WaitLimiter
from telha_queue.wire.messages import CALLS, POOL, SERVICE, Call
from telha_queue.wire.status_codes import code_of, details_of, utf8_safe

_SPARE_CALLS = 64
_LINGER_SECS = 0.5
"""At shutdown, the time for clients to disconnect, once no call is being served and no reply is in transit."""
_HEALTH_POLL_SECS = 0.5
_LOCAL_SUFFIX = ".local"
"""Appended to the gRPC socket's path to name the local socket."""
_PREFIX = f"/{SERVICE}/"
_MAX_PUBLIC_BYTES = 16 * 1024


def _should_log(record: logging.LogRecord) -> bool:
    """Drop grpcio's log line for each undecodable header, with which a client could flood the log."""
    return not str(record.msg).startswith("Invalid encoding")


logging.getLogger("grpc._cython.cygrpc").addFilter(_should_log)


class GrpcListener:
    """Serves `jobs.proto`."""

    def __init__(self, sessions: SessionFactory, address: Address, settings: ServerSettings) -> None:
        self._sessions = sessions
        self._address = address
        self.exposure = address.exposure
        self._file = None if address.path is None else SocketFile(address.path)
        self._credentials = None if address.path or settings.tls_cert is None else _credentials(settings)
        max_calls = settings.max_connections + _SPARE_CALLS
        local_address = _local_address(address)
        name = "" if local_address is None else os.path.basename(str(local_address.path))
        self._dispatcher = Dispatcher(sessions, address.exposure, settings.max_message_bytes, name)
        self._local = (
            None if local_address is None else LocalListener(self._dispatcher, local_address, settings.max_connections)
        )
        self._calls = ActiveCalls()
        self._pool = ThreadPoolExecutor(max_calls, "telha-grpc")
        self._server = grpc.server(
            self._pool,
            handlers=[JobsService(self._dispatcher, WaitLimiter(settings.max_connections), self._calls)],
            interceptors=[PublicRequestLimit()],
            options=[
                ("grpc.max_receive_message_length", settings.max_message_bytes),
                ("grpc.max_send_message_length", -1),
                ("grpc.so_reuseport", 0),
                ("grpc.max_allowed_incoming_connections", settings.max_connections),
                ("grpc.server_handshake_timeout_ms", round(settings.header_secs * 1000)),
                ("grpc.keepalive_time_ms", round(settings.idle_secs * 1000)),
                ("grpc.http2.ping_timeout_ms", round(settings.idle_secs * 1000)),
                ("grpc.keepalive_permit_without_calls", 1),
                ("grpc.http2.min_ping_interval_without_data_ms", 5000),
            ],
            maximum_concurrent_rpcs=max_calls,
        )
        self._sockets: list[LibrarySocket] = []
        self._health = HealthServicer()
        self._is_ready: bool | None = None
        self._is_closing = threading.Event()
        add_HealthServicer_to_server(self._health, self._server)
        descriptors: Any = _Descriptors()
        enable_server_reflection((SERVICE, HEALTH_SERVICE, REFLECTION_SERVICE), self._server, descriptors)

    @property
    def address(self) -> str:
        """The listen address, in the form that `connect` accepts."""
        return str(self._address)

    def announce(self, shared_socket: str, instance: bytes) -> None:
        """Offer the shared-mode socket to the clients of a Unix address. A relative path also works in a container."""
        if self._address.path is not None:
            directory = os.path.realpath(os.path.dirname(self._address.path))
            path = os.path.relpath(os.path.realpath(shared_socket), directory)
            self._dispatcher.shared_service = os.fsencode(path), instance

    def open(self) -> None:
        """Start serving in background threads. Raises ConfigError if the address cannot be bound."""
        earlier = open_sockets()  # grpcio does not reveal the descriptors that it listens on
        try:
            path_or_port = self._bind_tcp() if self._file is None else self._bind_unix(self._file)
        except (OSError, RuntimeError) as error:
            raise ConfigError(f"cannot listen at {self._address}: {getattr(error, 'strerror', error)}") from None
        self._sockets = [close_in_forks(sock) for sock in bound_to(path_or_port, open_sockets() - earlier)]
        self._health.set("", HealthCheckResponse.SERVING)
        self._report_readiness()
        self._server.start()
        threading.Thread(target=self._follow_readiness, name="telha-health", daemon=True).start()

    def _follow_readiness(self) -> None:
        while not self._is_closing.wait(_HEALTH_POLL_SECS):
            self._report_readiness()

    def _report_readiness(self) -> None:
        """Make the service's status agree with /readyz. That of "" is for liveness probes: a restart frees no disk."""
        try:
            is_ready = self._sessions.failure is None
        except JobError:  # the queue is closed, or its owner cannot be reached
            is_ready = False
        if is_ready != self._is_ready:  # every `set` sends a message to each watcher
            self._is_ready = is_ready
            self._health.set(SERVICE, HealthCheckResponse.SERVING if is_ready else HealthCheckResponse.NOT_SERVING)

    def _bind_unix(self, file: SocketFile) -> str:
        with ExitStack() as on_failure:
            with file.staged() as path:
                if self._local is not None:
                    self._local.open()
                    on_failure.callback(self._local.close, 0)
                self._server.add_insecure_port(grpc_target(path))
            on_failure.pop_all()
        return path

    def _bind_tcp(self) -> int:
        if self._credentials is not None:
            port = self._server.add_secure_port(self.address, self._credentials)
        else:
            port = self._server.add_insecure_port(self.address)
        self._address = self._address._replace(port=port)
        return int(port)

    def close(self, grace_secs: float) -> None:
        """Stop accepting calls and wait up to `grace_secs` for those that are being served."""
        self._is_closing.set()
        self._health.enter_graceful_shutdown()
        self._dispatcher.close()  # first, so that cancelled streams see a shutdown and not a client disconnect
        self._sockets.clear()
        stopped = self._server.stop(grace_secs)
        if self._local is not None:
            self._local.close(grace_secs)
        # grpcio also waits for health watches, for requests that never arrive, and at times for a call that raced with
        # `stop` and that no handler will ever get.
        while not stopped.wait(_LINGER_SECS):
            if self._calls.close_if_idle(_LINGER_SECS):
                self._server.stop(None)
        self._pool.shutdown(wait=False)
        if self._file is not None:
            self._file.remove()


def _local_address(address: Address) -> Address | None:
    """Return the local socket's address, or None for a TCP address or a path that is too long, or without epoll."""
    path = f"{address.path}{_LOCAL_SUFFIX}"
    if address.path is None or not is_addressable(path) or not IS_LINUX:
        return None
    return Address(path)


class _Descriptors:
    """A descriptor pool for reflection that searches `jobs.proto` first, then grpcio's built-in services."""

    def __getattr__(self, name: str) -> Callable[..., Any]:
        primary, fallback = getattr(POOL, name), getattr(descriptor_pool.Default(), name)

        def find(*args: Any) -> Any:
            try:
                return primary(*args)
            except KeyError:
                return fallback(*args)

        return find


def _credentials(settings: ServerSettings) -> grpc.ServerCredentials:
    """Load the TLS certificate and key. Raises ConfigError."""
    chain = Path(settings.tls_cert or "")
    try:
        certificate = chain.read_bytes()
        key = certificate if settings.tls_key is None else Path(settings.tls_key).read_bytes()
    except OSError as error:
        raise ConfigError(f"the certificate {chain} cannot be used: {error}") from None
    return grpc.ssl_server_credentials([(key, certificate)])


class JobsService(grpc.GenericRpcHandler):
    """Passes the RPCs of `jobs.proto` to the dispatcher, and converts errors to gRPC statuses.

    An unauthenticated call is rejected before its request is read.
    """

    def __init__(self, dispatcher: Dispatcher, limiter: WaitLimiter, calls: ActiveCalls) -> None:
        self._dispatcher = dispatcher
        self._limiter = limiter
        self._calls = calls

    def service(self, details: Any) -> Any:
        """Return the handler for a call, or None if the call is for another service."""
        call = CALLS.get(details.method.removeprefix(_PREFIX))
        if call is None or not details.method.startswith(_PREFIX):
            return None
        metadata = dict(details.invocation_metadata)
        try:
            session = self._dispatcher.authenticate(metadata)
        except JobError as error:
            return grpc.stream_stream_rpc_method_handler(partial(_abort_unread, error))
        if call.name == "LeaseStream":
            return grpc.stream_stream_rpc_method_handler(partial(self._stream, call, session, metadata))
        return grpc.unary_unary_rpc_method_handler(partial(self._unary, call, session, metadata))

    def _unary(self, call: Call, session: Session, metadata: dict[str, str], data: bytes, context: Any) -> bytes:
        try:
            self._calls.add(context)
            wait_slot = partial(self._limiter.slot, session.principal.name)
            reply = self._dispatcher.execute(call, session, metadata, data, context.is_active, wait_slot)
            self._calls.add_reply(len(reply))
            return reply
        except JobError as error:
            _abort(error, context)

    def _stream(
        self, call: Call, session: Session, metadata: dict[str, str], data: Iterator[bytes], context: Any
    ) -> Iterator[bytes]:
        try:
            with (
                self._limiter.slot(session.principal.name),
                closing(self._dispatcher.stream(call, session, metadata, self._counted(data, context))) as replies,
            ):
                for reply in replies:
                    self._calls.add_reply(len(reply))
                    yield reply
        except JobError as error:
            _abort(error, context)

    def _counted(self, requests: Iterator[bytes], context: Any) -> Iterator[bytes]:
        """Yield a stream's requests. It is an active call from the first one on."""
        if (first := next(requests, None)) is not None:
            self._calls.add(context)
            yield first
            yield from requests


class PublicRequestLimit(grpc.ServerInterceptor):
    """Rejects large requests to the health and reflection services, which need no token, before they are parsed."""

    def intercept_service(self, continuation: Callable[[Any], Any], details: Any) -> Any:
        """Return the call's handler. grpcio fails a call whose deserializer returns None."""
        handler = continuation(details)
        if handler is None or details.method.startswith(_PREFIX):
            return handler
        decode = handler.request_deserializer
        return handler._replace(
            request_deserializer=lambda data: decode(data) if len(data) <= _MAX_PUBLIC_BYTES else None
        )


def _abort(error: JobError, context: Any) -> Never:
    DENIAL_LOG.record(error)
    if not isinstance(error, ServerStopping):
        context.set_trailing_metadata(details_of(error))
    context.abort(code_of(error), utf8_safe(str(error)).replace("\n", " "))
    raise AssertionError("context.abort() must raise")


def _abort_unread(error: JobError, requests: Iterator[Any], context: Any) -> Never:
    _abort(error, context)
