"""Server life cycle: start the reaper, open the listeners, wait for a stop request and shut down gracefully."""

from __future__ import annotations

import logging
import os
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import replace
from importlib import import_module
from queue import Empty, SimpleQueue
from typing import Protocol, Self, cast

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.extras import install_command
from telha_queue._internal.green import green_library, reject_green_threads
from telha_queue._internal.platform import has_rocksdb
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue._internal.unix_socket import is_dead_socket
from telha_queue.errors import ConfigError, InvalidPath
from telha_queue.facade.hint_board import HintBoard
from telha_queue.facade.hints import hints_of
from telha_queue.queue import Queue
from telha_queue.render.disk import directory_of
from telha_queue.server.address import Address, Exposure
from telha_queue.server.session import SessionFactory
from telha_queue.server.settings import ServerSettings, message_limit_bytes
from telha_queue.server.snapshots import Snapshots
from telha_queue.server.sockets import connection_limit
from telha_queue.server.tokens import Tokens
from telha_queue.worker.logs import enable_loggers

if has_rocksdb():
    from telha_queue.shared.election import require_files
    from telha_queue.shared.protocol import SOCKET_NAME
    from telha_queue.shared.service import Service

_STOP_POLL_SECS = 0.05
_DIRECTORY_POLL_SECS = 0.1

_log = logging.getLogger("telha_queue.server")


class Listener(Protocol):
    """Serves one address. Uses the queue only through sessions from a `SessionFactory`."""

    @property
    def address(self) -> str:
        """The listen address. After `open`, it includes the port actually bound."""

    @property
    def exposure(self) -> Exposure:
        """Who can connect."""

    def open(self) -> None:
        """Start serving in background threads. Raises ConfigError if the address cannot be bound."""

    def close(self, grace_secs: float) -> None:
        """Stop accepting calls and wait up to `grace_secs` for those in flight."""


