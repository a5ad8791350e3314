"""The private network of the partition harnesses."""

from __future__ import annotations

import os
import socket
import subprocess
import sys
from contextlib import ExitStack

import pytest

from tests.polling import TIMEOUT_SECS
from tests.postgres.programs import find_program
from tests.torture.children import ROOT
from tests.torture.postgres.network import SERVER, Direction, Network, Unavailable


@pytest.fixture
def stack():
    try:
        with Network(0):
            pass
    except Unavailable as error:
        pytest.skip(str(error))
    with ExitStack() as stack:
        yield stack


@pytest.mark.parametrize("dropped", Direction.__members__.values())
def test_only_the_chosen_packets_are_dropped(stack, dropped):
    def open_socket():
        opened = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        opened.settimeout(TIMEOUT_SECS)
        return opened

    network = stack.enter_context(Network(2))
    pairs = []
    for host in network.clients:
        server = open_socket()
        server.bind((SERVER, 0))
        with host.entered():
            client = open_socket()
        client.connect(server.getsockname())
        client.send(b"hello")
        server.connect(server.recvfrom(10)[1])
        pairs.append((client, server))

    def send(message):
        for client, server in pairs:
            client.send(message)
            server.send(message)

    with network.dropping([0], dropped):
        send(b"during")
    send(b"after")
    lost = [[end.recv(10) == b"after" for end in pair] for pair in pairs]
    assert lost == [[Direction.REPLIES in dropped, Direction.REQUESTS in dropped], [False, False]]


def test_the_callers_network_is_unchanged(stack):
    def state():
        return os.readlink("/proc/thread-self/ns/net"), socket.if_nameindex(), len(os.listdir("/proc/self/fd"))

    before = state()
    with pytest.raises(KeyError), Network(1):
        raise KeyError
    assert state() == before


@pytest.mark.usefixtures("stack")
def test_the_harness_is_skipped_without_privileges():
    program = (
        "from tests.torture import registry, runner; print(runner.run(registry.by_name('pg-partitions'), 'ci', 0))"
    )
    command = [find_program("setpriv"), "--bounding-set=-sys_admin", sys.executable, "-c", program]
    assert "skipped='network namespaces need root" in subprocess.check_output(command, cwd=ROOT, text=True)
