"""The comparison of workflow engines, and the other measurements of workflows."""

from __future__ import annotations

from collections.abc import Iterable
from statistics import median

from bench.published import Data, unpack
from bench.render import measurements, text
from bench.workflows import DELAYS, IN_WORKER, WORKLOADS

Rounds = dict[str, list[dict[str, float]]]
"""Each system's rounds on one store. A round maps workloads to figures."""


def tables(results: Data) -> list[str]:
    blocks = [_comparison(store, rounds) for store, rounds in results.get("rounds", {}).items() if rounds]
    blocks += _omissions(results)
    if rows := unpack(results):
        blocks.append(measurements.table(rows))
    return [*blocks, f"Measured at {text.conditions(results['run'])}."]


def delay_tables(results: Data) -> list[str]:
    blocks = [_delays(store, setups) for store, setups in results["rounds"].items() if any(setups.values())]
    if results["first_word"]:
        blocks.append(_first_word(results["first_word"]))
    return [*blocks, *_omissions(results), f"Measured at {text.conditions(results['run'])}."]


def against_fastest(rounds: Rounds, workload: str, ours: Iterable[str]) -> list[str]:
    """Return the cells of our systems for a workload, and then that of the fastest peer."""
    cells = _column(workload, rounds)
    peer = _fastest_peer(_medians(workload, rounds))
    return [*(cells.get(system, "") for system in ours), f"{cells[peer]} ({peer})" if peer else ""]


def _omissions(results: Data) -> list[str]:
    blocks = text.failures(results)
    if skipped := results.get("skipped"):
        blocks.append(f"Not installed, and so not measured: {text.join(skipped)}.")
    return blocks


def _delays(store: str, setups: dict[str, Rounds]) -> str:
    """Our rows come first, and each peer's cells say how many times as fast the first one is."""
    ours = next((name for name in setups[IN_WORKER] if name.startswith(text.SUBJECT)), None)

    def cell(setup: str, system: str, workload: str) -> str:
        delay_ms = _medians(workload, setups[setup])[system]
        if ours is None or system.startswith(text.SUBJECT):
            return text.number(delay_ms)
        ratio = delay_ms / _medians(workload, setups[IN_WORKER])[ours]
        verdict = text.verdict(ratio).replace("**slower**", f"**{text.SUBJECT} is slower**")
        return f"{text.number(delay_ms)} ({ratio:.2f}x){verdict}"

    rows = (
        [system, setup, *(cell(setup, system, workload) for workload in DELAYS)]
        for setup, rounds in setups.items()
        for system in rounds
    )
    return text.table([store, "workflow runs in", *(f"`{workload}`, ms" for workload in DELAYS)], *rows)


def _first_word(by_store: dict[str, list[dict[str, dict[str, float]]]]) -> str:
    rows = []
    for store, rounds in by_store.items():
        for kind in rounds[0]:
            line_ms, word_ms = (median(each[kind][figure] for each in rounds) for figure in ("line", "word"))
            rows.append([f"{store}, {kind}", text.number(line_ms), text.number(word_ms), f"{word_ms / line_ms:.2f}"])
    return text.table([f"{text.SUBJECT}, after a signal", "next line, ms", "first word, ms", "word over line"], *rows)


def _comparison(store: str, rounds: Rounds) -> str:
    columns = {workload: cells for workload in WORKLOADS if (cells := _column(workload, rounds))}
    head = [f"`{workload}`, per second" for workload in columns]
    rows = ([system, *(cells.get(system, "") for cells in columns.values())] for system in rounds)
    return text.table([store, *head], *rows)


def _column(workload: str, rounds: Rounds) -> dict[str, str]:
    """Return each system's median. Ours also say how many times as fast they are as the fastest peer."""
    medians = _medians(workload, rounds)
    peer = _fastest_peer(medians)
    cells = {}
    for system, figure in medians.items():
        cells[system] = text.number(figure)
        if peer and system.startswith(text.SUBJECT):
            ratio = figure / medians[peer]
            cells[system] += f" ({ratio:.2f}x){text.verdict(ratio)}"
    return cells


def _medians(workload: str, rounds: Rounds) -> dict[str, float]:
    return {
        system: median(each[workload] for each in turns) for system, turns in rounds.items() if workload in turns[0]
    }


def _fastest_peer(medians: dict[str, float]) -> str | None:
    fastest_first = sorted(medians, key=lambda system: medians[system], reverse=True)
    return next((system for system in fastest_first if not system.startswith(text.SUBJECT)), None)
