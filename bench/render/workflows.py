"""The comparison of workflow engines, and the other measurements of workflows."""

from __future__ import annotations

from collections.abc import Iterable
from statistics import median

from bench.published import Data, unpack
from bench.render import measurements, text
from bench.workflows import DELAYS, WORKLOADS

Rounds = dict[str, list[dict[str, float]]]
"""Each system's rounds on one store. A round maps workloads to figures."""


def tables(results: Data) -> list[str]:
    blocks = [_comparison(store, rounds) for store, rounds in results.get("rounds", {}).items() if rounds]
    blocks += text.failures(results)
    if skipped := results.get("skipped"):
        blocks.append(f"Not installed, and so not measured: {text.join(skipped)}.")
    if rows := unpack(results):
        blocks.append(measurements.table(rows))
    return [*blocks, f"Measured at {text.conditions(results['run'])}."]


def against_fastest(rounds: Rounds, workload: str, ours: Iterable[str]) -> list[str]:
    """Return the cells of our systems for a workload, and then that of the fastest peer."""
    cells = _column(workload, rounds)
    peer = _fastest_peer(workload, _medians(workload, rounds))
    return [*(cells.get(system, "") for system in ours), f"{cells[peer]} ({peer})" if peer else ""]


def _comparison(store: str, rounds: Rounds) -> str:
    columns = {workload: cells for workload in WORKLOADS if (cells := _column(workload, rounds))}
    head = [f"`{workload}`, {'ms' if workload in DELAYS else 'per second'}" for workload in columns]
    rows = ([system, *(cells.get(system, "") for cells in columns.values())] for system in rounds)
    return text.table([store, *head], *rows)


def _column(workload: str, rounds: Rounds) -> dict[str, str]:
    """Return each system's median. Ours also say how many times as fast they are as the fastest peer."""
    medians = _medians(workload, rounds)
    peer = _fastest_peer(workload, medians)
    cells = {}
    for system, figure in medians.items():
        cells[system] = text.number(figure)
        if peer and system.startswith(text.SUBJECT):
            ratio = medians[peer] / figure if workload in DELAYS else figure / medians[peer]
            cells[system] += f" ({ratio:.2f}x){text.verdict(ratio)}"
    return cells


def _medians(workload: str, rounds: Rounds) -> dict[str, float]:
    return {
        system: median(each[workload] for each in turns) for system, turns in rounds.items() if workload in turns[0]
    }


def _fastest_peer(workload: str, medians: dict[str, float]) -> str | None:
    fastest_first = sorted(medians, key=lambda system: medians[system], reverse=workload not in DELAYS)
    return next((system for system in fastest_first if not system.startswith(text.SUBJECT)), None)
