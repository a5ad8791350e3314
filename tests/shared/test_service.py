"""The owner's end of the shared-mode socket, driven through raw channels."""

import errno
import os
import random
import select
import socket
import threading
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from uuid import UUID

import pytest

from telha_queue import JobState, Queue
from telha_queue.engines.interface import JobGroup, JobUpdate, LimitSpec, NewJob, OverrideSpec
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
    LeaseConflict,
    PayloadTooLarge,
    PermissionDenied,
    TooBusy,
    UnsupportedByEngine,
)
from telha_queue.job import DEBOUNCE
from telha_queue.model.transitions import Command, Operation
from telha_queue.shared import service as service_module
from telha_queue.shared.protocol import SOCKET_NAME, decode, encode
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.polling import wait_until
from tests.torture.server.shared_frames import SCOPE, dial, frame, fuzz, serving

LARGE = bytes(range(256)) * 4096


def job(kind="kind", payload=b"", **options):
    return NewJob(kind, payload, 128, None, None, None, **options)


def request(method, *args):
    return frame(encode((method, args, None)))


def is_hung_up(channel, timeout_secs=TIMEOUT_SECS):
    poller = select.poll()
    poller.register(channel.sock, select.POLLHUP)
    with suppress(AssertionError):  # on macOS, a blocking call misses a hangup that follows unread data
        return bool(wait_until(lambda: poller.poll(0), timeout_secs))
    return False


@pytest.fixture
def store(tmpfs_path):
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG) as queue:
        yield queue


@pytest.fixture
def service(store, tmpfs_path):
    with serving(store, tmpfs_path / "queue", max_connections=4) as service:
        yield service


@pytest.fixture
def connect(service, tmpfs_path):
    with ExitStack() as channels:
        yield lambda: channels.enter_context(closing(dial(tmpfs_path / "queue")))


class Gate:
    """Blocks an engine method until it is opened."""

    def __init__(self, queue, method):
        self.entered, self.opened = threading.Event(), threading.Event()
        self.function = getattr(queue._engine, method)
        setattr(queue._engine, method, self)

    def __call__(self, *args):
        self.entered.set()
        assert self.opened.wait(TIMEOUT_SECS)
        return self.function(*args)


@pytest.mark.quick
def test_values_keep_their_types():
    values = [None, True, -(2**63), 2**64 - 1, 0.5, "é\udc80", b"\0", (1, [2]), {JobState.DEAD: 1}, SCOPE, Path("/a")]
    assert repr(decode(encode(values))) == repr(values)
    error = LeaseConflict(UUID(int=1), held=2, presented=1, state=JobState.LEASED)
    copy = decode(encode(error))
    assert (type(copy), str(copy), vars(copy)) == (LeaseConflict, str(error), vars(error))
    with pytest.raises(TypeError, match="a set cannot be sent"):
        encode({1})


def test_large_payload_round_trips_on_the_owners_clock(connect, store):
    channel, start_us = connect(), store.now_us()
    record = channel.call("enqueue", (SCOPE.key, job(payload=LARGE), 2**62))
    assert start_us <= record.created_at <= store.now_us() < 2**62
    assert channel.call("load_payload", (record.job_id.bytes,)) == LARGE


@pytest.mark.quick
def test_request_may_arrive_byte_by_byte(connect):
    channel, other = connect(), connect()
    for byte in request("clients"):
        channel.sock.sendall(bytes([byte]))
        other.call("now_us", ())
    assert channel.receive() == [os.getpid()]


@pytest.mark.quick
def test_hints_are_validated_and_closing_ends_their_wait(connect, service):
    channel, key = connect(), bytes(8)
    for method, *args in ("send_hint", b"x"), ("send_hint", "text"), ("request_hints", [key, None]):
        with pytest.raises(InvalidArgument, match="the key of a hint must be 8 bytes"):
            channel.call(method, tuple(args))
    for method, *args in ("wait_hints", -1, 0), ("hint_requests", "text"):
        with pytest.raises(InvalidArgument):
            channel.call(method, tuple(args))
    assert channel.call("hint_requests", (0,))[1] == []
    channel.sock.sendall(request("wait_hints", 0, 60_000_000))
    wait_until(lambda: service._inboxes)
    service.close(TIMEOUT_SECS)
    assert channel.receive() == (0, [])


