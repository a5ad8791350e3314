"""The `clock` harness: every operation directly after every kind of clock jump, with and without a restart.

The queue's time must never go backwards, lease order and deadlines must hold, and no timestamp may overflow.
"""

from __future__ import annotations

from collections import Counter
from itertools import product
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

from telha_queue.testing import START_US
from tests.torture.clock.timeline import Timeline
from tests.torture.concurrency.job_model import MAX_TIME_US
from tests.torture.harness import Harness, Request, Result

HOUR_US = 3_600_000_000
DAY_US = 24 * HOUR_US
JUMPS: dict[str, tuple[int, int | None]] = {
    "stuck": (0, None),
    "-1 us": (-1, None),
    "-1 h": (-HOUR_US, None),
    "-1 day": (-DAY_US, None),
    "+61 s": (61_000_000, None),
    "+1 day": (DAY_US, None),
    "+10 y": (3650 * DAY_US, None),
    "to 0": (0, 0),
    "to the end": (0, MAX_TIME_US),
    "to just before the end": (0, MAX_TIME_US - 5),
}
"""(relative jump, absolute target) in microseconds. The target applies unless it is None."""
OPERATIONS = (
    "enqueue", "lease", "reap", "retry", "extend", "checkpoint", "stats", "complete", "complete_late", "fail",
    "fail_permanently", "release",
)  # fmt: skip
WEIGHTS = (6, 6, 2, 2, 1, 1, 1, 3, 1, 3, 1, 1)
RESTARTS = ("open", "close", "crash")
COMBINATIONS = tuple(product(JUMPS, RESTARTS, OPERATIONS))


def run(request: Request) -> Result:
    """Run one short sequence per combination, repeating the combinations with new seeds if needed."""
    failures: list[str] = []
    counters = Counter[str]()
    order = list(range(len(COMBINATIONS)))
    request.rng("order").shuffle(order)
    for number in range(request.cycles):
        jump, restart, operation = COMBINATIONS[order[number % len(COMBINATIONS)]]
        found, acknowledged = run_sequence(request, number, jump, restart, operation)
        counters["acknowledged"] += acknowledged
        failures += [
            f"sequence {number}, jump {jump}, restart {restart}, then {operation}: {failure}" for failure in found
        ]
        if failures:
            break
    return Result(
        request.cycles, counters["acknowledged"], counters={"combinations": len(COMBINATIONS)}, failures=tuple(failures)
    )


def run_sequence(request: Request, number: int, jump: str, restart: str, operation: str) -> tuple[list[str], int]:
    """Run random steps before and after the jump. Return the failures and the number of acknowledged calls."""
    rng = request.rng("life", number)
    with TemporaryDirectory(dir=request.folder) as folder:
        timeline = Timeline(Path(folder), rng.choice((START_US, START_US, 0, MAX_TIME_US - 10 * DAY_US)))
        try:
            _run_steps(timeline, rng, jump, restart, operation)
        except Exception as error:  # noqa: BLE001  # a clock jump must never cause an exception
            timeline.failures.append(f"{type(error).__name__}: {error}")
        return timeline.finish(), timeline.recorder.acknowledged


def _run_steps(timeline: Timeline, rng: Random, jump: str, restart: str, operation: str) -> None:
    _random_steps(timeline, rng, 25)
    by_us, to_us = JUMPS[jump]
    timeline.jump(timeline.clock() + by_us if to_us is None else to_us)
    if restart != "open":
        timeline.restart(restart)
    timeline.perform(operation, rng)
    _random_steps(timeline, rng, 15)
    timeline.jump(timeline.clock() + rng.choice((-HOUR_US, 0, 61_000_000, HOUR_US)))
    _random_steps(timeline, rng, 15)


def _random_steps(timeline: Timeline, rng: Random, steps: int) -> None:
    for _ in range(steps):
        timeline.perform(rng.choices(OPERATIONS, WEIGHTS)[0], rng)
        if rng.random() < 0.2:
            timeline.jump(timeline.clock() + rng.choice((1, 1_000_000, 11_000_000, 61_000_000)))


HARNESS = Harness(
    name="clock",
    description="Jumps the clock before each operation",
    unit="sequences",
    ci=120,
    nightly=3_600,
    run=run,
)
