"""Tests for the peer benchmark: the telha-queue adapter, detection of faulty peers, and server cleanup.

`make bench-peers` installs the other peers and runs the same smoke test on them before measuring.
"""

import os
import signal
import sys
from contextlib import contextmanager

import pytest

from bench.peers.adapters import PEERS, SUBJECT
from bench.peers.measure import Timing, Workload, measure
from bench.peers.protocol import Client, Durability, Peer, PeerFailed, Settings
from bench.peers.rounds import ratios
from bench.peers.server import accepts, running
from bench.peers.smoke import smoke
from bench.turns import rotated

pytestmark = pytest.mark.quick

WORKLOAD = Workload(Durability.OS, 1, 1)


@pytest.mark.parametrize("durability", Durability)
def test_telha_adapter_passes_smoke_test(durability, tmp_path):
    smoke(SUBJECT, durability, tmp_path)


@pytest.mark.parametrize("workload", [WORKLOAD, Workload(Durability.OS, 50, 1), Workload(Durability.OS, 1, 8)])
def test_measure_times_both_phases(workload, tmp_path):
    timing = measure(SUBJECT, workload, tmp_path, jobs=100, limit_s=10)
    assert 0 < timing.enqueue_s < timing.total_s > timing.finish_s > 0


class ListClient(Client):
    """An in-memory queue with one optional injected fault."""

    def __init__(self, fault):
        self.fault = fault
        self.waiting = []
        self.leased = []

    def enqueue(self, payloads):
        self.waiting += payloads[1:] if self.fault == "loses" and len(payloads) > 1 else payloads

    def lease(self, n):
        batch, self.waiting = self.waiting[:n], self.waiting[n:]
        if self.fault == "garbles":
            batch = [payload[:-1] for payload in batch]
        self.leased += batch
        return [(payload, payload) for payload in batch]

    def complete(self, leases):
        for handle, _ in leases:
            if self.fault != "keeps":
                self.leased.remove(handle)

    def remaining(self):
        return len(self.waiting) + (0 if self.fault == "forgets" else len(self.leased))


class ListPeer(Peer):
    name = "list"
    batches = True
    settings = Settings("", "")
    caveats = ""

    def __init__(self, fault=None):
        self.fault = fault

    def version(self):
        return "1"

    @contextmanager
    def open(self, directory, durability):
        yield lambda: ListClient(self.fault)


def test_smoke_accepts_correct_peer(tmp_path):
    smoke(ListPeer(), Durability.OS, tmp_path)


@pytest.mark.parametrize("fault", ["loses", "garbles", "keeps", "forgets"])
def test_smoke_rejects_faulty_peer(fault, tmp_path):
    with pytest.raises(PeerFailed):
        smoke(ListPeer(fault), Durability.OS, tmp_path)


def test_measure_checks_remaining_jobs(tmp_path):
    with pytest.raises(PeerFailed, match="left"):
        measure(ListPeer("keeps"), WORKLOAD, tmp_path, jobs=10, limit_s=10)


def test_ratios_pair_timings_by_round():
    timings = {(WORKLOAD, "us"): [Timing(1, 1), Timing(10, 10)], (WORKLOAD, "them"): [Timing(6, 6), Timing(30, 30)]}
    assert ratios(timings, WORKLOAD, "them", "us") == [3, 6]
    assert ratios(timings, WORKLOAD, "absent", "us") == []


def test_rotation_keeps_all_peers_and_varies_first():
    peers = [SUBJECT, *PEERS]
    orders = [list(rotated(peers, number)) for number in range(3)]
    assert all(sorted(order, key=id) == sorted(peers, key=id) for order in orders)
    assert len({order[0].name for order in orders}) == 3


SERVER = """
import os, socket
listening = socket.socket(socket.AF_UNIX)
listening.bind("socket")
print(os.getpid(), flush=True)  # before listen(), so the PID is logged by the time a client connects
listening.listen()
while True:
    listening.accept()
"""


def interrupt(command, address, log):
    with running(command, lambda: accepts(address), log, stop=signal.SIGTERM):
        os.kill(int(log.read_text()), 0)  # raises unless the server is running
        raise KeyboardInterrupt


def test_server_stops_on_exception(tmp_path):
    address, log = tmp_path / "socket", tmp_path / "log"
    with pytest.raises(KeyboardInterrupt):
        interrupt([sys.executable, "-c", SERVER], address, log)
    assert not accepts(address)
    with pytest.raises(ProcessLookupError):
        os.kill(int(log.read_text()), 0)


def test_server_start_failure_includes_log(tmp_path):
    with (
        pytest.raises(PeerFailed, match="no such thing"),
        running([sys.executable, "-c", "raise SystemExit('no such thing')"], lambda: False, tmp_path / "log"),
    ):
        pytest.fail("the server started unexpectedly")
