"""`telha top` on a server: a queue as it stands, again and again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from telha_queue.cli.screen import row, table
from telha_queue.job import JobState
from telha_queue.render import counts, pauses
from telha_queue.render.text import span
from telha_queue.render.workers import Holder, holders_of

if TYPE_CHECKING:
    from rich.console import RenderableType

    from telha_queue.queue import Queue
    from telha_queue.reports import Pause

_READ_JOBS = 500
"""Leased ones, which tell who works."""
_MAX_ROWS = 20


class Standing(NamedTuple):
    """A queue at one moment."""

    now_us: int
    kinds: dict[str, dict[JobState, int]]
    wait_us: int
    """How long the job has been ready that has been for longest; 0 when none is."""
    holders: list[Holder]
    paused: list[Pause]

    @property
    def total(self) -> dict[JobState, int]:
        """Jobs in each state."""
        return {state: sum(of_kind[state] for of_kind in self.kinds.values()) for state in counts.STATES}


def standing_of(queue: Queue) -> Standing:
    """Ask it for all of that."""
    now_us, since = queue.now_us(), queue.oldest_ready()
    leased = queue.list(state=JobState.LEASED, limit=_READ_JOBS)
    wait_us = 0 if since is None else max(now_us - since, 0)
    return Standing(now_us, queue.counts_by_kind(), wait_us, holders_of(leased), queue.paused())


def as_json(now: Standing) -> dict[str, Any]:
    """The same for programs."""
    workers = [
        {"worker": one.worker_id, "jobs": one.jobs, "kinds": dict(one.kinds), "first_at": one.first_us}
        for one in now.holders
    ]
    return {
        "total": counts.named(now.total),
        "wait_us": now.wait_us,
        "kinds": {kind: counts.named(of_kind) for kind, of_kind in now.kinds.items()},
        "workers": workers,
        "paused": [pauses.as_json_of(one) for one in now.paused],
    }


def view(now: Standing, before: Standing) -> RenderableType:
    """The screen: rates are those since the standing before."""
    from rich.console import Group

    total = table("", *map(str, counts.STATES), "oldest ready")
    row(total, "all", *(f"{now.total[state]:,}" for state in counts.STATES), span(now.wait_us) if now.wait_us else "-")
    kinds = table("kind", "a second", *map(str, counts.STATES))
    busiest = sorted(now.kinds.items(), key=lambda line: -line[1][JobState.PENDING] - line[1][JobState.LEASED])
    for kind, of_kind in busiest[:_MAX_ROWS]:
        row(kinds, kind, _rate(kind, now, before), *(f"{of_kind[state]:,}" for state in counts.STATES))
    workers = table("worker", "at work", "longest", "kinds")
    for one in now.holders[:_MAX_ROWS]:
        longest = span(max(now.now_us - one.first_us, 0))
        row(workers, one.worker_id, one.jobs, longest, ", ".join(kind for kind, _ in one.kinds.most_common(3)))
    paused = table("paused")
    for pause in now.paused[:_MAX_ROWS]:
        row(paused, pauses.label(pause))
    return Group(total, kinds, *([workers] if now.holders else []), *([paused] if now.paused else []))


def _rate(kind: str, now: Standing, before: Standing) -> str:
    """Jobs of a kind that were completed a second. Those that went into the archive meanwhile are missing."""
    if now.now_us <= before.now_us:
        return "-"
    done = now.kinds[kind][JobState.COMPLETED] - before.kinds.get(kind, now.kinds[kind])[JobState.COMPLETED]
    return f"{max(done, 0) / (now.now_us - before.now_us) * 1e6:,.0f}"
