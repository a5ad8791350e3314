"""The Unix-socket transport for a local server, and its fallback to gRPC."""

from __future__ import annotations

import os
import socket
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from telha_queue import Queue, Scope
from telha_queue.client import LeaseStream
from telha_queue.errors import StoreClosed
from telha_queue.wire import messages
from telha_queue.wire.frames import FramedSocket
from tests.client.conftest import RestartableServer, run_life_cycle
from tests.conftest import TIMEOUT_SECS

pytestmark = pytest.mark.usefixtures("rpcs_only")

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


@contextmanager
def raw_connection(served: RestartableServer) -> Iterator[Callable[..., Any]]:
    """Open a local-transport connection and yield `call(name, request, **headers)`, which returns the reply."""
    with socket.socket(socket.AF_UNIX) as sock:
        sock.settimeout(TIMEOUT_SECS)
        sock.connect(served.local)
        frames = FramedSocket(sock)
        assert frames.receive()

        def call(name: str, request: bytes = b"", **headers: str) -> Any:
            encoded = [messages.Header(name=header.replace("_", "-"), value=value) for header, value in headers.items()]
            frames.send(messages.LocalCall(name=name, headers=encoded, request=request).SerializeToString())
            return messages.LocalReply.FromString(frames.receive() or b"")

        yield call


def record_grpc_calls(queue: Queue, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return a list that collects the name of each later call made over gRPC."""
    transport: Any = queue._engine.transport  # type: ignore[attr-defined]
    names = []
    attempt = super(type(transport), transport)._attempt

    def record(name: str, *args: Any, **kwargs: Any) -> Any:
        names.append(name)
        return attempt(name, *args, **kwargs)

    monkeypatch.setattr(
        "telha_queue.client.transport.Transport._attempt", lambda transport, *args, **kwargs: record(*args, **kwargs)
    )
    return names


@pytest.mark.linux
def test_local_calls_bypass_grpc(connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch) -> None:
    queue = connect()
    names = record_grpc_calls(queue, monkeypatch)
    run_life_cycle(queue)
    assert names == []


@pytest.mark.linux
def test_missing_local_socket_falls_back_to_grpc(
    served: RestartableServer, connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    os.unlink(served.local)
    queue = connect()
    names = record_grpc_calls(queue, monkeypatch)
    run_life_cycle(queue)
    assert names[-1] == "Complete"


@pytest.mark.linux
def test_connection_limit_falls_back_to_grpc(
    served: RestartableServer, connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    served.stop()
    served.start(max_connections=1)
    queue = connect()
    queue.enqueue(GLOBEX, "mail")
    leases = iter(LeaseStream(queue, GLOBEX, worker_id="w"))
    next(leases)  # The stream now occupies the only connection.
    names = record_grpc_calls(queue, monkeypatch)
    run_life_cycle(queue)
    assert names == ["EnqueueMany", "LeaseMany", "CompleteMany", "Complete"]


@pytest.mark.linux
def test_local_socket_of_other_server_is_not_used(
    served: RestartableServer, connect: Callable[..., Queue], tmpfs_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The two sockets can be mounted separately, so they may belong to different servers."""
    other = RestartableServer(tmpfs_path / "other")
    other.start()
    os.replace(other.local, served.local)
    queue = connect()
    names = record_grpc_calls(queue, monkeypatch)
    run_life_cycle(queue)
    assert "EnqueueMany" in names
    assert other.queue.list() == []
    other.stop()


@pytest.mark.quick
@pytest.mark.linux
def test_local_socket_is_owner_only(served: RestartableServer) -> None:
    assert os.stat(served.local).st_mode & 0o777 == 0o600


@pytest.mark.linux
def test_malformed_frame_closes_only_its_connection(served: RestartableServer, connect: Callable[..., Queue]) -> None:
    for encoded in (b"\xff\xff\xff\xff", b"\x02\0\0\0\xff\xff", b"\x05\0\0\0half"):
        with socket.socket(socket.AF_UNIX) as sock:
            sock.settimeout(TIMEOUT_SECS)
            sock.connect(served.local)
            frames = FramedSocket(sock)
            assert frames.receive()
            sock.sendall(encoded)
            frames.close_send()
            assert frames.receive() is None
    run_life_cycle(connect())


@pytest.mark.linux
def test_unknown_local_call_is_rejected(served: RestartableServer) -> None:
    with raw_connection(served) as call:
        assert call("Later").problem.error == "InvalidArgument"


@pytest.mark.linux
def test_reply_is_cached_until_next_call(served: RestartableServer) -> None:
    """Only a connection's last call can be retried, so only its reply is cached for deduplication."""

    def enqueue(call: Callable[..., Any], call_id: str) -> bytes:
        request = messages.EnqueueRequest(scope=messages.Scope(key=ACME.key), job=messages.NewJob(kind="mail"))
        reply = call("Enqueue", request.SerializeToString(), telha_call=call_id).reply
        return bytes(messages.Job.FromString(reply).job_id)

    with raw_connection(served) as call:
        first, last = enqueue(call, "c1"), enqueue(call, "c2")
    with raw_connection(served) as call:
        assert enqueue(call, "c2") == last
        assert enqueue(call, "c1") != first


@pytest.mark.quick
def test_frames_of_any_size_arrive_intact(run_concurrently: Callable[..., Any]) -> None:
    sockets = socket.socketpair()
    sender, receiver = map(FramedSocket, sockets)
    sizes = [0, 1, 65_531, 65_532, 65_533, 3_000_000, 5]
    with sockets[0], sockets[1]:

        def send() -> None:
            for size in sizes:
                sender.send(b"x" * size)
            sender.close_send()

        def receive() -> list[int]:
            lengths = []
            while (message := receiver.receive()) is not None:
                lengths.append(len(message))
            return lengths

        assert run_concurrently(send, receive)[1] == sizes


def test_closing_queue_ends_stream(
    served: RestartableServer, connect: Callable[..., Queue], run_concurrently: Callable[..., Any]
) -> None:
    queue = connect()
    served.queue.enqueue(ACME, "mail")
    started = threading.Event()

    def read() -> None:
        leases = iter(LeaseStream(queue, ACME, worker_id="w"))
        next(leases)
        started.set()
        with pytest.raises(StoreClosed):
            next(leases)

    def close() -> None:
        assert started.wait(TIMEOUT_SECS)
        queue.close()

    run_concurrently(read, close)


FORK_SCRIPT = """
import os, sys
from telha_queue import JobSpec, JobState, Scope, connect
from telha_queue.client import LeaseStream

ACME = Scope.named("acme")
queue = connect(sys.argv[1])
queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
leases = iter(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=3))
held = next(leases)
if os.fork() == 0:
    sys.exit()  # Exiting closes every open queue.
os.wait()
queue.complete_many(held + next(leases) + next(leases))
print(queue.counts(ACME)[JobState.COMPLETED])
"""


def test_forked_child_exit_keeps_parent_connections_open(served: RestartableServer) -> None:
    result = subprocess.run(
        [sys.executable, "-c", FORK_SCRIPT, served.address], capture_output=True, text=True, timeout=60
    )
    assert result.stdout == "3\n", result.stderr
