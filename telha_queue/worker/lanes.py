"""Divides a worker's capacity among lanes.

A worker has `concurrency` permits, one per running job. A lane reserves some of them for its kinds. The rest form the
"general" share, which serves all kinds in queue order. A finished job returns its permit to the share it came from, so
a lane with work always gets its reservation. A lane with `borrow` lends idle permits to the general share, which
repays them before it starts another job.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.errors import ConfigError
from telha_queue.job import Exact
from telha_queue.render.control_jobs import INTERNAL_KINDS


@dataclass(frozen=True, slots=True)
class Lane:
    """Reserves `reserved` of a worker's permits for jobs of `kinds`.

    `kinds` are filters as in `Queue.lease_next`. With `borrow`, other jobs may use the lane's idle permits; the lane
    may then have to wait until one of those jobs finishes.
    """

    name: str
    kinds: Sequence[str]
    reserved: int
    borrow: bool = False

    def covers(self, kind: str) -> bool:
        """Return True if `kind` matches one of the lane's filters."""
        return matches_any(kind, self.kinds)


def matches_any(kind: str, patterns: Iterable[str]) -> bool:
    """Return True if `kind` matches one of the prefixes or `Exact` kinds."""
    return any(kind == pattern if isinstance(pattern, Exact) else kind.startswith(pattern) for pattern in patterns)


@dataclass(slots=True, eq=False)
class Share:
    """The permits of one lane, or the unreserved ("general") permits."""

    name: str
    kinds: tuple[Exact, ...]
    """The worker's task kinds that may use this share."""
    total: int
    lends: bool = False
    free: int = field(init=False)
    lent: int = 0

    def __post_init__(self) -> None:
        self.free = self.total


class Permits:
    """Permit accounting for all shares of a worker. Not thread-safe: requires the `Slots` lock."""

    def __init__(self, concurrency: int, lanes: Iterable[Lane], kinds: Sequence[str], lingers: bool = False) -> None:
        lanes = list(lanes)
        _validate(concurrency, lanes, kinds)
        reserved = sum(lane.reserved for lane in lanes)
        in_every_lane = _uncovered_control_kinds(lanes, kinds) if reserved == concurrency else []
        self.lanes = [
            Share(
                lane.name, tuple(map(Exact, [*filter(lane.covers, kinds), *in_every_lane])), lane.reserved, lane.borrow
            )
            for lane in lanes
        ]
        self.general = Share("general", tuple(map(Exact, kinds)), concurrency - reserved)
        self.shares = [*self.lanes, self.general]
        """In fill order."""
        spare_kinds = (WAKE_KIND, SIGNAL_KIND) if lingers and SIGNAL_KIND in kinds else (WAKE_KIND,)
        self.spare = Share(WAKE_KIND, tuple(map(Exact, spare_kinds)), 1) if WAKE_KIND in kinds else None
        """One permit beyond `concurrency`, so that a workflow's children cannot block the job that cancels them.

        If any workflow `lingers`, it also serves signals, which would otherwise have had that workflow's slot.
        """

    def available(self, share: Share) -> int:
        """Return how many jobs the share may start now, counting permits that it can borrow."""
        return share.free + (sum(lane.free for lane in self.lanes if lane.lends) if share is self.general else 0)

    def acquire(self, share: Share, count: int) -> None:
        """Take permits, borrowing them if necessary. Requires `available(share) >= count`."""
        share.free -= count
        for lane in self.lanes:
            if share.free < 0 and lane.lends:
                borrowed = min(-share.free, lane.free)
                lane.free -= borrowed
                lane.lent += borrowed
                share.free += borrowed

    def release(self, share: Share, count: int) -> None:
        """Free the permits of finished jobs. Borrowed permits are repaid first."""
        if share is self.general:
            for lane in self.lanes:
                repaid = min(lane.lent, count)
                lane.lent -= repaid
                lane.free += repaid
                count -= repaid
        share.free += count


def _uncovered_control_kinds(lanes: Sequence[Lane], kinds: Sequence[str]) -> list[str]:
    """Return the library's own kinds that no lane serves. Raises ConfigError for any of the application's."""
    uncovered = [kind for kind in kinds if not any(lane.borrow or lane.covers(kind) for lane in lanes)]
    if starved := [kind for kind in uncovered if kind not in INTERNAL_KINDS]:
        raise ConfigError(
            f"lanes reserve every permit, so jobs of {', '.join(starved)} would never run; "
            "raise concurrency, add those kinds to a lane, or exclude them from this worker"
        )
    return [kind for kind in uncovered if kind != WAKE_KIND]  # that has the spare permit


def _validate(concurrency: int, lanes: Sequence[Lane], kinds: Sequence[str]) -> None:
    if type(concurrency) is not int or not 1 <= concurrency <= 10_000:
        raise ConfigError(f"concurrency must be an integer from 1 to 10,000, not {concurrency!r}")
    names = [lane.name for lane in lanes]
    if len(set(names)) != len(names) or "general" in names:
        raise ConfigError(f"lane names must be unique and must not be 'general': {names}")
    for lane in lanes:
        if isinstance(lane.kinds, str):
            raise ConfigError(f"lane {lane.name}: kinds must be a list, not a string; use [{lane.kinds!r}]")
        if type(lane.reserved) is not int or lane.reserved < 1:
            raise ConfigError(f"lane {lane.name}: reserved must be a positive integer, not {lane.reserved!r}")
        if not any(lane.covers(kind) for kind in kinds):
            raise ConfigError(f"lane {lane.name}: kinds {lane.kinds!r} must match at least one of the worker's tasks")
    if (reserved := sum(lane.reserved for lane in lanes)) > concurrency:
        raise ConfigError(f"lanes reserve {reserved} permits in total, which exceeds concurrency={concurrency}")
