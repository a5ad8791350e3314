"""The comparisons and their targets."""

from __future__ import annotations

from collections.abc import Iterator

from bench.load import Measurement, Options
from bench.peers.rounds import rotated, scratch_directory
from bench.tasks.comparison import advantage
from bench.web import CALLERS
from bench.web.systems import DIRECTORY, PGQUEUER, POSTGRES, REQUESTS_PER_SEC, SYSTEMS, TASKIQ, System, measure

Rounds = dict[System, list[dict[str, float]]]

_UNTARGETED = [(DIRECTORY, TASKIQ, None), (POSTGRES, PGQUEUER, None)]
COMPARISONS = {
    "coroutines": (f"enqueue, {CALLERS} coroutines", [(DIRECTORY, TASKIQ, 6), (POSTGRES, PGQUEUER, 6)]),
    "scopes": (f"enqueue, {CALLERS} coroutines with a scope each", _UNTARGETED),
    "threads": (f"enqueue, {CALLERS} threads", _UNTARGETED),
    "lone": ("enqueue, one coroutine", _UNTARGETED),
    "results": (f"enqueue and result, {CALLERS} coroutines", [(DIRECTORY, TASKIQ, 6), (POSTGRES, TASKIQ, 2.5)]),
    "backlog": ("tasks, one call at a time", [(POSTGRES, PGQUEUER, 1.1)]),
    "workers": ("tasks, two workers", [(POSTGRES, PGQUEUER, 1.8)]),
    "p50": (f"FastAPI at {REQUESTS_PER_SEC} requests/s, p50", _UNTARGETED),
    "p99": (f"FastAPI at {REQUESTS_PER_SEC} requests/s, p99", _UNTARGETED),
}
"""For each figure: its label, and each engine with its peer and target."""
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
        for engine, peer, target in pairs:
            ours = [each[figure] for each in rounds[engine]]
            theirs = [each[PEER_FIGURES.get(figure, figure)] for each in rounds[peer]]
            row = advantage(f"{label}, {engine.name}", peer.name, ours, theirs, is_delay=figure in ("p50", "p99"))
            yield row._replace(target=target)
