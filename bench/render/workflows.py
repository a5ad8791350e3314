"""The comparison of workflow engines, and the other measurements of workflows."""

from __future__ import annotations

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


def _comparison(store: str, rounds: Rounds) -> str:
    columns = {workload: cells for workload in WORKLOADS if (cells := _column(workload, rounds))}
    head = [f"`{workload}`, {'ms' if workload in DELAYS else 'per second'}" for workload in columns]
    rows = ([system, *(cells.get(system, "") for cells in columns.values())] for system in rounds)
    return text.table([store, *head], *rows)


def _column(workload: str, rounds: Rounds) -> dict[str, str]:
    """Return each system's median. Ours also say how many times as fast they are as the fastest peer."""
    medians = {
        system: median(each[workload] for each in turns) for system, turns in rounds.items() if workload in turns[0]
    }
    peers = [figure for system, figure in medians.items() if not system.startswith(text.SUBJECT)]
    cells = {}
    for system, figure in medians.items():
        cells[system] = text.number(figure)
        if peers and system.startswith(text.SUBJECT):
            ratio = min(peers) / figure if workload in DELAYS else figure / max(peers)
            cells[system] += f" ({ratio:.2f}x){text.slower(ratio)}"
    return cells
