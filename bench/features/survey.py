"""Measures any cases, optionally in turns with another installation, and says which have become slower."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase
from itertools import groupby
from statistics import median

from bench.features import DRAINS, ENGINES
from bench.features.calls import CALLS
from bench.features.measuring import Setup, drain, repeat_calls
from bench.render import text
from bench.turns import log, take_turns

NAMES = (*DRAINS, *CALLS)
Rates = dict[str, float | str]
"""By case: its rate, or its error."""
Group = tuple[str, tuple[str, ...]]
"""An engine, and the cases that share a queue."""


def select(patterns: Iterable[str]) -> list[str]:
    """Return the cases that match shell patterns. Raises ValueError for a pattern that matches none."""
    matches = {pattern: [name for name in NAMES if fnmatchcase(name, pattern)] for pattern in patterns}
    for pattern, names in matches.items():
        if not names:
            raise ValueError(f"no case matches {pattern!r}; the cases are {', '.join(NAMES)}")
    return [name for name in NAMES if any(name in names for names in matches.values())]


def run(arguments: argparse.Namespace) -> int:
    """Print a table. Returns 1 if a case has failed, or is slower than in the base."""
    pythons = {"this": sys.executable} | ({"base": arguments.base} if arguments.base else {})

    def measure(group: Group, side: str) -> Rates:
        engine, names = group
        setup = Setup(engine, arguments.options, arguments.scale or 1, pythons[side])
        return {names[0]: drain(setup, names[0])} if names[0] in DRAINS else repeat_calls(setup, names)

    groups = _groups([arguments.engine] if arguments.engine else ENGINES, arguments.only or NAMES)
    results, failures = take_turns(dict.fromkeys(groups, pythons), measure, arguments.rounds, arguments.limit_secs)
    rows, is_worse = [], bool(failures)
    for (engine, names), sides in results.items():
        for name in names:
            rates, base_rates = (_rates(name, side, sides.get(side, [])) for side in ("this", "base"))
            verdict, is_slower = _compare(rates, base_rates) if rates and base_rates else ("", False)
            is_worse |= not rates or (is_slower and not arguments.quick)
            cells = [_cell(rates, "**failed**"), *([_cell(base_rates, "failed"), verdict] if arguments.base else [])]
            rows.append([f"`{name}`, {ENGINES[engine]}", *cells])
    print(text.table(["case", "per second", *(["base", "ratio"] if arguments.base else [])], *rows))
    return int(is_worse)


def _groups(engines: Iterable[str], names: Sequence[str]) -> list[Group]:
    """A drain has its own queue, and the calls of an interface share one. HTTP always has a server of its own."""
    by_queue = {key: tuple(group) for key, group in groupby(names, lambda name: name.partition("/")[0])}
    return [(engine, by_queue[key]) for engine in engines for key in by_queue if (engine, key) != ("server", "http")]


def _rates(name: str, side: str, rounds: list[Rates]) -> list[float]:
    """Return a case's rate in each round, or nothing if it has failed in any."""
    rates = [each[name] for each in rounds]
    if errors := [each for each in rates if isinstance(each, str)]:
        log(f"FAILED {name} ({side}): {errors[0]}")
        return []
    return [*map(float, rates)]


def _compare(rates: list[float], base_rates: list[float]) -> tuple[str, bool]:
    """A case is slower if it loses every round, and its median ratio is beyond the noise."""
    ratios = [rate / base for rate, base in zip(rates, base_rates, strict=False)]
    is_slower = max(ratios) < 1 and median(ratios) < 1 / text.NOISE
    figures = f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
    return figures + (", **slower**" if is_slower else ""), is_slower


def _cell(rates: list[float], otherwise: str) -> str:
    return text.number(median(rates)) if rates else otherwise
