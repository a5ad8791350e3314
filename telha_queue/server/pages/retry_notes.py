"""What the preview and the report of a retry say beyond its counts."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from telha_queue.config import MAX_BATCH_JOBS, MAX_FILTER_KINDS
from telha_queue.job import UNTIL, Exact, JobRecord, JobState, was_replaced
from telha_queue.repair import OUTCOMES, describe_outcomes
from telha_queue.scope import Scope
from telha_queue.server.pages.context import PageContext


def encode_ancestors(workflows: Mapping[str, int]) -> str:
    """Return the value of the parameter `workflows`, with which the next page reports these outcomes."""
    return ",".join(f"{outcome}:{count}" for outcome, count in workflows.items())


def reported_ancestors(parameter: str) -> list[str]:
    """Describe the result of `encode_ancestors`."""
    counts = re.findall(rf"({'|'.join(OUTCOMES)}):([0-9]{{1,18}})", parameter)
    return describe_outcomes({outcome: int(count) for outcome, count in counts})


def retry_notes(ctx: PageContext, jobs: Sequence[JobRecord], matched: int) -> list[str]:
    """Count the jobs that were cancelled, and those whose unique key is taken. `jobs` are some of `matched`."""
    bound = "At least " if len(jobs) < matched else ""
    jobs = [job for job in jobs if not was_replaced(job)]  # the report gives its own reason for those
    notes = []
    if count := sum(job.dead_reason == "cancelled" for job in jobs):
        notes.append(f"{bound}{count:,} of these jobs did not fail, but {'was' if count == 1 else 'were'} cancelled.")
    if count := _count_conflicts(ctx, [job for job in jobs if job.unique_key is not None]):
        notes.append(f"{bound}{count:,} of these jobs will be skipped, because another job holds the same unique key.")
    return notes


def _count_conflicts(ctx: PageContext, jobs: list[JobRecord]) -> int:
    """Of the dead jobs with one key, a retry revives only one, and none if a live job holds the key."""
    free = {(job.scope, job.unique_key) for job in jobs} - {*_held_keys(ctx, jobs)}
    return len(jobs) - len(free)


def _held_keys(ctx: PageContext, jobs: list[JobRecord]) -> Iterator[tuple[Scope, str | None]]:
    """Yield the keys of the first unfinished jobs of the same kinds. The queue has no lookup by unique key."""
    if not jobs:
        return
    kinds = [*{Exact(job.kind) for job in jobs}][:MAX_FILTER_KINDS]
    scopes = {job.scope for job in jobs}
    for scope in scopes if len(scopes) == 1 or ctx.session.principal.scopes is not None else [None]:
        for state in (JobState.PENDING, JobState.LEASED):
            for job in ctx.session.list(scope, state=state, kinds=kinds, limit=MAX_BATCH_JOBS):
                if state is JobState.PENDING or job.unique_until != UNTIL["leased"]:
                    yield job.scope, job.unique_key
