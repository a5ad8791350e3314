"""One client connection on the local socket. Its calls are served sequentially."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial
from typing import Any

from google.protobuf.message import DecodeError

from telha_queue.errors import InvalidArgument, JobError, TooBusy, short_repr
from telha_queue.server.denial_log import DENIAL_LOG
from telha_queue.server.grpc.bounds import check_bounds
from telha_queue.server.grpc.caller import DISCONNECT_POLL_SECS, ServerStopping
from telha_queue.server.grpc.dispatcher import Dispatcher, decode_request, internal_error
from telha_queue.server.grpc.lease_stream import LeaseSupplier
from telha_queue.wire import messages
from telha_queue.wire.frames import FramedSocket
from telha_queue.wire.messages import CALLS, Call
from telha_queue.wire.status_codes import problem_of

_log = logging.getLogger("telha_queue.server")


class LocalConnection:
    """Served by one thread at a time. Calls `detach` before blocking, so that other connections are not delayed."""

    def __init__(self, dispatcher: Dispatcher, frames: FramedSocket, detach: Callable[[LocalConnection], bool]) -> None:
        self.frames = frames
        self._dispatcher = dispatcher
        self._detach = partial(detach, self)
        self._forget_reply: Callable[[], None] = _no_op
        """Drops the previous call's reply from the reply cache."""
        self._stream: _Stream | None = None
        """Set once the connection is dedicated to a LeaseStream call."""

    def serve_one(self) -> bool:
        """Receive and serve one message. Returns False if the connection should be closed."""
        keep_open = self._serve_one()
        if not keep_open and self._stream is not None:
            self._stream.supplier.end()
        return keep_open

    def _serve_one(self) -> bool:
        try:
            call = self._receive()
            if call is None:
                return False
            if self._stream is not None:
                self._stream.on_request(call.request)
                return True
            self._forget_reply()  # a new call implies that the previous reply arrived
            self._forget_reply = _no_op
            self._execute(str(call.name), call.request, {header.name: header.value for header in call.headers})
        except (OSError, DecodeError, ServerStopping):
            return False
        except JobError as error:
            _send_error(self.frames, error)
            return self._stream is None
        except Exception:  # noqa: BLE001  # the thread also serves other connections
            _log.exception("local connection failed")
            return False
        return True

    def _receive(self) -> Any:
        """Return the next `LocalCall`, or None. Its request stays encoded until the caller is authenticated."""
        message = self.frames.receive()
        if message is None:
            return None
        check_bounds(messages.LocalCall.DESCRIPTOR, message)
        return messages.LocalCall.FromString(message)

    def _execute(self, name: str, request: bytes, metadata: dict[str, str]) -> None:
        call = CALLS.get(name)
        if call is None:
            raise InvalidArgument(f"unknown call {short_repr(name)}")
        session = self._dispatcher.authenticate(metadata)
        # Let concurrent calls share the fsync, and go on during an erase.
        if name in ("Flush", "Erase") or session.config.durability == "sync":
            self._detach()
        if name == "LeaseStream":
            self._stream = _Stream(self._dispatcher.supplier(call, session, metadata, request), call, self.frames)
            self._stream.send()
            return
        reply = self._dispatcher.execute(call, session, metadata, request, self.frames.is_open, self._wait)
        _send(self.frames, reply)
        self._forget_reply = partial(self._dispatcher.forget, session, metadata)

    def _wait(self) -> AbstractContextManager[None]:
        if not self._detach():
            raise TooBusy("the server cannot start a thread for a blocking call; retry later")
        return nullcontext()


class _Stream:
    """A lease stream. The connection's thread sends ready jobs; a temporary thread waits when there are none."""

    def __init__(self, supplier: LeaseSupplier, call: Call, frames: FramedSocket) -> None:
        self.supplier = supplier
        self._call = call
        self._frames = frames
        self._lock = threading.Lock()
        self._is_waiting = False

    def on_request(self, data: bytes) -> None:
        """Apply the client's credit and acknowledgement, then send ready jobs."""
        self.supplier.on_request(decode_request(self._call, data))
        self.send()

    def send(self) -> None:
        """Send ready jobs while there is credit. Raises the queue's errors and TooBusy."""
        with self._lock:
            if self._is_waiting:  # the waiting thread will send them
                return
        try:
            while (reply := self.supplier.lease()) is not None:
                _send(self._frames, self._call.encode_reply(reply))
                if self._frames.is_readable():  # read first, or both ends could block on full send buffers
                    return
            if self.supplier.may_send:
                self._start_waiting()
        except OSError:
            self.supplier.on_send_failure()
        except JobError:
            self.supplier.abort()
            raise

    def _start_waiting(self) -> None:
        self._is_waiting = True
        try:
            threading.Thread(target=self._wait, name="telha-supply", daemon=True).start()
        except RuntimeError:
            raise TooBusy("the server cannot start a thread to wait for jobs; retry later") from None

    def _wait(self) -> None:
        try:
            while True:
                reply = self.supplier.lease(DISCONNECT_POLL_SECS)
                if reply is not None:
                    _send(self._frames, self._call.encode_reply(reply))
                with self._lock:
                    if not self.supplier.may_send:
                        self._is_waiting = False
                        return
        except OSError:
            self.supplier.on_send_failure()
        except Exception as error:  # noqa: BLE001  # reported to the client
            self.supplier.abort()
            _send_error(self._frames, error if isinstance(error, JobError) else internal_error(self._call))
            self._frames.shutdown()


def _no_op() -> None:
    pass


def _send(frames: FramedSocket, reply: bytes) -> None:
    frames.send(messages.LocalReply(reply=reply).SerializeToString())


def _send_error(frames: FramedSocket, error: JobError) -> None:
    DENIAL_LOG.record(error)
    with suppress(OSError):  # the client has disconnected
        frames.send(messages.LocalReply(problem=problem_of(error)).SerializeToString())
