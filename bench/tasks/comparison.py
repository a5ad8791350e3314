"""Compare telha-queue with other task queues end to end, as ratios within each round."""

from __future__ import annotations

from collections.abc import Iterator
from statistics import median
from typing import NamedTuple

from bench.load import Measurement, Options
from bench.peers.protocol import Durability
from bench.peers.rounds import rotated, scratch_directory
from bench.tasks.systems import PEERS, SUBJECT, Scenario, System, measure

Rounds = dict[System, list[dict[str, float]]]


class Comparison(NamedTuple):
    scenario: Scenario
    targets: dict[str, float | None]
    """The figures to report, each with its target against the best peer that acknowledges."""
    rounds: int = 1
    tasks: int | None = None
    """Overrides each system's backlog."""
    min_tasks: int = 0


COMPARISONS = {
    "no-op, os": Comparison(Scenario("no-op"), {"enqueueing": 6, "working": 8}, rounds=3),
    "no-op, sync": Comparison(Scenario("no-op", Durability.SYNC), {"enqueueing": None, "working": 5}, rounds=3),
    "1 ms handler": Comparison(Scenario("busy"), {"working": None}, tasks=1500),
    "50 ms async handler": Comparison(Scenario("async"), {"working": None}, min_tasks=5000),
    "delay to start": Comparison(Scenario("no-op", gap_secs=0.01), {"p50": None, "p99": None}, tasks=301),
}


def run(options: Options) -> Iterator[Measurement]:
    for index, (name, comparison) in enumerate(COMPARISONS.items()):
        peers = PEERS[index :: len(COMPARISONS)] if options.quick else PEERS  # a smoke run starts each peer once
        rounds: Rounds = {system: [] for system in (SUBJECT, *peers) if comparison.scenario.applies_to(system)}
        for number in range(options.size(comparison.rounds, 1)):
            for system in rotated(list(rounds), number):
                tasks = options.size(comparison.tasks or max(system.backlog, comparison.min_tasks), 20)
                with scratch_directory(options.folder) as directory:
                    rounds[system].append(measure(system, comparison.scenario, tasks, directory))
        yield from summarize(name, rounds)


def summarize(name: str, rounds: Rounds) -> Iterator[Measurement]:
    """Yield the advantage over each peer, and over the best one."""
    is_delay = bool(COMPARISONS[name].scenario.gap_secs)
    for figure, target in COMPARISONS[name].targets.items():
        values = {system: [each[figure] for each in results] for system, results in rounds.items()}
        ours, label = values.pop(SUBJECT), f"{name}, {figure}"
        rows = {peer: advantage(label, peer.name, ours, theirs, is_delay=is_delay) for peer, theirs in values.items()}
        best = min((row for peer, row in rows.items() if peer.acknowledges), key=lambda row: row.value)
        yield best._replace(label=f"{name}, {figure}, vs the best peer", target=target)
        yield from rows.values()


def advantage(label: str, peer: str, ours: list[float], theirs: list[float], *, is_delay: bool) -> Measurement:
    """Return the median ratio of the rounds' rates or delays. A ratio above 1 always favors telha-queue."""
    show = (lambda secs: f"{secs * 1000:,.2f} ms") if is_delay else "{:,.0f}/s".format
    ratios = [their / our if is_delay else our / their for our, their in zip(ours, theirs, strict=True)]
    detail = f"{show(median(ours))} vs {show(median(theirs))} for {peer}"
    detail += f"; rounds {min(ratios):.2f} to {max(ratios):.2f}" if len(ratios) > 1 else ""
    return Measurement(f"{label}, vs {peer}", median(ratios), None, True, detail=detail)
