"""Tables of measurements. Comparisons with other queues go on the performance page, and the rest beside the method."""

from __future__ import annotations

from bench.load import Measurement
from bench.published import read, select, unpack
from bench.render import text


def comparisons(name: str) -> list[str]:
    """Return a benchmark's section of the performance page."""
    return [_comparison_table(_featured(select(name)))]


def remainder(name: str) -> list[str]:
    """Return the rows that the performance page does not have, and the conditions."""
    results = select(name)
    featured = _featured(results)
    blocks = []
    if featured:
        blocks.append("The [performance page](../../docs/reference/performance.md) has the main comparisons.")
    if others := [result for result in results if result.peer and result not in featured]:
        blocks.append(_comparison_table(others))
    if own := [result for result in results if not result.peer]:
        blocks.append(table(own))
    return blocks + _conditions(name)


def by_engine(name: str) -> list[str]:
    blocks = [block for engine, part in read(name).items() for block in (f"### {engine}", table(unpack(part)))]
    return blocks + _conditions(name)


def table(results: list[Measurement]) -> str:
    rows = ([result.label, text.value(result), text.bound(result), text.details(result)] for result in results)
    return text.table(["Benchmark", "Result", "Bound", "Details"], *rows)


def _featured(results: list[Measurement]) -> list[Measurement]:
    """Return the comparisons with each workload's two fastest peers, and with any other that beats telha-queue."""
    featured = []
    for label in dict.fromkeys(result.label for result in results if result.peer):
        ranked = sorted((result for result in results if result.label == label), key=_lead)
        featured += ranked[:2] + [result for result in ranked[2:] if _lead(result) < 0]
    return featured


def _lead(result: Measurement) -> float:
    """Return the margin of telha-queue's figure over the peer's, which is negative if it is worse."""
    ours, theirs = result.rates or result.delays_ms
    return ours - theirs if result.rates else theirs - ours


def _comparison_table(results: list[Measurement]) -> str:
    rows = []
    for result in results:
        ours, theirs = text.pair(result)
        ratio = text.number(result.value) + (f" ({result.detail})" if result.detail else "")
        rows.append(
            [result.label, ours + (text.SLOWER if _lead(result) < 0 else ""), f"{theirs} ({result.peer})", ratio]
        )
    return text.table(["workload", text.SUBJECT, "other queue", "times as fast"], *rows)


def _conditions(name: str) -> list[str]:
    runs: dict[str, list[str]] = {}
    for part, results in read(name).items():
        runs.setdefault(text.conditions(results["run"]), []).append(part)
    return [f"Measured {text.join(parts) + ' ' if len(runs) > 1 else ''}at {run}." for run, parts in runs.items()]
