"""The limit on the owner's memory for requests and unread replies."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress

import pytest

from telha_queue import Queue
from telha_queue.shared import service as service_module
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.shared.test_idle_clients import has_reply
from tests.shared.test_service import LARGE, Gate, is_hung_up, job, request
from tests.torture.server.shared_frames import SCOPE, dial, serving

ROOM_BYTES = 16 * 1024 * 1024
"""The least that a call reserves."""


@pytest.fixture
def store(tmpfs_path):
    with Queue.open(tmpfs_path / "queue", FAST_CONFIG) as queue:
        yield queue


@pytest.fixture
def serve(store, tmpfs_path, monkeypatch):
    """serve(budget_bytes, stall_secs): start a service, and return a function that connects to it."""
    with ExitStack() as stack:

        def start(budget_bytes, stall_secs=3600):
            monkeypatch.setattr(service_module, "BUDGET_BYTES", budget_bytes)
            monkeypatch.setattr(service_module, "PRESSED_STALL_SECS", stall_secs)
            stack.enter_context(serving(store, tmpfs_path / "queue"))
            return lambda: stack.enter_context(closing(dial(tmpfs_path / "queue")))

        yield start


def settle(channel):
    """Return after the loop has made several passes. Small calls never wait for room."""
    for _ in range(30):
        channel.call("now_us", ())


def send_available(channel, data):
    """Send what the owner and the kernel accept at once, and return the rest."""
    channel.sock.setblocking(False)
    with suppress(BlockingIOError):
        data = data[channel.sock.send(data) :]
    channel.sock.setblocking(True)
    return data


def test_replies_wait_in_order_until_an_unread_one_is_read(serve, store):
    connect, job_id = serve(ROOM_BYTES + 2 * len(LARGE)), store.enqueue(SCOPE, "kind", LARGE).job_id.bytes
    other, channels = connect(), [connect() for _ in range(4)]
    for channel in channels:
        channel.sock.sendall(request("load_payload", job_id))
        settle(other)
    assert [has_reply(channel, 0) for channel in channels] == [True, True, False, False]
    assert channels[0].receive() == LARGE
    settle(other)
    assert [has_reply(channel, 0) for channel in channels[2:]] == [True, False]
    assert [channel.receive() for channel in channels[1:]] == [LARGE] * 3


def test_request_is_not_read_until_there_is_room(serve, store):
    connect, data = serve(ROOM_BYTES), request("enqueue", SCOPE.key, job(payload=LARGE), 0)
    other, first, gone, second = (connect() for _ in range(4))
    first.sock.sendall(data[:-1])
    send_available(gone, data)
    rest = data
    for _ in range(10):
        rest = send_available(second, rest)
        settle(other)
    assert len(rest) > len(data) // 2
    gone.close()
    first.close()
    second.sock.sendall(rest)
    assert [second.receive().job_id] == [each.job_id for each in store.list()]


@pytest.mark.parametrize("direction", ["request", "reply"])
def test_stalled_client_is_disconnected_only_when_its_room_is_needed(serve, store, direction):
    connect, job_id = serve(ROOM_BYTES, 0.05), store.enqueue(SCOPE, "kind", LARGE).job_id.bytes
    other, stalled = connect(), connect()
    data = (
        request("enqueue", SCOPE.key, job(payload=LARGE), 0)
        if direction == "request"
        else request("load_payload", job_id)
    )
    stalled.sock.sendall(data[:-1] if direction == "request" else data)
    settle(other)
    assert not is_hung_up(stalled, 0.1)
    other.sock.sendall(data)
    assert other.receive()
    assert is_hung_up(stalled)


@pytest.mark.quick
def test_batches_wait_for_neither_large_requests_nor_slow_scans(serve, store):
    connect, gate = serve(ROOM_BYTES), Gate(store, "data_scan")
    connect().sock.sendall(request("enqueue", SCOPE.key, job(payload=LARGE), 0)[:-1])
    connect().sock.sendall(request("data_scan", b"", b"", 1, 1))
    assert gate.entered.wait(TIMEOUT_SECS)
    assert len(connect().call("enqueue_many", (SCOPE.key, [job()] * 3, False, 0))) == 3
    gate.opened.set()


def test_unread_records_count_towards_the_limit(serve, store):
    connect, job_id = serve(len(LARGE) // 2, 0), store.enqueue(SCOPE, "kind").job_id.bytes
    store.checkpoint(store.lease_next(SCOPE, worker_id="w"), LARGE)
    stalled = connect()
    stalled.sock.sendall(request("find", job_id))
    assert is_hung_up(stalled)


def test_calls_larger_than_the_limit_take_turns(serve, store):
    connect = serve(1)

    def round_trip(channel):
        record = channel.call("enqueue", (SCOPE.key, job(payload=LARGE), 0))
        assert channel.call("data_scan", (b"", b"", 1, 1)) == []  # runs in another thread
        return channel.call("load_payload", (record.job_id.bytes,))

    with ThreadPoolExecutor(6) as threads:
        assert list(threads.map(round_trip, [connect() for _ in range(6)])) == [LARGE] * 6
