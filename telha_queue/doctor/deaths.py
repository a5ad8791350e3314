"""The check for a burst of dead jobs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice

from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.doctor.results import PASSED, WARNING, Result
from telha_queue.job import JobRecord, JobState
from telha_queue.queue import Queue
from telha_queue.render.causes import causes_of
from telha_queue.render.text import plural
from telha_queue.scope import Scope
from telha_queue.search import MAX_SCANNED_JOBS

BURST_JOBS = 100
_HOUR_US = 3600 * 1_000_000
_SAMPLED_JOBS = 1000


def check_deaths(queue: Queue, scopes: Sequence[Scope | None]) -> Result:
    """Warn if `BURST_JOBS` have died in the last hour. Cancellations are deliberate, so they do not count."""
    now_us = queue.now_us()
    dead = (job for scope in scopes for job in islice(_dead_since(queue, scope, now_us - _HOUR_US), MAX_SCANNED_JOBS))
    failed = [*islice((job for job in dead if job.dead_reason != "cancelled"), _SAMPLED_JOBS)]
    message = f"{plural(len(failed), 'job')} died in the last hour"
    if len(failed) < BURST_JOBS:
        return Result(PASSED, message)
    if len(failed) == _SAMPLED_JOBS:
        message = f"at least {message}"
    cause = max(causes_of(failed, now_us), key=lambda each: each.jobs)
    return Result(
        WARNING,
        f"{message}; {cause.jobs / len(failed):.0%} of them have the cause: {cause.text}",
        "fix the cause, then retry the jobs with telha jobs retry --cause",
        "telha jobs causes --since 1h --all-scopes",
    )


def _dead_since(queue: Queue, scope: Scope | None, since_us: int) -> Iterator[JobRecord]:
    """Yield the newest jobs first."""
    after = None
    while True:
        page = queue.list(scope, state=JobState.DEAD, since=max(since_us, 0), limit=MAX_BATCH_JOBS, after=after)
        yield from page
        if len(page) < MAX_BATCH_JOBS:
            return
        after = page[-1]
