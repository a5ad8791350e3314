"""Measure systems in rounds, so that a change in the machine's speed affects them alike."""

from __future__ import annotations

import math
import sys
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import TypeVar

Case = TypeVar("Case")
T = TypeVar("T")


def take_turns(
    cases: Mapping[Case, Collection[str]], measure: Callable[[Case, str], T], rounds: int, limit_secs: float = math.inf
) -> tuple[dict[Case, dict[str, list[T]]], list[str]]:
    """Return the results of each case's named turns, and a description of each turn that failed.

    A later round is skipped if it would end after the time limit.
    """
    results: dict[Case, dict[str, list[T]]] = {case: {} for case in cases}
    failures, started = [], time.monotonic()
    for number in range(rounds):
        if number and (time.monotonic() - started) * (number + 1) / number > limit_secs:
            break
        for case, names in cases.items():
            for name in rotated(list(names), number, step=math.ceil(len(names) / rounds)):
                turn = f"{name} ({case}) in round {number + 1}"
                try:
                    result = measure(case, name)
                except Exception as error:  # noqa: BLE001  one failure must not lose the other results
                    failures.append(turn)
                    log(f"FAILED {turn}: {error!r}")
                else:
                    results[case].setdefault(name, []).append(result)
                    log(f"{time.monotonic() - started:4.0f} s  {turn}: {result}")
    return results, failures


def rotated(systems: Sequence[T], round_number: int, step: int = 3) -> list[T]:
    """Return a round's order. A step of a third of the list runs each system early, late and in the middle."""
    start = round_number * step % len(systems)
    return [*systems[start:], *systems[:start]]


def log(line: str) -> None:
    print(line, file=sys.stderr, flush=True)