def test_invalid_arguments_store_nothing(connect, store):
    channel = connect()
    for method, *args in [
        ("enqueue", SCOPE.key, job("new\nline"), 0),
        ("enqueue", SCOPE.key, job(payload=LARGE + b"x"), 0),
        ("enqueue", SCOPE.key, job(headers=("odd",)), 0),
        ("enqueue", SCOPE.key, job(unique=("key", 2, 9)), 0),
        ("enqueue", bytes(31) + b"\1", job(), 0),
        ("enqueue", SCOPE.key, job()),
        ("enqueue_many", SCOPE.key, [job()] * 1001, False, 0),
        ("enqueue_many", SCOPE.key, [job(payload=LARGE)] * 17, False, 0),
        ("enqueue", SCOPE.key, job(group=""), 0),
        ("enqueue_many", SCOPE.key, [job(), job(group="g" * 256)], True, 0),
        ("transact", [], [JobGroup(SCOPE.key, [job()] * 600), JobGroup(bytes(32), [job()] * 600)], [], 0),
        ("transact", [JobUpdate(SCOPE.key, bytes(16), Command(Operation.SETTLE))], [], [], 0),
        ("set_scope_name", SCOPE.key, "another name"),
        ("pause.1", None, None, "", 0, None),
        ("pause.1", SCOPE.key, None, "", 0, -1),
        ("enqueue", SCOPE.key, job(unique=("key", 1, DEBOUNCE)), 0),
        ("set_limit", LimitSpec("llm", None, None, "all", None, None, None, False, None, 5, None), 0),
        ("set_override", OverrideSpec("llm", SCOPE.key, None, cost_count=0, cost_us=1), 0),
        ("set_override", OverrideSpec("llm", None, "k" * 129, 1), 0),
        ("overrides", "llm", 1, (b"short", None)),
        ("cool_down", "llm", None, "k" * 129, 1, False, 0),
        ("cool_down", "llm", SCOPE.key, None, None, False, 0),
    ]:
        with pytest.raises(InvalidArgument):
            channel.call(method, tuple(args))
    with pytest.raises(UnsupportedByEngine, match="no method 'close'"):
        channel.call("close", ())
    assert (store.list(), store.paused(), store.fsck().found) == ([], [], {})


def test_cost_that_no_client_would_send_is_rejected(connect, store):
    channel, valid = connect(), encode(("enqueue_many", (SCOPE.key, [job(), job(cost=77)], True, 0), None))
    for cost in (-1, 10**12 + 1):
        channel.sock.sendall(frame(valid.replace((77).to_bytes(8, "little"), cost.to_bytes(8, "little", signed=True))))
        with pytest.raises(InvalidArgument, match="cost must be"):
            channel.receive()
    assert store.list() == []


def test_oversized_request_is_not_sent(connect):
    channel = connect()
    channel.max_request_bytes = 100
    with pytest.raises(PayloadTooLarge):
        channel.call("enqueue", (SCOPE.key, job(payload=bytes(100)), 0))
    assert channel.call("scopes", ()) == []


def test_malformed_frame_closes_only_its_connection(connect):
    bystander = connect()
    too_deep, too_many = frame(b"[\1\0\0\0" * 10_000), request("wake", [None] * 250_000)
    for data in (b"\xff" * 4, frame(b""), frame(b"b\xff\xff\xff\xff"), request("wake") * 2, too_deep, too_many):
        channel = connect()
        channel.sock.sendall(data)
        with pytest.raises(ConnectionError):
            channel.receive()
        assert bystander.call("failure", ()) is None


def test_mutated_frames(tmpfs_path):
    result = fuzz(tmpfs_path / "fuzzed", 1000, random.Random(1))
    assert result.failures == ()
    assert set(result.counters) == {"accepted", "rejected", "disconnected"}


def test_client_that_stops_reading_delays_no_other(connect, store):
    stalled, job_id = connect(), store.enqueue(SCOPE, "kind", LARGE).job_id.bytes
    stalled.sock.sendall(request("load_payload", job_id))
    assert connect().call("load_payload", (job_id,)) == LARGE
    assert stalled.receive() == LARGE


