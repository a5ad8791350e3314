"""The gRPC traffic of the `server` harness: requests for another tenant's jobs, about half of them malformed."""

from __future__ import annotations

import socket
from base64 import b64encode
from collections.abc import Callable, Sequence
from random import Random
from typing import Any, NamedTuple
from uuid import UUID

import grpc
from google.protobuf.json_format import ParseDict

from telha_queue import JobRecord, Scope
from telha_queue._internal._wire import pack_jobs
from telha_queue.errors import LeaseConflict
from telha_queue.wire import headers, messages
from telha_queue.wire.messages import CALLS, SERVICE
from telha_queue.wire.status_codes import queue_error_of

TIMEOUT_SECS = 60
MUTATED_TIMEOUT_SECS = 2
"""A mutated message may request an arbitrarily long wait, so it gets a short deadline and may exceed it."""
CONNECTIONS = 4
OVERSIZE_BYTES = 100_000
"""Exceeds the server's max_message_bytes."""
UNKNOWN_PATHS = (
    f"/{SERVICE}/Nothing",
    "/telha.jobs.v2.Jobs/Get",
    "/",
    "/grpc.health.v1.Health/Shut",
    f"/{SERVICE}/../Get",
)
HTTP2_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
INTERNAL_ERRORS = (grpc.StatusCode.INTERNAL, grpc.StatusCode.UNKNOWN)
RawRequest = tuple[str, bytes]
"""A method path and a serialized request."""
Mutator = Callable[[bytes, Random], bytes]


class Response(NamedTuple):
    category: str
    """The name of the counter to increment."""
    text: bytes
    """Everything that the server sent back."""
    failure: str = ""
    job_id: UUID | None = None
    """The id of the job, if an enqueue was acknowledged."""


class GrpcFuzzer:
    """Sends requests with a tenant's token, a second token for the same scope, and invalid tokens."""

    def __init__(self, address: str, tokens: Sequence[str], own: Scope, foreign: Sequence[JobRecord]) -> None:
        self._address = address
        self._token, self._second_token = tokens
        self._own = own
        self._requests = [
            frame for job in foreign for scope in (job.scope, own) for frame in build_requests(job, scope)
        ]
        self._requests += [(path, b"") for path in UNKNOWN_PATHS]
        options = [("grpc.use_local_subchannel_pool", 1)]
        self._channels = [grpc.insecure_channel(address, options) for _ in range(CONNECTIONS)]

    def close(self) -> None:
        for channel in self._channels:
            channel.close()

    def send(self, rng: Random, mutate: Mutator) -> Response:
        """Send one random request."""
        roll, (path, message) = rng.random(), rng.choice(self._requests)
        token = self._token if rng.random() < 0.8 else rng.choice((self._token[:-1] + "!", "", "telha_00000000_x"))
        if roll < 0.002:
            return self._check_replay(rng)
        if roll < 0.005:
            response = self._call(rng, path, message + bytes(OVERSIZE_BYTES), token, TIMEOUT_SECS)
            return (
                response._replace(failure=f"{path} accepted {OVERSIZE_BYTES} bytes")
                if response.category == "calls OK"
                else response
            )
        if roll < 0.05:
            return Response("raw HTTP/2", self._send_raw(mutate(raw_grpc_request(path, message, token), rng)))
        if roll < 0.5:
            return self._call(rng, path, mutate(message or b"\0", rng), token, MUTATED_TIMEOUT_SECS)
        return self._call(rng, path, message, token, TIMEOUT_SECS)

    def _call(self, rng: Random, path: str, message: bytes, token: str, wait_secs: float) -> Response:
        """Make a call on one of the shared channels."""
        call = rng.choice(self._channels).unary_unary(path)
        try:
            reply = call(message, metadata=(headers.with_token(token),), timeout=wait_secs)
        except grpc.RpcError as rpc_error:
            code, error = rpc_error.code(), queue_error_of(rpc_error)
            text = f"{rpc_error.details()} {rpc_error.trailing_metadata()}".encode()
            if code in INTERNAL_ERRORS:
                return Response(
                    "internal errors", text, f"{path} with {message[:300]!r} returned {code}: {text[:300]!r}"
                )
            if code is grpc.StatusCode.DEADLINE_EXCEEDED and error is None and wait_secs == TIMEOUT_SECS:
                return Response("hangs", text, f"no response to {path} with {message[:300]!r}")
            return Response(f"calls {code.name}", text)
        failure = "" if token == self._token else f"{path} accepted the invalid token {token!r}"
        enqueue = CALLS["Enqueue"]
        job_id = UUID(bytes=enqueue.decode_reply(reply).job_id) if path == enqueue.path else None
        return Response("calls OK", reply or b"", failure, job_id)  # a stream may end without a message

    def _check_replay(self, rng: Random) -> Response:
        """Check that a lease completes its job only once, and only with the token that acquired it."""
        scope = messages.Scope(key=self._own.key)
        outcomes: list[str] = []

        def invoke(token: str, name: str, **fields: Any) -> Any:
            call = CALLS[name]
            stub = rng.choice(self._channels).unary_unary(call.path, None, call.decode_reply)
            request = _request_class(name)(**fields).SerializeToString()
            return stub(request, metadata=(headers.with_token(token),), timeout=TIMEOUT_SECS)

        invoke(self._token, "Enqueue", scope=scope, job={"kind": "replay"})
        leased = invoke(self._token, "LeaseMany", scope=scope, kinds={"exact": ["replay"]}, worker_id="w").jobs
        for job in leased:
            for token in (self._second_token, self._token, self._token, self._second_token):
                try:
                    invoke(token, "Complete", lease=job.lease)
                    outcomes.append("done")
                except grpc.RpcError as rpc_error:
                    outcomes.append("lost" if isinstance(queue_error_of(rpc_error), LeaseConflict) else str(rpc_error))
        correct = not leased or outcomes == ["lost", "done", "lost", "lost"]
        return Response(
            "replays", b"", "" if correct else f"completing one lease twice with each token gave {outcomes}"
        )

    def _send_raw(self, frame: bytes) -> bytes:
        """Send bytes on a new connection, half-close it, and return everything received."""
        response = b""
        host, _, port = self._address.rpartition(":")
        try:
            with socket.create_connection((host, int(port)), TIMEOUT_SECS) as connection:
                connection.sendall(frame)
                connection.shutdown(socket.SHUT_WR)
                while part := connection.recv(65536):
                    response += part
        except ConnectionError:
            pass
        return response


