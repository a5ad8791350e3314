"""Adapts grpcio to the dispatcher and converts errors to gRPC statuses.

An unauthenticated call is rejected before its request is read.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import closing
from functools import partial
from typing import Any, Never

import grpc

from telha_queue.errors import JobError
from telha_queue.server.denial_log import DENIAL_LOG
from telha_queue.server.grpc.active_calls import ActiveCalls
from telha_queue.server.grpc.caller import ServerStopping
from telha_queue.server.grpc.dispatcher import Dispatcher
from telha_queue.server.grpc.wait_limiter import WaitLimiter
from telha_queue.server.session import Session
from telha_queue.wire.messages import CALLS, SERVICE, Call
from telha_queue.wire.status_codes import code_of, details_of, utf8_safe

_PREFIX = f"/{SERVICE}/"
_MAX_PUBLIC_BYTES = 16 * 1024


class JobsService(grpc.GenericRpcHandler):
    """Routes the RPCs of `jobs.proto`."""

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
