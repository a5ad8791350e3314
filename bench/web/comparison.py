"""The comparisons of each engine with its peer."""

from __future__ import annotations

from collections.abc import Iterator

from bench.load import Measurement, Options, advantage
from bench.peers.rounds import scratch_directory
from bench.turns import rotated
from bench.web import CALLERS
from bench.web.systems import DIRECTORY, PGQUEUER, POSTGRES, REQUESTS_PER_SEC, SYSTEMS, TASKIQ, System, measure

Rounds = dict[System, list[dict[str, float]]]

_BOTH_ENGINES = [(DIRECTORY, TASKIQ), (POSTGRES, PGQUEUER)]
COMPARISONS = {
    "coroutines": (f"enqueue, {CALLERS} coroutines", _BOTH_ENGINES),
    "scopes": (f"enqueue, {CALLERS} coroutines with a scope each", _BOTH_ENGINES),
    "threads": (f"enqueue, {CALLERS} threads", _BOTH_ENGINES),
    "results": (f"enqueue and result, {CALLERS} coroutines", [(DIRECTORY, TASKIQ), (POSTGRES, TASKIQ)]),
    "p50": (f"FastAPI at {REQUESTS_PER_SEC} requests/s, p50", _BOTH_ENGINES),
    "p99": (f"FastAPI at {REQUESTS_PER_SEC} requests/s, p99", _BOTH_ENGINES),
}
"""For each figure: its label, and each engine with its peer."""
PEER_FIGURES = {"scopes": "coroutines", "threads": "coroutines"}
"""The peers run only coroutines on one queue."""


def run(options: Options) -> Rounds:
    rounds: Rounds = {system: [] for system in SYSTEMS}
    for number in range(options.size(3, 1)):
        for system in rotated(SYSTEMS, number):
            with scratch_directory(options.folder) as directory:
                rounds[system].append(measure(system, directory, options))
    return rounds


def summarize(rounds: Rounds) -> Iterator[Measurement]:
    for figure, (label, pairs) in COMPARISONS.items():
        for engine, peer in pairs:
            ours = [each[figure] for each in rounds[engine]]
            theirs = [each[PEER_FIGURES.get(figure, figure)] for each in rounds[peer]]
            yield advantage(f"{label}, {engine.name}", peer.name, ours, theirs, is_delay=figure in ("p50", "p99"))
