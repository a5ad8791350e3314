"""What each workflow does. A plan depends only on the workflow's path, so every process derives the same one.

A root's path is "SEED-NUMBER". A child's adds "/STAGE.POSITION" to its parent's.
"""

from __future__ import annotations

from random import Random
from typing import NamedTuple

MAX_DEPTH = 2
TIMINGS = ("early", "racing", "late")
"""When a signal is sent: as its workflow begins, as that reaches the wait, or once it has been released to wait."""
WEIGHTS = {"step": 6, "flaky": 2, "overtaken": 1, "fatal": 1, "sleep": 2, "signals": 4, "timeouts": 1, "gather": 3}
WEIGHTS |= {"start": 2, "partial": 1, "deadline": 1, "first": 2}
CHILDREN = {
    "start": ["leaf"],
    "defer": ["deferred"],
    "partial": ["leaf", "doomed", "leaf"],
    "deadline": ["racer", "absent"],
    "first": ["racer", "racer", "doomed", "absent"],
}
MAY_DIE = {"racer": "deadline", "doomed": "not_retryable", "absent": "deadline"}
"""A leaf that may be cancelled, one that fails and one that is never due, each with its `dead_reason` in a gather."""


class Stage(NamedTuple):
    """A few steps of a workflow. `worker.py` defines each type."""

    type: str
    name: str
    timings: tuple[str, ...] = ()
    """One per signal. They are sorted, so that no wait consumes a signal that makes a later one unnecessary."""
    children: tuple[tuple[str, str], ...] = ()
    """The kind and path of each child."""


def plan(path: str) -> list[Stage]:
    """Return a workflow's stages. Every root has steps, signals and children."""
    rng, depth = Random(path), path.count("/")
    types = rng.choices([*WEIGHTS], [*WEIGHTS.values()], k=2) + (["step", "signals", "gather"] if depth == 0 else [])
    rng.shuffle(types)
    if depth == 0 and rng.random() < 0.25:
        types += ["defer", "sleep"]  # after every planned death, which would run the deferred job
    for _ in range(rng.choice((0, 0, 1, 2))):
        types.insert(rng.randint(0, len(types)), "restart")
    kinds = ("leaf",) * 4 + (("sync", "async") if depth < MAX_DEPTH else ())
    stages = []
    for number, stage_type in enumerate(types):
        stage, size = Stage(stage_type, f"{stage_type}{number}"), rng.randint(1, 3)
        if stage_type == "signals":
            stage = stage._replace(timings=tuple(sorted(rng.choices(TIMINGS, k=size), key=TIMINGS.index)))
        elif stage_type == "gather":
            stage = stage._replace(children=tuple((rng.choice(kinds), f"{path}/{number}.{n}") for n in range(size)))
        elif fixed := CHILDREN.get(stage_type):
            shuffled = enumerate(rng.sample(fixed, len(fixed)))
            stage = stage._replace(children=tuple((kind, f"{path}/{number}.{n}") for n, kind in shuffled))
        stages.append(stage)
    return stages


def signal_value(path: str, name: str, number: int) -> str:
    """Return a signal's value, which is unique and also its idempotency key."""
    return f"{path} {name} {number}"
