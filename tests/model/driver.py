"""Generates step sequences, runs them, and shrinks the first one that fails.

A step is a rule and a seed for its arguments. It picks among whatever jobs and leases exist when it runs, so every
subsequence is also a valid sequence, and shrinking only has to delete steps.
"""

from __future__ import annotations

import re
from collections import Counter
from contextlib import closing, suppress
from itertools import groupby
from random import Random
from typing import Any, NamedTuple

from telha_queue import QueueConfig
from tests.model import budget_rules  # noqa: F401  # registers its rules
from tests.model.machine import Machine
from tests.model.rules import RULES, Draw, NotApplicable

MAX_SHRINK_RUNS = 300
CONFIG = QueueConfig(
    lease_ttl_secs=20,
    lease_grace_secs=0.5,
    max_attempts=3,
    backoff_base_secs=2,
    backoff_factor=3,
    backoff_cap_secs=10,
    backoff_base_secs_by_kind={"ab": 15},
    durability="os",
    memtable_bytes=1024 * 1024,
)


class Profile(NamedTuple):
    """A mix of rules and the configuration that it runs with."""

    groups: tuple[str, ...]
    config: QueueConfig
    max_steps: int
    all_features: bool = True
    """Whether to use unique keys, purging, the change feed and oldest-ready tracking."""


PROFILES = {
    # Independent jobs only, so every invariant applies to every job. The small caches force reads from storage.
    "core": Profile(("core",), CONFIG.replace(block_cache_bytes=0, window_jobs=16), 300, all_features=False),
    "full": Profile(
        ("core", "extended"), CONFIG.replace(max_crashes=2, archive_after_secs=10, purge_after_secs=60), 120
    ),
    "graph": Profile(("graph",), CONFIG.replace(max_attempts=1, archive_after_secs=30, purge_after_secs=60), 40),
}
PROFILES["joins"] = PROFILES["graph"]._replace(groups=("graph", "joins"))
PROFILES["limits"] = PROFILES["full"]._replace(groups=("core", "extended", "limits"))
PROFILES["fair"] = PROFILES["limits"]._replace(config=PROFILES["full"].config.replace(fairness="fair"))
PROFILES["budgets"] = PROFILES["full"]._replace(groups=("budgets",))
PROFILES["fair_budgets"] = PROFILES["fair"]._replace(groups=("budgets",))


class Step(NamedTuple):
    rule: str
    seed: int


def explore(engines: Any, profile_name: str, seed: int, total_steps: int) -> tuple[Counter[str], str | None]:
    """Run sequences until `total_steps` are done or one fails. Return statistics and the failure report, if any."""
    profile, counters = PROFILES[profile_name], Counter[str]()
    while counters["steps"] < total_steps:
        label = f"profile {profile_name}, seed {seed}, sequence {counters['sequences']}"
        steps = generate(profile, Random(label))
        failure, acknowledged = replay(engines, profile, steps)
        uses = Counter(step.rule for step in steps)
        counters.update(
            steps=len(steps), acknowledged=acknowledged, sequences=1, crashes=uses["crash"], reopens=uses["reopen"]
        )
        if failure is not None:
            return counters, f"{label}: {shrink(engines, profile, steps, failure)}"
    return counters, None


def generate(profile: Profile, rng: Random) -> list[Step]:
    """Return a random sequence that ends with a crash."""
    weights = {name: rule.weight for name, rule in RULES.items() if rule.group in profile.groups}
    names = rng.choices(list(weights), list(weights.values()), k=rng.randint(20, profile.max_steps))
    return [Step(name, rng.getrandbits(32)) for name in (*names, "crash")]


def replay(engines: Any, profile: Profile, steps: list[Step]) -> tuple[str | None, int]:
    """Run a sequence on empty queues. Return the failure report, if any, and the number of acknowledged calls."""
    with closing(Machine(engines, profile.config, all_features=profile.all_features)) as machine:
        try:
            for step in steps:
                rule = RULES[step.rule]
                if step is steps[-1]:  # before the final restart, which rebuilds the in-memory indexes
                    machine.check_end()
                with suppress(NotApplicable):
                    rule.run(machine, Draw(step.seed, machine))
                if rule.checked:
                    machine.check_step(rule.max_transitions, may_purge=rule.may_purge)
            machine.check_end()
        except Exception as error:  # noqa: BLE001  # any exception is a failure to shrink and report
            summary = f"{type(error).__name__}: {error}"[:2000]
            return "\n    ".join([summary, "after these calls:", *_format_calls(machine)]), machine.acknowledged
        return None, machine.acknowledged


def shrink(engines: Any, profile: Profile, steps: list[Step], failure: str) -> str:
    """Delete halves, then quarters and so on while the sequence still fails. Return the last failure report."""
    size, start = max(len(steps) // 2, 1), 0
    for _ in range(MAX_SHRINK_RUNS):
        if start >= len(steps):
            size, start = size // 2, 0
        if size == 0:
            break
        shorter = steps[:start] + steps[start + size :]
        if shorter_failure := replay(engines, profile, shorter)[0]:
            steps, failure = shorter, shorter_failure
        else:
            start += size
    return failure


def _format_calls(machine: Machine) -> list[str]:
    lines = []
    for (name, args, kwargs), repeats in groupby(machine.calls):
        arguments = [*map(repr, args), *(f"{key}={value!r}" for key, value in kwargs.items() if value is not None)]
        text = re.sub(r"(.)\1{99,}", lambda run: f"{run[1]}*{len(run[0])}", ", ".join(arguments))
        count = len(list(repeats))
        lines.append(f"{name}({text[:1000]})" + (f" x {count}" if count > 1 else ""))
    return lines
