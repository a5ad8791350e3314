"""The `server` harness: malformed and unauthorized requests to a server that it starts on the loopback interface.

The client has a token for one scope and knows the job ids of another. No response may reveal the other tenant's data,
none of that data may change, the server must not have an internal error, and every acknowledged job must be stored.

Most requests use gRPC (grpc_requests.py). Each HTTP request has its own connection, because the end of a malformed
request is ambiguous.
"""

from __future__ import annotations

import json
import logging
import socket
import threading
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from random import Random
from urllib.parse import urlsplit
from uuid import UUID

from telha_queue import JobRecord, JobSpec, Queue, QueueConfig, Scope
from telha_queue.errors import JobNotFound
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.torture.harness import Harness, Request, Result
from tests.torture.server.grpc_requests import GrpcFuzzer

OWN, FOREIGN = Scope.named("own"), Scope.named("foreign")
SECRET = "the other tenant's secret"
THREADS = 16
TIMEOUT_SECS = 60
SETTINGS = ServerSettings(
    grpc="127.0.0.1:0", http="127.0.0.1:0", header_secs=1, idle_secs=1, grace_secs=5, max_message_bytes=65_536
)
HTTP_SHARE = 0.05
CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024)
ALLOWED = (Permission.READ, Permission.WRITE, Permission.ENQUEUE, Permission.LEASE)
ITEMS = "/v1/work-items"
JOB = {"kind": "mail", "payload": "x"}


class RequestFuzzer:
    """Sends requests to one server and collects the failures."""

    def __init__(self, queue: Queue, server: Server, tokens: Sequence[str], request: Request) -> None:
        self.queue = queue
        self.request = request
        self.token = tokens[0]
        endpoint = urlsplit(server.listeners[-1].address)
        self.endpoint = endpoint.hostname, endpoint.port
        self.foreign = list(queue.enqueue_many(FOREIGN, [JobSpec("bank", SECRET.encode())] * 5))
        self.before = rows(queue, FOREIGN)
        self.grpc = GrpcFuzzer(server.listeners[0].address, tokens, OWN, self.foreign)
        self.stored: set[UUID] = set()
        self.counters = Counter[str]()
        self.failures: list[str] = []
        self.lock = threading.Lock()

    def send(self, number: int) -> None:
        """Send one request and check its response."""
        rng = self.request.rng("frame", number)
        if rng.random() < HTTP_SHARE:
            self.send_http(number, rng)
            return
        response = self.grpc.send(rng, mutate)
        with self.lock:
            self.counters[response.category] += 1
            if response.failure or SECRET.encode() in response.text:
                self.failures.append(f"request {number}: {response.failure or response.text[:300]!r}")
            if response.job_id:
                self.stored.add(response.job_id)

    def send_http(self, number: int, rng: Random) -> None:
        data = self.build_http_request(rng)
        is_mutated = rng.random() < 0.7
        if is_mutated:
            data = mutate(data, rng)
        response = self.send_raw(data)
        head, _, body = response.partition(b"\r\n\r\n")
        status = head[9:12].decode(errors="replace")
        with self.lock:
            self.counters[f"HTTP {status[:1]}xx" if status[:1].isdigit() else "closed without a response"] += 1
            if SECRET.encode() in response or status == "500":
                self.failures.append(f"request {number}: {data[:300]!r} returned {response[:300]!r}")
            elif status == "201" and not is_mutated:
                self.stored.add(UUID(json.loads(body)["job_id"]))

    def build_http_request(self, rng: Random) -> bytes:
        """Return a random well-formed request."""
        job = rng.choice(self.foreign).job_id
        scope = rng.choice(("own", "foreign", "system", str(FOREIGN.tenant_id)))
        method, path, document = rng.choice(
            (
                ("GET", f"{ITEMS}?scope={scope}&limit=5", None),
                ("GET", f"{ITEMS}/{job}", None),
                ("GET", f"/v1/counts?scope={scope}&by_kind=1", None),
                (
                    "GET",
                    rng.choice(("/metrics", "/openapi.json", "/", "/jobs", f"/jobs/{job}", "/../telha.tokens")),
                    None,
                ),
                ("POST", f"{ITEMS}/{job}/{rng.choice(('retry', 'cancel'))}", {}),
                ("POST", f"{ITEMS}/{job}/reschedule", {"priority": 0}),
                ("POST", ITEMS, JOB | {"scope": scope}),
                ("POST", ITEMS, JOB),
                ("POST", f"/v1/{rng.choice(('pause', 'resume'))}", {"scope": scope, "kind": "bank"}),
                ("POST", "/mcp", mcp_tool_call("show_work_item", {"id": str(job)})),
                ("POST", "/mcp", mcp_tool_call("retry_work_item", {"id": str(job)})),
            )
        )
        token = rng.choice((self.token, self.token, self.token[:-1] + "!", "", "telha_00000000_x"))
        body = b"" if document is None else json.dumps(document).encode()
        head = [f"{method} {path} HTTP/1.1", "Host: localhost", "Connection: close", f"Authorization: Bearer {token}"]
        if document is not None:
            accepted = "application/json, text/event-stream"
            head += ["Content-Type: application/json", f"Accept: {accepted}", f"Content-Length: {len(body)}"]
        return "\r\n".join([*head, "", ""]).encode() + body

    def send_raw(self, data: bytes) -> bytes:
        """Send raw bytes and read until the server closes the connection."""
        response = b""
        try:
            with socket.create_connection(self.endpoint, TIMEOUT_SECS) as connection:
                connection.sendall(data)
                while part := connection.recv(65536):
                    response += part
        except ConnectionError:
            pass
        except TimeoutError:
            with self.lock:
                self.counters["hangs"] += 1
                self.failures.append(f"the connection was still open after {TIMEOUT_SECS} s: {data[:300]!r}")
        return response

    def result(self, done: int, error_log: list[str]) -> Result:
        """Check the final state of the queue."""
        self.failures += [f"the server logged an error: {message}" for message in error_log]
        if rows(self.queue, FOREIGN) != self.before:
            self.failures.append("the other tenant's jobs changed")
        phantom = sum(self.queue.counts(Scope.SYSTEM).values())
        paused = [pause for pause in self.queue.paused() if pause.scope != OWN]
        if phantom or paused:
            self.failures.append(f"unauthorized changes: {phantom} jobs in the system scope, pauses {paused}")
        lost = sum(not job_exists(self.queue, job_id) for job_id in self.stored)
        if lost:
            self.failures.append(f"{lost} acknowledged jobs are missing")
        hangs = self.counters.pop("hangs", 0)
        failures, counters = tuple(self.failures), dict(self.counters)
        return Result(done, len(self.stored), lost, phantom, hangs=hangs, counters=counters, failures=failures)


