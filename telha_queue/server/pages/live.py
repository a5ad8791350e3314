"""Server-sent events that prompt an open page to refresh. The events carry no job data."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable

from starlette.concurrency import run_in_threadpool

from telha_queue.errors import JobError
from telha_queue.facade.hints import HintedPauses
from telha_queue.job import JobRecord, JobState
from telha_queue.model.workflow_rows import Rows
from telha_queue.output import last_position
from telha_queue.render import parse, waiting, workers, workflows
from telha_queue.server.pages.context import PageContext

POLL_SECS = 1.0
_KEEPALIVE_POLLS = 15
"""Idle polls between keepalives. Proxies drop idle streams, and only a write detects a disconnected browser.

live.js reconnects after 45 seconds without an event.
"""
_AGE_PERIOD_US = 5_000_000
"""How often a running workflow's page is refreshed. A step that hangs changes nothing but its age."""


def fingerprint(ctx: PageContext) -> object:
    """Return a value that changes when the page would: a job and its wait reasons, or the counts and backlog."""
    if job_id := ctx.param("job"):
        job = ctx.session.find(parse.job_id_of(job_id))
        has_related = job.depends_on or job.has_dependents or workflows.has_rows(ctx.session, job)
        related = ctx.session.counts(job.scope) if has_related else None  # children and signals are jobs too
        waits = None
        if (reasons := waiting.reasons_of(ctx.session, job)) is not None:  # `waits_of` would read every dependency
            full = [workers.is_full(each, job.kind) for each in ctx.session.workers(job.scope) if each.serves(job.kind)]
            waits = reasons, ctx.session.paused(), workers.lacks_worker(ctx.session, job.scope, job.kind), all(full)
        unserved = _unserved_kinds(ctx, job) if has_related and reasons is not None else None
        period = ctx.session.now_us() // _AGE_PERIOD_US if has_related and job.state is JobState.LEASED else None
        rows = Rows(ctx.session, job.scope, job.job_id)
        tally = rows.get(rows.child_counts) if has_related else None  # a large gather is counted after it has changed
        return job.key, job.value, waits, related, tally, unserved, period, last_position(ctx.session, job)
    return ctx.counts.total, ctx.histories.backlog(ctx.scope)


def _unserved_kinds(ctx: PageContext, job: JobRecord) -> set[str]:
    """Return the kinds without a worker in a job's scope. That is cheaper than reading a workflow's children."""
    return {each.kind for each in ctx.session.recent_counts(job.scope).unserved()}


async def events(ctx: Callable[[], PageContext], pauses: HintedPauses) -> AsyncIterator[str]:
    """Yield an event immediately, since the page may already be stale, and then whenever the fingerprint changes.

    Each poll authenticates again, so the stream ends if the token is revoked or the server stops.
    """

    def poll() -> tuple[object, str | None]:
        context = ctx()
        return fingerprint(context), context.param("job")

    previous: object = None
    idle_polls, was_hinted = 0, False
    with pauses:
        while True:
            try:
                current, job_id = await run_in_threadpool(poll)
            except JobError:
                return  # The browser reconnects, and that request is checked again.
            if job_id:
                pauses.watch(parse.job_id_of(job_id))
            if current != previous:
                yield "data: changed\n\n"
                previous, idle_polls = current, 0
            elif (idle_polls := idle_polls + 1) % _KEEPALIVE_POLLS == 0:
                yield "data: unchanged\n\n"
            if was_hinted:  # A fingerprint takes several reads, so hints may end only every other pause.
                await asyncio.sleep(POLL_SECS)
                was_hinted = False
            else:
                was_hinted = await pauses.sleep_async(POLL_SECS)
