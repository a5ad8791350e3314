"""Finds stopped and overdue stored schedules. Unlike a listing, it reads a bounded number of jobs and payloads."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from telha_queue.config import SCHEDULE_KIND
from telha_queue.errors import CorruptRecord, InvalidArgument, JobNotFound
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.render.source import Source
from telha_queue.schedules.listing import is_superseded, read_bounded_record, schedule_jobs
from telha_queue.schedules.record import name_of
from telha_queue.scope import Scope

MAX_JOBS = 10_000
"""Of each state."""
MAX_PAYLOADS = 20
_KIND = Exact(SCHEDULE_KIND)

Name = tuple[Scope, str]


class Survey(NamedTuple):
    """The schedules that create no jobs although they are not paused."""

    stopped: list[Name]
    overdue_us: int
    """How long the most overdue tick has waited, or 0."""
    overdue: Name | None
    """Whose tick that is, unless it is beyond `MAX_JOBS`."""


def survey(queue: Source, scope: Scope | None) -> Survey:
    """Examine the schedules of a scope, or of all scopes. A tick that a pause holds back is not overdue."""
    stopped = {name: None for name, job in _named_jobs(queue, scope, JobState.DEAD) if not is_superseded(job)}
    paused = {pause.scope for pause in queue.paused() if pause.kind in (None, SCHEDULE_KIND)}
    now_us, payloads = queue.now_us(), 0
    earliest_us, overdue = now_us, None
    for state in (JobState.PENDING, JobState.LEASED):
        for name, job in _named_jobs(queue, scope, state):
            stopped.pop(name, None)
            if not paused.isdisjoint((None, job.scope)):
                continue
            due_us = now_us if state is JobState.LEASED else max(job.not_before or 0, job.created_at)
            # A failing tick is delayed again and again, and retrying a paused schedule's job makes that job due.
            if (job.attempts or due_us < earliest_us) and payloads < MAX_PAYLOADS:
                payloads += 1
                with suppress(InvalidArgument, CorruptRecord, JobNotFound):
                    due_us = max(read_bounded_record(job).next_at or now_us, job.created_at)
            if due_us < earliest_us:
                earliest_us, overdue = due_us, name
    is_partial = queue.counts(scope, _KIND)[JobState.PENDING] > MAX_JOBS
    if is_partial and (ready_us := queue.oldest_ready(scope, _KIND) or now_us) < earliest_us:
        earliest_us, overdue = ready_us, None
    return Survey([*stopped], now_us - earliest_us, overdue)


def _named_jobs(queue: Source, scope: Scope | None, state: JobState) -> Iterator[tuple[Name, JobRecord]]:
    for job in islice(schedule_jobs(queue, scope, state), MAX_JOBS):
        if name := name_of(job):
            yield (job.scope, name), job