def build_requests(job: JobRecord, scope: Scope) -> list[RawRequest]:
    """Return a well-formed request for every method, addressed to the given job and scope."""
    job_id, key = _base64(job.job_id.bytes), {"key": _base64(scope.key)}
    lease = {"scopeKey": key["key"], "jobId": job_id, "workerId": "w", "leaseGeneration": 1}
    fields = {
        "scope": key,
        "jobId": job_id,
        "jobIds": [job_id],
        "lease": lease,
        "leases": [lease],
        "workerId": "w",
        "job": {"kind": "mail"},
        "jobs": [{"kind": "mail"}],
        "failures": [{"lease": lease, "error": "no"}],
        "changes": [{"cancel": {"scope": key, "jobId": job_id}}],
        "puts": [{"family": "f", "key": job_id}],
        "kind": "bank",
        "action": "purge",
        "family": "f",
        "name": "s",
        "error": "no",
        "limit": 5,
        "priority": 0,
    }
    requests = []
    for name, call in CALLS.items():
        overrides = {"limit": "s"} if name == "Throttle" else {}  # a limit's name, not a page size
        request = ParseDict(fields | overrides, _request_class(name)(), ignore_unknown_fields=True)
        if name == "OperateMany":
            request.packed = pack_jobs([job])
        requests.append((call.path, request.SerializeToString()))
    return requests


def raw_grpc_request(path: str, message: bytes, token: str) -> bytes:
    """Return the raw bytes of an HTTP/2 connection that makes one gRPC call."""
    header_values = {
        ":method": "POST",
        ":scheme": "http",
        ":path": path,
        ":authority": "localhost",
        "te": "trailers",
        "content-type": "application/grpc",
        "authorization": f"Bearer {token}",
    }
    fields = b"".join(b"\0" + _hpack_string(name) + _hpack_string(value) for name, value in header_values.items())
    data = b"\0" + len(message).to_bytes(4, "big") + message
    return HTTP2_PREFACE + _http2_frame(4, 0, 0, b"") + _http2_frame(1, 4, 1, fields) + _http2_frame(0, 1, 1, data)


def _http2_frame(kind: int, flags: int, stream: int, body: bytes) -> bytes:
    return len(body).to_bytes(3, "big") + bytes((kind, flags)) + stream.to_bytes(4, "big") + body


def _hpack_string(text: str) -> bytes:
    """Encode an HPACK string literal of up to 126 bytes, without Huffman coding."""
    return bytes((len(text),)) + text.encode()


def _base64(value: bytes) -> str:
    return b64encode(value).decode()


def _request_class(name: str) -> Any:
    return getattr(messages, messages.POOL.FindServiceByName(SERVICE).FindMethodByName(name).input_type.name)
