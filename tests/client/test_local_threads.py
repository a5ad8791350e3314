"""One thread answers all on the same machine, in turn, and nobody waits for another's call that takes long."""

from __future__ import annotations

import signal
import socket
import threading
from collections.abc import Callable
from typing import Any

import pytest

from telha_queue import Queue
from telha_queue.client import LeaseStream
from telha_queue.errors import ServerUnreachable, StoreClosed, TooBusy
from telha_queue.server.session import Session
from telha_queue.wire import messages
from telha_queue.wire.frames import FramedSocket
from tests.client.conftest import ACME, Served, through_its_life
from tests.conftest import PATIENCE_SECS


def refuse_threads(monkeypatch: pytest.MonkeyPatch, name: str) -> list[threading.Thread]:
    """Have the system start no more threads of that name; returns those that it has refused."""
    start, refused = threading.Thread.start, []

    def refuse(thread: threading.Thread) -> None:
        if thread.name == name:
            refused.append(thread)
            raise RuntimeError("can't start new thread")
        start(thread)

    monkeypatch.setattr(threading.Thread, "start", refuse)
    return refused


def test_where_no_thread_can_be_started_who_waits_asks_again(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("telha_queue.client.transport._BUSY_RETRY_US", 1000)
    queue = connect()
    refused = refuse_threads(monkeypatch, "telha-local")
    assert queue.lease_next(ACME, worker_id="w", wait_secs=0.05) is None
    assert refused
    through_its_life(queue)


def test_a_stream_is_refused_where_no_thread_could_wait_for_its_jobs(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = connect()
    queue.enqueue(ACME, "mail")
    refuse_threads(monkeypatch, "telha-supply")
    leases = iter(LeaseStream(queue, ACME, worker_id="w"))
    assert len(next(leases)) == 1
    with pytest.raises(TooBusy):
        next(leases)
    through_its_life(queue)


def test_nobody_waits_for_a_client_that_stops_in_the_midst_of_a_call(
    served: Served, connect: Callable[..., Queue]
) -> None:
    with socket.socket(socket.AF_UNIX) as stopped:
        stopped.connect(served.local)
        stopped.sendall(b"\x05\0\0\0half")
        through_its_life(connect())
    through_its_life(connect())


def test_calls_that_come_at_once_are_answered_one_after_the_other(served: Served) -> None:
    greet = messages.LocalCall(name="Greet").SerializeToString()
    with socket.socket(socket.AF_UNIX) as connected:
        connected.settimeout(PATIENCE_SECS)
        connected.connect(served.local)
        frames = FramedSocket(connected)
        assert frames.receive()
        connected.sendall((len(greet).to_bytes(4, "little") + greet) * 3)
        for _ in range(3):
            assert messages.LocalReply.FromString(frames.receive() or b"").reply


def test_a_signal_handler_may_close_the_queue_in_the_midst_of_a_call(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    queue, has_closed = connect(), threading.Event()

    def close(*_: object) -> None:
        queue.close()
        has_closed.set()

    def scopes(session: Session) -> list[object]:
        signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGUSR1)
        assert has_closed.wait(PATIENCE_SECS)
        return []

    monkeypatch.setattr(Session, "scopes", scopes)
    before = signal.signal(signal.SIGUSR1, close)
    try:
        assert queue.scopes() == []
    finally:
        signal.signal(signal.SIGUSR1, before)
    with pytest.raises(StoreClosed):
        queue.scopes()


def test_a_silent_server_is_waited_for_no_longer_than_patience_lasts(
    connect: Callable[..., Queue], monkeypatch: pytest.MonkeyPatch
) -> None:
    may_end = threading.Event()
    monkeypatch.setattr(Session, "scopes", lambda _: [] if may_end.wait(PATIENCE_SECS) else None)
    queue = connect(patience_secs=0.1)
    try:
        with pytest.raises(ServerUnreachable):
            queue.scopes()
    finally:
        may_end.set()


def test_nobody_waits_for_a_call_that_takes_long(
    connect: Callable[..., Queue], together: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    has_begun, may_end = threading.Event(), threading.Event()

    def scopes(session: Session) -> list[object]:
        has_begun.set()
        assert may_end.wait(PATIENCE_SECS)
        return []

    def others() -> None:
        assert has_begun.wait(PATIENCE_SECS)
        through_its_life(connect())
        may_end.set()

    monkeypatch.setattr(Session, "scopes", scopes)
    assert together(connect().scopes, others)[0] == []
