"""The table of what each feature costs."""

from __future__ import annotations

from statistics import median

from bench.features import CASES, ENGINES
from bench.published import Data
from bench.render import text


def costs(results: Data) -> list[str]:
    rates = results["rates"]
    rows = (
        [f"`{name}`: {case.description}", *(_cell(name, engine, rates.get(engine, {})) for engine in ENGINES)]
        for name, case in CASES.items()
    )
    rounds = max((len(each) for cases in rates.values() for each in cases.values()), default=0)
    conditions = f"Rounds: {rounds}. Measured at {text.conditions(results['run'])}."
    return [text.table(["case", *ENGINES.values()], *rows), *text.failures(results), conditions]


def _cell(name: str, engine: str, rates: dict[str, list[int]]) -> str:
    if (target := CASES[name].target(engine)) is None:
        return ""
    if name not in rates or "plain" not in rates:
        return "not measured"
    if name == "plain":
        return "1.00"  # the comparison publishes this workload's rate
    ratio = round(median(rates[name]) / median(rates["plain"]), 2)
    return f"{ratio:.2f} ({target:.2f}{', **missed**' if ratio < target else ''})"
