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
    if engine not in CASES[name].engines:
        return ""
    if name not in rates or "plain" not in rates:
        return "not measured"
    if name == "plain":
        return "1.00"  # the comparison publishes this workload's rate
    return f"{median(rates[name]) / median(rates['plain']):.2f}"


def by_slots(rates: dict[str, list[int]], slots: list[str]) -> list[str]:
    """Return a case's median rate with each number of slots, and its ratio to the rate with the first."""
    if not all(each in rates for each in slots):
        return ["not measured"] * len(slots)
    medians = [median(rates[each]) for each in slots]
    return [f"{rate:,.0f} ({rate / medians[0]:.2f}x)" for rate in medians]
