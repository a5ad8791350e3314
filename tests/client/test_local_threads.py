"""One server thread handles all local connections, but a slow call or client must not block the others."""

from __future__ import annotations

import signal
import socket
import threading
from collections.abc import Callable
from contextlib import nullcontext, suppress
from typing import Any

import pytest

from telha_queue import Queue
from telha_queue._internal.platform import IS_LINUX
from telha_queue.client import LeaseStream
from telha_queue.errors import ServerUnreachable, StoreClosed, TooBusy
from telha_queue.server.session import Session
from telha_queue.wire import messages
from telha_queue.wire.frames import FramedSocket
from tests.client.conftest import ACME, RestartableServer, run_life_cycle
from tests.conftest import TIMEOUT_SECS

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("rpcs_only")]


def fail_thread_starts(monkeypatch: pytest.MonkeyPatch, name: str) -> list[threading.Thread]:
    """Make threads with this name fail to start. Return a list that collects them."""
    start, failed = threading.Thread.start, []

    def failing_start(thread: threading.Thread) -> None:
        if thread.name == name:
            failed.append(thread)
            raise RuntimeError("can't start new thread")
        start(thread)

    monkeypatch.setattr(threading.Thread, "start", failing_start)
    return failed


@pytest.mark.linux
def test_wait_is_retried_when_thread_cannot_start(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("telha_queue.client.transport._BUSY_RETRY_US", 1000)
    queue = connect()
    failed = fail_thread_starts(monkeypatch, "telha-local")
    assert queue.lease_next(ACME, worker_id="w", wait_secs=0.05) is None
    assert failed
    run_life_cycle(queue)


@pytest.mark.linux
def test_stream_is_rejected_when_thread_cannot_start(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    fail_thread_starts(monkeypatch, "telha-supply")
    leases = iter(LeaseStream(queue, ACME, worker_id="w"))
    assert len(next(leases)) == 1
    with pytest.raises(TooBusy):
        next(leases)
    run_life_cycle(queue)


@pytest.mark.linux
def test_stalled_client_does_not_block_others(served: RestartableServer, connect: Callable[..., Queue]) -> None:
    with socket.socket(socket.AF_UNIX) as stalled:
        stalled.connect(served.local)
        stalled.sendall(b"\x05\0\0\0half")
        run_life_cycle(connect())
    run_life_cycle(connect())


@pytest.mark.linux
def test_pipelined_calls_are_all_answered(served: RestartableServer) -> None:
    greet = messages.LocalCall(name="Greet").SerializeToString()
    with socket.socket(socket.AF_UNIX) as sock:
        sock.settimeout(TIMEOUT_SECS)
        sock.connect(served.local)
        frames = FramedSocket(sock)
        assert frames.receive()
        sock.sendall((len(greet).to_bytes(4, "little") + greet) * 3)
        for _ in range(3):
            assert messages.LocalReply.FromString(frames.receive() or b"").reply


def test_signal_handler_can_close_queue_during_call(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, has_closed = connect(), threading.Event()

    def close(*_: object) -> None:
        queue.close()
        has_closed.set()

    def scopes(session: Session) -> list[object]:
        signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGUSR1)
        assert has_closed.wait(TIMEOUT_SECS)
        return []

    monkeypatch.setattr(Session, "scopes", scopes)
    previous_handler = signal.signal(signal.SIGUSR1, close)
    try:
        with nullcontext() if IS_LINUX else suppress(StoreClosed):  # closing cancels a gRPC call
            assert queue.scopes() == []
    finally:
        signal.signal(signal.SIGUSR1, previous_handler)
    with pytest.raises(StoreClosed):
        queue.scopes()


def test_call_to_unresponsive_server_times_out(connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch) -> None:
    may_finish = threading.Event()
    monkeypatch.setattr(Session, "scopes", lambda _: [] if may_finish.wait(TIMEOUT_SECS) else None)
    queue = connect(patience_secs=0.1)
    try:
        with pytest.raises(ServerUnreachable):
            queue.scopes()
    finally:
        may_finish.set()


def test_slow_call_does_not_block_others(
    connect: Callable[..., Queue], run_concurrently: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    has_started, may_finish = threading.Event(), threading.Event()

    def scopes(session: Session) -> list[object]:
        has_started.set()
        assert may_finish.wait(TIMEOUT_SECS)
        return []

    def other_client() -> None:
        assert has_started.wait(TIMEOUT_SECS)
        run_life_cycle(connect())
        may_finish.set()

    monkeypatch.setattr(Session, "scopes", scopes)
    assert run_concurrently(connect().scopes, other_client)[0] == []
