"""Failure causes: groups dead jobs by error message, ignoring variable parts such as ids and numbers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from telha_queue.causes import PLACEHOLDER, cause_of
from telha_queue.job import JobRecord
from telha_queue.scope import Scope

MAX_EXAMPLES = 5
"""Example jobs listed per cause."""
_NO_REASON = "no reason was given"


class Cause:
    """A group of dead jobs with the same normalized error."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.jobs = 0
        self.kinds: Counter[str] = Counter()
        self.scopes: Counter[Scope] = Counter()
        self.last_at = 0
        """Time of the most recent failure, in microseconds since the epoch."""
        self.examples: list[JobRecord] = []

    @property
    def search_text(self) -> str:
        """The longest constant part of the error, for matching these jobs with a `JobFilter`. Empty if none."""
        if self.text == _NO_REASON:  # not stored in the jobs, so no filter would find it
            return ""
        return max((piece.strip() for piece in self.text.split(PLACEHOLDER)), key=len)

    def add(self, job: JobRecord) -> None:
        """Add a job to the group."""
        self.jobs += 1
        self.kinds[job.kind] += 1
        self.scopes[job.scope] += 1
        self.last_at = max(self.last_at, job.events[-1].at)
        if len(self.examples) < MAX_EXAMPLES:
            self.examples.append(job)


class Causes(NamedTuple):
    """The causes found in one page of dead jobs."""

    groups: list[Cause]
    """Largest group first."""
    jobs: int
    last: JobRecord | None
    """Cursor for the next page."""


def causes_of(dead: Iterable[JobRecord]) -> Causes:
    """Group dead jobs by normalized error."""
    groups: dict[str, Cause] = {}
    jobs, last = 0, None
    for last in dead:
        jobs += 1
        text = normalize_error(last)
        if text not in groups:
            groups[text] = Cause(text)
        groups[text].add(last)
    return Causes(sorted(groups.values(), key=lambda cause: (-cause.jobs, cause.text)), jobs, last)


def normalize_error(job: JobRecord) -> str:
    """Return a job's error line with variable parts masked, or its dead reason if it has no error."""
    return cause_of(job) or _NO_REASON
