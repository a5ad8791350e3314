"""Schedule measurements in rounds. Each round measures every peer on every workload, starting with a different peer.

Ratios compare timings from the same round and workload, so background load affects both sides.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from statistics import median

from bench.peers.measure import Timing, Workload, measure
from bench.peers.protocol import Durability, Peer
from bench.turns import log, rotated

BATCH = 50
CLIENTS = 8
SINGLE, BATCHED = "one at a time", f"in batches of {BATCH}"
WORKLOADS = {
    (Durability.SYNC, SINGLE): Workload(Durability.SYNC, 1, 1),
    (Durability.SYNC, BATCHED): Workload(Durability.SYNC, BATCH, 1),
    (Durability.SYNC, f"{CLIENTS} clients, {SINGLE}"): Workload(Durability.SYNC, 1, CLIENTS),
    (Durability.OS, SINGLE): Workload(Durability.OS, 1, 1),
    (Durability.OS, BATCHED): Workload(Durability.OS, BATCH, 1),
}
JOBS = 40_000  # only the fastest queues finish this many within the time limit

Rounds = dict[tuple[Workload, str], list[Timing]]  # (workload, peer name) -> one timing per round


class Failures(dict[str, str]):
    """Maps a peer's name to the reason it was excluded."""

    def record(self, peer: Peer, error: Exception) -> None:
        self[peer.name] = f"{type(error).__name__}: {' '.join(str(error).split())}"


def run_rounds(
    subject: Peer, peers: Sequence[Peer], repeats: int, limit_s: float, parent: Path, failures: Failures
) -> Rounds:
    """Run all rounds. A peer that fails is recorded in `failures` and skipped from then on."""
    timings: Rounds = {}
    for number in range(repeats):
        for (durability, label), workload in WORKLOADS.items():
            for peer in rotated([subject, *peers], number):
                if peer.name in failures or not workload.applies_to(peer, is_subject=peer is subject):
                    continue
                log(f"round {number + 1} of {repeats}: {durability}, {label}: {peer.name}")
                try:
                    with scratch_directory(parent) as directory:
                        timing = measure(peer, workload, directory, JOBS, limit_s)
                except Exception as error:  # one peer's failure must not stop the others
                    if peer is subject:
                        raise
                    failures.record(peer, error)
                else:
                    timings.setdefault((workload, peer.name), []).append(timing)
    return timings


def ratios(timings: Rounds, workload: Workload, peer: str, subject: str, part: str = "total_s") -> list[float]:
    """Return the peer's time divided by the subject's time for each round, in ascending order."""
    pairs = zip(timings.get((workload, peer), ()), timings[workload, subject], strict=False)
    return sorted(getattr(theirs, part) / getattr(ours, part) for theirs, ours in pairs)


def ratio(timings: Rounds, workload: Workload, peer: str, subject: str, part: str = "total_s") -> float | None:
    values = ratios(timings, workload, peer, subject, part)
    return median(values) if values else None


@contextmanager
def scratch_directory(parent: Path) -> Iterator[Path]:
    """Yield a temporary directory that other users can traverse, because a server may run as another user."""
    with tempfile.TemporaryDirectory(prefix="telha-peers-", dir=parent) as name:
        directory = Path(name)
        directory.chmod(0o711)
        yield directory
