"""Transport-independent call processing: authenticate, decode, deduplicate retries, run the handler and encode."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Generator, Iterator, Mapping
from functools import partial
from typing import Any
from uuid import uuid4

from google.protobuf.message import DecodeError

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue._internal.version import __version__
from telha_queue.errors import InvalidArgument, JobError, StorageError
from telha_queue.server.access import OWNER
from telha_queue.server.address import Exposure, proxy_header
from telha_queue.server.grpc.bounds import check_bounds
from telha_queue.server.grpc.caller import Caller
from telha_queue.server.grpc.handlers import HANDLERS
from telha_queue.server.grpc.lease_stream import LeaseSupplier, lease_stream
from telha_queue.server.grpc.reply_cache import ReplyCache
from telha_queue.server.session import Session, SessionFactory, serve_call
from telha_queue.wire import headers, messages
from telha_queue.wire.features import FEATURES
from telha_queue.wire.messages import Call

_log = logging.getLogger("telha_queue.server")


class Dispatcher:
    """Executes calls for a gRPC listener and its local socket. Thread-safe."""

    def __init__(self, sessions: SessionFactory, exposure: Exposure, max_message_bytes: int, local_socket: str) -> None:
        self.max_message_bytes = max_message_bytes
        self._sessions = sessions
        self._exposure = exposure
        self._local_socket = local_socket
        self.shared_service = b"", b""
        """The path and instance id of the shared-mode socket, if there is one to announce."""
        self._replies = ReplyCache()
        self.server_id = uuid4().hex
        self._handlers = {"Greet": self._greet, **HANDLERS}
        self._is_closing = False

    def close(self) -> None:
        """Interrupt blocked calls at shutdown, so that their clients reconnect."""
        self._is_closing = True
        self._sessions.close()

    def authenticate(self, metadata: Mapping[str, str]) -> Session:
        """Open a session for the caller identified by the headers. Raises Unauthenticated."""
        return self._sessions.open(headers.token_of(metadata), self._exposure, proxy_header(metadata))

    def execute(
        self, call: Call, session: Session, metadata: Mapping[str, str], data: bytes, *hooks: Callable[[], Any]
    ) -> bytes:
        """Execute a unary call. `hooks` are the `is_connected` and `wait_slot` of its `Caller`.

        Raises the queue's errors. An unexpected exception is logged and raised as a generic JobError.
        """
        handler, caller = (
            self._handlers[call.name],
            Caller(session, headers.ROWS in metadata, self._is_stopping, *hooks),
        )
        handler = partial(serve_call, session, handler, sends_records=True)
        if headers.SKIP_LOCKED in metadata:
            handler = partial(skipping_locked, handler)
        try:
            request = decode_request(call, data)
            call_id = metadata.get(headers.CALL)
            if call.is_idempotent or call_id is None:
                return call.encode_reply(handler(caller, request))
            first_attempt_at = self._first_attempt_at(metadata)
            return self._replies.run_once(
                (session.principal.name, call_id), first_attempt_at, lambda: call.encode_reply(handler(caller, request))
            )
        except JobError:
            raise
        except Exception as error:
            raise internal_error(call) from error

    def forget(self, session: Session, metadata: Mapping[str, str]) -> None:
        """Drop a call's cached reply once the client has received it."""
        if headers.CALL in metadata:
            self._replies.forget((session.principal.name, metadata[headers.CALL]))

    def stream(
        self, call: Call, session: Session, metadata: Mapping[str, str], data: Iterator[bytes]
    ) -> Generator[bytes]:
        """Serve a LeaseStream call over gRPC."""
        caller = Caller(session, headers.ROWS in metadata, self._is_stopping)
        for reply in lease_stream(
            caller, map(partial(decode_request, call), data), partial(self.authenticate, metadata)
        ):
            yield call.encode_reply(reply)

    def supplier(self, call: Call, session: Session, metadata: Mapping[str, str], first: bytes) -> LeaseSupplier:
        """Start a LeaseStream call for the local transport, which drives the stream itself."""
        caller = Caller(session, headers.ROWS in metadata, self._is_stopping)
        return LeaseSupplier(caller, decode_request(call, first), partial(self.authenticate, metadata))

    def _is_stopping(self) -> bool:
        return self._is_closing

    def _first_attempt_at(self, metadata: Mapping[str, str]) -> float | None:
        """Return when a retried call was first sent. Raises StorageError if it went to another server instance."""
        retry = headers.repeated_of(metadata)
        if retry is None:
            return None
        server_id, age_secs = retry
        if server_id != self.server_id:
            raise StorageError("the server restarted; whether the call ran is unknown", outcome="unknown")
        return time.monotonic() - age_secs

    def _greet(self, caller: Caller, request: Any) -> Any:
        config = caller.session.config
        settings = {
            name: str(value) for name, value in config._asdict().items() if isinstance(value, (str, int, float))
        }
        # The shared-mode socket has no sessions. On a Unix socket, no change to the tokens can restrict the owner.
        shared_socket, shared_instance = self.shared_service if caller.session.principal is OWNER else (b"", b"")
        return messages.Greeting(
            version=__version__,
            now=caller.session.now_us(),
            server_id=self.server_id,
            last_seen=caller.session.last_seen_us(),
            settings=settings,
            max_message_bytes=self.max_message_bytes,
            local_socket=self._local_socket,
            shared_socket=shared_socket,
            shared_instance=shared_instance,
            features=FEATURES,
        )


def internal_error(call: Call) -> JobError:
    """Log the current exception and return a generic error, so that its details do not reach the client."""
    _log.exception("call to %s failed", call.path)
    return JobError("internal server error; see the server log")


def decode_request(call: Call, data: bytes) -> Any:
    """Decode a request. Failures are not logged, because a client could flood the log with them."""
    try:
        check_bounds(call.request_descriptor, data)
        return call.decode_request(data)
    except DecodeError:
        raise InvalidArgument(f"cannot decode the request for {call.name}") from None
