"""Summarize the embedded comparison as ratios, because absolute timings depend on the machine."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median

from bench.peers.protocol import Peer
from bench.peers.rounds import WORKLOADS, Rounds, ratio, ratios
from bench.published import Data


def summarize(subject: Peer, peers: Sequence[Peer], timings: Rounds, versions: dict[str, str]) -> Data:
    workloads = {f"`{durability}`, {label}": workload for (durability, label), workload in WORKLOADS.items()}
    results: Data = {}
    for peer in peers:
        for heading, workload in workloads.items():
            compared = (timings, workload, peer.name, subject.name)
            if totals := ratios(*compared):
                phases = [ratio(*compared, phase) for phase in ("enqueue_s", "finish_s")]
                total = [median(totals), min(totals), max(totals)]
                results.setdefault(peer.name, {})[heading] = {"total": total, "phases": phases}
    measured = [subject, *(peer for peer in peers if peer.name in results)]
    queues = {queue.name: describe(queue, versions[queue.name]) for queue in measured}
    return {"workloads": list(workloads), "ratios": results, "queues": queues}


def describe(queue: Peer, version: str) -> Data:
    return {
        "version": version,
        "access": "Unix socket" if queue.is_server else "in process",
        "sync": queue.settings.sync,
        "os": queue.settings.os,
        "batching": queue.batch_method,
        "caveats": queue.caveats,
    }
