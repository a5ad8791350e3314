"""Calls on the same machine: by a socket of their own where there is one, and by gRPC where there is none."""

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
from tests.client.conftest import Served, through_its_life
from tests.conftest import PATIENCE_SECS

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


@contextmanager
def caller(served: Served) -> Iterator[Callable[..., Any]]:
    """A connection of its own: ask(name, request, header=value) returns the answer."""
    with socket.socket(socket.AF_UNIX) as connected:
        connected.settimeout(PATIENCE_SECS)
        connected.connect(served.local)
        frames = FramedSocket(connected)
        assert frames.receive()

        def ask(name: str, request: bytes = b"", **told: str) -> Any:
            sent = [messages.Header(name=header.replace("_", "-"), value=value) for header, value in told.items()]
            frames.send(messages.LocalCall(name=name, headers=sent, request=request).SerializeToString())
            return messages.LocalReply.FromString(frames.receive() or b"")

        yield ask


def counted(queue: Queue, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The names of the calls that gRPC does from now on."""
    transport: Any = queue._engine.transport  # type: ignore[attr-defined]
    names = []
    do = super(type(transport), transport)._attempt

    def noted(name: str, *how: Any, **more: Any) -> Any:
        names.append(name)
        return do(name, *how, **more)

    monkeypatch.setattr(
        "telha_queue.client.transport.Transport._attempt", lambda transport, *how, **more: noted(*how, **more)
    )
    return names


def test_no_call_on_the_same_machine_goes_by_grpc(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = connect()
    names = counted(queue, monkeypatch)
    through_its_life(queue)
    assert names == []


def test_where_the_socket_is_not_there_grpc_does_them(
    served: Served, connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    os.unlink(served.local)
    queue = connect()
    names = counted(queue, monkeypatch)
    through_its_life(queue)
    assert names[-1] == "Complete"


def test_beyond_the_limit_of_connections_grpc_does_them(
    served: Served, connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    served.stop()
    served.start(max_connections=1)
    queue = connect()
    queue.enqueue(GLOBEX, "mail")
    leases = iter(LeaseStream(queue, GLOBEX, worker_id="w"))
    next(leases)  # it has the connection to itself
    names = counted(queue, monkeypatch)
    through_its_life(queue)
    assert names == ["EnqueueMany", "LeaseMany", "CompleteMany", "Complete"]


def test_a_socket_of_another_server_gets_no_calls(
    served: Served, connect: Callable[..., Queue], quick_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Sockets may be mounted one by one."""
    other = Served(quick_path / "other")
    other.start()
    os.replace(other.local, served.local)
    queue = connect()
    names = counted(queue, monkeypatch)
    through_its_life(queue)
    assert "EnqueueMany" in names
    assert other.queue.list() == []
    other.stop()


def test_only_the_owner_can_connect(served: Served) -> None:
    assert os.stat(served.local).st_mode & 0o777 == 0o600


def test_what_is_no_call_ends_the_connection_and_nothing_else(served: Served, connect: Callable[..., Queue]) -> None:
    for sent in (b"\xff\xff\xff\xff", b"\x02\0\0\0\xff\xff", b"\x05\0\0\0half"):
        with socket.socket(socket.AF_UNIX) as connected:
            connected.settimeout(PATIENCE_SECS)
            connected.connect(served.local)
            frames = FramedSocket(connected)
            assert frames.receive()
            connected.sendall(sent)
            frames.close_send()
            assert frames.receive() is None
    through_its_life(connect())


def test_a_call_that_is_not_known_is_refused(served: Served) -> None:
    with caller(served) as ask:
        assert ask("Later").problem.error == "InvalidArgument"


def test_a_reply_is_kept_until_the_next_call_shows_that_it_has_arrived(served: Served) -> None:
    """A lost connection's last call is done once. Nobody repeats another, so no memory is spent on it."""

    def enqueue(ask: Callable[..., Any], call_id: str) -> bytes:
        request = messages.EnqueueRequest(scope=messages.Scope(key=ACME.key), job=messages.NewJob(kind="mail"))
        reply = ask("Enqueue", request.SerializeToString(), telha_call=call_id).reply
        return bytes(messages.Job.FromString(reply).job_id)

    with caller(served) as ask:
        first, last = enqueue(ask, "c1"), enqueue(ask, "c2")
    with caller(served) as ask:
        assert enqueue(ask, "c2") == last
        assert enqueue(ask, "c1") != first


def test_a_message_of_any_size_comes_whole(together: Callable[..., Any]) -> None:
    ends = socket.socketpair()
    sender, receiver = map(FramedSocket, ends)
    sizes = [0, 1, 65_531, 65_532, 65_533, 3_000_000, 5]
    with ends[0], ends[1]:

        def send() -> None:
            for size in sizes:
                sender.send(b"x" * size)
            sender.close_send()

        def receive() -> list[int]:
            found = []
            while (message := receiver.receive()) is not None:
                found.append(len(message))
            return found

        assert together(send, receive)[1] == sizes


def test_a_stream_ends_when_its_queue_is_closed(
    served: Served, connect: Callable[..., Queue], together: Callable[..., Any]
) -> None:
    queue = connect()
    served.queue.enqueue(ACME, "mail")
    begun = threading.Event()

    def read() -> None:
        leases = iter(LeaseStream(queue, ACME, worker_id="w"))
        next(leases)
        begun.set()
        with pytest.raises(StoreClosed):
            next(leases)

    def close() -> None:
        assert begun.wait(PATIENCE_SECS)
        queue.close()

    together(read, close)


FORKS = """
import os, sys
from telha_queue import JobSpec, JobState, Scope, connect
from telha_queue.client import LeaseStream

ACME = Scope.named("acme")
queue = connect(sys.argv[1])
queue.enqueue_many(ACME, [JobSpec("mail")] * 3)
leases = iter(LeaseStream(queue, ACME, worker_id="w", n=1, ahead=3))
held = next(leases)
if os.fork() == 0:
    sys.exit()  # which closes every queue that is open
os.wait()
queue.complete_many(held + next(leases) + next(leases))
print(queue.counts(ACME)[JobState.COMPLETED])
"""


def test_a_forked_child_that_ends_leaves_its_parents_connections_alone(served: Served) -> None:
    ended = subprocess.run([sys.executable, "-c", FORKS, served.address], capture_output=True, text=True, timeout=60)
    assert ended.stdout == "3\n", ended.stderr
