"""The owner wakes one waiting client per job, and loses no wakeup."""

import itertools
import os
import select
from contextlib import ExitStack, closing

import pytest

from telha_queue import Queue
from telha_queue.facade import wakeup_queue
from telha_queue.shared import service as service_module
from telha_queue.shared.protocol import encode
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.polling import wait_until
from tests.torture.server.shared_frames import SCOPE, dial, frame, serving


class Clients:
    """Raw connections, each of which the owner takes for a separate process."""

    def __init__(self, queue, service, connect):
        self.queue, self.connect = queue, connect
        self.waits = service._waits
        self.waiting = []

    def blocked(self):
        with self.waits._wakeups._lock:
            return sum(group.has_leader + len(group.followers) for group in self.waits._wakeups._groups.values())

    def add(self, count):
        for _ in range(count):
            channel = self.connect()
            start_wait(channel, channel.call("ready_ticket", (None,)))
            self.waiting.append(channel)
            wait_until(lambda: self.blocked() == len(self.waiting))

    def assert_only_woken(self, index):
        assert_returns(self.waiting.pop(index))
        self.assert_asleep()

    def assert_asleep(self):
        wait_until(lambda: self.blocked() <= len(self.waiting))
        assert self.blocked() == len(self.waiting)
        assert not any(has_reply(channel, 0) for channel in self.waiting)


def start_wait(channel, ticket):
    channel.sock.sendall(frame(encode(("wait_ready", (None, None, ticket, 10**9), None))))


def has_reply(channel, timeout_secs):
    poller = select.poll()
    poller.register(channel.sock, select.POLLIN)
    return bool(poller.poll(1000 * timeout_secs))


def assert_returns(channel):
    assert has_reply(channel, TIMEOUT_SECS)
    assert channel.receive() is None


@pytest.fixture
def clients(tmpfs_path, clock, monkeypatch):
    path, pids = tmpfs_path / "queue", itertools.count()
    monkeypatch.setattr("telha_queue.shared.validation._MAX_WAIT_US", 10**9)

    def connect(pid=None):
        monkeypatch.setattr(service_module, "peer_of", lambda _: (next(pids) if pid is None else pid, os.geteuid()))
        return channels.enter_context(closing(dial(path)))

    with Queue.open(path, FAST_CONFIG, clock) as queue, serving(queue, path) as service, ExitStack() as channels:
        yield Clients(queue, service, connect)


@pytest.mark.parametrize(("count", "delay_secs"), [(1, 0), (8, 0), (60, 0), (8, 3600)])
def test_job_wakes_one_client(clients, clock, monkeypatch, count, delay_secs):
    monkeypatch.setattr(wakeup_queue, "_ROUND_SECS", TIMEOUT_SECS)
    clients.add(count)
    clients.queue.enqueue(SCOPE, "x", delay_secs=delay_secs)
    if delay_secs:
        (group,) = clients.waits._wakeups._groups.values()
        wait_until(lambda: group.queue_ticket == clients.queue.ready_ticket(None))
        clients.assert_asleep()
        clock.advance(secs=delay_secs)
    clients.assert_only_woken(0)


@pytest.mark.parametrize("dies", [False, True])
def test_wakeup_passes_on_until_the_job_is_leased(clients, dies):
    clients.add(8)
    clients.queue.enqueue(SCOPE, "x")
    for channel in clients.waiting:
        assert_returns(channel)
        if dies:
            channel.close()


@pytest.mark.parametrize("index", [0, 2], ids=["leader", "follower"])
def test_disconnection_wakes_no_other_client(clients, index):
    clients.add(4)
    clients.waiting.pop(index).close()
    clients.assert_asleep()
    wait_until(lambda: index not in clients.waits._processes)
    clients.queue.enqueue(SCOPE, "x")
    assert_returns(clients.waiting[0])


@pytest.mark.parametrize("pid", [0, 2], ids=["leader", "follower"])
def test_wake_ends_only_the_waits_of_its_process(clients, pid):
    clients.add(4)
    clients.connect(pid).call("wake", ())
    clients.assert_only_woken(pid)


@pytest.mark.quick
def test_wake_applies_to_earlier_tickets_only(clients, clock):
    channel = clients.connect()
    clock.advance(secs=1)
    ticket = channel.call("ready_ticket", (None,))
    channel.call("wake", ())
    start_wait(channel, ticket)
    assert_returns(channel)
    start_wait(channel, channel.call("ready_ticket", (None,)))
    wait_until(clients.blocked)


@pytest.mark.quick
def test_wait_cancelled_before_it_begins_does_not_block(clients):
    clients.add(1)
    wakeups, waiter = clients.waits._wakeups, wakeup_queue.Waiter()
    wakeups.cancel(waiter)
    assert not wakeups.wait_as(waiter, None, None, wakeups.ticket(None), TIMEOUT_SECS)
    assert waiter.wakeup.is_set()
    clients.assert_asleep()