class Server:
    """Serves a queue: `with Server(queue, path) as server: server.wait()`. The caller still has to close the queue.

    If the queue was opened exclusively, the server also admits processes that open it with `shared=True`. If its
    directory is deleted, the server stops serving at once.

    The server starts the queue's reaper, and still finds its tokens and sockets if the directory moves. Unlike
    `telha serve`, it does not take a directory over from a background owner.
    """

    def __init__(
        self, queue: Queue, directory: str | os.PathLike[str] | None, settings: ServerSettings | None = None
    ) -> None:
        """Create the listeners for a queue that is open in `directory`. Raises ConfigError.

        For a queue on PostgreSQL, pass None: its tokens are in the database, and socket paths are then relative to
        the working directory. Several servers can serve it at once.
        """
        reserve_standard_descriptors()
        self._queue = queue
        self._settings = _with_effective_limits(settings if settings is not None else ServerSettings(), queue)
        self._stop_requests: SimpleQueue[None] = SimpleQueue()  # reentrant, so safe to use from a signal handler
        self._exit_stack = ExitStack()
        self._deletion: InvalidPath | None = None
        path = None if directory is None else os.fspath(directory)
        self._sessions = _create_sessions(queue, path, self._settings)
        self._sessions.doctor.addresses = self._anonymous_addresses
        self.listeners = _create_listeners(self._sessions, path or os.curdir, self._settings)
        """The listeners: one per gRPC address, followed by the HTTP listener."""

    def wait(self) -> None:
        """Block until `stop` is called. Raises InvalidPath if the queue's directory is deleted."""
        # Poll, so that the main thread handles signals delivered to other threads. Before Python 3.13,
        # `SimpleQueue.get(timeout)` can block forever if a handler outlasts the timeout. A lock would not work either:
        # under gevent, a signal handler cannot release it.
        while self._deletion is None:
            with suppress(Empty):
                self._stop_requests.get_nowait()
                break
            time.sleep(_STOP_POLL_SECS)
        if self._deletion is not None:
            raise self._deletion

    def stop(self) -> None:
        """Make `wait` return. Safe to call from any thread or a signal handler."""
        self._stop_requests.put(None)

    def __enter__(self) -> Self:
        enable_loggers()
        self._queue.start_reaper()
        opened: list[Listener] = []
        directory = _directory_to_share(self._queue)
        with ExitStack() as stack:
            if directory is not None:  # closed last, so that shared clients keep working while the listeners drain
                service = Service(
                    self._queue,
                    directory,
                    role="server",
                    max_connections=self._settings.max_connections,
                    addresses=self._anonymous_addresses,
                    hints=cast(HintBoard, hints_of(self._queue).channel),
                )
                service.open()
                stack.callback(lambda: service.close(self._grace_secs()))
                for listener in self.listeners:
                    if announce := getattr(listener, "announce", None):
                        announce(os.path.join(directory, SOCKET_NAME), service.instance)
            stack.callback(lambda: _close(opened, self._grace_secs()))
            for listener in self.listeners:
                listener.open()
                opened.append(listener)
            serving = stack.pop_all()
            stack.push(serving)
            if (path := _owned_directory(self._queue)) is not None:
                closing = threading.Event()
                arguments = DirectoryHandle(os.path.realpath(path)), closing, serving
                watcher = threading.Thread(target=self._watch, args=arguments, name="telha-directory", daemon=True)
                watcher.start()
                stack.callback(watcher.join)
                stack.callback(closing.set)
            self._exit_stack = stack.pop_all()
        return self

    def __exit__(self, *error: object) -> None:
        self._exit_stack.close()

    def _anonymous_addresses(self) -> list[str]:
        """Return the loopback addresses that are open to every local user while the queue has no tokens."""
        loopback = [listener.address for listener in self.listeners if listener.exposure is Exposure.MACHINE]
        return loopback if self._settings.anonymous else []

    def _requires_token(self) -> bool:
        """Return whether any of the addresses now requires a token."""
        exposures = {listener.exposure for listener in self.listeners} - {Exposure.OWNER}
        return not all(map(self._sessions.admits_anonymous, exposures))

    def _sign_in_link(self, secret: str) -> str | None:
        """Accept `secret` as the owner's token, and return a link that uses it. None unless HTTP is on loopback."""
        http = self.listeners[-1]
        if self._settings.http is None or http.exposure is not Exposure.MACHINE:
            return None
        self._sessions.link_secret = secret
        return f"{http.address}/login?token={secret}"

    def _watch(self, directory: DirectoryHandle, closing: threading.Event, serving: ExitStack) -> None:
        while not closing.wait(_DIRECTORY_POLL_SECS):
            try:
                with suppress(OSError):  # the store reports a failing disk
                    require_files(directory)
            except InvalidPath as error:
                _log.error("stopping: %s", error)
                self._deletion = error
                self.stop()
                serving.close()  # here, because the application need not be in `wait`
                return

    def _grace_secs(self) -> float:
        return self._settings.grace_secs if self._deletion is None else 0


def import_listeners(settings: ServerSettings) -> None:
    """Load the listeners' dependencies in advance. `Server` reports any that are missing."""
    with suppress(ImportError):
        if settings.grpc:
            import_module("telha_queue.server.grpc.listener")
        if settings.http is not None:
            import_module("telha_queue.server.http.listener")
            import_module("telha_queue.server.mcp.service")


def _owned_directory(queue: Queue) -> str | None:
    """Return the directory of a queue that is open exclusively in this process, or None."""
    return directory_of(queue) if queue._engine.capabilities.single_owner else None


def _directory_to_share(queue: Queue) -> str | None:
    """Return the directory in which to admit shared clients, or None if this process does not own one."""
    path = _owned_directory(queue)
    if path is None or green_library():  # the native event loop would block every green thread
        return None
    socket = os.path.join(path, SOCKET_NAME)
    if os.path.exists(socket) and not is_dead_socket(socket):  # another Server already shares this queue
        return None
    return path


