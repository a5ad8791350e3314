"""A graceful stop waits for the gRPC calls that are being served, and for no others."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from queue import SimpleQueue
from types import SimpleNamespace

import grpc
import pytest
from grpc_health.v1.health_pb2 import HealthCheckRequest
from grpc_health.v1.health_pb2_grpc import HealthStub

from telha_queue.server import Server, ServerSettings
from telha_queue.server.grpc.active_calls import ActiveCalls
from telha_queue.server.grpc.caller import ServerStopping
from telha_queue.server.grpc.dispatcher import Dispatcher
from telha_queue.testing import memory_queue
from telha_queue.wire.messages import CALLS
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.quick


@pytest.fixture
def served(tmp_path, monkeypatch):
    """A channel to a server with a one-hour grace period, and a function that begins to stop that server."""
    monkeypatch.setattr("telha_queue.server.grpc.listener._LINGER_SECS", 0.01)
    settings = ServerSettings(grpc="127.0.0.1:0", http=None, grace_secs=3600)
    with memory_queue() as queue, ThreadPoolExecutor(1) as pool, ExitStack() as serving:
        server = serving.enter_context(Server(queue, tmp_path, settings))
        with grpc.insecure_channel(server.listeners[0].address) as channel:
            yield channel, lambda: pool.submit(serving.close)


@pytest.fixture
def clock(monkeypatch):
    """The manual clock of `ActiveCalls`."""
    clock = SimpleNamespace(secs=0, monotonic=lambda: clock.secs)
    monkeypatch.setattr("telha_queue.server.grpc.active_calls.time", clock)
    return clock


@pytest.mark.parametrize("name", ["Greet", "LeaseStream"])
def test_call_that_no_handler_has_received_does_not_delay_the_stop(served, name):
    channel, stop = served
    requests = SimpleQueue()
    call = channel.stream_stream(CALLS[name].path)(iter(requests.get, None))
    try:
        channel.unary_unary(CALLS["Greet"].path)(b"")  # the server has now seen the earlier call
        stop().result(TIMEOUT_SECS)
        assert call.code() == grpc.StatusCode.UNAVAILABLE
    finally:
        requests.put(None)


def test_stop_waits_for_an_active_call_but_not_for_a_health_watch(served, monkeypatch):
    channel, stop = served
    started, checked = threading.Event(), threading.Event()
    close_if_idle = ActiveCalls.close_if_idle

    def execute(*_):
        started.set()
        assert checked.wait(TIMEOUT_SECS)
        return b"reply"

    def check(calls, idle_secs):
        is_closed = close_if_idle(calls, idle_secs)
        if not is_closed:
            checked.set()
        return is_closed

    monkeypatch.setattr(Dispatcher, "execute", execute)
    monkeypatch.setattr(ActiveCalls, "close_if_idle", check)
    watch = HealthStub(channel).Watch(HealthCheckRequest())
    next(watch)
    call = channel.unary_unary(CALLS["Greet"].path).future(b"")
    assert started.wait(TIMEOUT_SECS)
    stop().result(TIMEOUT_SECS)
    assert call.result() == b"reply"


@pytest.mark.parametrize("name", ["Greet", "LeaseStream"])
def test_stop_allows_time_for_replies_to_cross_a_slow_link(served, clock, monkeypatch, name):
    channel, stop = served
    checks = []
    close_if_idle = ActiveCalls.close_if_idle

    def stream(dispatcher, call, session, metadata, requests):
        next(requests)
        yield from [bytes(32_000)] * 10

    def check(calls, idle_secs):
        checks.append(close_if_idle(calls, idle_secs))
        if not calls._count:
            clock.secs += 1
        return checks[-1]

    monkeypatch.setattr(Dispatcher, "execute", lambda *_: bytes(320_000))
    monkeypatch.setattr(Dispatcher, "stream", stream)
    monkeypatch.setattr(ActiveCalls, "close_if_idle", check)
    watch = HealthStub(channel).Watch(HealthCheckRequest())  # keeps grpcio's own stop from ending
    next(watch)
    assert sum(map(len, channel.unary_stream(CALLS[name].path)(b""))) == 320_000
    stop().result(TIMEOUT_SECS)
    assert checks.index(True) >= 11


def test_past_traffic_delays_a_stop_for_ten_minutes_at_most(clock):
    calls = ActiveCalls()
    calls.add_reply(10**12)
    clock.secs = 599
    assert not calls.close_if_idle(0)
    clock.secs = 600
    assert calls.close_if_idle(0)


def test_call_that_arrives_after_the_last_check_is_not_run():
    calls = ActiveCalls()
    assert calls.close_if_idle(0)
    with pytest.raises(ServerStopping):
        calls.add(None)
