"""Tables of measurements, for the pages in bench/results/."""

from __future__ import annotations

from bench.load import Measurement
from bench.published import read, unpack
from bench.render import text


def tables(name: str) -> list[str]:
    """Return the comparisons with other queues, the other rows and the conditions."""
    rows = unpack(*read(name).values())
    blocks = []
    if comparisons := [result for result in rows if result.peer]:
        blocks.append(_comparison_table(comparisons))
    if own := [result for result in rows if not result.peer]:
        blocks.append(table(own))
    return blocks + _conditions(name)


def celery() -> list[str]:
    """Return the page on Celery. It omits the rates on Redis, which the comparison of task queues publishes."""
    results = unpack(*read("celery").values())
    rows = ([result.label, text.pair(result)[0], _ratio(result)] for result in results)
    return [text.table(["workload", f"on {text.SUBJECT}", "times as fast as on Redis"], *rows), *_conditions("celery")]


def table(results: list[Measurement]) -> str:
    rows = ([result.label, text.value(result), text.bound(result), text.details(result)] for result in results)
    return text.table(["Benchmark", "Result", "Bound", "Details"], *rows)


def _comparison_table(results: list[Measurement]) -> str:
    rows = []
    for result in results:
        ours, theirs = text.pair(result)
        rows.append([result.label, ours, f"{theirs} ({result.peer})", _ratio(result)])
    return text.table(["workload", text.SUBJECT, "other queue", "times as fast"], *rows)


def _ratio(result: Measurement) -> str:
    return text.number(result.value) + (f" ({result.detail})" if result.detail else "") + text.verdict(result.value)


def _conditions(name: str) -> list[str]:
    runs: dict[str, list[str]] = {}
    for part, results in read(name).items():
        runs.setdefault(text.conditions(results["run"]), []).append(part)
    return [f"Measured {text.join(parts) + ' ' if len(runs) > 1 else ''}at {run}." for run, parts in runs.items()]
