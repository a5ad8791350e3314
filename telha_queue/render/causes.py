"""Failure causes: groups failed jobs by error message, ignoring variable parts such as ids and numbers."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Callable, Iterable

from telha_queue.causes import cached_cause_of, message_of
from telha_queue.job import JobRecord, listed_at, position_of
from telha_queue.render.text import iso_time
from telha_queue.repair import is_child_failure
from telha_queue.scope import Scope

MAX_EXAMPLES = 5
"""Example jobs listed per cause."""
RECENT_US = 5 * 60 * 1_000_000
_HOUR_US = 3600 * 1_000_000


class Cause:
    """A group of dead or retrying jobs with the same normalized error."""

    def __init__(self, text: str) -> None:
        self.text = text
        """Empty for jobs that have neither an error nor a dead reason."""
        self.messages: Counter[str] = Counter()
        """The errors as they are, by `message_of`. One cause can cover failures that need different remedies."""
        self.kinds: Counter[str] = Counter()
        self.scopes: Counter[Scope] = Counter()
        self.times_us: list[int] = []
        """When each job died, or was enqueued if it is retrying, newest first."""
        self.examples: list[JobRecord] = []
        self.is_cancellation = True
        """Whether all its jobs were cancelled."""

    @property
    def jobs(self) -> int:
        """The number of jobs in the group."""
        return len(self.times_us)

    @property
    def label(self) -> str:
        """The text for people. That of a cancellation holds only its actor and reason, such as "by ann: a test"."""
        if self.is_cancellation and self.text != "cancelled":
            return f"cancelled {self.text}" if self.text.startswith("by ") else f"cancelled: {self.text}"
        return self.text or "no reason was given"

    @property
    def key(self) -> str:
        """An identifier that is valid in HTML and stays the same when the page is refreshed."""
        return f"cause-{hashlib.sha256(self.text.encode()).hexdigest()[:16]}"

    @property
    def selection(self) -> dict[str, str | int]:
        """The parameters of a bulk action on exactly these jobs.

        Jobs just beyond the sample may have died in the same microsecond as its last one. A bulk action with `since`
        runs in the same order as the search that read the sample, so `count` excludes them.
        """
        since, until = iso_time(self.times_us[-1]), iso_time(self.times_us[0] + 1)
        return {"cause": self.text, "since": since, "until": until, "count": self.jobs}

    def jobs_since(self, since_us: int) -> int:
        """Count the jobs that died at or after a time."""
        return sum(at_us >= since_us for at_us in self.times_us)

    def add(self, job: JobRecord) -> None:
        """Add a job that is no newer than the others."""
        self.is_cancellation &= job.dead_reason == "cancelled"
        self.messages[message_of(job)] += 1
        self.kinds[job.kind] += 1
        self.scopes[job.scope] += 1
        self.times_us.append(listed_at(job))
        if len(self.examples) < MAX_EXAMPLES:
            self.examples.append(job)


def causes_of(dead: Iterable[JobRecord], now_us: int, text_of: Callable[[JobRecord], str] | None = None) -> list[Cause]:
    """Group dead jobs by normalized error.

    Causes are sorted by their jobs of the last five minutes, then of the last hour, then by all their jobs, so that no
    number of old failures can hide a new one. Workflows that died of their children come last, since they are effects.
    """
    text_of = text_of or cached_cause_of()
    causes: dict[str, Cause] = {}
    for job in sorted(dead, key=position_of, reverse=True):  # a search by id or key is in id order
        text = text_of(job)
        if text not in causes:
            causes[text] = Cause(text)
        causes[text].add(job)

    def rank(cause: Cause) -> tuple[bool, int, int, int]:
        recent, last_hour = cause.jobs_since(now_us - RECENT_US), cause.jobs_since(now_us - _HOUR_US)
        return is_child_failure(cause.examples[0].last_error or ""), -recent, -last_hour, -cause.jobs

    return sorted(causes.values(), key=rank)