def test_stalled_frames_are_dropped_but_idle_connections_stay(monkeypatch, store, tmpfs_path):
    monkeypatch.setattr(service_module, "STALL_SECS", 0)
    monkeypatch.setattr(service_module, "_TICK_MS", 1)
    path, job_id = tmpfs_path / "queue", store.enqueue(SCOPE, "kind", LARGE).job_id.bytes
    with serving(store, path), closing(dial(path)) as idle:
        for data in (request("wake")[:-1], request("load_payload", job_id)):
            with closing(dial(path)) as stalled:
                stalled.sock.sendall(data)
                assert is_hung_up(stalled)
        assert idle.call("failure", ()) is None


def test_slow_call_delays_no_other_and_is_answered_during_close(connect, service, store, tmpfs_path):
    gate, slow, other = Gate(store, "fsck"), connect(), connect()
    slow.sock.sendall(request("fsck.1", False))
    assert gate.entered.wait(TIMEOUT_SECS)
    other.call("enqueue", (SCOPE.key, job(), 0))
    closer = threading.Thread(target=service.close, args=(TIMEOUT_SECS,))
    closer.start()
    assert is_hung_up(other)
    gate.opened.set()
    assert slow.receive().jobs == 1
    closer.join()
    assert not (tmpfs_path / "queue" / SOCKET_NAME).exists()


def test_disconnecting_ends_a_wait_and_its_thread(connect, store):
    gate, channel, before = Gate(store, "wait_ready"), connect(), set(threading.enumerate())
    gate.opened.set()
    channel.sock.sendall(request("wait_ready", None, None, channel.call("ready_ticket", (None,)), 10**9))
    assert gate.entered.wait(TIMEOUT_SECS)
    (thread,) = (thread for thread in set(threading.enumerate()) - before if thread.name == "telha-call")
    channel.close()
    thread.join(TIMEOUT_SECS)
    assert not thread.is_alive()


@pytest.mark.parametrize(
    ("target", "name", "value", "error", "message"),
    [
        (os, "geteuid", lambda: 2**31, PermissionDenied, "run as that user"),
        (os, "sysconf", lambda _name: 4, TooBusy, "ulimit -n"),
        (service_module, "PROTOCOL", 99, ConfigError, "uses protocol 99"),
    ],
)
def test_refusal_gives_its_reason(connect, monkeypatch, target, name, value, error, message):
    with monkeypatch.context() as patch:
        patch.setattr(target, name, value)
        with pytest.raises(error, match=message):
            connect()
    assert connect().greeting.pid == os.getpid()


def test_greeting_reports_the_connection_limit(connect):
    assert [connect().greeting.is_full for _ in range(5)] == [False] * 4 + [True]


def test_accepting_resumes_after_descriptors_ran_out(connect, monkeypatch):
    accept, errors = socket.socket.accept, [OSError(errno.EMFILE, "Too many open files")] * 2

    def failing_accept(sock):
        if errors:
            raise errors.pop()
        return accept(sock)

    monkeypatch.setattr(socket.socket, "accept", failing_accept)
    assert connect().call("clients", ()) == [os.getpid()]
    assert errors == []


def test_server_restores_a_deleted_socket(monkeypatch, store, tmpfs_path):
    monkeypatch.setattr(service_module, "_TICK_MS", 1)
    path, restored = tmpfs_path / "queue", threading.Event()
    with serving(store, path, role="server") as service:
        listen = service._listen
        service._listen = lambda: (listen(), restored.set())[0]
        (path / SOCKET_NAME).unlink()
        assert restored.wait(TIMEOUT_SECS)
        with closing(dial(path)) as channel:
            assert channel.call("clients", ()) == [os.getpid()]


def test_next_due_at_a_future_time_does_not_advance_the_clock(connect, store):
    store.set_limit("slots", by="scope", running=5)
    delayed = store.enqueue(SCOPE, "kind", delay_secs=3600)
    assert connect().call("next_due_us", (SCOPE.key, None, 2**63 - 1)) == delayed.not_before
    assert store.lease_next(SCOPE, worker_id="w") is None
