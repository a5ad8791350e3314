"""Check each adapter for basic queue semantics, so that a peer cannot appear fast by losing jobs."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from bench.peers.measure import payloads
from bench.peers.protocol import Client, Durability, Peer, expect

JOBS = 50


def smoke(peer: Peer, durability: Durability, directory: Path) -> None:
    """Raise PeerFailed unless every payload is delivered once and acknowledged jobs leave the queue."""
    with peer.open(directory, durability) as connect:
        client = connect()
        try:
            for batch in (1, 7, JOBS) if peer.batches else (1,):
                check_life_cycle(client, batch, peer)
        finally:
            client.close()


def check_life_cycle(client: Client, batch: int, peer: Peer) -> None:
    expect(client.remaining() == 0, f"{client.remaining()} jobs in an empty queue")
    inputs = payloads(JOBS)
    for start in range(0, JOBS, batch):
        client.enqueue(inputs[start : start + batch])
    expect(client.remaining() == JOBS, f"enqueued {JOBS} jobs but found {client.remaining()}")
    all_leases = []
    while leases := client.lease(batch):
        expect(len(leases) <= batch, f"asked for {batch} jobs, got {len(leases)}")
        all_leases += leases
    expect(
        Counter(bytes(payload) for _, payload in all_leases) == Counter(inputs), "payloads differ from those enqueued"
    )
    if peer.acknowledges:
        expect(client.remaining() == JOBS, f"leased jobs disappeared before acknowledgement: {client.remaining()} left")
    for start in range(0, len(all_leases), batch):
        client.complete(all_leases[start : start + batch])
    expect(client.remaining() == 0, f"{client.remaining()} jobs left after all were acknowledged")
    expect(not client.lease(batch), "an acknowledged job was delivered again")
