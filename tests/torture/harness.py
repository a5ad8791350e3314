"""The types that define a harness, its input and its result."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

SCALES = ("ci", "nightly")


class Request(NamedTuple):
    """The parameters of one harness run."""

    scale: str
    """One of SCALES. Selects settings other than the number of cycles."""
    cycles: int
    """The amount of work, in the harness's unit."""
    seed: int
    folder: Path
    """An empty working directory, which the caller deletes."""
    keep: Path | None = None
    """Where to copy the files that reproduce a failure."""

    def rng(self, *labels: object) -> random.Random:
        """Return a generator that depends only on the seed and the labels, so one cycle can be repeated alone."""
        return random.Random(" ".join(map(str, (self.seed, *labels))))


class Result(NamedTuple):
    """The outcome of one run. Fields that a harness does not measure stay 0."""

    cycles: int
    """In the harness's unit. May exceed the requested number."""
    acknowledged: int = 0
    """Calls that returned without raising, over all cycles."""
    lost: int = 0
    """Acknowledged writes that are missing although the durability mode guarantees them."""
    phantom: int = 0
    """Jobs or transitions that no call requested."""
    aborts: int = 0
    """Processes that died of a signal that the harness did not send."""
    hangs: int = 0
    """Processes that were killed after a timeout."""
    seconds: float = 0
    counters: Mapping[str, int] = MappingProxyType({})
    """Other statistics by name: measurements, coverage and known gaps."""
    failures: tuple[str, ...] = ()
    """One message per failure, with the details needed to reproduce it."""
    skipped: str = ""
    """The reason, if the harness did not run. A skipped harness neither passes nor fails."""

    @property
    def passed(self) -> bool:
        return not self.failures and not self.skipped

    @property
    def verdict(self) -> str:
        if self.failures:
            return f"FAILED ({len(self.failures)} failures)"
        return f"skipped: {self.skipped}" if self.skipped else "passed"


def total(results: Iterable[Result]) -> Result:
    """Combine results by summing their numbers and concatenating their failures."""
    parts = list(results)
    counters: Counter[str] = Counter()
    for result in parts:
        counters.update({name: count for name, count in result.counters.items() if count})
    sums = {
        field: sum(getattr(result, field) for result in parts)
        for field in ("cycles", "acknowledged", "lost", "phantom", "aborts", "hangs", "seconds")
    }
    return Result(
        **sums, counters=dict(counters), failures=tuple(failure for result in parts for failure in result.failures)
    )


class Harness(NamedTuple):
    """The definition of a harness. registry.py lists them all."""

    name: str
    description: str
    """A few words for the report. The details belong in the harness's docstring."""
    unit: str
    """What one cycle is, as a plural: "kills"."""
    ci: int
    nightly: int
    """The number of cycles at each scale. A `ci` run takes seconds, a `nightly` run minutes."""
    run: Callable[[Request], Result]
    """Returns the failures that it finds instead of raising."""
    planned: int = 0
    """The number of cycles for full coverage, if that exceeds `nightly`."""
    shortfall_reason: str = ""
    """Why a nightly run does fewer cycles than its target."""
    metrics: tuple[str, ...] = ()
    """The names of the counters to publish in the report."""

    def cycles(self, scale: str) -> int:
        return {"ci": self.ci, "nightly": self.nightly}[scale]