class ErrorLog(logging.Handler):
    """Collects logged errors. Each one means that the server did not handle a request cleanly."""

    def __init__(self) -> None:
        super().__init__(logging.ERROR)
        self.messages: list[str] = []

    def emit(self, record: logging.LogRecord) -> None:
        self.messages.append(logging.Formatter().format(record)[-1500:])


def run(request: Request) -> Result:
    directory, error_log = request.folder / "queue", ErrorLog()
    logging.getLogger().addHandler(error_log)
    try:
        with Queue.open(directory, CONFIG) as queue:
            tokens = [Tokens(directory).create(name, [OWN], ALLOWED) for name in ("tenant", "second")]
            with Server(queue, directory, SETTINGS) as server, ThreadPoolExecutor(THREADS) as pool:
                fuzzer = RequestFuzzer(queue, server, tokens, request)
                for _ in pool.map(fuzzer.send, range(request.cycles)):
                    if fuzzer.failures:
                        pool.shutdown(cancel_futures=True)
                        break
                fuzzer.grpc.close()
                readiness = fuzzer.send_raw(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                if not readiness.endswith(b"\r\n\r\nready\n"):
                    fuzzer.failures.append(f"the server is not ready after the run: {readiness!r}")
            return fuzzer.result(request.cycles, error_log.messages)
    finally:
        logging.getLogger().removeHandler(error_log)


def mutate(data: bytes, rng: Random) -> bytes:
    """Randomly replace, duplicate, delete or insert bytes, and sometimes truncate."""
    changed = bytearray(data)
    for _ in range(rng.choice((1, 1, 2, 5, 20))):
        at = rng.randrange(len(changed))
        match rng.randrange(4):
            case 0:
                changed[at] = rng.randrange(256)
            case 1:
                changed[at:at] = changed[at : at + rng.randrange(1, 40)]
            case 2:
                del changed[at : at + rng.randrange(1, 10)]
            case 3:
                changed[at:at] = rng.choice((b"\r\n", b"\0", b"%00", b"Transfer-Encoding: chunked\r\n", b"\xff" * 9))
        changed = changed or bytearray(b"\r")
    return bytes(changed[: rng.randrange(1, len(changed) + 1)] if rng.random() < 0.1 else changed)


def mcp_tool_call(tool: str, arguments: dict[str, str]) -> dict[str, object]:
    return {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": tool, "arguments": arguments}}


def rows(queue: Queue, scope: Scope) -> list[tuple[bytes, bytes]]:
    return [(job.key, job.value) for job in queue.list(scope, limit=1000)]


def job_exists(queue: Queue, job_id: UUID) -> bool:
    try:
        return isinstance(queue.get(OWN, job_id), JobRecord)
    except JobNotFound:
        return False


HARNESS = Harness(
    name="server",
    description="Sends malformed and cross-tenant gRPC and HTTP requests",
    unit="requests",
    ci=1500,
    nightly=1_000_000,
    run=run,
)
