"""The table of what each feature costs."""

from __future__ import annotations

from statistics import median

from bench.features import CASES, ENGINES
from bench.published import Data
from bench.render import text


def costs(results: Data) -> list[str]:
    rates = results.get("rates", {})
    rows = (
        [f"`{name}`: {case.description}", *(_cell(name, engine, rates.get(engine, {})) for engine in ENGINES)]
        for name, case in CASES.items()
    )
    blocks = [text.table(["case", *ENGINES.values()], *rows)]
    if rates:
        blocks.append(f"Rounds: {len(rates['directory']['plain'])}. Measured at {text.conditions(results['run'])}.")
    return blocks


def _cell(name: str, engine: str, rates: dict[str, list[int]]) -> str:
    if (target := CASES[name].target(engine)) is None:
        return ""
    if name not in rates:
        return "not measured"
    if name == "plain":
        return f"{median(rates[name]):,.0f}/s"
    ratio = round(median(rates[name]) / median(rates["plain"]), 2)
    return f"{ratio:.2f} ({target:.2f}{', **missed**' if ratio < target else ''})"