def _close(listeners: Sequence[Listener], grace_secs: float) -> None:
    """Close the listeners in parallel, since each may use the whole grace period."""
    if listeners:
        with ThreadPoolExecutor(len(listeners)) as pool:
            list(pool.map(lambda listener: listener.close(grace_secs), listeners))


def _grpc_addresses(settings: ServerSettings) -> tuple[str, ...]:
    return () if settings.grpc is None else (settings.grpc,) if isinstance(settings.grpc, str) else settings.grpc


def _with_effective_limits(settings: ServerSettings, queue: Queue) -> ServerSettings:
    """Fit the limits to the available descriptors and to the queue's largest payload."""
    sockets = 2 * len(_grpc_addresses(settings)) + 1  # each gRPC address may also have a local socket; one for HTTP
    return replace(
        settings,
        max_connections=connection_limit(settings.max_connections, sockets),
        max_message_bytes=message_limit_bytes(settings, queue.config.max_payload_bytes),
    )


def _create_sessions(queue: Queue, directory: str | None, settings: ServerSettings) -> SessionFactory:
    if directory is None or queue._engine.capabilities.has_database:
        tokens, snapshots = Tokens(queue), None
    else:
        tokens, snapshots = Tokens(directory), Snapshots(directory, settings.snapshots_dir)
    if notice := tokens.restore_notice():
        _log.warning("%s", notice)
    return SessionFactory(queue, tokens, snapshots, anonymous=settings.anonymous)


def _create_listeners(sessions: SessionFactory, directory: str, settings: ServerSettings) -> Sequence[Listener]:
    """Create the configured listeners. Their optional dependencies are imported only if needed."""
    tokens, grpc_addresses = sessions.tokens, _grpc_addresses(settings)
    listeners: list[Listener] = []
    try:
        if grpc_addresses:
            reject_green_threads("the gRPC server", "run telha serve as a separate process")
            from telha_queue.server.grpc.listener import GrpcListener

            for text in grpc_addresses:
                listeners.append(GrpcListener(sessions, _address(text, directory, tokens, settings), settings))
        if settings.http is not None:
            from telha_queue.server.http.listener import HttpListener

            address, grpc_listeners = _http_address(settings.http, directory, tokens, settings), tuple(listeners)
            listeners.append(
                HttpListener(sessions, address, settings, lambda: [listener.address for listener in grpc_listeners])
            )
    except ImportError as error:
        raise ConfigError(f"server dependencies are missing ({error}): {install_command('server')}") from error
    if not listeners:
        raise ConfigError("the server has no address to listen on: set a gRPC or an HTTP address")
    return listeners


def _http_address(text: str, directory: str, tokens: Tokens, settings: ServerSettings) -> Address:
    """Parse the HTTP address. Behind a proxy it requires a valid token, wherever it is, and no TLS."""
    if not settings.behind_proxy:
        return _address(text, directory, tokens, settings, ", or pass --behind-proxy if a proxy terminates TLS")
    if settings.tls_cert is not None and all(each.startswith("unix:") for each in _grpc_addresses(settings)):
        raise ConfigError(
            "--behind-proxy serves plain HTTP, and no gRPC address would use the certificate; "
            "omit --tls-cert, or omit --behind-proxy to serve HTTPS"
        )
    if not tokens.has_valid_token():
        command = "reinstate" if tokens.read_suspended() else "create"
        raise ConfigError(f"--behind-proxy requires a valid token, and there is none: run telha token {command}")
    return Address.parse(text, directory)._replace(is_proxied=True)


def _address(text: str, directory: str, tokens: Tokens, settings: ServerSettings, other_remedy: str = "") -> Address:
    """Parse a listen address. An address exposed to the network requires TLS and tokens."""
    address = Address.parse(text, directory)
    if address.exposure is Exposure.NETWORK:
        if settings.tls_cert is None:
            raise ConfigError(
                f"{address} is exposed to the network: provide a TLS certificate, or listen on loopback{other_remedy}"
            )
        if not tokens.is_enabled:
            raise ConfigError(f"{address} is exposed to the network and there are no tokens: run telha token create")
    return address
