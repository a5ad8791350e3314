"""Compare telha-queue with other task queues end to end, as ratios within each round."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from bench.load import Measurement, Options, advantage
from bench.peers.protocol import Durability
from bench.peers.rounds import rotated, scratch_directory
from bench.tasks.systems import PEERS, SUBJECT, Scenario, System, measure

Rounds = dict[System, list[dict[str, float]]]


class Comparison(NamedTuple):
    scenario: Scenario
    figures: list[str]
    rounds: int = 1
    tasks: int | None = None
    """Overrides each system's backlog."""
    min_tasks: int = 0


COMPARISONS = {
    "no-op, os": Comparison(Scenario("no-op"), ["enqueueing", "working"], rounds=3),
    "no-op, sync": Comparison(Scenario("no-op", Durability.SYNC), ["enqueueing", "working"], rounds=3),
    "1 ms handler": Comparison(Scenario("busy"), ["working"], tasks=1500),
    "50 ms async handler": Comparison(Scenario("async"), ["working"], min_tasks=5000),
    "delay to start": Comparison(Scenario("no-op", gap_secs=0.01), ["p50", "p99"], tasks=301),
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
    """Yield the advantage over each peer."""
    is_delay = bool(COMPARISONS[name].scenario.gap_secs)
    for figure in COMPARISONS[name].figures:
        values = {system: [each[figure] for each in results] for system, results in rounds.items()}
        ours, label = values.pop(SUBJECT), f"{name}, {figure}"
        for peer, theirs in values.items():
            yield advantage(label, peer.name, ours, theirs, is_delay=is_delay)
